package editor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// opensOnRun reports whether the run of a file says more than its board: it has faults, or no party has limits.
func opensOnRun(s *model.Scenario) bool {
	hasLimits := func(p model.Party) bool {
		return len(p.Scores) > 0 || p.Policy != nil && len(p.Policy.RedLines)+len(p.Policy.Needs) > 0
	}
	tellsStory := func(x model.Step) bool { return x.Move == nil || x.Move.Verb != terms.VerbPropose }
	return slices.ContainsFunc(s.Script, tellsStory) || !slices.ContainsFunc(s.Parties, hasLimits)
}

// faulted is the end of a scenario on nodes, beside its end without them.
type faulted struct {
	*recap.Conference
	report *sim.Report
	events []sim.Event
	direct *recap.Conference
}

// faulted plays a question's file both ways.
func (e *Engine) faulted(ctx context.Context, q *question) (*faulted, error) {
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	direct, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	end := after(q.s, run.Report)
	know(end, account.RunOf(q.s, run.Report))
	end.Wording.Book.End(run.Report.EndedAt)
	return &faulted{end, run.Report, run.Events, direct}, nil
}

// know tells a conference what the nodes did.
func know(c *recap.Conference, run *account.Run) {
	c.Run = run
	c.Wording.Book.Know(run)
}

// differs reports whether a plan ends otherwise on nodes.
func (f *faulted) differs(plan string) bool {
	a, _ := f.State.Plan(plan)
	b, _ := f.direct.State.Plan(plan)
	isAlike := a.Outcome == b.Outcome && a.Version == b.Version
	return !isAlike || a.Agreement != nil && a.Agreement.Status != b.Agreement.Status
}

// view returns a plan, also one whose proposal was never recorded.
func (f *faulted) view(plan string) *terms.PlanView {
	v, proposed := f.State.Plan(plan)
	if !proposed {
		v.ID, v.Outcome = plan, terms.Open
	}
	return &v
}

// hindered returns the cards of the parties that a fault kept from answering a plan as they meant to.
func (f *faulted) hindered(plan string) []recap.Party {
	return slices.DeleteFunc(f.Recorded(f.view(plan)).Parties, func(card recap.Party) bool { return card.Fault == "" })
}

// isPolitical reports whether the record is what the parties made of it, whatever the days.
func (f *faulted) isPolitical() bool {
	return !slices.ContainsFunc(f.direct.State.Plans(), func(v terms.PlanView) bool {
		return f.differs(v.ID) || len(f.hindered(v.ID)) > 0
	})
}

// verdict words the end of a plan that ends otherwise on nodes.
func (f *faulted) verdict(plan string) recap.Moment {
	v, m := f.view(plan), f.Standing(plan, true)
	told := f.Wording.Book.Plan(v)
	ending := f.Wording.EndingOf(told, wording.Circumstances{})
	faults, isUndecided := strings.Join(ending.Faults.Sentences(), " "), v.Outcome == terms.Open
	switch {
	case len(f.report.Voteless) > 0 && isUndecided:
		m.Headline, m.Badge, m.BadgeSymbol = "Too few voting nodes.", "UNKNOWN", recap.Open
		m.Reason = text.OneLine("There are not enough Raft voters to elect a leader. " + faults)
	case f.report.CannotCommit && isUndecided:
		m.Headline, m.Badge, m.BadgeSymbol = "The nodes cannot commit moves.", "UNKNOWN", recap.Open
		m.Reason = text.OneLine("A quorum is connected, but Raft is not " +
			"making progress. " + faults)
	case f.report.NoQuorum && isUndecided:
		m.Headline, m.Badge, m.BadgeSymbol, m.Reason = "Too few nodes are connected.", "UNKNOWN", recap.Open, repairs(f.Conference, f.events)
	case told.Cause != account.Parties, told.FailsOtherwise():
		m = f.Recorded(v)
	default:
		m.Headline = "With these nodes: " + m.Headline
	}
	return m
}

// markRecorded gives each party its answer as the page of the run has it, so that no fault is read as its will.
func (f *faulted) markRecorded(plan string, parties []recap.Party) {
	for _, card := range f.Recorded(f.view(plan)).Parties {
		if i := slices.IndexFunc(parties, func(p recap.Party) bool { return p.ID == card.ID }); i >= 0 {
			parties[i].Word, parties[i].Symbol = card.Word, card.Symbol
			parties[i].Detail, parties[i].Why = cmp.Or(card.Fault, card.Detail), ""
		}
	}
}

// board returns the board of a plan as the nodes recorded it. It has no answer at its top, which is about the
// parties alone.
func (f *faulted) board(ctx context.Context, q *question, plan string) (*board, error) {
	b, _ := newBoard(q.s, f.Conference, plan)
	plan = b.Plan
	b.Bargaining = bargainingOf(q.s, f.report, plan)
	if err := q.finish(ctx, b, f.direct); err != nil || plan == "" {
		return b, err
	}
	last := &b.Frames[len(b.Frames)-1]
	f.markRecorded(plan, last.Heads)
	if f.differs(plan) {
		m := f.verdict(plan)
		last.Headline, last.Reason = m.Headline, m.Reason
	}
	for i := range b.Tabs {
		if t := &b.Tabs[i]; f.Scenario.Plan(t.Plan) != nil && f.differs(t.Plan) {
			m := f.verdict(t.Plan)
			t.Badge, t.Symbol, t.Note = m.Badge, m.BadgeSymbol, ""
		}
	}
	return b, nil
}

// withFaults corrects a mark, which comes from a run without nodes. A ✓ stays only if the file's faults, played on
// nodes after the press, change nothing.
func (e *Engine) withFaults(ctx context.Context, q *question, plan string, m Mark) Mark {
	if !q.s.HasFaults() || m.Pass == nil || m.Forbidden {
		return m
	}
	if *m.Pass && e.survivesFaults(ctx, q, plan, m) {
		return m
	}
	if *m.Pass {
		m.Pass = nil
	}
	m.Says = "Without the faults: " + m.Says
	return m
}

// survivesFaults reports whether a press on the value of a mark is known to end alike with and without nodes.
func (e *Engine) survivesFaults(ctx context.Context, q *question, plan string, m Mark) bool {
	if e.player == nil || q.Typed { // a typed value makes another file than a press
		return false
	}
	pressed := *q
	if !m.InText {
		pressed.Change = &Change{Plan: plan, Term: m.Term, Value: m.Value}
		edited, err := e.answerEdit(ctx, &pressed, func(any) {})
		if err != nil {
			return false
		}
		pressed.Text, plan = edited["text"], cmp.Or(edited["plan"], plan)
		pressed.read(q.readings)
	}
	f, err := e.faulted(ctx, &pressed)
	return err == nil && !f.differs(plan)
}

// run answers the question "run": it plays a scenario on nodes, and compares its end with the end without them.
func (e *Engine) run(ctx context.Context, q *question) (*Run, error) {
	if q.paper {
		q = q.unbargained()
	}
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	r := &Run{Film: e.film(run)}
	f, err := e.faulted(ctx, q)
	if err != nil {
		return nil, err
	}
	if f.Plan = f.direct.Plan; q.s.Plan(q.Plan) != nil {
		f.Plan = q.Plan
	}
	if !f.differs(f.Plan) {
		return r, nil
	}
	r.Moments = moments(f.Conference, q.s)
	last, m := &r.Moments[len(r.Moments)-1], f.verdict(f.Plan)
	last.Headline, last.Badge, last.BadgeSymbol, last.Reason = m.Headline, m.Badge, m.BadgeSymbol, m.Reason
	f.markRecorded(f.Plan, last.Parties)
	r.Board, err = f.board(ctx, q, f.Plan)
	return r, err
}

// repairs says what to repair, so that a majority of the machines is connected again.
func repairs(c *recap.Conference, events []sim.Event) string {
	last := map[string]sim.EventKind{}
	for _, e := range events {
		switch e.Kind {
		case sim.EventUp, sim.EventDown, sim.EventPaused, sim.EventResumed:
			last[e.Capital] = e.Kind
		}
	}
	charter := &c.Scenario.Charter
	votersAfter := func(kind sim.EventKind) []string {
		return capitalsThat(charter, func(id string) bool { return last[id] == kind && charter.Capital(id).VotesInRaft() })
	}
	repair := "Restore enough links to form a quorum."
	switch down, paused := votersAfter(sim.EventDown), votersAfter(sim.EventPaused); {
	case len(down) > 0 && len(paused) > 0:
		repair = "Restart or resume enough of these nodes: " + c.Wording.List(slices.Concat(down, paused)) + "."
	case len(down) > 0:
		repair = "Restart enough of these nodes: " + c.Wording.List(down) + "."
	case len(paused) > 0:
		repair = "Resume enough of these nodes: " + c.Wording.List(paused) + "."
	}
	return "Moves cannot be committed without a quorum. " + repair
}
