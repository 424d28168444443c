package page

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/every"
)

// TestEveryKindOfFault finds the kinds in the source of package scenarios, and plays the first example of
// each in the reference. So a new kind fails here until it has an effect, and all that a user meets knows it.
func TestEveryKindOfFault(t *testing.T) {
	reference := readSource(t, "docs/scenarios/faults.md")
	for _, kind := range every.FaultKind(t, "../../../../scenarios/model") {
		t.Run(string(kind), func(t *testing.T) {
			name := "step." + string(kind)
			if !bytes.Contains(scenarios.Schema(), []byte(`"`+name+`": {`)) || !bytes.Contains(scenarios.Schema(), []byte(`"#/$defs/`+name+`"`)) {
				t.Errorf("schema.json does not define %s, or does not list it among the steps", name)
			}
			example := regexp.MustCompile("\\| `(- \\{at: day \\d+, " + string(kind) + ": .*\\})` \\|").FindStringSubmatch(reference)
			if example == nil {
				t.Fatal("no table of faults.md has an example of it")
			}
			run := playStep(t, kind, example[1])
			last := len(run.Scenario.Script) - 1
			fault := run.Scenario.Script[last].Fault
			if fault == nil || fault.Kind != kind || len(fault.Capitals)+len(fault.Links)+len(fault.Sides) == 0 && !kind.Repairs() {
				t.Fatalf("the parser reads %s as %+v", example[1], fault)
			}
			film := filmOf(run)
			if run.Scenario.Script[last].IsFault() {
				checkFaultHasEffect(t, run, playStep(t, kind, idleStep))
				checkFaultHasWords(t, &film, run.Scenario, fault)
				checkFaultHasRow(t, run)
			} else if !slices.ContainsFunc(film.Steps, func(x filmStep) bool { return x.Kind == string(kind) && x.Text != "" }) {
				t.Errorf("the report has no words for it: %+v", film.Steps)
			}
			if !isDrawn(film.Course, last) {
				t.Errorf("the timeline has no span or mark for it, and none that it ends: %+v", film.Course)
			}
		})
	}
}

// readSource reads a file of the repository.
func readSource(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile("../../../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// idleStep heals a link that works, so it changes nothing.
const idleStep = "- {at: day 2, heal: [lake, isle]}"

// playStep plays a step as the last of a script for a kind of fault. North leads, because the examples name its links,
// and only a leader's links carry messages. A statement on each day makes sure that they do.
func playStep(t *testing.T, kind model.FaultKind, step string) *Run {
	t.Helper()
	script := []string{"- {at: 0h, chair: north}"}
	for day := 1; day <= 5; day++ {
		script = append(script, fmt.Sprintf("- {at: day %d, say: Hello, by: hill}", day))
	}
	switch { // a repair needs something to end
	case kind == model.FaultResume:
		script = append(script, "- {at: 1h, pause: north}")
	case kind == model.FaultRestart:
		script = append(script, "- {at: 1h, crash: north}")
	case kind.Repairs():
		script = append(script, "- {at: 1h, hold: [north, south]}")
	}
	const head = "scenario: every\nhorizon: 5d\ncapitals: [hill, north, south, lake, isle]\nscript:\n"
	return play(t, "every.yaml", []byte(head+strings.Join(append(script, step), "\n")))
}

// checkFaultHasEffect compares a run with one that has an idle step in place of the fault.
func checkFaultHasEffect(t *testing.T, run, idle *Run) {
	t.Helper()
	if symptoms := symptomsOf(run); maps.Equal(symptoms, symptomsOf(idle)) {
		t.Errorf("it does nothing to messages or nodes that symptomsOf knows: with it and without it, the run has %v", symptoms)
	}
}

// symptomsOf counts what nodes did, and notes what befell messages. It ignores what the runner says of a fault, and
// the number and times of messages, which any step can change.
func symptomsOf(run *Run) map[string]int {
	symptoms := map[string]int{}
	for _, e := range run.Events {
		switch e.Kind {
		case sim.EventUp, sim.EventDown, sim.EventPaused, sim.EventResumed, sim.EventCampaign:
			symptoms[e.Capital+": "+string(e.Kind)]++
		}
	}
	type identity struct {
		from, to string
		kind     network.Kind
		answer   bool
		number   uint64
	}
	const longestDelay = 50 * time.Millisecond // a link that works needs a few milliseconds
	sent := map[identity]time.Duration{}
	for _, m := range run.Messages {
		id := identity{m.From, m.To, m.Kind, m.Answer, m.Number}
		switch {
		case m.Event == network.Sent:
			sent[id] = m.At
		case m.Event != network.Delivered:
			symptoms[m.From+" to "+m.To+": "+m.Event.String()] = 1
		case m.At-sent[id] > longestDelay:
			symptoms[m.From+" to "+m.To+": late"] = 1
		}
	}
	return symptoms
}

// TestAnIdleStepHasNoSymptoms makes sure that a fault cannot pass TestEveryKindOfFault just by being a step.
func TestAnIdleStepHasNoSymptoms(t *testing.T) {
	want := symptomsOf(playStep(t, model.FaultSlow, ""))
	for _, step := range []string{idleStep, "- {at: day 2, slow: [north, south], by: 1ms}"} {
		if got := symptomsOf(playStep(t, model.FaultSlow, step)); !maps.Equal(got, want) {
			t.Errorf("%s: the run has %v, want %v", step, got, want)
		}
	}
}

// TestEveryLinkFaultHasASign follows each fault of a link from its event to the table of signs in the page's script.
func TestEveryLinkFaultHasASign(t *testing.T) {
	signs := readSource(t, "cmd/internal/web/shared/signs.js")
	for name, faults := range every.LinkFault(t) {
		var out happenings
		event := sim.Event{Kind: sim.EventLine, From: "a", To: "b", Line: &faults}
		newMachines([]filmCapital{{ID: "a"}, {ID: "b"}}, nil, nil).take(&event, &out)
		line, err := json.Marshal(out.Lines[0])
		if err != nil {
			t.Fatal(err)
		}
		key := regexp.MustCompile(`"to":1,"(\w+)":`).FindSubmatch(line)
		if key == nil {
			t.Errorf("%s: the page gets the link as %s: add the fault to filmLine and machines.take", name, line)
		} else if !strings.Contains(signs, "\n  "+string(key[1])+": {") && !strings.Contains(signs, string(key[1])+" = 0") { // or it is part of another sign
			t.Errorf("%s: SIGNS in signs.js has no entry %q", name, key[1])
		}
	}
}

// checkFaultHasWords checks the words of a fault as an event, and as a cause.
func checkFaultHasWords(t *testing.T, film *filmRun, s *model.Scenario, f *model.Fault) {
	t.Helper()
	isTold := func(x filmStep) bool {
		return x.Kind == string(sim.ItemFault) && x.Verb == string(f.Kind) && regexp.MustCompile(`^\pL`).MatchString(x.Text)
	}
	if !slices.ContainsFunc(film.Steps, isTold) {
		t.Errorf("the report has no words for it: %+v", film.Steps)
	}
	if f.Kind.Repairs() {
		return
	}
	if noun := wording.WordsIn(s).Failures([]*account.Failure{{Fault: f}}); len(strings.Fields(noun)) < 2 {
		t.Errorf("as a cause, it is called %q", noun)
	}
}

// isDrawn reports whether a step of the script begins or ends a labelled span, or has a mark.
func isDrawn(c *course, index int) bool {
	is := func(step *scriptStep) bool { return step != nil && step.Index == index }
	hasSpan := slices.ContainsFunc(c.Spans, func(s span) bool {
		hasLabel := len(s.Words) > 0 && regexp.MustCompile(`^\pL{2}`).MatchString(s.Words[0])
		return (is(s.Step) || is(s.EndStep)) && hasLabel && (s.Open || s.To > s.From)
	})
	return hasSpan || slices.ContainsFunc(c.Marks, func(m mark) bool { return m.Kind == markFault && is(m.Step) })
}

// checkFaultHasRow checks that each row of a fault or repair says more than whom it strikes.
func checkFaultHasRow(t *testing.T, run *Run) {
	t.Helper()
	var out strings.Builder
	if err := report.Text(&out, &report.Run{Scenario: run.Scenario, Report: run.Report}, report.Options{}); err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?:fault|repair): (.*)`).FindAllStringSubmatch(out.String(), -1)
	if len(rows) == 0 {
		t.Errorf("the report has no row for it:\n%s", &out)
	}
	targets := regexp.MustCompile(`[A-Z]\w+('s)?|\b(nodes?|and|from|to|by)\b|\d\S*|\PL`)
	for _, row := range rows {
		if targets.ReplaceAllString(row[1], "") == "" {
			t.Errorf("the row %q does not say what happens: add words to package wording", row[0])
		}
	}
}
