package stage

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Press is a click of the lecturer.
type Press struct {
	Do      string `json:"do"`                // such as "next" or "crash": see [Stage.Press]
	Capital int    `json:"capital,omitempty"` // for a click on a node, or the one end of a link
	Other   int    `json:"other,omitempty"`   // the other end of a link, or the node that a leader removes or adds
	Message int    `json:"message,omitempty"` // for a click on a message: its id
	Longest int    `json:"longest,omitempty"` // for "clock": the longest election timeout in ms, or 0 to stop time
}

func (p Press) isOnStage(size int) bool {
	return min(p.Capital, p.Other) >= 0 && max(p.Capital, p.Other) < size
}

func (p Press) isOnMessage() bool { return p.Do == "deliver" || p.Do == "drop" || p.Do == "hold" }

// mostSteps limits "run", since two candidates can depose each other for ever.
const mostSteps = 100

// Press does something, and returns its steps. If there are none, the note says why.
//
// The clicks are "next", "run", "lose" and "clock"; on a link "cut" and "heal"; on a message "deliver", "drop" and
// "hold"; on a leader "remove" and "add"; and on a node "snapshot" and those of [Node].
func (s *Stage) Press(p Press) (frames []Frame, note string, err error) {
	switch {
	case !p.isOnStage(len(s.nodes)):
		return nil, "", fmt.Errorf("invalid node number: expected 0 to %d", len(s.nodes)-1)
	case len(s.clicks) >= mostClicks:
		return nil, fmt.Sprintf("You have reached the limit of %d clicks. Go back, or start again.", mostClicks), nil
	case s.hasEnded():
		return nil, s.whyEnded(), nil
	case p.Do == "run":
		frames = s.runOn()
	case !s.allows(p.Do, p.Capital) && s.puzzle == nil:
		return nil, "Snapshots and changes of members are not available while a rule is switched off.", nil
	case !s.allows(p.Do, p.Capital):
		return nil, "That action is not allowed in this puzzle.", nil
	case !s.offers(p):
		return nil, "That action is not available right now.", nil
	default:
		frames = s.click(p)
	}
	if len(frames) == 0 {
		return nil, s.whyStill(p), nil
	}
	return frames, "", nil
}

// click carries out a click that is offered, keeps it for the address, and returns its steps. One without
// a step is kept too, because it can have moved a leader's clock; only its repetitions are left out.
func (s *Stage) click(p Press) []Frame {
	p, _ = parseClick(p.code(), len(s.nodes)) // without the numbers that it does not use
	if s.isStill && p == s.clicks[len(s.clicks)-1] {
		return nil
	}
	s.clicks, s.frames, s.ended = append(s.clicks, p), nil, nil
	clicked := routeOf(s.numbered(p.Message))
	switch p.Do {
	case "next":
		s.play()
	case "lose":
		s.loseNext()
	case "deliver", "drop", "hold":
		s.leaveScene()
		s.handle(p.Do, s.numbered(p.Message))
	default:
		s.leaveScene()
		s.act(p)
	}
	s.watch()
	s.notePlayed(p, clicked)
	if s.isStill = len(s.frames) == 0; s.isStill {
		return nil
	}
	s.lastClick = s.steps
	s.steps += len(s.frames)
	s.frames[0].Own = p.Do != "next"
	last := len(s.frames) - 1
	for i := range last {
		s.frames[i].Midway = true
	}
	s.judge()
	s.frames[last].Goal = s.verdict
	s.announceTimer(&s.frames[last])
	return s.frames
}

// announceTimer completes the last step before a click.
func (s *Stage) announceTimer(f *Frame) {
	if c, found := s.nextTimer(); found && !s.hasEnded() {
		f.Timer = s.names[c]
	}
	if f.Clock != nil && s.isCued() { // a scene's own action takes no time
		f.Clock.Next = f.Clock.Now
	}
}

// offers reports whether a click is possible now.
func (s *Stage) offers(p Press) bool {
	switch p.Do {
	case "next", "lose":
		return true
	case "clock":
		isRange := shortestTimeout <= p.Longest && p.Longest <= longestTimeout
		return p.Longest != s.clock.longest && (p.Longest == 0 || isRange)
	case "cut", "heal":
		return p.Capital != p.Other && s.cut[p.Capital][p.Other] == (p.Do == "heal")
	case "remove", "add":
		change, _ := s.changeOf(p.Capital, p.Other)
		return change == p.Do
	case "snapshot":
		return s.whyNoSnapshot(p.Capital) == ""
	case "deliver", "drop":
		return s.numbered(p.Message) != nil
	case "hold":
		return slices.Contains(s.queue, s.numbered(p.Message))
	}
	return slices.Contains(s.pressesOn(p.Capital), p.Do)
}

// pressesOn returns the clicks that are possible on a node.
func (s *Stage) pressesOn(c int) (presses []string) {
	offer := func(press string, is bool) {
		if is && s.allows(press, c) {
			presses = append(presses, press)
		}
	}
	moves, answer := s.runs(c) && s.plan.view.Outcome == terms.Open, s.plan.answerOf(c)
	cut := len(s.those(func(other int) bool { return s.cut[c][other] }))
	offer("consent", moves && answer != terms.VerbConsent)
	offer("abstain", moves && answer == terms.VerbConsent)
	offer("veto", moves && answer != terms.VerbVeto)
	offer("lift", moves && answer == terms.VerbVeto)
	offer("timeout", s.canTimeOut(c))
	offer("isolate", cut < len(s.nodes)-1)
	offer("reconnect", cut > 0)
	offer("crash", s.runs(c))
	offer("restart", !s.runs(c))
	offer("amend", s.runs(c))
	offer("retry", s.runs(c) && s.shown[c].Move.Serial > 0)
	offer("read", s.runs(c))
	return presses
}

// act carries out a click on a node or a link.
func (s *Stage) act(p Press) {
	c, n, name := p.Capital, s.nodes[p.Capital], s.names[p.Capital]
	switch p.Do {
	case "clock":
		s.setClock(p.Longest)
		s.tell(clockStep(p.Longest))
	case "remove", "add":
		s.changeMembers(c, p.Other)
	case "snapshot":
		s.takeSnapshot(c)
	case "timeout":
		s.timeOut(c)
	case "crash":
		n.process.stop()
		n.process = nil
		kept, isLost := s.crashDisk(c)
		s.look(c)
		s.tell(raftsteps.Step{Head: name + " crashes"}.And("%s Its role and commit index are lost.", kept)).Waived = isLost
	case "restart":
		n.process = startProcess(idOf(c), n.disk, s.plan.conference)
		_, now := s.look(c)
		step := raftsteps.Step{Head: fmt.Sprintf("%s restarts as a follower in term %d", name, now.term)}
		step = s.withRestoredLog(step, now)
		if !now.counts(c) {
			step = step.And("It does not count itself, so hashicorp/raft gives it no election timer.")
		}
		s.tell(step)
	case "isolate":
		s.setLinks([]int{c}, s.others(c), true)
		s.tell(raftsteps.Step{Head: name + " is isolated from all other nodes"}.And("The nodes are not notified."))
	case "reconnect":
		s.setLinks([]int{c}, s.others(c), false)
		s.tell(raftsteps.Step{Head: "All of " + name + "'s links work again"})
	case "cut":
		s.setLinks([]int{c}, []int{p.Other}, true)
		s.tell(raftsteps.Step{Head: "The link between " + s.names.List([]int{c, p.Other}) + " is cut"}.And("The nodes are not notified."))
	case "heal":
		s.setLinks([]int{c}, []int{p.Other}, false)
		s.tell(raftsteps.Step{Head: "The link between " + s.names.List([]int{c, p.Other}) + " works again"})
	case "retry":
		s.retried = append(s.retried, s.shown[c].Move.move)
		s.send(&s.shown[c].Move)
	default:
		s.request(c, terms.Verb(p.Do))
	}
}

func (s *Stage) others(some ...int) []int {
	return s.those(func(c int) bool { return !slices.Contains(some, c) })
}

// setLinks cuts or heals the links between two groups.
func (s *Stage) setLinks(these, them []int, cut bool) {
	for _, a := range these {
		for _, b := range them {
			s.cut[a][b], s.cut[b][a] = cut, cut
		}
	}
}

// isIdle reports whether all that follows from the clicks so far has happened, except for timeouts.
func (s *Stage) isIdle() bool {
	isDue := func(m *message) bool { return !s.isLostAgain(m) }
	return !slices.ContainsFunc(s.queue, isDue) && s.awaited() == nil && !slices.ContainsFunc(s.leaders(), s.hasNews)
}

// next makes the next step: a message is lost or arrives or, if none is on its way, a timer runs out.
func (s *Stage) next() {
	if s.isTimed() {
		s.tick()
		return
	}
	s.dropOldLosses()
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
		if m := s.awaited(); m != nil {
			s.giveUp(m)
			return
		}
		s.beat()
		if s.tellRetries() {
			return
		}
	}
	if !s.loseBlocked() && len(s.queue) > 0 {
		s.deliver(s.queue[0])
	}
}

// runOn clicks Next until a leader is elected, an entry is committed, a scene has something to say,
// a puzzle becomes solved, or nothing more happens.
func (s *Stage) runOn() (frames []Frame) {
	ends := func(f Frame) bool { return f.Decided || f.Remark || f.SceneEnds }
	wasSolved := s.isSolved()
	for len(frames) < mostSteps && len(s.clicks) < mostClicks {
		more := s.click(Press{Do: "next"})
		frames = append(frames, more...)
		if len(more) == 0 || s.hasEnded() || s.isSolved() != wasSolved || slices.ContainsFunc(more, ends) {
			break
		}
		if s.puzzle != nil && more[len(more)-1].Timer != "" { // the student plays the clocks
			break
		}
		if _, elects := s.nextToTimeOut(); s.scene == "" && s.isIdle() && !elects {
			break
		}
	}
	return frames
}

// loseNext loses the next message that would arrive. If none is on its way, that is a heartbeat.
func (s *Stage) loseNext() {
	if s.upcoming() == nil && (len(s.leaders()) == 0 || s.isTimed()) {
		return // a scene can go on
	}
	s.leaveScene()
	if s.upcoming() == nil {
		s.beat()
	}
	if m := s.upcoming(); m != nil {
		s.loseOnTheWay(m)
	}
}

// loseOnTheWay loses equal messages of one sender.
func (s *Stage) loseOnTheWay(lost ...*message) {
	step := s.lose(lost)
	step.Why = "it is lost in transit"
	s.tell(step.And("The nodes are not notified."))
}

// whyStill says why a click has made no step.
func (s *Stage) whyStill(p Press) string {
	switch {
	case s.puzzle != nil:
		return "Nothing more will happen until you make or undo a move."
	case p.Do == "lose":
		return "There is no message to lose."
	case len(s.those(s.reachesMajority)) == 0:
		return "There is no quorum, so nothing can be committed. Click a node or a link."
	case s.hasChangedMembers() && s.lacksWinner():
		return "No node can win an election. Click a node or a link."
	case len(s.held) > 0:
		return "Nothing more will happen until you click a node, a link or a held message."
	}
	return "Nothing more will happen until you click a node or a link."
}
