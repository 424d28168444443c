package node

import (
	"bytes"
	"context"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node/terms"
)

func (c *majorityClock) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.readings, c.own = nil, reading{}
}

func wantRightTime(t *testing.T, n *Node) {
	t.Helper()
	if wrong := time.Until(n.Now()); wrong.Abs() > time.Second {
		t.Errorf("the time of %s is wrong by %v", n.ID(), wrong)
	}
}

// TestSlowClockBesideTheLeader leaves the leader and a slow clock without the third one.
func TestSlowClockBesideTheLeader(t *testing.T) {
	for name, lose := range map[string]func(*cluster){
		"the third is down": func(c *cluster) { c.crash("london") },
		"only the slow one has heard the third": func(c *cluster) {
			c.cut("kyiv", "london", true)
			c.nodes["kyiv"].clock.forget()
		},
		"only the leader has heard the third": func(c *cluster) {
			c.cut("moscow", "london", true)
			c.nodes["moscow"].clock.forget()
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, clocks := clusterWithClocks(t)
				defer c.stop()
				clocks.set(-time.Minute, "moscow")
				time.Sleep(3 * time.Second)
				lose(c)
				time.Sleep(10 * time.Second)
				wantRightTime(t, c.nodes["kyiv"])
				wantRightTime(t, c.nodes["moscow"])
				if r := c.submit("moscow", statementAfter(-time.Minute)); r.Result.Code != terms.RefusedTime {
					t.Errorf("a move that is dated back to the slow clock: got %+v, want it refused", r)
				}
				if off := c.nodes["kyiv"].Stats().ClocksOff; off.Unsure || !maps.Equal(off.Seconds, map[string]int64{"moscow": -60}) {
					t.Errorf("the leader says %+v, want that moscow is 60 s behind", off)
				}
			})
		})
	}
}

// TestTheLeadersTimeCounts gives a follower a wrong result of its own.
func TestTheLeadersTimeCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := clusterWithClocks(t)
		defer c.stop()
		moscow := c.nodes["moscow"]
		c.submit("moscow", statementAfter(-time.Minute)) // a refusal has the time, too
		moscow.clock.mu.Lock()
		moscow.clock.own = reading{time.Now().Add(-time.Hour), time.Now()}
		moscow.clock.mu.Unlock()
		wantRightTime(t, moscow)
	})
}

func TestTheLogNamesAClockOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		core, logs := observer.New(zap.WarnLevel)
		n := &Node{cfg: Config{ID: "kyiv", Clock: time.Now}, log: zap.New(core)}
		compare := func(voters []string, ahead map[string]time.Duration) {
			answers := map[string]reply{}
			for id, d := range ahead {
				answers[id] = reply{Clock: uint64(time.Now().Add(d).UnixNano()), received: time.Now()}
			}
			n.compareClocks(t.Context(), voters, answers, 0)
		}
		for range 3 {
			compare([]string{"kyiv", "london", "moscow"}, map[string]time.Duration{"london": time.Second, "moscow": -time.Minute})
		}
		compare([]string{"kyiv", "moscow"}, map[string]time.Duration{"moscow": -time.Minute})
		all := logs.All()
		if len(all) != 2 || !strings.HasPrefix(all[0].Message, "moscow's clock is 1m behind") || !strings.Contains(all[1].Message, "no majority of the clocks agrees") {
			t.Errorf("the log has %v, want moscow named once, and then that two clocks cannot decide", all)
		}
	})
}

// TestRetryWithItsTimeEnds sends a move again, with its number, after its time has passed.
func TestRetryWithItsTimeEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := clusterWithClocks(t)
		defer c.stop()
		for _, ahead := range []time.Duration{-8 * time.Second, time.Hour} {
			m := statementAfter(ahead)
			m.Number = 1
			r, err := c.nodes["moscow"].Submit(withTimeout(t, time.Minute), m)
			if err != nil || r.Outcome != Refused || r.Result.Code != terms.RefusedTime || r.MayBeRecorded {
				t.Errorf("a time %v from now: got %+v, %v; want a final refusal", ahead, r, err)
			}
		}
		// While the leader works on another copy, which may have come in time, nothing is final.
		c.nodes["kyiv"].arriving.count("moscow", 1)
		m := statementAfter(-8 * time.Second)
		m.Number = 1
		if r, _ := c.nodes["moscow"].Submit(withTimeout(t, time.Minute), m); r.Outcome != Unknown || !r.MayBeRecorded {
			t.Errorf("beside another copy: got %+v, want an unknown outcome", r)
		}
	})
}

// TestAToldReadingReplacesNone lets a capital with a slow clock say that the absent one is slow, too.
// A reading that went back and forth would do the same, by one latency at a time.
func TestAToldReadingReplacesNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, clocks := clusterWithClocks(t)
		defer c.stop()
		clocks.set(-time.Minute, "moscow")
		time.Sleep(3 * time.Second)
		c.crash("london")
		time.Sleep(3 * time.Second)
		c.nodes["moscow"].clock.note(map[string]reading{"london": {time.Now().Add(-time.Minute), time.Now()}}, false, 0)
		time.Sleep(10 * time.Second)
		wantRightTime(t, c.nodes["kyiv"])
	})
}

// TestEarlyMovesThatWentTogether repeats each of two moves of which one copy had no answer.
func TestEarlyMovesThatWentTogether(t *testing.T) {
	now := time.Now()
	at := terms.Instant(now.Unix() + 10)
	early := &reply{Clock: uint64(now.UnixNano()), Results: []terms.Result{{Refused: true, Code: terms.RefusedTime}}}
	call := func(number uint64, numbered bool) *submitCall {
		return &submitCall{move: terms.Move{Number: number}, numbered: numbered, done: make(chan struct{})}
	}
	var s outbox
	s.finish(&submission{calls: []*submitCall{call(5, false), call(6, false)}, time: at, doubt: true}, early)
	for number, want := range map[uint64]Outcome{5: Unknown, 6: Unknown, 7: Refused} {
		retry := call(number, true)
		s.finish(&submission{calls: []*submitCall{retry}, time: at}, early)
		if r, _ := retry.receipt.conclude(); r.Outcome != want {
			t.Errorf("move %d is %v, want %v", number, r.Outcome, want)
		}
	}
}

// TestAnEarlyMoveWithACopyOnItsWay holds back the copy that goes straight to the leader.
func TestAnEarlyMoveWithACopyOnItsWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := clusterWithClocks(t)
		defer c.stop()
		m, kyiv, moscow := statementAfter(20*time.Second), c.nodes["kyiv"], c.nodes["moscow"]
		m.Number, m.Text = 1, "held"
		c.links["kyiv"].Handle(func(ctx context.Context, from string, body []byte) []byte {
			if from == "moscow" && bytes.Contains(body, []byte("held")) {
				return nil // no answer that can be read, so the copy is in doubt
			}
			return kyiv.serve(ctx, from, body)
		})
		for try := range 2 {
			if r, _ := moscow.Submit(withTimeout(t, time.Minute), m); r.Outcome != Unknown || !r.MayBeRecorded {
				t.Errorf("try %d: got %+v, but the first copy can still be recorded", try+1, r)
			}
			c.links["kyiv"].Handle(kyiv.serve)
		}
		time.Sleep(time.Until(m.Time.Time()))
		if r := c.submit("moscow", m); r.Outcome != Recorded {
			t.Errorf("when its time has come: got %+v, want it recorded", r)
		}
	})
}

// TestAnswersFromBeforeASkipAreIgnored lets each kind of answer arrive after the clocks were set ahead.
func TestAnswersFromBeforeASkipAreIgnored(t *testing.T) {
	voters, ahead := []string{"kyiv", "london", "moscow"}, 120*time.Hour
	showing := func(ahead time.Duration) map[string]reply {
		a := reply{Clock: uint64(time.Now().Add(ahead).UnixNano()), sent: time.Now(), received: time.Now()}
		return map[string]reply{"london": a, "moscow": a}
	}
	for name, arrive := range map[string]func(n *Node){
		"a comparison":            func(n *Node) { n.compareClocks(t.Context(), voters, showing(0), 0) },
		"the end of a comparison": func(n *Node) { n.clock.update(voters, voters, 0) },
		"the leader's answer": func(n *Node) {
			a := showing(0)["london"]
			n.clock.follow(&a, 0)
		},
		"a comparison amid a later one": func(n *Node) {
			now := reading{time.Now().Add(ahead), time.Now()}
			n.clock.note(map[string]reading{"kyiv": now, "london": now, "moscow": now}, false, 1)
			n.compareClocks(t.Context(), voters, showing(0), 0)
			n.clock.update(voters, voters, 1)
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			n := &Node{cfg: Config{ID: "kyiv", Clock: time.Now}, log: zap.NewNop()}
			n.compareClocks(t.Context(), voters, showing(0), 0)
			n.cfg.Clock = func() time.Time { return time.Now().Add(ahead) }
			n.ForgetTime()
			arrive(n)
			if got := time.Until(n.Now()); got != ahead {
				t.Errorf("after %s, the time is %v ahead, want %v", name, got, ahead)
			}
		})
	}
}

// TestALateMoveIsRefusedForGoodAfterASkip settles a refusal while the time of the conference is unknown.
func TestALateMoveIsRefusedForGoodAfterASkip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, clocks := clusterWithClocks(t)
		defer c.stop()
		kyiv, late := c.nodes["kyiv"], statementAfter(0)
		late.Capital, late.Number = "moscow", 1
		r, err := kyiv.currentRaft()
		if err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		clocks.set(time.Hour, c.ids...)
		kyiv.ForgetTime()
		if index, stands, err := kyiv.settleRefusal(t.Context(), r, &late); index == 0 || !stands || err != nil {
			t.Errorf("got the index %d, %t, %v; want an index from which the refusal holds", index, stands, err)
		}
	})
}

func TestARefusalIsSettledWithoutAClock(t *testing.T) {
	early := statementAfter(time.Hour)
	if index, stands, err := new(Node).settleRefusal(t.Context(), nil, &early); index != 0 || !stands || err != nil {
		t.Errorf("got the index %d, %t, %v; want a refusal that is not final", index, stands, err)
	}
}
