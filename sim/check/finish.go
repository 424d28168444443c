package check

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// End is the record and the plans after the last move that any capital has applied in a run.
type End struct {
	// Record has the recorded moves, in order. It can also have moves that the state machine did
	// not record, such as the repetition of an earlier move.
	Record   []terms.Entry
	Plans    []terms.PlanView
	NoQuorum bool // at the end no majority was connected; then a run without any events passes the checks

	// How has notes on how checks got their data, such as "read from the disks after the run". The
	// key is the name of the check. If the check held, Finish adds the note to the result's detail.
	How map[string]string
}

// Finish returns the results of all checks. Call it once, when no machine runs any more.
func (r *Run) Finish(e End) []Result {
	defer r.lock()()
	results := make([]Result, len(Names()))
	if e.NoQuorum && r.elected == 0 && r.applies == 0 && len(r.answers) == 0 && len(e.Record) == 0 && len(e.Plans) == 0 {
		for i, name := range Names() {
			results[i] = Result{Name: name, Held: true, Detail: "there was no quorum, so nothing was recorded"}
		}
		return results
	}
	entries := r.matchLogs()
	lines := r.exactlyOnce(e.Record)
	r.matchTold(e.Record)
	states := fmt.Sprintf("applied moves and restored states: %d, nodes: %d", r.applies, len(r.machines))
	if r.reported > 0 {
		states += fmt.Sprintf(", states that nodes reported: %d", r.reported)
	}
	for i, x := range []struct {
		compared int
		detail   string
	}{
		{r.elected, fmt.Sprintf("elections: %d, Raft terms: %d", r.elected, len(r.leaders))},
		{entries, fmt.Sprintf("entries: %d, logs: %d", entries, len(r.logs))},
		{r.pairs, fmt.Sprintf("committed entries looked up in leaders' logs: %d", r.pairs)},
		{r.applies + r.reported, states},
		{lines, fmt.Sprintf("moves in the record: %d, responses received: %d", lines-len(r.answers), len(r.answers))},
	} {
		c := Result{Name: Names()[i], Held: x.compared > 0, Compared: x.compared, Detail: x.detail}
		switch {
		case r.faults[c.Name] != "":
			c.Held, c.Detail = false, r.faults[c.Name]
		case c.Name == LeaderCompleteness && !c.Held && r.elected > 0 && r.machine(r.leaders[r.lastTerm]).wiped:
			c.Held, c.Detail = true, "nothing to compare: the last leader lost its disk, and nobody was elected after that"
		case !c.Held:
			c.Detail = "this check had nothing to compare: nothing happened in the run, or the events were not reported to the check"
		}
		results[i] = c
	}
	results[len(results)-1] = Outcomes(e.Record, e.Plans)
	if r.reads > 0 {
		fault := r.faults[LinearizableReads]
		results = append(results, Result{LinearizableReads, fault == "", r.reads, cmp.Or(fault, fmt.Sprint("reads: ", r.reads))})
	}
	for i := range results {
		if how := e.How[results[i].Name]; how != "" && results[i].Held {
			results[i].Detail += "; " + how
		}
	}
	return results
}

// matchLogs tests a property of Raft: if two logs have an entry with the same index and Raft term,
// they are identical up to this entry. It returns the number of entries that it has compared.
//
// For each entry that two logs have, it compares the data, and the Raft term of the previous entry.
// If these Raft terms are equal, both logs have the previous entry, too. So the previous entry is
// compared in the same way, and so on to the first one. The applied entries count as one more log.
func (r *Run) matchLogs() (compared int) {
	type place struct{ index, raftTerm uint64 }
	type seen struct {
		digest   [32]byte
		previous uint64 // the Raft term of the previous entry; 0 if unknown
		capital  string
	}
	known := map[place]seen{}
	for _, f := range r.applied {
		known[place{f.Index, f.RaftTerm}] = seen{f.Digest, 0, f.capital}
	}
	for _, l := range r.logs {
		var before LogEntry
		for _, e := range l.Entries {
			compared++
			if r.followsSnapshot(l, before, e) {
				before = LogEntry{}
			}
			if before.Index != 0 && (before.Index+1 != e.Index || before.RaftTerm > e.RaftTerm) {
				r.fail(LogMatching,
					"%s's log has a gap or is out of order: entry %d of Raft term %d follows entry %d of Raft term %d", l.capital,
					e.Index, e.RaftTerm, before.Index, before.RaftTerm)
			}
			at, now := place{e.Index, e.RaftTerm}, seen{e.Digest, before.RaftTerm, l.capital}
			k, isKnown := known[at]
			if isKnown && (k.digest != now.digest || k.previous != now.previous && k.previous*now.previous != 0) {
				r.fail(LogMatching, "%s and %s both have entry %d of Raft term %d, but this entry or the one before it differs", k.capital, l.capital,
					e.Index, e.RaftTerm)
			} else if k.previous == 0 {
				known[at] = now
			}
			before = e
		}
	}
	return compared
}

// followsSnapshot reports whether an entry follows a snapshot, and not the entry before it in a log. A node that
// gets a snapshot keeps its old entries, which may end too soon or never have been committed, and appends to them.
func (r *Run) followsSnapshot(l *Log, before, e LogEntry) bool {
	if before.Index+1 < e.Index {
		return e.Index-1 <= l.Snapshot
	}
	m := r.machines[l.capital]
	return before.Index+1 == e.Index && m != nil && slices.Contains(m.snapshots, before.Index)
}

// exactlyOnce compares the record with the applied moves and with the answers that capitals
// received. It returns the number of compared entries of the record plus the number of compared
// answers.
func (r *Run) exactlyOnce(record []terms.Entry) (compared int) {
	type key struct {
		capital string
		number  uint64
	}
	lines := map[key]terms.Result{}
	numbers := map[string]uint64{}
	var sequence, index uint64
	for i := range record {
		e := &record[i]
		if !isRecorded(e.Result) {
			continue
		}
		compared++
		sequence++
		k := key{e.Move.Capital, e.Move.Number}
		lines[k] = e.Result
		if numbers[k.capital]++; k.number != numbers[k.capital] && !e.Move.Verb.HasNoCapital() {
			r.fail(ExactlyOnce, "line %d of the record has move %d of %s instead of move %d", sequence, k.number, k.capital, numbers[k.capital])
		}
		if e.Result.Sequence != sequence {
			r.fail(ExactlyOnce, "line %d of the record has the wrong number: %d", sequence, e.Result.Sequence)
		}
		if e.Index <= index {
			r.fail(ExactlyOnce, "the record is not in the order of Raft's log: line %d is Raft entry %d, and the line before it is Raft entry %d", sequence, e.Index, index)
		}
		index = e.Index
		if f := r.applied[e.Index]; f == nil {
			r.fail(ExactlyOnce, "line %d of the record is Raft entry %d, but no node has applied this entry", sequence, e.Index)
		} else if f.RaftTerm != e.RaftTerm || f.Sequence != e.Result.Sequence {
			r.fail(ExactlyOnce, "line %d of the record is entry %d of Raft term %d, but %s applied entry %d of Raft term %d as line %d", sequence,
				e.Index, e.RaftTerm, f.capital, f.Index, f.RaftTerm, f.Sequence)
		}
	}
	for _, f := range r.applied {
		if f.Sequence > sequence {
			r.fail(ExactlyOnce, "%s applied line %d of the record (Raft entry %d), but the record ends with line %d", f.capital, f.Sequence,
				f.Index, sequence)
		}
	}
	for _, a := range r.answers {
		compared++
		told, line, is := a.Result, lines[key{a.Move.Capital, a.Move.Number}], "not in the record"
		if told.Sequence == 0 && told.Refused {
			continue // the move was refused and not recorded; the capital may have sent it again later
		}
		if line.Sequence > 0 {
			is = fmt.Sprintf("line %d, %s", line.Sequence, describe(line))
		}
		if told.Sequence == 0 || told.Sequence != line.Sequence || told.Refused != line.Refused || told.Code != line.Code {
			r.fail(ExactlyOnce, "%s was told that its move %d is line %d of the record and %s, but the move is %s",
				a.Move.Capital, a.Move.Number, told.Sequence, describe(told), is)
		}
	}
	return compared
}

// isRecorded reports whether the move with this result became a new entry of the record. A repeated
// move does not.
func isRecorded(r terms.Result) bool { return r.Sequence > 0 && !r.Repeat }

// describe returns in words whether a move was refused.
func describe(r terms.Result) string {
	if r.Refused {
		return fmt.Sprintf("refused (%s)", r.Code)
	}
	return "not refused"
}
