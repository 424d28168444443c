package connect

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// storedReader returns a client that reads a stored record, so that the same code prints running and stopped clusters.
func storedReader(b *record.Backup, capital string) *api.Client {
	info := api.ReadInfo{Capital: capital, Consistency: "local", AppliedIndex: b.Info.Index, Sequence: b.Info.Sequence, Now: b.Info.Now}
	return api.NewClient(&http.Client{Transport: &storedTransport{info, b.State}}, "file://")
}

// storedTransport answers the requests of plan, plans and terms from memory, except those for moves.
type storedTransport struct {
	info  api.ReadInfo
	state *terms.State
}

func (t *storedTransport) RoundTrip(q *http.Request) (*http.Response, error) {
	status, answer := http.StatusOK, t.answer(q)
	if answer == nil {
		status, answer = http.StatusNotFound, api.Problem{Code: api.CodeNotFound, Detail: "not found in the stored record"}
	}
	body, err := json.Marshal(answer)
	if err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: status, Body: io.NopCloser(bytes.NewReader(body))}, nil
}

func (t *storedTransport) answer(q *http.Request) any {
	switch q.URL.Path {
	case "/v1/charter":
		return api.CharterAnswer{ReadInfo: t.info, Charter: t.state.Charter()}
	case "/v1/terms":
		return api.TermList{ReadInfo: t.info, Plans: t.state.LastingAgreements()}
	case "/v1/state":
		return api.State{ReadInfo: t.info, Plans: t.state.Plans(), Pledges: t.state.Pledges()}
	}
	if plan, found := t.state.Plan(strings.TrimPrefix(q.URL.Path, "/v1/plans/")); found {
		return api.PlanAnswer{ReadInfo: t.info, Plan: plan, Draft: t.state.Draft(plan.ID)}
	}
	return nil
}

// pageFrom reads moves of the record, from a number on. A stored record is not sent through JSON, which would be slow.
func (s *Session) pageFrom(ctx context.Context, from uint64, consistency node.Consistency) (api.Page, error) {
	if s.fromDisk == nil {
		return s.Reader.Record(ctx, from, api.DefaultLimits().PageEntries, consistency)
	}
	entries := s.fromDisk.Entries()
	return api.Page{Entries: entries[min(from-1, uint64(len(entries))):]}, ctx.Err()
}

// FetchBackup returns a backup from a node or, when reading from disk, of the stored record.
func (s *Session) FetchBackup(ctx context.Context, id string, consistency node.Consistency) ([]byte, error) {
	if s.fromDisk == nil {
		return s.Client.FetchBackup(ctx, id, consistency)
	}
	var content bytes.Buffer
	err := s.fromDisk.Write(&content)
	return content.Bytes(), err
}

// Network finds out who reaches whom. It is empty when reading from disk, because a stopped cluster is not a fault.
func (s *Session) Network(ctx context.Context) *host.Network {
	if s.fromDisk != nil {
		return &host.Network{}
	}
	return s.Client.Network(ctx)
}
