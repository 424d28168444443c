package sim_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const raceCount = 200

// drawRaces adds to a drawn story a capital with a policy, moves with "settle: false", and faults before, between
// and after the moves of one time. Each fault ends, and only Hill's node can be wiped.
func drawRaces(seed int) string {
	const form = `format: 2
seed: %d
horizon: 30d
capitals: [lake, north, south, isle, {hill: {policy: {replies_in: %s}}}]
procedure: {%s}
plans: {truce: {terms: {buffer: 20 km, zone: 20 km}, lasts: 10d}}
script:
%s`
	r := rand.New(rand.NewPCG(uint64(seed), 14))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	s := drawStory(seed)
	var steps []string
	for step := range strings.Lines(s.steps) {
		steps = append(steps, strings.TrimSuffix(step, "}\n")+pick("", ", settle: false")+"}\n")
	}
	for range 1 + r.IntN(4) {
		fault := pick("crash: ", "isolate: ") + pick("leader", "leader", "north", "south", "isle", "hill")
		fault = pick(fault, fault, fault, fault, "wipe: hill", "crash: [lake, north, isle]")
		length := pick("1min", "12h", "1d", "3d") + pick("", "", ", settle: false")
		step := fmt.Sprintf("  - {at: %dh, %s, for: %s}\n", 12*r.IntN(8), fault, length)
		steps = slices.Insert(steps, r.IntN(len(steps)+1), step)
	}
	procedure := strings.ReplaceAll(s.procedure, "south, isle]", "south, isle, hill]")
	return fmt.Sprintf(form, seed+1, pick("12h", "1h..2d"), procedure, strings.Join(steps, ""))
}

// drawExpectations returns expectations at the times of a story's steps, between them, and after the last event.
func drawExpectations(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 15))
	claims := []string{
		"plan: truce, is: open", "plan: truce, version: 2, node: south", "recorded: veto", "leader: lake", "elections: 1",
	}
	text := "expect:\n  - {at: 29d, plan: truce, is: open}\n"
	for range 8 {
		text += fmt.Sprintf("  - {at: %dh, %s}\n", 6*r.IntN(30), claims[r.IntN(len(claims))])
	}
	return text
}

func TestAnExpectationChangesNothingInTheRun(t *testing.T) {
	for _, seed := range depth.Seeds(raceCount) {
		file := drawRaces(seed) + drawExpectations(seed)
		want, got := playText(t, drawRaces(seed)), playText(t, file)
		if got.RecordHash != want.RecordHash || got.TraceHash != want.TraceHash {
			t.Fatalf("story %d: the expectations change the record or Raft's messages\n%s", seed, file)
		}
		rest := func(r *sim.Report) []any { return []any{r.EndedAt, r.RaftTime, r.Raft, r.Plans, r.Waits, r.Unheard} }
		if !reflect.DeepEqual(rest(got), rest(want)) {
			t.Fatalf("story %d: got %+v, but without expectations %+v\n%s", seed, rest(got), rest(want), file)
		}
	}
}

// surelyHasQuorum reports whether a capital's node and a majority are free of faults after all steps of a time.
// It reads only the faults that were played. A node that was wiped never counts towards the majority.
func surelyHasQuorum(r *sim.Report, capital string, at terms.Instant) bool {
	missing := map[string]bool{}
	for _, it := range r.Timeline {
		if it.Kind != sim.ItemFault || it.Failed != "" || it.At > at {
			continue
		}
		script := r.Scenario.Script
		step := script[slices.IndexFunc(script, func(s model.Step) bool { return s.Pos == it.Pos })]
		if it.Fault.Kind != step.Fault.Kind { // its repair
			continue
		}
		isActive := at < it.At.Add(*step.For)
		if isActive && slices.Contains(it.Fault.Capitals, capital) {
			return false
		}
		for _, id := range it.Fault.Capitals {
			if isActive || it.Fault.Kind == model.FaultWipe {
				missing[id] = true
			}
		}
	}
	return 2*len(missing) < len(r.Scenario.Charter.Capitals)
}

func TestAMoveWithAQuorumIsRecordedAtItsOwnTime(t *testing.T) {
	scripted, chosen := 0, 0
	for _, seed := range depth.Seeds(raceCount) {
		file := drawRaces(seed)
		r := playText(t, file)
		if !r.ChecksHeld() {
			t.Fatalf("story %d: %+v\n%s", seed, r.Checks, file)
		}
		for _, it := range r.Timeline {
			m := it.Move
			if m == nil || m.Unreleased {
				continue
			}
			own := cmp.Or(m.Released, m.Fate.Due)
			if !surelyHasQuorum(r, m.Capital, own) {
				continue
			}
			if m.Policy {
				chosen++
			} else {
				scripted++
			}
			if !m.Fate.HasEnded() || m.Fate.Ended != own || it.CommittedAt != 0 {
				t.Fatalf("story %d: %s by %s in line %d has the fate %+v\n%s", seed, m.Verb, m.Capital, m.Pos.Line, m.Fate, file)
			}
		}
	}
	if scripted < depth.Cases(raceCount) || chosen < depth.Floor(raceCount/4) {
		t.Errorf("only %d moves of scripts and %d of policies had a quorum", scripted, chosen)
	}
}

func TestAnExpectationDoesNotChooseTheNextLeader(t *testing.T) {
	const form = `format: 2
seed: %d
capitals: [a, b, c, d, e]
procedure: {members: [a, b], rule: unanimous, window: 8d}
plans: {truce: {terms: {line: river}}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, isolate: e, for: 2d}
  - {at: day 2, say: hello, by: e}
  - {at: day 5, crash: leader}
  - {at: day 6, crash: leader}
  - {at: day 7, consent: truce, by: b}
`
	for seed := 1; seed <= 8; seed++ {
		file := fmt.Sprintf(form, seed)
		want := playText(t, file).Plans[0].Outcome
		if got := playText(t, file+"expect: [{at: day 3, plan: truce, is: open}]").Plans[0].Outcome; got != want {
			t.Errorf("seed %d: the plan is %s, but %s without the expectation", seed, got, want)
		}
	}
}

func TestAnExpectationSeesAllOfItsOwnTimeAndNothingLater(t *testing.T) {
	r := playText(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d, silence: consent}
plans: {truce: {lasts: 50d}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 24h, consent: truce, by: south, settle: false}
expect:
  - {at: 60d, plan: truce, agreement: expired} # it lengthens the horizon
  - {at: 120h, plan: truce, outcome: adopted}
  - {at: 119h, plan: truce, is: open}
  - {at: 24h, recorded: consent, by: south}
  - {at: 23h, recorded: consent, by: south, not: true}
  - {at: 0h, recorded: propose}
`)
	for _, f := range r.Findings {
		if !f.Held {
			t.Errorf("line %d: %s", f.Pos.Line, f.Found)
		}
	}
}
