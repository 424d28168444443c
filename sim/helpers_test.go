package sim_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// drawnFile writes a scenario with random faults.
type drawnFile struct {
	*rand.Rand
	ids []string
}

// drawFile returns a scenario of 3 to 15 capitals, with random moves and faults of every kind.
func drawFile(tb testing.TB, seed int) (*model.Scenario, string) {
	tb.Helper()
	d := drawnFile{Rand: rand.New(rand.NewPCG(uint64(seed), 0))}
	for i := range []int{3, 3, 3, 4, 5, 5, 5, 7, 9, 15}[d.IntN(10)] {
		d.ids = append(d.ids, fmt.Sprint("c", i))
	}
	text := fmt.Sprintf("scenario: drawn\nseed: %d\nhorizon: 12d\n", seed) + d.machines() + d.capitals() + `terms: {line: {choice: [front, river, border]}}
procedures: {talks: {stages: [{members: [c1, c2], rule: unanimous, window: 10d}]}}
plans: {truce: {terms: {line: border}}}
script:
  - {at: 0h, propose: truce, by: c1}
`
	hour := 1
	for range 4 + d.IntN(8) {
		hour += 12 * d.IntN(3)
		for _, step := range d.steps() {
			if d.IntN(6) == 0 {
				step += ", settle: false"
			}
			text += fmt.Sprintf("  - {at: %dh, %s}\n", hour, step)
		}
	}
	s, err := scenarios.Parse("drawn.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		tb.Fatalf("%v\n%s", err, text)
	}
	return s, text
}

func (d drawnFile) machines() string {
	if d.IntN(4) == 0 {
		return "machines: {settle_within: 5s, snapshot_threshold: 2, snapshot_interval: 200ms, trailing_logs: 1}\n"
	}
	return "machines: {settle_within: 5s}\n"
}

func (d drawnFile) capitals() string {
	settings := make([]string, len(d.ids))
	if d.IntN(4) == 0 {
		const policy = ", walk_away: 20, policy: {bargains: true, replies_in: 6h..24h}"
		settings[1] = "scores: {line: {front: 0, river: 30, border: 60}}" + policy
		settings[2] = "scores: {line: {front: 40, river: 25, border: 0}}" + policy
	}
	if len(d.ids) > 3 && d.IntN(4) == 0 {
		settings[3] = "role: observer"
	}
	text := "capitals:\n"
	for i, id := range d.ids {
		text += fmt.Sprintf("  %s: {%s}\n", id, settings[i])
	}
	return text
}

// steps returns one step of a script, or several that belong together.
func (d drawnFile) steps() []string {
	order := d.Perm(len(d.ids))
	a, b := d.ids[order[0]], d.ids[order[1]]
	var minority, majority []string
	for place, i := range order {
		if place < len(order)/2 {
			minority = append(minority, d.ids[i])
		} else {
			majority = append(majority, d.ids[i])
		}
	}
	list := func(ids []string) string { return "[" + strings.Join(ids, ", ") + "]" }
	link, voter := list([]string{a, b}), d.ids[d.IntN(3)]
	say := "say: Hello, by: " + voter
	choices := [][]string{
		{say},
		{"say: Hello, by: [c0, c1, c2]"},
		{"consent: truce, by: [c1, c2]"},
		{"crash: leader"},
		{"crash: leader, for: 6h"},
		{"crash: leader, for: 1d", say},
		{"crash: leader", "timeout: " + voter},
		{"crash: " + list(minority) + ", for: 1d"},
		{"crash: " + list(d.ids) + ", for: 6h"},
		{"restart: everything"},
		{"wipe: " + a + ", for: 6h"},
		{"wipe: " + list(minority) + ", for: 6h"},
		{"isolate: leader, for: 1d", say},
		{"partition: " + list([]string{list(minority), list(majority)}) + ", for: 1d"},
		{"cut: " + link},
		{"cut: " + link + ", only: entries, for: 1d"},
		{fmt.Sprintf("cut: {from: %s, to: %s}, for: 1d", a, b)},
		{fmt.Sprintf("slow: %s, by: %dms", link, 50*(1+d.IntN(6)))},
		{"drop: " + link + ", rate: 30%"},
		{"hold: " + link + ", for: 1d", say},
		{"heal: everything"},
		{"chair: " + voter},
		{say, "chair: " + voter},
		{"timeout: " + voter},
	}
	return choices[d.IntN(len(choices))]
}

// everyExpectation has each kind of expectation, without its braces.
var everyExpectation = []string{
	"plan: truce, outcome: vetoed", "plan: truce, is: vetoed", "plan: truce, outcome: vetoed, within: 6d",
	"plan: truce, outcome: rejected", "plan: truce, outcome: adopted", "plan: truce, outcome: failed", "plan: truce, outcome: open",
	"plan: truce, is: [vetoed, lapsed]", "plan: truce, agreement: in-force", "plan: truce, agreement: expired, within: 20d",
	"plan: truce, version: 2", "plan: truce, stage: 1", "plan: truce, blocked_by: south", "plan: truce, tally: {consent: 2}",
	"plan: truce, terms: {line: ridge}", "line: ridge, in: truce", "plan: truce, points: {south: '>= 4'}", "plan: truce, no_better_text: true",
	"consented: south, to: truce", "bound: south, to: truce", "violated: truce, by: north", "step: retreat, is: done",
	"recorded: veto", "all: [{recorded: consent, by: [south, isle], within: 3d}]", "refused: veto", "pledged: troops, by_at_least: 1",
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
	s, err := scenarios.Parse("drawn.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return r
}

func parseText(tb testing.TB, text string) *model.Scenario {
	tb.Helper()
	s, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		tb.Fatalf("%v\n%s", err, text)
	}
	return s
}

// checkExpectations plays a file, whose expectations must hold.
func checkExpectations(t *testing.T, file string) {
	t.Helper()
	for _, f := range playText(t, file).Findings {
		if !f.Held {
			t.Errorf("expected %s, got %s\n%s", f.Text, f.Found, file)
		}
	}
}
