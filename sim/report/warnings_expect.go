package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/surprise"
	"github.com/parley-sim/parley/sim/report/text"
)

var pendingEvents = map[surprise.Event]string{
	surprise.Entry:    "%s can enter into force",
	surprise.Expiry:   "%s expires",
	surprise.Owed:     "the step %s is due",
	surprise.Deadline: "the deadline of the step %s",
	surprise.Exit:     "the notice of %s ends",
}

// ofExpectations warns of expectations that the end of the run, or the choice of a word, has decided.
func (w warner) ofExpectations(r *sim.Report) (all []Warning) {
	s := w.scenario
	for i := range min(len(s.Expect), len(r.Findings)) {
		found := &r.Findings[i]
		if found.Unjudged {
			continue
		}
		for _, part := range surprise.Deciding(&s.Expect[i], found.Facts) {
			if !part.ReadsOldCopy(r) {
				all = append(all, w.ofExpectation(r, part.Expectation, found.Held)...)
			}
		}
	}
	return slices.Compact(all)
}

func (w warner) ofExpectation(r *sim.Report, e *scenarios.Expectation, held bool) (all []Warning) {
	s := w.scenario
	line := s.LineInFile(e.Pos.Line)
	if p := surprise.AfterTheEnd(r, e, held); p != nil {
		event := fmt.Sprintf(pendingEvents[p.Event], p.Of)
		told := fmt.Sprintf("this is checked when the run ends, after %s, which is before %s", w.horizon, event)
		all = append(all, Warning{line, text.OneLine(told), "write at the top of the file: horizon: " + p.Horizon(s).String()})
	}
	isForetold := slices.ContainsFunc(s.Warnings, func(p scenarios.Problem) bool { return p.Pos == e.Pos })
	if !held && !isForetold && surprise.IsRejectedInstead(r, e) {
		told := e.Plan + " is rejected: a plan is vetoed only if nothing but a veto stops it"
		all = append(all, Warning{line, told, "for any way of losing the vote, write outcome: failed"})
	}
	return all
}
