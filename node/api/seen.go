package api

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// A yes without a version gets one as soon as it arrives, and keeps it however long it waits. Then the
// rules refuse it if the text has changed. A no gets none: it holds against whatever text there is.
//
// A consent to a plan that nobody has proposed gets version 1. Times are whole seconds, so a proposal can overtake it
// for 2 seconds after each try. A retry of another move in its submission also gives it a new time.

// isYes reports whether a move helps a text to pass. An abstention and a lift take away a no, and
// the author of an amendment consents to the whole text.
func isYes(m *terms.Move) bool {
	if m.Verb == terms.VerbAmend {
		return !m.NoConsent && m.Plan != ""
	}
	return answersText(m) && m.Verb != terms.VerbObject && m.Verb != terms.VerbVeto
}

// LacksVersion reports whether a move helps a text to pass, but does not say which version of it.
// Its node then takes the version that the capital has seen, or refuses the move.
func LacksVersion(m *terms.Move) bool { return isYes(m) && m.Version == 0 }

// seenAnswer is the answer to GET /v1/plans/{id}/seen. It is empty if nobody has proposed the plan.
type seenAnswer struct {
	Version int    `json:"version,omitempty"` // the version that a yes without one goes to
	Refusal string `json:"refusal,omitempty"` // why such a yes is refused
}

// answerTime says when a client has given its answer.
type answerTime struct {
	at     time.Time
	clock  terms.Instant // Options.Clock when the answer reached this capital
	waited bool          // what the capital has now, it may have received since
	early  bool          // nobody had proposed the plan when the capital last looked: see chooseVersion
}

func (s *server) answerGiven(ago time.Duration) answerTime {
	return answerTime{at: time.Now().Add(-ago), clock: s.opt.Clock(), waited: ago > 0}
}

// seen answers GET /v1/plans/{id}/seen. With it, a client keeps the version of a yes even if this
// capital restarts while the yes waits.
func (s *server) seen(w http.ResponseWriter, r *request) error {
	text := cmp.Or(r.query.Get("waited"), "0s")
	waited, err := time.ParseDuration(text)
	if err != nil || waited < 0 {
		return problem(http.StatusBadRequest, CodeMalformed, "invalid waited %.64q; expected a duration such as 5s", text)
	}
	var a seenAnswer
	if !s.opt.AnswerUnseen {
		if a, err = s.versionSeen(r.Context(), r.PathValue("id"), s.answerGiven(waited)); err != nil {
			return err
		}
	}
	return sendJSON(w, http.StatusOK, a)
}

// noteRead notes the capital's own read of a plan; version is 0 if the node has no such plan. If the client
// has shown a version already, the read vouches for no other, and does not hold later votes to that one.
func (s *server) noteRead(plan string, version, shown int) {
	if shown == 0 || shown == version {
		s.texts.raise(plan, version, shown == 0)
	}
}

// hadBeforeRestart reports whether an earlier process had a plan. It may have shown any version.
func (s *server) hadBeforeRestart(plan string) bool {
	return s.opt.Restarted && s.versionIn(s.atStart, plan) > 0
}

// versionKnown returns the version of a plan that the capital has seen, as far as its node can tell
// without the leader. It returns 0 if it cannot tell.
func (s *server) versionKnown(ctx context.Context, plan string, given answerTime) int {
	seen := s.texts.of(plan)
	switch {
	case given.waited && (!seen.asked || seen.changed.After(given.at)):
		return 0
	case seen.asked:
		return seen.version
	}
	log := s.capital.Stats()
	if log.AppliedIndex < log.LastIndex { // a follower stores an entry before it learns that it is committed
		s.refresh(ctx)
	}
	_, _ = s.capital.ReadExclusive(ctx, node.Local, func(*terms.State) {}) // waits for the state machine
	switch latest := s.versionIn(log, plan); {
	case latest <= seen.version:
		return seen.version
	case latest == 1 && !s.hadBeforeRestart(plan):
		return 1
	}
	return 0
}

// versionAmended returns the version that an amendment without consent builds on, if its author knows that text, or 0.
func (s *server) versionAmended(ctx context.Context, m terms.Move, given answerTime) int {
	if m.Version == 0 {
		return s.versionKnown(ctx, m.Plan, given)
	}
	m.NoConsent = false
	if refusal, err := s.checkNamedVersion(ctx, &m); refusal != "" || err != nil {
		return 0
	}
	return m.Version
}

// versionSeen returns the version of a plan that the capital meant when it answered.
func (s *server) versionSeen(ctx context.Context, plan string, given answerTime) (seenAnswer, error) {
	if version := s.versionKnown(ctx, plan, given); version > 0 {
		return seenAnswer{Version: version}, nil
	}
	// The capital may have read the plan elsewhere. That leaves no doubt only if there is one version.
	if _, err := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
		return seenAnswer{}, err
	}
	text := s.capital.Moves().TextOf(plan)
	switch {
	case text.Made == nil:
		return seenAnswer{}, nil
	case text.Version > 1:
		return s.cannotTell(plan, text.Version), nil
	case s.isLater(text.Made.Move.Time, given):
		return seenAnswer{Refusal: fmt.Sprintf("%.64s was proposed while this move was already pending: %s", plan, readAgain)}, nil
	}
	return seenAnswer{Version: 1}, nil
}

const readAgain = "review the plan and vote again"

func (s *server) cannotTell(plan string, present int) seenAnswer {
	why := ""
	if s.hadBeforeRestart(plan) && s.texts.of(plan).version == 0 {
		why = ": it has seen no read since it restarted"
	}
	return seenAnswer{Refusal: fmt.Sprintf("the move specifies no version, and its node cannot tell which version of %.64s was "+
		"read%s. The current version is %d: %s", plan, why, present, readAgain)}
}

// versionIn returns the last version of a plan that was in this capital's log, or 0. What the capital
// has fetched does not count: a probe or a move can have caused that, and nobody has seen it.
func (s *server) versionIn(log node.Stats, plan string) int {
	end := record.LogPosition{RaftTerm: cmp.Or(log.LastTerm, log.RaftTerm), Index: log.LastIndex}
	return s.capital.Moves().UpTo(end).TextOf(plan).Version
}

// isLater reports whether a move has a later time than an answer, which has had to wait.
func (s *server) isLater(move terms.Instant, given answerTime) bool {
	waited := time.Since(given.at)
	// The clock is the leader's by now. The earlier one may have been wrong, but is exact if it fits.
	then := s.opt.Clock() - terms.Instant(waited/time.Second)
	if given.clock == then-1 {
		then = given.clock
	}
	return waited > catchUpTime && move > then
}

// chooseVersion gives a yes its version, or says why it is refused. A move that is sent again keeps
// its version, since the record takes it for another move otherwise.
//
// A yes to a plan that nobody has proposed gets version 1, so that it cannot count for an amended text.
// Each try checks it again, because with a new time it would count for a later proposal.
func (s *server) chooseVersion(ctx context.Context, m *terms.Move, given *answerTime) (refusal string, err error) {
	if s.wasRefused(ctx, *m) {
		return "a move with this number was refused before: " + readAgain + " with its version", nil
	}
	if earlier, found := s.texts.sentBefore(*m); found {
		m.Version, *given = earlier.version, earlier.given
		given.waited = true
	} else if s.opt.Restarted && s.texts.mayRepeat(m) {
		given.waited = true
	}
	isChosen := m.Version != 0 && !given.early
	if s.takeRecordedVersion(ctx, m) || isChosen {
		return "", nil
	}
	a, err := s.versionSeen(ctx, m.Plan, *given)
	if s.takeRecordedVersion(ctx, m) { // the capital has caught up meanwhile
		return "", nil
	}
	if err != nil {
		return "", err
	}
	if a.Refusal != "" {
		return a.Refusal, nil
	}
	m.Version, given.early = max(a.Version, 1), a.Version == 0
	return "", nil
}

// takeRecordedVersion reports whether the record has a move, with any version, and gives it that one.
func (s *server) takeRecordedVersion(ctx context.Context, m *terms.Move) bool {
	recorded := s.ownMove(ctx, m.Number)
	if recorded == nil || keyOf(*recorded) != keyOf(*m) {
		return false
	}
	m.Version = recorded.Version
	return true
}

// ownMove returns the capital's move with a number, or nil if its record has none.
func (s *server) ownMove(ctx context.Context, number uint64) *terms.Move {
	me, last := s.capital.ID(), uint64(0)
	_, _ = s.capital.Read(ctx, node.Local, func(state *terms.State) { last = state.LastNumber(me) })
	if number == 0 || number > last {
		return nil
	}
	return s.findOwnMove(number)
}

// findOwnMove is ownMove without a read that can fail. It can search the whole record.
func (s *server) findOwnMove(number uint64) *terms.Move {
	return s.capital.Moves().Find(s.capital.ID(), number)
}

func unseen(reason string) terms.Result {
	return terms.Result{Refused: true, Code: terms.RefusedUnseen, Reason: reason}
}

// explainVersion says where the version came from, if the rules have refused it.
func explainVersion(r *terms.Result) {
	if r.Code == terms.RefusedVersion {
		r.Reason += ". The move specified no version, so its node used the last one that the capital is known to have seen: " +
			readAgain
	}
}
