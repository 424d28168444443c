package account_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
)

func TestADelayedAdmissionIsTheCause(t *testing.T) {
	for name, c := range map[string]struct{ rule, steps string }{
		"the newcomer is not bound": {"majority", "{at: day 2, propose: pact, by: everyone}"},
		"it comes too late to join": {"majority", "{at: 1h, propose: pact, by: [arda, brel]}, {at: day 2, consent: pact, by: everyone}"},
		"it is not asked":           {"unanimous", "{at: day 2, propose: pact, by: [arda, brel, cova]}"},
		"its consent is lacking":    {"{yes: 3}", "{at: day 2, propose: pact, by: arda}, {at: day 3, consent: pact, by: backers}"},
	} {
		text := fmt.Sprintf(`format: 2
capitals: [arda, brel, cova, {fell: {founder: false}}]
groups: {backers: [brel, fell]}
procedure: {rule: %s, window: 5d}
script: [{at: day 1, pause: cova, for: 3d}, {at: day 1, admit: fell, by: everyone}, %s]
`, c.rule, c.steps)
		p := account.Of(playText(t, text))[0]
		if len(p.Deciding) != 1 || p.Deciding[0].Move.Verb != terms.VerbAdmit || p.Deciding[0].Move.Capital != "cova" {
			t.Errorf("%s: decided by %s, through %+v", name, p.Cause, p.Deciding)
		}
	}
}
