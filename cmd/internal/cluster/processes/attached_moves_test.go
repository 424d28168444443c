package processes

import (
	"errors"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

func TestOwnMovesAreKnownByNumber(t *testing.T) {
	for _, isEntryFirst := range []bool{true, false} {
		for number, isOwn := range map[uint64]bool{4: false, 5: true} {
			own, state := newOwnMoves(1), terms.New(terms.Options{})
			m := terms.Move{Capital: "north", Verb: terms.VerbAmend, Plan: "truce"}
			entry := &terms.Entry{Move: m, Result: terms.Result{Sequence: 2}}
			entry.Move.Number = number
			answer := &node.Receipt{Number: 5, MayBeRecorded: true}
			own.begin(&m)
			var err error
			if isEntryFirst {
				err = errors.Join(own.admit(entry, state), own.finish(&m, answer))
			} else {
				err = errors.Join(own.finish(&m, answer), own.admit(entry, state))
			}
			if (err == nil) != isOwn {
				t.Errorf("move %d after sending move 5 (entry first: %t): got the error %v", number, isEntryFirst, err)
			}
		}
	}
}

func TestAnUnansweredMoveAdmitsOneEntry(t *testing.T) {
	for _, isEntryFirst := range []bool{true, false} {
		own, state := newOwnMoves(1), terms.New(terms.Options{})
		m := terms.Move{Capital: "north", Verb: terms.VerbSay}
		admit := func(n uint64) error {
			entry := &terms.Entry{Move: m, Result: terms.Result{Sequence: n}}
			entry.Move.Number = n
			return own.admit(entry, state)
		}
		if admit(2) == nil {
			t.Fatal("a move was admitted before the run had made any")
		}
		own.begin(&m)
		if !isEntryFirst {
			own.finishUnanswered(&m)
		}
		if err := admit(2); err != nil {
			t.Errorf("entry first: %t: %v", isEntryFirst, err)
		}
		if isEntryFirst && own.finishUnanswered(&m) != 2 {
			t.Error("the move did not get the number of its entry")
		}
		if admit(3) == nil {
			t.Errorf("entry first: %t: a second entry was admitted", isEntryFirst)
		}
	}
}
