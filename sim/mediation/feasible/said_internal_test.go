package feasible

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// small describes a file in which North and South vote on the plan a. Empty fields have their usual value.
type small struct {
	north, south, isle string // what stands below each; Isle votes only if it has something
	stage, plans, top  string
	script             []string // after the proposal of a by the mediator; a move that says "refused" is
}

func (c small) file(t *testing.T) *model.Scenario {
	t.Helper()
	members := "north, south"
	if c.isle != "" {
		members += ", isle"
	}
	if c.stage == "" {
		c.stage = "rule: unanimous, window: 5d"
	}
	if !strings.Contains(c.plans, "a: {") {
		c.plans = "a: {terms: {guns: 10, watch: un}}, " + c.plans
	}
	if len(c.script) == 0 || !strings.HasPrefix(c.script[0], "propose: a") {
		c.script = append([]string{"propose: a, by: envoy"}, c.script...)
	}
	src := fmt.Sprintf(`scenario: s
capitals: {envoy: {role: mediator}, north: {%s}, south: {%s}, isle: {%s}}
terms: {guns: {quantity: 0..100, step: 5}, watch: {choice: [un, joint, none]}, jets: {flag: true}, wait: {duration: any}, pay: {flag: true, reserved_to: isle}}
procedures: {p: {stages: [{members: [%s], %s}]}}
plans: {%s}
script: [{at: 0h, %s}]
%s
`, c.north, c.south, c.isle, members, c.stage, c.plans, strings.Join(c.script, "}, {at: 1h, "), c.top)
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return s
}

func heard(s *model.Scenario) *Said {
	said, versions := &Said{}, map[string]int{}
	for _, step := range s.Script {
		for _, id := range step.By {
			e := &terms.Entry{Move: *step.Move}
			e.Move.Capital, e.Result.Refused = id, e.Move.Text == "refused"
			if e.Move.Verb == terms.VerbPropose {
				e.Move.Draft = &s.Plan(e.Move.Plan).Draft
			}
			if e.Move.Verb == terms.VerbPropose || e.Move.Verb == terms.VerbAmend {
				versions[e.Move.Plan]++
			}
			said.Take(e, versions[e.Move.Plan])
		}
	}
	return said
}

// find searches from all plans, after the said moves.
func (c small) find(t *testing.T) *Prospect {
	t.Helper()
	s := c.file(t)
	return NewFinder(s, heard(s), DraftsOf(s)...).Find(DraftsOf(s)...)
}

func want(t *testing.T, name string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s: got %v, want %s", name, got, want)
	}
}

func policyOf(limits string) string { return "policy: {" + limits + "}" }

func TestWhichObjectionsStand(t *testing.T) {
	const (
		plans   = "b: {terms: {guns: 10, watch: un}}, c: {terms: {jets: true}}, d: {terms: {guns: 10, watch: un, jets: true}}, e: {title: E}, f: {title: F}"
		whole   = "object: a, by: north"
		onWatch = "object: a, citing: watch, by: north"
		onJets  = "object: a, citing: jets, by: north" // which the text lacks
	)
	propose := func(plan string) string { return "propose: " + plan + ", by: north" }
	for name, c := range map[string][]string{
		"twice":                         {"[a/1 watch]", onWatch, onWatch},
		"a lift on another plan":        {"[a/1 watch]", onWatch, "propose: b, by: envoy", "lift: b, by: north"},
		"a consent to the same text":    {"[]", whole, propose("b")},
		"a consent to a longer text":    {"[a/1 ]", whole, propose("d")},
		"a consent to the value":        {"[]", onWatch, propose("d")},
		"a refused proposal":            {"[a/1 watch]", onWatch, propose("d") + ", saying: refused"},
		"a consent on another matter":   {"[a/1 jets]", onJets, propose("b")},
		"a consent to the gap":          {"[]", onJets, "consent: a, by: north"},
		"a consent to another title":    {"[e/1 ]", "propose: e, by: envoy", "object: e, by: north", propose("f")},
		"an answer to an old version":   {"[a/1 watch]", "amend: a, set: {guns: 20}, by: envoy", "object: a, version: 1, citing: watch, by: north"},
		"an answer to no known version": {"[a/2 watch]", "amend: a, set: {guns: 20}, by: envoy", "object: a, version: 3, citing: watch, by: north"},
	} {
		var got []string
		for _, o := range heard(small{plans: plans, script: c[1:]}.file(t)).Objections {
			got = append(got, fmt.Sprintf("%s/%d %s", o.To.Plan, o.To.Number, o.Term))
		}
		want(t, name, got, c[0])
	}

	s := small{plans: plans, script: []string{onJets, "object: a, by: south", propose("e")}}.file(t)
	said := heard(s)
	want(t, "a text on another matter", said.Against("north", With(nil, "pay", new(terms.Flag(true)))), "[]")
	want(t, "a longer text", said.Against("south", s.Plan("d").Draft.Terms), "[]")
	want(t, "texts without terms", said.Accepts("north", nil), "false")
	for _, m := range []terms.Move{{Step: "pull"}, {Incident: "shots"}} {
		m.Verb, m.Plan, m.Capital = terms.VerbObject, "a", "isle"
		said.Take(&terms.Entry{Move: m}, 1)
	}
	want(t, "objections to a step and a report", len(said.Objections), "2")
}

func TestAnObjectionIsARedLine(t *testing.T) {
	for name, c := range map[string]struct {
		small
		want string
	}{
		"a missing article":   {small{script: []string{"object: a, citing: jets, by: north"}}, "[[jets is not set]] []"},
		"the whole text":      {small{script: []string{"object: a, by: north"}}, "[[guns is 10 watch is un]] []"},
		"what a party needs":  {small{south: policyOf("needs: [{jets: true}]"), script: []string{"object: a, by: north"}}, "[[guns is 10 jets is not set watch is un]] []"},
		"it settles a doubt":  {small{north: policyOf("unsure: {red_lines: [{watch: un}]}"), script: []string{"object: a, citing: watch, by: north"}}, "[[watch is un]] []"},
		"on another question": {small{north: "policy: {}", plans: "c: {terms: {jets: true}}", script: []string{"propose: c, by: envoy", "object: c, by: north"}}, "[] []"},
	} {
		s := c.file(t)
		p := PartyOf(heard(s).withObjections(s, DraftsOf(s)[:1], false), "north").Policy
		want(t, name, fmt.Sprint(p.RedLines, p.Unsure.RedLines), c.want)
	}
}

func TestWhichLimitsAreStale(t *testing.T) {
	consent, object := "consent: a, by: north", "object: a, citing: watch, by: north"
	for name, c := range map[string][]string{
		"a red line":               {"[red_line 1 0]", "red_lines: [{watch: un}]", consent},
		"only the last version":    {"[red_line 1 0]", "red_lines: [{watch: un}]", consent, "amend: a, set: {guns: 20}, by: north"},
		"what a text leaves out":   {"[]", "red_lines: [{jets: {set: false}}], needs: [{pay: true}]", consent},
		"the one value of a need":  {"[need 0 1]", "needs: [{watch: un}]", object},
		"not in another paper":     {"[need 0 1]", "needs: [{watch: un}]", object, "propose: b, by: envoy"},
		"one value of several":     {"[]", "needs: [{watch: [un, joint]}]", object},
		"another value":            {"[]", "needs: [{watch: joint}]", object},
		"one number below a bound": {"[]", `needs: [{guns: "<= 10"}]`, "object: a, citing: guns, by: north"},
	} {
		s := small{north: policyOf(c[1]), plans: "b: {terms: {watch: un}}", script: c[2:]}.file(t)
		var got []string
		for _, x := range heard(s).Contradictions(s) {
			got = append(got, fmt.Sprint(x.Kind, " ", len(x.Consented), len(x.Objected)))
		}
		want(t, name, got, c[0])
	}
	stale := Contradictions{{Limit: Limit{Capital: "north", Kind: Need, Index: 1}}}
	for index, inFile := range []string{"0", "2", "3"} {
		want(t, "the index in the file", stale.IndexInFile(Limit{Capital: "north", Kind: Need, Index: index}), inFile)
	}
}

func TestWhatIsKnownOfAParty(t *testing.T) {
	un, text := terms.Choice("un"), small{}.file(t).Plan("a").Draft.Terms
	for name, c := range map[string]struct {
		small
		suits Reason
		known bool
	}{
		"nothing":          {small{}, Unknown, false},
		"its paper":        {small{plans: "b: {terms: {watch: un}}", script: []string{"propose: a, by: north", "propose: b, by: envoy", "consent: b, by: north"}}, InItsPaper, true},
		"a consent":        {small{script: []string{"consent: a, by: north"}}, Consented, true},
		"an objection":     {small{north: policyOf("accepts: [{watch: un}]"), script: []string{"object: a, citing: watch, by: north"}}, Unknown, false},
		"every value":      {small{north: "policy: consent"}, Listed, true},
		"each value":       {small{north: policyOf("accepts: [{guns: 10}], needs: [{watch: un}]")}, Needed, true},
		"only the script":  {small{plans: "b: {terms: {guns: 10}}, c: {terms: {watch: un}}", script: []string{"propose: b, by: north", "propose: c, by: north"}}, InItsPaper, false},
		"a working text":   {small{plans: "b: {working: true, terms: {watch: un}}"}, Unknown, false},
		"points for watch": {small{north: "policy: {}, scores: {watch: {none: 1}}"}, HasPoints, false},
	} {
		s := c.file(t)
		said := heard(s)
		known, _ := said.KnownToAccept(PartyOf(s, "north"), text)
		want(t, name, fmt.Sprint(Know(s, said, DraftsOf(s)...).Suits("north", "watch", un), known), fmt.Sprint(c.suits, c.known))
	}

	s := small{plans: "b: {working: true, terms: {watch: joint}}, c: {terms: {watch: none}}", script: []string{"propose: a, by: north", "object: a, citing: watch, by: south"}}.file(t)
	k := Know(s, heard(s), DraftsOf(s)...)
	want(t, "a private draft is no draft", fmt.Sprint(k.InDraft("watch", terms.Choice("joint")), k.InDraft("watch", terms.Choice("none"))), "false true")
	want(t, "an objection to no number", k.ObjectionsToNumber("guns"), "[]")
	for signed, says := range map[string]string{"a": "false", "c": "true"} {
		k = Know(s, heard(s), Draft{Plan: signed, Signed: true})
		want(t, "a signed plan asks for nothing", k.SaysOtherwise("north", "watch", Choice{Low: terms.Choice("none")}), says)
	}
}

func TestOnWhatADealRests(t *testing.T) {
	const sure = "policy: consent"
	for name, c := range map[string]struct {
		small
		want string // whom to ask, of whom nothing is recorded, who has a condition, and whether it is firm
	}{
		"all is known":              {small{north: sure, south: sure}, "{[] [] [] true}"},
		"an empty policy":           {small{north: "policy: {}", south: sure}, "{[north] [] [] false}"},
		"a red line elsewhere":      {small{north: policyOf("red_lines: [{jets: true}]"), south: sure}, "{[north] [] [] false}"},
		"a red line on the text":    {small{north: policyOf("red_lines: [{watch: none}]"), south: sure}, "{[north] [] [] true}"},
		"an accepted value":         {small{north: policyOf("accepts: [{watch: un}]"), south: sure}, "{[north] [] [] true}"},
		"a consent on other issues": {small{north: "policy: {}", south: sure, plans: "b: {terms: {jets: true}}", script: []string{"propose: b, by: north"}}, "{[north] [] [] false}"},
		"a condition on a rival": {small{north: "policy: {}", south: sure, plans: "b: {terms: {guns: 20}}",
			script: []string{"propose: b, by: envoy", "consent: b, if: {consented: south}, by: north"}}, "{[north] [] [] true}"},
		"silence, and a crash": {small{south: sure, stage: "rule: unanimous, window: 5d, silence: consent", script: []string{"crash: isle"}}, "{[north] [north] [] false}"},
	} {
		s := c.file(t)
		a := DraftsOf(s)[0]
		want(t, name, NewFinder(s, heard(s), a).Find(a).Nearest.Grounds(), c.want)
	}
}

func TestADealThatOnlyStepsAroundAnObjection(t *testing.T) {
	object := []string{"object: a, by: north"}
	for name, c := range map[string]struct {
		small
		want string
	}{
		"nothing else is against it": {small{north: "policy: {}", south: "policy: {}", script: object}, "[north]"},
		"its limit explains it":      {small{north: policyOf("red_lines: [{watch: un}]"), south: "policy: {}", script: object}, "[]"},
		"another party refuses":      {small{north: "policy: {}", south: policyOf("red_lines: [{watch: un}]"), script: object}, "[]"},
		"a link is broken":           {small{north: "policy: {}", south: "policy: {}", script: object, top: "deals: {require: [{if: {watch: un}, then: {guns: 20}}]}"}, "[]"},
		"it is outvoted":             {small{north: "policy: {}", south: "policy: {}", stage: "rule: {yes: 1}", script: object}, "[]"},
		"one of them has no vote":    {small{north: "policy: {}", south: "policy: {}", script: []string{"object: a, by: [north, isle]"}}, "[north]"},
	} {
		who, _ := c.find(t).Nearest.Evades()
		want(t, name, who, c.want)
	}
}
