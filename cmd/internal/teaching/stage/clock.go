package stage

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// The times of the stage's clock, in milliseconds. Addresses depend on them, and on the order of the draws.
const (
	shortestTimeout = 150
	longestTimeout  = 300
	heartbeatPause  = shortestTimeout / 2
	travelTime      = 10
)

const whoseClock = "The clock is Parley's, and the votes are hashicorp/raft's."

// clock chooses the next step while time runs. It is the stage's own, and follows figure 2 of the paper:
// hashicorp/raft's timers cannot be read, seeded or narrowed. The nodes' own clocks still stand still.
type clock struct {
	now     int
	longest int // timeout; 0 while the lecturer plays the timers
	draws   rand.PCG
	due     [mostNodes]int // when a node's election timer runs out or, for a leader, its next heartbeat leaves
}

// Clock is the time of a step, in milliseconds.
type Clock struct {
	Now     int   `json:"now"`
	Next    int   `json:"next"`    // of the step that Next makes
	Longest int   `json:"longest"` // timeout
	Ends    []int `json:"ends"`    // of each node's election timer; 0 if it has none
}

func (s *Stage) isTimed() bool { return s.clock.longest > 0 }

// setClock starts all timers again, so that a new range shows at once.
func (s *Stage) setClock(longest int) {
	s.clock.longest = longest
	for c := range s.nodes {
		s.wind(c)
	}
	if longest == 0 {
		for _, m := range s.underWay() {
			m.due = 0
		}
	}
}

// clockStep tells a new range of timeouts.
func clockStep(longest int) raftsteps.Step {
	head := fmt.Sprintf("Each election timeout is now drawn from %d to %d ms", shortestTimeout, longest)
	switch longest {
	case 0:
		return raftsteps.Step{Head: "Time stands still"}.And("You control the timers again.")
	case shortestTimeout:
		head = fmt.Sprintf("Each election timeout is now exactly %d ms", longest)
	}
	return raftsteps.Step{Head: head}.And("All timers restart. %s", whoseClock)
}

// wind restarts a node's timer.
func (s *Stage) wind(c int) {
	switch k := &s.clock; {
	case !s.isTimed():
	case s.shown[c].role == raft.Leader:
		k.due[c] = k.now + heartbeatPause
	default:
		k.due[c] = k.now + shortestTimeout + int(k.draws.Uint64()%uint64(k.longest-shortestTimeout+1))
	}
}

// nextEvent returns what happens first: a message arrives, or else a node's timer runs out.
func (s *Stage) nextEvent() (at int, m *message, c int) {
	at, c = s.clock.now, raftsteps.Nobody
	hasTimer := func(c int) bool { return s.shown[c].role == raft.Leader || s.canTimeOut(c) }
	for _, other := range s.those(hasTimer) {
		if c == raftsteps.Nobody || s.clock.due[other] < at {
			at, c = s.clock.due[other], other
		}
	}
	i := slices.IndexFunc(s.queue, func(m *message) bool { return !s.isLostAgain(m) })
	if i >= 0 && (c == raftsteps.Nobody || s.queue[i].due <= at) {
		return s.queue[i].due, s.queue[i], raftsteps.Nobody
	}
	return at, nil, c
}

// tick moves the clock to the next event, and makes its step.
func (s *Stage) tick() {
	at, m, c := s.nextEvent()
	s.clock.now = at
	for _, old := range slices.Clone(s.queue) {
		if old.due <= at && s.isLostAgain(old) {
			s.drop(old)
		}
	}
	switch {
	case m != nil && s.obstacleOf(m) != none:
		s.loseBlocked()
	case m != nil:
		s.deliver(m)
	case c == raftsteps.Nobody: // no node has a timer
	case s.shown[c].role != raft.Leader:
		s.timeOut(c)
	case s.awaited() != nil:
		s.giveUp(s.awaited())
	default:
		s.sendHeartbeats(c)
	}
}

// sendHeartbeats always makes a step. So mostClicks keeps a leader's own clock below its lease: see patience.
func (s *Stage) sendHeartbeats(c int) {
	s.nodes[c].process.wait(longestPause)
	s.wind(c)
	sent := s.collect(c)
	if len(sent) == 0 {
		const why = "its last messages are still waiting for responses"
		s.tell(raftsteps.Step{Head: s.names[c] + " skips a heartbeat", Why: why})
		return
	}
	appends := slices.DeleteFunc(slices.Clone(sent), (*message).isSnapshot)
	if len(appends) > 0 {
		s.tell(raftsteps.Step{Head: fmt.Sprintf("%s sends AppendEntries to %s", s.names[c], s.names.List(receiversOf(appends))),
			Why: fmt.Sprintf("a leader does so every %d ms, to restart its followers' election timers", heartbeatPause)})
	}
	for _, m := range sent {
		needsStep := len(appends) == 0 || !s.isLostAgain(m)
		if m.isSnapshot() && needsStep {
			s.tellSnapshotSent(m)
		}
	}
}

// readClock gives new messages their time of arrival, and returns the clock of a frame.
func (s *Stage) readClock() *Clock {
	if !s.isTimed() {
		return nil
	}
	for _, m := range s.queue {
		if m.due == 0 {
			m.due = s.clock.now + travelTime
		}
	}
	k := &Clock{Now: s.clock.now, Longest: s.clock.longest, Ends: make([]int, len(s.nodes))}
	k.Next, _, _ = s.nextEvent()
	for _, c := range s.those(s.canTimeOut) {
		k.Ends[c] = s.clock.due[c]
	}
	return k
}
