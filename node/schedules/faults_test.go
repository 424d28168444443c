package schedules

import (
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/network"
)

// others returns the ids of all capitals except the given one.
func (w *world) others(id string) (ids []string) {
	for _, c := range w.capitals {
		if c.id != id {
			ids = append(ids, c.id)
		}
	}
	return ids
}

// find returns the capital with an id, or with a role such as "follower1". If no capital leads now,
// the role "leader" stays with the capital that had it at the last call.
func (w *world) find(idOrRole string) *capital {
	var latest uint64
	for _, c := range w.capitals {
		if term := c.leaderTerm(); term > latest {
			w.leader, latest = c, term
		}
	}
	number, _ := strconv.Atoi(strings.TrimPrefix(idOrRole, "follower")) // 0 if idOrRole is an id or "leader"
	for _, c := range w.capitals {
		if c.id == idOrRole {
			return c
		}
		if c != w.leader {
			if number--; number == 0 {
				return c
			}
		}
	}
	return w.leader
}

// begin begins a step, and returns the function that ends the step.
func (w *world) begin(s step) (end func()) {
	c := w.find(s.capital)
	n, d := c.current()
	switch s.fault {
	case "crash":
		if s.when == "" {
			c.crash()
		} else {
			d.change(func() { d.crashAt = s })
		}
		return func() {
			d.change(func() { d.crashAt = step{} })
			w.start(c)
		}
	case "wipe":
		if !w.allowLoss(c, true) {
			break
		}
		c.crash()
		c.lostDisk.Store(true)
		return func() { w.start(c) }
	case "roll-back", "old-copy", "bad-header":
		return w.forget(c, s.fault)
	case "copy-all":
		return w.copyAll
	case "cut", "slow":
		return w.breakLinks(s, [][2]string{{c.id, w.find(s.to).id}})
	case "isolate", "mute", "deafen", "stall-commits":
		var links [][2]string
		for _, other := range w.others(c.id) {
			if s.fault != "deafen" {
				links = append(links, [2]string{c.id, other})
			}
			if s.fault == "isolate" || s.fault == "deafen" {
				links = append(links, [2]string{other, c.id})
			}
		}
		return w.breakLinks(s, links)
	case "confine":
		if to := w.find(s.to); to != c {
			w.confined = func() { w.confine(c, to, s.delay) }
			w.confined()
		}
	case "wrong-clock":
		c.clockError.Store(int64(s.delay))
	case "slow-disk":
		d.change(func() { d.slow = s.delay })
		return func() { d.change(func() { d.slow = 0 }) }
	case "stall-disk":
		stalled := make(chan struct{})
		d.change(func() { d.stalled = stalled })
		return func() {
			close(stalled)
			d.change(func() { d.stalled = nil })
		}
	case "transfer":
		if leader, _ := w.leader.current(); leader != nil {
			go func() { _ = leader.TransferLeadership(leader.Context(), c.id) }() // the transfer may fail
		}
	case "snapshot":
		if n != nil {
			go func() { _ = n.Snapshot(n.Context()) }()
		}
	case "admit":
		w.moveAbout(c, terms.Move{Verb: terms.VerbAdmit, Admit: new(c.description())})
	case "expel":
		w.moveAbout(c, terms.Move{Verb: terms.VerbExpel, Against: c.id})
	case "seat":
		seating := &terms.Seating{Seats: w.charter.SeatsOf(w.capitals[0].id)}
		w.moveAbout(c, terms.Move{Verb: terms.VerbAdmit, Admit: new(c.description()), Seating: seating})
	case "unseat":
		w.moveAbout(c, terms.Move{Verb: terms.VerbExpel, Against: c.id, Seating: &terms.Seating{}})
	case "remove":
		if !w.allowLoss(c, false) {
			break
		}
		w.setMember(c, false)
		return func() { w.setMember(c, true) }
	}
	return func() {}
}

// confine cuts all links of a capital but the one to a certain other, which gets a delay.
func (w *world) confine(c, to *capital, delay time.Duration) {
	for _, other := range w.others(c.id) {
		s := step{fault: "cut"}
		if other == to.id {
			s = step{fault: "slow", delay: delay}
		}
		w.breakLinks(s, [][2]string{{c.id, other}, {other, c.id}})
	}
}

// allowLoss reports whether a step may wipe the capital c (if wipe is true) or remove c (if wipe is
// false). If the step may do so, allowLoss sets c.wasWiped or c.wasRemoved.
//
// Package node promises nothing if a majority loses its disks. So c and the capitals that were
// wiped before must be a minority. If wipe is true, removed capitals count as wiped, too.
func (w *world) allowLoss(c *capital, wipe bool) bool {
	if w.recordsMembers() && !w.keepsMajority(c) {
		return false
	}
	lost := 1
	for _, other := range w.capitals {
		if other != c && (other.wasWiped || wipe && other.wasRemoved) {
			lost++
		}
	}
	if lost > (len(w.capitals)-1)/2 {
		return false
	}
	c.wasWiped, c.wasRemoved = c.wasWiped || wipe, c.wasRemoved || !wipe
	return true
}

// breakLinks cuts or slows down links, and returns the function that repairs them.
func (w *world) breakLinks(s step, links [][2]string) (repair func()) {
	for _, l := range links {
		switch s.fault {
		case "slow":
			w.net.Change(l[0], l[1], func(f *network.Faults) { f.Slow = s.delay })
		case "stall-commits":
			w.net.Change(l[0], l[1], func(f *network.Faults) { f.LosesEntries = true })
		default:
			w.net.Change(l[0], l[1], func(f *network.Faults) { f.Cut = true })
		}
	}
	return func() {
		for _, l := range links {
			w.net.Change(l[0], l[1], func(f *network.Faults) { *f = network.Faults{} })
		}
	}
}

// start starts a capital. If the capital cannot start, this is a failure.
func (w *world) start(c *capital) {
	if err := c.start(); err != nil {
		w.ledger.fail("no start: %s cannot start again: %v", c.id, err)
	}
}

// restartOn crashes a capital if it runs, and starts it on a disk with the given content.
func (c *capital) restartOn(content storage.Stores) {
	c.crash()
	c.waitStopped()
	c.setDisk(content)
	c.world.start(c)
}

// heal ends all faults.
func (w *world) heal() {
	for _, from := range w.capitals {
		for _, to := range w.capitals {
			if from != to {
				w.net.Change(from.id, to.id, func(f *network.Faults) { *f = network.Faults{} })
			}
		}
	}
	for _, c := range w.capitals {
		c.clockError.Store(0)
		_, d := c.current()
		d.change(func() { d.slow, d.crashAt = 0, step{} })
		if n, _ := c.current(); n != nil && n.Progress().State == raft.Shutdown { // for example after a fork
			c.crash()
		}
		w.start(c)
	}
}
