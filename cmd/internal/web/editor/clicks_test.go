package editor_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const entangledHead = `format: 2
capitals:
  north: {policy: consent}
  south: {policy: {replies_in: 1h, red_lines: [{zone: wide}]}}
  isle: {}
terms: {zone: {choice: [thin, middle, wide]}, guards: {flag: true}}
procedure: {members: [north, south], rule: unanimous, window: 9d}
`

// entangled has files in which a careless draft would change a real plan.
var entangled = map[string]string{
	"replaces and rivals": entangledHead + `plans:
  old: {terms: {zone: thin}}
  new: {terms: {zone: wide}, replaces: old, rival_of: other}
  other: {terms: {zone: middle, guards: true}}
script: [{at: day 1, propose: old, by: isle}, {at: day 3, propose: new, by: isle}, {at: day 3, propose: other, by: isle}]
`,
	"waits for any veto": entangledHead + `plans: {truce: {terms: {zone: thin}}, later: {terms: {guards: true}}}
script: [{at: day 1, propose: truce, by: isle}, {when: {recorded: veto}, propose: later, by: isle}]
`,
	"waits for a later veto": entangledHead + `plans: {truce: {terms: {zone: thin}}, later: {terms: {zone: wide}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 3, propose: later, by: isle}
  - {when: {recorded: veto}, after: 1d, amend: later, set: {zone: middle}, by: isle}
`,
	"means its only plan": entangledHead + `plans: {truce: {terms: {zone: thin}}}
script: [{at: day 1, propose: truce, by: isle}, {when: {consented: north}, amend: truce, set: {guards: true}, by: isle}]
`,
	"obligations": entangledHead + `plans:
  truce:
    terms: {zone: thin}
    lasts: [30d, {step: leave, is: due}]
    steps:
      leave: {by: north, within: 3d}
      open: {by: [north, south], title: Open the road, requires: [leave, {plan: truce, is: in-force}], within: 2d}
script: [{at: day 1, propose: truce, by: isle}, {at: day 3, do: leave, by: north}]
`,
}

func testdata(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// history returns all that the parties are recorded to have said, and how their plans end.
func history(t *testing.T, s *model.Scenario) (facts []string) {
	t.Helper()
	isPrivate := func(id string) bool { return s.Plan(id) != nil && s.Plan(id).Working }
	for _, p := range s.Plans {
		if !p.Working {
			facts = append(facts, p.ID+string(encoded(t, p.Draft)))
		}
	}
	for _, step := range s.Script {
		if m := step.Move; m == nil || m.Verb != terms.VerbPropose || !isPrivate(m.Plan) {
			facts = append(facts, string(encoded(t, []any{step.At, step.After, step.By, step.Move, step.Fault})))
		}
	}
	s.Expect = nil
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range r.Plans {
		if isPrivate(v.ID) {
			continue
		}
		facts = append(facts, fmt.Sprintln(v.ID, v.Outcome, v.Version, v.DecidedAt))
		if v.Agreement != nil {
			facts = append(facts, fmt.Sprintln(v.ID, v.Agreement.Status))
		}
	}
	return facts
}

func valuesIn(lines []object) map[string]any {
	values := map[string]any{}
	for _, l := range lines {
		if l["now"] != "" {
			values[l["term"].(string)] = l["now"]
		}
	}
	return values
}

// randomValue returns a value of a row that can be clicked, or nil.
func randomValue(r *rand.Rand, line object) any {
	var values []any
	if rail, isRange := line["rail"].(object); isRange {
		values = []any{fmt.Sprintf("%.f", rail["max"])}
	}
	for _, chip := range objects(line["chips"]) {
		if chip["not"] == nil && chip["value"] != "" {
			values = append(values, chip["value"])
		}
	}
	if values = slices.DeleteFunc(values, func(v any) bool { return v == line["now"] }); len(values) == 0 {
		return nil
	}
	return pick(r, values...)
}

// Outside an exercise, a click on a value changes no proposed plan, no scripted move and no other plan's outcome.
func TestClicksChangeOnlyPrivateDrafts(t *testing.T) {
	files := map[string]string{"inferred": testdata(t, "inferred-terms.yaml"), "starter": scenarios.Starter}
	for name, text := range entangled {
		files[name] = text
	}
	for _, id := range append(depth.Sample(scenarios.All()), "one-month-truce") {
		files[id] = library(t, id)
	}
	for name, text := range files {
		t.Run(name, func(t *testing.T) {
			s := parsed(t, []byte(text))
			if len(s.Plans) == 0 || len(s.Parties) > 18 || s.Bargains() { // bargainers go on to amend the draft
				return
			}
			r, e, want := rand.New(rand.NewPCG(uint64(len(text)), 1)), newEngine(), history(t, s)
			for range 6 {
				text = clickAtRandom(t, r, e, text)
				if got := history(t, parsed(t, []byte(text))); !slices.Equal(got, want) {
					lost := slices.DeleteFunc(slices.Clone(want), func(fact string) bool { return slices.Contains(got, fact) })
					t.Fatalf("a click has changed the history, which had %v:\n%s", lost, text)
				}
			}
		})
	}
}

// clickAtRandom clicks a value in any version of any plan, checks the draft that opens, and returns the new file.
func clickAtRandom(t *testing.T, r *rand.Rand, e *editor.Engine, text string) string {
	t.Helper()
	before := parsed(t, []byte(text))
	base := pick(r, before.Plans...)
	versions := ask(t, e, "board", object{"text": text, "plan": base.ID})["versions"].([]any)
	version := r.IntN(len(versions))
	lines := objects(versions[version])
	if len(lines) == 0 {
		return text
	}
	line := pick(r, lines...)
	term, value := line["term"].(string), randomValue(r, line)
	if value == nil {
		return text
	}
	change := object{"plan": base.ID, "set": object{term: value}}
	if version < len(versions)-1 {
		change["version"] = version + 1
	}
	answer, err := try(t, e, "edit", object{"text": text, "change": change})
	if err != nil {
		t.Fatalf("%v: %v\n%s", change, err, text)
	}
	text = answer["text"].(string)
	after := parsed(t, []byte(text))
	draft := after.Plan(cmp.Or[any](answer["plan"], base.ID).(string))
	board, want := ask(t, e, "board", object{"text": text, "plan": draft.ID}), valuesIn(lines)
	if board["versions"] == nil {
		t.Fatalf("after %v, the file has the errors %v:\n%s", change, board["problems"], text)
	}
	want[term] = value
	got := valuesIn(linesOf(board))
	if change["version"] != nil { // a term that a later version drops has no row
		maps.DeleteFunc(got, func(term string, _ any) bool { return want[term] == nil })
	}
	if !draft.Working || !reflect.DeepEqual(got, want) {
		t.Fatalf("after %v, want a private draft with %v, got %v:\n%s", change, want, got, text)
	}
	if len(draft.Draft.Steps) != len(base.Draft.Steps) {
		t.Fatalf("after %v, the draft has other obligations:\n%s", change, text)
	}
	for _, old := range before.Charter.Terms {
		now := after.Charter.Term(old.ID)
		if now == nil || now.Kind != old.Kind || len(now.Options) < len(old.Options) || len(now.Durations) < len(old.Durations) {
			t.Fatalf("after %v, the term %v is %v:\n%s", change, old, now, text)
		}
	}
	for _, step := range after.Script {
		if m := step.Move; m != nil && m.Plan == draft.ID && m.Verb != terms.VerbPropose {
			t.Fatalf("after %v, the draft has the scripted move %s", change, step.Text)
		}
	}
	for _, claim := range list("Consent from", "Opposition from", "consent is scripted") {
		if told := fmt.Sprint(board["answer"], board["frames"]); strings.Contains(told, claim) {
			t.Fatalf("after %v, the draft claims a vote: %s", change, told)
		}
	}
	return text
}

func click(t *testing.T, e *editor.Engine, text, plan, term, value string) (after, shown string) {
	t.Helper()
	answer, err := try(t, e, "edit", object{"text": text, "change": object{"plan": plan, "set": object{term: value}}})
	if err != nil {
		t.Fatal(err)
	}
	return answer["text"].(string), cmp.Or[any](answer["plan"], plan).(string)
}

func TestAClickNeverReachesAPartysCopy(t *testing.T) {
	const talks = `format: 2
capitals: {north: {policy: {red_lines: [{zone: wide}]}}, south: {policy: {red_lines: [{zone: narrow}]}}}
terms: {zone: {choice: {narrow: 10 km, middle: 17 km, wide: 30 km}}}
plans: {truce: {title: Northern plan, terms: {zone: narrow}}}
script: [{at: day 1, propose: truce, by: north}, {at: day 2, object: truce, citing: zone, by: south}]
`
	for _, text := range list(talks, strings.Replace(talks, "{policy: {red_lines: [{zone: wide}]}}", "{}", 1)) {
		e := newEngine()
		text, _ = click(t, e, text, "truce", "zone", "middle")
		for _, reader := range list("north", "south") {
			briefing := fmt.Sprint(ask(t, e, "export", object{"text": text, "format": "md", "for": reader})["content"])
			wantParts(t, reader, strings.Join(strings.Fields(briefing), " "), "Northern plan", "!17 km")
		}
	}
}

func TestAClickTakesNoInferredValueAway(t *testing.T) {
	file := testdata(t, "inferred-terms.yaml")
	onlyInDraft := strings.NewReplacer("plans:\n", "plans:\n  idea: {working: true, terms: {buffer: 10 km}}\n", "amend: truce, set: {buffer: 10 km}",
		"propose: idea").Replace(file)
	for plan, text := range map[string]string{"truce": file, "idea": onlyInDraft} {
		e := newEngine()
		text, plan = click(t, e, text, plan, "buffer", "20 km")
		if chips := each(linesOf(ask(t, e, "board", object{"text": text, "plan": plan}))[0]["chips"], "value"); !strings.Contains(chips, "10 km") {
			t.Errorf("the choices are %s:\n%s", chips, text)
		}
	}
}

func TestADraftKeepsTheObligations(t *testing.T) {
	e := newEngine()
	text, plan := click(t, e, entangled["obligations"], "truce", "zone", "middle")
	draft := parsed(t, []byte(text)).Plan(plan).Draft
	leave, open := draft.Steps[0], draft.Steps[1]
	if open.Requires[0].Step != leave.ID || open.Requires[1].Plan != plan || draft.LongestOf[1].While.Step != leave.ID {
		t.Errorf("the draft waits for the plan that it was copied from:\n%s", text)
	}
	wantParts(t, "the obligations", fmt.Sprint(lastIn(ask(t, e, "board", object{"text": text, "plan": plan})["frames"])), "Open the road", "!-draft")
}

// amendingExercise returns a teacher's exercise that allows only one amendment.
func amendingExercise(t *testing.T) *exercises.Lesson {
	t.Helper()
	const start = "scenario: talks\ncapitals: {chair: {role: mediator}, east: {policy: {red_lines: [{quota: low}]}}, west: {policy: consent}}\n" +
		"terms: {quota: {choice: [low, high]}, boats: {flag: true}}\nprocedures: {talks: {stages: [{members: [east, west], rule: unanimous, window: 10d}]}}\n" +
		"plans: {deal: {terms: {quota: low, boats: true}}}\nscript:\n  - {at: 0h, propose: deal, by: chair}\n"
	own, err := exercises.Load("mine", fstest.MapFS{"brief.md": {Data: []byte("Amend it.")}, "notes.md": {}, "start/talks.yaml": {Data: []byte(start)},
		"solution/talks.yaml": {Data: []byte(start + "  - {at: 3d, amend: deal, set: {quota: high}, by: chair}\n")},
		"lesson.yaml": {Data: []byte(`{title: A quota, edit: talks.yaml, change: one amendment, parts: [script], steps: [{do: amend, by: chair, most: 1}],
			questions: [{id: n, ask: "How many accept?", answer: 1, points: 1, why: Only West.}], checks: [{id: a, text: Both accept, points: 1, expect: [{plan: deal, outcome: adopted}]}]}`)}})
	if err != nil {
		t.Fatal(err)
	}
	return own
}

// In an exercise, a click changes the student's own plan, and a click on the first value restores the file.
func TestClickingBackRestoresAnExercise(t *testing.T) {
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	all = slices.DeleteFunc(slices.Clone(all), func(l *exercises.Lesson) bool { return !depth.IsFull() && l.Number != 6 && l.Number != 9 })
	restored := 0
	for _, l := range append(all, amendingExercise(t)) {
		e, r, w := newEngine(), rand.New(rand.NewPCG(1, 1)), lesson.NewWork(l, time.Time{})
		if l.Number == 0 {
			w.Pack, _ = l.Pack()
		}
		for _, start := range list(string(l.Files[l.Edit]), "# mine\n"+string(l.Files[l.Edit])) {
			text, board := start, ask(t, e, "board", object{"text": start, "work": w})
			var back []object
			set := func(values object) bool {
				answer, err := try(t, e, "edit", object{"text": text, "work": w, "change": object{"plan": board["plan"], "set": values}})
				if err == nil {
					text = answer["text"].(string)
				}
				return err == nil
			}
			for _, line := range linesOf(board) {
				term, value := line["term"].(string), randomValue(r, line)
				if value != nil && line["now"] != "" && set(object{term: value}) {
					back = append(back, object{term: line["now"]})
				}
			}
			for _, values := range back {
				set(values)
				restored++
			}
			if text != start {
				t.Errorf("exercise %d: after the clicks %v, the file has the new lines %q", l.Number, back, linesOnlyIn(text, start))
			}
		}
	}
	if restored < 10 {
		t.Errorf("only %d values were clicked", restored)
	}
}

func TestACounterProposalStartsFromTheTermsOfItsTime(t *testing.T) {
	text := testdata(t, "inferred-terms.yaml") + "  - {at: day 5, say: Hello, by: north}\n  - {at: day 5, consent: truce, by: north}\n"
	text = strings.Replace(text, "north: {policy: consent}", "north: {}", 1)
	late := text + "  - {at: day 2, crash: isle, for: 2d}\n" // so the amendment is recorded on day 4
	add := func(key string, at any) object { return object{"do": "add", key: at} }
	for _, c := range []struct {
		text    string
		gesture object
		want    string
	}{
		{text, add("at", day), "20 km"},
		{text, add("at", 3*day), "10 km"},
		{text, add("typed", "day 4"), "10 km"},
		{late, add("at", 2*day+3600), "20 km"},
		{text, object{"do": "turn", "step": 3}, "10 km"},
		{strings.Replace(text, "[{buffer: 20 km}]", "[{monitors: UN}]", 1), object{"do": "turn", "step": 1}, "20 km"},
	} {
		c.gesture["verb"], c.gesture["plan"], c.gesture["nodes"] = "propose", "truce", list("south")
		answer := ask(t, newEngine(), "play", object{"text": c.text, "gesture": c.gesture})
		wantParts(t, fmt.Sprint(c.gesture), fmt.Sprint(answer["text"], answer["error"]), "Plan 2, terms: {buffer: "+c.want+", monitors: UN}")
	}
}
