package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestAJointDenunciationIsOneChange(t *testing.T) {
	const file = `format: 2
capitals: [arna, belo, cusk, dorn]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {line: river}, lasts: 60d}}
script:
  - {at: day 1, propose: truce, by: arna}
  - {at: day 2, consent: truce, by: [belo, cusk, dorn]}
  - {at: day 9, denounce: truce, by: [WHO]}
`
	for who, names := range map[string]string{"arna, belo": "Arna and Belo", "arna, belo, cusk": "Arna, Belo and Cusk"} {
		a := explain(t, testPlayer{t: t}, strings.Replace(file, "WHO", who, 1), why.Options{Limit: 50})
		want := []string{names + " had not denounced it (day 9)"}
		if got := flipsOf(a); !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
		if f := a.Flips[0]; f.Changes[0].Where.Line != 8 || len(f.Crosses) != len(f.Changes[0].Capitals) {
			t.Errorf("%s: the change must remove line 8 and overrule each capital: %+v", who, f)
		}
	}
}

func TestTheEditsOfAShortFileApplyToItsOwnText(t *testing.T) {
	const story = `capitals: [arna, belo, cusk]
script:
  - {at: day 1, propose: truce, terms: {line: river}, by: arna}
  - {consent: truce, by: belo}
  - {OBSTACLE}
  - {consent: truce, by: cusk}
`
	for _, obstacle := range []string{"object: truce, by: belo", "crash: cusk, for: 6d", "amend: truce, set: {line: hill}, by: arna"} {
		file := strings.Replace(story, "OBSTACLE", obstacle, 1)
		a := explain(t, testPlayer{t: t}, file, why.Options{Limit: 50})
		if len(a.Flips) == 0 {
			t.Errorf("%s: found no change", obstacle)
		}
		for _, f := range a.Flips {
			text := editByHand(t, file, f.Changes)
			parse(t, text)
			if left := edit.Locate("", []byte(text)).EditsTo(f.File); len(left) > 0 {
				t.Errorf("the edits give\n%s\nbut this was played:\n%s", text, f.File)
			}
		}
	}
}
