package notes

import (
	"os"
	"slices"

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
		for _, n := range Place(all, record) {
			isNoLoss := n.IsRefused() || n.IsRepeat // the page shows a noted move as lost
			if n.Length <= uint64(len(record)) && !isNoLoss {
				shown = append(shown, page.Note{After: int(n.Length), At: n.Time, Ended: n.Ended,
					Fault: n.Fault, Move: n.Move, Down: n.Down, NoQuorum: n.NoQuorum, Waits: n.wasRetried(record)})
			}
		}
		return shown
	}
}

// wasRetried reports whether a placed note has a queued move that is in the record by now.
// Until then the move counts as lost, because its script can end at any moment.
func (n *Note) wasRetried(record []terms.Entry) bool {
	isRetry := func(e terms.Entry) bool {
		return e.Move.Capital == n.Move.Capital && e.Move.Verb == n.Move.Verb && e.Move.Plan == n.Move.Plan
	}
	return n.Queued && n.Move != nil && slices.ContainsFunc(record[n.Length:], isRetry)
}
