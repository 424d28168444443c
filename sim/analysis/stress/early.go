package stress

import (
	"sync"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/text"
)

// earlyAnswer tells [Options.Shortest] of the shortest finding so far. A nil earlyAnswer tells nobody.
type earlyAnswer struct {
	result *Result // only for its words, since it has no findings yet
	tell   func(string)

	mu       sync.Mutex // the searches of several targets run at the same time
	shortest *Finding
}

func newEarlyAnswer(r *Result, tell func(string)) *earlyAnswer {
	if tell == nil {
		return nil
	}
	return &earlyAnswer{result: r, tell: tell}
}

// offer is called with each finding, as soon as real Raft has confirmed it.
func (e *earlyAnswer) offer(found ...*Finding) {
	if e == nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, f := range found {
		if e.shortest == nil || f.For < e.shortest.For {
			e.shortest = f
			e.tell(text.OneLine(e.result.inShort(f)))
		}
	}
}

// inShort says what a row of the table says of a finding, without its effect on the moves.
func (r *Result) inShort(f *Finding) string {
	span := " for " + f.For.Words() + " from "
	if f.isElection() {
		span = " on "
	}
	outcome := r.outcomeCell(f) + terse.Only(f.OnlyHorizon, ", because the run ends too soon")
	return r.faultName(f) + span + r.since(f.From) + r.ifElected(f) + ": " + outcome
}
