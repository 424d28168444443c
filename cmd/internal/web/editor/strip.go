package editor

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/editor/internal/strip"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
	replays "github.com/parley-sim/parley/sim/explain/replay"
)

// outcomes is the answer to "strip": how a plan ends for each position of a drag.
type outcomes struct {
	Stretches []stretch `json:"stretches"`
	IsWhole   bool      `json:"isWhole,omitempty"` // nothing more will be tried
	HasGaps   bool      `json:"hasGaps,omitempty"` // some positions have no known outcome

	Others []string `json:"others,omitempty"` // the ids of the other plans whose outcome depends on the position
}

// stretch has its times in seconds since the start.
type stretch struct {
	From int64 `json:"from"`
	To   int64 `json:"to"`
	fate
}

// fate is an outcome as the strip names it. An agreement that runs out as agreed has not failed.
type fate struct {
	Words string       `json:"words"`
	Sign  recap.Symbol `json:"sign"`
}

func fateOf(r *sim.Report, v *terms.PlanView) fate {
	switch a := v.Agreement; {
	case v.Version == 0:
		return fate{account.AbsenceIn(r.Timeline, v.ID).String(), recap.Open}
	case v.Outcome == terms.Open:
		return fate{"undecided", recap.Open}
	case a == nil:
		return fate{string(v.Outcome), recap.No}
	case a.Status == terms.Collapsed:
		return fate{"adopted, then collapsed", recap.No}
	case a.Status == terms.Awaiting:
		return fate{"adopted, not in force", recap.Open}
	}
	return fate{"adopted", recap.Yes}
}

// mostPositions ends the search where nearly each position has another outcome.
const mostPositions = 400

// strip answers the question "strip". Without Raft, it stops at the first position that the model cannot play.
func (e *Engine) strip(ctx context.Context, q *question, withRaft bool, progress func(any)) (*outcomes, error) {
	from, to := terms.Duration(q.Range[0]), terms.Duration(q.Range[1])
	switch {
	case q.lesson != nil:
		return nil, errKeptBack
	case q.Gesture == nil || q.s.Plan(q.Plan) == nil || from < 0 || to < from:
		return nil, errors.New(`invalid "strip" request: "plan", "gesture" or "range" is missing or invalid`)
	}
	turn := e.strips.Add(1)
	d, err := e.newDrops(ctx, q, withRaft)
	if err != nil {
		return nil, err
	}
	unit := finestUnit(q.s)
	from = (from + unit - 1) / unit * unit
	to = max(from, to-to%unit)
	search := strip.New[fate](from, to, unit, d.moments())
	for range mostPositions {
		at, more := search.Next()
		if !more {
			break
		}
		for e.gestures.Load() > 0 && ctx.Err() == nil {
			time.Sleep(5 * time.Millisecond)
		}
		if e.strips.Load() != turn {
			return nil, ErrStopped
		}
		outcome, err := d.fateAt(ctx, at)
		if errors.Is(err, sim.ErrNeedsRaft) {
			return d.outcomesOf(search, from, to, unit), nil
		} else if err != nil {
			return nil, err
		}
		search.Note(at, outcome)
		progress(d.outcomesOf(search, from, to, unit)) // in a browser, this also lets a gesture in
	}
	whole := d.outcomesOf(search, from, to, unit)
	whole.IsWhole = true
	return whole, nil
}

// finestUnit returns the smallest step of a drag. The page has the same rule in snap.js.
func finestUnit(s *model.Scenario) terms.Duration {
	if s.UsesSeconds {
		return 1 // second
	}
	return terms.Minute
}

func (d *drops) outcomesOf(search *strip.Search[fate], from, to, unit terms.Duration) *outcomes {
	o := &outcomes{Stretches: []stretch{}, Others: slices.Sorted(maps.Keys(d.others))}
	for _, s := range search.Stretches() {
		o.Stretches = append(o.Stretches, stretch{int64(s.From), int64(s.To), s.Outcome})
		o.HasGaps = o.HasGaps || s.From > from
		from = s.To + unit
	}
	o.HasGaps = o.HasGaps || from <= to
	return o
}

// drops plays one drag to its end at many positions.
type drops struct {
	steps    faultfile.Steps
	gesture  faultfile.Gesture
	plan     string
	base     *sim.Report
	player   *replays.Player
	withRaft bool

	first  map[string]fate // of each plan, at the first position that was played
	others map[string]bool // the other plans that have had another fate since
}

func (e *Engine) newDrops(ctx context.Context, q *question, withRaft bool) (*drops, error) {
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	onRaft := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		played, err := e.play(ctx, &question{Text: q.Text, s: s})
		if err != nil {
			return nil, err
		}
		return played.Report, nil
	}
	d := &drops{steps: q.steps(), gesture: q.gesture(), plan: q.Plan, base: run.Report, withRaft: withRaft}
	d.first, d.others = map[string]fate{}, map[string]bool{}
	d.player, err = replays.New(ctx, q.s, run.Report, replays.Options{Raft: onRaft, Brief: true})
	return d, err
}

// fateAt returns the zero fate where the drop would be refused.
func (d *drops) fateAt(ctx context.Context, at terms.Duration) (fate, error) {
	g := d.gesture
	g.At = at
	variant, refusal := d.steps.Dragged(g)
	if refusal != nil {
		return fate{}, nil
	}
	player := d.player
	if g.Do == faultfile.Deadline {
		var err error
		if player, err = player.Under(variant); err != nil {
			return fate{}, err
		}
	}
	play := player.Model
	if d.withRaft {
		play = player.Play
	}
	r, err := play(ctx, variant)
	if err != nil {
		return fate{}, err
	}
	return d.note(r), nil
}

// note returns the fate of the strip's plan in a run, and records which other plans have changed theirs.
func (d *drops) note(r *sim.Report) (own fate) {
	for i := range r.Plans {
		id, now := r.Plans[i].ID, fateOf(r, &r.Plans[i])
		switch first, isKnown := d.first[id]; {
		case id == d.plan:
			own = now
		case !isKnown:
			d.first[id] = now
		case now != first:
			d.others[id] = true
		}
	}
	return own
}

// moments returns the positions at which the dragged thing, or the end that it takes along, meets something else.
func (d *drops) moments() []terms.Duration {
	s := d.steps.Scenario
	var all []terms.Duration
	for i := range s.Script {
		if step := &s.Script[i]; step.At != nil {
			all = append(all, step.At.Min)
		}
	}
	for i := range d.base.Timeline {
		item := &d.base.Timeline[i]
		if item.Kind == sim.ItemFault || item.Move != nil {
			all = append(all, item.At.Sub(s.Start))
		}
		for _, e := range item.Events {
			all = append(all, e.Time.Sub(s.Start), e.Until.Sub(s.Start))
		}
	}
	own := slices.Clone(all)
	for _, length := range d.lengths() {
		for _, at := range own {
			all = append(all, at-length)
		}
	}
	return all
}

// lengths returns how long after the dragged step that ends which it begins: a fault, or a vote.
func (d *drops) lengths() (all []terms.Duration) {
	script, i := d.steps.Scenario.Script, d.gesture.Step
	if d.gesture.Do != faultfile.Move || i < 0 || i >= len(script) {
		return nil
	}
	if end := d.steps.EndOf(i); end.Comes {
		return []terms.Duration{(end.At - script[i].At.Least()).Whole()}
	}
	if m := script[i].Move; m != nil {
		for _, v := range d.steps.VotesOn(m.Plan) {
			all = append(all, v.Window.Nominal())
		}
	}
	return all
}
