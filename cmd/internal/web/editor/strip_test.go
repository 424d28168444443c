package editor_test

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var seedScenarios = strings.Fields(`coalition-of-the-willing lancaster-house minerals-and-backstop moscow-red-line
	one-month-truce oval-office-rift temporary-pause washington-august`)

type strip struct {
	Stretches []struct {
		From, To int
		Words    string
	}
	IsWhole, HasGaps bool
	Others           []string
}

func stripOf(t *testing.T, e *editor.Engine, name, text, plan string, g object, from, to int) (s strip) {
	t.Helper()
	answer, err := try(t, e, name, object{"text": text, "plan": plan, "gesture": g, "range": []int{from, to}})
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(encoded(t, answer), &s); err != nil {
		t.Fatal(err)
	}
	return s
}

// gripsOf lists the drags that the page offers for a plan.
func gripsOf(played object, plan string) (all []object) {
	for i, step := range played["steps"].([]any) {
		step := step.(object)
		locked := step["locked"].(object)
		switch {
		case locked["move"] != nil:
		case locked["end"] == nil:
			all = append(all, object{"do": "start", "step": i}, object{"do": "end", "step": i}, object{"do": "move", "step": i})
		case step["plan"] == plan:
			all = append(all, object{"do": "move", "step": i})
		}
	}
	run := played["film"].(object)["runs"].([]any)[0].(object)
	for _, d := range run["course"].(object)["deadlines"].([]any) {
		if d := d.(object); d["plan"] == plan && d["superseded"] == nil {
			opened := int(d["opened"].(float64) - run["start"].(float64))
			all = append(all, object{"do": "deadline", "plan": plan, "stage": d["stage"], "opened": opened})
		}
	}
	return all
}

// dropped writes a drop into the file, and plays that on Raft.
func dropped(t *testing.T, text, plan string, grip object, at int) string {
	t.Helper()
	g := faultfile.Gesture{At: terms.Duration(at)}
	opened, _ := grip["opened"].(int)
	g.Opened = terms.Duration(opened)
	_ = json.Unmarshal(encoded(t, grip), &g)
	file, _ := faultfile.Read(text)
	changed, err := faultfile.Steps{File: file, Places: edit.Locate("", []byte(text))}.Apply(g)
	if err != nil {
		return err.Error()
	}
	r, err := sim.PlayVariant(t.Context(), changed.Scenario, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range r.Plans {
		switch {
		case p.ID != plan:
		case p.Version == 0:
			return account.AbsenceIn(r.Timeline, plan).String()
		case p.Agreement == nil:
			return strings.Replace(string(p.Outcome), "open", "undecided", 1)
		default:
			return "adopted" + map[terms.Status]string{terms.Collapsed: ", then collapsed", terms.Awaiting: ", not in force"}[p.Agreement.Status]
		}
	}
	return ""
}

func TestRaftConfirmsTheStrip(t *testing.T) {
	if testing.Short() {
		t.Skip("it plays a thousand runs")
	}
	r, e := rand.New(rand.NewPCG(9, 8)), newEngine()
	files := []string{scenarios.Starter, library(t, "lost-veto"), ownFiles["block"], ownFiles["dates"], ownFiles["short"]}
	for _, id := range seedScenarios {
		files = append(files, library(t, id))
	}
	edges := 0
	for n := range depth.Cases(100) {
		text := files[n%len(files)]
		s := parsed(t, []byte(text))
		plan := pick(r, s.Plans...).ID
		grip := pick(r, gripsOf(ask(t, e, "play", object{"text": text}), plan)...)
		shown := stripOf(t, e, "strip-on-raft", text, plan, grip, 0, min(int(s.Horizon), 25*day))
		if !shown.IsWhole || len(shown.Stretches) == 0 {
			t.Fatalf("%s, %v: the strip is %+v", s.ID, grip, shown)
		}
		want := map[int]string{}
		for _, x := range shown.Stretches {
			want[x.From], want[x.To] = x.Words, x.Words
		}
		for range 5 {
			x := pick(r, shown.Stretches...)
			want[x.From+60*r.IntN((x.To-x.From)/60+1)] = x.Words
		}
		edges += len(shown.Stretches) - 1
		for at, words := range maps.All(want) {
			if got := dropped(t, text, plan, grip, at); got != words {
				t.Errorf("%s, %s, %v at %s: the strip says %s, and Raft %s\n%+v", s.ID, plan, grip, terms.Duration(at), words, got, shown)
			}
		}
	}
	if edges < depth.Floor(50) {
		t.Errorf("the strips have only %d edges", edges)
	}
}

func TestTheStripFlipsAtTheDeadline(t *testing.T) {
	end := object{"do": "end", "step": 2}
	s := stripOf(t, newEngine(), "strip", ownFiles["comments"], "truce", end, 2*day+60, 9*day)
	if len(s.Stretches) != 2 || !s.IsWhole || s.HasGaps {
		t.Fatalf("got %+v", s)
	}
	if a, b := s.Stretches[0], s.Stretches[1]; a.Words != "rejected" || a.To != 5*day || b.Words != "adopted" || b.From != 5*day+60 {
		t.Errorf("got %+v", s)
	}
	oneWay := strings.Replace(ownFiles["comments"], "isolate: south", "cut: {from: south, to: north}", 1)
	if s := stripOf(t, newEngine(), "strip", oneWay, "truce", end, 2*day+60, 9*day); s.IsWhole || len(s.Stretches) > 0 {
		t.Errorf("the model cannot play a one-way cut, but the strip is %+v", s)
	}
}

func TestTheStripNamesOtherPlansThatChange(t *testing.T) {
	const talks = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 1, propose: aid, by: everyone}
  - {at: day 1, propose: truce, by: [a, b]}
  - {at: day 2, isolate: c, for: 2d}
  - {at: day 3, consent: truce, by: c}
`
	for plan, want := range map[string]string{"aid": "truce", "truce": ""} {
		s := stripOf(t, newEngine(), "strip", talks, plan, object{"do": "end", "step": 2}, day+60, 9*day)
		if got := strings.Join(s.Others, " "); got != want || !s.IsWhole {
			t.Errorf("the strip of %s is %+v, want the other plans %q", plan, s, want)
		}
	}
}

func TestTheStripTriesSecondsIfTheScenarioUsesThem(t *testing.T) {
	const stream = `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 4s}
script:
  - {at: 0s, repeat: 3, every: 5s, propose: w, by: a}
  - {at: 2s, repeat: 3, every: 5s, consent: w, by: b}
  - {at: 6s, isolate: b, for: 6s}
`
	const from, to = 1, 15
	e := newEngine()
	for _, grip := range gripsOf(ask(t, e, "play", object{"text": stream}), "w-2") {
		if grip["do"] != "move" {
			continue
		}
		shown := stripOf(t, e, "strip-on-raft", stream, "w-2", grip, from, to)
		if !shown.IsWhole || shown.HasGaps || len(shown.Stretches) < 2 {
			t.Fatalf("%v: the strip is %+v", grip, shown)
		}
		for _, x := range shown.Stretches {
			for _, at := range []int{x.From, x.To} {
				if got := dropped(t, stream, "w-2", grip, at); got != x.Words {
					t.Errorf("%v at %ds: the strip says %s, and Raft %s", grip, at, x.Words, got)
				}
			}
		}
	}
}
