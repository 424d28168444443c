package briefing

import (
	"fmt"
	"strings"
	"testing"
)

// TestNoSideIsTaken has the answers that neither a name nor the order of the file may decide.
func TestNoSideIsTaken(t *testing.T) {
	const collide = "north: {policy: {needs: [{watch: un}, {guns: 10}]}}, south: {policy: {needs: [{watch: none}, {guns: 95}]}}"
	positions := strings.ReplaceAll(twoPapers, "{terms:", "{working: true, terms:")
	for name, c := range map[string][]string{
		"positions in words": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: {}}", "unanimous", positions),
			"# The parties differ on 2 of 2 issues. No two red lines collide.", "!would have to change", "!would be adopted", "!What to ask", "!with brackets"},
		"an empty cell differs from nothing": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: {}}", "unanimous", strings.Replace(positions, "guns: 95, ", "", 1)), "differ on 1 of 2 issues"},
		"red lines collide, although one party could be outvoted": {talksOf(collide, "{yes: 1}", positions),
			"Red lines collide on two.", "| 2 Watch | North | Needs “un” |", "|  | South | Needs “none” |", "!No deal"},
		"two packages are as good": {talksOf(collide, "unanimous", twoPapers), "It takes two concessions.", "!One package"},
		"one package is the best":  {talksOf(strings.Replace(collide, ", {guns: 95}]", "], unsure: {needs: [{guns: 95}]}", 1), "unanimous", oneDraft), "One package, of two concessions: North would give way on article 2; South would give way on article 1."},
		"a party's paper is no base": {talksOf("north: {policy: {}}, south: {policy: {red_lines: [{watch: un}]}}", "unanimous", strings.Replace(oneDraft, "envoy", "north", 1)),
			"# A deal exists within these limits.", "| a | 2 Watch: joint or none · one change | North and South |"},
		"of equally near texts, the least refused": {talksOf("north: {policy: {red_lines: [{watch: [un, none]}]}}, south: {policy: {red_lines: [{watch: un}]}}, isle: {policy: consent}", "{yes: 2}", oneDraft),
			"| 2 Watch | un | **joint**", "!Several texts", "!outside the limits"},
		"the matrix of a text that would pass": {talksOf("north: {policy: {red_lines: [{watch: none}]}}, south: {policy: consent}", "unanimous", oneDraft),
			"# “a” would be adopted.", "|  | none |  | ✕ refuses | suits |"},
		"points on a range": {talksOf(`north: {policy: {}, scores: {guns: {"<= 20": 3}}, walk_away: 1}, south: {policy: consent}`, "unanimous", oneDraft), "| 3 points |", "| 25 or more |  | 0 points |"},
		"an objection that an assumed limit explains": {talksOf(`north: {policy: consent}, south: {policy: {red_lines: [{guns: "< 30"}]}}`, "unanimous", oneDraft+"  - {at: 0h, object: a, citing: guns, by: south}\n"),
			"A deal is one change away.", "**30 or more**"},
		"to give way around an objection": {talksOf(`north: {policy: {needs: [{guns: 10}]}}, south: {}`, "unanimous", oneDraft+"  - {at: 1d, object: a, citing: guns, by: south}\n"),
			"| North | **another number, not known which** |", "!The gap"},
		"a need is not stale by another matter": {talksOf(`north: {policy: {needs: [{guns: 10}]}}, south: {}`, "unanimous", "plans: {a: {terms: {watch: un}}}\nscript: [{at: 0h, propose: a, by: north}]"), "!although"},
		"a stale walk-away": {talksOf("north: {policy: {}, scores: {watch: {un: 2, none: 9}}, walk_away: 5}, south: {policy: consent}", "unanimous", strings.Replace(oneDraft, "envoy", "north", 1)),
			"North consented to a at 2 points, although the assumed walk-away is 5."},
		"two are adopted": {talksOf("north: {}, south: {}", "unanimous", twoPapers+"  - {at: 1d, consent: a, by: south}\n  - {at: 2d, consent: b, by: north}\n"), "# Both papers were adopted."},
	} {
		check(t, name, markdown(t, parse(t, c[0]), Options{}), c[1:]...)
	}
}

func TestAStaleLimitIsReported(t *testing.T) {
	s := load(t, "say-less/a-party-refuses-its-own-offer", `needs: [{raise: ">= 5"}]`, `needs: [{raise: ">= 5"}, {raise: ">= 4.5"}]`)
	b, err := Write(t.Context(), s, Options{})
	if err != nil {
		t.Fatal(err)
	}
	check(t, "the command", fmt.Sprint(b.Notes), "Warning: a limit may be stale. Union consented")
	talks, err := Play(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	board := talks.Answer("offer")
	check(t, "the board", board.lead(), "although the assumed need")
	check(t, "analyze", fmt.Sprint(talks.Summary("offer").Lines), "although the assumed need")
	if need := talks.Prospect("offer", nil).Ways[1].Limits[0]; need.Capital != "union" || talks.IndexInFile(need) != 1 {
		t.Errorf("got %+v with the index %d, want the second need of the union", need, talks.IndexInFile(need))
	}
}

func TestAccusations(t *testing.T) {
	const plan = "plans: {a: {terms: {guns: 10}, %s}}\nscript:\n  - {at: 0h, propose: a, by: north}\n  - {at: 1h, consent: a, by: [south, isle]}\n"
	file := func(keys string, moves ...string) string {
		return talksOf("north: {}, south: {}, isle: {}", "unanimous", fmt.Sprintf(plan, keys)+"  - {"+strings.Join(moves, "}\n  - {")+"}\n")
	}
	const shots, mines = "at: 2d, report: shots, of: a, against: south, by: north", "at: 3d, report: mines, of: a, against: north, by: south"
	for name, c := range map[string][]string{
		"in the order of time": {file("verified_by: [envoy, isle]", shots, mines, "at: 4d, confirm: shots, by: envoy", "at: 4d, object: mines, by: north", "at: 5d, object: mines, by: isle"),
			"| “shots” · day 3 | North | South | ? An accusation · Envoy confirmed it. It lacks the confirmation of Isle. |\n" +
				"| “mines” · day 4 | South | North | ? An accusation · North denied it. Isle disputed it. It lacks the confirmation of Envoy. |"},
		"confirmed":    {file("verified_by: envoy, collapses_after: 3", shots, "at: 3d, confirm: shots, by: envoy"), "✕ A confirmed violation", "ends after three violations.", "!no verifier", "!denied"},
		"two accusers": {file("collapses_after: 5", shots, strings.Replace(shots, "by: north", "by: isle", 1)), "Isle", "Nobody verifies it.", "It has no verifier"},
	} {
		check(t, name, markdown(t, parse(t, c[0]), Options{}), c[1:]...)
	}
}

func TestTheLibraryShowsItsDispute(t *testing.T) {
	for id, phrases := range map[string][]string{
		"minerals-and-backstop": {"| An economic stake |  | ? may refuse | ✕ refuses | ? may refuse |", "Hypotheses: the vetoes of Kyiv and Paris"},
		"six-in-the-valley":     {"The front"},
		"lancaster-house":       {"!nobody is known to ask for"},
		"washington-august":     {"!Nothing is recorded of what Kyiv", "!Ask Kyiv"},
	} {
		check(t, id, markdown(t, load(t, id), Options{}), phrases...)
	}
}
