package sim

import (
	"strings"

	"github.com/hashicorp/raft"
)

// The seed decides who wins an election. The step "timeout" decides it for every seed, since it
// makes a machine stand before the timer of any other runs out.

// settleAfterFault waits until the machines are idle. But if a timeout follows at the same scenario
// time, that comes first: otherwise the machines would hold the election that it is meant to decide.
func (r *runner) settleAfterFault() {
	if len(r.agenda) == 0 || r.agenda[0].at > r.now || !r.agenda[0].timeout {
		r.settle()
		return
	}
	next := r.agenda[0]
	r.agenda = r.agenda[1:]
	next.do()
}

// timeOut makes the machines of capitals stand for election. If some cannot, it returns why.
// A machine that is already a candidate finishes that election first, and stands again only if it has not won.
func (r *runner) timeOut(capitals []string) string {
	var failed []string
	for _, id := range capitals {
		if why := r.standForElection(r.byID[id]); why != "" {
			failed = append(failed, why)
		}
	}
	return strings.Join(failed, "; ")
}

func (r *runner) standForElection(c *capital) (failed string) {
	whose := r.scenario.Charter.Name(c.id) + "'s node"
	switch m := c.machine.(type) {
	case nil:
		return whose + " is down"
	case *directMachine:
		m.world.fail("a node starts an election")
	case nodeMachine:
		if m.node.Progress().State == raft.Candidate { // it would ignore TimeoutNow, so its election must end first
			if r.settle(); r.leader() == c.id {
				return ""
			}
		}
		if why := m.node.NoVoteReason(); why != "" {
			return whose + " cannot vote in Raft yet: " + why
		}
		if err := m.timeOut(); err != nil {
			return whose + " did not start an election: " + err.Error()
		}
	default: // a process takes TimeoutNow only from its leader, which sends it to hand over
		r.settle()
		return r.makeLeader(c)
	}
	return ""
}
