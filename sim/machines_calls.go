package sim

import (
	"slices"
	"time"
)

// A request to a node can take longer than the run may wait. It then goes on beside the later events.

// call is such a request. It is not for the moves of the capitals, which their queues keep.
type call struct {
	done   <-chan struct{}
	finish func() // reads the result, on the runner's goroutine
}

// begin runs a request beside the runner, and returns a channel that is closed when it ends.
func begin(request func()) <-chan struct{} {
	done := make(chan struct{})
	go func() {
		defer close(done)
		request()
	}()
	return done
}

// canBlock reports whether neither an event nor an expectation comes during a wait until a Raft time.
func (ms *machines) canBlock(until time.Duration) bool {
	return until == never && ms.nextLook() == never
}

// request makes a request, waits for it until a Raft time, and reports whether it has ended.
// If it has not, finishCalls calls late once it has.
func (ms *machines) request(until time.Duration, request, late func()) bool {
	if ms.canBlock(until) {
		request()
		return true
	}
	return ms.awaitCall(until, call{begin(request), late})
}

// awaitCall is like request, for one that has begun.
func (ms *machines) awaitCall(until time.Duration, c call) bool {
	if ms.waitFor(c.done, until) {
		return true
	}
	ms.calls = append(ms.calls, c)
	return false
}

func (ms *machines) hasEndedCall() bool {
	return slices.ContainsFunc(ms.calls, func(c call) bool { return isClosed(c.done) })
}

// finishCalls reads the results of the requests that have ended late.
func (ms *machines) finishCalls() {
	for i := 0; i < len(ms.calls); {
		if c := ms.calls[i]; isClosed(c.done) {
			ms.calls = slices.Delete(ms.calls, i, i+1)
			c.finish()
		} else {
			i++
		}
	}
}
