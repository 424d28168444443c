package proof

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

func unanimous(t *testing.T) *conference {
	return newConference(t, terms.Stage{Rule: terms.Rule{Kind: terms.RuleUnanimous}, Window: 20, Silence: terms.SilenceConsent})
}

var consent = terms.Move{Verb: terms.VerbConsent, Plan: "truce"}

// readmit expels Moscow, and admits it with another key, with which it makes a move.
func readmit(c *conference) {
	c.old, c.keys["moscow"] = false, keyOf("made by Kyiv")
	expelAndAdmit(c)
	c.submit("moscow", terms.Move{Verb: terms.VerbSay, Text: "back"})
}

func expelAndAdmit(c *conference) {
	for _, m := range []terms.Move{{Verb: terms.VerbExpel, Against: "moscow"},
		{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: "moscow", Role: terms.Belligerent, Key: public(c.keys["moscow"])}}} {
		c.submit("kyiv", m)
		c.submit("london", m)
	}
}

func TestWhatIsProved(t *testing.T) {
	for name, test := range map[string]struct {
		moves func(*conference)
		facts string // who has signed, is not proved, was silent, and vouches for the adoption; the moves that nobody else vouches for
		words string
	}{
		"both sign": {func(c *conference) {
			c.submit("moscow", consent)
		}, "[kyiv moscow] [] [] [] [{3 3}]", "No other capital vouches for move 3."},
		"a third vouches": {func(c *conference) {
			c.submit("moscow", consent)
			c.submit("london", terms.Move{Verb: terms.VerbSay, Text: "seen"})
			c.submit("london", terms.Move{Verb: terms.VerbSay, Text: "again"})
		}, "[kyiv moscow] [] [] [london] [{4 5}]", "The record up to the adoption is vouched for by london."},
		"silence": {func(c *conference) {
			c.now = 30
			c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		}, "[kyiv] [] [moscow] [] [{2 3}]", "Silence counted as consent, with no signed consent: moscow."},
		"a consent after the window": {func(c *conference) {
			c.now = 30
			c.submit("moscow", consent)
		}, "[kyiv] [] [moscow] [] [{3 3}]", "Silence counted"},
		"silence after a consent that was given up": {func(c *conference) {
			c.submit("kyiv", terms.Move{Verb: terms.VerbLeave}, terms.Move{Verb: terms.VerbReturn})
			c.submit("moscow", consent)
			c.now = 30
			c.submit("moscow", terms.Move{Verb: terms.VerbClock})
		}, "[moscow] [] [kyiv] [] [{5 6}]", "no signed consent: kyiv."},
		"a new key that has signed nothing": {func(c *conference) {
			c.submit("moscow", consent)
			c.submit("moscow", terms.Move{Verb: terms.VerbRekey, Key: public(keyOf("the true Moscow"))})
		}, "[kyiv moscow] [] [] [moscow] [{3 4}]", Fingerprint(public(keyOf("the true Moscow"))) + "\n    since move 4; it does not vouch for any moves"},
		"older programs": {func(c *conference) {
			c.submit("moscow", consent)
		}, "[] [kyiv moscow] [] [] [{1 3}]", "NOT PROVED: that the consent from kyiv and moscow to truce was for these terms"},
		"older programs, and a move after the upgrade": {func(c *conference) {
			c.submit("moscow", consent)
			c.old = false
			c.submit("moscow", terms.Move{Verb: terms.VerbSay, Text: "upgraded"})
		}, "[moscow] [kyiv] [] [moscow] [{3 4}]", "moscow vouches for the record up to move 3."},
		"older programs, and a key that the others chose": {func(c *conference) {
			c.submit("moscow", consent)
			readmit(c)
		}, "[kyiv] [moscow] [] [kyiv london] [{7 8}]", "since move 7, given by Kyiv and London; it vouches up to move 7"},
		"admitted again": {func(c *conference) {
			c.submit("moscow", consent)
			readmit(c)
		}, "[kyiv moscow] [] [] [kyiv london] [{7 8}]", "Move 5 expels Moscow, signed by Kyiv and London.\nMove 7 readmits Moscow with a DIFFERENT KEY, given by Kyiv and London."},
		"a given key consents": {func(c *conference) {
			readmit(c)
			c.submit("moscow", consent)
		}, "[kyiv] [] [] [] [{6 8}]", "(signed with a key that Kyiv and London gave to Moscow): consent (move 8)."},
		"a given key names the true one, and consents in the same submission": {func(c *conference) {
			readmit(c)
			c.submit("moscow", terms.Move{Verb: terms.VerbRekey, Key: public(keyOf("moscow"))}, consent)
		}, "[kyiv] [] [] [] [{6 9}]", "gave to Moscow): consent (move 9)."},
		"admitted again with its own key": {func(c *conference) {
			expelAndAdmit(c)
			c.submit("moscow", consent)
		}, "[kyiv moscow] [] [] [] [{7 7}]", "Move 6 admits Moscow, signed by Kyiv and London."},
		"an expulsion removes an objection": {func(c *conference) {
			c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: "truce"})
			readmit(c)
			c.now = 30
			c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		}, "[kyiv] [] [moscow] [] [{8 9}]", "Moscow's objection (move 3) was canceled by its expulsion."},
		"a given key meets a condition": {func(c *conference) {
			c.submit("kyiv", terms.Move{Verb: terms.VerbConsent, Plan: "truce", If: &terms.Condition{Consented: []string{"moscow"}}})
			readmit(c)
			c.submit("moscow", consent)
		}, "[kyiv] [] [] [] [{7 9}]", "(move 3).\n  Whether a condition was met may depend on moves signed with a key that other capitals supplied."},
		"equal names": {func(c *conference) {
			c.submit("moscow", consent)
			for _, id := range c.ids {
				c.submit(id, terms.Move{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: "oslo", Name: "Moscow", Role: terms.Mediator, Key: public(keyOf("oslo"))}})
			}
		}, "[kyiv moscow] [] [] [kyiv moscow london] [{6 6}]", "admits “Moscow” (oslo), signed by Kyiv, Moscow (moscow) and London."},
	} {
		c := unanimous(t)
		c.old = strings.HasPrefix(name, "older")
		truce := proposal("truce", "un")
		truce.Draft.Lasts, truce.Draft.Steps = 10*24*3600, []terms.Step{{ID: "pull", By: "moscow"}}
		c.submit("kyiv", truce)
		test.moves(c)
		b, err := c.read(c.log)
		if err != nil {
			t.Fatal(err)
		}
		p := Of(b)
		if text := p.Agreed[0]; fmt.Sprint(text.Signed, text.Unproven, text.Silent, text.Vouching, p.Unvouched) != test.facts {
			t.Errorf("%s: got %+v, want %s", name, p, test.facts)
		}
		if words := strings.ToLower(p.Describe(wide)); !strings.Contains(words, strings.ToLower(test.words)) {
			t.Errorf("%s: got\n%s\nwant %q", name, words, test.words)
		}
	}
}

func TestWhatBecameOfAnAgreement(t *testing.T) {
	all := []string{"kyiv", "moscow", "london"}
	two := terms.Rule{Kind: terms.RuleYes, N: 2}
	c := found(t, terms.Procedure{Name: "plan", OnAmendment: terms.Stay, Stages: []terms.Stage{
		{Name: "draft", Members: all, Rule: two}, {Name: "final", Members: all, Rule: two}}}, nil)
	truce := proposal("truce", "un")
	truce.Draft.Lasts = 10 * terms.Day
	c.submit("kyiv", truce)
	c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: "truce"})
	c.submit("london", consent)
	c.submit("kyiv", terms.Move{Verb: terms.VerbAmend, Plan: "truce", Set: force("coalition")})
	c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: "truce", If: &terms.Condition{Consented: []string{"kyiv"}}})
	c.submit("london", consent)
	c.submit("moscow", terms.Move{Verb: terms.VerbDenounce, Plan: "truce"})
	b, err := c.read(c.log)
	if err != nil {
		t.Fatal(err)
	}
	want := `  truce: ADOPTED, IN FORCE until 1970-01-11 00:00.
    Version 2 was adopted on 1970-01-01 00:00, with the consent of Kyiv and Moscow; in force immediately.
    It binds Kyiv and London; Moscow until 1970-01-01 00:00: it quit.
    London voted after the vote had closed.
    Terms:
      force: A coalition
    Provisions:
      Lasts for 10 days.
  Stage “draft” passed version 1, NOT THE ADOPTED VERSION, at move 4. Members: Kyiv, Moscow and London. Rule: 2 or more consent.
  Stage “final” passed version 2 at move 6. Members: Kyiv, Moscow and London. Rule: 2 or more consent.
  Signed consent to these terms, under this rule: Kyiv and Moscow.
  Moscow consented only if Kyiv consents (move 6).
  Moscow objected in an earlier stage (move 3).
  London joined the agreement after its adoption (move 7).
  Moscow denounced the agreement (move 8).
`
	if got := Of(b).Describe(wide); !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// The proposer puts an amendment between the record that Moscow vouches for and Moscow's consent.
func TestAnswerDoesNotCountForAnUnseenText(t *testing.T) {
	c := unanimous(t)
	c.submit("kyiv", proposal("truce", "un"))
	c.submit("moscow", consent)
	log := slices.Insert(slices.Clone(c.log), 2, signed{key: c.keys["kyiv"], Submission: terms.Submission{Moves: []terms.Move{
		{Conference: "three", History: c.history, Capital: "kyiv", Verb: terms.VerbAmend, Plan: "truce", Set: force("coalition")}}}})
	c.signAgain(log, 2, "kyiv")
	var changed *record.ChangedError
	if _, err := c.read(log); !errors.As(err, &changed) || changed.Move != 4 {
		t.Errorf("got %v, want that move 4 does not hold", err)
	}
}

func TestUnsignedMoveInACapitalsName(t *testing.T) {
	c := unanimous(t)
	c.history = "00000000000000bb"
	c.submit("", terms.Move{Verb: terms.VerbHistory, Capital: "moscow"})
	b, err := c.read(c.log)
	if err != nil {
		t.Fatal(err)
	}
	var changed *record.ChangedError
	if err := b.CheckUnsigned(); !errors.As(err, &changed) || changed.Move != 2 {
		t.Errorf("got %v, want that move 2 does not hold", err)
	}
}

// A capital that has gone back to an earlier release receives no entries, but could still send its consent.
func TestAnswerWithoutAVouchIsRefused(t *testing.T) {
	c := unanimous(t)
	c.submit("kyiv", proposal("truce", "un"))
	c.submit("moscow", consent)
	last := &c.log[2]
	last.Moves[0].Vouch = nil
	last.Sign(last.key)
	var changed *record.ChangedError
	if _, err := c.read(c.log); !errors.As(err, &changed) || changed.Move != 3 {
		t.Errorf("got %v, want that move 3 does not hold", err)
	}
}

// No byte of a backup can be changed or cut off, except the name of who saved it, which is not part of the record.
func TestDamagedFiles(t *testing.T) {
	c := unanimous(t)
	c.submit("kyiv", proposal("truce", "un"))
	c.submit("moscow", consent)
	whole := c.write(c.log)
	saver := bytes.Index(whole, []byte(`"capital":"kyiv"`))
	for i := range whole {
		if _, err := record.ReadBackup(bytes.NewReader(whole[:i])); err == nil {
			t.Errorf("the first %d bytes pass", i)
		}
		damaged := bytes.Clone(whole)
		damaged[i] ^= 1
		var changed *record.ChangedError
		if _, err := record.ReadBackup(bytes.NewReader(damaged)); err == nil && (i < saver || i > saver+15) || errors.As(err, &changed) {
			t.Errorf("after a change of byte %d: got %v, want an error that speaks of damage, not of forgery", i, err)
		}
	}
}

// withChangedVoters returns a record with each kind of seating. One supporter carries a motion.
func withChangedVoters(t *testing.T) *conference {
	stage := terms.Stage{Name: "parties", Members: []string{"kyiv", "moscow"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	c := found(t, terms.Procedure{Name: "plan", Stages: []terms.Stage{stage}}, &terms.Rule{Kind: terms.RuleYes, N: 1})
	london := &terms.Capital{ID: "london", Name: "London", Role: terms.Belligerent, Key: public(c.keys["london"])}
	admit := terms.Move{Verb: terms.VerbAdmit, Admit: london, Seating: &terms.Seating{Seats: []string{"plan/1/members"}}}
	expel := terms.Move{Verb: terms.VerbExpel, Against: "london", Seating: &terms.Seating{}}
	c.submit("kyiv", admit)
	c.submit("moscow", terms.Move{Verb: terms.VerbExpel, Against: "london"})
	c.submit("kyiv", expel)
	c.submit("moscow", admit)
	c.restore()
	c.submit("kyiv", proposal("truce", "un"))
	c.submit("moscow", consent)
	c.submit("london", consent)
	c.submit("moscow", expel)
	return c
}

func TestChangesOfVotersAreListed(t *testing.T) {
	c := withChangedVoters(t)
	c.wantTold("Move 2 sets how London votes on later plans, signed by Kyiv.",
		"Move 3 expels London, signed by Moscow.",
		"Move 4 removes London from the voters on later plans where the rule allows, signed by Kyiv.",
		"Move 5 admits London, signed by Moscow; this also applies",
		"Move 9 expels London, signed by Moscow; this also applies")
	if got := c.proof().Agreed[0]; len(got.Stages[0].Members) != 3 || len(got.Signed) != 3 {
		t.Errorf("the stages are %v, signed by %v; want all three capitals", got.Stages, got.Signed)
	}
}
