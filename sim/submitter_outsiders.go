package sim

import (
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// A cluster records no move of a capital that is not a member. Such a capital's node may be unable to learn why, so
// the runner refuses the move itself. Otherwise the report would blame the network for a decision of the members.

// refuseOutsider refuses the first move in the queue of a capital that is no member, and reports whether it has.
// A try that is under way ends first, and a move that the record has keeps its result. A move that a fault has held
// up since before the expulsion waits for the repair, because its capital can be a member again by then.
func (sub *submitter) refuseOutsider(c *capital) bool {
	p := c.queue[0]
	if sub.isMember(c.id) || p.try != nil {
		return false
	}
	if p.wait != nil && (c.machine == nil || sub.machines.isCutOff(c)) {
		return false
	}
	sub.machines.abandon(c, p.number)
	sub.moves.pop(c)
	if m := p.played; !p.inTimeline {
		why := " has been expelled from the talks"
		if sub.state.Charter().Capital(c.id) == nil {
			why = " has not been admitted to the talks"
		}
		m.Tries++
		m.Time, m.Outcome = sub.now, string(node.Refused)
		m.Code, m.Reason = terms.RefusedNotAllowed, c.id+why
		m.Facts = &terms.RefusalFacts{Parts: []terms.Part{{Capitals: []string{c.id}}, {Words: why}}}
		sub.recorder.addToTimeline(p, nil)
	}
	if p.wait != nil {
		p.wait.end(p)
		p.wait.Answered = model.NonZero(sub.now)
	}
	return true
}
