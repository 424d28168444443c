package briefing

import (
	"strings"
	"testing"
)

const lateTruce = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 2d}
script:
  - {at: day 1, propose: truce, terms: {x: 1}, by: a}
  - {object: truce, by: [b, c]}
  - {at: day 2, propose: aid, terms: {y: 1}, by: b}
  - {consent: aid, if: {plan: truce, is: in-force}, by: [a, c]}
  - {at: day 6, propose: truce, by: a}
  - {consent: truce, by: b}
`

const twoVetoes = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, veto: [c], window: 2d}
script:
  - {at: day 1, propose: truce, terms: {x: 1}, by: a}
  - {consent: truce, by: b}
  - {veto: truce, by: c}
  - {at: day 4, propose: aid, terms: {y: 1, z: 2}, by: a}
  - {consent: aid, by: b}
  - {veto: aid, by: c}
`

func TestABriefingTellsEveryProposalOfAPlan(t *testing.T) {
	check(t, "proposed twice", markdown(t, parse(t, lateTruce), Options{}),
		"Proposed by A on day 1. Rejected on day 3. Proposed again by A on day 6. Adopted on day 6.")
}

func TestPartiesWithAConditionMustConsentWithoutIt(t *testing.T) {
	talks, err := Play(t.Context(), parse(t, lateTruce))
	if err != nil {
		t.Fatal(err)
	}
	r, err := talks.Review(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	check(t, "aid", r.Failed[0].If, "enough of A and C consented without a condition")
}

func TestAVetoThatCitesNoTermIsAgainstTheWholeText(t *testing.T) {
	check(t, "no term", markdown(t, parse(t, twoVetoes), Options{}), "C objected to the text as a whole", "!objected to this")
	cited := strings.Replace(twoVetoes, "veto: truce,", "veto: truce, citing: [x],", 1)
	check(t, "cited", markdown(t, parse(t, cited), Options{}), "| x | C · C objected to this at the table")
}

func TestNoPlanIsListedUnderWhatThisRestsOn(t *testing.T) {
	_, rest, _ := strings.Cut(markdown(t, parse(t, twoVetoes), Options{}), "## What this rests on")
	section, _, _ := strings.Cut(rest, "\n## ")
	check(t, "section", section, "The moves come from", "!#")
}
