package wire

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// TestHistories checks that capitals refuse each other if their records have different histories.
func TestHistories(t *testing.T) {
	const one, other = "00000000000000a1", "00000000000000b2"
	c := newConference(t)
	open := func(id, history string) *atomic.Value {
		current := &atomic.Value{}
		current.Store(history)
		c.change = func(o *Options) { o.History = func() string { return current.Load().(string) } }
		c.open(id)
		c.wires[id].Handle(echo)
		return current
	}
	open("kyiv", one)
	open("moscow", other)
	open("london", one)
	oslo := open("oslo", "")
	call := func(from, to string) error {
		_, err := c.wires[from].Call(withTimeout(t, undertest.Patience), to, []byte("x"))
		return err
	}
	for _, pair := range [][2]string{{"kyiv", "moscow"}, {"moscow", "kyiv"}} {
		err := call(pair[0], pair[1])
		if !errors.Is(err, ErrOtherHistory) || !errors.Is(err, node.ErrNotDelivered) || !strings.Contains(err.Error(), one) || !strings.Contains(err.Error(), other) {
			t.Errorf("a call from %s to %s: error %v, want %q and %q, with the histories %s and %s", pair[0], pair[1], err, node.ErrNotDelivered, ErrOtherHistory, one, other)
		}
		if err := c.sendEntry(pair[0], pair[1], 7); !errors.Is(err, ErrOtherHistory) {
			t.Errorf("a Raft message from %s to %s: error %v, want %v", pair[0], pair[1], err, ErrOtherHistory)
		}
	}
	for _, id := range []string{"kyiv", "moscow"} {
		if c.logs[id].FilterMessageSnippet("history").Len() == 0 {
			t.Errorf("%s does not log why it refuses the other capital", id)
		}
	}
	for _, pair := range [][2]string{{"kyiv", "london"}, {"oslo", "kyiv"}, {"moscow", "oslo"}} {
		if err := call(pair[0], pair[1]); err != nil {
			t.Errorf("a call from %s to %s: error %v, want none", pair[0], pair[1], err)
		}
	}
	oslo.Store(one) // the connection with moscow began before oslo had a history, and must end
	if n := c.wires["oslo"].Reverify(); n != 1 {
		t.Errorf("oslo now has another history than moscow: Reverify closed %d connections, want 1", n)
	}
	err := call("moscow", "oslo")
	for tries := 0; err != nil && !errors.Is(err, ErrOtherHistory) && tries < 100; tries++ { // moscow may still use the closed connection
		err = call("moscow", "oslo")
	}
	if !errors.Is(err, ErrOtherHistory) {
		t.Errorf("a call from moscow to oslo: error %v, want %v", err, ErrOtherHistory)
	}
	if err := call("kyiv", "oslo"); err != nil {
		t.Errorf("a call from kyiv to oslo: error %v, want none", err)
	}
}
