package node

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
)

// The time of the conference is the latest time that the clocks of a majority of the voters have
// reached. The leader computes it and sends it with each answer; the others date their moves by
// that. Every capital keeps what the clocks showed, since it can be the next leader.

// maxClockError is how far a clock may differ from the time of the conference before it is named.
const maxClockError = 2 * time.Second

// reading is what a clock showed at a moment. It goes on by this machine's monotonic clock, which
// stays right if the time of day is wrong.
type reading struct {
	shown time.Time
	at    time.Time
}

func (r reading) now() time.Time { return r.shown.Add(time.Since(r.at)) }

// majorityClock knows the time of the conference.
type majorityClock struct {
	mu       sync.Mutex         // protects the other fields
	readings map[string]reading // by capital: the last reading of its clock
	own      reading            // the time of the conference as this capital computes it; zero if no majority has answered yet
	leaders  reading            // the time at which a move that is sent now reaches the leader; zero if the leader does not say it
	off      ClocksOff

	// jumps counts the calls of ForgetTime. Whoever asks for the time reads it first, and passes it on with
	// the answer. If it has changed by then, the answer may be from before the clocks were set, and is ignored.
	jumps int
}

// ClocksOff names the clocks that differ from the time of the conference by more than two seconds.
type ClocksOff struct {
	Seconds map[string]int64 `json:"seconds,omitempty"` // by capital: how far its clock is ahead; negative if it is behind
	Unsure  bool             `json:"unsure,omitempty"`  // no majority of the clocks agrees, so the named clocks may be the right ones
}

// Describe says in a sentence for each clock how far it is off, and what to do.
func (c ClocksOff) Describe() (sentences []string) {
	for _, id := range slices.Sorted(maps.Keys(c.Seconds)) {
		by, side := time.Duration(c.Seconds[id])*time.Second, "ahead of"
		if by < 0 {
			side = "behind"
		}
		cure := "correct that machine's clock"
		if c.Unsure {
			cure = "no majority of the clocks agrees, so that time may be wrong. Check the clocks of all machines"
		}
		sentence := fmt.Sprintf("%s's clock is %s %s cluster time: %s", id, textfile.Duration(by.Abs()), side, cure)
		sentences = append(sentences, sentence)
	}
	return sentences
}

// note stores readings. One that another capital has told counts only if there is none: it has lost the
// time of its way, and the teller's own machine may have stood still.
func (c *majorityClock) note(readings map[string]reading, told bool, jumps int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if jumps != c.jumps {
		return
	}
	if c.readings == nil {
		c.readings = map[string]reading{}
	}
	for id, r := range readings {
		if _, known := c.readings[id]; !known || !told {
			c.readings[id] = r
		}
	}
}

// unheard returns the voters of whose clocks there is no reading.
func (c *majorityClock) unheard(voters []string) []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(voters), func(id string) bool {
		_, known := c.readings[id]
		return known
	})
}

// update computes the time of the conference. The parameter "answered" has the capitals whose clocks
// were just read, and must include a majority of the voters.
//
// The other voters count with their last reading. Otherwise the time would go back whenever the only
// capital that answers has a slow clock, and jump forward later, which shortens every open window.
// An old reading cannot move the result beyond the clocks that were just read: those are a majority.
func (c *majorityClock) update(voters, answered []string, jumps int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if jumps != c.jumps {
		return
	}
	var clocks []time.Time
	for _, id := range voters {
		if r, known := c.readings[id]; known {
			clocks = append(clocks, r.now())
		}
	}
	slices.SortFunc(clocks, func(a, b time.Time) int { return b.Compare(a) })
	reached := clocks[len(voters)/2]
	c.own, c.off = reading{reached, time.Now()}, ClocksOff{}
	for _, id := range answered {
		if ahead := c.readings[id].now().Sub(reached); ahead.Abs() > maxClockError {
			if c.off.Seconds == nil {
				c.off.Seconds = map[string]int64{}
			}
			c.off.Seconds[id] = int64(ahead.Round(time.Second) / time.Second)
		}
	}
	agreeing := slices.DeleteFunc(clocks, func(t time.Time) bool { return t.Sub(reached).Abs() > maxClockError })
	c.off.Unsure = len(c.off.Seconds) > 0 && len(agreeing) <= len(voters)/2
}

// now returns the time of the conference as this capital computes it. It returns false if no
// majority has answered a comparison yet.
func (c *majorityClock) now() (time.Time, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.own.now(), !c.own.at.IsZero()
}

// follow notes the time in an answer of the leader. That is the time at which the request arrived,
// and it counts from the moment at which the request was sent. So a move over a slow link is not
// already older than the record when it arrives.
func (c *majorityClock) follow(a *reply, jumps int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if jumps != c.jumps {
		return
	}
	c.leaders = reading{}
	if a.Clock != 0 && !a.sent.IsZero() {
		c.leaders = reading{time.Unix(0, int64(a.Clock)), a.sent}
	}
}

func (c *majorityClock) clocksOff() ClocksOff {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.off // update replaces the map, and never changes it
}

// Now returns the time for a new move: the time of the conference as the leader has told it. Until
// then, the capital computes it or, if too few have answered, takes its own clock.
func (n *Node) Now() time.Time {
	n.clock.mu.Lock()
	leaders := n.clock.leaders
	n.clock.mu.Unlock()
	if !leaders.at.IsZero() && !n.IsLeader() {
		return leaders.now()
	}
	if now, known := n.clock.now(); known {
		return now
	}
	if n.cfg.Clock != nil {
		return n.cfg.Clock()
	}
	return time.Now()
}

// ForgetTime tells the node that the clocks of all capitals were set at once. It forgets the time of
// the conference, and goes by its own clock until it has compared them again.
func (n *Node) ForgetTime() {
	c := &n.clock
	c.mu.Lock()
	defer c.mu.Unlock()
	c.own, c.leaders, c.off = reading{}, reading{}, ClocksOff{}
	c.jumps++
}

func (c *majorityClock) jumpCount() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.jumps
}

// compareClocks computes the time of the conference from the voters' answers to a comparison. A
// capital without a clock counts with this one's.
func (n *Node) compareClocks(ctx context.Context, voters []string, answers map[string]reply, jumps int) {
	if n.cfg.Clock == nil {
		return
	}
	own := reading{n.cfg.Clock().Round(0), time.Now()} // without its monotonic part, which Sub would prefer
	read, differ := map[string]reading{n.cfg.ID: own}, false
	for id, a := range answers {
		read[id] = own
		if a.Clock != 0 {
			read[id] = reading{time.Unix(0, int64(a.Clock)), a.received}
		}
		differ = differ || read[id].now().Sub(own.now()).Abs() > maxClockError/2
	}
	n.clock.note(read, false, jumps)
	heard := len(answers)
	if slices.Contains(voters, n.cfg.ID) {
		heard++
	}
	if unheard := n.clock.unheard(voters); differ && len(unheard) > 0 { // the missing clocks decide who is right
		n.askForReadings(ctx, unheard, answers, jumps)
	}
	if heard <= len(voters)/2 {
		return
	}
	before := n.clock.clocksOff()
	n.clock.update(voters, slices.Collect(maps.Keys(read)), jumps)
	off := n.clock.clocksOff()
	if off.Unsure != before.Unsure || !maps.EqualFunc(off.Seconds, before.Seconds, func(a, b int64) bool { return (a < 0) == (b < 0) }) {
		for _, sentence := range off.Describe() {
			n.log.Warn(sentence)
		}
	}
}

const clocksForm = "parley clocks 1"

// toldReading is a reading as one capital tells it to another.
type toldReading struct {
	Capital string
	Shows   uint64 // by now, in nanoseconds since 1970
}

type toldReadings []toldReading

func (t *toldReadings) fields(c *terms.Codec) {
	c.Form(clocksForm)
	terms.List(c, (*[]toldReading)(t), func(r *toldReading) { c.Fields(&r.Capital, &r.Shows) })
}

// encode returns all readings, as the answer to askForReadings.
func (c *majorityClock) encode() []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	var told toldReadings
	for _, id := range slices.Sorted(maps.Keys(c.readings)) {
		told = append(told, toldReading{id, uint64(c.readings[id].now().UnixNano())})
	}
	return terms.Encode(told.fields)
}

// askForReadings asks the capitals that have answered what they know of the unheard clocks.
func (n *Node) askForReadings(ctx context.Context, unheard []string, answers map[string]reply, jumps int) {
	var asking sync.WaitGroup
	for _, peer := range slices.Sorted(maps.Keys(answers)) {
		asking.Go(func() {
			var told toldReadings
			if n.ask(ctx, peer, compareTimeout, new(toldReadings).fields, told.fields) != nil {
				return
			}
			read := map[string]reading{}
			for _, r := range told {
				if slices.Contains(unheard, r.Capital) {
					read[r.Capital] = reading{time.Unix(0, int64(r.Shows)), time.Now()}
				}
			}
			n.clock.note(read, true, jumps)
		})
	}
	asking.Wait()
}
