package api

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// Clients that wait for a quorum reach the record in any order, so an earlier yes could end a later no.
// Therefore they say how long their moves have waited, and a no cancels each yes that was given before it.

// RefusedCancelled is the code of a move that waited while its capital vetoed or objected to the same plan, step or report.
// Such a move is not recorded.
const RefusedCancelled terms.Refusal = "cancelled"

// headerWaited is the request header that says how long ago a move was given. Earlier releases ignore
// an unknown header, but refuse an unknown field or parameter.
const headerWaited = "Parley-Waited"

// subject is what a move says yes or no to: a plan, a step or a report.
type subject struct {
	plan, step, incident string
	against              string // whose part of the step, or whom the report accuses
}

func subjectOf(m *terms.Move) subject {
	switch {
	case m.Step != "":
		return subject{plan: m.Plan, step: m.Step, against: m.Against}
	case m.Incident != "":
		return subject{plan: m.Plan, incident: m.Incident, against: m.Against}
	}
	return subject{plan: m.Plan}
}

func (a subject) isPlan() bool { return a.step == "" && a.incident == "" }

// overlaps reports whether two moves can be about the same. One on a step or a report can omit the plan and the capital.
func (a subject) overlaps(b subject) bool {
	if a.isPlan() {
		return a == b
	}
	fits := func(x, y string) bool { return x == y || x == "" || y == "" }
	return a.step == b.step && a.incident == b.incident && fits(a.plan, b.plan) && fits(a.against, b.against)
}

func (a subject) isTooLong() bool {
	return max(len(a.plan), len(a.step), len(a.against)) > maxIDBytes || len(a.incident) > terms.MaxText
}

func (a subject) String() string {
	if a.incident != "" {
		return fmt.Sprintf("the accusation %.64q", a.incident)
	}
	return fmt.Sprintf("%.64s", cmp.Or(a.step, a.plan))
}

func isNo(m *terms.Move) bool {
	return answersText(m) && !isYes(m) || m.Verb == terms.VerbObject && !subjectOf(m).isPlan()
}

// canEndNo reports whether a move can end its capital's veto or objection on its subject, or on extending a plan.
func canEndNo(m *terms.Move) bool {
	switch m.Verb {
	case terms.VerbAmend: // also without consent
		return true
	case terms.VerbConfirm, terms.VerbReport: // a verifier's report is also its confirmation
		return !subjectOf(m).isPlan()
	case terms.VerbPropose:
		return !m.NoConsent
	case terms.VerbExtend:
		return m.Step == "" && !m.ExtendsVote()
	}
	return isYes(m)
}

// moveOrder knows when the capital's clients gave their moves. It is only in memory.
type moveOrder struct {
	mu      sync.Mutex
	since   time.Time           // a no from before this time may be missing in nos
	nos     map[subject]givenNo // the latest on each subject
	pending []*pendingYes
}

type givenNo struct {
	verb  terms.Verb
	key   answerKey
	given time.Time
}

// pendingYes is a request whose move a no can cancel.
type pendingYes struct {
	about  subject
	given  time.Time
	cancel context.CancelFunc
	ended  <-chan struct{} // closed when the node no longer sends the move
}

// givenTime says when a client gave its move.
type givenTime struct {
	at       time.Time
	isStated bool // otherwise it is the arrival of the request
}

// noteNo remembers a no, and returns the requests that it cancels.
func (o *moveOrder) noteNo(m *terms.Move, given givenTime) (earlier []*pendingYes) {
	o.mu.Lock()
	defer o.mu.Unlock()
	about, key := subjectOf(m), keyOf(*m)
	last := o.nos[about]
	isRetry := m.Number != 0 && !given.isStated && last.key == key
	if given.at.After(last.given) && !isRetry {
		last = givenNo{m.Verb, key, given.at}
		o.nos[about] = last
	}
	if len(o.nos) > maxAsked {
		oldest := about
		for other, no := range o.nos {
			if no.given.Before(o.nos[oldest].given) {
				oldest = other
			}
		}
		if at := o.nos[oldest].given; at.After(o.since) {
			o.since = at
		}
		delete(o.nos, oldest)
	}
	for _, yes := range o.pending {
		if yes.about.overlaps(about) && yes.given.Before(last.given) {
			earlier = append(earlier, yes)
		}
	}
	return earlier
}

// noteNumber notes the number that a no has got, so that its retry does not count as a later no.
func (o *moveOrder) noteNumber(m terms.Move, number uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if last, found := o.nos[subjectOf(&m)]; found {
		m.Number = number
		last.key = keyOf(m)
		o.nos[subjectOf(&m)] = last
	}
}

// enter returns a context that a later no on a subject ends. Call leave when the move is no longer sent.
func (o *moveOrder) enter(ctx context.Context, about subject, given time.Time) (_ context.Context, leave func()) {
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	yes := &pendingYes{about, given, cancel, ended}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.pending = append(o.pending, yes)
	return ctx, sync.OnceFunc(func() {
		cancel()
		close(ended)
		o.mu.Lock()
		defer o.mu.Unlock()
		o.pending = slices.DeleteFunc(o.pending, func(other *pendingYes) bool { return other == yes })
	})
}

// noAfter returns the verb of a no on a subject that was given after a time, or "". If the answer is "",
// mayLack says whether such a no can have been forgotten.
func (o *moveOrder) noAfter(about subject, given time.Time) (verb terms.Verb, mayLack bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for other, no := range o.nos {
		if other.overlaps(about) && no.given.After(given) {
			return no.verb, false
		}
	}
	return "", given.Before(o.since)
}

// cancelEarlier ends each yes that was given before a no. It waits for them, so that none is queued behind the no.
func (s *server) cancelEarlier(ctx context.Context, no terms.Move, given givenTime) {
	no.Number = s.pastStandIns(ctx, no.Number)
	isRecordedRetry := !given.isStated && s.ownMove(ctx, no.Number) != nil
	if isRecordedRetry || subjectOf(&no).isTooLong() {
		return
	}
	earlier := s.order.noteNo(&no, given)
	for _, yes := range earlier {
		yes.cancel()
	}
	for _, yes := range earlier {
		<-yes.ended
	}
}

// whyCancelled says which no cancels a yes on a subject, or returns "".
func (s *server) whyCancelled(about subject, given time.Time) string {
	const advice = "If you still want the move, make it again"
	me, did := s.capital.ID(), map[terms.Verb]string{terms.VerbVeto: "a veto on", terms.VerbObject: "an objection to"}
	verb, mayLack := s.order.noAfter(about, given)
	if verb != "" {
		return fmt.Sprintf("the move was cancelled, because %s submitted %s %s while it was waiting. %s", me, did[verb], about, advice)
	}
	if !mayLack {
		return ""
	}
	then := s.opt.Clock() - terms.Instant(time.Since(given)/time.Second) - 1 // both terms are rounded down
	for _, e := range s.capital.Moves().Backward() {
		if e.Move.Time < then {
			break
		}
		if m := &e.Move; m.Capital == me && isNo(m) && subjectOf(m).overlaps(about) {
			return fmt.Sprintf("the move was cancelled, because the record has %s %s by %s, and the node no longer knows "+
				"which of the two was given first. %s", did[m.Verb], about, me, advice)
		}
	}
	return ""
}

func cancelled(reason string) terms.Result {
	return terms.Result{Refused: true, Code: RefusedCancelled, Reason: reason}
}

// submitInOrder submits a move, unless a later no cancels it. A request with a number and no age is
// never cancelled: its client keeps the order itself.
func (s *server) submitInOrder(ctx context.Context, asked *MoveRequest, given givenTime) (node.Receipt, error) {
	if isNo(&asked.Move) {
		s.cancelEarlier(ctx, asked.Move, given)
		receipt, err := s.submitPastStandIns(ctx, asked)
		if receipt.MayBeRecorded {
			s.order.noteNumber(asked.Move, receipt.Number)
		}
		return receipt, err
	}
	if !canEndNo(&asked.Move) || asked.Number != 0 && !given.isStated || s.opt.AnswerUnseen {
		return s.submitPastStandIns(ctx, asked)
	}
	about := subjectOf(&asked.Move)
	if _, mayLack := s.order.noAfter(about, given.at); mayLack && s.ownMove(ctx, asked.Number) == nil {
		if _, err := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
			return notSent(asked.Number, false, fmt.Errorf("%s could not check for a later veto or objection", s.capital.ID()), err)
		}
	}
	untilNo, leave := s.order.enter(ctx, about, given.at)
	defer leave()
	number, why := asked.Number, s.whyCancelled(about, given.at)
	if why == "" {
		receipt, err := s.submitPastStandIns(untilNo, asked)
		if why = s.whyCancelled(about, given.at); err == nil || why == "" {
			return receipt, err
		}
		if number = 0; receipt.MayBeRecorded {
			number = receipt.Number
		}
	}
	leave()
	return s.refuse(ctx, asked.Move, s.pastStandIns(ctx, number), cancelled(why)) // an earlier request may have passed a stand-in
}

// pastStandIns returns the number that submitPastStandIns gives a move, as far as the node's record tells.
func (s *server) pastStandIns(ctx context.Context, number uint64) uint64 {
	for isStandIn(s.ownMove(ctx, number)) {
		number++
	}
	return number
}

// waitingAnswer is the answer to POST /v1/waiting.
type waitingAnswer struct {
	Cancelled string `json:"cancelled,omitempty"` // why the move must not be submitted
}

// waiting answers POST /v1/waiting, by which a client tells of a move that it has not submitted yet. It needs no quorum.
func (s *server) waiting(w http.ResponseWriter, r *request) error {
	asked, given, err := r.readMove(w)
	if err != nil {
		return err
	}
	var a waitingAnswer
	if isNo(&asked.Move) {
		s.cancelEarlier(r.Context(), asked.Move, given)
	} else if canEndNo(&asked.Move) && !s.opt.AnswerUnseen {
		a.Cancelled = s.whyCancelled(subjectOf(&asked.Move), given.at)
	}
	return sendJSON(w, http.StatusOK, a)
}
