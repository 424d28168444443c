package schedules

import (
	"fmt"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
)

// ledger has three lists for a schedule: the moves that were acknowledged, the moves that were
// applied, and the failures.
type ledger struct {
	mu           sync.Mutex
	acknowledged []string // texts of the moves that were reported as recorded
	applied      []applied
	failures     []string

	mayLose  bool          // a disk was set back without a sign, so a move may be lost if that is reported
	setAside []terms.Entry // the moves of the records that nodes have set aside
}

// applied is a move that a capital has applied. node.Config.OnApply reports such moves.
type applied struct {
	capital  string
	index    uint64
	text     string
	recorded bool // the capital added the move to its record
}

func (l *ledger) addAcknowledged(text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.acknowledged = append(l.acknowledged, text)
}

func (l *ledger) addApplied(capital string, e *terms.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.applied = append(l.applied, applied{capital, e.Index, e.Move.Text, e.Result.Sequence > 0 && !e.Result.Repeat})
}

func (l *ledger) addSetAside(record []terms.Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.setAside = append(l.setAside, record...)
}

func (l *ledger) fail(format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.failures = append(l.failures, fmt.Sprintf(format, args...))
}

// check compares the ledger with the records of the capitals at the end, and returns all failures.
// A capital may lag behind. So its record need only be the beginning of the longest record.
func (l *ledger) check(records map[string][]terms.Entry) []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	failures := slices.Clone(l.failures)
	if slices.Contains(failures, staleConfiguration) { // without a leader, a restarted node does not apply its log
		return failures
	}
	longest := ""
	for id := range records {
		if len(records[id]) > len(records[longest]) || len(records[id]) == len(records[longest]) && id < longest {
			longest = id
		}
	}
	record := records[longest]
	if l.mayLose && len(l.setAside) > 0 {
		failures = append(failures, lost(slices.Concat(record, l.setAside), l.acknowledged)...)
	} else {
		failures = append(failures, lost(record, l.acknowledged)...)
		failures = append(failures, notAgreed(record, l.applied)...)
	}
	failures = append(failures, doubled(record)...)
	for _, id := range capitalIDs {
		for i, e := range records[id] {
			if e.Index != record[i].Index || e.Move.Digest() != record[i].Move.Digest() {
				failures = append(failures, fmt.Sprintf("differs: move %d in the record of %s is %q (log index %d), but in the record of %s it is %q (log index %d)",
					i+1, id, e.Move.Text, e.Index, longest, record[i].Move.Text, record[i].Index))
				break
			}
		}
	}
	return failures
}

// lost reports acknowledged moves that are not in the record.
func lost(record []terms.Entry, acknowledged []string) (failures []string) {
	for _, text := range acknowledged {
		if !slices.ContainsFunc(record, func(e terms.Entry) bool { return e.Move.Text == text }) {
			failures = append(failures, fmt.Sprintf("lost: the move %q was acknowledged, but is not in the record", text))
		}
	}
	return failures
}

// doubled reports moves that are in the record twice. The test submits each
// text only once.
func doubled(record []terms.Entry) (failures []string) {
	seen := map[string]bool{}
	for _, e := range record {
		if isOwn := e.Move.Text != "" && e.Move.Verb != terms.VerbClock; isOwn && seen[e.Move.Text] {
			failures = append(failures, fmt.Sprintf("doubled: the move %q is in the record twice", e.Move.Text))
		}
		seen[e.Move.Text] = true
	}
	return failures
}

// notAgreed reports an applied move if only one of two records has the move at its log index: the
// capital's own record or the final record.
func notAgreed(record []terms.Entry, all []applied) (failures []string) {
	type place struct {
		index uint64
		text  string
	}
	places := map[place]bool{}
	for _, e := range record {
		places[place{e.Index, e.Move.Text}] = true
	}
	for _, a := range all {
		if places[place{a.index, a.text}] != a.recorded {
			failures = append(failures, fmt.Sprintf("not agreed: %s applied the move %q at log index %d. Its own record has the move there: %t; the final record: %t",
				a.capital, a.text, a.index, a.recorded, !a.recorded))
		}
	}
	return failures
}
