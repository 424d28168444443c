package stage

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/golden"
)

func open(t testing.TB, scene string) (*Stage, Frame) {
	t.Helper()
	s, first, err := Open(scene)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s, first
}

func do(t testing.TB, s *Stage, p Press) []Frame {
	t.Helper()
	frames, _, err := s.Press(p)
	if err != nil {
		t.Fatal(err)
	}
	return frames
}

func textOf(frames []Frame) string {
	var b strings.Builder
	for _, f := range frames {
		b.WriteString(f.Head + f.Rest + "\n")
	}
	return b.String()
}

// TestScenes plays each scene with Next alone, several times. Its file has what a lecturer reads.
func TestScenes(t *testing.T) {
	for _, scene := range Scenes() {
		for range 5 {
			s, first := open(t, scene.ID)
			frames := []Frame{first}
			for !frames[len(frames)-1].SceneEnds {
				more := do(t, s, Press{Do: "next"})
				if frames = append(frames, more...); len(more) == 0 || len(frames) > 80 {
					t.Fatalf("the scene %s does not reach its end:\n%s", scene.ID, textOf(frames))
				}
			}
			file := "testdata/" + scene.ID + ".txt"
			golden.Check(t, file, textOf(frames))
		}
	}
}

// TestLostVotesAreNoSplit has two candidates, of which one has a majority's votes but never gets them.
func TestLostVotesAreNoSplit(t *testing.T) {
	s, _ := open(t, "")
	do(t, s, Press{Do: "timeout", Capital: paris})
	do(t, s, Press{Do: "timeout", Capital: kyiv})
	var frames []Frame
	for m := s.upcoming(); m != nil; m = s.upcoming() {
		press := "next"
		if m.label() == "vote: yes" {
			press = "lose"
		}
		frames = append(frames, do(t, s, Press{Do: press})...)
	}
	if said := textOf(frames); strings.Contains(said, "split") || !strings.Contains(said, "Kyiv gets Washington's refusal. It has 1 vote and needs 3 to win.") {
		t.Errorf("the steps are:\n%s", said)
	}
}

func TestLostHeartbeatIsSentAgain(t *testing.T) {
	s, _ := open(t, "")
	var frames []Frame
	for _, press := range []string{"lose", "next", "next", "next"} {
		frames = append(frames, do(t, s, Press{Do: press})...)
	}
	if len(frames) != 3 || frames[0].Head != "London's heartbeat does not reach Paris" || frames[2].Head != "London's heartbeat reaches Paris" {
		t.Errorf("the steps are:\n%s", textOf(frames))
	}
}

// TestLateVetoIsRefusedAloud commits a veto together with the consents before it.
func TestLateVetoIsRefusedAloud(t *testing.T) {
	s, _ := open(t, "")
	for c := range capitals {
		do(t, s, Press{Do: "consent", Capital: c})
	}
	do(t, s, Press{Do: "veto", Capital: moscow})
	said := textOf(do(t, s, Press{Do: "run"})) + textOf(do(t, s, Press{Do: "run"}))
	if want := "4 moves now count, and the plan is adopted. The negotiation rules refuse Moscow's veto ("; !strings.Contains(said, want) {
		t.Errorf("no step says %q:\n%s", want, said)
	}
}

// stepsOf returns the nodes and all steps of an address.
func stepsOf(t *testing.T, written string) (*Stage, []Frame) {
	t.Helper()
	a, err := parseAddress(written)
	if err != nil {
		t.Fatal(err)
	}
	s, frames, err := replay(a, false)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s, frames
}

// TestRejoiningNodeCostsOneLeader brings back a node in term 5, and then only clicks Next.
func TestRejoiningNodeCostsOneLeader(t *testing.T) {
	for name, clicks := range map[string]string{
		"with a whole log":          "i4t4nt4nt4nr4",
		"with an old log":           "i4t4nt4nt4ny0n9r4",
		"another node":              "i1t1nt1nt1nr1",
		"after a crash":             "i4t4nt4nt4nc4r4s4",
		"on the leader's link only": "i4t4nt4nt4nh04",
		"two nodes":                 "i4i3t4nt4nt4nt3nt3nr3r4",
	} {
		s, frames := stepsOf(t, "free.0."+clicks+"n200")
		leaders := s.leaders()
		if strings.Count(textOf(frames), "is elected") != 1 || len(leaders) != 1 || s.shown[leaders[0]].term <= 5 {
			t.Errorf("%s: want one election, after term 5:\n%s", name, textOf(frames))
		}
	}
}

// TestFigure8 compares the logs at each remark with the paper's figure. They begin at index 4, and have the terms.
func TestFigure8(t *testing.T) {
	_, frames := stepsOf(t, "figure8.0.n80")
	var got []string
	for _, f := range frames {
		if !f.Remark {
			continue
		}
		if strings.Contains(f.Head, "(c)") {
			match := f.Nodes[london].Match
			if match[kyiv] != 5 || max(match[paris], match[moscow], match[washington]) >= 4 || !strings.Contains(f.Rest, "no-op") {
				t.Errorf("London's matchIndex is %v, and the remark says: %s", match, f.Rest)
			}
		}
		var logs []string
		for _, n := range f.Nodes {
			terms := ""
			for _, e := range n.Entries[4-f.First:] {
				terms += fmt.Sprint(e.Term)
			}
			logs = append(logs, terms)
		}
		got = append(got, strings.Join(logs, "|"))
	}
	if want := []string{"2|2|||", "2|2|||3", "24|2|24||3", "24|35|35|35|35"}; !slices.Equal(got, want) {
		t.Errorf("the logs are %q, want %q", got, want)
	}
}

// TestFigure8E leaves the scene at (c), so that London's entry 5 reaches a majority before it crashes.
func TestFigure8E(t *testing.T) {
	s, _ := open(t, "figure8")
	for !strings.Contains(textOf(do(t, s, Press{Do: "run"})), "Figure 8 (c)") {
	}
	var frames []Frame
	for _, p := range []Press{{Do: "isolate", Capital: washington}, {Do: "run"}, {Do: "crash"}, {Do: "restart", Capital: washington},
		{Do: "reconnect", Capital: washington}, {Do: "timeout", Capital: washington}, {Do: "timeout", Capital: washington}, {Do: "run"}} {
		frames = append(frames, do(t, s, p)...)
	}
	if said := textOf(frames); !strings.Contains(said, "London's consent now counts") || strings.Contains(said, "Washington is elected") {
		t.Errorf("the steps are:\n%s", said)
	}
}

// TestAStaleLeaderOverwritesACopyOfACommittedEntry lets the leader of term 3 reach a node that has not heard of term 4.
func TestAStaleLeaderOverwritesACopyOfACommittedEntry(t *testing.T) {
	_, frames := stepsOf(t, "figure8.49.n13k14m15m16x24x34x04x01s0t0n3t0n23")
	_, later, _ := strings.Cut(textOf(frames), "London's consent now counts")
	if !strings.Contains(later, "Paris deletes its entry 4") || strings.Contains(later, "never committed") {
		t.Errorf("after entry 4 is committed, the steps are:\n%s", later)
	}
}

// TestTermBeforeIndex has a long log of term 2 and a short one of term 3 ask each other for votes.
func TestTermBeforeIndex(t *testing.T) {
	const apart = "free.0.i0y0v0t1n16c1r0"
	for clicks, want := range map[string]string{
		"t2n8":        "London votes for Kyiv: Kyiv's last entry (term 3) is newer than its own (term 2).",
		"c0s0t0t0n16": "Kyiv does not vote for London: London's last entry (term 2) is older than its own (term 3).",
	} {
		if _, frames := stepsOf(t, apart+clicks); !strings.Contains(textOf(frames), want) {
			t.Errorf("no step says %q:\n%s", want, textOf(frames))
		}
	}
}
