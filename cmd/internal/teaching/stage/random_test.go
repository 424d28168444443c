package stage

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// truth is what a node holds, read from hashicorp/raft and its store, and not from the stage.
type truth struct {
	role         string
	term, commit int
	applied      int
	next, match  []uint64 // of a leader
	log          []raft.Log
	members      []int
	votedFor     int // in its term; -1 for nobody

	snapshot, snapshotTerm int // of the last included entry
}

func (n truth) termAt(index int) int {
	if index < 1 || index > len(n.log) {
		return 0
	}
	return int(n.log[index-1].Term)
}

func truthOf(s *Stage) (all [capitals]truth) {
	for c, n := range s.nodes {
		term, _ := n.disk.GetUint64([]byte("CurrentTerm"))
		all[c] = truth{role: "down", term: int(term), votedFor: -1}
		if voted, _ := n.disk.GetUint64([]byte("LastVoteTerm")); voted == term {
			id, _ := n.disk.Get([]byte("LastVoteCand"))
			all[c].votedFor = placeOf(string(id))
		}
		for l := (raft.Log{}); n.disk.InmemStore.GetLog(uint64(len(all[c].log)+1), &l) == nil; {
			all[c].log = append(all[c].log, l)
		}
		if saved, _ := n.disk.snapshots.List(); len(saved) > 0 {
			all[c].snapshot, all[c].snapshotTerm = int(saved[0].Index), int(saved[0].Term)
		}
		all[c].members = membersIn(all[c].log)
		if n.process != nil {
			all[c].members = votersOf(n.process.raft.GetConfiguration().Configuration())
			all[c].role = map[raft.RaftState]string{raft.Follower: "follower", raft.Candidate: "candidate", raft.Leader: "leader"}[n.process.raft.State()]
			all[c].commit = int(n.process.raft.CommitIndex())
			all[c].applied = int(n.process.raft.AppliedIndex())
		}
		if all[c].role == "leader" {
			next, match := progressOf(n.process.raft, c)
			all[c].next, all[c].match = next[:len(s.nodes)], match[:len(s.nodes)]
		}
	}
	return all
}

// history has what the safety properties of figure 3 of the Raft paper need.
type history struct {
	leaders   map[int]int // by term
	committed []raft.Log
	byTerm    []int // for each committed entry: the term of the node that first knew it

	plan   *plan
	states []*Truce // after each number of committed entries
}

func same(a, b raft.Log) bool { return a.Term == b.Term && string(a.Data) == string(b.Data) }

func startsWith(log, prefix []raft.Log) bool {
	return len(log) >= len(prefix) && slices.EqualFunc(log[:len(prefix)], prefix, same)
}

// check returns the property that no longer holds, or "".
func (h *history) check(before, now [capitals]truth) string {
	for c, n := range now {
		for len(h.committed) < n.commit {
			h.committed, h.byTerm = append(h.committed, n.log[len(h.committed)]), append(h.byTerm, n.term)
		}
		if !startsWith(h.committed, n.log[:n.commit]) {
			return "state machine safety"
		}
		if n.applied > n.commit {
			return "the rule that commitIndex covers all that is applied"
		}
		if n.role != "down" && n.applied < before[c].applied {
			return "the rule that lastApplied only rises"
		}
		for _, other := range now[:c] {
			shared := min(len(n.log), len(other.log))
			for n.termAt(shared) != other.termAt(shared) {
				shared--
			}
			if !startsWith(n.log, other.log[:shared]) {
				return "log matching"
			}
		}
		if n.role != "leader" {
			continue
		}
		if other, known := h.leaders[n.term]; known && other != c {
			return "election safety"
		}
		h.leaders[n.term] = c
		if before[c].term == n.term && !startsWith(n.log, before[c].log) {
			return "leader append-only"
		}
		for i, e := range h.committed {
			if h.byTerm[i] < n.term && (i >= len(n.log) || !same(e, n.log[i])) {
				return "leader completeness"
			}
		}
	}
	return ""
}

// stateAt applies the committed entries up to an index, without any snapshot.
func (h *history) stateAt(index uint64) *Truce {
	if h.plan == nil {
		h.plan, h.states = newPlan(conferences[capitals]()), []*Truce{nil}
	}
	for _, l := range h.committed[len(h.states)-1:] {
		if l.Type == raft.LogCommand {
			h.plan.applyMove(entryOf(&l).move)
		}
		h.states = append(h.states, h.plan.truce)
	}
	return h.states[index]
}

// wrongState names a state in a node, a snapshot or a message that the committed entries do not give, or returns "".
func (h *history) wrongState(frames []Frame) string {
	for _, f := range frames {
		for c, n := range f.Nodes {
			if !reflect.DeepEqual(n.Holds, h.stateAt(n.Applied)) {
				return n.Name + "'s state"
			}
			if saved := f.Snapshots[c]; !reflect.DeepEqual(saved.Holds, h.stateAt(saved.Index)) {
				return n.Name + "'s saved state"
			}
		}
		for _, m := range f.Messages {
			if sent, is := m.Fields.(snapshotFields); is && !reflect.DeepEqual(sent.Data, h.stateAt(sent.LastIncludedIndex)) {
				return "the state in a message"
			}
		}
	}
	return ""
}

// randomPress mostly goes on, so that elections and commits come to their end.
func randomPress(r *rand.Rand, s *Stage) Press {
	p := Press{Capital: r.IntN(len(s.nodes)), Other: r.IntN(len(s.nodes))}
	if all := s.underWay(); len(all) > 0 && r.IntN(6) == 0 {
		if len(s.queue) > 0 && r.IntN(4) > 0 { // so that held messages grow old
			all = s.queue
		}
		return Press{Do: []string{"deliver", "deliver", "hold", "hold", "drop"}[r.IntN(5)], Message: all[r.IntN(len(all))].id}
	}
	switch n := r.IntN(100); {
	case n < 62:
		p.Do = "next"
	case n < 66:
		p.Do = "run"
	case n < 73:
		p.Do = "lose"
	case n < 78:
		p.Do = []string{"cut", "heal"}[r.IntN(2)]
	default:
		possible := s.pressesOn(p.Capital)
		p.Do = possible[r.IntN(len(possible))]
	}
	return p
}

// TestRandomPresses is the stage's invariant: each step is something that a real node did, with its true
// reason, each field is that of the real message or node, no click changes a step that was shown, and its address gives the same steps again.
func TestRandomPresses(t *testing.T) {
	sequences, used := depth.Cases(200), map[string]bool{}
	var lectures []lecture
	hasOwnSeeds := func(s Scene) bool { return s.ID == timedScene || slices.Contains(snapshotScenes, s.ID) }
	byHand := append(slices.DeleteFunc(Scenes(), hasOwnSeeds), Scene{})
	for seed := range sequences {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			lectures = append(lectures, pressAtRandom(t, uint64(seed), byHand[seed%len(byHand)].ID, randomPress, used))
		})
	}
	for seed := range depth.Cases(100) {
		t.Run(fmt.Sprint("timed seed ", seed), func(t *testing.T) {
			scene := []string{"", "", timedScene}[seed%3]
			lectures = append(lectures, pressAtRandom(t, uint64(seed), scene, randomPressInTime, used))
		})
	}
	for _, p := range puzzles {
		if p.Without != "" { // its last click starts a second stage
			s, frames := stepsOf(t, solving(p))
			lectures = append(lectures, lecture{addressOf(s, len(frames)-1), digestOf(frames)})
		}
	}
	t.Run("replayed by the command's server", func(t *testing.T) {
		if Serve == nil {
			t.Skip("NOT RUN: the build tag short leaves out the server")
		}
		replayAll(t, lectures, Serve(t))
	})
	t.Run("replayed in WebAssembly", func(t *testing.T) { replayInWebAssembly(t, lectures) })
	wantAllSaid(t, basicClaims, used)
}

func wantAllSaid(t *testing.T, some []claim, used map[string]bool) {
	for _, c := range some {
		if !used[c.pattern] && depth.IsFull() {
			t.Errorf("no step has said %s", c.pattern)
		}
	}
}

func pressAtRandom(t *testing.T, seed uint64, scene string, choose func(*rand.Rand, *Stage) Press, used map[string]bool) lecture {
	r := rand.New(rand.NewPCG(seed, 0))
	s, first := open(t, scene)
	h := &history{leaders: map[int]int{}}
	h.check(truthOf(s), truthOf(s))
	tap := &wiretap{shown: map[int]Message{}, carried: map[int]*message{}}
	past, shown := []Frame{first}, []string{jsonOf(first)}
	fail := func(format string, args ...any) {
		t.Helper()
		t.Fatalf("%s\nThe last steps:\n%s", fmt.Sprintf(format, args...), textOf(past[max(len(past)-25, 0):]))
	}
	for range 200 {
		p, before, announced := choose(r, s), truthOf(s), past[len(past)-1].Timer
		wasStill, last := s.isStill, past[len(past)-1]
		frames := do(t, s, p)
		now := truthOf(s)
		for _, f := range frames {
			past, shown = append(past, f), append(shown, jsonOf(f))
		}
		if broken := h.check(before, now); broken != "" {
			fail("after %+v, %s does not hold", p, broken)
		}
		if wrong := h.wrongState(frames); wrong != "" {
			fail("after %+v, %s is not that of the committed entries", p, wrong)
		}
		if wrong := tap.check(s, frames); wrong != "" {
			fail("after %+v, %s", p, wrong)
		}
		if len(frames) == 0 && p.Do == "next" && !s.isIdle() {
			fail("Next has made no step, although the nodes have work left")
		}
		if wrong := differs(&past[len(past)-1], now); wrong != "" {
			fail("after %+v, the picture of %s is not that of its node", p, wrong)
		}
		if p.Do == "next" && !wasStill && announced != timerOf(frames) {
			fail("the timer of %q was announced, and that of %q has run out", announced, timerOf(frames))
		}
		hasTimer := func(c int) bool { return before[c].role == "leader" || s.runs(c) && before[c].counts(c) }
		if last.Clock != nil && p.Do == "next" && len(those(hasTimer)) > 0 {
			if wrong := wrongTick(last, frames); wrong != "" {
				fail("the clock is wrong: %s", wrong)
			}
		}
		if p.Do == "run" { // its steps are those of Next, but the nodes were not read between them
			continue
		}
		for _, f := range frames {
			if f.Remark { // the tests of the scenes check these
				continue
			}
			if wrong := falseIn(&moment{before: before, now: now, frame: &f, history: h}, used); wrong != "" {
				fail("this is false, or no claim knows it: %q", wrong)
			}
		}
	}
	for i, f := range past {
		if jsonOf(f) != shown[i] {
			fail("step %d has changed after it was shown", i)
		}
	}
	return lecture{addressOf(s, len(past)-1), digestOf(past)}
}

// TestNextComesToRest leaves nodes in any terms and with any links to Next. Once the messages of the
// past have arrived and a timer has run out, one election must be enough, if any node can win.
func TestNextComesToRest(t *testing.T) {
	sequences := depth.Cases(100)
	for seed := range sequences {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 2))
			s, _ := open(t, "")
			for range 30 {
				do(t, s, randomPress(r, s))
				do(t, s, Press{Do: []string{"timeout", "cut", "cut", "heal", "next"}[r.IntN(5)], Capital: r.IntN(capitals), Other: r.IntN(capitals)})
			}
			start, said := addressOf(s, s.steps-1), ""
			for range 400 {
				said += textOf(do(t, s, Press{Do: "next"}))
			}
			_, said, _ = strings.Cut(said, "timer has run out")
			isStuck := !s.isStill && len(those(s.couldWin)) > 0
			if elections := strings.Count(said, "is elected"); elections > 1 || isStuck {
				t.Errorf("after %s, Next holds %d elections; at rest: %v\n%.3000s", start, elections, s.isStill, said)
			}
		})
	}
}

// timerOf returns the node whose timer has run out in the steps of a click, or "".
func timerOf(frames []Frame) string {
	if len(frames) == 0 || !strings.Contains(frames[0].Rest, "timer has run out") {
		return ""
	}
	return aName.FindString(frames[0].Head)
}

func jsonOf(f Frame) string {
	b, _ := json.Marshal(f)
	return string(b)
}

// differs returns the name of a node that a frame shows wrongly, or "".
func differs(f *Frame, now [capitals]truth) string {
	for c, n := range f.Nodes {
		got := []any{n.Role, int(n.Term), int(n.Commit), int(n.Last), slices.Index(capitalNames, n.VotedFor), n.Votes > 0}
		want := []any{now[c].role, now[c].term, now[c].commit, len(now[c].log), now[c].votedFor, now[c].role == "candidate"}
		got, want = append(got, int(n.Applied), n.Next, n.Match), append(want, now[c].applied, now[c].next, now[c].match)
		if f.Without == "" {
			got = append(got, f.Members.Nodes[c].Counts, f.Members.Nodes[c].Majority)
			want = append(want, now[c].members, now[c].majority())
			got = append(got, int(f.Snapshots[c].Index), int(f.Snapshots[c].Term))
			want = append(want, now[c].snapshot, now[c].snapshotTerm)
		}
		for i, e := range n.Entries {
			got, want = append(got, int(e.Term)), append(want, now[c].termAt(int(f.First)+i))
		}
		if !reflect.DeepEqual(got, want) {
			return n.Name
		}
	}
	return ""
}
