package stage

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// A cue is what a lecturer would do at one point of a scene.
type cue struct {
	play func(s *Stage) (done bool) // Next calls it until it is done

	isTimeout bool // the step before it announces this
	timer     int  // whose
	isWait    bool // it leaves the steps to the clock
}

// isCued reports whether a scene chooses the next step.
func (s *Stage) isCued() bool { return len(s.cues) > 0 && !s.cues[0].isWait }

// once is a cue that takes one click.
func once(do func(s *Stage)) cue {
	return cue{play: func(s *Stage) bool {
		do(s)
		return true
	}}
}

// until lets the nodes go on until something is true.
func until(holds func(s *Stage) bool) cue {
	return cue{play: func(s *Stage) bool {
		s.next()
		return holds(s)
	}}
}

// wait lets time run until something is true and no message is on its way.
func wait(holds func(s *Stage) bool) cue {
	c := until(func(s *Stage) bool { return holds(s) && s.upcoming() == nil })
	c.isWait = true
	return c
}

var settle = until((*Stage).isIdle)

func untilLeads(c int) cue {
	return until(func(s *Stage) bool { return s.shown[c].role == raft.Leader })
}

func press(what string, capital int) cue {
	c := once(func(s *Stage) { s.act(Press{Do: what, Capital: capital}) })
	c.isTimeout, c.timer = what == "timeout", capital
	return c
}

// change lets a leader remove or add a node.
func change(what string, leader, c int) cue {
	return once(func(s *Stage) { s.act(Press{Do: what, Capital: leader, Other: c}) })
}

// remark is a step in which the scene explains something.
func remark(head, more string) cue {
	return once(func(s *Stage) { s.tell(raftsteps.Step{Head: head, More: []string{more}}).Remark = true })
}

// between returns the messages from one node to another, the oldest first.
func (s *Stage) between(from, to int) []*message {
	return slices.DeleteFunc(slices.Clone(s.queue), func(m *message) bool { return m.from != from || m.to != to })
}

// arrive lets the oldest message on a link overtake the others.
func arrive(from, to int) cue {
	return once(func(s *Stage) { s.deliver(s.between(from, to)[0]) })
}

// holdBack holds the oldest message on a link.
func holdBack(from, to int) cue {
	return once(func(s *Stage) { s.hold(s.between(from, to)[0]) })
}

// release delivers the message that was held first.
var release = once(func(s *Stage) { s.deliverAlone(s.held[0]) })

// lose loses what a node has last sent to some others.
func lose(from int, receivers ...int) cue {
	return once(func(s *Stage) {
		var lost []*message
		for _, to := range receivers {
			sent := s.between(from, to)
			lost = append(lost, sent[len(sent)-1])
		}
		s.loseOnTheWay(lost...)
	})
}

func partition(side ...int) cue {
	return once(func(s *Stage) {
		s.setLinks(side, s.others(side...), true)
		s.tell(raftsteps.Step{Head: s.names.List(side) + " are cut off from the others"}.And("The nodes are not notified."))
	})
}

var healAll = once(func(s *Stage) {
	s.setLinks(s.others(), s.others(), false)
	s.tell(raftsteps.Step{Head: "All links work again"})
})
