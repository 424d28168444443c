package sim

import (
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// players lets policies, bargainers and programs choose the moves of their capitals. It decides when each is asked,
// and what a program is told. Each chooses from what its own node has applied. This part does not know the
// script's steps or who has a quorum; of faults, it knows only whether a node is down.
type players struct {
	*env
	agenda    *agenda
	moves     *moveList
	recorder  *recorder
	submitter *submitter

	halted         bool               // a program has failed, so nothing more happens
	publicComments map[comment]string // what programs are told in place of the comments of policies
}

// player is the policy or program that can choose a capital's moves.
type player struct {
	policy         *policy.Policy         // nil if the capital has no policy, or if a program plays it
	bargainer      *bargainer             // nil if the capital does not bargain
	program        *program               // nil if no program plays the capital
	movesWhenAsked uint64                 // how many moves the machine had applied when the policy was last asked, plus 1; 0: ask the policy again
	tasks          map[policy.Matter]bool // the subjects of the tasks that are scheduled or done; consultPolicies ignores tasks whose subject is in this map
}

// askAgain is called when the capital's machine has crashed, and so has forgotten what the policy was asked about.
func (p *player) askAgain() { p.movesWhenAsked = 0 }

// noteResult is called when the capital learns the result of a move, with the move's number in the record, or 0.
func (p *player) noteResult(m *Played, sequence uint64) {
	if sequence > 0 && p.program != nil {
		p.program.ownMoves++
	}
	if m.Policy && p.bargainer != nil {
		p.bargainer.own = max(p.bargainer.own, sequence)
	}
}

// consultPolicies asks the policy of each capital whose machine has applied new moves. The policy
// returns tasks, such as to answer a plan. consultPolicies schedules them, but ignores tasks that
// are already scheduled or done. For programs, see consultProgram.
func (pl *players) consultPolicies() {
	for _, c := range pl.capitals {
		if c.program != nil {
			pl.consultProgram(c)
		}
		if c.bargainer != nil {
			pl.consultBargainer(c)
		}
		if c.policy == nil || c.machine == nil || !pl.isMember(c.id) {
			continue
		}
		if pl.skipsFaults && !pl.hasWork(c) {
			c.movesWhenAsked = pl.state.Sequence() + 1
			continue
		}
		for _, t := range pl.tasksOf(c) {
			if !c.tasks[t.Matter] && (c.bargainer == nil || t.Matter.Pledge != "") {
				pl.scheduleReply(c, t)
			}
		}
	}
}

// hasWork reports whether the policy of a capital must be asked in a run without faults, in which all
// capitals have the runner's state. It is quicker than asking.
func (pl *players) hasWork(c *capital) bool {
	if !pl.mayHaveNewTasks(c, pl.state.Sequence()) {
		return false
	}
	for range pl.state.Unanswered(c.id) {
		return true
	}
	return len(pl.scenario.Parties[c.index].Policy.Joins) > 0
}

// scheduleReply notes a new task, and puts it on the agenda.
func (pl *players) scheduleReply(c *capital, t policy.Task) {
	c.tasks[t.Matter] = true
	pl.agenda.add(pl.now.Add(c.policy.Delay(t)), priorityReply, func() { pl.reply(c, t) })
}

// tasksOf asks the policy of a capital for its tasks, if it may have new ones.
func (pl *players) tasksOf(c *capital) (tasks []policy.Task) {
	c.view(func(s *terms.State) {
		if pl.mayHaveNewTasks(c, s.Sequence()) {
			tasks = c.policy.Tasks(s)
		}
		c.movesWhenAsked = s.Sequence() + 1
	})
	return tasks
}

// mayHaveNewTasks reports whether a capital's policy must be asked again, now that its machine has
// applied this number of moves. Most moves are answers or statements. Unless they begin a new vote,
// they give a capital that makes no pledges nothing to do.
func (pl *players) mayHaveNewTasks(c *capital, moves uint64) bool {
	before := c.movesWhenAsked - 1
	switch {
	case c.movesWhenAsked > 0 && moves == before:
		return false
	case c.movesWhenAsked == 0 || moves < before || moves > uint64(len(pl.report.Record)) || len(pl.scenario.Parties[c.index].Policy.Joins) > 0:
		return true
	}
	quiet := []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto, terms.VerbSay, terms.VerbClock}
	for i := before; i < moves; i++ {
		e := &pl.report.Record[i]
		if !slices.Contains(quiet, e.Move.Verb) || slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return x.Kind == terms.EventStageOpened }) {
			return true
		}
	}
	return false
}

// reply makes the move that a capital's policy now chooses for a task, unless the capital's queue
// already has a move on the same plan. If the machine is down, the policy is asked again after the
// restart, and if the capital is expelled, after it is admitted again.
func (pl *players) reply(c *capital, t policy.Task) {
	if isMember := pl.isMember(c.id); c.machine == nil || !isMember {
		if isMember {
			pl.dropReply(c, t)
		}
		delete(c.tasks, t.Matter)
		c.movesWhenAsked = 0
		return
	}
	var reply policy.Reply
	c.view(func(s *terms.State) {
		if reply = c.policy.Do(s, t, pl.now); reply.Move != nil && t.Matter.Plan != "" && pl.scenario.Bargains() {
			plan, _ := s.Plan(t.Matter.Plan)
			bargain.CiteLimits(reply.Move, &plan, policy.Assess(pl.scenario, c.id, plan.Terms))
		}
		if reply.Move != nil {
			pl.keepPrivate(c, reply.Move, t.Matter.Plan, s.Version(t.Matter.Plan))
		}
	})
	if reply.Again > pl.now {
		pl.agenda.add(reply.Again, priorityReply, func() { pl.reply(c, t) })
	}
	if reply.Move == nil || pl.moves.hasQueued(c, reply.Move) || pl.isLeftToScript(c, reply.Move) {
		return
	}
	pl.submitter.submitChosen(c, *reply.Move, "")
}

// isLeftToScript reports whether a policy's move is a vote that Options.Silent forbids.
func (pl *players) isLeftToScript(c *capital, m *terms.Move) bool {
	if pl.options.Silent == nil || !m.IsAnswer() {
		return false
	}
	plan, _ := pl.state.Plan(m.Plan)
	return pl.options.Silent(c.id, plan.ID, plan.Version, plan.Stage)
}

// keepDelays lets the policies answer with the same random delays as in a rehearsal. x can be nil.
func (pl *players) keepDelays(x *cues) {
	if x == nil || !pl.scenario.AnswersWait {
		return
	}
	for _, c := range pl.capitals {
		if c.policy != nil { // otherwise a vote that opens a minute later would draw all delays anew
			c.policy.OldStages = x.stages
		}
	}
}

// ItemDropped is the kind of an [Item] with Move and Capital: a move of a policy was due while its
// machine was down, so it was not made. The move has only its subject and, unless its capital
// bargains, its verb. After a restart, the policy takes its time anew.
const ItemDropped ItemKind = "dropped"

// dropReply notes the move that a policy would make now, if its machine were not down.
func (pl *players) dropReply(c *capital, t policy.Task) {
	m := c.policy.Do(pl.state, t, pl.now).Move
	if m == nil || pl.moves.hasQueued(c, m) {
		return
	}
	dropped := terms.Move{Verb: m.Verb, Plan: t.Matter.Plan, Term: m.Term}
	if m.Verb == terms.VerbSay { // it would have held back, and a statement names no plan
		dropped.Verb = ""
	}
	pl.drop(c, dropped)
}

// dropTurn notes the answers that a bargainer owes, whose turn has come while its machine is down.
func (pl *players) dropTurn(c *capital) {
	for plan := range pl.state.Unanswered(c.id) {
		pl.drop(c, terms.Move{Plan: plan.ID})
	}
}

func (pl *players) drop(c *capital, m terms.Move) {
	m.Capital, m.Time = c.id, pl.now
	played := &Played{Move: m, Outcome: string(node.Unknown), First: pl.now, Policy: true}
	played.Fate = Fate{Is: FateLost, Due: pl.now, Stalled: true}
	it := pl.dated(Item{Kind: ItemDropped, Move: played, Capital: c.id, Paused: c.paused != nil}, pl.present())
	pl.report.Timeline = append(pl.report.Timeline, it)
}
