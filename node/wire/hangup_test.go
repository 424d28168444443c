package wire

import (
	"testing"
	"time"
)

func TestOnlyAClosedPortWithoutARaftConnectionIsGone(t *testing.T) {
	t.Parallel()
	c := newFaultyConference(t, "a", "b", "c")
	a, b := c.wires["a"], c.wires["b"]
	hungUp := make(chan string, 1)
	b.OnHangUp(func(capital string) { hungUp <- capital })
	c.answerRaft("b")
	wantHere := func(when string) {
		t.Helper()
		if b.IsGone(withTimeout(t, 50*time.Millisecond), "a") {
			t.Errorf("a is gone %s", when)
		}
	}
	wantHere("although its port is open")

	if err := c.sendEntry("a", "b", 1); err != nil {
		t.Fatal(err)
	}
	if err := a.listener.Close(); err != nil {
		t.Fatal(err)
	}
	b.calls.CloseIdleConnections()
	wantHere("although its Raft connection is open")

	if err := a.Close(); err != nil {
		t.Fatal(err)
	}
	if got := receive(t, hungUp, "the end of a's connection"); got != "a" || !b.IsGone(withTimeout(t, time.Minute), "a") {
		t.Errorf("%q has hung up, and a should be gone", got)
	}
	b.Faults().set("a", Line{Cut: true})
	wantHere("behind a partition")
}
