package stage

import (
	"flag"
	"os"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the files in testdata again")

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
				if frames = append(frames, more...); len(more) == 0 || len(frames) > 60 {
					t.Fatalf("the scene %s does not reach its end:\n%s", scene.ID, textOf(frames))
				}
			}
			file := "testdata/" + scene.ID + ".txt"
			if *update {
				if err := os.WriteFile(file, []byte(textOf(frames)), 0o666); err != nil {
					t.Fatal(err)
				}
			}
			if want, err := os.ReadFile(file); err != nil || string(want) != textOf(frames) {
				t.Fatalf("the scene differs from %s (%v):\n%s", file, err, textOf(frames))
			}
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
	if said := textOf(frames); strings.Contains(said, "split") || !strings.Contains(said, "Kyiv gets Washington's no. It has 1 vote, and needs 3.") {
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
	if want := "4 moves count now, and the plan is adopted. The rules refuse Moscow's veto ("; !strings.Contains(said, want) {
		t.Errorf("no step says %q:\n%s", want, said)
	}
}
