package processes

import (
	"fmt"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// ownMoves tells the moves of a run from those that somebody else makes on the same cluster. The recorder would
// take any move of a capital for the next one of the script.
//
// A move is known by the number that its node gives it. But its entry can arrive before the answer with that number.
// Such an entry is admitted if it looks like the move, and checked when the answer arrives.
type ownMoves struct {
	mu         sync.Mutex
	length     uint64               // of the record, as far as it has been admitted
	sending    map[act]*terms.Entry // the moves without an answer, each with its presumed entry or nil
	numbers    map[act][]uint64     // from the answers, if the record has the move or can still get it
	unnumbered map[act]int          // how many moves have lost their answers, and have no entry yet
	versions   map[string]int       // by plan
	time       terms.Instant        // of the record
}

// act is the part of a move that its node leaves as it is.
type act struct {
	capital, plan, text string
	verb                terms.Verb
}

func actOf(m *terms.Move) act { return act{m.Capital, m.Plan, m.Text, m.Verb} }

func newOwnMoves(length uint64) *ownMoves {
	return &ownMoves{
		length: length, sending: map[act]*terms.Entry{}, numbers: map[act][]uint64{},
		unnumbered: map[act]int{}, versions: map[string]int{},
	}
}

// begin is called before a move is sent. A capital sends one move at a time.
func (o *ownMoves) begin(m *terms.Move) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.sending[actOf(m)] = nil
}

// finish takes the answer to a move. It returns an error if another move was taken for this one.
func (o *ownMoves) finish(m *terms.Move, receipt *node.Receipt) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	a := actOf(m)
	presumed := o.sending[a]
	delete(o.sending, a)
	if receipt.Result.Sequence > 0 || receipt.MayBeRecorded {
		o.numbers[a] = append(o.numbers[a], receipt.Number)
	}
	if presumed != nil && !slices.Contains(o.numbers[a], presumed.Move.Number) {
		return foreignMoveError(presumed)
	}
	return nil
}

// finishUnanswered is for a move whose answer was lost. One entry that looks like the move then counts as its own.
// It returns the number of that entry, or 0 if there is none yet.
func (o *ownMoves) finishUnanswered(m *terms.Move) uint64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	a := actOf(m)
	presumed := o.sending[a]
	delete(o.sending, a)
	if presumed == nil {
		o.unnumbered[a]++
		return 0
	}
	return presumed.Move.Number
}

// admit returns an error for an entry whose move the run has not made.
func (o *ownMoves) admit(e *terms.Entry, after *terms.State) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if e.Result.Sequence <= o.length {
		return nil
	}
	a := actOf(&e.Move)
	presumed, isSending := o.sending[a]
	switch {
	case o.unnumbered[a] > 0:
		o.unnumbered[a]--
	case a.verb == terms.VerbClock, slices.Contains(o.numbers[a], e.Move.Number):
	case isSending && presumed == nil:
		o.sending[a] = e
	default:
		return foreignMoveError(e)
	}
	o.length, o.time = e.Result.Sequence, after.Now()
	o.versions[a.plan] = after.Version(a.plan)
	return nil
}

func foreignMoveError(e *terms.Entry) error {
	return fmt.Errorf("somebody else made a move during the run (%s by %s, index %d)", e.Move.Verb, e.Move.Capital, e.Index)
}

// latest returns the version of a plan and the time of the record, after the last admitted entry.
func (o *ownMoves) latest(plan string) (version int, at terms.Instant) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.versions[plan], o.time
}

// lastNumber returns the number with which a move was last sent, or 0.
func (o *ownMoves) lastNumber(m *terms.Move) uint64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	numbers := o.numbers[actOf(m)]
	if len(numbers) == 0 {
		return 0
	}
	return numbers[len(numbers)-1]
}
