package sim_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// everyExpectation has each kind of expectation, without its braces.
var everyExpectation = []string{
	"plan: truce, outcome: vetoed", "plan: truce, is: vetoed", "plan: truce, outcome: vetoed, within: 6d",
	"plan: truce, outcome: rejected", "plan: truce, outcome: adopted", "plan: truce, outcome: failed", "plan: truce, outcome: open",
	"plan: truce, is: [vetoed, lapsed]", "plan: truce, agreement: in-force", "plan: truce, agreement: expired, within: 20d",
	"plan: truce, version: 2", "plan: truce, stage: 1", "plan: truce, blocked_by: south", "plan: truce, tally: {consent: 2}",
	"plan: truce, terms: {line: ridge}", "line: ridge, in: truce", "plan: truce, points: {south: '>= 4'}", "plan: truce, no_better_text: true",
	"consented: south, to: truce", "bound: south, to: truce", "violated: truce, by: north", "step: retreat, is: done",
	"recorded: veto", "recorded: consent, by: [south, isle], within: 3d", "refused: veto", "pledged: troops, by_at_least: 1",
	"leader: north", "leader: none", "elections: 1",
	"plan: truce, outcome: vetoed, node: south", "plan: truce, version: 2, node: isle",
}

// drawTalks returns the top of a file and its script: a vote under a random rule, with random moves.
func drawTalks(r *rand.Rand, window string) string {
	rules := []string{"rule: unanimous", "rule: consensus", "rule: majority", "rule: majority, veto: [south]", "rule: unanimous, silence: consent"}
	moves := []string{
		"veto: truce, by: south", "veto: truce, by: south", "consent: truce, by: south", "consent: truce, by: isle",
		"consent: truce, by: [south, isle]", "object: truce, by: isle", "amend: truce, set: {line: ridge}, by: north",
		"pledge: troops, by: isle", "do: retreat, by: north",
	}
	text := `format: 2
horizon: 30d
machines: {settle_within: 5s}
capitals: {north: , south: {scores: {line: {river: 1, ridge: 5}}}, isle: }
terms: {line: {choice: [river, ridge]}, troops: {flag: true}}
plans: {truce: {terms: {line: river}, lasts: 10d, steps: {retreat: {by: north, within: 3d}}}}
procedure: {` + rules[r.IntN(len(rules))] + window + `}
script:
  - {at: day 1, propose: truce, by: north}
`
	for day := 2; day < 6; day++ {
		if r.IntN(3) > 0 {
			text += fmt.Sprintf("  - {at: day %d, %s}\n", day, moves[r.IntN(len(moves))])
		}
	}
	return text
}

func playText(t *testing.T, text string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("drawn.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := sim.Play(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return r
}
