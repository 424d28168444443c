package proof

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

func replacing(old, plan string) terms.Move {
	m := proposal(plan, "none")
	m.Draft.Replaces = []string{old}
	return m
}

func TestAReplacementNeedsEachCapitalsOwnConsent(t *testing.T) {
	const unproved = "NOT PROVED: that Moscow"
	toPeace := terms.Move{Verb: terms.VerbConsent, Plan: "peace"}
	for _, votes := range []int{1, 2} { // with 1, Moscow joins after the adoption
		for _, how := range []string{"signed", "no vouch", "given key"} {
			c := newConference(t, terms.Stage{Rule: terms.Rule{Kind: terms.RuleYes, N: votes}})
			c.old = how == "no vouch"
			c.submit("kyiv", proposal("truce", "un"))
			c.submit("moscow", consent)
			if how == "given key" {
				readmit(c)
			}
			c.submit("kyiv", replacing("truce", "peace"))
			c.wantTold("!consented to replacing")
			c.submit("moscow", toPeace)
			if got := c.proof().Agreed[0].ReplacedBy; got != "peace" {
				t.Errorf("%s: replaced by %q", how, got)
			}
			c.wantTold(map[string]string{
				"signed":    "!NOT PROVED",
				"no vouch":  "NOT PROVED: that Kyiv and Moscow consented to replacing truce with peace.",
				"given key": unproved,
			}[how])
		}
	}

	c := agreed(t, func(*terms.Draft) {})
	c.submit("kyiv", replacing("truce", "peace"))
	c.now = 30
	c.submit("kyiv", terms.Move{Verb: terms.VerbClock}) // Moscow's silence counts as consent
	c.wantTold(unproved + " consented to replacing truce with peace. The rules count it as replaced at move 5.")
}

func TestADecisionIsReplacedWithoutThoseWhomItBinds(t *testing.T) {
	council := terms.Stage{Name: "council", Members: []string{"london"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	for old, want := range map[bool]string{false: "!NOT PROVED", true: "that London consented to replacing"} {
		c := found(t, terms.Procedure{Name: "plan", Stages: []terms.Stage{council}, Binds: []string{"kyiv", "moscow"}}, nil)
		c.old = old
		c.submit("london", proposal("truce", "un"))
		c.submit("london", replacing("truce", "peace"))
		c.wantTold(want)
	}
}

func TestThePlansOfAReplacementAreLabelled(t *testing.T) {
	const old, next = "a. All signed", "b. All signed"
	c := newConference(t, terms.Stage{Rule: terms.Rule{Kind: terms.RuleYes, N: 1}})
	c.submit("kyiv", proposal(old, "un"))
	c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: old})
	c.submit("kyiv", replacing(old, next))
	waiting := c.proof().Describe(wide)
	c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: next})
	if got := waiting + c.proof().Describe(wide); strings.Contains(got, "All signed") {
		t.Errorf("an id passes for a sentence of the summary:\n%s", got)
	}
}
