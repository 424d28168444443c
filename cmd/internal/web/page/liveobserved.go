package page

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// observation is something that the nodes have reported. Unlike the record and the notes, it cannot be read again.
type observation struct {
	after int // how many entries of the record the page had
	at    time.Time
	show  func() // adds it to the page; the caller holds mu
	leads uint64 // if it shows a leader, its Raft term
}

// observe calls show, and keeps it for replay if it has added anything. The caller holds mu.
func (l *Live) observe(at time.Time, show func()) {
	before := len(l.parts)
	show()
	if len(l.parts) > before {
		l.observed = append(l.observed, observation{after: len(l.entries), at: at, show: show})
	}
}

// putBeforeLaterLeaders orders the newest entry before the leaders of later Raft terms, which the page can have seen
// first. Such entries come in bulk after a restart, so it leaves the rebuild to ReadNotes.
func (l *Live) putBeforeLaterLeaders(e *terms.Entry) {
	if e.RaftTerm == 0 || e.RaftTerm >= l.ledIn {
		return
	}
	isLater := false
	for i := range l.observed {
		if isLater = isLater || l.observed[i].leads > e.RaftTerm; isLater {
			l.observed[i].after, l.hasLateMoves = len(l.entries), true
		}
	}
}

// replay fills an empty page with the record, the notes and the observations, in order of time.
func (l *Live) replay(notes []Note) {
	observed := l.observed
	for length := range len(l.entries) + 1 {
		if length > 0 {
			l.take(&l.entries[length-1])
		}
		for ; len(observed) > 0 && observed[0].after == length; observed = observed[1:] {
			l.takeNotes(notesUntil(notes, len(l.notes), observed[0].at), length)
			observed[0].show()
		}
		if length > 0 {
			l.takeNotes(notes, length)
		}
	}
}

// notesUntil returns the notes that are known already, and those that follow them up to a time.
func notesUntil(notes []Note, known int, at time.Time) []Note {
	isLater := func(n Note) bool { return n.At.Time().After(at) }
	if i := slices.IndexFunc(notes[known:], isLater); i >= 0 {
		return notes[:known+i]
	}
	return notes
}
