package wire

import (
	"bytes"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// listenAsRelease plays a capital that reads a format. The result gets a value for each
// connection on which a message arrives.
func (c *conference) listenAsRelease(t *testing.T, id string, reads int) <-chan struct{} {
	listener, err := tls.Listen("tcp", "127.0.0.1:0", c.newIdentity(id).Server(raftProtocol, callProtocol))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	c.book.set(id, listener.Addr().String())
	arrived := make(chan struct{}, 100)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			_ = writeHello(conn, hello{Version: version, Reads: reads})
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
	for _, reads := range []int{format.Required, format.Newest + 1} {
		c := newConference(t)
		c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.rpcTime = undertest.Patience }) }
		c.open("kyiv", "moscow")
		kyiv := c.wires["kyiv"]
		kyiv.Refresh(withTimeout(t, undertest.Patience), []string{"moscow"}) // this news is out of date at once
		arrived := c.listenAsRelease(t, "moscow", reads)
		for needed := format.Newest + 2; needed >= format.Replacing; needed-- {
			entry := &raft.Log{Data: fmt.Appendf(nil, "parley submission %d\n", needed)}
			err := kyiv.Transport().AppendEntries("moscow", "", &raft.AppendEntriesRequest{Entries: []*raft.Log{{}, entry}}, &raft.AppendEntriesResponse{})
			if withheld := errors.Is(err, ErrOtherVersion); withheld != (needed > reads) {
				t.Errorf("format %d for a program that reads %d: %v", needed, reads, err)
			} else if !withheld {
				receive(t, arrived, "the entry")
			}
		}
		later := []byte(format.SnapshotName(format.NewestSnapshot+1) + "\n")
		err := kyiv.Transport().InstallSnapshot("moscow", "", &raft.InstallSnapshotRequest{Size: int64(len(later))}, &raft.InstallSnapshotResponse{}, bytes.NewReader(later))
		if errors.Is(err, ErrOtherVersion) != (reads <= format.Newest) {
			t.Errorf("a snapshot for a program that reads %d: %v", reads, err)
		}
	}
}

func TestAProgramBelowTheRequiredFormatIsRefused(t *testing.T) {
	for _, reads := range []int{0, format.Required - 1} {
		c := newConference(t, "kyiv", "moscow")
		kyiv := c.wires["kyiv"]
		c.listenAsRelease(t, "moscow", reads)
		if err := kyiv.Connect(withTimeout(t, undertest.Patience), "moscow"); !errors.Is(err, errTooOld) {
			t.Errorf("connecting to a program that reads %d: %v", reads, err)
		}
		conn, err := tls.Dial("tcp", kyiv.Address(), c.newIdentity("moscow").Client("kyiv", raftProtocol))
		if err != nil {
			t.Fatal(err)
		}
		_, err = readHello(conn)
		if err = errors.Join(err, writeHello(conn, hello{Version: version, Reads: reads})); err != nil {
			t.Fatal(err)
		}
		wantClosed(t, conn, "the connection of a program that is too old")
		_ = conn.Close()
	}
}

func TestACapitalThatIsDownCountsWithWhatItRanLast(t *testing.T) {
	c, saved := newConference(t), make(chan string, 100)
	c.open("moscow", "london")
	c.wires["london"].Refresh(withTimeout(t, undertest.Patience), []string{"moscow"})
	_ = c.wires["moscow"].Close()
	c.change = func(o *Options) {
		o.Programs = ProgramOptions{Known: `{"moscow":{"reads":99,"seen":"2020-01-01T00:00:00Z"}}`, Save: func(text string) error { saved <- text; return nil }}
	}
	c.open("kyiv")
	want := func(when string, reads int) {
		t.Helper()
		if got, seen := c.wires["kyiv"].Reads("moscow"); got != reads || !seen {
			t.Errorf("%s: moscow reads %d (seen: %t), want %d", when, got, seen, reads)
		}
	}
	want("at first", 99)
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
	if reads, seen := c.wires["kyiv"].Reads("oslo"); reads != format.Required || seen {
		t.Errorf("a capital that was never seen reads %d (seen: %t)", reads, seen)
	}
}
