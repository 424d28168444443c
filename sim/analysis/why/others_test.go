package why_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

const withoutDeadline = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous}
plans: {truce: {title: Truce}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: [south, isle]}
`

func TestChangesThatLeaveTheVoteOpen(t *testing.T) {
	for name, edits := range map[string][]string{
		"one change":           nil,
		"two changes":          {"unanimous", "{yes: 2}"},
		"three changes":        {"unanimous", "{yes: 3}", "isle]", "isle, east, west]"},
		"deadline after a run": {"unanimous}", "unanimous, window: 90d}\nhorizon: 5d"},
	} {
		t.Run(name, func(t *testing.T) {
			file := strings.NewReplacer(edits...).Replace(withoutDeadline)
			a := explain(t, testPlayer{t: t}, file, why.Options{})
			got := printed(t, file, a)
			wantInOrder(t, got, "would have stayed OPEN", "1. ", "Isle")
			if strings.Contains(got, "The vote has no deadline.") == strings.Contains(file, "window") {
				t.Errorf("the text is wrong about the deadline:\n%s", got)
			}
			if a.Goal.Name != "undone" || a.Found > 0 || strings.Contains(got, a.Goal.Text) {
				t.Errorf("an open vote counts as a failure:\n%s", got)
			}
		})
	}
}

const adoptedByFault = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, silence: consent, window: 3d}
plans: {truce: {title: Truce, terms: {zone: wide}, lasts: 14d}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, isolate: south, for: 3d}
  - {at: day 3, veto: truce, by: south}
`

func TestTheFaultThatDecidedAnAdoptionComesFirst(t *testing.T) {
	const removal = "-  - {at: day 2, isolate: south, for: 3d}"
	amended := strings.Replace(adoptedByFault, "veto: truce", "amend: truce, set: {zone: narrow}", 1)
	for name, c := range map[string]struct{ file, heading string }{
		"expired":     {adoptedByFault, "The plan would not have been adopted if"},
		"in force":    {strings.Replace(adoptedByFault, ", lasts: 14d", "", 1), "The plan would have failed if"},
		"two faults":  {adoptedByFault + "  - {at: day 2, crash: south, for: 4d}\n", "The plan would not have been adopted if"},
		"other terms": {amended, "The plan would have been adopted with different terms if"},
	} {
		t.Run(name, func(t *testing.T) {
			got := printed(t, c.file, explain(t, testPlayer{t: t}, c.file, why.Options{}))
			entries := entryNumber.Split(got, -1)
			wantInOrder(t, entries[0], c.heading)
			wantInOrder(t, entries[1], removal, "AS WRITTEN")
			if n := strings.Count(got, removal); n != 1 {
				t.Errorf("the removal is listed %d times:\n%s", n, got)
			}
		})
	}
}

func TestNoMachinesKeepsFaultsOutOfTheLists(t *testing.T) {
	for _, file := range []string{adoptedByFault, strings.Replace(adoptedByFault, ", lasts: 14d", "", 1)} {
		got := printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{NoMachines: true}))
		if word := regexp.MustCompile(`fault|partition|isolate|node`).FindString(got); word != "" {
			t.Errorf("the text has %q:\n%s", word, got)
		}
	}
}

func TestTheHeadingFitsEveryListedChange(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: wide}}, aid: {terms: {trucks: many}, requires: truce}}
script: [{at: day 1, propose: truce, by: [a, b, c]}, {at: day 2, propose: aid, by: [a, b, c]}]
`
	got := printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{Plan: "aid"}))
	wantInOrder(t, got, "The plan would have failed or stayed out of force if:", "→ adopted")
}

func TestTheRoundOfARepeatedPlanIsNamed(t *testing.T) {
	const file = `format: 2
capitals: [a, b]
script: [{at: day 1, propose: aid, title: Convoy, by: a, repeat: 2, every: 1d}]
`
	wantInOrder(t, printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{Plan: "aid-2"})), "“Convoy” (aid-2): LAPSED")
}

func TestAFailedShareShowsItsArithmetic(t *testing.T) {
	const file = `format: 2
capitals: {a: {weights: {population: 64}}, b: {weights: {population: 36}}}
procedure: {rule: {share: 65%, of: population}, window: 5d}
script: [{at: day 1, propose: aid, by: a}]
`
	wantInOrder(t, printed(t, file, explain(t, testPlayer{t: t}, file, why.Options{})), "64% of the population; 65% needed.")
}
