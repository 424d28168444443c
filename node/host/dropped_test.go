package host

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

func TestASetAsideRecordIsReadUntilThatSucceeds(t *testing.T) {
	data := filepath.Join(t.TempDir(), "data")
	if err := os.Mkdir(data+".forked-1", 0o700); err != nil {
		t.Fatal(err)
	}
	aside := []terms.Entry{{Move: terms.Move{Verb: terms.VerbSay, Number: 1}}, {Move: terms.Move{Verb: terms.VerbSay, Number: 2}}}
	present := func() record.Moves { return record.MovesOf(aside[:1]) }
	synctest.Test(t, func(t *testing.T) {
		var a asideRecords
		reads := 0
		read := func(string) ([]terms.Entry, error) {
			if len(a.latest()) > 0 { // this would hang if the status waited for the read
				t.Error("dropped moves are reported before they were read")
			}
			reads++
			switch reads {
			case 1:
				return nil, nil
			case 2:
				return aside[:1], os.ErrPermission
			}
			return aside, nil
		}
		for _, want := range []int{1, 2, 3, 3} {
			a.compare(data, present, read)
			a.compare(data, present, read) // too soon for another attempt
			if reads != want {
				t.Fatalf("got %d reads, want %d", reads, want)
			}
			if unread := a.unread(); (len(unread) == 1) != (want < 3) {
				t.Errorf("after %d reads, the unread records are %q", reads, unread)
			}
			time.Sleep(longestRereadPause) // on the simulated clock
		}
		got := a.latest()
		if len(got) != 1 || got[0].Moves != 1 {
			t.Errorf("got %v, want one record with one dropped move", got)
		}
	})
}
