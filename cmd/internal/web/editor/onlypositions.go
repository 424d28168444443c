package editor

import (
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
)

// hasOnlyPositions reports whether a file is only a table of positions, as a sheet gives it: papers
// are proposed at once, and nothing in it is about time or machines.
func hasOnlyPositions(s *model.Scenario, end *recap.Conference) bool {
	timed := func(p model.Party) bool {
		return p.Policy != nil && (p.Policy.RepliesIn.Max > 0 || p.Policy.Concession != nil || p.Policy.Bargains)
	}
	later := func(x model.Step) bool { return x.When != nil || x.At == nil || x.At.Max > 0 }
	lasts := func(p model.Plan) bool { return len(p.Draft.Steps)+len(p.Draft.Lifetimes()) > 0 }
	signed := func(v terms.PlanView) bool { return v.Agreement != nil && !end.Book.IsSimulated(&v) }
	return len(s.Plans) > 0 && len(s.Expect) == 0 && s.Dating == model.DayNumbers && briefing.IsTableOfPositions(s) &&
		!slices.ContainsFunc(s.Parties, timed) && !slices.ContainsFunc(s.Script, later) && !slices.ContainsFunc(s.Plans, lasts) &&
		!slices.ContainsFunc(end.State.Plans(), signed)
}

// showPositions takes from a board what means nothing for a table of positions.
//
// Such a file has no timing, so the page shows no dates and no playback controls.
func (b *board) showPositions(s *model.Scenario, talks *briefing.Talks) {
	b.Positions = true
	if !slices.ContainsFunc(s.Parties, func(p model.Party) bool { return len(p.Scores) > 0 }) {
		b.Bargaining.Possible = false // without points, bargainers can only find what the answer has
	}
	for i, t := range b.Tabs {
		if talks.IsUnfounded(t.Plan) {
			b.Tabs[i].Badge, b.Tabs[i].Symbol = "UNCONFIRMED", recap.Unsure
		}
	}
	for i := range b.Frames {
		if f := &b.Frames[i]; f.State != nil { // the days of a simulated agreement
			f.State, f.Reason = nil, ""
			if talks.IsUnfounded(b.Plan) {
				f.Headline = "There is not enough information to tell whether the plan would be adopted."
			}
		}
	}
}

// hideVerdictOnStartingText takes from a board what the parties make of a text that nobody wrote.
func (b *board) hideVerdictOnStartingText(talks *briefing.Talks) {
	for i, t := range b.Tabs {
		if talks.IsUnwritten(t.Plan) {
			b.Tabs[i].Badge, b.Tabs[i].Symbol, b.Tabs[i].Note = "STARTING POINT", recap.None, ""
		}
	}
	if !talks.IsUnwritten(b.Plan) {
		return
	}
	last := b.Frames[len(b.Frames)-1]
	f := frame{Time: last.Time, At: last.At, Symbol: recap.None, Headline: "This draft is only a starting point.", Heads: []recap.Party{}}
	for _, p := range last.Heads {
		f.Heads = append(f.Heads, recap.Party{ID: p.ID, Name: p.Name, Symbol: recap.None})
	}
	b.Frames = []frame{f}
}
