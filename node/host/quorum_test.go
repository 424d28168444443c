package host

import (
	"math/bits"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/internal/format"
)

// TestQuorumAndSparesAgreeWithEveryCrash tries all sets of crashes on random clusters with two observers.
func TestQuorumAndSparesAgreeWithEveryCrash(t *testing.T) {
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		voters := "abcdefg"[:1+random.IntN(7)]
		var machines []Machine
		var sound []string
		var cuts [][2]string
		for _, id := range strings.Split(voters+"xy", "") {
			x := nodeAt(id, follower, 9, voters)
			x.programFormat, x.recordFormat = format.Newest, format.Newest
			switch draw := random.IntN(16); {
			case id == "x": // it knows the voters and the record
			case draw == 0:
				x = Machine{ID: id, State: Down}
			case draw == 1:
				x.State, x.LastIndex, x.voters = Waiting, 0, nil
			case draw == 2:
				x.programFormat, x.recordFormat = format.Newest-1, format.Newest-1
			case draw == 3:
				x.StorageError = "disk full"
			case id != "y":
				sound = append(sound, id)
			}
			for _, other := range machines {
				if random.Uint64N(8) < seed%3 {
					cuts = append(cuts, [2]string{id, other.ID})
				}
			}
			machines = append(machines, x)
		}
		n := electionAmong(machines, cuts...)
		winner := func(alive []string) int {
			return slices.IndexFunc(alive, func(id string) bool {
				votes := those(alive, func(other string) bool { return !n.Broken(id, other) })
				return 2*len(votes) > len(voters) && !n.Broken(id, n.Leader)
			})
		}
		first := winner(sound)
		if want := first >= 0; n.HasQuorum() != want || slices.ContainsFunc(n.Running, n.CanRecord) != want {
			t.Fatalf("seed %d: HasQuorum or CanRecord is not %t", seed, want)
		}
		if first >= 0 {
			n.Leader = sound[first]
		}
		want := len(sound)
		for crashed := range uint(1) << len(sound) {
			alive := those(sound, func(id string) bool { return crashed>>slices.Index(sound, id)&1 == 0 })
			if winner(alive) < 0 {
				want = min(want, bits.OnesCount(crashed)-1)
			}
		}
		if got := n.Spares(); got > want || got < want && (got < 1 || len(cuts) == 0) {
			t.Fatalf("seed %d: %d spares, want %d", seed, got, want)
		}
	}
}

func TestANodeThatIsLeftBehindIsNoSpare(t *testing.T) {
	machines := []Machine{nodeAt("a", leader, 9, "abc"), nodeAt("b", follower, 9, "abc"), nodeAt("c", follower, 5, "abc")}
	machines[0].programFormat, machines[1].programFormat = format.Newest, format.Newest
	machines[2].programFormat = format.Newest - 1
	for recorded, want := range map[int]int{format.Newest - 1: 1, format.Newest: 0} {
		machines[0].recordFormat = recorded
		n := electionAmong(machines)
		n.Leader = "a"
		if n.Spares() != want || n.CanRecord("c") != (want == 1) {
			t.Errorf("record format %d: %d spares, want %d; CanRecord = %t", recorded, n.Spares(), want, n.CanRecord("c"))
		}
	}
}

// TestNoQuorumOfNodesThatWaitInVain has random copies, each of which needs the logs of all voters.
func TestNoQuorumOfNodesThatWaitInVain(t *testing.T) {
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		voters := "abcde"[:2+random.IntN(4)]
		ids := strings.Split(voters, "")
		machines := []Machine{nodeAt("a", Waiting, 9, voters)}
		var gone []string
		for _, id := range ids[1:] {
			x := nodeAt(id, Waiting, 9, voters)
			switch random.IntN(8) {
			case 0:
				x, gone = Machine{ID: id, State: Down}, append(gone, id)
			case 1:
				x.LastIndex, x.voters, gone = 0, nil, append(gone, id)
			}
			machines = append(machines, x)
		}
		var cuts [][2]string
		if random.IntN(2) == 0 {
			for _, id := range ids[1:] {
				cuts = append(cuts, [2]string{"a", id})
			}
		}
		for i := range machines {
			x := &machines[i]
			isUnheard := func(id string) bool {
				return slices.Contains(gone, id) || len(cuts) > 0 && (id == "a") != (x.ID == "a")
			}
			if x.LastIndex > 0 {
				x.waitsFor = those(ids, isUnheard)
			}
		}
		n := electionAmong(machines, cuts...)
		isStuck, stall := len(gone)+len(cuts) > 0, n.Stall()
		if n.HasQuorum() == isStuck || (stall != nil) != isStuck {
			t.Fatalf("seed %d: HasQuorum = %t, and the stall is %v", seed, n.HasQuorum(), stall)
		}
		if isStuck && !slices.Equal(slices.Sorted(slices.Values(slices.Concat(stall.Down, stall.Lost))), gone) {
			t.Fatalf("seed %d: the stall is %+v, but %q are gone", seed, *stall, gone)
		}
	}
}

func TestARestoreUsesTheNonVoterThatIsAhead(t *testing.T) {
	stall := &Stall{Waiting: []string{"kyiv"}, Ahead: []string{"oslo"}}
	c := &Conference{Folder: "talks", Configs: []*Config{{Capital: "kyiv"}}}
	if text := c.howToEnd(stall); !strings.Contains(text, "from the data directory of oslo") {
		t.Errorf("oslo is on another machine, but the advice is: %s", text)
	}
	c.Configs = append(c.Configs, &Config{Capital: "oslo"})
	if text := c.howToEnd(stall); !strings.Contains(text, "parley restore talks") {
		t.Errorf("oslo is in the cluster's directory, but the advice is: %s", text)
	}
}
