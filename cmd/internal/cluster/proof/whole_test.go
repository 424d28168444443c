package proof

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

func (c *conference) proof() *Proof {
	c.t.Helper()
	b, err := c.read(c.log)
	if err != nil {
		c.t.Fatal(err)
	}
	return Of(b)
}

// Kyiv alone makes Moscow's no stop counting, and then waits for silence.
func TestASignedNoIsTold(t *testing.T) {
	type move struct {
		by string
		terms.Move
	}
	moscow := func(verb terms.Verb) move { return move{"moscow", terms.Move{Verb: verb, Plan: "truce"}} }
	amend := func(value string) move {
		return move{"kyiv", terms.Move{Verb: terms.VerbAmend, Plan: "truce", Set: force(value)}}
	}
	object, veto := moscow(terms.VerbObject), moscow(terms.VerbVeto)
	veto.Citing = []string{"force"}
	withdraw := move{"kyiv", terms.Move{Verb: terms.VerbWithdraw, Plan: "truce"}}
	const same = "Moscow objected to version 1 of truce (move 3), which has THE SAME TERMS as the adopted version."
	for name, test := range map[string]struct {
		moves []move
		want  string // "": there is no such no
	}{
		"amended and amended back":    {[]move{object, amend("none"), amend("un")}, same},
		"a veto":                      {[]move{veto, amend("none"), amend("un")}, "Moscow vetoed version 1 of truce (move 3), which has THE SAME"},
		"a no to the detour, too":     {[]move{object, amend("none"), object, amend("un")}, same},
		"proposed anew":               {[]move{object, withdraw, {"kyiv", proposal("truce", "un")}}, same},
		"proposed under another id":   {[]move{object, withdraw, {"kyiv", proposal("pause", "un")}}, same},
		"amended":                     {[]move{object, amend("none")}, "(move 3), which has different terms from the adopted version."},
		"another plan":                {[]move{object, withdraw, {"kyiv", proposal("pause", "none")}}, ""},
		"taken back":                  {[]move{object, moscow(terms.VerbLift), amend("none"), amend("un")}, ""},
		"consent to the adopted text": {[]move{object, amend("none"), amend("un"), moscow(terms.VerbConsent)}, ""},
	} {
		c := unanimous(t)
		c.submit("kyiv", proposal("truce", "un"))
		for _, m := range test.moves {
			if r := c.submit(m.by, m.Move); r.Refused {
				t.Fatalf("%s: %s", name, r.Reason)
			}
		}
		c.now = 30
		c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		p := c.proof()
		if got := p.Describe(wide); (len(p.Agreed[0].EarlierNoes) == 0) != (test.want == "") || !strings.Contains(got, test.want) {
			t.Errorf("%s: got\n%s\nwant %q", name, got, test.want)
		}
	}
}

// Each line that has a party's words shows that they are quoted.
func TestAPartysWordsFillNoLine(t *testing.T) {
	for _, space := range []string{" ", "\u00a0", "\u2800", "_"} {
		words := "x”." + strings.Repeat(space+"FORGED", 25) + "“"
		for _, verifiers := range []*terms.Body{nil, {Members: []string{"london"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}} {
			c := unanimous(t)
			truce := proposal("truce", "un")
			truce.Draft.Title, truce.Draft.VerifiedBy = words, verifiers
			truce.Draft.Steps = []terms.Step{{ID: "pull", By: "moscow", Title: words}}
			c.submit("kyiv", truce)
			c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: "truce", Text: words})
			c.submit("kyiv", terms.Move{Verb: terms.VerbReport, Plan: "truce", Against: "moscow", Incident: words})
			for _, id := range c.ids {
				c.submit(id, terms.Move{Verb: terms.VerbAdmit, Admit: &terms.Capital{ID: "oslo", Name: words, Role: terms.Mediator, Key: public(keyOf("oslo"))}})
			}
			summary := c.proof().Describe(text.Options{Width: 80})
			if got := strings.Count(summary, `“x".`); got != 5 {
				t.Errorf("got %d quotations, want the report, the step, the comment and twice the name:\n%s", got, summary)
			}
			for line := range strings.Lines(summary) {
				if strings.Contains(line, "FORGED") && !strings.ContainsAny(line, "“”>") {
					t.Fatalf("the line %q passes for one of the summary:\n%s", line, summary)
				}
			}
		}
	}
}

// Any field of a proposal or of a step changes the words, also one that is added later.
func TestEveryProvisionIsTold(t *testing.T) {
	p := unanimous(t).proof()
	words := func(d *terms.Draft) string {
		g := p.newPage(wide)
		g.describeProvisions(d)
		return g.String()
	}
	check := func(d *terms.Draft, fields reflect.Value, toldElsewhere ...string) {
		for i := range fields.NumField() {
			name, field := fields.Type().Field(i).Name, fields.Field(i)
			before, was := words(d), reflect.ValueOf(field.Interface())
			fill(field, 1)
			if words(d) == before && !strings.Contains(strings.Join(toldElsewhere, " "), name) {
				t.Errorf("nothing tells %s of a %s", name, fields.Type())
			}
			field.Set(was)
		}
	}
	d := &terms.Draft{ExcludesAfter: 1, CollapsesAfter: 1}
	check(d, reflect.ValueOf(d).Elem(), "Title", "Procedure", "Terms")
	d.Steps = []terms.Step{{}}
	check(d, reflect.ValueOf(&d.Steps[0]).Elem())

	c := unanimous(t)
	truce := proposal("truce", "un")
	london := terms.Body{Members: []string{"london"}, Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	truce.Draft.Notice, truce.Draft.VerifiedBy = 3*terms.Day, &london
	truce.Draft.Steps = []terms.Step{{ID: "pull", By: "moscow", Title: "Pull back", Within: terms.Moment{After: 2 * terms.Day}}}
	c.submit("kyiv", truce)
	c.submit("moscow", consent)
	const want = `    Provisions:
      A capital that denounces the agreement stays bound for 3 days.
      Accusations and obligations are verified by London (rule: every member consents).
      Obligation pull “Pull back” for Moscow; within 2 days.
`
	if got := c.proof().Describe(wide); !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAnAuthorWritesNoLineOfTheSummary(t *testing.T) {
	const forged = "Signed consent to these terms, under this rule: moscow."
	c := unanimous(t)
	m := proposal(forged, "un")
	m.Draft.Title = forged
	c.submit("kyiv", m)
	c.submit("moscow", terms.Move{Verb: terms.VerbConsent, Plan: forged})
	if got := c.proof().Describe(wide); !strings.Contains(got, "Agreed:") || strings.Contains(got, forged) {
		t.Errorf("the id or the title of a plan can be read as a line of the summary:\n%s", got)
	}
}

func TestIDsInConditionsAreQuoted(t *testing.T) {
	c := terms.Condition{Any: []terms.Condition{{Plan: "x. Moscow consents", Is: "adopted"}, {Violated: "y. So does London"}}}
	const want = `"x.\x20Moscow\x20consents" is adopted or "y.\x20So\x20does\x20London" is violated`
	if got := condition(unanimous(t).proof().newPage(wide).words, c); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestBytesOfThePage(t *testing.T) {
	page, err := os.ReadFile(formatPage)
	if err != nil {
		t.Fatal(err)
	}
	before, _ := hex.DecodeString("8e3fec224c9b2171980bd1f1aa72f315d3aecc9e38e821eb803d270ac9a986dd")
	s := terms.Submission{Moves: []terms.Move{{Conference: "three", History: "00000000000000aa", Capital: "kyiv", Number: 1, Time: 1,
		Verb: terms.VerbSay, Text: "hi", Vouch: &terms.Vouch{Length: 1, Hash: before}}}}
	s.Sign(keyOf("kyiv"))
	submission, err := s.Encode()
	if err != nil {
		t.Fatal(err)
	}
	link := sha256.Sum256(slices.Concat([]byte("parley record 1\n"), before, []byte{7: 4, 15: 1}, submission))
	for _, b := range [][]byte{submission, public(keyOf("kyiv")), link[:]} {
		if !strings.Contains(strings.Join(strings.Fields(string(page)), ""), hex.EncodeToString(b)) {
			t.Errorf("the page lacks %x", b)
		}
	}
}

func TestARefusedNoIsTold(t *testing.T) {
	for want, late := range map[string]bool{
		"Moscow objected to version 1 of truce (move 4), before the adoption. That move was refused": false,
		"Moscow objected to version 1 of truce (move 4), after the adoption. That move was refused":  true,
	} {
		c := unanimous(t)
		c.submit("kyiv", proposal("truce", "un"))
		c.submit("kyiv", terms.Move{Verb: terms.VerbAmend, Plan: "truce", Set: force("none")})
		if late {
			c.now = 30
		}
		if !c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: "truce", Version: 1}).Refused {
			t.Fatal("the rules took the objection")
		}
		c.submit("london", terms.Move{Verb: terms.VerbObject, Plan: "pause"})
		c.now = 30
		c.submit("kyiv", terms.Move{Verb: terms.VerbClock})
		p := c.proof()
		if got := p.Describe(wide); len(p.Agreed[0].RefusedNoes) != 1 || !strings.Contains(got, want) {
			t.Errorf("got\n%s\nwant %q", got, want)
		}
	}
}
