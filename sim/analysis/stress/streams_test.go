package stress_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/text"
)

func TestAStreamGetsAShortAnswerInSeconds(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5s}
script: [{at: 0s, propose: op, by: everyone, repeat: 4, every: 2s}]
`
	r, verbose := stressed(t, file, quickly)
	var short strings.Builder
	if err := r.WriteText(&short, text.Options{Width: 1000}, ""); err != nil {
		t.Fatal(err)
	}
	wantText(t, short.String(), "for 5 seconds")
	wantText(t, verbose, "seconds or more", "op-2, op-3 and op-4")
	if strings.Count(short.String(), "lapse") > 4 || strings.Count(verbose, "lapse") > 8 {
		t.Errorf("the rounds are not folded:\n%s\n%s", &short, verbose)
	}
}

func TestTheAdoptionOfAVetoedTextIsTheWorstFinding(t *testing.T) {
	r, verbose := stressed(t, `format: 2
capitals: [london, paris, kyiv, moscow, berlin]
procedure: {rule: majority, veto: [moscow], window: 5d}
script:
  - {at: day 1, propose: truce, terms: {force: nato}, by: [london, kyiv, berlin]}
  - {at: day 2, veto: truce, citing: force, by: moscow}
  - {at: day 3, amend: truce, set: {force: none}, by: [paris, london, kyiv, moscow, berlin]}
`, quickly)
	if f := r.Findings[0]; f.Effect != stress.Adopts || !f.Changes[0].OtherText || !strings.Contains(f.Reason, "veto") {
		t.Errorf("the first finding is %s", r.Sentence(f))
	}
	wantText(t, verbose, "truce is adopted with vetoed terms")
}

func TestTheRoundsThatOneFaultStopsShareACell(t *testing.T) {
	file := `format: 2
capitals: [a, b, c]
procedure: {members: [a, b, c], rule: unanimous, window: day 3}
script:
  - {at: 0h, propose: op, by: a, repeat: 7, every: 1h}
`
	for _, round := range "1234567" {
		file += "  - {at: day 2, consent: op-" + string(round) + ", by: [b, c]}\n"
	}
	r, verbose := stressed(t, file, quickly)
	var short strings.Builder
	if err := r.WriteText(&short, text.Options{Width: 1000}, ""); err != nil {
		t.Fatal(err)
	}
	wantText(t, short.String(), "op-1 to op-7 lapsed")
	wantText(t, verbose, "each of 7 plans (op-1 to op-7) lapses")
}
