package sim_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// twoForms writes one random scenario in the short and in the long form.
type twoForms struct {
	*rand.Rand
	short, long strings.Builder
	oneStage    bool
	sentences   bool
}

func (w *twoForms) write(short, long string) {
	w.short.WriteString(short)
	w.long.WriteString(long)
}

func (w *twoForms) both(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	w.write(text, text)
}

// either lets the short file have the long form now and then, so that the forms are also mixed.
func (w *twoForms) either(short, long string) {
	if w.IntN(4) == 0 {
		short = long
	}
	w.write(short, long)
}

func (w *twoForms) capital() string {
	return []string{"ash", "birch", "cedar", "elm", "fir"}[w.IntN(5)]
}

func (w *twoForms) stage() {
	rules := [][2]string{
		{"majority", `share: "> 50%"`}, {"unanimity", "unanimous: true"}, {"two-thirds", "share: 2/3"},
		{"3/5", "share: 3/5"}, {"75%", "share: 75%"}, {"{yes: 2, all_but: 3}", "yes: 2, all_but: 3"},
	}
	rule := rules[w.IntN(len(rules))]
	if holder := w.capital(); w.IntN(2) == 0 {
		w.either("rule: "+rule[0]+", veto: ["+holder+"]",
			"rule: {"+rule[1]+", no_objection_from: ["+holder+"]}, decides: at-close")
	} else {
		w.either("rule: "+rule[0], "rule: {"+rule[1]+"}")
	}
	w.both(", window: %dd", 3+w.IntN(5))
	if w.IntN(2) == 0 {
		w.either(", silence: abstain", ", silence: absent")
	} else {
		w.both(", silence: consent")
	}
}

func (w *twoForms) procedure() {
	open, end := "procedure: {", "}\n"
	if w.IntN(3) == 0 {
		open, end = "procedures: {talks: {", "}}\n"
	}
	if w.oneStage = w.IntN(3) > 0; !w.oneStage {
		open, end = open+"stages: [{", "}]"+end
	}
	w.write(open, "procedures: {talks: {stages: [{")
	w.stage()
	if !w.oneStage {
		w.both("}, {")
		w.stage()
	}
	w.write(end, "}]}}\n")
}

// plans writes the terms and the plans, and returns what an amendment sets.
func (w *twoForms) plans() string {
	if w.sentences = w.IntN(4) == 0; w.sentences {
		w.write("", "terms: {free-all-prisoners: {flag: true, title: Free all prisoners}, "+
			"a-10-km-buffer: {flag: true, title: A 10 km buffer.}}\n")
		w.write("plans: {truce: {terms: [Free all prisoners, A 10 km buffer.]}",
			"plans: {truce: {terms: {free-all-prisoners: true, a-10-km-buffer: true}}")
		w.both(", other: {based_on: truce}}\n")
		return "a-10-km-buffer: false"
	}
	a, b := 1+w.IntN(20), 30+w.IntN(20)
	kinds := [][4]string{
		{"swap", "yes", "no", "flag: true"},
		{"length", fmt.Sprint(b, " days"), fmt.Sprint(a, "d"), fmt.Sprintf("duration: [%dd, %dd]", a, b)},
		{"troops", "5k", fmt.Sprint(a), fmt.Sprintf("quantity: %d..5000", a)},
		{"guards", "[elm, ash]", "[fir]", "set: [elm, ash, fir]"},
		{"monitors", "UN", "joint patrols", "choice: [UN, joint patrols]"},
		{"host", "Geneva", "geneva", "choice: [Geneva, None]"},
		{"depth", "500m", "2 km", "choice: [500m, 2 km]"},
	}
	w.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
	buffer := [4]string{"buffer", fmt.Sprint(b, " km"), fmt.Sprint(a, "km"), fmt.Sprintf("quantity: %d..%d, unit: km", a, b)}
	var declared, first, second []string
	for _, k := range append(kinds[:w.IntN(len(kinds))], buffer) {
		first, second = append(first, k[0]+": "+k[1]), append(second, k[0]+": "+k[2])
		declared = append(declared, k[0]+": {"+k[3]+"}")
	}
	w.write("", "terms: {"+strings.Join(declared, ", ")+"}\n")
	w.both("plans: {truce: {terms: {%s}}, other: {based_on: truce}}\n", strings.Join(first, ", "))
	return strings.Join(second, ", ")
}

func writeTwoForms(seed uint64) *twoForms {
	w := &twoForms{Rand: rand.New(rand.NewPCG(seed, 95))}
	w.either("", "scenario: river-talks\n")
	w.either("name: The river\n", "title: The river\n")
	w.either("description: Invented.\n", "about: Invented.\n")
	w.both("capitals: [ash, birch, cedar, elm, fir]\n")
	w.procedure()
	amended := w.plans()
	w.both("script:\n  - {at: 0h, propose: truce, by: ash}\n  - {at: %dh, amend: truce, by: elm, ", 1+w.IntN(40))
	w.either("terms", "set")
	w.both(": {%s}}\n", amended)
	for range 3 + w.IntN(8) {
		verb := []string{"consent", "consent", "consent", "veto", "object", "abstain"}[w.IntN(6)]
		w.both("  - {at: %dh, %s: truce, by: %s, ", 1+w.IntN(150), verb, w.capital())
		w.either("reason: So be it}\n", "saying: So be it}\n")
	}
	w.write("expect: [{plan: truce, outcome: failed}]\n", "")
	return w
}

func playForm(t *testing.T, text string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("river talks.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	p, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return p.Play(s.Seed)
}

func TestShortFormGivesTheRecordOfTheLong(t *testing.T) {
	outcomes := map[terms.Outcome]int{}
	for seed := range depth.Cases(uint64(300)) {
		w := writeTwoForms(seed)
		short, long := playForm(t, w.short.String()), playForm(t, w.long.String())
		a, b := short.Scenario, long.Scenario
		sameWords := a.Title == b.Title && a.About == b.About && a.Script[1].Text == b.Script[1].Text
		if !sameWords || len(long.Record) < 3 || !reflect.DeepEqual(short.Record, long.Record) {
			t.Fatalf("seed %d: the forms differ:\n%s\n%s", seed, &w.short, &w.long)
		}
		outcome := long.Plans[0].Outcome
		outcomes[outcome]++
		if failed := outcome != terms.Adopted && outcome != terms.Open; short.Findings[0].Held != failed {
			t.Fatalf("seed %d: the plan is %s, but \"failed\" gives %v", seed, outcome, !failed)
		}
	}
	if len(outcomes) < depth.Floor(4) {
		t.Errorf("the scenarios have too few outcomes: %v", outcomes)
	}
}

func TestAnEditMeansTheSameInBothForms(t *testing.T) {
	for seed := range depth.Cases(uint64(300)) {
		w := writeTwoForms(seed)
		term, value := "buffer", "25"
		if w.sentences {
			term, value = "free-all-prisoners", "false"
		}
		const stage = "procedures talks stages 0 "
		edits := [][2]string{
			{"title", "Other"}, {"about", ""}, {"script 2 saying", "No"}, {"script 1 set " + term, value},
			{"plans truce terms " + term, value}, {"plans other terms " + term, value}, {"plans truce terms " + term, ""},
			{stage + "window", "9d"}, {stage + "silence", ""}, {stage + "rule", "{yes: 2}"},
			{stage + "rule", `{all: [{share: "> 50%", of: members}, {consent_of: [fir, elm]}]}`},
			{"terms " + term + " title", "Another"},
		}
		x := edits[w.IntN(len(edits))]
		change := edit.Edit{Path: strings.Fields(x[0]), Alone: true}
		if x[1] != "" {
			change.Values = []string{x[1]}
		}
		var texts [2]string
		var meant [2][]any
		for i, form := range []string{w.short.String(), w.long.String()} {
			var err error
			if texts[i], err = edit.Locate("-", edit.WithEarlierFormat([]byte(form))).Edited(change); err != nil {
				t.Fatalf("seed %d, %q: %v\n%s", seed, x, err, form)
			}
			r := playForm(t, texts[i])
			meant[i] = []any{r.Scenario.Title, r.Scenario.About, r.Scenario.Charter.Procedures, r.Plans}
			for _, step := range r.Scenario.Script {
				meant[i] = append(meant[i], step.Move)
			}
		}
		if !reflect.DeepEqual(meant[0], meant[1]) {
			t.Fatalf("seed %d, %q: the edited forms differ:\n%s\n%s", seed, x, texts[0], texts[1])
		}
		grown := slices.ContainsFunc([]string{"\nterms:", "procedures:", "stages:"}, func(key string) bool {
			return strings.Contains(texts[0], key) && !strings.Contains(w.short.String(), key)
		})
		if grown != (change.Path[0] == "terms") {
			t.Fatalf("seed %d, %q: the file has grown: %v\n%s", seed, x, grown, texts[0])
		}
	}
}
