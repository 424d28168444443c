package sim

import (
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/instant"
	"github.com/parley-sim/parley/sim/internal/core/outages"
	"github.com/parley-sim/parley/sim/network"
)

// injector begins and ends the faults of the script. It decides which nodes and links a fault means now, and what
// is repaired when its time is over, and has the machines do that. It knows nothing of moves or plans.
type injector struct {
	*env
	agenda   *agenda
	machines *machines
	recorder *recorder // to wait for an election that is under way

	outages outages.Ledger // the faults so far
}

// begin plays a step of the script that is a fault.
func (in *injector) begin(step *scenarios.Step) {
	f, failed := in.targetsOf(step.Fault)
	if step.Until != nil && in.faultEnd(step) <= in.now {
		failed = "its end time has already passed"
	}
	place := len(in.report.Timeline)
	in.inject(Item{Fault: f, Text: step.Text, Pos: step.Pos, Failed: failed}, in.carryOut)
	if failed == "" {
		in.stand(place, step)
	}
}

// inject adds the item of a fault to the timeline, and carries it out unless it has failed already.
func (in *injector) inject(it Item, carryOut func(*scenarios.Fault) string) {
	it.Kind, it.At, it.RaftAt = ItemFault, in.now, in.raftTime()
	place := len(in.report.Timeline)
	in.report.Timeline = append(in.report.Timeline, it)
	if it.Failed == "" {
		it.Failed = carryOut(it.Fault)
	}
	in.machines.noteFault()
	if it.Failed != "" {
		it.Text += ": " + it.Failed
		in.report.Timeline[place] = it
	}
}

// targetsOf returns a fault with the capitals that "leader" and "restart: everything" mean now. If
// they mean nobody, it also returns why.
func (in *injector) targetsOf(f *scenarios.Fault) (found *scenarios.Fault, failed string) {
	if f.Kind == scenarios.FaultRestart && len(f.Capitals) == 0 {
		found = &scenarios.Fault{Kind: f.Kind}
		for _, c := range in.capitals {
			if c.machine == nil {
				found.Capitals = append(found.Capitals, c.id)
			}
		}
		if len(found.Capitals) == 0 {
			return f, "no node is down"
		}
		return found, ""
	}
	if !f.NamesLeader(&in.scenario.Charter) {
		return f, ""
	}
	// A fault that is not played names no capital: the report must not take one for crashed.
	notPlayed := &scenarios.Fault{Kind: f.Kind, Capitals: []string{scenarios.Leader}}
	leader := in.machines.leader()
	if w, ok := in.machines.world.(*direct); ok && !w.certain && leader != "" {
		w.fail("a fault targets the leader, which depends on an election")
	}
	if leader == "" {
		return notPlayed, "there is currently no leader"
	}
	found, ok := f.WithLeader(leader)
	if !ok {
		return notPlayed, in.scenario.Charter.Name(leader) + " is leader and has no link to itself"
	}
	return found, ""
}

// carryOut carries out a fault. If that fails for one or more capitals, it returns the reasons, and
// otherwise "".
func (in *injector) carryOut(f *scenarios.Fault) string {
	if outages.StopsNodes(f) {
		in.machines.rememberTexts(f.Capitals)
	}
	switch f.Kind {
	case scenarios.FaultCrash:
		for _, id := range f.Capitals {
			in.machines.crash(in.byID[id])
		}
	case scenarios.FaultWipe:
		for _, id := range f.Capitals {
			in.machines.wipe(in.byID[id])
		}
	case scenarios.FaultRestart:
		return in.machines.restartAll(f.Capitals)
	case scenarios.FaultChair:
		return in.machines.makeLeader(in.byID[f.Capitals[0]])
	case scenarios.FaultTimeout:
		return in.timeOut(f.Capitals)
	default:
		in.machines.changeLines(f)
	}
	return ""
}

// A fault with "for" or "until" ends by itself, and only itself: a line or a machine that another fault holds
// down stays down. So the injector keeps the other faults, and works out what they alone would leave.

// timedFault is a fault that stands, and will end by itself.
type timedFault struct {
	step   *scenarios.Step
	outage *outages.Outage
	item   int // its index in the timeline
}

// stand notes the fault at a place of the timeline in the ledger, and schedules its end if its step has one.
func (in *injector) stand(place int, step *scenarios.Step) {
	o := in.outages.Take(&in.scenario.Charter, in.report.Timeline[place].Fault, step.Pos, in.now)
	if step.HasEnd() {
		in.agenda.addRepair(in.faultEnd(step), &timedFault{step, o, place})
	}
}

// faultEnd returns when a fault that begins now ends by itself.
func (in *injector) faultEnd(step *scenarios.Step) terms.Instant {
	start := in.scenario.Start
	return start.Add(in.scenario.FaultEnd(step, in.now.Sub(start)))
}

// end ends a fault whose time is over.
func (in *injector) end(f *timedFault) {
	in.report.Timeline[f.item].Until = instant.Set(in.now)
	f.outage.Expire(in.now)
	end := Item{Ends: f.outage.Fault, Text: "the end of the step " + f.step.Text, Pos: f.step.Pos}
	if outages.StopsNodes(f.outage.Fault) {
		in.endCrash(end)
	} else {
		in.endLineFault(end)
	}
}

// endCrash restarts the machines that only this fault keeps down.
func (in *injector) endCrash(end Item) {
	staysAsItIs := func(id string) bool { return in.byID[id].machine != nil || in.outages.IsDown(id, in.now) }
	if back := slices.DeleteFunc(slices.Clone(end.Ends.Capitals), staysAsItIs); len(back) > 0 {
		end.Fault = &scenarios.Fault{Kind: scenarios.FaultRestart, Capitals: back}
		in.inject(end, in.carryOut)
	}
}

// endLineFault gives the lines of a fault the state that the standing faults leave them in.
func (in *injector) endLineFault(end Item) {
	f, left := end.Ends, in.outages.Links(in.now)
	affected := outages.PartsOf(&in.scenario.Charter, f)
	repair := &scenarios.Fault{Kind: scenarios.FaultHeal, Links: make([]scenarios.Link, 0, len(affected))}
	listed := make(map[scenarios.Link]bool, len(affected))
	for _, l := range affected {
		if !listed[l] && left[l] != in.machines.lines[l] && !left[l].Blocks() {
			listed[l], repair.Links = true, append(repair.Links, l)
		}
	}
	mend := func(*scenarios.Fault) string {
		for _, l := range affected {
			in.machines.setLine(l, left[l])
		}
		return ""
	}
	isFaulty := func(l scenarios.Link) bool { return left[l] != network.Faults{} }
	whole := !slices.ContainsFunc(affected, isFaulty)
	switch {
	case len(repair.Links) == 0: // no line works better than before, so there is nothing to tell
		mend(nil)
		return
	case f.Kind == scenarios.FaultHold:
		repair.Kind = scenarios.FaultRelease
	case f.Kind == scenarios.FaultIsolate && whole:
		repair.Links, repair.Capitals = nil, f.Capitals
	case f.Kind == scenarios.FaultPartition && len(left) == 0:
		repair.Links = nil
	}
	end.Fault = repair
	end.StillFaulty = slices.ContainsFunc(repair.Links, isFaulty)
	in.inject(end, mend)
}

// timeOut makes the machines of capitals stand for election. If some cannot, it returns why.
// A machine that is already a candidate finishes that election first, and stands again only if it has not won.
func (in *injector) timeOut(capitals []string) string {
	var failed []string
	for _, id := range capitals {
		if why := in.standForElection(in.byID[id]); why != "" {
			failed = append(failed, why)
		}
	}
	return strings.Join(failed, "; ")
}

func (in *injector) standForElection(c *capital) (failed string) {
	whose := in.scenario.Charter.Name(c.id) + "'s node"
	switch m := c.machine.(type) {
	case nil:
		return whose + " is down"
	case *directMachine:
		m.world.fail("a node starts an election")
	case nodeMachine:
		if m.node.Progress().State == raft.Candidate { // it would ignore TimeoutNow, so its election must end first
			if in.recorder.settle(); in.machines.leader() == c.id {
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
		in.recorder.settle()
		return in.machines.makeLeader(c)
	}
	return ""
}
