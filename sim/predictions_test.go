package sim_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// drawUnrulyStory returns a file without faults whose moves are often late, repeated or unauthorized.
// Each step has a line of its own. The capital "eye" is an observer.
func drawUnrulyStory(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 29))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	anyone := func() string { return pick("north", "south", "isle", "hill", "eye") }
	var file strings.Builder
	line := func(parts ...string) { file.WriteString(strings.Join(parts, "") + "\n") }

	line(pick("format: 1", "format: 2", "format: 2"), "\nstart: 2025-03-01\nhorizon: 40d")
	north, south := "", ""
	if r.IntN(5) == 0 { // bargainers write texts that the script does not have
		const policy = ", walk_away: 20, policy: {bargains: true, replies_in: 1h}"
		north = "scores: {zone: {wide: 30, narrow: 0}, line: {river: 30, ridge: 0}}" + policy
		south = "scores: {zone: {wide: 0, narrow: 10}, line: {river: 30, ridge: 0}}" + policy
	}
	line("capitals: {north: {", north, "}, south: {", south, "}, isle: {}, hill: {}, eye: {role: observer}}")
	line("terms: {zone: {choice: [wide, narrow]}, line: {choice: [river, ridge]", pick("", ", reserved_to: hill"), "}}")
	vote := pick("rule: majority", "rule: majority", "rule: majority, veto: [south]", "rule: unanimous", "rule: {yes: 1}")
	stage := "members: [north, south, isle], window: 3d, " + vote
	stages := pick(stage, stage, "stages: [{members: [north, south], rule: unanimous, window: 2d}, {"+stage+"}]")
	limit := pick("", "", "", ", proposers: [north, south]", ", amenders: [north, south]", ", callers: [eye]", ", binds: [south, hill]")
	line("procedures: {talks: {", stages, limit, "}, other: {rule: majority, window: 3d}}")
	end := pick("", ", lasts: 20d", ", lasts: 20d", ", lasts: 2025-03-25", ", lasts: [9d, {plan: peace, is: open}]",
		", lasts: 20d, extended_by: {members: [north, hill, eye], rule: majority}")
	duty := "pullback: {by: " + pick("north", "[north, south]") + pick("", ", within: 5d", ", within: 2025-03-09", ", every: 3d") + "}"
	line("plans:\n  truce: {procedure: talks, terms: {zone: wide}, steps: {", duty, "}", end, pick("", ", verified_by: [eye]"), "}")
	line("  peace: {procedure: ", pick("talks", "talks", "other"), ", terms: {zone: narrow}, replaces: truce}")

	line("script:")
	step := func(when, move, by string) { line("  - {", when, ", ", move, ", by: ", by, "}") }
	step("at: 6h", "propose: truce", "north")
	if r.IntN(4) == 0 {
		step("at: 7h", "veto: truce", "south")
		step("at: 7h", "consent: truce", "isle")
		step("when: {plan: truce, is: failed}", "propose: truce", "north")
	} else {
		step(pick("at: 12h", "at: 12h", "at: 40h"), "consent: truce", "[south, isle]")
	}
	for range 10 + r.IntN(10) {
		when := fmt.Sprintf("at: %dh", 12*r.IntN(20))
		if r.IntN(4) == 0 {
			when = pick("", "at: 0h, ") + "when: " + pick("{plan: truce, is: adopted}", "{recorded: veto}", "{plan: truce, is: vetoed}",
				"{any: [{plan: truce, is: vetoed}, {plan: truce, is: open}]}") + pick("", ", after: 1h")
		}
		by, plan := anyone(), pick("truce", "truce", "truce", "peace")
		move := pick("veto: "+plan, "veto: "+plan, "object: "+plan, "consent: "+plan, "abstain: "+plan, "lift: "+plan, "propose: "+plan,
			"call: "+plan, "withdraw: "+plan, "denounce: "+plan, "extend: "+plan+", for: 3d", "amend: "+plan+", set: {zone: narrow}",
			"amend: "+plan+", drop: line", "do: pullback", "confirm: pullback", "object: pullback", "pledge: zone, value: wide",
			fmt.Sprintf("extend: pullback, for: 2025-03-%02d", 2+r.IntN(12)), "report: shots fired, of: truce, against: south",
			"confirm: shots fired"+pick("", ", of: truce"), "object: shots fired"+pick("", ", of: truce"))
		step(when, move, pick(by, by, by, "[isle, hill]"))
		if strings.HasPrefix(move, "object: "+plan) {
			step(when, "lift: "+plan, by)
		}
	}
	return file.String()
}

var predictsRefusal = regexp.MustCompile(`will be refused|this step runs before|comes too late`)

// checkPredictions plays a file, and returns how many of its warnings have rightly predicted a refusal.
func checkPredictions(t *testing.T, file string) (confirmed int) {
	t.Helper()
	s := parseText(t, file)
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	for _, w := range s.Warnings {
		if !predictsRefusal.MatchString(w.Text) {
			continue
		}
		switch moves := movesOfStep(r, w); {
		case slices.ContainsFunc(moves, func(m *sim.Played) bool { return m.Code != "" }):
			confirmed++
		case len(moves) > 0: // otherwise the condition of the step has never held
			t.Errorf("the run refuses nothing of this step:\n%s\n%s", w, file)
		}
	}
	return confirmed
}

func movesOfStep(r *sim.Report, w model.Problem) (moves []*sim.Played) {
	for _, item := range r.Timeline {
		if m := item.Move; m != nil && m.Pos.Line == w.Pos.Line {
			moves = append(moves, m)
		}
	}
	return moves
}

func TestAPredictedRefusalHappens(t *testing.T) {
	const stories = 500
	confirmed := 0
	for _, seed := range depth.Seeds(stories) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { confirmed += checkPredictions(t, drawUnrulyStory(seed)) })
	}
	if least := depth.Cases(stories); confirmed < least {
		t.Errorf("only %d predictions were confirmed, want at least %d", confirmed, least)
	}
}

func TestALateVetoWithoutAVetoCountsAgainstAnExtension(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 2d}
script:
  - {at: day 1, propose: truce, terms: {zone: 5 km}, lasts: %s, by: [north, south]}
  - {at: day 3, extend: truce, for: 3d, by: [north, south]}
  - {at: day 4, veto: truce, by: south}
`
	for lasts, want := range map[string]int{"9d": 0, "forever": 1} {
		text := fmt.Sprintf(file, lasts)
		if got := checkPredictions(t, text); got != want {
			t.Errorf("lasts: %s: %d refusals were predicted, want %d", lasts, got, want)
		}
		if got := fmt.Sprint(parseText(t, text).Warnings); !strings.Contains(got, "the rule gives South no veto on truce") {
			t.Errorf("lasts: %s: got the warnings %s, want one about the veto", lasts, got)
		}
	}
}
