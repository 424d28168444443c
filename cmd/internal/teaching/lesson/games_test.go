package lesson_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/progress"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// game does what the page of a puzzle does.
type game struct {
	house  *stage.House
	last   stage.Answer
	frames []stage.Frame
}

func (g *game) address(step int) string {
	return fmt.Sprintf("%s.%d.%s", g.last.Scene, step, g.last.Clicks)
}

func (g *game) ask(p stage.Press, address string) {
	g.last = *must(g.house.Ask(must(json.Marshal(stage.Question{Press: p, Stage: g.last.Stage, Address: address}))))
	g.frames = append(g.frames[:g.last.From], g.last.Frames...)
}

// anyClick can be one that the puzzle forbids.
func anyClick(r *rand.Rand, f stage.Frame) stage.Press {
	p := stage.Press{Capital: r.IntN(len(f.Nodes)), Other: r.IntN(len(f.Nodes))}
	kinds := []string{"next", "next", "next", "run", "run", "cut", "heal", "lose", "veto", "remove", "add"}
	kinds = append(kinds, f.Nodes[p.Capital].Presses...)
	if len(f.Flying) > 0 {
		p.Message = f.Flying[r.IntN(len(f.Flying))].ID
		kinds = append(kinds, "deliver", "deliver", "deliver", "drop", "hold")
	}
	p.Do = kinds[r.IntN(len(kinds))]
	return p
}

// verdictOf checks the steps of one line of play against their own ticks.
func verdictOf(t *testing.T, g *game) (solved, dead bool) {
	for i, f := range g.frames {
		solved = solved || !slices.ContainsFunc(f.Goal.Ticks, func(c stage.Tick) bool { return !c.Held })
		dead = dead || f.Goal.DeadEnd != ""
		if f.Goal.Solved != solved || solved && dead {
			t.Fatalf("%s: the goal has held: %t, a dead end was called: %t; got %+v", g.address(i), solved, dead, f.Goal)
		}
	}
	return solved, dead
}

// TestOneVerdict is the invariant of the puzzles: the page and the marker agree, no click solves a dead end,
// and nothing that is solved gets lost. A game leaves the solution at some step, since chance seldom gets far.
func TestOneVerdict(t *testing.T) {
	house := &stage.House{}
	defer house.Close()
	count := map[string]int{}
	for seed := range depth.Cases(200) {
		r, p := rand.New(rand.NewPCG(uint64(seed), 1)), stage.Puzzles()[seed%len(stage.Puzzles())]
		g, keeper := &game{house: house}, &progress.Keeper{}
		g.ask(stage.Press{Do: "open"}, strings.Replace(p.Solution, "-solution", "", 1))
		at := min(r.IntN(len(g.frames)*5/4), len(g.frames)-1)
		kept, earlier, ever := &progress.Answer{}, []string{""}, false
		for range 30 {
			g.ask(anyClick(r, g.frames[at]), g.address(at))
			at = len(g.frames) - 1
			solved, dead := verdictOf(t, g)
			count[fmt.Sprint("dead ", dead)]++
			ever = ever || solved
			change := progress.Change{Puzzle: p.ID, Address: g.address(at), SolutionUsed: r.IntN(40) == 0}
			kept = must(keeper.Merge(house, progress.Question{Stored: kept.File, Changes: []progress.Change{change},
				Known: earlier[r.IntN(len(earlier))], Opened: new(earlier[r.IntN(len(earlier))])}))
			earlier = append(earlier, kept.File)
			if kept.Puzzles[p.ID].Solved != ever {
				t.Fatalf("seed %d: solved on the page: %t, but the progress is %s", seed, ever, kept.File)
			}
			if r.IntN(25) == 0 {
				at = r.IntN(at + 1)
			}
		}
		if got := mark(t, files{"ada.json": kept.File}.write(t))[0]; got.Passed != ever || got.Error != "" {
			t.Fatalf("seed %d: solved on the page: %t, but the marker says %+v", seed, ever, got)
		}
		count[fmt.Sprint("solved ", ever)]++
	}
	if min(count["solved true"], count["solved false"]) < depth.Floor(40) || count["dead true"] < depth.Floor(300) {
		t.Errorf("the games are too alike: %v", count)
	}
}
