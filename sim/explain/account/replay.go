package account

import (
	"cmp"
	"context"
	"errors"
	"math/bits"
	"runtime"
	"slices"
	"sync"
	"weak"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

const mostFaults = 8 // of more, none is singled out: there are too many groups

// mostReplayedMoves limits the groups of faults that real Raft plays for one run, by the sum of the moves in all replays.
// It allows every group in a run of 11 moves, and 10 replays of 300. It is no time, so that every computer finds the same.
const mostReplayedMoves = 3000

var errTooCostly = errors.New("too many replays on real Raft")

// faultSet has a bit for each step of [Run.faultSteps].
type faultSet uint

// replays is what has been played for one report, and what that has shown.
type replays struct {
	sync.Mutex
	faultless *sim.Report
	player    *replay.Player
	without   map[faultSet]*sim.Report
	culprits  map[string]culprits // by plan
	replayed  int                 // see mostReplayedMoves
}

// replaysByReport lets all outputs of a run share its replays. An entry goes with its report.
var replaysByReport sync.Map

func replaysOf(r *sim.Report) *replays {
	key := weak.Make(r)
	none := &replays{without: map[faultSet]*sim.Report{}, culprits: map[string]culprits{}}
	all, known := replaysByReport.LoadOrStore(key, none)
	if !known {
		runtime.AddCleanup(r, func(key weak.Pointer[sim.Report]) { replaysByReport.Delete(key) }, key)
	}
	return all.(*replays)
}

// Prepare plays all replays that the accounts of a run need; raft can be nil. Otherwise the first account
// plays them, and nothing can stop it. If a replay fails, the account singles out no fault.
func Prepare(ctx context.Context, report *sim.Report, raft replay.Raft) error {
	r := RunOf(report.Scenario, report)
	faultless, err := r.playFaultless(ctx, raft)
	for i := range report.Plans {
		final := &report.Plans[i]
		if ideal := planIn(faultless, final.ID); ideal != nil && Compare(final, ideal) != Unchanged {
			_, failed := r.culpritsOf(ctx, raft, final)
			err = cmp.Or(err, failed)
		}
	}
	return err
}

// Faultless returns the same run without its faults. It is nil if the run had none, or if only
// another run with programs could show it.
func (r *Run) Faultless() *sim.Report {
	faultless, _ := r.playFaultless(context.Background(), nil) // see Prepare
	return faultless
}

// FaultlessIfShorter returns the run of the file with its faults deleted, if they have prolonged it. Otherwise it
// returns nil: [Run.Faultless] lasts as long as the run itself.
func (r *Run) FaultlessIfShorter() *sim.Report {
	if r.Faultless() == nil {
		return nil
	}
	shorter, _ := replay.FaultlessIfShorter(context.Background(), cmp.Or(r.report.Scenario, r.scenario), r.report)
	return shorter
}

func (r *Run) playFaultless(ctx context.Context, raft replay.Raft) (*sim.Report, error) {
	if !r.faulted || r.report.On == "" || !r.scenario.HasFaults() || len(sim.Programs(r.scenario)) > 0 {
		return nil, nil
	}
	known := r.replays()
	known.Lock()
	defer known.Unlock()
	if known.faultless != nil {
		return known.faultless, nil
	}
	// It has the expectations of the report, since all its readers share it.
	faultless, err := replay.Faultless(ctx, cmp.Or(r.report.Scenario, r.scenario), r.report)
	if err != nil {
		return nil, err
	}
	if err := (replayer{known, r, raft}).level(ctx, faultless); err != nil {
		return nil, err
	}
	known.faultless = faultless
	return faultless, nil
}

// replayer plays variants of a run. Its replays are locked.
type replayer struct {
	*replays
	run  *Run
	raft replay.Raft
}

func (p replayer) play(ctx context.Context, variant *model.Scenario) (_ *sim.Report, err error) {
	if p.player == nil {
		p.player, err = replay.New(ctx, p.run.scenario, p.run.report, replay.Options{Raft: p.raft})
		if err != nil {
			return nil, err
		}
	}
	variant.Expect = nil
	return p.player.Play(ctx, variant)
}

// level removes the differences that a replay shows only because it ends later than the run. If the run, given as
// much time, would bring a plan as far as the replay does, the replay gets the state that the plan has in the run.
func (p replayer) level(ctx context.Context, other *sim.Report) error {
	own := p.run.report
	longer := replay.Lasting(p.run.scenario, other)
	if longer.Horizon <= own.Horizon() || own.On == string(sim.Cluster) {
		return nil
	}
	playLonger := sync.OnceValues(func() (*sim.Report, error) { return p.play(ctx, longer) })
	for i := range other.Plans {
		theirs := &other.Plans[i]
		ours := planIn(own, theirs.ID)
		if ours == nil || Compare(ours, theirs) == Unchanged {
			continue
		}
		later, err := playLonger()
		if err != nil {
			return err
		}
		if Compare(planIn(later, theirs.ID), theirs) == Unchanged {
			*theirs = *ours
		}
	}
	return nil
}

// faultSteps returns the places of the steps whose faults were played.
func (r *Run) faultSteps() (all []model.Position) {
	for _, f := range r.Failures() {
		if !slices.Contains(all, f.Pos) {
			all = append(all, f.Pos)
		}
	}
	return all
}

// culprits is what replays show about the faults that have changed the fate of a plan.
type culprits struct {
	steps   []model.Position // none if they cannot be singled out
	share   Share
	without []*sim.Report // the runs that show it
}

// culpritsOf singles out the faults of a run, which must be known to have changed the fate of a plan.
// With an error, it singles out none.
func (r *Run) culpritsOf(ctx context.Context, raft replay.Raft, final *terms.PlanView) (culprits, error) {
	steps := r.faultSteps()
	unknown := culprits{without: []*sim.Report{r.Faultless()}}
	canReplay := !r.noReplays && r.report.On != string(sim.Cluster) && !slices.Contains(steps, model.Position{})
	if len(steps) == 0 || len(steps) > mostFaults || len(steps) > 1 && !canReplay {
		return unknown, nil
	}
	known := r.replays()
	known.Lock()
	defer known.Unlock()
	if c, has := known.culprits[final.ID]; has {
		return c, nil
	}
	s := &search{replayer: replayer{known, r, raft}, steps: steps, final: final}
	c, err := s.find(ctx)
	if err != nil || c.steps == nil {
		c = unknown
	}
	if ctx.Err() == nil {
		known.culprits[final.ID] = c
	}
	if errors.Is(err, errTooCostly) {
		return c, nil
	}
	return c, err
}

// search looks for the culprits of one plan.
type search struct {
	replayer
	steps []model.Position
	final *terms.PlanView
}

func (s *search) all() faultSet { return 1<<len(s.steps) - 1 }

func (s *search) stepsOf(set faultSet) (steps []model.Position) {
	for i, pos := range s.steps {
		if set&(1<<i) != 0 {
			steps = append(steps, pos)
		}
	}
	return steps
}

// find plays the run without each fault and, if none matters alone, without ever larger groups.
func (s *search) find(ctx context.Context) (c culprits, err error) {
	for size := 1; c.steps == nil && size <= len(s.steps); size++ {
		for set := faultSet(1); set <= s.all(); set++ {
			if bits.OnesCount(uint(set)) != size {
				continue
			}
			matters, err := s.matters(ctx, set)
			if err != nil {
				return c, err
			}
			if !matters {
				continue
			}
			c.steps, c.without = append(c.steps, s.stepsOf(set)...), append(c.without, s.without[set])
			if size > 1 {
				c.share, err = s.shareOf(ctx, set)
				return c, err
			}
		}
	}
	if len(c.steps) > 1 {
		c.share = AllNeeded
	}
	return c, nil
}

// shareOf plays each fault of a group, of which none is needed, as the only one.
func (s *search) shareOf(ctx context.Context, group faultSet) (Share, error) {
	for one := faultSet(1); one <= group; one <<= 1 {
		if group&one == 0 {
			continue
		}
		others := s.all() &^ one
		if _, err := s.matters(ctx, others); err != nil {
			return NoneNeeded, err
		}
		if Compare(s.final, planIn(s.without[others], s.final.ID)) != Unchanged { // also a lesser difference refutes "enough"
			return NoneNeeded, nil
		}
	}
	return EachEnough, nil
}

// matters reports whether the plan has another fate without some faults. A lesser difference than that
// from the run without any fault does not count, since it cannot explain what the account tells.
func (s *search) matters(ctx context.Context, set faultSet) (_ bool, err error) {
	if s.without[set] == nil {
		if s.without[set], err = s.playWithout(ctx, set); err != nil {
			return false, err
		}
	}
	other := planIn(s.without[set], s.final.ID)
	told := depthOf(s.final, planIn(s.faultless, s.final.ID))
	return other != nil && depthOf(s.final, other) >= told, nil
}

func (s *search) playWithout(ctx context.Context, set faultSet) (*sim.Report, error) {
	if set == s.all() {
		return s.faultless, nil
	}
	if isGroup := bits.OnesCount(uint(set)) > 1; isGroup && s.replayed >= mostReplayedMoves {
		return nil, errTooCostly
	}
	variant, leftOut := replay.Lasting(s.run.scenario, s.run.report), s.stepsOf(set)
	variant.Script = replay.Without(variant.Script, func(x model.Step) bool {
		return x.Fault != nil && slices.Contains(leftOut, x.Pos)
	})
	other, err := s.play(ctx, variant)
	if err != nil {
		return nil, err
	}
	if other.On == string(sim.Virtual) {
		s.replayed += len(other.Record)
	}
	if err := s.level(ctx, other); err != nil {
		return nil, err
	}
	return other, nil
}
