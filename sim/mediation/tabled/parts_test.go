package tabled

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// everyPlace returns a move and a party that name an article and an option wherever they can.
func everyPlace(term, option string) (terms.Move, model.Party) {
	v := terms.Choice(option)
	test, text := terms.Test{Term: term, Op: terms.OpIn, Values: []terms.Value{v}}, []terms.Setting{{Term: term, Value: v}}
	c := terms.Condition{Pledged: term, All: []terms.Condition{{Test: &test}}, Any: []terms.Condition{{Pledged: term}}}
	d := terms.Draft{Terms: text, Requires: []terms.Condition{c}, LastsTerm: term, LongestOf: []terms.Lifetime{{Term: term}, {While: &c}},
		Steps: []terms.Step{{Requires: []terms.Condition{c}, AfterTerm: term, WithinTerm: term}}}
	limits, list := [][]terms.Test{{test}}, []string{term}
	return terms.Move{Draft: &d, If: &c, Term: term, Value: &v, Set: text, Drop: list, Citing: list, Of: list},
		model.Party{Scores: []model.Score{{Term: term, Test: test}}, Policy: &model.Policy{RedLines: limits, Needs: limits, Accepts: limits}}
}

func TestEveryPlaceIsRenamedInACopy(t *testing.T) {
	rename := names(func(term string, v terms.Value) (string, terms.Value) {
		if term == "secret" && v.Kind == terms.KindChoice {
			v.Choice = "plain"
		}
		return "open", v
	})
	same := func(got, want any) {
		t.Helper()
		if !reflect.DeepEqual(got, want) {
			data, _ := json.Marshal(got)
			t.Errorf("got %s", data)
		}
	}
	move, party := everyPlace("secret", "hidden")
	wantMove, wantParty := everyPlace("open", "plain")
	withPledge := party
	withPledge.Policy = new(*party.Policy)
	withPledge.Policy.Joins = []model.Join{{Term: "secret"}}
	same(rename.move(move), wantMove)
	same(rename.party(party), wantParty)
	same(rename.party(withPledge), wantParty)
	same(rename.move(terms.Move{}), terms.Move{})

	wantMove, wantParty = everyPlace("secret", "hidden")
	same(move, wantMove)
	same(party, wantParty)
}

func TestIDsSayNoMoreThanTitles(t *testing.T) {
	for _, c := range [][3]string{
		{"monthly-they-would-take-weekly", "Monthly", "monthly-3"},
		{"joint-centre-or-less", "A joint centre", "joint-centre"},
		{"they-give-in", "Open", "renamed"},
		{"they-give-in", "", "they-give-in"},
		{"observers", "UN", "observers"},                            // one word is a handle
		{"un-force", "Observer", "un-force"},                        // and so is an id that is no longer than its title
		{"zone-1234", "Zone", "zone-1234"},                          // a number is no remark
		{"mon-week-a-a-a-a", "Monthly, a week", "mon-week-a-a-a-a"}, // nor is the beginning of a word
		{"they-would-take-a-joint-centre", "A joint centre, with observers of both sides", "a-joint-centre"},
	} {
		if got := (ids{"monthly": true, "monthly-2": true}).shown(c[0], c[1]); got != c[2] {
			t.Errorf("%s with the title %q becomes %s, want %s", c[0], c[1], got, c[2])
		}
	}
	if taken := (ids{}); taken.free("a") != "a" || taken.free("a") != "a-2" {
		t.Error("an id is given twice")
	}
}

func TestARangeComesFromItsNumbers(t *testing.T) {
	for _, c := range []struct {
		min, max, step terms.Number
		numbers        []terms.Number
		want           string
	}{
		{0, 9000, 0, nil, "0..10"},
		{0, 9000, 0, []terms.Number{99, 5}, "0..100"},
		{0, 9000, 0, []terms.Number{100}, "0..1000"},
		{0, 9000, 0, []terms.Number{1000}, "0..10000"},
		{0, 1000, 0, []terms.Number{1000}, "0..10000"},
		{0, 7, 0, []terms.Number{3}, "0..10"},
		{250, 9000, 0, nil, "0..10"},
		{-500, 500, 0, []terms.Number{5}, "0..10"},
		{-500, 500, 0, []terms.Number{0}, "0..10"},
		{-500, 500, 0, []terms.Number{-20}, "-100..10"},
		{-50, 500, 0, []terms.Number{-20}, "-100..10"},
		{-500, 500, 7, []terms.Number{-3}, "-10..10"},
		{-501, 500, 7, []terms.Number{-4}, "-10..10"},
		{1, 4, 1, []terms.Number{2}, "0..10"},
	} {
		table := &Table{numbers: map[string][]terms.Number{"x": terse.Each(c.numbers, func(n terms.Number) terms.Number { return n * terms.One })}}
		x := terms.Term{ID: "x", Kind: terms.KindQuantity, Min: c.min * terms.One, Max: c.max * terms.One, Step: c.step * terms.One}
		if table.cutDomain(&x); fmt.Sprint(x.Min, "..", x.Max) != c.want {
			t.Errorf("%+v: got %s..%s", c, x.Min, x.Max)
		}
	}
}

func TestAUnitDependsOnTheReadersCellsAlone(t *testing.T) {
	const file = `capitals: {north: {%s}, south: {%s}}
terms: {zone: {quantity: 0..50, unit: km}, jets: {flag: true}}
procedure: {rule: unanimous, window: 5d}
plans: {mine: {working: true, terms: {zone: 10}}}
script: [{at: 0h, propose: mine, by: south}]
`
	for own, want := range map[string]string{"": "km", `written: {zone: "10 km"}`: "km", `written: {zone: "10"}`: ""} {
		for _, other := range []string{"", `written: {zone: "20 km"}`} {
			whole, err := scenarios.Parse("-", fmt.Appendf(nil, file, other, own))
			if err != nil {
				t.Fatal(err)
			}
			s := whole.For("south")
			New(whole, "south").Cut(s)
			if got := s.Charter.Term("zone").Unit; got != want {
				t.Errorf("South has {%s} and North {%s}: got the unit %q, want %q", own, other, got, want)
			}
		}
	}
}

const privateWords = `scenario: s
capitals:
  north: {policy: {red_lines: [{talks-or-never: often-or-weekly, pay: 5}, {talks-or-never: rare, jets: true}, {talks-or-never: "!= secret"}]}}
  south: {policy: {}}
  isle: {policy: {}}
terms:
  talks-or-never:
    title: Talks
    choice: {secret: Secret, often-or-weekly: Often, often: Very often, rare: Rare, untabled-1: Plain, mine-or-less: Mine}
    wording: {secret: Hidden words., often-or-weekly: They meet often.}
  pay: {title: Pay, quantity: 0..9, unit: bribes, wording: "They pay {value}."}
  jets: {flag: true, reserved_to: isle}
  watch: {choice: [un, none]}
  zone: {choice: [wide, narrow]}
  untabled-1: {flag: true}
deals:
  require:
    - {if: {talks-or-never: often-or-weekly}, then: {watch: un}}
    - {if: {watch: un}, then: {talks-or-never: often-or-weekly}}
    - {if: {talks-or-never: secret}, then: {watch: un}}
    - {if: {watch: un}, then: {talks-or-never: [rare, secret]}}
    - {if: {watch: un}, then: {pay: 5}}
    - {if: {watch: un}, then: {untabled-1: false}}
procedures: {p: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans:
  draft: {terms: {talks-or-never: often-or-weekly, watch: un, untabled-1: true}, steps: {talks: {by: north}}}
  mine: {working: true, terms: {talks-or-never: mine-or-less, jets: true}}
  idea: {working: true, terms: {talks-or-never: secret}}
script:
  - {at: 0h, propose: draft, by: south}
  - {at: 0h, propose: mine, by: isle}
  - {at: 0h, propose: idea, by: isle}
  - {at: 1h, consent: idea, by: north}
  - {at: 1h, crash: north}
`

// cut returns the table and the scenario of a reader, after said moves and moves of policies.
func cut(t *testing.T, reader string) (table *Table, s, whole *model.Scenario) {
	t.Helper()
	whole, err := scenarios.Parse("-", []byte(privateWords))
	if err != nil {
		t.Fatal(err)
	}
	table, s = New(whole, reader), whole.For(reader, "draft")
	amend := func(option string) terms.Move {
		return terms.Move{Verb: terms.VerbAmend, Set: []terms.Setting{{Term: "talks-or-never", Value: terms.Choice(option)}}}
	}
	table.Take(terms.Move{Verb: terms.VerbPropose, Draft: &whole.Plan("draft").Draft}, false)
	table.Take(amend("often"), false)
	table.Take(amend("untabled-1"), false)
	table.Take(amend("secret"), true)
	table.Take(terms.Move{Verb: terms.VerbVeto, Citing: []string{"pay"}}, true)
	table.Take(terms.Move{Verb: terms.VerbVeto, Citing: []string{"zone"}}, false)
	table.Cut(s)
	return table, s, whole
}

func TestNamesInAVersion(t *testing.T) {
	table, s, whole := cut(t, "north")
	describe := func(x terms.Term) string {
		return fmt.Sprintf("%s %q %v %q %s", x.ID, x.Title, x.Options, x.Titles, x.Unit)
	}
	said := terms.Move{Citing: []string{"pay", "unknown"}, Set: []terms.Setting{{Term: "talks-or-never", Value: terms.Choice("secret")}, {Term: "watch", Value: terms.Choice("unknown")}}}
	for _, c := range []struct {
		got  any
		want string
	}{
		{strings.Join(terse.Each(s.Charter.Terms, describe), ";"), `talks-2 "Talks" [often-2 often renamed untabled-1-2] ["Often" "Very often" "Plain" "Untabled value 1"] ;` +
			`untabled-1-2 "Untabled article 1" [] [] ;watch "" [un] [] ;zone "" [] [] ;untabled-1 "" [] [] `},
		{strings.Join(terse.Each(table.Move(terms.Move{Charter: &whole.Charter}).Charter.Terms[2:4], describe), ";"),
			`watch "" [un untabled] ["un" "Untabled value"] ;zone "" [untabled untabled-2] ["Untabled value" "Untabled value"] `},
		{len(whole.Charter.Terms), "6"},
		{s.Plans[0].Draft.Terms, "[{talks-2 often-2} {untabled-1 true} {watch un}]"},
		{s.Wordings, "[{talks-2 is often-2 They meet often.}]"},
		{s.Requirements, "[{{0 0 0} [talks-2 is often-2] [watch is un]} {{0 0 0} [watch is un] [talks-2 is often-2]} {{0 0 0} [watch is un] [untabled-1 is false]}]"},
		{s.Parties[0].Policy.RedLines, "[[talks-2 is often-2 untabled-1-2 is 5] [talks-2 is not untabled-1-2]]"},
		{table.Move(said).Set, "[{talks-2 untabled-1-2} {watch unknown}]"},
		{table.Move(said).Citing, "[untabled-1-2 unknown]"},
		{table.Term("jets"), ""},
		{table.Position() == nil, "true"},
	} {
		if got := fmt.Sprint(c.got); got != c.want {
			t.Errorf("got\n%s\nwant\n%s", got, c.want)
		}
	}
}

// Isle votes only on a text with jets, so only that one is its position.
func TestThePositionOfAPartyWithAReservedArticle(t *testing.T) {
	table, s, _ := cut(t, "isle")
	if got, want := fmt.Sprint(table.Position()), "[{jets true} {talks-2 mine}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if slices.Contains(s.Charter.Terms[0].Titles, "Secret") {
		t.Errorf("got the options %q", s.Charter.Terms[0].Titles)
	}
}

// TestTabledPapers has a party's paper, which is no assumed position, and no secret if a policy offers its values.
func TestTabledPapers(t *testing.T) {
	whole, err := scenarios.Parse("-", []byte(strings.NewReplacer("by: south}", "by: north}", "  mine: {working: true, ", "  mine: {").Replace(privateWords)))
	if err != nil {
		t.Fatal(err)
	}
	table, s := New(whole, "north"), whole.For("north")
	offer := func(option string, byPolicy bool) {
		table.Take(terms.Move{Verb: terms.VerbAmend, Set: []terms.Setting{{Term: "talks-or-never", Value: terms.Choice(option)}}}, byPolicy)
	}
	offer("mine-or-less", true)
	offer("secret", false) // a said move tables it
	table.Cut(s)
	if got := s.Charter.Terms[0].Titles; table.Position() != nil || !slices.Equal(got, []string{"Mine", "Secret"}) {
		t.Errorf("got the position %v and the options %q", table.Position(), got)
	}
}

func TestWithoutTexts(t *testing.T) {
	north := model.Party{Capital: "north", Scores: []model.Score{{Term: "x", Test: terms.Test{Term: "x", Op: terms.OpSet}}},
		Policy: &model.Policy{Needs: [][]terms.Test{{{Term: "x", Op: terms.OpSet}}}}}
	s := &model.Scenario{Parties: []model.Party{north}}
	if New(s, "north").Cut(s); s.Parties[0].Scores != nil || s.Parties[0].Policy.Needs != nil {
		t.Errorf("a version without any text has %+v", s.Parties[0])
	}
}

func TestUnnamedOptionsStandAsTheyWereMet(t *testing.T) {
	table := New(&model.Scenario{}, "north")
	table.need("x", terms.Choice("b"))
	table.need("x", terms.Choice("a"))
	table.cutOptions(&terms.Term{ID: "x", Kind: terms.KindChoice, Options: []string{"a", "b"}}, map[string]int{})
	if got := table.ids[name{"x", "b"}]; got != "untabled-1" {
		t.Errorf("the first is called %s", got)
	}
}

func TestOnlyAChoiceGetsTwoOptions(t *testing.T) {
	if x := withTwoOptions(terms.Term{Kind: terms.KindFlag}); x.Options != nil {
		t.Errorf("a flag has the options %q", x.Options)
	}
	if x := withTwoOptions(terms.Term{Kind: terms.KindChoice, Options: []string{"untabled"}}); !slices.Equal(x.Options, []string{"untabled", "untabled-2"}) {
		t.Errorf("got the options %q", x.Options)
	}
}
