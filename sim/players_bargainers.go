package sim

import (
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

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
func (pl *players) seatBargainers() {
	table := bargain.NewTable(pl.scenario, pl.seed)
	for _, c := range pl.capitals {
		if b := table.Seat(&pl.scenario.Parties[c.index]); b != nil {
			c.bargainer = &bargainer{Capital: b}
		}
	}
}

// consultBargainer schedules the next move of a bargainer, if its machine has applied new moves. It
// plans nothing while its machine is down, or while one of its moves waits to be recorded. Nor does it
// until its machine has applied its last move, which it would otherwise make again and again.
func (pl *players) consultBargainer(c *capital) {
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
		pl.recorder.collect() // the machine may be ahead of the runner's record
		b.Hear(s, pl.report.Record)
		at, due := b.Due(s)
		switch {
		case !due:
			b.alarm = 0
			return
		case b.alarm != 0 && (at == b.wakes || at < pl.now):
			return
		case at < pl.now: // it hears late of what happened, and needs its usual time from now
			at = pl.now.Add(policy.Draw(pl.seed, pl.scenario.Parties[c.index].Policy.RepliesIn, c.id, "late", strconv.FormatUint(s.Sequence(), 10)))
		}
		b.count++
		alarm := b.count
		b.wakes, b.alarm = at, alarm
		pl.agenda.add(at, priorityReply, func() {
			if b.alarm == alarm {
				pl.bargain(c)
			} else if b.lost == alarm && c.machine == nil {
				pl.dropTurn(c)
			}
		})
	})
}

// bargain makes the move of a bargainer that is due now, if there is one.
func (pl *players) bargain(c *capital) {
	b := c.bargainer
	b.heard, b.alarm = 0, 0
	var m *terms.Move
	c.view(func(s *terms.State) {
		b.Hear(s, pl.report.Record)
		m = b.Move(s, pl.now)
		if m != nil && pl.isLeftToScript(c, m) {
			m, b.heard = nil, s.Sequence()+1 // it waits for the next move
		}
	})
	if m != nil {
		pl.submitter.submitChosen(c, *m, "")
	}
}
