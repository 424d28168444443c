package check

import (
	"crypto/ed25519"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// history has the record, the applied moves and the plans of a run.
type history struct {
	entries []terms.Entry
	applied []Application
	plans   []terms.PlanView
}

var threeCapitals = []string{"a", "b", "c"}

func hash(words ...any) (h [32]byte) {
	copy(h[:], fmt.Sprint(words...))
	return h
}

// validHistory returns a run without faults: a plan is adopted, and c makes a statement.
func validHistory(t testing.TB) *history {
	c := &terms.Charter{Conference: "h", Start: start, Terms: testTerms(), Procedures: []terms.Procedure{{Name: "p",
		Stages: []terms.Stage{{Name: "only", Members: threeCapitals, Rule: terms.Rule{Kind: terms.RuleYes, N: 2}, Window: day}}}}}
	for _, id := range threeCapitals {
		c.Capitals = append(c.Capitals, terms.Capital{ID: id, Name: id, Role: terms.Belligerent})
	}
	return play(t, c,
		terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "truce", Draft: &terms.Draft{Procedure: "p"}},
		terms.Move{Capital: "b", Verb: terms.VerbConsent, Plan: "truce"},
		terms.Move{Capital: "c", Verb: terms.VerbObject, Plan: "truce"}, // refused: the plan is already adopted
		terms.Move{Capital: "c", Verb: terms.VerbSay, Text: "so be it"},
	)
}

// play applies the charter and the moves to a state machine, with an hour between two moves.
func play(t testing.TB, c *terms.Charter, moves ...terms.Move) *history {
	h := &history{}
	s := terms.New(terms.Options{})
	numbers := map[string]uint64{}
	moves = append([]terms.Move{{Verb: terms.VerbCharter, Charter: c}}, moves...)
	for i, m := range moves {
		m.Conference, m.Time = c.Conference, start.Add(hour*terms.Duration(i))
		if i > 0 {
			numbers[m.Capital]++
			m.Number = numbers[m.Capital]
		}
		r := s.Apply(&m)
		if !isRecorded(r) {
			t.Fatalf("move %d was not recorded: %+v", i, r)
		}
		index := uint64(i + 3)
		h.entries = append(h.entries, terms.Entry{Index: index, RaftTerm: 2, Move: m, Result: r})
		h.applied = append(h.applied, Application{Index: index, RaftTerm: 2, Digest: hash(index), Hash: s.Hash(), Sequence: r.Sequence})
	}
	h.plans = s.Plans()
	return h
}

func (h *history) log() Log {
	l := Log{Entries: []LogEntry{{1, 1, hash(1)}, {2, 2, hash(2)}}}
	for _, a := range h.applied {
		l.Entries = append(l.Entries, LogEntry{a.Index, a.RaftTerm, a.Digest})
	}
	return l
}

// run reports the history to r, and returns the results of all checks. Before it reports the logs
// at the end of the run, it calls the function events, which can report more.
func (h *history) run(r *Run, events func()) []Result {
	first := h.log()
	first.Entries = first.Entries[:2]
	r.Leader(2, "a", &first)
	for _, c := range threeCapitals {
		for _, a := range h.applied {
			r.Applied(c, a)
		}
	}
	for _, e := range h.entries {
		r.Acknowledged(e.Move.Capital, e.Move.Number, e.Result)
	}
	if events != nil {
		events()
	}
	for _, c := range threeCapitals {
		r.Stored(c, h.log())
	}
	return r.Finish(End{Record: h.entries, Plans: h.plans})
}

// failed returns, by the name of the check, the details of all checks that failed.
func failed(results []Result) map[string]string {
	out := map[string]string{}
	for _, r := range results {
		if !r.Held {
			out[r.Name] = r.Detail
		}
	}
	return out
}

func TestValidRun(t *testing.T) {
	results := validHistory(t).run(&Run{}, nil)
	if bad := failed(results); len(bad) > 0 || len(results) != len(Names()) {
		t.Fatalf("got %d results, want %d; failed checks: %v, want none", len(results), len(Names()), bad)
	}
	for i, r := range results {
		if r.Compared == 0 || r.Name != Names()[i] {
			t.Errorf("result %d is %+v; want the check %s, and Compared greater than 0", i, r, Names()[i])
		}
	}
}

// TestPartialReports checks that a run passes if some logs and leaders were not reported.
func TestPartialReports(t *testing.T) {
	h, r := validHistory(t), &Run{}
	r.Leader(2, "a", nil)
	for _, c := range threeCapitals {
		for i := range h.applied {
			r.Applied(c, h.applied[i])
			r.Reported(c, h.applied[i].Index, h.applied[i].Hash)
		}
	}
	// This entry is from Raft term 3, but the leader of this term was not reported.
	late := Application{Index: 8, RaftTerm: 3, Digest: hash(8)}
	r.Applied("b", late)
	r.Stored("a", h.log())
	results := r.Finish(End{Record: h.entries, Plans: h.plans, How: map[string]string{LogMatching: "on paper"}})
	if bad := failed(results); len(bad) > 0 {
		t.Fatalf("failed checks: %v", bad)
	}
	for _, res := range results {
		if want := map[string]string{LogMatching: "; on paper", StateMachineSafety: ", states that nodes reported: 15"}[res.Name]; !strings.HasSuffix(res.Detail, want) {
			t.Errorf("%s: the detail is %q, want one that ends with %q", res.Name, res.Detail, want)
		}
	}
}

// A node that gets a snapshot keeps its old entries, and appends to them.
func TestALogGoesOnAfterASnapshot(t *testing.T) {
	for name, old := range map[string][]LogEntry{
		"after a gap": {{1, 1, hash(1)}},
		"after entries that were never committed": {{1, 1, hash(1)}, {2, 1, hash("x")}, {3, 1, hash("y")}},
	} {
		h, r := validHistory(t), &Run{}
		bad := failed(h.run(r, func() {
			r.Restored("d", 3, h.applied[0].Hash)
			r.Leader(3, "d", &Log{Snapshot: 3, Entries: append(old, h.log().Entries[3:]...)})
		}))
		if len(bad) > 0 {
			t.Errorf("%s: %v", name, bad)
		}
	}
}

// TestFaults checks that each fault in a run makes the right check fail, with a detail that
// describes the fault.
func TestFaults(t *testing.T) {
	for _, c := range []struct {
		name, check, detail string
		change              func(h *history)         // changes the record, the applied moves or the plans
		events              func(r *Run, h *history) // reports more events to r
	}{
		{name: "two leaders in a Raft term", check: ElectionSafety, detail: "a and b were both leader in Raft term 2",
			events: func(r *Run, h *history) { r.Leader(2, "b", nil) }},
		{name: "different entries at the same index and Raft term", check: LogMatching, detail: "both have entry 5 of Raft term 2, but this entry or the one before it differs",
			events: func(r *Run, h *history) {
				l := h.log()
				l.Entries[4].Digest = hash("other")
				r.Stored("d", l)
			}},
		{name: "the same entry after different entries", check: LogMatching, detail: "both have entry 3 of Raft term 2, but this entry or the one before it differs",
			events: func(r *Run, h *history) {
				r.Stored("d", Log{Entries: []LogEntry{{1, 1, hash(1)}, {2, 1, hash("old")}, {3, 2, h.applied[0].Digest}}})
			}},
		{name: "a log with a gap", check: LogMatching, detail: "entry 3 of Raft term 2 follows entry 1",
			events: func(r *Run, h *history) {
				r.Stored("d", Log{Entries: []LogEntry{{1, 1, hash(1)}, {3, 2, h.applied[0].Digest}}})
			}},
		{name: "a gap that the snapshot covers only in part", check: LogMatching, detail: "entry 4 of Raft term 2 follows entry 1",
			events: func(r *Run, h *history) {
				r.Stored("d", Log{Snapshot: 2, Entries: []LogEntry{{1, 1, hash(1)}, {4, 2, h.applied[1].Digest}}})
			}},
		{name: "a leader elected without a committed entry", check: LeaderCompleteness, detail: "b was leader in Raft term 3, but its log did not have entry",
			events: func(r *Run, h *history) { l := h.log(); l.Entries = l.Entries[:6]; r.Leader(3, "b", &l) }},
		{name: "the last leader lost a committed entry", check: LeaderCompleteness, detail: "b was leader in Raft term 4, but its log did not have entry 7",
			events: func(r *Run, h *history) {
				l := h.log()
				r.Leader(4, "b", nil)
				l.Entries = l.Entries[:6]
				r.Stored("b", l)
			}},
		{name: "another state after the same entry", check: StateMachineSafety, detail: "after entry 7, a and d have different states",
			events: func(r *Run, h *history) {
				for _, a := range h.applied {
					if a.Index == 7 {
						a.Hash = hash("other")
					}
					r.Applied("d", a)
				}
			}},
		{name: "another entry at the same index", check: StateMachineSafety, detail: "at log index 3, a and d applied different entries",
			events: func(r *Run, h *history) { a := h.applied[0]; a.Digest = hash("other"); r.Applied("d", a) }},
		{name: "an entry applied twice", check: StateMachineSafety, detail: "c applied entry 7 although it had already applied the log up to entry 7",
			events: func(r *Run, h *history) { r.Applied("c", h.applied[4]) }},
		{name: "an entry that was not applied", check: StateMachineSafety, detail: "a or d skipped a move before entry 4",
			events: func(r *Run, h *history) { r.Applied("d", h.applied[1]) }},
		{name: "a restored state that no capital had", check: StateMachineSafety, detail: "the state of c was restored up to entry 5, but it differs from the state of a after entry 5",
			events: func(r *Run, h *history) { r.Restored("c", 5, hash("never")) }},
		{name: "a reported state that does not follow from the record", check: StateMachineSafety, detail: "the state that b reports after entry 7 does not follow from its record",
			events: func(r *Run, h *history) { r.Reported("b", 7, hash("other")) }},
		{name: "a reported state after an entry that nobody applied", check: StateMachineSafety, detail: "the state that b reports after entry 8",
			events: func(r *Run, h *history) { r.Reported("b", 8, h.applied[4].Hash) }},
		{name: "an acknowledged move is lost", check: ExactlyOnce, detail: "told that its move 3 is line 6 of the record and not refused, but the move is not in the record",
			events: func(r *Run, h *history) { r.Acknowledged("c", 3, terms.Result{Sequence: 6}) }},
		{name: "an applied move is lost", check: ExactlyOnce, detail: "the record ends with line 4",
			change: func(h *history) { h.entries = h.entries[:4] }},
		{name: "a move recorded twice", check: ExactlyOnce, detail: "line 6 of the record has move 2 of c instead of move 3",
			change: func(h *history) {
				e := h.entries[4]
				e.Index, e.Result.Sequence = 8, 6
				h.entries = append(h.entries, e)
				h.applied = append(h.applied, Application{Index: 8, RaftTerm: 2, Digest: hash(8), Hash: hash(8), Sequence: 6})
			}},
		{name: "another result than acknowledged", check: ExactlyOnce, detail: "refused (state)",
			events: func(r *Run, h *history) { r.Acknowledged("c", 1, terms.Result{Sequence: 4}) }},
		{name: "a gap in a capital's numbers", check: ExactlyOnce, detail: "line 5 of the record has move 3 of c instead of move 2",
			change: func(h *history) { h.entries[4].Move.Number = 3 }},
		{name: "a line of the record that nobody applied", check: ExactlyOnce, detail: "line 5 of the record is Raft entry 20, but no node has applied this entry",
			change: func(h *history) { h.entries[4].Index = 20 }},
		{name: "a line of the record with another Raft term", check: ExactlyOnce, detail: "line 5 of the record is entry 7 of Raft term 3, but a applied entry 7 of Raft term 2 as line 5",
			change: func(h *history) { h.entries[4].RaftTerm = 3 }},
		{name: "a wrong outcome", check: OutcomeCheck, detail: `plan truce, Outcome: recomputing from the record gives "adopted", but the original result was "vetoed". This is a bug in Parley`,
			change: func(h *history) { h.plans[0].Outcome = terms.Vetoed }},
		{name: "a wrong tally", check: OutcomeCheck, detail: "plan truce, Tally",
			change: func(h *history) { h.plans[0].Tally.Consent = threeCapitals; h.plans[0].Tally.Absent = nil }},
		{name: "a wrong time of the decision", check: OutcomeCheck, detail: "plan truce, DecidedAt",
			change: func(h *history) { h.plans[0].DecidedAt++ }},
		{name: "a plan that is not in the record", check: OutcomeCheck, detail: "number of plans: recomputing from the record gives 1, but the original result was 2",
			change: func(h *history) { h.plans = append(h.plans, h.plans[0]) }},
		{name: "a wrong refusal", check: OutcomeCheck, detail: "entry 5 (consent truce, by b): recomputed from the record, the move is not refused",
			change: func(h *history) {
				h.entries[2].Result.Refused, h.entries[2].Result.Code = true, terms.RefusedNotAllowed
			}},
		{name: "a missing refusal", check: OutcomeCheck, detail: "the move is refused; originally it was not refused",
			change: func(h *history) { h.entries[3].Result = terms.Result{Sequence: 4} }},
	} {
		t.Run(c.name, func(t *testing.T) {
			h, r := validHistory(t), &Run{}
			if c.change != nil {
				c.change(h)
			}
			bad := failed(h.run(r, func() {
				if c.events != nil {
					c.events(r, h)
				}
			}))
			if !strings.Contains(bad[c.check], c.detail) || bad[c.check] == "" {
				t.Errorf("%s returned the fault %q, want one with %q; all failed checks: %v", c.check, bad[c.check], c.detail, bad)
			}
		})
	}
}

// TestNoEvents checks that a run without events fails all checks, unless End.NoQuorum is set.
func TestNoEvents(t *testing.T) {
	if bad := failed((&Run{}).Finish(End{})); len(bad) != len(Names()) {
		t.Errorf("only these checks failed: %v; want all, because there were no events", bad)
	}
	for _, r := range (&Run{}).Finish(End{NoQuorum: true}) {
		if !r.Held || r.Compared != 0 || r.Detail == "" {
			t.Errorf("with NoQuorum: got %+v, want a check that held and compared nothing, with a detail", r)
		}
	}
	r := &Run{}
	r.Leader(1, "a", nil)
	if bad := failed(r.Finish(End{NoQuorum: true})); bad[StateMachineSafety] == "" || bad[OutcomeCheck] == "" {
		t.Errorf("with NoQuorum and an election: only these checks failed: %v; want also %s and %s", bad, StateMachineSafety, OutcomeCheck)
	}
}

// TestRestart checks that a capital may apply moves again after a restart.
func TestRestart(t *testing.T) {
	h, r := validHistory(t), &Run{}
	bad := failed(h.run(r, func() {
		r.Restored("b", 0, [32]byte{})
		for _, a := range h.applied {
			r.Applied("b", a)
		}
		r.Wiped("c")
		r.Restored("c", 5, h.applied[2].Hash)
		r.Applied("c", h.applied[3])
		l := h.log()
		r.Leader(3, "b", &Log{Snapshot: 5, Entries: l.Entries[4:]})
		r.Acknowledged("a", 2, terms.Result{Refused: true, Code: terms.RefusedTime}) // not recorded, so capital a can send this move again
	}))
	if len(bad) > 0 {
		t.Errorf("failed checks: %v", bad)
	}
}

// TestSignatureRefusal checks that Outcomes finds a fault if a move was refused for its signature
// although the signature is valid.
func TestSignatureRefusal(t *testing.T) {
	h := validHistory(t)
	public, private, _ := ed25519.GenerateKey(nil)
	h.entries[0].Move.Charter.Capitals[2].Key = public
	m := terms.Move{Conference: "h", Capital: "c", Number: 3, Time: h.entries[4].Move.Time, Verb: terms.VerbSay, Text: "no"}
	e := terms.Entry{Index: 8, RaftTerm: 2, Move: m, Result: terms.Result{Refused: true, Code: terms.RefusedSignature}}
	if r := Outcomes(append(h.entries, e), h.plans); !r.Held {
		t.Errorf("a move without a signature was refused: Outcomes returned the fault %q, want none", r.Detail)
	}
	e.Move.Sign(private)
	if r := Outcomes(append(h.entries, e), h.plans); r.Held || !strings.Contains(r.Detail, "its signature, but the signature is valid") {
		t.Errorf("a move was refused for its signature, which is valid: Outcomes returned %+v, want a fault that says so", r)
	}
}

// TestConcurrentCalls calls methods of a Run from several goroutines, for the race detector.
func TestConcurrentCalls(t *testing.T) {
	h, r := validHistory(t), &Run{}
	first := Log{Entries: h.log().Entries[:2]}
	r.Leader(2, "a", &first)
	var wg sync.WaitGroup
	for _, c := range threeCapitals {
		wg.Go(func() {
			for _, a := range h.applied {
				r.Applied(c, a)
			}
			r.Acknowledged("b", 1, h.entries[2].Result)
			r.Stored(c, h.log())
		})
	}
	wg.Wait()
	if bad := failed(r.Finish(End{Record: h.entries, Plans: h.plans})); len(bad) > 0 {
		t.Errorf("failed checks: %v", bad)
	}
}

func TestAStaleLinearizableReadFails(t *testing.T) {
	for seen, want := range map[uint64]bool{2: false, 3: true, 4: true} {
		var r Run
		r.Read("a", 3, 3)
		r.Read("b", seen, 3)
		results := r.Finish(End{})
		if got := results[len(results)-1]; got.Name != LinearizableReads || got.Held != want {
			t.Errorf("a read with %d of 3 moves gives %+v", seen, got)
		}
	}
}
