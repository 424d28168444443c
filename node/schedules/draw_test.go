package schedules

import (
	"cmp"
	"fmt"
	"math/rand"
	"slices"
	"time"
)

// scriptOnly lists the faults that only scripts and forgetSchedule have. If a disk is set back without
// a sign of that, moves can be lost, and package node can only report this.
var scriptOnly = []string{"roll-back"}

// A random schedule has at most maxRemoved steps that remove a capital.
const maxRemoved = 2

// faultChoices lists the faults from which randomStep picks, frequent faults several times.
// randomStep skips those that only scripts may have: see scriptOnly.
var faultChoices = []string{"crash", "crash", "crash", "crash", "cut", "cut", "isolate", "isolate", "mute", "deafen", "slow", "slow",
	"slow-disk", "stall-disk", "transfer", "transfer", "snapshot", "snapshot", "wipe", "roll-back", "remove"}

const ms = time.Millisecond

// randomSchedule returns a random schedule. The same seed always gives the same schedule.
func randomSchedule(seed int64) schedule {
	if seed%7 == 1 {
		return forgetSchedule(seed)
	}
	s := mixedSchedule(seed)
	r := rand.New(rand.NewSource(-seed))
	for i, x := range s.steps {
		if x.fault == "wipe" { // some disks lose only their last writes
			s.steps[i].fault = pick(r, "wipe", "wipe", "old-copy", "bad-header")
		}
	}
	return s
}

// mixedSchedule returns a random schedule of faults of all kinds, except those of forgetSchedule.
func mixedSchedule(seed int64) schedule {
	if seed%5 == 0 {
		return stalledSchedule(seed)
	}
	if seed%3 == 0 {
		return membersSchedule(seed)
	}
	r := rand.New(rand.NewSource(seed))
	s := schedule{seed: seed, capitals: pick(r, 3, 3, 3, 5), trailing: pick[uint64](r, 0, 10, 10240), batch: pick(r, 1, 4, 256),
		every: pick(r, 50*ms, 200*ms, 1000*ms), talks: true}
	removed := 0
	for range 2 + r.Intn(6) {
		step := randomStep(r, s.capitals)
		if step.fault == "remove" {
			if removed++; removed > maxRemoved {
				continue
			}
		}
		s.steps = append(s.steps, step)
	}
	if r.Intn(2) == 0 { // all faults with a duration end together, as when a network switch recovers
		end := 1000*ms + randomTime(r, 4000*ms)
		for i := range s.steps {
			step := &s.steps[i]
			step.at = randomTime(r, end)
			if step.duration > 0 {
				step.duration = end - step.at
			}
		}
	}
	s.steps = append(s.steps, randomLasting(r, s.capitals, s.batch)...)
	slices.SortStableFunc(s.steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	return s
}

// stalledSchedule returns a random schedule in which followers restart while their moves are in the
// leader's log, uncommitted. The stall can outlast any limit on the time of a move.
func stalledSchedule(seed int64) schedule {
	r := rand.New(rand.NewSource(seed))
	s := defaults
	s.seed, s.capitals, s.every, s.talks = seed, pick(r, 3, 5), time.Minute, true
	at, lasts := 2000*ms+randomTime(r, 3000*ms), 4000*ms+randomTime(r, 20000*ms)
	s.steps = []step{{fault: "stall-commits", capital: "leader", at: at, duration: lasts}}
	for i := 1; i < s.capitals; i++ {
		at += randomTime(r, 2000*ms)
		s.steps = append(s.steps, step{fault: "crash", capital: fmt.Sprint("follower", i), at: at, duration: 50 * ms})
	}
	return s
}

// membersSchedule returns a random schedule of admissions and expulsions, with faults just before and after each.
func membersSchedule(seed int64) schedule {
	r := rand.New(rand.NewSource(seed))
	s := schedule{seed: seed, newcomers: pick(r, 0, 0, 1, 2), trailing: pick[uint64](r, 0, 10240), batch: pick(r, 4, 256),
		every: pick(r, time.Second, 4*time.Second)}
	s.capitals = min(pick(r, 3, 3, 3, 4)+s.newcomers, len(capitalIDs))
	outside := slices.Clone(capitalIDs[s.capitals-s.newcomers : s.capitals])
	s.steps = []step{{fault: "transfer", capital: randomCapital(r, s.capitals)}}
	at := 2000 * ms
	for range 1 + r.Intn(4) {
		change := step{fault: "expel", at: at, capital: pick(r, capitalIDs[:s.capitals]...)}
		if len(outside) > 0 && r.Intn(3) > 0 {
			change.fault, change.capital, outside = "admit", outside[0], outside[1:]
		} else {
			outside = append(outside, change.capital)
		}
		s.steps = append(s.steps, change)
		if r.Intn(4) == 0 { // a follower misses the change, and the leader is gone when it returns
			s.steps = append(s.steps,
				step{fault: "crash", capital: "follower1", at: at - 500*ms, duration: 4000*ms + randomTime(r, 6000*ms)},
				step{fault: "wipe", capital: "leader", at: at + randomTime(r, 2000*ms), duration: time.Second})
		}
		for range r.Intn(4) {
			s.steps = append(s.steps, faultNear(r, at, s.capitals))
		}
		at += randomTime(r, 4000*ms)
	}
	withSeating := map[string]string{"admit": "seat", "expel": "unseat"}
	for i, x := range s.steps {
		if fault := withSeating[x.fault]; fault != "" && r.Intn(2) == 0 {
			s.steps[i].fault = fault
		}
	}
	slices.SortStableFunc(s.steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	return s
}

// faultNear returns a random fault that begins near the given time. It can outlast two calls of CheckExpelled.
func faultNear(r *rand.Rand, at time.Duration, capitals int) step {
	s := randomStep(r, capitals)
	if s.fault == "remove" || r.Intn(3) > 0 {
		s = step{fault: pick(r, "crash", "wipe", "wipe", "isolate"), capital: s.capital, duration: 50*ms + randomTime(r, 8000*ms)}
	}
	s.at = at - 1500*ms + randomTime(r, 3000*ms)
	return s
}

// randomLasting returns the faults with which a conference must go on: at most one capital that needs
// a relay or reaches only the leader, and one wrong clock.
func randomLasting(r *rand.Rand, capitals, batch int) (steps []step) {
	if r.Intn(4) > 0 {
		steps = append(steps, step{fault: "confine", at: randomTime(r, 3000*ms), capital: "follower1",
			to: pick(r, "follower2", "follower2", "leader"), delay: pick(r, 0, 0, 100*ms, 400*ms)})
		if batch < defaults.batch { // over a slow link, a follower would need minutes to catch up in such small steps
			steps[0].delay = 0
		}
	}
	if r.Intn(4) > 0 {
		steps = append(steps, step{fault: "wrong-clock", at: pick(r, 0, randomTime(r, 3000*ms)), capital: pick(r, "follower1", randomCapital(r, capitals)),
			delay: pick(r, -time.Hour, -time.Minute, -4*time.Second, 3*time.Second, time.Minute)})
	}
	return steps
}

func randomStep(r *rand.Rand, capitals int) step {
	s := step{fault: pick(r, faultChoices...), at: randomTime(r, 8000*ms), capital: randomCapital(r, capitals)}
	for slices.Contains(scriptOnly, s.fault) {
		s.fault = pick(r, faultChoices...)
	}
	if s.fault == "transfer" || s.fault == "snapshot" {
		return s
	}
	s.duration = pick(r, 50*ms, 200*ms, 500*ms, 1000*ms, 2000*ms, 4000*ms) + randomTime(r, 500*ms)
	switch s.fault {
	case "crash":
		if r.Intn(2) == 0 {
			s.when, s.write = pick(r, "before", "after"), pick(r, writeKinds...)
		}
	case "slow", "cut":
		for s.to = s.capital; s.to == s.capital; {
			s.to = randomCapital(r, capitals)
		}
	}
	if s.fault == "slow" || s.fault == "slow-disk" {
		s.delay = pick(r, 20*ms, 100*ms, 500*ms, 1500*ms)
	}
	return s
}

// randomCapital returns a random role or id of a capital.
func randomCapital(r *rand.Rand, capitals int) string {
	switch r.Intn(4) {
	case 0:
		return "leader"
	case 1:
		return capitalIDs[r.Intn(capitals)]
	}
	return fmt.Sprintf("follower%d", 1+r.Intn(capitals-1))
}

// randomTime returns a random multiple of ten milliseconds that is less than the limit.
func randomTime(r *rand.Rand, limit time.Duration) time.Duration {
	return time.Duration(r.Intn(int(limit/(10*ms)))) * 10 * ms
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.Intn(len(all))] }
