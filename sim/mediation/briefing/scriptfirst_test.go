package briefing

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

func scriptedTruce(north, south, steps string) string {
	return `format: 2
capitals: {north: {policy: ` + north + `}, south: {policy: ` + south + `}, chair: {role: mediator}}
terms: {monitors: {title: Monitors, choice: {none: No monitors, un: The UN, joint: A joint centre}}}
procedure: {rule: unanimous, members: [north, south], window: 10d}
plans: {truce: {title: Truce, terms: {monitors: un}, lasts: 60d}}
script:
  - {at: day 1, propose: truce, by: chair}
` + steps
}

// If every party votes in the script, no policy changes the outcome or its day.
func TestScriptedVotesOverridePolicies(t *testing.T) {
	for seed := range seeds() {
		r := rand.New(rand.NewPCG(seed, 0))
		one := func(all ...string) string { return all[r.IntN(len(all))] }
		policy := func() string {
			return one("consent", "object", "{replies_in: 1h..8d}", "{red_lines: [{monitors: un}]}", "{bargains: true, replies_in: 6h}")
		}
		steps := one("", "  - {at: day 2, amend: truce, set: {monitors: joint}, by: chair}\n")
		for i, party := range []string{"north", "south"} {
			verb := one("consent", "consent", "consent", "veto", "object", "abstain")
			steps += fmt.Sprintf("  - {at: day %d, %s: truce, by: %s}\n", 3+3*i+r.IntN(3), verb, party)
		}
		src := scriptedTruce(one("consent", "object", "{replies_in: 2d}"), policy(), steps)
		talks, err := Play(t.Context(), parse(t, src))
		if err != nil {
			t.Fatal(err)
		}
		if talks.book.Paper("truce") != nil { // a bargainer has made another text, which is reported as simulated
			continue
		}
		got, want := viewIn(talks.book, "truce"), viewIn(talks.alone, "truce")
		if got.Outcome != want.Outcome || got.DecidedAt != want.DecidedAt {
			t.Fatalf("seed %d: %s at %v, want %s at %v:\n%s", seed, got.Outcome, got.DecidedAt, want.Outcome, want.DecidedAt, src)
		}
	}
}

func TestABriefingTellsWhatAPartyDid(t *testing.T) {
	const limit, consent = "{red_lines: [{monitors: none}]}", "  - {at: day 4, consent: truce, by: north}\n"
	for steps, want := range map[string][]string{
		consent: {"| ✓ accepts |"},
		consent + "  - {at: day 6, veto: truce, by: south}\n":                           {"vetoes", "!would be in force"},
		"  - {when: {plan: truce, is: adopted}, after: 1d, object: truce, by: south}\n": {"would be in force"},
	} {
		check(t, steps, markdown(t, parse(t, scriptedTruce(limit, limit, steps)), Options{}), want...)
	}
}
