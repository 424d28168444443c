package notes

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// retryTime is how long after a repair a script can take to commit a queued move. A later move was entered anew.
const retryTime terms.Duration = 60

// retries finds the entries of the queued moves while [Place] goes through the notes and the record.
type retries struct {
	record  []terms.Entry
	waiting []*Note       // queued moves without an entry so far, in their order
	notedBy terms.Instant // when the command of the last note ended
}

// take is called with each note, after the entries before that note have been claimed.
func (r *retries) take(n *Note) {
	r.notedBy = max(n.Time, n.Ended)
	if n.Queued && n.Move != nil {
		r.waiting = append(r.waiting, n)
	}
}

// find returns the index in r.waiting of the move that the entry at an index commits, or -1.
func (r *retries) find(entry uint64) int {
	m := &r.record[entry].Move
	if m.Time.Sub(r.notedBy) > retryTime {
		return -1
	}
	return slices.IndexFunc(r.waiting, func(n *Note) bool { return isRetryOf(m, n.Move) })
}

// claim gives each entry in a range to the queued move that it commits.
func (r *retries) claim(from, to uint64) {
	for entry := from; entry < min(to, uint64(len(r.record))); entry++ {
		if i := r.find(entry); i >= 0 {
			r.waiting[i].Retry = &r.record[entry]
			r.waiting = slices.Delete(r.waiting, i, i+1)
		}
	}
}

func isRetryOf(recorded, queued *terms.Move) bool {
	isSameKind := recorded.Capital == queued.Capital && recorded.Verb == queued.Verb
	isSameSubject := recorded.Plan == queued.Plan && recorded.Step == queued.Step
	fitsVersion := queued.Version == 0 || recorded.Version == queued.Version // 0 means the present version
	isSameContent := recorded.Text == queued.Text && sameChanges(recorded, queued)
	return isSameKind && isSameSubject && fitsVersion && isSameContent
}
