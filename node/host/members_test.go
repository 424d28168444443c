package host

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
)

// delayedNodes answers for the members a, b and c. A node's host name is its id.
type delayedNodes map[string]time.Duration

func (delays delayedNodes) RoundTrip(q *http.Request) (*http.Response, error) {
	if !Pause(q.Context(), delays[q.URL.Hostname()]) {
		return nil, q.Context().Err()
	}
	var status api.Status
	status.State, status.Sequence = "Follower", 3
	var answer any = status
	if q.URL.Path == "/v1/capitals" {
		var list api.CapitalList
		for _, id := range []string{"a", "b", "c"} {
			list.Capitals = append(list.Capitals, api.CapitalView{ID: id, API: "https://" + id + ":1", Votes: true})
		}
		answer = list
	}
	body, err := json.Marshal(answer)
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(bytes.NewReader(body))}, err
}

func TestAFrozenNodeDoesNotUseUpTheWaitOfABackup(t *testing.T) {
	const frozen = time.Hour
	for name, tt := range map[string]struct {
		known  []string
		delays delayedNodes
	}{
		"the first node":            {[]string{"a", "b", "c"}, delayedNodes{"a": frozen}},
		"the last node":             {[]string{"a", "b", "c"}, delayedNodes{"c": frozen}},
		"a node admitted later":     {[]string{"a", "b"}, delayedNodes{"c": frozen}},
		"while the others are slow": {[]string{"a", "b", "c"}, delayedNodes{"a": frozen, "b": 20 * time.Millisecond, "c": 20 * time.Millisecond}},
	} {
		for _, wait := range []time.Duration{100 * time.Millisecond, 500 * time.Millisecond, 2 * time.Second, time.Minute} {
			synctest.Test(t, func(t *testing.T) {
				c := &Client{HTTP: &http.Client{Transport: tt.delays}}
				for _, id := range tt.known {
					c.Peers = append(c.Peers, Peer{Capital: id, API: id + ":1"})
				}
				ctx, cancel := context.WithTimeout(t.Context(), wait)
				defer cancel()
				if _, err := c.FetchBackup(ctx, "", node.Linearizable); err != nil || ctx.Err() != nil {
					t.Errorf("%s, with a wait of %v: no backup in time: %v", name, wait, err)
				}
			})
		}
	}
}
