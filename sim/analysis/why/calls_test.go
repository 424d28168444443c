package why_test

import (
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

// Here a flip has a capital consent in two stages at one instant, which takes two steps.
func TestACapitalMakesOneNewMoveTwice(t *testing.T) {
	const file = `scenario: made-up
horizon: 10d
capitals:
  a:
  b:
  c:
terms: {force: {choice: [none, un, nato]}, truce: {flag: true}, seat: {choice: [rome, oslo]}}
procedures:
  p:
    on_amendment: stay
    stages:
      - {name: s0, members: everyone, rule: {yes: 1, no_objection_from: b}, window: 2d, silence: absent, decides: at-close}
      - {name: s1, members: everyone, rule: {share: "> 50%"}, window: 3d, silence: absent, decides: when-won}
plans:
  deal: {terms: {force: un, truce: true, seat: rome}}
  side: {terms: {force: nato}}
script:
  - {at: 0h, propose: deal, by: a}
  - {at: 1h, propose: side, by: b}
  - {at: 30h, consent: side, by: a}
  - {at: 3h, call: deal, by: [a, b]}
  - {at: 3h, consent: deal, if: {plan: side, is: adopted}, by: a}
  - {at: 100h, consent: deal, by: b}
  - {at: 0h, call: deal, by: [a, b]}
`
	for _, format := range []string{"1", "2"} {
		t.Run("format "+format, func(t *testing.T) {
			text, player := "format: "+format+"\n"+file, testPlayer{t, sim.Direct}
			checkShortcuts(t, player, text, why.Options{Plan: "deal"})
			checkFlips(t, player, text, explain(t, player, text, why.Options{Limit: 25}))
		})
	}
}
