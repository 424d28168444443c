package lint_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

func withExpectation(rule, expectation string) (*model.Scenario, error) {
	return parser.Parse("x.yaml", fmt.Appendf(nil, `scenario: x
capitals: [a, b, c, d, e]
procedures: {talks: {stages: [{members: [a, b, c, d], rule: %s, window: 5d, decides: at-close}]}}
plans: {truce: {}}
script: [{at: 0h, propose: truce, by: a}]
expect: [%s]
`, rule, expectation))
}

func warningOnExpectation(s *model.Scenario) string {
	for _, w := range s.Warnings {
		if w.Pos == s.Expect[0].Pos {
			return w.Text
		}
	}
	return ""
}

// TestWarningsOnOutcomesAgreeWithAllVotes compares the warnings with all 256 votes of four members.
func TestWarningsOnOutcomesAgreeWithAllVotes(t *testing.T) {
	r, warnings := rand.New(rand.NewPCG(53, 1)), 0
	clauses := []string{"unanimous", "consensus", "{yes: 2}", "{yes: 4}", "{consent_of: [a]}", "{share: 50%, of: cast}", "{all_but: 1}",
		"{no_objection_from: [a]}", "{no_objection_from: [a, b]}", "{no_objection_from: [d]}"}
	for range 80 {
		a, b := clauses[r.IntN(len(clauses))], clauses[r.IntN(len(clauses))]
		rule := []string{a, "{all: [" + a + ", " + b + "]}", "{all: [" + a + ", " + b + "]}", "{any: [" + a + ", " + b + "]}"}[r.IntN(4)]
		for _, outcome := range []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed} {
			s, err := withExpectation(rule, "{plan: truce, outcome: "+string(outcome)+"}")
			if err != nil {
				t.Fatal(err)
			}
			ballot, err := s.Charter.StageBallot(&s.Charter.Procedures[0], 0, nil)
			if err != nil {
				t.Fatal(err)
			}
			possible := false
			for vote := range 256 {
				positions := make([]terms.Position, 4)
				for i := range positions {
					positions[i] = []terms.Position{terms.Absent, terms.Consent, terms.Object, terms.Abstain}[vote>>(2*i)&3]
				}
				possible = possible || ballot.OutcomeAtClose(positions) == outcome
			}
			for i := range ballot.Voters() {
				possible = possible || outcome == terms.Vetoed && ballot.Vetoes(i)
			}
			warned := warningOnExpectation(s) != ""
			exact := outcome == terms.Vetoed && !strings.Contains(rule, "any")
			if warned && possible || exact && !warned && !possible {
				t.Errorf("%s under %s: possible is %t, and warned is %t", outcome, rule, possible, warned)
			}
			if warned {
				warnings++
			}
		}
	}
	if warnings < 10 {
		t.Errorf("only %d warnings", warnings)
	}
}

func TestAWarningOnAnExpectationSaysWhatToWrite(t *testing.T) {
	for _, c := range []struct{ rule, expectation, want string }{
		{"unanimous", "{plan: truce, outcome: vetoed}", ""},
		{"{yes: 2}", "{plan: truce, outcome: vetoed}", "grants no veto"},
		{"unanimous", "{plan: truce, outcome: [vetoed, rejected], not: true}", ""},
		{"{no_objection_from: [a]}", "{plan: truce, outcome: rejected}", `Use "outcome: vetoed"`},
		{"unanimous", "{plan: truce, blocked_by: [a, e]}", `remove e from "blocked_by"`},
		{"unanimous", "{plan: truce, outcome: vetoed, not: true}", ""},
		{"unanimous", "{plan: truce, outcome: rejected, blocked_by: a}", ""},
	} {
		s, err := withExpectation(c.rule, c.expectation)
		if err != nil {
			t.Fatal(err)
		}
		if got := warningOnExpectation(s); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s under %s: got the warning %q, want %q", c.expectation, c.rule, got, c.want)
		}
	}
}
