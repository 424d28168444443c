package wire

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// listenAsRelease plays a capital whose hello names no format. The result gets a value for each
// connection on which a message arrives.
func (c *conference) listenAsRelease(t *testing.T, id string) <-chan struct{} {
	listener, err := tls.Listen("tcp", "127.0.0.1:0", c.newIdentity(id).Server(raftProtocol, callProtocol))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	c.book.set(id, listener.Addr().String())
	arrived := make(chan struct{}, 100)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_ = writeHello(conn, hello{Version: version})
			_, _ = readHello(conn)
			if _, err := io.ReadFull(conn, make([]byte, 1)); err == nil {
				arrived <- struct{}{}
			}
			_ = conn.Close()
		}
	}()
	return arrived
}

func TestNoEntryReachesAProgramThatCannotReadIt(t *testing.T) {
	for _, reads := range []int{format.Oldest, format.Calendar} {
		c := newConference(t)
		c.change = func(o *Options) {
			o.limits = limitsWith(func(l *limits) { l.rpcTime = undertest.Patience })
			o.Programs.Examine = func(context.Context, string, string) (int, error) { return reads, nil }
		}
		c.open("kyiv", "moscow")
		kyiv := c.wires["kyiv"]
		kyiv.Refresh(withTimeout(t, undertest.Patience), []string{"moscow"}) // this news is out of date at once
		arrived := c.listenAsRelease(t, "moscow")
		for needed := format.Newest + 1; needed >= format.Oldest; needed-- {
			entry := &raft.Log{Data: fmt.Appendf(nil, "parley submission %d\n", needed)}
			err := kyiv.Transport().AppendEntries("moscow", "", &raft.AppendEntriesRequest{Entries: []*raft.Log{{}, entry}}, &raft.AppendEntriesResponse{})
			if withheld := errors.Is(err, ErrOtherVersion); withheld != (needed > reads) {
				t.Errorf("format %d for a program that reads %d: %v", needed, reads, err)
			} else if !withheld {
				receive(t, arrived, "the entry")
			}
		}
		first := []byte(`{"format":"parley-snapshot"}`) // needs format.Calendar
		err := kyiv.Transport().InstallSnapshot("moscow", "", &raft.InstallSnapshotRequest{Size: int64(len(first))}, &raft.InstallSnapshotResponse{}, bytes.NewReader(first))
		if errors.Is(err, ErrOtherVersion) != (reads < format.Calendar) {
			t.Errorf("a snapshot for a program that reads %d: %v", reads, err)
		}
	}
}

func TestACapitalThatIsDownCountsWithWhatItRanLast(t *testing.T) {
	c, saved := newConference(t), make(chan string, 100)
	c.open("moscow", "london")
	c.wires["london"].Refresh(withTimeout(t, undertest.Patience), []string{"moscow"})
	_ = c.wires["moscow"].Close()
	c.change = func(o *Options) {
		o.Programs = ProgramOptions{Known: `{"moscow":{"reads":2,"seen":"2020-01-01T00:00:00Z"}}`, Save: func(text string) error { saved <- text; return nil }}
	}
	c.open("kyiv")
	want := func(when string, reads int) {
		t.Helper()
		if got, seen := c.wires["kyiv"].Reads("moscow"); got != reads || !seen {
			t.Errorf("%s: moscow reads %d (seen: %t), want %d", when, got, seen, reads)
		}
	}
	want("at first", format.Oldest)
	c.wires["kyiv"].Refresh(withTimeout(t, undertest.Patience), []string{"moscow", "london"})
	want("after london has told it", format.Newest)
	_ = c.wires["kyiv"].Close()
	c.change = func(o *Options) {
		for len(saved) > 0 {
			o.Programs.Known = <-saved
		}
	}
	c.open("kyiv")
	want("after a restart", format.Newest)
	if reads, seen := c.wires["kyiv"].Reads("oslo"); reads != format.Oldest || seen {
		t.Errorf("a capital that was never seen reads %d (seen: %t)", reads, seen)
	}
}
