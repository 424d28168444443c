package stage

import (
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/raftsteps"
)

// Press is what a lecturer does.
type Press struct {
	Do      string `json:"do"`                // such as "next" or "crash": see [Stage.Press]
	Capital int    `json:"capital,omitempty"` // for a press on a capital, or the one end of a line
	Other   int    `json:"other,omitempty"`   // the other end of a line
}

// mostSteps limits "run", since two candidates can depose each other for ever.
const mostSteps = 100

// Press does something, and returns its steps. If there are none, the note says why.
//
// The presses are "next", "run" and "lose"; on a line "cut" and "heal"; and on a capital those of [Node].
func (s *Stage) Press(p Press) (frames []Frame, note string, err error) {
	if min(p.Capital, p.Other) < 0 || max(p.Capital, p.Other) >= capitals {
		return nil, "", fmt.Errorf("the capitals of the stage have the numbers 0 to %d", capitals-1)
	}
	s.frames = nil
	switch p.Do {
	case "next":
		s.play()
	case "run":
		s.runOn()
	case "lose":
		s.leaveScene()
		s.loseNext()
	default:
		if !s.offers(p) {
			return nil, "That is not possible now.", nil
		}
		s.leaveScene()
		s.act(p)
	}
	if len(s.frames) == 0 {
		return nil, s.whyStill(p), nil
	}
	return s.frames, "", nil
}

// offers reports whether a press on a capital or a line is possible now.
func (s *Stage) offers(p Press) bool {
	if p.Do == "cut" || p.Do == "heal" {
		return p.Capital != p.Other && s.cut[p.Capital][p.Other] == (p.Do == "heal")
	}
	return slices.Contains(s.pressesOn(p.Capital), p.Do)
}

// pressesOn returns the presses that are possible on a capital.
func (s *Stage) pressesOn(c int) (presses []string) {
	offer := func(press string, is bool) {
		if is {
			presses = append(presses, press)
		}
	}
	moves, answer := s.runs(c) && s.plan.view.Outcome == terms.Open, s.plan.answerOf(c)
	cut := len(those(func(other int) bool { return s.cut[c][other] }))
	offer("consent", moves && answer != terms.VerbConsent)
	offer("abstain", moves && answer == terms.VerbConsent)
	offer("veto", moves && answer != terms.VerbVeto)
	offer("lift", moves && answer == terms.VerbVeto)
	offer("timeout", s.runs(c) && s.shown[c].role != raft.Leader)
	offer("isolate", cut < capitals-1)
	offer("reconnect", cut > 0)
	offer("crash", s.runs(c))
	offer("restart", !s.runs(c))
	return presses
}

// act carries out a press on a capital or a line.
func (s *Stage) act(p Press) {
	c, n, name := p.Capital, s.nodes[p.Capital], s.names[p.Capital]
	switch p.Do {
	case "timeout":
		s.timeOut(c)
	case "crash":
		n.process.stop()
		n.process = nil
		s.look(c)
		s.tell(raftsteps.Step{Head: name + " crashes"}.And("Its log, its term and its vote are on its disk. Its role and its commit index are gone."))
	case "restart":
		n.process = startProcess(idOf(c), n.disk)
		_, now := s.look(c)
		s.tell(raftsteps.Step{Head: fmt.Sprintf("%s starts again, as a follower in term %d", name, now.term)}.
			And("It has its log, but does not know which entries are committed."))
	case "isolate":
		s.setLines([]int{c}, others(c), true)
		s.tell(raftsteps.Step{Head: name + " is cut off from all others"}.And("No node is told of this."))
	case "reconnect":
		s.setLines([]int{c}, others(c), false)
		s.tell(raftsteps.Step{Head: "All lines of " + name + " work again"})
	case "cut":
		s.setLines([]int{c}, []int{p.Other}, true)
		s.tell(raftsteps.Step{Head: "The line between " + s.names.List([]int{c, p.Other}) + " is cut"}.And("No node is told of this."))
	case "heal":
		s.setLines([]int{c}, []int{p.Other}, false)
		s.tell(raftsteps.Step{Head: "The line between " + s.names.List([]int{c, p.Other}) + " works again"})
	default:
		s.submit(move{c, terms.Verb(p.Do)})
	}
}

func others(some ...int) []int { return those(func(c int) bool { return !slices.Contains(some, c) }) }

// setLines cuts or heals the lines between two groups.
func (s *Stage) setLines(these, them []int, cut bool) {
	for _, a := range these {
		for _, b := range them {
			s.cut[a][b], s.cut[b][a] = cut, cut
		}
	}
}

// isIdle reports whether all that follows from the presses so far has happened, except for timeouts.
func (s *Stage) isIdle() bool {
	s.dropOldLosses()
	return len(s.queue) == 0 && !slices.ContainsFunc(s.leaders(), s.hasNews)
}

// next makes the next step: a message is lost or arrives or, if none is on its way, a timer runs out.
func (s *Stage) next() {
	if s.isIdle() {
		if c, found := s.nextToTimeOut(); found {
			s.timeOut(c)
			return
		}
		if s.resting {
			return
		}
	}
	if len(s.queue) == 0 {
		s.beat()
		if s.tellRetries() {
			return
		}
	}
	if !s.loseBlocked() && len(s.queue) > 0 {
		s.deliver(s.queue[0])
	}
}

// runOn goes on until a leader is elected, an entry is committed, or nothing more happens.
func (s *Stage) runOn() {
	for len(s.frames) < mostSteps {
		told := len(s.frames)
		s.play()
		ends := func(f Frame) bool { return f.Decided || f.SceneEnds }
		if len(s.frames) == told || slices.ContainsFunc(s.frames[told:], ends) {
			return
		}
		if _, elects := s.nextToTimeOut(); s.scene == "" && s.isIdle() && !elects {
			return
		}
	}
}

// loseNext loses the next message that would arrive. If none is on its way, that is a heartbeat.
func (s *Stage) loseNext() {
	if s.upcoming() == nil {
		s.beat()
	}
	if m := s.upcoming(); m != nil {
		s.loseOne(m)
	}
}

func (s *Stage) loseOne(m *message) {
	step := s.lose([]*message{m})
	step.Why = "it is lost on the way"
	s.tell(step.And("Neither of them is told of this."))
}

// whyStill says why a press has made no step.
func (s *Stage) whyStill(p Press) string {
	switch {
	case p.Do == "lose":
		return "There is no message to lose."
	case len(those(s.reachesMajority)) == 0:
		return "No majority is connected, so nothing can be decided. Press a capital or a line."
	}
	return "Nothing new happens until you press a capital or a line."
}
