package stage

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

func verdictOn(t *testing.T, id, clicks string) *Verdict {
	t.Helper()
	v, err := PuzzleNamed(id).Judge(id + ".0." + clicks)
	if err != nil {
		t.Fatalf("%s.0.%s: %v", id, clicks, err)
	}
	return v
}

func TestNearMisses(t *testing.T) {
	missed := map[string]bool{}
	for _, c := range []struct{ id, clicks, ticks, why string }{
		{"p-elect", "t2n2", "--", "the vote has not arrived"},
		{"p-elect", "t1n12", "--", "Kyiv commits as a follower"},
		{"p-elect", "t1n12t2n3", "x-", "the committed entry is of an earlier term"},
		{"p-depose", "r2t2d7", "---", "London still leads"},
		{"p-depose", "r2t2d6", "x--", "Paris is in term 2"},
		{"p-depose", "r2t2t1d6", "xx-", "Paris has voted"},
		{"p-split", "t1t2d1d8", "--x", "two candidates"},
		{"p-split", "t1t2t3t4d1", "-xx", "four candidates"},
		{"p-split", "t1t2t3d1", "x-x", "four votes"},
		{"p-split", "t1d4t1t2t2t3t3d13", "x-x", "one vote is of an earlier term"},
		{"p-split", "t1t2t3d1d4", "xx-", "Paris is given three votes"},
		{"p-three", "i0t1n6i1t2", "-", "two leaders and a candidate"},
		{"p-stored", "d1d2d3m4m5m6m7", "-xx", "four logs"},
		{"p-stored", "n8", "x-x", "London has the answers"},
		{"p-stored", "d1d2d3d4m5m6m7", "xx-", "an answer is on its way"},
		{"p-stored", "d1d2d3d4m5m6m7k8", "xx-", "an answer is held"},
		{"p-save", "t1n17", "-x", "another entry is committed"},
		{"p-save", "t1n6", "-x", "nothing is committed"},
		{"p-save", "t4n23t1", "x-", "Paris is only a candidate"},
		{"p-shorter", "t1n11", "---", "London has voted for itself"},
		{"p-shorter", "t1n11i1h02t2n2", "x-x", "Kyiv is only a candidate"},
		{"p-shorter", "t1n11i1h02t2n2x02h12t2n6", "x-x", "Kyiv leads in a later term"},
		{"p-shorter", "r0n20t1n9", "xx-", "the logs are equally long"},
		{"p-stale", "e0d1", "-x", "the client still waits"},
		{"p-stale", "e0d1d3t1", "x-", "Paris is only a candidate"},
		{"p-stale", "t1d2d3d5d6e1d7d8", "x-", "the stale leader is an old one"},
		{"p-twice", "e0d1c0", "---", "the amendment does not count yet"},
		{"p-twice", "e0n9g0n9", "-xx", "the client has always known"},
		{"p-twice", "e0d1c0t1n12s0n5g0n3", "x--", "the repeat is only stored"},
		{"p-twice", "e0d1d2c0m3m4s0t1d5d7d8d10g0m11n12", "x-x", "the first entry answers the retry"},
		{"p-twice", "e0d1c0t1n12s0n5g0nc0s0n20", "xx-", "the client misses its answer again"},
		{"p-erase", "d1i0i1t4n40", "-x", "the veto was in two logs"},
		{"p-erase", "n9", "x-", "the veto itself is committed"},
		{"p-forget", "t1d1", "--", "only term 2 has had a leader"},
		{"p-forget", "t1t2d1d5d3n2", "x-", "London remembers its vote"},
		{"p-forget", "t1n12t2n3", "x-", "the winners have different terms"},
		{"p-shrink", "v0n4c2c3c4n9", "x-", "the nodes respond before they crash"},
		{"p-shrink", "c2c3c4o04v0n20", "x-", "the removal comes too late"},
		{"p-shrink", "o04n7o03n5c2v0n9", "-x", "the removed nodes still run"},
		{"p-undo", "i0o04t2n20r0n20", "--", "only London had the removal"},
		{"p-undo", "o04d1i0i1t2n20h12n20", "x-", "London still has the removal"},
		{"p-unseen", "i2v0n4z0", "-x", "Kyiv is still isolated"},
		{"p-unseen", "v0n9z2", "x-", "Kyiv compacts the veto itself"},
		{"p-unseen", "i2v0z0n4r2n9", "x-", "the snapshot comes too early"},
		{"p-empty", "i2v0n4i0h12t1n3z1", "---", "the snapshot follows the election"},
		{"p-empty", "i2v0n4z1z2i0h12t1n3", "x--", "the voter has no entries"},
		{"p-empty", "z1t1n3", "xx-", "the voter is not behind"},
		{"p-behind", "i2v0n3r2n9t2n3", "--", "Kyiv has caught up"},
		{"p-behind", "i0v0h02t2n4", "x-", "the veto was never committed"},
		{"p-mismatch", "i0v0t1n7r0n20", "--", "the conflict is among the sent entries"},
		{"p-unsaved", "i2v0n9c1s1h12t2n3", "--", "Paris has saved the veto"},
		{"p-unsaved", "i0v0c0t1n9", "x-", "the lost veto was never committed"},
	} {
		t.Run(c.id+" "+c.why, func(t *testing.T) {
			v, got := verdictOn(t, c.id, c.clicks), ""
			for _, tick := range v.Ticks {
				got += map[bool]string{true: "x", false: "-"}[tick.Held]
				missed[c.id+tick.Text] = missed[c.id+tick.Text] || !tick.Held
			}
			if got != c.ticks || v.Solved {
				t.Errorf("got %+v, want it unsolved with %s", v, c.ticks)
			}
		})
	}
	for _, p := range puzzles {
		for _, tick := range verdictOn(t, p.ID, "").Ticks {
			if !missed[p.ID+tick.Text] {
				t.Errorf("%s has no near miss for %q", p.ID, tick.Text)
			}
		}
	}
}

func TestDeadEndsComeAtOnce(t *testing.T) {
	for _, c := range []struct{ id, before, fatal, want string }{
		{"p-erase", "n", "n", "A majority has stored the veto entry"},
		{"p-erase", "t4d1", "d2", "A majority has stored the veto entry"},
		{"p-erase", "d1i0t4d8d9d7d10d11i4t1n10x13d24d27d28r0", "d23", "A majority has stored the veto entry"},
		{"p-unseen", "v0d1", "d2", "Kyiv has stored a veto"},
		{"p-undo", "o04n4", "n", "removal is committed"},
		{"p-stale", "e0n2t1", "d5", "stopped waiting"},
		{"p-stale", "t1", "e1", "stopped waiting"},
		{"p-stale", "e1", "m1", "amendment was lost"},
	} {
		before, after := verdictOn(t, c.id, c.before).DeadEnd, verdictOn(t, c.id, c.before+c.fatal).DeadEnd
		if before != "" || !strings.Contains(after, c.want) {
			t.Errorf("%+v: the dead end is %q before the click, and %q after it", c, before, after)
		}
	}
}

// TestADeadEndIsFinal leaves a solution at a random click. The judge must also agree with the page.
func TestADeadEndIsFinal(t *testing.T) {
	for _, seed := range depth.Seeds[uint64](200) {
		random := rand.New(rand.NewPCG(seed, 0))
		p := PuzzleNamed([]string{"p-erase", "p-stale"}[seed%2])
		solution, _ := parseAddress(p.Solution)
		s, frames := stepsOf(t, p.ID+".0."+writeClicks(solution.clicks[:random.IntN(len(solution.clicks))]))
		if s.verdict.DeadEnd != "" {
			t.Fatalf("%s is a part of the solution, and a dead end", addressOf(s, 0))
		}
		kinds := slices.Concat(p.Allowed, slices.Repeat([]string{"next", "deliver"}, 6))
		for range 80 {
			click := Press{Do: kinds[random.IntN(len(kinds))], Capital: random.IntN(len(s.nodes))}
			if all := s.underWay(); len(all) > 0 {
				click.Message = all[random.IntN(len(all))].id
			}
			frames = append(frames, do(t, s, click)...)
		}
		for i, f := range frames[1:] {
			if frames[i].Goal.DeadEnd != "" && f.Goal.DeadEnd == "" {
				t.Errorf("%s leaves its dead end", addressOf(s, i))
			}
		}
		if v := verdictOn(t, p.ID, writeClicks(s.clicks)); !reflect.DeepEqual(v, s.verdict) {
			t.Errorf("%s is judged as %+v, and shown as %+v", addressOf(s, 0), v, s.verdict)
		}
		s.Close()
	}
}

func liveBytes() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc + m.StackInuse)
}

// Each timeout adds four messages that never arrive.
func TestJudgingNeedsLittleMemory(t *testing.T) {
	const bytesPerClick = 8 << 10
	p, clicks := *PuzzleNamed("p-split"), depth.Cases(mostClicks)
	before, grown := liveBytes(), 0
	p.deadEnd = func(s *Stage) string {
		if len(s.clicks) == clicks {
			grown = liveBytes() - before
		}
		return ""
	}
	_, err := p.Judge(fmt.Sprint(p.ID, ".0.", strings.Repeat("t1", clicks)))
	if err != nil || grown == 0 || grown > clicks*bytesPerClick {
		t.Errorf("%d clicks hold %d bytes, with the error %v", clicks, grown, err)
	}
}
