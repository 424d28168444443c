package reports

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

// This file has the part of TestAllOutputsTellOneAccount about parley why.

// checkWhy checks the outcome, the cause and every sentence of an answer. A thorough search also has pairs of changes.
func checkWhy(t *testing.T, r *sim.Report, text string, byFault, thorough bool) {
	t.Helper()
	s, places := r.Scenario, edit.Locate("s.yaml", []byte(text))
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.PlayVariant(ctx, s, sim.Options{})
	}
	a, err := why.Explain(t.Context(), s, r, player, why.Options{Plan: "truce", Seed: r.Seed, Singles: !thorough, Limit: 100, RaftRuns: 1, Places: places})
	if err != nil {
		t.Fatal(err)
	}
	opensWithFault := len(a.Facts) > 0 && strings.HasPrefix(a.Facts[0].Text, "A fault changed the outcome")
	if opensWithFault != byFault || a.Outcome != r.Plans[0].Outcome {
		t.Errorf("why finds the plan %s, and opens with %v; a fault decided: %t", a.Outcome, a.Facts, byFault)
	}
	checkSaid(t, "why", a.Status+"\n"+a.Details, r, r.EndedAt, true)
	for _, c := range a.Causes {
		at := c.At
		if strings.Contains(c.Text, " "+strings.ToUpper(string(a.Outcome))) { // without a quorum, a deadline is recorded later than it passed
			at = r.Plans[0].DecidedAt
		}
		checkSaid(t, "a cause of why", c.Text, r, at, true)
	}
	for _, f := range a.Facts {
		checkSaid(t, "a fact of why", f.Text, r, r.EndedAt, true)
	}
	for _, f := range a.Flips {
		for _, c := range f.Changes {
			checkSaid(t, "a change of why", c.Text, r, r.EndedAt, true)
			checkNotMade(t, c, r)
		}
	}
}

// supposedAnswer finds a supposed answer to the only text that nothing sets apart from one that was made.
var supposedAnswer = regexp.MustCompile(`^\w+ had (consent|object|abstain)ed (?:to|on) it \(day \d+\)$`)

// checkNotMade checks that a change does not suppose a move that its party made.
func checkNotMade(t *testing.T, c why.Change, r *sim.Report) {
	t.Helper()
	m := supposedAnswer.FindStringSubmatch(c.Text)
	if m == nil {
		return
	}
	isIt := func(capital string, verb terms.Verb) bool { return capital == c.Capitals[0] && string(verb) == m[1] }
	waited := slices.ContainsFunc(r.Waits, func(x sim.Wait) bool { return isIt(x.Capital, x.Verb) })
	if waited || slices.ContainsFunc(r.Record, func(e terms.Entry) bool { return isIt(e.Move.Capital, e.Move.Verb) }) {
		t.Errorf("why supposes a move that was made: %s", c.Text)
	}
}
