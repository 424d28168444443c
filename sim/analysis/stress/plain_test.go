package stress_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const (
	mayBeShorter = "Not tried, or tried only in part: "
	mayBeMore    = "The search for other faults used up its budget."
)

// firstFault returns the sentence that a text begins with, or "" if it has no finding.
func firstFault(r *stress.Result) string {
	lines := strings.Split(shortText(r), "\n")
	isHeading := func(line string) bool {
		return strings.HasPrefix(line, "Shortest fault found") || strings.HasPrefix(line, "The outcome of")
	}
	if i := slices.IndexFunc(lines, isHeading); i >= 0 {
		return lines[i] + " " + lines[i+1]
	}
	return ""
}

func TestThePlainSearchBeginsWithTheSameFaultOrSaysWhatItLeft(t *testing.T) {
	finished := 0
	for _, seed := range depth.Seeds(100) {
		file := edit.WithEarlierFormat([]byte([]func(int) string{smallScenario, troubledScenario}[seed%2](seed)))
		o := stress.Options{Seed: 1, Play: quickly, NoFiles: true}
		want := firstFault(must(stress.Test(t.Context(), file, o)))
		o.Plain = true
		for _, o := range []stress.Options{o, stress.WithBudget(o, 300<<(seed%6))} {
			r := must(stress.Test(t.Context(), file, o))
			if strings.Contains(shortText(r), mayBeShorter) {
				continue
			}
			if finished++; firstFault(r) != want {
				t.Errorf("seed %d: got %q, want %q\n%s", seed, firstFault(r), want, file)
			}
		}
	}
	if finished < depth.Cases(100) {
		t.Errorf("only %d searches were finished", finished)
	}
}

func TestThePlainSearchBeginsWithTheSameFaultInTheLibrary(t *testing.T) {
	ids := scenarios.All()
	if !depth.IsFull() { // the full search of some others takes minutes
		ids = depth.Share(t, []string{"march-truce", "lost-veto", "three-rounds", "pre-vote", "syria-2016"})
	}
	for _, id := range ids {
		t.Run(id, func(t *testing.T) {
			_, file, _ := scenarios.Open(id)
			o := stress.Options{Seed: must(scenarios.Parse(id, file)).Seed, Play: onRaft, NoFiles: true}
			full := must(stress.Test(t.Context(), file, o))
			o.Plain = true
			plain := must(stress.Test(t.Context(), file, o))
			if full.Unfinished() != "" { // a stream, whose full search need not reach the shortest fault
				if plain.Shortest() == nil || plain.Unfinished() == "" && plain.Shortest().For > full.Shortest().For {
					t.Errorf("the full search begins with %q, but the plain one says:\n%s", firstFault(full), shortText(plain))
				}
			} else if got, want := firstFault(plain), firstFault(full); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

// markingRaft returns a player that counts its runs, and marks their reports.
func markingRaft(runs *atomic.Int64) stress.Player {
	return func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		runs.Add(1)
		r, err := quickly(ctx, s)
		if err == nil {
			r.On = "the test's Raft"
		}
		return r, err
	}
}

func TestRaftConfirmsWhatIsPrintedAndNothingElse(t *testing.T) {
	_, file, _ := scenarios.Open("belfast-1998")
	var runs atomic.Int64
	o := stress.Options{Seed: 1, Play: markingRaft(&runs), NoFiles: true}
	full := must(stress.Test(t.Context(), file, o))
	runs.Store(0)
	o.Plain = true
	r := must(stress.Test(t.Context(), file, o))
	want := strings.Replace(shortText(full), fmt.Sprintf("the %d findings", len(full.Findings)), "all findings", 1)
	if got := shortText(r); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	const printed, others = 6, 2 // the file as written, and the printed command
	if len(r.Findings) != printed || runs.Load() != printed+others {
		t.Errorf("got %d findings from %d runs on Raft, want %d from %d", len(r.Findings), runs.Load(), printed, printed+others)
	}
	for _, f := range r.Findings {
		if stress.RunOf(f).On != "the test's Raft" {
			t.Errorf("Raft has not played: %s", r.Sentence(f))
		}
	}
}

// On this Raft, no fault of Moscow alone does harm, although the model says so.
func TestWhatRaftRefutesIsNotPrinted(t *testing.T) {
	play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		spared := *s
		spared.Script = slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool {
			return x.Fault != nil && (slices.Contains(x.Fault.Capitals, "moscow") || x.Fault.Sides != nil)
		})
		return quickly(ctx, &spared)
	}
	file := edit.WithEarlierFormat([]byte(talks + waiting))
	o := stress.Options{Seed: 1, Play: play, NoFiles: true}
	want := firstFault(must(stress.Test(t.Context(), file, o)))
	o.Plain = true
	r := must(stress.Test(t.Context(), file, o))
	if firstFault(r) != want || !strings.Contains(want, "Kyiv's node is down") || strings.Contains(shortText(r), "Moscow down") {
		t.Errorf("want %q, and no fault of Moscow:\n%s", want, shortText(r))
	}
}

func TestThePlainSearchCountsRunsOnRaftByTheirCost(t *testing.T) {
	const needsRaft = "  - {at: 1h, slow: [london, moscow], by: 250ms, for: 1h}\n"
	search := func(messages uint64, cores int) (string, int) {
		runs := 0
		play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
			runs++
			steady := *s
			steady.Script = slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool { return x.Fault != nil && x.Fault.Kind == model.FaultSlow })
			r, err := quickly(ctx, &steady)
			if err == nil && runs > 1 {
				r.Raft.Messages = messages
			}
			return r, err
		}
		o := stress.OnCores(stress.Options{Seed: 1, Play: play, Plain: true, NoFiles: true}, cores)
		return shortText(must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(talks+needsRaft+waiting)), o))), runs
	}
	_, many := search(0, 1)
	text, few := search(50_000, 1)
	if 3*few > many {
		t.Errorf("got %d costly runs, and %d cheap ones", few, many)
	}
	wantText(t, text, "Shortest fault found", mayBeShorter)
	if other, _ := search(50_000, 8); other != text {
		t.Errorf("on one core:\n%s\non eight:\n%s", text, other)
	}
}

func TestThePlainSearchSaysThatThereMayBeOtherFaults(t *testing.T) {
	_, file, _ := scenarios.Open("belfast-1998")
	got := shortText(must(stress.Test(t.Context(), file, stress.WithBudgetForOthers(stress.Options{Seed: 1, Play: quickly, Plain: true, NoFiles: true}, 1))))
	if wantText(t, got, "Shortest fault found", mayBeMore); strings.Contains(got, mayBeShorter) {
		t.Errorf("the search for the shortest fault was finished:\n%s", got)
	}
}
