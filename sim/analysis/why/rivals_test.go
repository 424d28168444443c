package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestChangesToTheWinningRival(t *testing.T) {
	a := explained(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
plans: {cede: {}, freeze: {rival_of: cede}}
script:
  - {at: day 1, propose: freeze, by: north}
  - {at: day 1, propose: cede, by: south}
  - {at: day 2, consent: freeze, by: isle}
  - {at: day 3, consent: cede, by: isle}
`, why.Options{})
	opposesWinner := func(flip string) bool { return strings.HasPrefix(flip, "Isle had not consented to freeze") }
	if !slices.ContainsFunc(flipsOf(a), opposesWinner) {
		t.Errorf("got %q, want a change of Isle's consent to freeze", flipsOf(a))
	}
}

func TestAFileWithAPowerlessVetoIsRefused(t *testing.T) {
	s := parse(t, `format: 2
capitals: [a, b, c]
procedure: {rule: {share: 2/3, of: cast}, window: 3d, decides: at-close}
script: [{propose: truce, terms: {zone: wide}, by: a}, {veto: truce, by: b}]
`)
	_, err := why.PlayUnchanged(t.Context(), s, 1, testPlayer{t, sim.Direct}.play)
	if err == nil || !strings.Contains(err.Error(), "no veto") {
		t.Errorf("got the error %v", err)
	}
}

func TestTheDeadlineOfARivalIsNotThePlansOwn(t *testing.T) {
	const text = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [isle], window: 5d}
plans: {cede: {}, freeze: {rival_of: cede}}
script:
  - {at: day 1, propose: freeze, by: [north, south]}
  - {at: day 4, propose: cede, by: south}
  - {at: day 7, consent: cede, by: [north, isle]}
`
	got := strings.Join(strings.Fields(printed(t, text, explained(t, text, why.Options{}))), " ")
	if !strings.Contains(got, "after the vote") || strings.Contains(got, "past the") {
		t.Errorf("the consents came before the deadline of cede: %s", got)
	}
}
