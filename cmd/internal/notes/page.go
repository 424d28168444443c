package notes

import (
	"os"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/page"
)

// ForPage returns the function for [page.Typed]. A page asks at every move, so it reads the file only after a change.
func ForPage(folder string) func(record []terms.Entry) []page.Note {
	var all []Note
	var size int64
	return func(record []terms.Entry) (shown []page.Note) {
		if info, err := os.Stat(File(folder)); err == nil && info.Size() != size {
			size = info.Size()
			all, _ = Read(folder) // what is missing, the page may still see by itself
		}
		isClaimed := map[int]bool{}
		for _, n := range Place(all, record) {
			isNoLoss := n.IsRefused() || n.IsRepeat // the page shows a noted move as lost
			if n.Length <= uint64(len(record)) && !isNoLoss {
				waits := n.claimRetry(record, isClaimed)
				shown = append(shown, page.Note{After: int(n.Length), At: n.Time, Ended: n.Ended,
					Fault: n.Fault, Move: n.Move, Down: n.Down, NoQuorum: n.NoQuorum, Waits: waits})
			}
		}
		return shown
	}
}

// claimRetry reports whether a placed note has a queued move that is in the record by now, and marks that entry, so
// that no other note takes it. Until then the move counts as lost, because its script can end at any moment.
func (n *Note) claimRetry(record []terms.Entry, isClaimed map[int]bool) bool {
	if !n.Queued || n.Move == nil {
		return false
	}
	for i := int(n.Length); i < len(record); i++ {
		if !isClaimed[i] && isRetryOf(&record[i].Move, n.Move) {
			isClaimed[i] = true
			return true
		}
	}
	return false
}

func isRetryOf(recorded, queued *terms.Move) bool {
	isSameKind := recorded.Capital == queued.Capital && recorded.Verb == queued.Verb
	isSameSubject := recorded.Plan == queued.Plan && recorded.Step == queued.Step
	fitsVersion := queued.Version == 0 || recorded.Version == queued.Version // 0 means the present version
	isSameContent := recorded.Text == queued.Text && sameChanges(recorded, queued)
	return isSameKind && isSameSubject && fitsVersion && isSameContent
}
