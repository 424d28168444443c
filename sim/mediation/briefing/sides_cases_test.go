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
		"a draft beside positions in words": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: {}}", "unanimous",
			strings.Replace(positions, "plans: {", "plans: {c: {terms: {guns: 50, watch: un}}, ", 1)+"  - {at: 0h, propose: c, by: envoy}\n"), "collide.\n\nNo known limit rules out “c”.\n"},
		"an empty cell differs from nothing": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: {}}", "unanimous", strings.Replace(positions, "guns: 95, ", "", 1)), "differ on 1 of 2 issues"},
		"red lines collide, although one party could be outvoted": {talksOf(collide, "{yes: 1}", positions),
			"Red lines collide on two.", "| 2 Watch | North | Needs “un” |", "|  | South | Needs “none” |", "!No deal"},
		"two packages are as good": {talksOf(collide, "unanimous", twoPapers), "A deal needs two concessions.", "!One possible package"},
		"one package is the best":  {talksOf(strings.Replace(collide, ", {guns: 95}]", "], unsure: {needs: [{guns: 95}]}", 1), "unanimous", oneDraft), "One possible package, with two concessions: North would concede on term 2; South would concede on term 1."},
		"a party's paper is no base": {talksOf("north: {policy: {}}, south: {policy: {red_lines: [{watch: un}]}}", "unanimous", strings.Replace(oneDraft, "envoy", "north", 1)),
			"# A deal exists within these limits.", "| a | 2 Watch: joint or none · one change | North and South |"},
		"of equally near texts, the least refused": {talksOf("north: {policy: {red_lines: [{watch: [un, none]}]}}, south: {policy: {red_lines: [{watch: un}]}}, isle: {policy: consent}", "{yes: 2}", oneDraft),
			"| 2 Watch | un | **joint**", "!Several deals", "!outside the limits"},
		"the matrix of a text that would pass": {talksOf("north: {policy: {red_lines: [{watch: none}]}}, south: {policy: consent}", "unanimous", oneDraft),
			"# No known limit rules out “a”.", "!would be adopted", "Ask North", "|  | none |  | ✕ refuses | suits |"},
		"points on a range": {talksOf(`north: {policy: {}, scores: {guns: {"<= 20": 3}}, walk_away: 1}, south: {policy: consent}`, "unanimous", oneDraft), "| 3 points |", "| 25 or more |  | 0 points |"},
		"an objection that an assumed limit explains": {talksOf(`north: {policy: consent}, south: {policy: {red_lines: [{guns: "< 30"}]}}`, "unanimous", oneDraft+"  - {at: 0h, object: a, citing: guns, by: south}\n"),
			"A deal is one change away.", "**30 or more**"},
		"to give way around an objection": {talksOf(`north: {policy: {needs: [{guns: 10}]}}, south: {}`, "unanimous", oneDraft+"  - {at: 1d, object: a, citing: guns, by: south}\n"),
			"| North | **a different number (unknown)** |", "!The gap"},
		"a need is not stale by another matter": {talksOf(`north: {policy: {needs: [{guns: 10}]}}, south: {}`, "unanimous", "plans: {a: {terms: {watch: un}}}\nscript: [{at: 0h, propose: a, by: north}]"), "!although"},
		"a stale walk-away": {talksOf("north: {policy: {}, scores: {watch: {un: 2, none: 9}}, walk_away: 5}, south: {policy: consent}", "unanimous", strings.Replace(oneDraft, "envoy", "north", 1)),
			"North consented to a at 2 points, although the assumed walk-away is 5."},
		"a refused position differs":          {talksOf("north: {policy: {}}, south: {policy: {red_lines: [{guns: 10}]}}", "unanimous", strings.Replace(positions, "guns: 95, ", "", 1)), "differ on 2 of 2 issues"},
		"an assumed position is no said move": {talksOf("north: {policy: {red_lines: [{watch: un}]}}, south: {policy: {}}", "unanimous", positions), "!although"},
		"an objection to a text of one number": {talksOf(`north: {policy: {needs: [{guns: ">= 50"}]}}, south: {}`, "unanimous", "plans: {a: {terms: {guns: 50}}}\nscript:\n  - {at: 0h, propose: a, by: envoy}\n"+
			"  - {at: 1d, object: a, by: south}\n  - {at: 2d, amend: a, by: envoy, set: {guns: 10}}\n"), "It is not known what must change.", "!55 or more**"},
		"an objection to its one need": {talksOf("north: {policy: {needs: [{watch: un}]}}, south: {policy: consent}", "unanimous", oneDraft+"  - {at: 0h, object: a, citing: watch, by: north}\n"),
			"North objected to a with “2. Watch: un”, although the assumed need is “2. Watch: un”.", "!No deal exists"},
		"a text that one refuses is not as near": {talksOf("north: {policy: {red_lines: [{watch: un, guns: 10}]}}, south: {policy: {red_lines: [{watch: un}]}}, isle: {policy: consent}", "{yes: 2}", oneDraft),
			"| 2 Watch | un | **joint or none**", "!Several deals"},
		"a working text beside several papers": {talksOf(apart, "unanimous", strings.Replace(twoPapers, "plans: {", "plans: {w: {working: true, terms: {guns: 50, watch: un}}, ", 1)), "| Term | Text |\n|---|---|\n| 1 Guns | 50 |\n| 2 Watch | un |"},
		"a row on points has the whole text": {talksOf("north: {policy: {}, scores: {watch: {un: 5}, guns: {10: 1}}, walk_away: 6}, south: {policy: {}, scores: {watch: {none: 5}, guns: {10: 1}}, walk_away: 6}", "unanimous",
			strings.NewReplacer("by: north", "by: envoy", "by: south", "by: envoy").Replace(twoPapers)), "**1 Guns: 10; 2 Watch: un**", "**1 Guns: 10; 2 Watch: none**"},
		"two are adopted": {talksOf("north: {}, south: {}", "unanimous", twoPapers+"  - {at: 1d, consent: a, by: south}\n  - {at: 2d, consent: b, by: north}\n"), "# Both plans are in force."},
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
			"| “shots” · day 3 | North | South | ? An accusation · Envoy confirmed it. It has not been confirmed by Isle. |\n" +
				"| “mines” · day 4 | South | North | ? An accusation · North denied it. Isle disputed it. It has not been confirmed by Envoy. |"},
		"confirmed":               {file("verified_by: envoy, collapses_after: 3", shots, "at: 3d, confirm: shots, by: envoy"), "✕ A confirmed violation", "ends after three violations.", "!no verifier", "!denied"},
		"only the accused denies": {file("verified_by: [envoy, isle]", shots, "at: 3d, object: shots, by: isle"), "Isle disputed it.", "!denied"},
		"after the end":           {file("lasts: 1d", shots), "The accusation did not count"},
		"within some time":        {file("collapses_after: {times: 2, within: 7d}", shots), "ends after two violations within 7 days."},
		"two accusers":            {file("collapses_after: 5", shots, strings.Replace(shots, "by: north", "by: isle", 1)), "Isle", "Nobody verifies it.", "It has no verifier"},
	} {
		check(t, name, markdown(t, parse(t, c[0]), Options{}), c[1:]...)
	}
}

func TestTheLibraryShowsItsDispute(t *testing.T) {
	for id, phrases := range map[string][]string{
		"minerals-and-backstop": {"| An economic stake |  | ? may refuse | ✕ refuses | ? may refuse |", "Hypothetical: Kyiv's and Paris's vetoes"},
		"six-in-the-valley":     {"The front"},
		"lancaster-house":       {"!nobody is known to ask for"},
		"washington-august":     {"!Nothing is recorded about what Kyiv", "!Ask Kyiv"},
	} {
		check(t, id, markdown(t, load(t, id), Options{}), phrases...)
	}
}

func TestEquallyGoodRowsAreNotCut(t *testing.T) {
	const src = `scenario: s
capitals: {a: {policy: {needs: [{seat: w}]}}, b: {policy: {needs: [{seat: x}]}}, c: {policy: {needs: [{seat: y}]}}, d: {policy: {needs: [{seat: z}]}}}
terms: {seat: {choice: [w, x, y, z]}}
procedures: {p: {stages: [{rule: unanimous, window: 2d}]}}
plans: {draft: {terms: {seat: w}}}
`
	check(t, "four seats", markdown(t, parse(t, src), Options{}), "| B, C and D | **w** |", "| A, C and D | **x** |", "| A, B and D | **y** |", "| A, B and C | **z** |", "!other deal")
}

func TestTheBoardOffersOnlyWhatARowSays(t *testing.T) {
	answer := func(limits string) Answer {
		talks, err := Play(t.Context(), parse(t, talksOf(limits, "unanimous", twoPapers)))
		if err != nil {
			t.Fatal(err)
		}
		return talks.Answer("b")
	}
	rows := answer(`north: {policy: {red_lines: [{guns: "> 40"}]}}, south: {policy: {}}`).Tables[0].Rows
	if other, own := rows[0].Cells[0].Set, rows[1].Cells[0].Set; other != nil || fmt.Sprint(own) != "map[guns:40]" {
		t.Errorf("got the presses %v and %v, want only guns: 40, for the paper that is shown", other, own)
	}
	for _, row := range answer("north: {policy: {needs: [{watch: un}, {guns: 10}]}}, south: {policy: {needs: [{watch: none}, {guns: 95}]}}").Tables[0].Rows {
		if set := row.Cells[1].Set; len(set) > 1 {
			t.Errorf("a press on %q also settles the other clash: %v", row.Cells[1].Text, set)
		}
	}
}

func TestProgramsGetNoDealThatABriefingWithholds(t *testing.T) {
	const limits = "north: {policy: {red_lines: [{watch: un}]}}, south: {policy: {}}"
	for src, want := range map[string]bool{
		talksOf(limits, "unanimous", oneDraft):                                                           true,
		talksOf(limits, "unanimous", oneDraft+"  - {at: 0h, object: a, citing: guns, by: south}\n"):      false,
		talksOf(limits, "unanimous", strings.ReplaceAll(twoPapers, "{terms:", "{working: true, terms:")): false,
	} {
		talks, err := Play(t.Context(), parse(t, src))
		if err != nil {
			t.Fatal(err)
		}
		if got := talks.MayShow(talks.Prospect("a", nil).Nearest); got != want {
			t.Errorf("the nearest text may be shown: %t, want %t, in\n%s", got, want, src)
		}
	}
}

func TestSimulatedAnswersDoNotBargain(t *testing.T) {
	s := load(t, "fallback-leaks")
	check(t, "a version", markdown(t, s, Options{Reader: "south", Simulated: true}), "!Simulated version", "!simulated version")
}

func TestAFallbackThatBecomesThePositionIsNotDropped(t *testing.T) {
	old := talksOf("north: {policy: {accepts: [{watch: [joint, none]}]}}, south: {policy: {}}", "unanimous", twoPapers)
	now := strings.NewReplacer("{accepts: [{watch: [joint, none]}]}", "{}", "watch: un}", "watch: joint}").Replace(old)
	changes, err := Since(t.Context(), parse(t, old), parse(t, now))
	check(t, "what moved", fmt.Sprint(changes, err), "from “un” to “joint”", "“2. Watch: none” is dropped", "!“2. Watch: joint” is dropped")
}
