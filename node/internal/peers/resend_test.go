package peers

import (
	"errors"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// cutTransport loses a number of messages, and accepts all later ones.
type cutTransport struct {
	Transport
	lose int
}

func (*cutTransport) Consumer() <-chan raft.RPC { return nil }

func (c *cutTransport) AppendEntries(_ raft.ServerID, _ raft.ServerAddress, _ *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if c.lose > 0 {
		c.lose--
		return errors.New("lost")
	}
	resp.Success = true
	return nil
}

// TestEntriesAreSentAgain checks when Raft gets an error, after which it would pause.
func TestEntriesAreSentAgain(t *testing.T) {
	for name, c := range map[string]struct{ silent, leads, wantError bool }{
		"heartbeats fail, too":         {silent: true, leads: true},
		"only entries fail":            {leads: true, wantError: true},
		"this capital no longer leads": {silent: true, wantError: true},
	} {
		lines := &cutTransport{}
		p := New(lines, func(any) error { return nil })
		p.Resend = func(raft.ServerID, raft.ServerAddress, uint64, time.Time) bool { return c.leads }
		transport, _ := p.Transport(false)
		if c.silent {
			lines.lose = 20
		}
		err := transport.AppendEntries("south", "", &raft.AppendEntriesRequest{Term: 2}, &raft.AppendEntriesResponse{})
		if (err != nil) != c.silent {
			t.Errorf("%s: the heartbeat has the error %v", name, err)
		}
		lines.lose = 20
		err = transport.AppendEntries("south", "", &raft.AppendEntriesRequest{Term: 2, PrevLogEntry: 4}, &raft.AppendEntriesResponse{})
		if (err != nil) != c.wantError {
			t.Errorf("%s: got the error %v, want an error: %t", name, err, c.wantError)
		}
	}
}
