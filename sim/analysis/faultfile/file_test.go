package faultfile

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

func must[T any](x T, err error) T {
	if err != nil {
		panic(err)
	}
	return x
}

const head = "scenario: x\ncapitals: [a, b, \"no\"]\nprocedures: {p: {stages: [{rule: unanimous}]}}\nplans: {deal: {}}\n"

// TestFaultsChangeNothingElse checks, for files in several styles, that the text gets the steps of
// Script, and that the moves keep the times that the seed draws for them.
func TestFaultsChangeNothingElse(t *testing.T) {
	const steps = "  - {at: 0h..9h, propose: deal, by: a} # first\n  - at: 1d\n    consent: deal\n    by: b\n  - {when: {consented: b, to: deal}, after: 1h..9d, consent: deal, by: \"no\"}\n"
	for name, text := range map[string]string{
		"expect first": head + "expect:\n  - {plan: deal, outcome: open}\n  - {plan: deal, version: 1}\nscript:\n" + steps,
		"CRLF and BOM": "\ufeff" + strings.ReplaceAll("---\n"+head+"answers_wait: false\nscript:\n"+steps, "\n", "\r\n"),
		"aliases":      head + "script:\n- &p {at: 0h..9h, propose: deal, by: a}\n- *p\n- {at: 1d, consent: deal, by: b}\n",
		"JSON":         `{"scenario": "x", "expect": [], "capitals": ["a", "b", "no"], "procedures": {"p": {"stages": [{"rule": "unanimous"}]}}, "plans": {"deal": {}}, "script": [{"at": "1d", "propose": "deal", "by": "a"}]}`,
		"no script":    head,
		"empty script": head + "script:\n",
		"empty list":   head + "script: []\n",
		"anchors":      head + "script:\n  - &p {at: 0h, propose: deal, by: a}\n  - &c {at: 1d, consent: deal, by: b}\n  - {<<: *c, at: 2d, by: \"no\"}\n",
		"block anchor": head + "script: &all\n  - &p\n    at: &t 0h..9h\n    propose: deal\n    by: a\n  - &c !!map\n    at: 1d\n    consent: deal\n    by: b\n  - <<: *c\n    at: *t\n",
		"flow anchors": head + "script: [ # all\n  &p {at: 0h, propose: deal, by: a}, # first\n  &c {at: 1d, consent: deal, by: b}, *c,\n]\n",
		"by four":      head + "script:\n    -   at: 0h\n        propose: deal\n        by: a\n    # next\n    -   at: 1d\n        consent: deal\n        by: b\n",
		"lone dashes":  head + "script:\n-\n    at: 0h\n    propose: deal\n    by: a\n- # next\n    at: 1d\n    consent: deal\n    by: b",
		"long text":    head + "script:\n  - at: 0h\n    by: a\n    say: |\n      one\n\n      two\n\n  - at: 1d\n    by: a\n    say: >-\n      three\n",
		"kept lines":   head + "script:\n  - at: 0h\n    by: a\n    say: |+\n      one\n\n  - at: 1d\n    by: a\n    say: |\n      two",
		"tabs":         head + "script:\n\t- at: 0h\n\t  propose: deal\n\t  by: a\n\t-\tat: 1d\n\t\tconsent: deal\n\t\tby: b\n",
		"other dashes": head + "Script:\n  – {at: 0h, propose: deal, by: a}\n  – {at: 1d, consent: deal, by: b}\n",
		"no spaces":    head + "script:\n  -{at: 0h, propose: deal, by: a}\n  -{at: 1d, consent: deal, by: b}\n",
		"shared":       head + "expect: [{plan: deal, outcome: open, at: &t 1d}]\nscript: [{at: *t, propose: deal, by: a}]\n...\n",
	} {
		t.Run(name, func(t *testing.T) {
			given := must(Read(text))
			fixed := must(must(given.Fixed(7)).Waiting())
			faults := []Fault{
				{Kind: model.FaultCrash, Capitals: []string{"no"}, At: terms.Day, For: 5 * terms.Minute},
				{Kind: model.FaultTimeout, Capitals: []string{"b"}, At: terms.Day, Follows: 1},
				{Kind: model.FaultCut, Capitals: []string{"a", "b"}, For: terms.Hour},
				{Kind: model.FaultPartition, Sides: [][]string{{"a"}, {"b", "no"}}, At: 20*terms.Day + 1, For: 99 * terms.Day},
			}
			done := must(must(fixed.With(faults...)).Finished("y", "A\ncomment", []string{"{plan: deal, outcome: adopted}"}))
			meaning := func(script []model.Step) []model.Step {
				for i := range script {
					script[i].Pos, script[i].Text = model.Position{}, ""
				}
				return script
			}
			if got, want := meaning(done.Scenario.Script), meaning(Script(fixed.Scenario.Script, faults...)); !reflect.DeepEqual(got, want) {
				t.Errorf("the script is not that of Script:\n%s", done.Text)
			}
			times := func(s *model.Scenario, seed int64) (all []terms.Instant) {
				for _, e := range must(sim.Compile(s)).Play(seed).Record {
					all = append(all, e.Move.Time)
				}
				return all
			}
			s := done.Scenario
			if !reflect.DeepEqual(times(s, s.Seed), times(given.Scenario, 7)) || s.Seed != 7 || s.ID != "y" || !s.AnswersWait || len(s.Expect) != 1 {
				t.Errorf("the file is wrong:\n%s", done.Text)
			}
		})
	}
}

func TestAWrongEditIsAnError(t *testing.T) {
	f := must(Read(head + "script: [{at: 0h, propose: deal, by: a}]\n"))
	if _, err := f.editedTo(f.Scenario.Script, Set("b", "script", "0", "by")); !errors.Is(err, errOtherScript) {
		t.Errorf("got %v, want %v", err, errOtherScript)
	}
}

func TestShortest(t *testing.T) {
	for least := range terms.Duration(40) {
		got := must(Shortest(39*terms.Minute, terms.Minute, func(d terms.Duration) (bool, error) { return d >= least*terms.Minute, nil }))
		if got != least*terms.Minute {
			t.Errorf("got %s, want %d minutes", got, least)
		}
	}
}

func TestNamesAreValidAndDiffer(t *testing.T) {
	names, long := Names{}, strings.Repeat("é", 64)
	a, b := names.New(long, "crash"), names.New(long, "cut")
	for _, id := range []string{a, b, names.New("x", "quorum", "")} {
		if _, err := must(Read(head)).Finished(id, "", []string{"{elections: 1}"}); err != nil || a == b {
			t.Errorf("%s: %v", id, err)
		}
	}
}

func TestRepeatedNamesAreNumbered(t *testing.T) {
	names := Names{}
	for _, want := range []string{"x-cut", "x-cut-2", "x-cut-3"} {
		if got := names.New("x", "cut"); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestFixedKeepsTheLengthOfTheRun(t *testing.T) {
	for _, rest := range []string{
		"expect: [{at: day 41, plan: deal, is: in-force}]\n",
		"horizon: at least 35d\nexpect: [{at: day 41, plan: deal, is: in-force}]\n",
		"script: [{at: 1d..90d, propose: deal, by: a}]\n",
	} {
		given := must(Read("format: 2\n" + head + rest))
		got := must(given.Fixed(7)).Scenario
		if got.Horizon != given.Scenario.Horizon || !got.RunsOn {
			t.Errorf("the horizon is %v, want at least %v:\n%s", got.Horizon, given.Scenario.Horizon, rest)
		}
	}
}
