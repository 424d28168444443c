package stage

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func solving(p *Puzzle) string { return strings.Replace(p.Solution, shownSuffix, "", 1) }

func TestEachPuzzleNeedsItsMoves(t *testing.T) {
	for i, p := range puzzles {
		s, frames := stepsOf(t, solving(p))
		if first := slices.IndexFunc(frames, func(f Frame) bool { return f.Goal.Solved }); first != len(frames)-1 {
			t.Errorf("%s is solved at step %d of %d", p.ID, first, len(frames)-1)
		}
		var later []Frame
		for range 5 {
			later = append(later, do(t, s, Press{Do: "run"})...)
		}
		if stops := later == nil; stops != (p.Without != "") || !s.isSolved() || s.verdict.DeadEnd != "" {
			t.Errorf("%s goes on for %d steps, to %+v", p.ID, len(later), s.verdict)
		}
		if v, err := p.Judge(p.ID + ".0.n80"); err != nil || v.Solved {
			t.Errorf("Next alone in %s: %+v, %v", p.ID, v, err)
		}
		hasAnswer := slices.ContainsFunc(p.Options, func(o Option) bool { return o.Is == p.Answer })
		if !hasAnswer || len(p.Options) < 3 || p.Number != i+1 {
			t.Errorf("%s has the number %d, and the answer %q among %v", p.ID, p.Number, p.Answer, p.Options)
		}
	}
}

func TestVerdicts(t *testing.T) {
	const crashedLeaderIsHeard = "p-erase.0.d1i0t4d8d9d7d10d11i4t1n10x13d24d27d28c1c2c4s4r0r4t4t4n43"
	for address, want := range map[string]string{
		"p-save.0.t1n17":                   "the veto can never take effect",
		crashedLeaderIsHeard:               "The veto is committed",
		"p-erase.0.i0t1n30":                "before the veto reached three logs",
		"p-stored.0.n6":                    "has marked it as committed",
		"p-stale.0.e0n9":                   "none can be stale",
		"p-twice.0.e0n9":                   "The client has received a response",
		"p-forget.0.t1t2d1d5c0s0d3d8":      "Paris and Kyiv were both elected in term 3. London has voted twice",
		"p-forget.0.t1t2d1d5c1c0s0d3d8n9":  "London has voted twice",
		"p-forget.0.t1d1t0t1d5d8c2s2d7d11": "Kyiv has voted twice in term 4",
		"p-elect.0.c0":                     "click 1 (c0) in this link is not allowed",
		"p-stored.0.l":                     "not allowed",
		"p-stale.0.e0e0":                   "click 2 (e0) in this link is not allowed",
		"p-twice.0.e1":                     "not allowed",
		"p-elect.0.t3":                     "invalid click",
		"p-elect.0.t2n5000":                "at most 5000 clicks",
	} {
		id, _, _ := strings.Cut(address, ".")
		if got := fmt.Sprint(PuzzleNamed(id).Judge(address)); !strings.Contains(got, want) {
			t.Errorf("%s gives %s, want %q", address, got, want)
		}
	}
}

func TestRunOnStopsAtTheGoal(t *testing.T) {
	s, _ := stepsOf(t, "p-depose.0.r2t2")
	frames := do(t, s, Press{Do: "run"})
	if n := len(frames); !frames[n-1].Goal.Solved || frames[n-2].Goal.Solved {
		t.Errorf("Autoplay has made these steps:\n%s", textOf(frames))
	}
}

func TestRunOnShowsAFailedElection(t *testing.T) {
	s, _ := stepsOf(t, "p-elect.0.t1n3t2")
	frames := do(t, s, Press{Do: "run"})
	if frames[len(frames)-1].Timer == "" || s.latestTerm() != 4 {
		t.Errorf("Autoplay has made these steps:\n%s", textOf(frames))
	}
}

func TestAPanicIsNotTheStudents(t *testing.T) {
	p := puzzles[0]
	t.Cleanup(func() { p.start.clicks = "" })
	p.start.clicks = "?"
	if _, err := p.Judge(p.ID); !errors.Is(err, ErrFailed) {
		t.Errorf("got %v, want a failure of the stage", err)
	}
}

// BenchmarkPuzzleClick makes the clicks of each solution in its puzzle, and in free play.
func BenchmarkPuzzleClick(b *testing.B) {
	var spent [2]time.Duration
	var house House
	defer house.Close()
	for b.Loop() {
		for _, p := range puzzles {
			if p.Without != "" { // its last click also replays all others
				continue
			}
			solution, _ := parseAddress(p.Solution)
			for i, start := range []string{p.ID, fmt.Sprintf("free%d.0.%s", p.start.size, p.start.clicks)} {
				a, err := house.Ask(opening(start))
				must(err)
				began := time.Now()
				for _, click := range solution.clicks {
					a, err = house.Ask(asJSON(Question{Press: click, Stage: a.Stage}))
					must(err)
					for _, f := range a.Frames {
						jsonOf(f)
					}
				}
				spent[i] += time.Since(began)
				if !strings.HasSuffix(a.Clicks, writeClicks(solution.clicks)) {
					b.Fatalf("%s has taken only the clicks %s", start, a.Clicks)
				}
			}
		}
	}
	b.ReportMetric(float64(spent[0])/float64(spent[1]), "puzzle/free")
}
