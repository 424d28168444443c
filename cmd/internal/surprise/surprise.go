// Package surprise finds what the rules did in a run that the author of its file hardly meant: a veto
// that did not count, and a vote that never ends.
package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// Kind says what happened.
type Kind int

// The kinds of surprise.
const (
	NoPower  Kind = iota // a member vetoed, but the rule gives it no veto
	Outrun               // the others passed the vote before a veto that came inside the window
	NoWindow             // the plan stays open, since nothing ends its vote
)

// Surprise is about one vote on a plan.
type Surprise struct {
	Kind      Kind
	Plan      string
	Procedure *terms.Procedure
	Stage     int
	Expected  bool // the file expects just this

	Capitals []string // whose vetoes did not count
	Step     int      // the index of these vetoes in the script

	Window terms.Duration // for NoWindow: one in which all moves of the vote are in time
}

// vote is a stage of a plan, from one opening on.
type vote struct {
	opened terms.Event
	passed *terms.Event
}

// Find returns the surprises of a run.
func Find(s *scenarios.Scenario, r *sim.Report) []Surprise {
	f := &finder{scenario: s, report: r, votes: map[string][]*vote{}, lastMove: map[string]terms.Instant{}}
	for i := range r.Timeline {
		item := &r.Timeline[i]
		for _, e := range item.Events {
			f.follow(e)
		}
		if item.Kind == sim.ItemMove {
			f.lastMove[item.Move.Plan] = item.At
			f.checkNo(item.Move)
		}
	}
	for i := range r.Plans {
		f.checkOpen(&r.Plans[i])
	}
	return f.found
}

type finder struct {
	scenario *scenarios.Scenario
	report   *sim.Report
	votes    map[string][]*vote       // by plan
	lastMove map[string]terms.Instant // by plan
	found    []Surprise
}

func (f *finder) follow(e terms.Event) {
	votes := f.votes[e.Plan]
	switch {
	case e.Kind == terms.EventStageOpened:
		f.votes[e.Plan] = append(votes, &vote{opened: e})
	case e.Kind == terms.EventStagePassed && len(votes) > 0:
		votes[len(votes)-1].passed = &e
	}
}

// lastVoteOf returns the latest vote on a move's plan in which its capital was asked, or nil.
func (f *finder) lastVoteOf(m *sim.Played) *vote {
	for _, v := range slices.Backward(f.votes[m.Plan]) {
		if slices.Contains(v.opened.Capitals, m.Capital) {
			return v
		}
	}
	return nil
}

// checkNo looks at a veto or an objection of the script.
func (f *finder) checkNo(m *sim.Played) {
	isNo := m.Verb == terms.VerbVeto || m.Verb == terms.VerbObject && m.Step == "" && m.Incident == ""
	if !isNo || m.Policy {
		return
	}
	v := f.lastVoteOf(m)
	if v == nil || v.opened.Until != 0 && m.First > v.opened.Until {
		return
	}
	plan := &f.report.Plans[slices.IndexFunc(f.report.Plans, func(p terms.PlanView) bool { return p.ID == m.Plan })]
	x := f.about(plan, v.opened.Stage)
	x.Expected = f.expectsRefusal(m)
	x.Step = slices.IndexFunc(f.scenario.Script, func(s scenarios.Step) bool { return s.Pos == m.Pos })
	ballot, err := f.scenario.Charter.StageBallot(x.Procedure, x.Stage, plan.Terms)
	if err != nil || x.Step < 0 {
		return
	}
	voter := slices.IndexFunc(ballot.Voters(), func(v terms.Voter) bool { return v.ID == m.Capital })
	hasPower := voter >= 0 && ballot.Vetoes(voter)
	decidesEarly := v.passed != nil && v.passed.Detail == string(terms.ClosedWon)
	switch {
	case !hasPower && m.Verb == terms.VerbVeto && (m.Code != "" || decidesEarly):
		x.Kind = NoPower
	case hasPower && decidesEarly && v.wasNotAwaited(m):
		x.Kind = Outrun
		x.Expected = x.Expected || f.expectsOutcome(m.Plan, terms.Adopted)
	default:
		return
	}
	f.add(x, m.Capital)
}

// wasNotAwaited reports whether a vote passed without a capital's answer, before that was made. An
// answer that was made earlier was kept out by a fault, which the report tells.
func (v *vote) wasNotAwaited(m *sim.Played) bool {
	return slices.Contains(v.passed.Tally.Absent, m.Capital) && m.First >= v.passed.Time
}

// add gives all capitals of one step one surprise.
func (f *finder) add(x Surprise, capital string) {
	i := slices.IndexFunc(f.found, func(y Surprise) bool {
		return y.Kind == x.Kind && y.Step == x.Step && y.Stage == x.Stage && y.Expected == x.Expected
	})
	if i < 0 {
		i = len(f.found)
		f.found = append(f.found, x)
	}
	f.found[i].Capitals = append(f.found[i].Capitals, capital)
}

// checkOpen looks at a plan at the end of the run. Without a quorum, a window would not end its vote either.
func (f *finder) checkOpen(p *terms.PlanView) {
	votes := f.votes[p.ID]
	if p.Outcome != terms.Open || len(votes) == 0 || p.Closes != 0 || f.report.NoQuorum {
		return
	}
	days := max(0, f.lastMove[p.ID].Sub(votes[0].opened.Time))/terms.Day + 1
	x := f.about(p, p.Stage)
	x.Kind, x.Window = NoWindow, days*terms.Day
	x.Expected = f.expectsOutcome(p.ID, terms.Open)
	f.found = append(f.found, x)
}

// about returns a surprise that says only which vote it is about.
func (f *finder) about(p *terms.PlanView, stage string) Surprise {
	x := Surprise{Plan: p.ID, Procedure: f.scenario.Charter.Procedure(p.Procedure)}
	x.Stage = slices.IndexFunc(x.Procedure.Stages, func(s terms.Stage) bool { return s.Name == stage })
	return x
}

func (f *finder) expectsOutcome(plan string, outcome terms.Outcome) bool {
	return slices.ContainsFunc(f.scenario.Expect, func(e scenarios.Expectation) bool {
		return e.Plan == plan && e.Outcome == outcome && !e.Not && (e.At == nil || outcome != terms.Open)
	})
}

func (f *finder) expectsRefusal(m *sim.Played) bool {
	return slices.ContainsFunc(f.scenario.Expect, func(e scenarios.Expectation) bool {
		isOwn := len(e.By) == 0 || slices.Contains(e.By, m.Capital)
		return e.Refused == m.Verb && !e.Not && isOwn && (e.Plan == "" || e.Plan == m.Plan)
	})
}
