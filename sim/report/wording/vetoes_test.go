package wording_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// playVetoes plays a vote of five capitals, in which a and b have a veto. The rest continues the script.
func playVetoes(t *testing.T, needed int, rest string) *report.Run {
	t.Helper()
	s, err := scenarios.Parse("vote.yaml", fmt.Appendf(nil, `format: 2
capitals: [a, b, c, d, e]
procedure: {rule: {yes: %d}, veto: [a, b], window: 6d}
plans: {truce: {terms: {line: river}}}
script:
  - {at: day 1, propose: truce, by: e, consents: false}
%s`, needed, rest))
	if err != nil {
		t.Fatal(err)
	}
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Report: program.Play(1)}
}

// countedVote is a random vote. Its results come from counting, and not from the rules.
type countedVote struct {
	needed   int
	script   string
	stored   terms.Outcome
	hasVeto  bool
	isVetoed bool
}

func drawCountedVote(seed uint64) countedVote {
	r := rand.New(rand.NewPCG(seed, 0))
	v := countedVote{needed: 2 + r.IntN(4)}
	count, isBlocked := map[string]int{}, false
	for i, capital := range []string{"a", "b", "c", "d", "e"} {
		verbs := []string{"", "consent", "consent", "object", "abstain"}
		if i < 2 || v.needed == 5 {
			verbs = append(verbs, "veto", "veto")
		}
		verb := verbs[r.IntN(len(verbs))]
		count[verb]++
		isBlocked = isBlocked || i < 2 && (verb == "veto" || verb == "object")
		if verb != "" {
			v.script += fmt.Sprintf("  - {at: day 2, %s: truce, by: %s}\n", verb, capital)
		}
	}
	couldMeetCount := count["consent"]+count[""] >= v.needed
	switch {
	case count["consent"] >= v.needed && isBlocked:
		v.stored = terms.Vetoed
	case count["consent"] >= v.needed:
		v.stored = terms.Adopted
	case couldMeetCount && !isBlocked:
		v.stored = terms.Lapsed
	default:
		v.stored = terms.Rejected
	}
	isOutvoted := 5-count["veto"] >= v.needed && !couldMeetCount
	v.hasVeto = count["veto"] > 0
	v.isVetoed = v.stored == terms.Vetoed || v.hasVeto && !isOutvoted
	return v
}

func TestVetoedFollowsItsDefinitionAndChangesNothingStored(t *testing.T) {
	const claims = `  - {when: {plan: truce, outcome: vetoed}, say: noted, by: e}
expect:
  - {plan: truce, outcome: vetoed}
  - {any: [{plan: truce, is: vetoed}]}
  - {plan: truce, outcome: vetoed, not: true}
  - {all: [{plan: truce, outcome: vetoed}], not: true}
  - {recorded: say}
`
	both, outvoted := 0, 0
	for _, seed := range depth.Seeds[uint64](1000) {
		v := drawCountedVote(seed)
		run := playVetoes(t, v.needed, v.script+claims)
		var out strings.Builder
		if err := report.Text(&out, run, report.Options{Width: 200}); err != nil {
			t.Fatal(err)
		}
		check := func(holds bool, what string) {
			if !holds {
				t.Fatalf("seed %d: wrong %s for %+v\n%s", seed, what, v, &out)
			}
		}
		var held []bool
		for _, f := range run.Report.Findings {
			held = append(held, f.Held)
		}
		isStored, mentions := v.stored == terms.Vetoed, 0
		if v.isVetoed && !isStored {
			both++
			mentions = 2 // the row and the result
		} else if v.hasVeto && !v.isVetoed {
			outvoted++
		}
		data, err := json.Marshal(report.JSON([]report.Run{*run}))
		check(run.Report.Plans[0].Outcome == v.stored, "stored outcome")
		check(slices.Equal(held, []bool{v.isVetoed, v.isVetoed, !v.isVetoed, !v.isVetoed, v.isVetoed}), "findings")
		beforeFailures, _, _ := strings.Cut(out.String(), "\nFAILED")
		check(strings.Count(beforeFailures, ": VETOED by ") == mentions, "text")
		check(err == nil && strings.Contains(string(data), "VETOED") == isStored, "JSON")
		check(v.stored == terms.Adopted || strings.HasSuffix(out.String(), "truce "+string(v.stored)+"\n"), "last line")
	}
	if min(both, outvoted) < depth.Floor(50) {
		t.Errorf("only %d plans were both rejected and vetoed, and %d outvoted", both, outvoted)
	}
}

func TestATypedNoSaysWhetherItBlocks(t *testing.T) {
	for move, want := range map[string]string{
		"object: truce, by: b": "blocked by B",
		"object: truce, by: c": "needs 3 of",
		"veto: truce, by: c":   "), so the move does not count as a no",
	} {
		run := playVetoes(t, 3, "  - {at: day 2, "+move+"}\n")
		record := run.Report.Record
		last := slices.IndexFunc(record, func(e terms.Entry) bool { return e.Move.IsAnswer() })
		got := report.Answer(wording.WordsForCommands(&run.Scenario.Charter), "", record[:last+1], report.Options{Width: 200})
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", move, got, want)
		}
	}
}
