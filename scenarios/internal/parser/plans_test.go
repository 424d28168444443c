package parser_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

const rivalDrafts = `scenario: rivals
basis: The limits are hypotheses.
capitals: {north: , south: }
terms:
  fire: {flag: true, wording: All firing stops.}
  zone: {quantity: 0..30, unit: km, wording: "A zone of {value} stays empty."}
  watch: {choice: [un, nobody], wording: {un: The UN watches.}}
procedures: {signing: {stages: [{rule: unanimous}]}}
script: [{at: 0h, propose: third, by: north}]
plans:
  first: {title: First, terms: {fire: true, zone: 5, watch: un}, lasts: 30d, notice: 2d}
`

func TestBasedOn(t *testing.T) {
	draft := func(plans string) terms.Draft {
		t.Helper()
		s, err := scenarios.Parse("-", []byte(rivalDrafts+plans))
		if err != nil {
			t.Fatal(err)
		}
		return s.Plan("third").Draft
	}
	got := draft("  third: {based_on: second, terms: {watch: nobody}}\n  second: {based_on: first, terms: {zone: 9}, lasts: 60d}\n")
	if want := draft("  third: {terms: {fire: true, zone: 9, watch: nobody}, lasts: 60d, notice: 2d}\n"); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	for plans, want := range map[string]string{
		"  third: {based_on: frist}\n":                               `did you mean "first"?`,
		"  third: {based_on: second}\n  second: {based_on: third}\n": "would be based on itself",
	} {
		if _, err := scenarios.Parse("-", []byte(rivalDrafts+plans)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", plans, err, want)
		}
	}
}

func TestWording(t *testing.T) {
	s, err := scenarios.Parse("-", []byte(rivalDrafts+"  third: {based_on: first}\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		term  string
		value terms.Value
		want  string
	}{
		{"fire", terms.Flag(true), "All firing stops."},
		{"fire", terms.Flag(false), ""},
		{"zone", terms.Quantity(terms.Int(5)), "A zone of 5 km stays empty."},
		{"watch", terms.Choice("un"), "The UN watches."},
		{"watch", terms.Choice("nobody"), ""},
	} {
		if got := s.WordingOf(terms.Setting{Term: c.term, Value: c.value}, "5 km"); got != c.want {
			t.Errorf("%s %s: got %q, want %q", c.term, c.value, got, c.want)
		}
	}
	if s.Basis != "The limits are hypotheses." {
		t.Errorf("the basis is %q", s.Basis)
	}
}

const succession = `format: 2
capitals: [north, south]
procedures:
  talks: {rule: unanimous}
  staged: {stages: [{name: replaced, rule: unanimous}, {rule: unanimous}]}
  council: {rule: majority, binds: [north, south]}
script: [{at: day 2, propose: truce, by: north}, {at: day 5, propose: peace, by: north}]
plans:
  truce: {procedure: talks, terms: {zone: 5}}
`

func TestReplaces(t *testing.T) {
	const pact = "\n  The Pact: {based_on: truce, replaces: truce}"
	for peace, want := range map[string][]string{
		"{based_on: truce, replaces: [truce, The Pact]}": {"truce", "the-pact"},
		"{based_on: the-pact}":                           {"truce"},
		"{based_on: the-pact, replaces: []}":             nil,
	} {
		s, err := scenarios.Parse("-", []byte(succession+"  peace: "+peace+pact))
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Plan("peace").Draft.Replaces; !reflect.DeepEqual(got, want) {
			t.Errorf("%s replaces %q, want %q", peace, got, want)
		}
	}
}

func TestMistakesWithReplaces(t *testing.T) {
	const others = "\n  a: {based_on: truce, replaces: b}\n  b: {based_on: truce, replaces: peace}"
	for rest, want := range map[string]string{
		"replaces: truse}":                         `did you mean "truce"?`,
		"supersedes: truce}":                       `did you mean "replaces"?`,
		"replaces: peace}":                         "cannot replace itself",
		"replaces: [truce, truce]}":                "listed twice",
		"replaces: a}" + others:                    "would replace each other",
		"requires: {plan: truce, is: replaced}}":   `use "expired"`,
		"replaces: truce, procedure: council}":     "give both plans the same procedure",
		"}\nexpect: [{plan: truce, is: replaced}]": "can never be replaced",
	} {
		s, err := scenarios.Parse("-", []byte(succession+"  peace: {based_on: truce, "+rest))
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(s.Warnings)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %q", rest, got, want)
		}
	}
}

func TestALongChainOfReplacementsIsRead(t *testing.T) {
	const step = "  - {propose: p%d, terms: {zone: 5 km}, replaces: [%s], by: all}\n"
	var rest strings.Builder
	for i := 2; i <= 300; i++ {
		fmt.Fprintf(&rest, step, i, fmt.Sprint("p", i-1))
	}
	for first, want := range map[string]string{"": "<nil>", "p300": "would replace each other"} {
		file := "capitals: [north, south]\nscript:\n" + fmt.Sprintf(step, 1, first) + rest.String()
		if _, err := scenarios.Parse("-", []byte(file)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("p1 replaces [%s]: got %v, want %s", first, err, want)
		}
	}
}

func TestAStageCalledReplacedWins(t *testing.T) {
	s, err := scenarios.Parse("-", []byte(succession+"  peace: {procedure: staged, replaces: truce}\n"+
		"expect: [{plan: truce, is: replaced}, {plan: peace, is: replaced}]"))
	if err != nil {
		t.Fatal(err)
	}
	if state, stage := s.Expect[0], s.Expect[1]; !state.Replaced || stage.Replaced || stage.Stage != "replaced" {
		t.Errorf("got %q and %q", state.Text, stage.Text)
	}
}

func TestATermCalledReplacesStaysValidOnlyInStoredText(t *testing.T) {
	src := []byte(`format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: 5}}, peace: {terms: {zone: 9}}}
script:
  - {at: day 1, propose: peace, by: north}
  - {at: day 2, amend: peace, set: {replaces: truce}, by: south}
`)
	if _, err := scenarios.Parse("-", src); err == nil {
		t.Error("the file was accepted")
	}
	s, err := scenarios.ParseFrom(model.StoredUpTo20, "-", src)
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(s.Warnings); !strings.Contains(got, `"replaces" is read as a new term`) {
		t.Errorf("got the warnings %s", got)
	}
}

func TestRivals(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b]\nprocedures: {one: {rule: majority}, two: {rule: unanimous}}\n"
	for rest, want := range map[string]string{
		"plans: {x: {procedure: one, rival_of: [y, z, y]}, y: {based_on: x}, z: {based_on: x}}":                          "[y z][z][y]",
		"script: [{propose: x, procedure: one, by: a}, {propose: y, procedure: one, rival_of: x, terms: {n: 1}, by: a}]": "[][x]",
		"plans: {x: {procedure: one, rival_of: y}, y: {procedure: two}}":                                                 "must have the same procedure",
		"plans: {x: {procedure: one, rival_of: nobody}}":                                                                 `unknown plan "nobody"`,
	} {
		got := ""
		if s, err := scenarios.Parse("-", []byte(head+rest)); err != nil {
			got = err.Error()
		} else {
			for _, p := range s.Plans {
				got += fmt.Sprint(p.Draft.RivalOf)
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", rest, got, want)
		}
	}
}
