package stage

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

var snapshotScenes = []string{"snapshot", "compacted"}

// withSnapshots mixes snapshots into random clicks, with the entries and repairs that make a leader send them.
// For every third seed time runs, and for every fourth the members change.
func withSnapshots(seed uint64) func(*rand.Rand, *Stage) Press {
	choose := randomPress
	if seed%3 == 0 {
		choose = randomPressInTime
	}
	if seed%4 == 0 {
		choose = withChanges(choose)
	}
	return func(r *rand.Rand, s *Stage) Press {
		c, leaders := r.IntN(len(s.nodes)), s.leaders()
		switch n := r.IntN(100); {
		case s.scene != "":
			return Press{Do: "next"}
		case n < 6 && len(leaders) > 0:
			return Press{Do: "amend", Capital: leaders[r.IntN(len(leaders))]}
		case n < 14 && len(leaders) > 0:
			return Press{Do: "snapshot", Capital: leaders[r.IntN(len(leaders))]}
		case n < 18:
			return Press{Do: "snapshot", Capital: c}
		case n < 24:
			return Press{Do: []string{"reconnect", "restart"}[r.IntN(2)], Capital: c}
		}
		return choose(r, s)
	}
}

// TestRandomSnapshots checks what TestRandomPresses does, with snapshots: above all, that each state is that of
// the committed entries, and that a link gives the same steps again.
func TestRandomSnapshots(t *testing.T) {
	seeds, used := uint64(12), map[string]bool{}
	if depth.IsFull() {
		seeds = 400
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			scene := ""
			if int(seed) < len(snapshotScenes) {
				scene = snapshotScenes[seed]
			}
			played := pressAtRandom(t, seed, scene, withSnapshots(seed), used)
			s, frames := stepsOf(t, played.Address)
			if digestOf(frames) != played.Digest {
				t.Fatalf("%s is replayed differently", played.Address)
			}
			if wrong := unsettledIn(frames); wrong != "" {
				t.Errorf("in %s, %s", played.Address, wrong)
			}
			wantSnapshotsToAgree(t, frames)
			wantMembersToCatchUp(t, s)
		})
	}
	wantAllSaid(t, snapshotClaims, used)
}

// wantSnapshotsToAgree compares all snapshots of one index. A node's is read from its log, and a message's from
// the data that the library sends.
func wantSnapshotsToAgree(t *testing.T, frames []Frame) {
	byIndex := map[uint64]Snapshot{}
	compare := func(saved Snapshot) {
		if first, isKnown := byIndex[saved.Index]; isKnown && !reflect.DeepEqual(first, saved) {
			t.Fatalf("one snapshot is %+v, and another %+v", first, saved)
		}
		byIndex[saved.Index] = saved
	}
	for _, f := range frames {
		for _, saved := range f.Snapshots {
			compare(saved.Snapshot)
		}
		for _, m := range f.Messages {
			if m.Snapshot != nil {
				compare(*m.Snapshot)
			}
		}
	}
}

// wantMembersToCatchUp repairs all faults, and clicks Next.
func wantMembersToCatchUp(t *testing.T, s *Stage) {
	do(t, s, Press{Do: "clock"})
	for c := range s.nodes {
		do(t, s, Press{Do: "reconnect", Capital: c})
		do(t, s, Press{Do: "restart", Capital: c})
	}
	for range 600 {
		do(t, s, Press{Do: "next"})
	}
	leader := s.latestLeader()
	if lacksLeader := leader < 0 && !s.hasChangedMembers(); lacksLeader || !s.isStill {
		t.Fatalf("%s does not come to rest with a leader", addressOf(s, 0))
	}
	for c, n := range s.shown {
		if leader >= 0 && s.shown[leader].counts(c) && n.applied != s.shown[leader].last() {
			t.Errorf("after %s, %s has not caught up", addressOf(s, 0), s.names[c])
		}
	}
}

// TestAddressesWithSnapshots pins links. Do not update its file: links on slides would show other steps.
func TestAddressesWithSnapshots(t *testing.T) {
	const sent = "free3.0.i2v0n4z0r2n" // London's snapshot is on its way to Kyiv
	var got strings.Builder
	for _, c := range []struct{ address, says string }{
		{"snapshot.0.n80", "It discards its whole log, which has no entry 7 from term 3."},
		{"compacted.0.n60", "The duplicate has no effect."},
		{"free3.0.z1e0d1m3n30", "Paris stores nothing new"},
		{"free3.0.i2e0n6z1c0r2t1n3", "Paris's last index (4) is higher than its own (3). An empty log ends"},
		{"free3.0.z1c1s1n4", "It has no entries to replay."},
		{sent + "ln9", "London's snapshot does not reach Kyiv"},
		{sent + "nln9", "Kyiv only acknowledges London's snapshot"},
		{sent + "t2n9", "Kyiv refuses London's snapshot"},
		{"free.0.i2o04n20z0r2n9", "from term 2. It now counts London, Paris, Kyiv and Moscow"},
		{"free7.0.i2v0n20z0r2w300n30", "Kyiv installs London's snapshot"},
	} {
		_, frames := stepsOf(t, c.address)
		if !strings.Contains(textOf(frames), c.says) {
			t.Errorf("%s: no step says %q:\n%s", c.address, c.says, textOf(frames))
		}
		saved := statesIn(frames[len(frames)-1])
		fmt.Fprintln(&got, c.address, saved, digestOf(withoutWording(withoutMessages(frames))))
	}
	golden.Check(t, "testdata/snapshot-addresses.txt", got.String())
}

// statesIn gives each node's last included index, last index and buffer.
func statesIn(f Frame) (all []string) {
	for c, n := range f.Nodes {
		all = append(all, fmt.Sprintf("%d/%d/%s", f.Snapshots[c].Index, n.Last, cmp.Or(n.Holds, &Truce{}).Buffer))
	}
	return all
}

func TestClientsOfANodeThatInstalls(t *testing.T) {
	s, _ := stepsOf(t, "free3.0.e2q2n2i2n20z0r2n9")
	if n := s.shown[kyiv]; n.snapshot.Index != 5 || n.Move.Fate != recorded || n.Read.Fate != unknown {
		t.Errorf("Kyiv has the snapshot %+v, and its client %+v", n.snapshot, n.Local)
	}
}

func TestOfferedSnapshots(t *testing.T) {
	for clicks, want := range map[string]string{
		"":        "",
		"c1":      "Paris is down.",
		"c1s1":    "Paris must first apply an entry.",
		"z1e0n":   "Paris has applied nothing since its last snapshot.",
		"z1t2n20": "Paris has applied only no-ops since its last snapshot.",
		"z1e0n9":  "",
	} {
		s, frames := stepsOf(t, "free3.0."+clicks)
		why := frames[len(frames)-1].Snapshots[paris].Why
		if steps := do(t, s, Press{Do: "snapshot", Capital: paris}); why != want || (len(steps) > 0) != (want == "") {
			t.Errorf("%s: got %q and %d steps, want %q", clicks, why, len(steps), want)
		}
	}
}

func TestOtherPuzzlesHaveNoSnapshots(t *testing.T) {
	for _, p := range puzzles {
		_, first := open(t, p.ID)
		_, err := p.Judge(p.ID + ".0.z1")
		if want := p.Group == "Snapshots"; (first.Snapshots != nil) != want || (err == nil) != want {
			t.Errorf("%s offers %v, and the click gives the error %v", p.ID, first.Snapshots, err)
		}
	}
}

// TestRemarksOnSnapshots compares London, Paris and Kyiv at each remark with what that says.
func TestRemarksOnSnapshots(t *testing.T) {
	for scene, want := range map[string]string{
		"snapshot": "[0/4/10 km 4/4/10 km 0/4/10 km][0/5/30 km 4/5/10 km 0/5/30 km]" +
			"[0/8/30 km 7/7/35 km 0/7/35 km][7/7/35 km 7/7/35 km 0/7/35 km]",
		"compacted": "[5/5/30 km 0/5/30 km 5/5/30 km][5/6/30 km 0/6/30 km 5/6/30 km]",
	} {
		_, frames := stepsOf(t, scene+".0.n80")
		got := ""
		for _, f := range frames {
			if f.Remark {
				got += fmt.Sprint(statesIn(f)[:3])
			}
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", scene, got, want)
		}
	}
}
