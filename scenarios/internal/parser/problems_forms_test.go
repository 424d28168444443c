package parser_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

// firstFile has a place for each part of a first scenario that authors guess.
type firstFile struct{ first, second, rule, rest, policy, condition string }

const firstFileText = `format: 2
capitals: {ONE: %s, TWO: %s, third: {policy: {%s}, THE_REST}, fourth: {THE_REST}}
procedure: {rule: %s, window: 5d}
script:
  - {propose: PLAN, terms: {TERM: ceded, troops: 500}, by: ONE}
  - {amend: PLAN, set: {TERM: kept}, by: ONE}
  - {propose: OTHER, terms: {TERM: shared}, by: TWO}
  - {consent: PLAN, %s, by: fourth}
`

func (f firstFile) String() string {
	text := fmt.Sprintf(firstFileText, cmp.Or(f.first, "{}"), cmp.Or(f.second, "{}"), cmp.Or(f.policy, "otherwise: consent"),
		cmp.Or(f.rule, "majority"), cmp.Or(f.condition, "retry: true"))
	return strings.ReplaceAll(text, "THE_REST", cmp.Or(f.rest, "voter: true"))
}

// guessesOfAuthors pairs a guess with the file that the author means.
var guessesOfAuthors = [][2]firstFile{
	{{condition: "if: {recorded: consent, by: TWO}"}, {condition: "if: {consented: TWO}"}},
	{{condition: "if: {by: [ONE, TWO], recorded: consent}"}, {condition: "if: {consented: [ONE, TWO]}"}},
	{{condition: "if: {recorded: consent, by: TWO, plan: OTHER}"}, {condition: "if: {consented: TWO, to: OTHER}"}},
	{{condition: "if: {consent: OTHER, by: TWO}"}, {condition: "if: {consented: TWO, to: OTHER}"}},
	{{condition: "if: {consented: OTHER, by: TWO}"}, {condition: "if: {consented: TWO, to: OTHER}"}},
	{{condition: "if: {capital: TWO, vote: consent}"}, {condition: "if: {consented: TWO}"}},
	{{condition: "if: {TWO: consents}"}, {condition: "if: {consented: TWO}"}},
	{{condition: "if: {ONE: yes, TWO: consent}"}, {condition: "if: {consented: [ONE, TWO]}"}},
	{{condition: "if: {by: TWO}"}, {condition: "if: {consented: TWO}"}},
	{{condition: "if: TWO"}, {condition: "if: {consented: TWO}"}},
	{{condition: "if: TWO consents"}, {condition: "if: {consented: TWO}"}},
	{{condition: "provided: TWO"}, {condition: "if: {consented: TWO}"}},
	{{condition: "only_if: {consented: TWO}"}, {condition: "if: {consented: TWO}"}},

	{{policy: "red_lines: [TERM]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: TERM"}, {policy: "red_lines: {TERM: {set: true}}"}},
	{{policy: "red_lines: [{TERM: any}]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: `red_lines: [{TERM: "*"}]`}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: [{TERM: true}]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: [{TERM}]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: [{TERM: {any: true}}]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: [{term: TERM}]"}, {policy: "red_lines: [{TERM: {set: true}}]"}},
	{{policy: "red_lines: [{troops: any}]"}, {policy: "red_lines: [{troops: {set: true}}]"}},
	{{policy: "needs: [troops]"}, {policy: "needs: [{troops: {set: true}}]"}},

	{{first: "{weight: BIG}", second: "{weight: 2}"}, weighted("votes", `{share: "> 50%", of: votes}`)},
	{{first: "{weights: BIG}", second: "{weights: 2}"}, weighted("votes", `{share: "> 50%", of: votes}`)},
	{{first: "BIG", second: "2"}, weighted("votes", `{share: "> 50%", of: votes}`)},
	{{first: "{seats: BIG}", second: "{seats: 2}", rule: "2/3"}, weighted("seats", "{share: 2/3, of: seats}")},
	{{first: "{votes: BIG}", second: "{votes: 2}", rule: "{share: 60%}"}, weighted("votes", "{share: 60%, of: votes}")},
	{{first: "{weight: BIG}", second: "{weight: 2}", rule: "{weight: 3}"}, weighted("votes", "{weight: 3, of: votes}")},
	{{first: "{weight: BIG}", second: "{weight: 2}", rule: "weighted"}, weighted("votes", `{share: "> 50%", of: votes}`)},
	{{first: "{gdp: BIG}", second: "{gdp: 2}", rule: "{share: 2/3, of: gdp}"}, weighted("gdp", "{share: 2/3, of: gdp}")},
	{{first: "{weight: BIG}", second: "{weight: 2}", rule: "{weight: 3, of: gdp}"}, weighted("gdp", "{weight: 3, of: gdp}")},
	{{first: "{weights: {gdp: BIG}}", second: "{weight: 2}"}, weighted("gdp", `{share: "> 50%", of: gdp}`)},
	{{rule: "majority, weights: {ONE: BIG, TWO: 2}"}, weighted("votes", `{share: "> 50%", of: votes}`)},
}

func weighted(name, rule string) firstFile {
	weights := "weights: {" + name
	return firstFile{first: "{" + weights + ": BIG}}", second: "{" + weights + ": 2}}", rest: weights + ": 1}", rule: rule}
}

// repairs returns what the error must show: each part of the meant file that differs from the guess.
func repairs(guess, meant firstFile) (all []string) {
	inner := func(mapping string) string { return strings.TrimSuffix(strings.TrimPrefix(mapping, "{"), "}") }
	_, limit, _ := strings.Cut(meant.policy, ": ")
	for _, x := range [][3]string{
		{guess.first, meant.first, inner(meant.first)},
		{guess.second, meant.second, inner(meant.second)},
		{guess.rule, meant.rule, "rule: " + meant.rule},
		{guess.policy, meant.policy, strings.Trim(limit, "[]")},
		{guess.condition, meant.condition, meant.condition},
	} {
		if x[0] != x[1] {
			all = append(all, x[2])
		}
	}
	return all
}

func TestAFirstScenarioIsRepairedFromItsError(t *testing.T) {
	for seed := range uint64(5) {
		random := rand.New(rand.NewPCG(seed, 0))
		pick := func(words ...string) string { return words[random.IntN(len(words))] }
		names := strings.NewReplacer("ONE", pick("north", "a", "new-york"), "TWO", pick("south", "b", "київ"),
			"PLAN", pick("truce", "p1"), "OTHER", pick("aid", "rival"), "TERM", pick("territory", "land_swap"),
			"BIG", fmt.Sprint(3+random.IntN(90)))
		for _, x := range guessesOfAuthors {
			guess, meant := names.Replace(x[0].String()), names.Replace(x[1].String())
			_, err := parser.Parse("-", []byte(guess))
			for _, repair := range repairs(x[0], x[1]) {
				if want := names.Replace(repair); !strings.Contains(fmt.Sprint(err), want) {
					t.Errorf("seed %d: the error lacks %s:\n%v", seed, want, err)
				}
			}
			if warnings := testutil.ParseAfterHints(t, meant).Warnings; len(warnings) > 0 {
				t.Errorf("seed %d: the repaired file has warnings: %v", seed, warnings)
			}
		}
	}
}

func TestAllStrayWeightsHaveOneMessage(t *testing.T) {
	const file = "capitals: {a: {weight: 3}, b: {weight: 2}, c: {weight: 1}, d: {}, e: {role: observer}}\n"
	const capitals = "{a: {weights: {votes: 3}}, b: {weights: {votes: 2}}, c: {weights: {votes: 1}}}"
	const procedure = `procedure: {rule: {share: "> 50%", of: votes}, window: 7d}`
	_, err := parser.Parse("-", []byte(file))
	const weights = "weights: {votes: 3} under a, weights: {votes: 2} under b and weights: {votes: 1} under c"
	const want = weights + " … " + procedure + " … so check d"
	wrong, _ := errors.AsType[*model.Errors](err)
	if wrong == nil || len(wrong.Problems) != 1 {
		t.Fatalf("want one problem, got %v", err)
	}
	hint := wrong.Problems[0].Hint
	if !containsInOrder(hint, want) || !strings.HasSuffix(hint, "check d") { // an observer needs no weight
		t.Errorf("got the hint %s", hint)
	}
	testutil.ParseAfterHints(t, "capitals: "+capitals+"\n"+procedure)
}

func TestAGuessIsNotSeenWhereTheFileMeansSomethingElse(t *testing.T) {
	for _, x := range []struct {
		file    firstFile
		refuses bool
	}{
		{firstFile{condition: "if: {recorded: veto, by: TWO}"}, true},
		{firstFile{condition: "if: {recorded: consent, by: TWO, not: true}"}, true},
		{firstFile{condition: "if: {TWO: no}"}, true},
		{firstFile{condition: "unless: TWO"}, true},
		{firstFile{condition: "when: {recorded: consent, by: TWO}"}, false},
		{firstFile{policy: "red_lines: [{TERM: false}]"}, true},
		{firstFile{first: "{walkaway: 5}"}, true},
	} {
		_, err := parser.Parse("-", []byte(x.file.String()))
		if (err != nil) != x.refuses {
			t.Errorf("%+v: got the error %v", x.file, err)
		}
		for _, form := range []string{"{consented: ", "{set: true}", "weights: {"} {
			if strings.Contains(fmt.Sprint(err), form) {
				t.Errorf("%+v: the error suggests %s:\n%v", x.file, form, err)
			}
		}
	}
}

// A term, a value or a capital can have a name that would otherwise be a sign of a guess.
func TestAValidFileIsNotTakenForAGuess(t *testing.T) {
	const file = `format: 2
capitals: {north: {}, south: {policy: {red_lines: [%s]}}, any: {}}
terms: {line: {choice: [river, any]}, aid: {flag: true}, guards: {set: [any, south]}, north: {flag: true}, set: {choice: [line]}}
plans: {truce: {terms: {line: river}}}
script:
  - {propose: truce, by: north}
  - {consent: truce, if: %[1]s, by: any}
`
	for _, test := range []string{"{line: any}", "{aid: yes}", "{guards: any}", "{north: yes}", "{set: line}"} {
		if _, err := parser.Parse("-", fmt.Appendf(nil, file, test)); err != nil {
			t.Errorf("%s: %v", test, err)
		}
	}
}
