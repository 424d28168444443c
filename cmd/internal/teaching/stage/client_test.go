package stage

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// oneCopy is a single truce that gets each request once. Its state is the moves that have counted.
func oneCopy(size int) porcupine.Model {
	type copied struct {
		moves []move
		truce string
	}
	step := func(state, input, output any) (bool, any) {
		before, m, told := state.(copied), input.(move), output.(Request)
		if m.Verb == verbRead {
			return fmt.Sprint(told.Value) == before.truce, before
		}
		p := newPlan(conferences[size]())
		for _, earlier := range before.moves {
			p.judge(earlier)
		}
		if p.judge(m) != "" {
			return told.Fate != recorded, before
		}
		return told.Fate != refused, copied{append(append([]move{}, before.moves...), m), fmt.Sprint(p.truce)}
	}
	_, first := step(copied{}, move{Verb: terms.VerbPropose}, Request{})
	return porcupine.Model{Init: func() any { return first }, Step: step,
		Equal: func(a, b any) bool { return a.(copied).truce == b.(copied).truce }}
}

// historyOf returns what the clients were told. A request lasts from its first attempt to its first answer.
func historyOf(frames []Frame, readsLocally bool) (history []porcupine.Operation) {
	places := map[move]int{}
	var all []porcupine.Operation
	for step, f := range frames {
		for _, n := range f.Nodes {
			if readsLocally && n.Read.Fate == waiting && n.Holds != nil {
				n.Read.Fate, n.Read.Value = recorded, n.Holds
			}
			for _, r := range []Request{n.Move, n.Read} {
				if r.Serial == 0 || r.Fate == notRecorded {
					continue
				}
				if _, isKnown := places[r.move]; !isKnown {
					places[r.move] = len(all)
					all = append(all, porcupine.Operation{Input: r.move, Call: int64(step), Output: r, Return: math.MaxInt64})
				}
				if op := &all[places[r.move]]; op.Return == math.MaxInt64 && (r.Fate == recorded || r.Fate == refused) {
					op.Output, op.Return = r, int64(step)
				}
			}
		}
	}
	for _, op := range all {
		if op.Input.(move).Verb != verbRead || op.Return != math.MaxInt64 {
			history = append(history, op)
		}
	}
	return history
}

// unsettledIn names a request whose fate changes after the log has answered it, or returns "".
func unsettledIn(frames []Frame) string {
	settled := map[move]string{}
	for _, f := range frames {
		for _, n := range f.Nodes {
			for _, r := range []Request{n.Move, n.Read} {
				if was := settled[r.move]; was != "" && was != r.Fate {
					return fmt.Sprintf("%s's %s was %s, and is %s", n.Name, r.What, was, r.Fate)
				}
				if r.Fate == recorded || r.Fate == refused {
					settled[r.move] = r.Fate
				}
			}
		}
	}
	return ""
}

func TestADeletedCopySaysNothingOfItsRetry(t *testing.T) {
	_, frames := stepsOf(t, "free5.35.v2ni0n18g2n9r0n2")
	if said := textOf(frames); !strings.Contains(said, "London deletes") || strings.Contains(said, "never took effect") {
		t.Errorf("the veto has counted, but the steps are:\n%s", said)
	}
}

// lectureWithClients clicks at random, with many requests.
func lectureWithClients(t *testing.T, seed, size int) (lecture, []Frame) {
	r := rand.New(rand.NewPCG(uint64(seed), 3))
	s, first := open(t, fmt.Sprint(noScene, size))
	defer s.Close()
	frames := []Frame{first}
	for range 50 {
		p := randomPress(r, s)
		if r.IntN(2) == 0 {
			p.Do = []string{"amend", "retry", "read", "read", "run", "run", "run"}[r.IntN(7)]
		}
		frames = append(frames, do(t, s, p)...)
	}
	return lecture{addressOf(s, 0), digestOf(frames)}, frames
}

func TestAnswersAreLinearizable(t *testing.T) {
	seeds, stale := depth.Cases(200), 0
	if testing.Short() {
		seeds = 18
	}
	var lectures []lecture
	for seed := range seeds {
		size := fewestNodes + seed%(mostNodes-fewestNodes+1)
		l, frames := lectureWithClients(t, seed, size)
		lectures = append(lectures, l)
		if !porcupine.CheckOperations(oneCopy(size), historyOf(frames, false)) {
			t.Fatalf("the answers of %s are not linearizable", l.Address)
		}
		if wrong := unsettledIn(frames); wrong != "" {
			t.Fatalf("in %s, %s", l.Address, wrong)
		}
		if stale < 3 && !porcupine.CheckOperations(oneCopy(size), historyOf(frames, true)) {
			stale++
		}
	}
	if stale == 0 {
		t.Error("local reads pass too, so the lectures test nothing")
	}
	var h House
	defer h.Close()
	replayAll(t, lectures, h.Ask)
	replayAll(t, lectures, h.Ask)
	t.Run("replayed in WebAssembly", func(t *testing.T) { replayInWebAssembly(t, lectures) })
}

// TestRemarksOnClients compares London's buffer, move and read at each remark with what that says.
func TestRemarksOnClients(t *testing.T) {
	for scene, want := range map[string]string{
		"stale": "20 km: |20 km: waiting|10 km: recorded 10 km|",
		"fate":  ": unknown|30 km: unknown|30 km: recorded|",
	} {
		_, frames := stepsOf(t, scene+".0.n80")
		got := ""
		for _, f := range frames {
			if !f.Remark {
				continue
			}
			n := f.Nodes[london]
			if n.Holds != nil {
				got += n.Holds.Buffer
			}
			got += ": " + n.Move.Fate + n.Read.Fate
			if n.Read.Value != nil {
				got += " " + n.Read.Value.Buffer
			}
			got += "|"
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", scene, got, want)
		}
	}
}

func TestAnEvenSplitDecidesNothing(t *testing.T) {
	_, frames := stepsOf(t, "free4.0.x02x03x12x13e0t2n30")
	nodes := frames[len(frames)-1].Nodes
	if nodes[london].Move.Fate != waiting || nodes[kyiv].Votes != 2 {
		t.Errorf("the steps are:\n%s", textOf(frames))
	}
}
