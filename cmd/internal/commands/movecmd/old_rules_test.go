package movecmd

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// rehearsalOf returns the state of rules version 4 after a proposal by a and more steps.
func rehearsalOf(t *testing.T, procedure, steps string) *rehearsal {
	t.Helper()
	s, err := scenarios.Parse("-", []byte("format: 2\nhorizon: 1d\ncapitals: [a, b, c, d]\nprocedure: {"+procedure+"}\n"+
		"script: [{at: 0h, propose: p, by: a}, "+steps+"]\n"))
	if err != nil {
		t.Fatal(err)
	}
	s.Charter.Edition = terms.Edition(4)
	played, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	r := newRehearsal()
	for _, x := range played.Record {
		r.state.Apply(&x.Move)
		r.last = x.Move
	}
	return r
}

func TestOldRulesAreKeptFromPassingOverAVeto(t *testing.T) {
	const (
		vote = "rule: {yes: 2}, veto: [d], window: 5d"
		yes  = "{at: 1h, consent: p, by: b}"
		all  = "{at: 1h, consent: p, by: [b, c]}"
		veto = ", {at: 2h, veto: p, by: d}"
	)
	for name, c := range map[string]struct{ procedure, steps, passedOver, passed string }{
		"the holder is silent":         {vote, yes, "d", ""},
		"only the holder is silent":    {vote, all, "d", "p"},
		"a veto, and all have voted":   {vote, all + veto, "", "p"},
		"a veto until the deadline":    {vote, yes + veto, "", "p"},
		"the plan fails anyway":        {vote, "{at: 1h, object: p, by: b}" + veto, "", ""},
		"a call would defeat the plan": {vote, "{at: 1h, object: p, by: b}", "", ""},
		"the holder has abstained":     {vote, yes + ", {at: 2h, abstain: p, by: d}", "", ""},
		"the holder has left":          {vote, yes + ", {at: 2h, leave: d}", "", ""},
		"the caller is the holder":     {"rule: {yes: 2}, veto: [b], window: 5d", "{at: 1h, consent: p, by: c}", "", ""},
		"the plan passes anyway":       {"rule: {yes: 2}, veto: [a], window: 5d", yes + ", {at: 2h, object: p, by: d}", "", ""},
		"callers":                      {vote + ", callers: [b]", yes, "", ""},
		"no deadline":                  {"rule: {yes: 2}, veto: [d]", yes, "", ""},
		"a first stage":                {"stages: [{" + vote + "}, {rule: unanimous}]", all, "d", "p"},
	} {
		r := rehearsalOf(t, c.procedure, c.steps)
		if got := strings.Join(r.passedOverByCall("p", "b"), " "); got != c.passedOver {
			t.Errorf("%s: a call passes over %q, want %q", name, got, c.passedOver)
		}
		if got := strings.Join(r.passedByExpulsion("d"), " "); got != c.passed {
			t.Errorf("%s: an expulsion passes %q, want %q", name, got, c.passed)
		}
	}
}

func TestNobodyIsExpelledIfTheRecordCannotBeRead(t *testing.T) {
	for _, unreadable := range []string{"/state", "/record"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.HasSuffix(r.URL.Path, unreadable) {
				_, _ = w.Write([]byte("{"))
				return
			}
			var state api.State
			state.Plans = []terms.PlanView{{ID: "p", Outcome: terms.Open}}
			_ = json.NewEncoder(w).Encode(state)
		}))
		defer server.Close()
		s := &connect.Session{Config: &host.Config{}, Reader: api.NewClient(server.Client(), server.URL)}
		err := checkExpulsion(t.Context(), s, "d")
		failure, ok := errors.AsType[*console.Failure](err)
		if !ok || failure.Status != sim.StatusUnknown || !strings.HasPrefix(failure.Text, "nothing was sent: cannot read the record") {
			t.Errorf("without %s: got %v", unreadable, err)
		}
	}
}
