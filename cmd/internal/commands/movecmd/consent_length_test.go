package movecmd

import (
	"encoding/json"
	"errors"
	"flag"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// isolatedNode serves a state, and a record that has grown since. It reaches no leader.
func isolatedNode(t *testing.T, state api.State, record []terms.Entry) *api.Client {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Get("consistency") == "linearizable" {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		_ = json.NewEncoder(w).Encode(map[string]any{"/v1/state": state, "/v1/record": api.Page{Entries: record}, "/v1/status": struct{}{}}[r.URL.Path])
	}))
	t.Cleanup(server.Close)
	return api.NewClient(server.Client(), server.URL)
}

func TestAnExtensionAgreesOnlyToWhatItsNodeHadAtTheStart(t *testing.T) {
	const day = terms.Week / 7
	threeDays := terms.Moment{After: 3 * day}
	ask := func(length terms.Duration) terms.Move {
		return terms.Move{Capital: "south", Number: 1, Verb: terms.VerbExtend, Plan: "truce", For: length}
	}
	inForce, requested := &terms.Agreement{}, &terms.Agreement{Extension: &terms.Extension{For: threeDays}}
	for name, c := range map[string]struct {
		plan     terms.PlanView
		draft    terms.Draft
		requests []terms.Move
		move     terms.Move
		want     terms.Duration // 0 if nothing may be sent
	}{
		"no request": {plan: terms.PlanView{Agreement: inForce}, draft: terms.Draft{Lasts: 30 * day}, want: 30 * day},
		"a term has the duration": {draft: terms.Draft{LastsTerm: "days"}, want: terms.Week, plan: terms.PlanView{Agreement: inForce,
			Terms: []terms.Setting{{Term: "days", Value: terms.Value{Kind: terms.KindDuration, Duration: terms.Week}}}}},
		"no fixed duration":          {plan: terms.PlanView{Agreement: inForce}},
		"a request":                  {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(3 * day)}, want: 3 * day},
		"a request without a length": {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(0)}, want: 3 * day},
		"requests that differ":       {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(day), ask(3 * day)}},
		"a vote with a request":      {plan: terms.PlanView{MoreTime: &terms.Delay{For: threeDays}}, move: terms.Move{Version: 1}, want: 3 * day},
		"a vote without a request":   {draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Version: 1}},
		"a vote that has ended":      {plan: terms.PlanView{Agreement: requested}, draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Version: 1}},
		"a step without a request":   {plan: terms.PlanView{Agreement: requested}, draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Step: "guns"}},
		"a step with a request": {move: terms.Move{Step: "guns"}, want: 3 * day,
			plan: terms.PlanView{Agreement: &terms.Agreement{Delays: []terms.Delay{{Step: "guns", For: threeDays}}}}},
	} {
		record := []terms.Entry{{Move: terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &c.draft}, Result: terms.Result{Sequence: 1}}}
		for _, request := range append(c.requests, ask(3650*day)) {
			record = append(record, terms.Entry{Move: request, Result: terms.Result{Sequence: uint64(len(record) + 1)}})
		}
		c.plan.ID, c.move.Capital, c.move.Verb, c.move.Plan = "truce", "north", terms.VerbExtend, "truce"
		own := isolatedNode(t, api.State{ReadInfo: api.ReadInfo{Sequence: uint64(len(record) - 1)}, Plans: []terms.PlanView{c.plan}}, record)
		line := cli.NewContext(nil, &flag.FlagSet{}, nil)
		view := readOwnView(t.Context(), line, own, time.Now().Add(time.Hour)) // no answer is late
		err := chooseLength(t.Context(), line, &connect.Session{Charter: &terms.Charter{}}, own, &view, &c.move)
		if asksForIt := err != nil && strings.Contains(err.Error(), "--for"); c.move.For != c.want || asksForIt != (c.want == 0) {
			t.Errorf("%s: got the length %v, %v; want %v", name, c.move.For, err, c.want)
		}
	}
}

// The node applies a request, which has the log index 2, between the command's first read and its second.
func TestAnExtensionAgreesToNoRequestThatArrivesLater(t *testing.T) {
	record := []terms.Entry{
		{Move: terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Lasts: terms.Week}}},
		{Move: terms.Move{Capital: "south", Number: 1, Verb: terms.VerbExtend, Plan: "truce", For: 500 * terms.Week}},
	}
	stateAt := func(index uint64, request *terms.Extension) api.State {
		return api.State{ReadInfo: api.ReadInfo{Sequence: index, AppliedIndex: index},
			Plans: []terms.PlanView{{ID: "truce", Agreement: &terms.Agreement{Extension: request}}}}
	}
	before, after := stateAt(1, nil), stateAt(2, &terms.Extension{For: terms.Moment{After: 500 * terms.Week}})
	for name, c := range map[string]struct {
		age               time.Duration // of the command at its first read
		stored, termsGone uint64
		agrees            bool
	}{
		"it arrives at once":         {age: -time.Hour, stored: 1, agrees: true},
		"it arrives later":           {age: followerLag, stored: 1},
		"it was stored":              {age: followerLag, stored: 2, agrees: true},
		"it replaces a stored entry": {age: followerLag, stored: 2, termsGone: 1},
		"the node has answered late": {age: lateAnswer, stored: 2},
	} {
		var term atomic.Uint64
		handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			state := before
			if r.URL.Query().Get("consistency") == "linearizable" {
				state = after
				term.Add(c.termsGone)
			}
			status := api.Status{Stats: node.Stats{Leader: "south", RaftTerm: term.Load(), LastIndex: c.stored}}
			_ = json.NewEncoder(w).Encode(map[string]any{"/v1/state": state, "/v1/record": api.Page{Entries: record}, "/v1/status": status}[r.URL.Path])
		})
		synctest.Test(t, func(t *testing.T) {
			flags := &flag.FlagSet{}
			flags.Duration("wait", time.Minute, "")
			own, line := api.NewClient(&http.Client{Transport: direct{handler}}, "http://north"), cli.NewContext(nil, flags, nil)
			view := readOwnView(t.Context(), line, own, time.Now().Add(-c.age-1))
			m := terms.Move{Capital: "north", Verb: terms.VerbExtend, Plan: "truce"}
			err := chooseLength(t.Context(), line, &connect.Session{Charter: &terms.Charter{}}, own, &view, &m)
			if asksForIt := err != nil && strings.Contains(err.Error(), "--for"); asksForIt == c.agrees || (m.For == 500*terms.Week) != c.agrees {
				t.Errorf("%s: got the length %v, %v; want it to agree: %v", name, m.For, err, c.agrees)
			}
		})
	}
}

// direct calls a handler without a network, so that a test can run in virtual time.
type direct struct{ http.Handler }

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	d.ServeHTTP(w, r)
	return w.Result(), nil
}

func TestARetriedExtensionNeedsNoView(t *testing.T) {
	m := terms.Move{Capital: "north", Number: 4, Verb: terms.VerbExtend, Plan: "truce", For: terms.Week}
	own, flags := isolatedNode(t, api.State{}, []terms.Entry{{Move: m}}), &flag.FlagSet{}
	flags.Uint64("number", m.Number, "")
	m.For = 0
	err := chooseLength(t.Context(), cli.NewContext(nil, flags, nil), nil, own, &ownView{err: errors.New("the node was down")}, &m)
	if err != nil || m.For != terms.Week {
		t.Errorf("got the length %v, %v; want that of the recorded move", m.For, err)
	}
}
