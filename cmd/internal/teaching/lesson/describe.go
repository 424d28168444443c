package lesson

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// describe words the first of some acts with those like it, and not the lines that they come from:
// restart (London and Paris) on day 5, 09:00.
func (s *submission) describe(acts []act) string {
	first := acts[0]
	acts = terse.Filter(acts, first.isLike)
	var targets []string
	for _, a := range acts {
		from, to := s.names(a.target.From), s.names(a.target.To)
		isBack := func(b act) bool { return b.target == model.Link{From: a.target.To, To: a.target.From} }
		switch {
		case a.target.To == "":
			targets = append(targets, from)
		case slices.ContainsFunc(acts, isBack):
			targets = append(targets, min(from, to)+" - "+max(from, to))
		default:
			targets = append(targets, from+" → "+to)
		}
	}
	slices.Sort(targets)
	verb, when := string(first.kind), "after a condition"
	if first.isMove() {
		verb = string(first.step.Move.Verb)
	}
	if first.step.IsDrawn() {
		when = "at a random time"
	} else if first.step.When == nil {
		when = "on " + day(&sim.Report{Scenario: s.mine}, s.mine.Start.Add(first.time().Whole()))
	}
	return fmt.Sprintf("%s (%s) %s", verb, text.Join(slices.Compact(targets), "and"), when)
}
