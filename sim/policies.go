package sim

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/policy"
)

// consultPolicies asks the policy of each capital whose machine has applied new moves. The policy
// returns tasks, such as to answer a plan. consultPolicies schedules them, but ignores tasks that
// are already scheduled or done. For programs, see consultProgram.
func (r *runner) consultPolicies() {
	for _, c := range r.capitals {
		if c.program != nil {
			r.consultProgram(c)
		}
		if c.bargainer != nil {
			r.consultBargainer(c)
		}
		if c.policy == nil || c.machine == nil {
			continue
		}
		if r.options.On == Direct && !r.hasWork(c) {
			c.movesWhenAsked = r.state.Sequence() + 1
			continue
		}
		for _, t := range r.tasksOf(c) {
			if !c.tasks[t.Matter] && (c.bargainer == nil || t.Matter.Pledge != "") {
				r.scheduleReply(c, t)
			}
		}
	}
}

// hasWork reports whether the policy of a capital must be asked in a run without faults, in which all
// capitals have the runner's state. It is quicker than asking.
func (r *runner) hasWork(c *capital) bool {
	if !r.mayHaveNewTasks(c, r.state.Sequence()) {
		return false
	}
	for range r.state.Unanswered(c.id) {
		return true
	}
	return len(r.scenario.Parties[c.index].Policy.Joins) > 0
}

// scheduleReply notes a new task, and puts it on the agenda.
func (r *runner) scheduleReply(c *capital, t policy.Task) {
	c.tasks[t.Matter] = true
	r.agenda.add(r.now.Add(c.policy.Delay(t)), priorityReply, func() { r.reply(c, t) })
}

// tasksOf asks the policy of a capital for its tasks, if it may have new ones.
func (r *runner) tasksOf(c *capital) (tasks []policy.Task) {
	c.view(func(s *terms.State) {
		if r.mayHaveNewTasks(c, s.Sequence()) {
			tasks = c.policy.Tasks(s)
		}
		c.movesWhenAsked = s.Sequence() + 1
	})
	return tasks
}

// mayHaveNewTasks reports whether a capital's policy must be asked again, now that its machine has
// applied this number of moves. Most moves are answers or statements. Unless they begin a new vote,
// they give a capital that makes no pledges nothing to do.
func (r *runner) mayHaveNewTasks(c *capital, moves uint64) bool {
	before := c.movesWhenAsked - 1
	switch {
	case c.movesWhenAsked > 0 && moves == before:
		return false
	case c.movesWhenAsked == 0 || moves < before || moves > uint64(len(r.report.Record)) || len(r.scenario.Parties[c.index].Policy.Joins) > 0:
		return true
	}
	quiet := []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto, terms.VerbSay, terms.VerbClock}
	for i := before; i < moves; i++ {
		e := &r.report.Record[i]
		if !slices.Contains(quiet, e.Move.Verb) || slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return x.Kind == terms.EventStageOpened }) {
			return true
		}
	}
	return false
}

// reply makes the move that a capital's policy now chooses for a task, unless the capital's queue
// already has a move on the same plan. If the machine is down, the policy is asked again after the
// restart.
func (r *runner) reply(c *capital, t policy.Task) {
	if c.machine == nil {
		r.dropReply(c, t)
		delete(c.tasks, t.Matter)
		c.movesWhenAsked = 0
		return
	}
	var reply policy.Reply
	c.view(func(s *terms.State) {
		if reply = c.policy.Do(s, t, r.now); reply.Move != nil && t.Matter.Plan != "" && r.scenario.Bargains() {
			plan, _ := s.Plan(t.Matter.Plan)
			bargain.CiteLimits(reply.Move, &plan, policy.Assess(r.scenario, c.id, plan.Terms))
		}
		if reply.Move != nil {
			r.keepPrivate(c, reply.Move, t.Matter.Plan, s.Version(t.Matter.Plan))
		}
	})
	if reply.Again > r.now {
		r.agenda.add(reply.Again, priorityReply, func() { r.reply(c, t) })
	}
	if reply.Move == nil || r.moves.hasQueued(c, reply.Move) || r.isLeftToScript(c, reply.Move) {
		return
	}
	r.submitter.submitChosen(c, *reply.Move, "")
}

// isLeftToScript reports whether a policy's move is a vote that Options.Silent forbids.
func (r *runner) isLeftToScript(c *capital, m *terms.Move) bool {
	if r.options.Silent == nil || !m.IsAnswer() {
		return false
	}
	plan, _ := r.state.Plan(m.Plan)
	return r.options.Silent(c.id, plan.ID, plan.Version, plan.Stage)
}

// bargainer decides for a capital whose policy says "bargains: true". Its pledges are still made by
// capital.policy.
type bargainer struct {
	*bargain.Capital
	heard uint64        // how many moves its machine had applied when it was last asked, plus 1; 0: ask it again
	wakes terms.Instant // when it is asked for a move
	alarm int           // the number of the action on the agenda that wakes it; 0: none; other actions do nothing
	count int           // how many such actions there have been
	lost  int           // the alarm that was set when its machine crashed
	own   uint64        // the place of its last move in the record
}

// seatBargainers gives each capital that bargains its bargainer.
func (r *runner) seatBargainers() {
	table := bargain.NewTable(r.scenario, r.seed)
	for _, c := range r.capitals {
		if b := table.Seat(&r.scenario.Parties[c.index]); b != nil {
			c.bargainer = &bargainer{Capital: b}
		}
	}
}

// consultBargainer schedules the next move of a bargainer, if its machine has applied new moves. It
// plans nothing while its machine is down, or while one of its moves waits to be recorded. Nor does it
// until its machine has applied its last move, which it would otherwise make again and again.
func (r *runner) consultBargainer(c *capital) {
	b := c.bargainer
	if c.machine == nil && b.alarm != 0 {
		b.lost = b.alarm
	}
	if c.machine == nil || len(c.queue) > 0 {
		b.heard, b.alarm = 0, 0
		return
	}
	c.view(func(s *terms.State) {
		if s.Sequence()+1 == b.heard || s.Sequence() < b.own {
			return
		}
		b.heard = s.Sequence() + 1
		r.recorder.collect() // the machine may be ahead of the runner's record
		b.Hear(s, r.report.Record)
		at, due := b.Due(s)
		switch {
		case !due:
			b.alarm = 0
			return
		case b.alarm != 0 && (at == b.wakes || at < r.now):
			return
		case at < r.now: // it hears late of what happened, and needs its usual time from now
			at = r.now.Add(policy.Draw(r.seed, r.scenario.Parties[c.index].Policy.RepliesIn, c.id, "late", strconv.FormatUint(s.Sequence(), 10)))
		}
		b.count++
		alarm := b.count
		b.wakes, b.alarm = at, alarm
		r.agenda.add(at, priorityReply, func() {
			if b.alarm == alarm {
				r.bargain(c)
			} else if b.lost == alarm && c.machine == nil {
				r.dropTurn(c)
			}
		})
	})
}

// bargain makes the move of a bargainer that is due now, if there is one.
func (r *runner) bargain(c *capital) {
	b := c.bargainer
	b.heard, b.alarm = 0, 0
	var m *terms.Move
	c.view(func(s *terms.State) {
		b.Hear(s, r.report.Record)
		m = b.Move(s, r.now)
		if m != nil && r.isLeftToScript(c, m) {
			m, b.heard = nil, s.Sequence()+1 // it waits for the next move
		}
	})
	if m != nil {
		r.submitter.submitChosen(c, *m, "")
	}
}

// keepDelays lets the policies answer with the same random delays as in a rehearsal. x can be nil.
func (r *runner) keepDelays(x *cues) {
	if x == nil || !r.scenario.AnswersWait {
		return
	}
	for _, c := range r.capitals {
		if c.policy != nil { // otherwise a vote that opens a minute later would draw all delays anew
			c.policy.OldStages = x.stages
		}
	}
}
