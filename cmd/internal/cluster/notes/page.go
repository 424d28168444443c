package notes

import (
	"os"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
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
				waits := n.Retry != nil // until then the move counts as lost, because its script can end at any moment
				shown = append(shown, page.Note{After: int(n.Length), At: n.Time, Ended: n.Ended,
					Fault: n.Fault, Move: n.Move, Down: n.Down, NoQuorum: n.NoQuorum, Waits: waits})
			}
		}
		return shown
	}
}
