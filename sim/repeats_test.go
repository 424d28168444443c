package sim_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// repeatedStep is a step of a test file. Its times are in seconds.
type repeatedStep struct {
	keys          string // "#" stands for the place of the round's number in the name of a plan
	at, spread    int    // a spread makes the time a range
	rounds, every int    // 0 rounds: the step does not repeat
}

func (s repeatedStep) time(round int) string {
	at := s.at + round*s.every
	if s.spread == 0 {
		return fmt.Sprintf("%ds", at)
	}
	return fmt.Sprintf("%ds..%ds", at, at+s.spread)
}

// repeatedFile writes one scenario in two ways, without the parser's help.
type repeatedFile struct {
	top      string
	template string // the definition of the plan "aid" under "plans"; "" if its proposal defines it
	steps    []repeatedStep
	expect   string
}

func (f repeatedFile) repeated() string {
	text := f.top
	if f.template != "" {
		text += "plans:\n  aid: " + f.template + "\n"
	}
	text += "script:\n"
	for _, s := range f.steps {
		text += fmt.Sprintf("  - {at: %s, %s", s.time(0), strings.ReplaceAll(s.keys, "#", ""))
		if s.rounds > 0 {
			text += fmt.Sprintf(", repeat: %d, every: %ds", s.rounds, s.every)
		}
		text += "}\n"
	}
	return text + f.expect
}

func (f repeatedFile) writtenOut() string {
	text := f.top
	if f.template != "" {
		text += "plans:\n"
		for round := range f.steps[0].rounds {
			text += fmt.Sprintf("  aid-%d: %s\n", round+1, f.template)
		}
	}
	text += "script:\n"
	for _, s := range f.steps {
		for round := range max(1, s.rounds) {
			text += fmt.Sprintf("  - {at: %s, %s}\n", s.time(round), strings.ReplaceAll(s.keys, "#", fmt.Sprint("-", round+1)))
		}
	}
	return text + f.expect
}

// soak is a hundred proposals under twenty crashes.
var soak = repeatedFile{
	top: "format: 2\ncapitals: [a, b, c]\n",
	steps: []repeatedStep{
		{keys: "propose: aid#, by: everyone", rounds: 100, every: 1},
		{keys: "crash: leader, for: 2s", spread: 4, rounds: 20, every: 5},
	},
	expect: "expect: [{plan: aid, outcome: adopted, node: everyone}, {logs: equal}]\n",
}

// drawRepeats returns two streams of plans with random moves and faults. The first step proposes "aid".
func drawRepeats(r *rand.Rand) repeatedFile {
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	f := repeatedFile{
		top: fmt.Sprintf("format: 2\nseed: %d\ncapitals: [a, b, c]\nmachines: {settle_within: 5s}\nprocedure: {rule: %s, window: %s}\n",
			r.IntN(1000), pick("majority", "unanimous"), pick("20s", "1h")),
		expect: "expect: [{plan: aid, outcome: adopted}, {plan: truce, version: 1}]\n",
	}
	proposal := "propose: aid#, terms: {tons: 5}, by: a"
	if r.IntN(2) == 0 {
		f.template, proposal = "{terms: {tons: 5}, lasts: 1h}", "propose: aid#, by: a"
	}
	plans := 2 + r.IntN(4)
	add := func(keys string, rounds int) {
		s := repeatedStep{keys: keys, at: r.IntN(3 + 2*len(f.steps)), rounds: rounds, every: 3 + r.IntN(6)}
		if r.IntN(3) == 0 {
			s.spread = 1 + r.IntN(8)
		}
		f.steps = append(f.steps, s)
	}
	add(proposal, plans)
	add("propose: truce#, terms: {line: river}, by: [b, c]", plans)
	for range 3 + r.IntN(3) {
		move := pick("consent: aid#, by: [b, c]", "consent: truce#, by: a", "object: aid#, by: c", "withdraw: aid#, by: a",
			"amend: aid#, set: {tons: 7}, by: b", "amend: truce#, set: {line: hill}, by: a", "say: aid, by: b",
			"report: shelling, of: truce#, against: a, by: b", "consent: aid-2, by: everyone")
		fault := pick("crash: leader, for: 2s", "crash: b, for: 4s", "isolate: c, for: 3s", "cut: [a, b], for: 2s", "timeout: c")
		switch r.IntN(5) {
		case 0:
			add(pick("consent: aid-1, by: b", fault), 0)
		case 1, 2:
			add(fault, 1+r.IntN(3))
		default:
			add(move, 1+r.IntN(plans))
		}
	}
	return f
}

// drawEdit returns an edit of one round, or of its plan.
func drawEdit(r *rand.Rand, s *model.Scenario) edit.Edit {
	step := r.IntN(len(s.Script))
	path := []string{"script", strconv.Itoa(step)}
	switch r.IntN(4) {
	case 0:
		return edit.Edit{Path: path}
	case 1:
		return edit.Edit{Path: append(path, "at"), Values: []string{fmt.Sprintf("%ds", r.IntN(30))}}
	case 2:
		return edit.Edit{Path: path, Values: []string{"{at: 9s, crash: a, for: 3s}"}, Before: true}
	}
	return edit.Edit{Path: []string{"plans", "aid-2", "terms", "tons"}, Values: []string{"9"}}
}

// A range under "at" draws by the index of its step, which is the same in both files. So are the times.
func TestRepeatedStepsHaveTheRecordOfTheirRoundsWrittenOut(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(100)) {
		r := rand.New(rand.NewPCG(seed, 0))
		f := drawRepeats(r)
		short, long := f.repeated(), f.writtenOut()
		wantSameRun(t, short, long)

		change := drawEdit(r, parseText(t, long))
		edited := func(text string) string {
			now, err := edit.Locate("", []byte(text)).Edited(change)
			if err != nil {
				t.Fatalf("%+v: %v\n%s", change, err, text)
			}
			return now
		}
		wantSameRun(t, edited(short), edited(long))
	}
}

func wantSameRun(t *testing.T, short, long string) {
	t.Helper()
	got, want := playText(t, short), playText(t, long)
	if !reflect.DeepEqual(got.Record, want.Record) || got.RecordHash != want.RecordHash {
		t.Fatalf("the record of\n%s\ndiffers from that of\n%s", short, long)
	}
	if !reflect.DeepEqual(verdictsOf(got), verdictsOf(want)) {
		t.Fatalf("got %q, want %q in\n%s", verdictsOf(got), verdictsOf(want), short)
	}
}

func verdictsOf(r *sim.Report) (all []string) {
	for _, f := range r.Findings {
		all = append(all, fmt.Sprint(f.Text, ": ", f.Held, ", ", f.Found))
	}
	return all
}

func TestAnExpectationAboutAStreamFailsIfOnlyItsLastPlanDoes(t *testing.T) {
	const file = `capitals: [a, b, c]
script:
  - {at: 0s, propose: aid, by: everyone, repeat: 5, every: 1s}
  - {at: 3s, crash: c}
expect: [{plan: aid, outcome: adopted}, {plan: aid-4, outcome: adopted}]
`
	if all := playText(t, file).Findings; all[0].Held || !all[1].Held {
		t.Errorf("only the first expectation must fail: %+v", all)
	}
}
