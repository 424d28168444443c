package proof

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// agreed returns a conference in which Kyiv and Moscow have adopted a truce, by move 3.
func agreed(t *testing.T, change func(*terms.Draft)) *conference {
	c := unanimous(t)
	truce := proposal("truce", "un")
	change(truce.Draft)
	if r := c.submit("kyiv", truce); r.Refused {
		t.Fatal(r.Reason)
	}
	c.submit("moscow", consent)
	return c
}

// wantTold checks both summaries. A text that begins with "!" must be absent.
func (c *conference) wantTold(texts ...string) {
	c.t.Helper()
	p := c.proof()
	for _, got := range []string{p.Describe(wide), p.Brief(wide)} {
		for _, want := range texts {
			if s, absent := strings.CutPrefix(want, "!"); strings.Contains(got, s) == absent {
				c.t.Errorf("want %q in\n%s", want, got)
			}
		}
	}
}

func TestADenialAfterTheEndIsTold(t *testing.T) {
	c := agreed(t, func(d *terms.Draft) { d.CollapsesAfter = 1 })
	denial := terms.Move{Verb: terms.VerbObject, Incident: "shots"}
	c.submit("moscow", denial) // before the report
	c.submit("kyiv", terms.Move{Verb: terms.VerbReport, Plan: "truce", Against: "moscow", Incident: "shots"})
	c.submit("london", denial)
	c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: "pause", Incident: "shots"})
	c.wantTold("Kyiv accuses Moscow", "!denies", "!denied")
	if !c.submit("moscow", denial).Refused {
		t.Fatal("the rules have changed: they take a denial after the end")
	}
	c.wantTold("Kyiv accuses Moscow of a violation: “shots”. Moscow denies it.")
	if got := c.proof().Describe(wide); !strings.Contains(got, "Moscow denied “shots” in move 8, but") {
		t.Errorf("the move of the denial is not named:\n%s", got)
	}
}

func TestAMissedDeadlineNeedsTheCapitalsVouch(t *testing.T) {
	for proved, step := range map[string]terms.Step{
		"Moscow was late with": {ID: "pay", By: "moscow", Within: terms.Moment{After: terms.Day}},
		"Moscow missed 3":      {ID: "pay", By: "moscow", Every: terms.Day},
	} {
		c := agreed(t, func(d *terms.Draft) { d.Steps = []terms.Step{step} })
		c.now = c.now.Add(3*terms.Day + 10)
		c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		c.submit("kyiv", terms.Move{Verb: terms.VerbReport, Plan: "truce", Against: "moscow", Incident: "shots"})
		c.wantTold("NOT PROVED: that Moscow missed a deadline for obligation pay.", "at move 4,", "of truce, at move 5: Kyiv accuses Moscow",
			"!"+proved, "!late since", "!missed in")
		c.submit("moscow", terms.Move{Verb: terms.VerbSay, Text: "seen"})
		c.wantTold(proved, "Kyiv accuses Moscow", "!NOT PROVED")
	}
}

func TestNoAnswerNeedsTheCapitalsVouch(t *testing.T) {
	moscow := &terms.Body{Members: []string{"moscow"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	c := agreed(t, func(d *terms.Draft) { d.Steps = []terms.Step{{ID: "pay", By: "kyiv", VerifiedBy: moscow}} })
	c.submit("kyiv", terms.Move{Verb: terms.VerbDo, Step: "pay"})
	c.wantTold("A move by Moscow on an obligation or extension of truce could be missing", "!no response recorded from")
	c.submit("moscow", terms.Move{Verb: terms.VerbSay, Text: "seen"})
	c.wantTold("no response recorded from Moscow", "!on an obligation or extension")
}

func TestAnExtensionWithoutAnAnswerNeedsTheCapitalsVouch(t *testing.T) {
	extend := terms.Move{Verb: terms.VerbExtend, Plan: "truce", For: terms.Day}
	for _, silence := range []terms.Silence{"", terms.SilenceConsent} {
		c := agreed(t, func(d *terms.Draft) {
			d.Lasts = terms.Day
			d.ExtendedBy = &terms.Body{Members: []string{"kyiv", "moscow"}, Rule: terms.Rule{Kind: terms.RuleConsensus}, Silence: silence}
		})
		c.submit("moscow", extend)
		c.submit("kyiv", extend)
		c.wantTold("extended 1 time", "!NOT PROVED")
		c.submit("kyiv", extend)
		c.now = c.now.Add(2*terms.Day + 10)
		c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		c.wantTold("extended 2 times", "NOT PROVED: that Moscow allowed truce to be extended. Extension 2, at move 7,", "!that Kyiv allowed", "!that London allowed")
		c.submit("moscow", terms.Move{Verb: terms.VerbSay, Text: "seen"})
		c.wantTold("extended 2 times", "!NOT PROVED")
	}
}

func TestAVerifiedReportNamesWhoSignedIt(t *testing.T) {
	for verifier, want := range map[string]string{"kyiv": "Kyiv", "london": "London"} {
		c := agreed(t, func(d *terms.Draft) {
			d.VerifiedBy = &terms.Body{Members: []string{verifier}, Rule: terms.Rule{Kind: terms.RuleYes, N: 1}}
		})
		c.submit("kyiv", terms.Move{Verb: terms.VerbReport, Plan: "truce", Against: "moscow", Incident: "shots"})
		c.submit("london", terms.Move{Verb: terms.VerbConfirm, Incident: "shots"})
		c.wantTold("The accusation “shots” against Moscow, under truce, was made by Kyiv. Verifiers that confirmed it: " + want + ".")
	}
}
