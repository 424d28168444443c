package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestAChangeOfOneRoundHasNoLinesForTheOthers(t *testing.T) {
	const top = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 1h}
script:
  - {at: 0s, propose: aid, terms: {tons: 5}, by: a, repeat: 4, every: 10s}
  - {at: 1s, consent: aid, by: b, repeat: 4, every: 10s}
`
	for rest, want := range map[string]string{
		"  - {at: 2s, veto: aid, by: c, repeat: 4, every: 10s}\n":                                                                   "-:7: first write out its 4 rounds",
		"  - {at: 2s..5s, veto: aid, by: c, repeat: 4, every: 10s}\n":                                                               "-:7: first write out its 4 rounds",
		"  - {at: 3s, withdraw: aid, by: a, repeat: 4, every: 10s}\n  - {at: 5s..8s, consent: aid, by: c, repeat: 4, every: 10s}\n": "-:8: first write out its 4 rounds, at the times",
		"": "+  - {at: ",
	} {
		file := top + rest
		a := explain(t, testPlayer{t: t}, file, why.Options{Plan: "aid-2", Limit: 50})
		got := printed(t, file, a)
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
		for line := range strings.Lines(got) {
			if line = strings.TrimSpace(line); strings.HasPrefix(line, "+") && strings.Contains(line, "aid-4") {
				t.Errorf("another round has the line %q in\n%s", line, got)
			}
		}
		for _, f := range a.Flips {
			text := editByHand(t, file, f.Changes)
			if !slices.Equal(sortedLines(text), sortedLines(f.File)) { // editByHand has its own order for the steps of one line
				t.Errorf("the edits in the JSON give\n%s\nbut this was played:\n%s", text, f.File)
			}
		}
	}
}

func sortedLines(text string) []string {
	return slices.Sorted(strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\n' }))
}

func TestAChangeOfThePlanOfOneRoundHasOneLine(t *testing.T) {
	const file = `format: 2
capitals: {a: , b: {policy: {red_lines: [{tons: 5}]}}}
terms: {tons: {quantity: 4..5}}
plans:
  aid:
    terms: {tons: 5}
script:
  - {at: 0s, propose: aid, by: a, repeat: 4, every: 10s}
`
	got := printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{Plan: "aid-2"}))
	wantInOrder(t, got, "-:8: first write out its 4 rounds", "aid-2: {terms: {tons: 5}}\n", "aid-2: {terms: {tons: 4}}\n")
	if strings.Contains(got, "aid-3: {") {
		t.Errorf("another plan has a line in\n%s", got)
	}
}

func TestAStepWithARandomTimeIsDatedAsItWasPlayed(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 4s}
script:
  - {at: 15s, propose: w, by: a}
  - {at: 17s, consent: w, by: b}
  - {at: 11s..19s, repeat: 2, every: 20s, isolate: b, for: 6s}
`
	got := printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{}))
	wantInOrder(t, got, "the fault “isolate b” had not happened (day 1 00:00:15)", "{at: 15s, isolate: b")
}
