package movecmd

import (
	"encoding/json"
	"flag"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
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
	began, threeDays := time.Now().Add(-time.Hour), terms.Moment{After: 3 * day}
	ask := func(length terms.Duration, after time.Duration) terms.Move {
		return terms.Move{Capital: "south", Number: 1, Verb: terms.VerbExtend, Plan: "truce", For: length, Time: terms.Instant(began.Add(after).Unix())}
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
		"a request":                  {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(3*day, 0)}, want: 3 * day},
		"a request without a length": {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(0, 0)}, want: 3 * day},
		"requests that differ":       {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(day, 0), ask(3*day, 0)}},
		"the node answered late":     {plan: terms.PlanView{Agreement: requested}, requests: []terms.Move{ask(3*day, time.Minute)}},
		"a vote with a request":      {plan: terms.PlanView{MoreTime: &terms.Delay{For: threeDays}}, move: terms.Move{Version: 1}, want: 3 * day},
		"a vote without a request":   {draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Version: 1}},
		"a vote that has ended":      {plan: terms.PlanView{Agreement: requested}, draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Version: 1}},
		"a step without a request":   {plan: terms.PlanView{Agreement: requested}, draft: terms.Draft{Lasts: 30 * day}, move: terms.Move{Step: "guns"}},
		"a step with a request": {move: terms.Move{Step: "guns"}, want: 3 * day,
			plan: terms.PlanView{Agreement: &terms.Agreement{Delays: []terms.Delay{{Step: "guns", For: threeDays}}}}},
	} {
		record := []terms.Entry{{Move: terms.Move{Verb: terms.VerbPropose, Plan: "truce", Draft: &c.draft}}}
		for _, request := range append(c.requests, ask(3650*day, time.Minute)) {
			record = append(record, terms.Entry{Move: request})
		}
		c.plan.ID, c.move.Capital, c.move.Verb, c.move.Plan = "truce", "north", terms.VerbExtend, "truce"
		own := isolatedNode(t, api.State{ReadInfo: api.ReadInfo{Sequence: uint64(len(record) - 1)}, Plans: []terms.PlanView{c.plan}}, record)
		line := cli.NewContext(nil, &flag.FlagSet{}, nil)
		view := readOwnView(t.Context(), line, own, began)
		err := chooseLength(t.Context(), line, &connect.Session{Charter: &terms.Charter{}}, own, &view, &c.move)
		if asksForIt := err != nil && strings.Contains(err.Error(), "--for"); c.move.For != c.want || asksForIt != (c.want == 0) {
			t.Errorf("%s: got the length %v, %v; want %v", name, c.move.For, err, c.want)
		}
	}
}
