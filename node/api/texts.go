package api

import (
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// textsSeen is what the capital's own clients have seen and sent. It is only in memory.
type textsSeen struct {
	mu       sync.Mutex
	plans    map[string]planSeen   // by id
	sent     map[answerKey]sentYes // each yes whose outcome is unknown
	hasMoved bool                  // a move has got into the record, so no number of an earlier process is open
}

// planSeen is what a capital has seen of a plan.
type planSeen struct {
	asked   bool      // it has read the plan here, or has found that there is none
	version int       // the latest version that it has read, written or said yes to
	changed time.Time // when one of the two was set last
}

// answerKey is the same for all copies of a move. The number alone is not enough: two clients can take the same.
type answerKey [32]byte

func keyOf(m terms.Move) answerKey {
	m.Conference, m.Capital, m.Version = "", "", 0
	return m.Digest()
}

type sentYes struct {
	version int
	given   answerTime
}

const (
	maxSent = terms.MaxMoves // no more moves of a capital can be without an outcome

	// A read of an unknown plan can name any id. It is noted only if there are fewer plans than maxAsked.
	maxAsked   = 1024
	maxIDBytes = 256
)

func (t *textsSeen) of(plan string) planSeen {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.plans[plan]
}

// raise notes that the capital has seen a version. read is true if it has asked for the plan.
func (t *textsSeen) raise(plan string, version int, read bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if version == 0 && (len(t.plans) >= maxAsked || len(plan) > maxIDBytes) {
		return
	}
	if t.plans == nil {
		t.plans = map[string]planSeen{}
	}
	if old := t.plans[plan]; version > old.version || read && !old.asked {
		t.plans[plan] = planSeen{old.asked || read, max(old.version, version), time.Now()}
	}
}

// mayRepeat reports whether a client can have sent a move to an earlier process of the capital.
func (t *textsSeen) mayRepeat(m *terms.Move) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return m.Number != 0 && !t.hasMoved && !t.plans[m.Plan].asked
}

func (t *textsSeen) hasRecorded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.hasMoved
}

// noteOutcome notes what became of a move of the capital. known is the version of its plan that the
// capital had seen.
func (t *textsSeen) noteOutcome(m terms.Move, r *node.Receipt, given answerTime, known int) {
	m.Number = r.Number
	if r.MayBeRecorded {
		t.noteSent(m, given)
		return
	}
	t.forget(m)
	if r.Result.Sequence > 0 && !r.Result.Repeat && m.Verb != terms.VerbClock { // a stand-in ends only its own number
		t.mu.Lock()
		t.hasMoved = true
		t.mu.Unlock()
	}
	if r.Outcome != node.Recorded {
		return
	}
	written := 0
	for _, e := range r.Result.Events {
		if e.Plan == m.Plan {
			written = e.Version
		}
	}
	switch {
	case m.Verb == terms.VerbPropose:
		t.raise(m.Plan, written, false)
	case m.Verb == terms.VerbAmend:
		if written == known+1 || !m.NoConsent { // otherwise the text has changes of others that it has not seen
			t.raise(m.Plan, written, false)
		}
	case isYes(&m):
		t.raise(m.Plan, m.Version, false)
	}
}

// noteSent keeps the version of a yes that the client may send again with its number.
func (t *textsSeen) noteSent(m terms.Move, given answerTime) {
	if m.Number == 0 || !isYes(&m) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.sent == nil {
		t.sent = map[answerKey]sentYes{}
	}
	key := keyOf(m)
	if m.Version == 0 && t.sent[key].version != 0 { // a faster request has sent a copy
		return
	}
	t.sent[key] = sentYes{m.Version, given}
	if len(t.sent) > maxSent {
		oldest := key
		for other, y := range t.sent {
			if y.given.at.Before(t.sent[oldest].given.at) {
				oldest = other
			}
		}
		delete(t.sent, oldest)
	}
}

// forget ends a yes that has its outcome.
func (t *textsSeen) forget(m terms.Move) {
	if !isYes(&m) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.sent, keyOf(m))
}

func (t *textsSeen) sentBefore(m terms.Move) (sentYes, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	earlier, found := t.sent[keyOf(m)]
	return earlier, found
}
