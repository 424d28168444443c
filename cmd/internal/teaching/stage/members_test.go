package stage

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// withChanges mixes changes of members into random clicks. It also asks stale leaders, as a link can.
func withChanges(choose func(*rand.Rand, *Stage) Press) func(*rand.Rand, *Stage) Press {
	return func(r *rand.Rand, s *Stage) Press {
		leaders := s.leaders()
		if len(leaders) > 0 && r.IntN(3) == 0 {
			p := Press{Capital: leaders[r.IntN(len(leaders))], Other: r.IntN(len(s.nodes))}
			if p.Do, _ = s.changeOf(p.Capital, p.Other); p.Do != "" {
				return p
			}
		}
		if r.IntN(3) == 0 {
			return Press{Do: "next"}
		}
		return choose(r, s)
	}
}

// TestRandomChangesOfMembers checks what TestRandomPresses does, while the members change. In every third
// sequence, time runs.
func TestRandomChangesOfMembers(t *testing.T) {
	seeds, used := uint64(12), map[string]bool{}
	if depth.IsFull() {
		seeds = 400
	}
	var h House
	defer h.Close()
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			choose := randomPress
			if seed%3 == 0 {
				choose = randomPressInTime
			}
			replayAll(t, []lecture{pressAtRandom(t, seed, "", withChanges(choose), used)}, h.Ask)
		})
	}
	wantAllSaid(t, memberClaims, used)
}

// TestNextComesToRestAfterChanges guards against a removed node that stands for ever, while another could win.
func TestNextComesToRestAfterChanges(t *testing.T) {
	for _, seed := range depth.Seeds[uint64](60) {
		r := rand.New(rand.NewPCG(seed, 3))
		s, _ := open(t, "")
		for range 80 {
			do(t, s, withChanges(randomPress)(r, s))
		}
		for _, leader := range s.leaders() {
			do(t, s, Press{Do: "crash", Capital: leader})
		}
		start := addressOf(s, s.steps-1)
		for range 400 {
			do(t, s, Press{Do: "next"})
		}
		if s.hasChangedMembers() && !s.isStill {
			t.Errorf("after %s, Next does not come to rest", start)
		}
		s.Close()
	}
}

// TestAddressesWithChanges pins links. Do not update its file: links on slides would show other steps.
func TestAddressesWithChanges(t *testing.T) {
	var got strings.Builder
	for _, c := range []struct{ address, says string }{
		{"leave.0.n60", "London steps down: its own removal is committed."},
		{"join.0.n60", "Moscow refuses London's heartbeat"},
		{"free.0.o04n14t4n8", "London does not vote for Washington: Washington is not a voter"},
		{"free.0.o04n14t4n8c0n40", "Paris is elected leader of term 3: it has 3 of the 4 votes."},
		{"free.0.o00n40j10n20", "London's addition is committed"},
		{"free4.0.v0d1d4o03n12", "no further response was needed. London's veto now counts"},
		{"free.0.y0d4k5o04n12j04d5n20", "The request was sent before Washington's removal"},
		{"free.0.w300o04n60j04n90", "Washington's addition is committed"},
		{"free7.0.w300o00n60", "it has 4 of the 6 votes"},
	} {
		_, frames := stepsOf(t, c.address)
		if !strings.Contains(textOf(frames), c.says) {
			t.Errorf("%s: no step says %q:\n%s", c.address, c.says, textOf(frames))
		}
		fmt.Fprintln(&got, c.address, digestOf(withoutWording(withoutMessages(frames))))
	}
	golden.Check(t, "testdata/member-addresses.txt", got.String())
}

func TestOfferedChanges(t *testing.T) {
	for address, want := range map[string]string{
		"free":              "0 remove",
		"free.0.o01n10":     "0 add",
		"free.0.i0t2n30":    "2 remove",
		"free.0.c0":         "-1 Only a leader can change the members.",
		"free.0.o04":        "0 London must first commit the previous change of members.",
		"free3.0.t2n3":      "2 Kyiv must first commit an entry from its own term.",
		"free2":             "0 The visualizer keeps at least 2 members.",
		"p-shrink.0.o01n10": "0 You cannot add a node in this puzzle.",
	} {
		s, frames := stepsOf(t, address)
		members := frames[len(frames)-1].Members
		offer := members.Nodes[paris]
		if got := fmt.Sprintf("%d %s%s", members.Leader, offer.Change, offer.Why); got != want {
			t.Errorf("%s: got %q, want %q", address, got, want)
		}
		for _, change := range []string{"add", "remove"} {
			steps := do(t, s, Press{Do: change, Capital: max(members.Leader, 0), Other: paris})
			if isMade := len(steps) > 0; isMade != (change == offer.Change) {
				t.Errorf("%s: %s makes %d steps", address, change, len(steps))
			}
		}
	}
}

func TestNextSaysThatAMajorityElectsNobody(t *testing.T) {
	s, _ := stepsOf(t, "free3.0.o02n5i1j02n8c0r1n9") // Paris has missed Kyiv's addition
	if _, note, _ := s.Press(Press{Do: "next"}); !strings.Contains(note, "No node can win an election") {
		t.Errorf("got the note %q", note)
	}
	_, frames := stepsOf(t, "free3.0.o02n5i1j02n8c0r1n9s0n20")
	if frames[len(frames)-1].Members.Leader < 0 {
		t.Errorf("London's restart gives no leader:\n%s", textOf(frames))
	}
}

func TestANodeIsLeavingUntilItsRemovalIsCommitted(t *testing.T) {
	for address, removed := range map[string]int{"free.0.o02n10c0t1n20": kyiv, "free.0.o00n30": london} {
		_, frames := stepsOf(t, address)
		want := []int{removed}
		for _, f := range frames[1:] {
			if f.Nodes[london].Commit >= 4 {
				want = nil
			}
			if !slices.Equal(f.Members.Leaving, want) {
				t.Errorf("%s, at %q: got %v, want %v", address, f.Head, f.Members.Leaving, want)
			}
		}
	}
}

func TestLabelsOfChanges(t *testing.T) {
	_, frames := stepsOf(t, "free.0.o02n10j02")
	var got []string
	for _, e := range frames[len(frames)-1].Nodes[london].Entries {
		got = append(got, e.What)
	}
	if want := []string{"config", "no-op", "proposal", "−Kyiv", "+Kyiv"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestThePlanNeedsARemovedCapital(t *testing.T) {
	const membersConsent = "free3.0.o02n9y0y1n20"
	for address, want := range map[string]string{membersConsent: "open", membersConsent + "y2n9": "adopted"} {
		if s, _ := stepsOf(t, address); s.plan.standing() != want {
			t.Errorf("%s: the plan is %s, want %s", address, s.plan.standing(), want)
		}
	}
}

func TestOtherPuzzlesHaveFixedMembers(t *testing.T) {
	for _, p := range puzzles {
		if p.Group == "Members" {
			continue
		}
		if _, first := open(t, p.ID); first.Members != nil {
			t.Errorf("%s offers %+v", p.ID, first.Members)
		}
		for _, click := range []string{"o01", "j01"} {
			if _, err := p.Judge(p.ID + ".0." + click); err == nil || !strings.Contains(err.Error(), "not allowed") {
				t.Errorf("%s, %s: got %v", p.ID, click, err)
			}
		}
	}
}
