package page

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const threeCapitals = `scenario: talks
capitals: [east, west, host]
procedures: {talks: {stages: [{members: [east, west], rule: unanimous, window: 3d}]}}
plans: {deal: {title: The deal}}
script:
`

// eventfulTalks returns talks with faults, withdrawals, and a plan that is proposed again.
func eventfulTalks(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	text := threeCapitals
	add := func(hour int, step string) { text += fmt.Sprintf("  - {at: %dh, %s}\n", hour, step) }
	for round := range 3 {
		start := 120 * round
		add(start, "propose: deal, by: host")
		for _, party := range []string{"east", "west"} {
			add(start+6*r.IntN(12), pick("consent", "consent", "object")+": deal, by: "+party)
		}
		if r.IntN(4) == 0 {
			add(start+6*r.IntN(8), "withdraw: deal, by: host")
		}
		who := pick("east", "west")
		fault := pick("crash: "+who, "crash: host", "isolate: "+who, "cut: {from: "+who+", to: host}", "partition: [[east, host], [west]]")
		at := start + 6*r.IntN(10)
		if r.IntN(2) == 0 {
			add(at, fmt.Sprintf("%s, for: %dh", fault, 6+6*r.IntN(9)))
		} else if add(at, fault); strings.HasPrefix(fault, "crash") {
			add(at+6+6*r.IntN(9), "restart: everything")
		} else {
			add(at+6+6*r.IntN(9), "heal: everything")
		}
	}
	return text
}

// TestCourseAgreesWithTheRun compares the spans and marks with the JSON of the run, its trace and its script.
func TestCourseAgreesWithTheRun(t *testing.T) {
	runs := depth.Cases(200)
	if testing.Short() {
		runs = 12
	}
	for seed := range uint64(runs) {
		text := eventfulTalks(seed)
		run := play(t, "talks.yaml", []byte(text))
		f := filmOf(run)
		got, want := factsOfCourse(&f), slices.Concat(factsOfJSON(t, run), factsOfTrace(run), factsOfScript(run))
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Fatalf("seed %d:\n%s\nthe timeline has\n%s\nthe run has\n%s", seed, text, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
}

func factsOfCourse(f *filmRun) (all []string) {
	for _, s := range f.Course.Spans {
		end := s.To
		if s.Open {
			end = 0
		}
		switch {
		case s.Plan != "":
			all = append(all, fmt.Sprint(strings.Replace(s.Kind, spanInForce, "adopted", 1), " from ", s.From, " to ", end))
		case s.Kind == spanLeader:
			all = append(all, fmt.Sprint(f.Capitals[s.Lanes[0]].ID, " leads from ", s.From, " to ", end))
		case s.Step != nil:
			broken := "links"
			if s.Kind == "crash" {
				broken = f.Capitals[s.Lanes[0]].ID
			}
			all = append(all, fmt.Sprint(s.Kind, " at ", s.From), fmt.Sprint(broken, " broken from ", s.From, " to ", end),
				fmt.Sprint(s.Kind, " of line ", s.Step.Line, " from ", s.From, " to ", s.To, " by line ", cmp.Or(s.EndStep, s.Step).Line))
		}
	}
	for _, m := range f.Course.Marks {
		if m.Kind == markMove || m.Kind == markWaiting {
			all = append(all, fmt.Sprint(m.Verb, " of ", f.Capitals[m.Lane].ID, " in step ", m.Step.Index, " at ", m.At))
		}
	}
	return all
}

// factsOfJSON reads the states of the plan, and the faults, from what run --json prints.
func factsOfJSON(t *testing.T, run *Run) (all []string) {
	t.Helper()
	var printed struct {
		Timeline []struct {
			At     terms.Instant
			Fault  *struct{ Kind model.FaultKind }
			Events []struct {
				Kind   terms.EventKind
				Detail string
				At     terms.Instant
			}
		}
	}
	b, err := json.Marshal(report.JSON([]report.Run{*run.forReport()}))
	if err := errors.Join(err, json.Unmarshal(b, &printed)); err != nil {
		t.Fatal(err)
	}
	state := ""
	for _, item := range printed.Timeline {
		if item.Fault != nil && !item.Fault.Kind.Repairs() {
			all = append(all, fmt.Sprint(item.Fault.Kind, " at ", float64(item.At)))
		}
		for _, e := range item.Events {
			if e.Kind != terms.EventStageOpened && e.Kind != terms.EventDecided {
				continue
			}
			if state != "" {
				all = append(all, fmt.Sprint(state, " to ", float64(e.At)))
			}
			if state = fmt.Sprint("open from ", float64(e.At)); e.Kind == terms.EventDecided {
				state = fmt.Sprint(e.Detail, " from ", float64(e.At))
			}
		}
	}
	return append(all, state+" to 0")
}

// factsOfTrace says from when to when a node has led, a node was down, or links were cut. 0 is no end.
func factsOfTrace(run *Run) (all []string) {
	now, since, cut := run.Scenario.Start, map[string]terms.Instant{}, map[[2]string]bool{}
	note := func(fact string, holds bool) {
		if from, held := since[fact]; holds && !held {
			since[fact] = now
		} else if held && !holds {
			all = append(all, fmt.Sprint(fact, " from ", float64(from), " to ", float64(now)))
			delete(since, fact)
		}
	}
	for _, e := range run.Events {
		switch e.Kind {
		case sim.EventTime:
			now = e.Time
		case sim.EventRole:
			note(e.Capital+" leads", e.Role == "Leader")
		case sim.EventUp, sim.EventDown:
			note(e.Capital+" leads", false)
			note(e.Capital+" broken", e.Kind == sim.EventDown)
		case sim.EventLine:
			cut[[2]string{e.From, e.To}] = e.Line != nil && e.Line.Cut
			note("links broken", slices.Contains(slices.Collect(maps.Values(cut)), true))
		}
	}
	for fact, from := range since {
		all = append(all, fmt.Sprint(fact, " from ", float64(from), " to 0"))
	}
	return all
}

// factsOfScript says which step makes each move, and which begin and end each fault.
func factsOfScript(run *Run) (all []string) {
	s := run.Scenario
	for i, step := range s.Script {
		at, last := s.Start.Add(step.At.Min), step
		if step.Move != nil {
			all = append(all, fmt.Sprint(step.Move.Verb, " of ", step.By[0], " in step ", i, " at ", float64(at)))
		}
		if step.Fault == nil || step.Fault.Kind.Repairs() {
			continue
		}
		var end terms.Instant
		if step.For != nil {
			end = at.Add(*step.For)
		} else {
			last = s.Script[i+1]
			end = s.Start.Add(last.At.Min)
		}
		all = append(all, fmt.Sprint(step.Fault.Kind, " of line ", step.Pos.Line, " from ", float64(at), " to ", float64(end), " by line ", last.Pos.Line))
	}
	return all
}

func TestEachSpanSaysWhatItIs(t *testing.T) {
	f := filmOf(play(t, "talks.yaml", []byte(threeCapitals+`  - {at: 0h, propose: deal, by: host}
  - {at: 1d, withdraw: deal, by: host}
  - {at: 2d, cut: {from: west, to: east}, for: 1d}
  - {at: 4d, wipe: west, for: 1d}
  - {at: 6d, propose: deal, by: host}
  - {at: 7d, consent: deal, by: [east, west]}
`)))
	var got []string
	for _, s := range f.Course.Spans {
		if s.Kind != spanLeader {
			got = append(got, fmt.Sprint((s.From-f.StartsAt)/86400, " ", s.Words[0], " ", s.Arrows))
		}
	}
	want := []string{"0 open []", "1 withdrawn []", "6 reopened []", "7 adopted, in force []",
		"2 one-way cut link: West → East [[1 0]]", "4 crashed, disk lost []"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestNodesWithNewDisksStayStalledWithoutALeader(t *testing.T) {
	for wiped, want := range map[string]int{"east": 0, "[east, west]": 3} {
		script := "  - {at: 0h, propose: deal, by: host}\n  - {at: 1d, wipe: " + wiped + ", for: 1h}\n"
		f := filmOf(play(t, "talks.yaml", []byte(threeCapitals+script)))
		stalled := slices.DeleteFunc(f.Course.Spans, func(s span) bool { return s.Kind != spanStalled || !s.Open })
		if len(stalled) != want {
			t.Errorf("%s: %d nodes are stalled at the end, want %d", wiped, len(stalled), want)
		}
		if got := f.Ending.Trouble.Headline; !strings.HasPrefix(got, "Day 2. ") {
			t.Errorf("%s: the headline lacks its day: %s", wiped, got)
		}
	}
}

func TestATimeWithoutALeaderIsShownAlthoughOneFollows(t *testing.T) {
	f := filmOf(play(t, "talks.yaml", []byte(threeCapitals+`
  - {at: 1d, crash: east, for: 3d}
  - {at: 1d, wipe: west, for: 1d}
machines: {settle_within: 10s}
`)))
	var got []string
	for _, s := range f.Course.Spans {
		if slices.Contains(s.Words, "no leader") {
			got = append(got, fmt.Sprint(s.Lanes, terms.Duration(s.From-f.StartsAt), terms.Duration(s.To-f.StartsAt)))
		}
	}
	if want := []string{"[1] 2d 4d", "[2] 2d 4d"}; !slices.Equal(got, want) {
		t.Errorf("the times without a leader are %q, want %q", got, want)
	}
}
