package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// A move that a client leaves without a time and a version means "now" and "the present text". This
// file keeps both true if the move has to wait, and tells the client what they were.

// catchUpTime is how long a capital that is connected may need to receive the newest moves. What it
// learns later may have happened after the client has given its answer.
const catchUpTime = time.Second

// maxTimings limits how often submitWithTime gives a move a time.
const maxTimings = 5

// answersText reports whether a move is an answer to the text of a plan.
func answersText(m *terms.Move) bool {
	answers := []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto, terms.VerbLift}
	return slices.Contains(answers, m.Verb) && m.Plan != "" && m.Step == "" && m.Incident == ""
}

// submitWithTime submits a move. If the client has set no time, the move gets the later of two
// times: that of the clock, and that of the last move in the record. If this time has passed when
// the move reaches the leader, submitWithTime tries again with a new one.
func (s *server) submitWithTime(ctx context.Context, asked *MoveRequest) (node.Receipt, error) {
	move := asked.Move
	if asked.Time != nil {
		move.Time = *asked.Time
		return s.capital.Submit(ctx, move)
	}
	began, given, inDoubt := time.Now(), 0, false // given is the version that this capital had when the move came
	for tries, consistency := 1, node.Local; ; tries, consistency = tries+1, node.Linearizable {
		_, err := s.capital.Read(ctx, consistency, func(state *terms.State) {
			move.Time = max(s.opt.Clock(), state.Now())
			if !answersText(&move) || move.Version != 0 {
				return
			}
			plan, _ := state.Plan(move.Plan)
			isNew := move.Number == 0 || move.Number > state.LastNumber(s.capital.ID())
			if tries == 1 {
				given = plan.Version
			} else if isNew && plan.Version > given && time.Since(began) > catchUpTime {
				move.Version = given // the rules refuse it, instead of counting it for the new text
			}
		})
		if err != nil {
			return node.Receipt{Outcome: node.Unknown, MayBeRecorded: move.Number != 0, Number: move.Number},
				fault.Of(node.ErrNotRecorded, fault.Of(fmt.Errorf("%s could not read the time of the last move in the record", s.capital.ID()), err))
		}
		receipt, err := s.capital.Submit(ctx, move)
		if asked.Number == 0 && errors.Is(err, node.ErrWrongNumber) && !receipt.MayBeRecorded && tries < maxTimings {
			move.Number, inDoubt = 0, false // another move has taken the number, so no earlier copy can be recorded
			continue
		}
		inDoubt = inDoubt || receipt.InDoubt
		if receipt.Result.Code != terms.RefusedTime || tries == maxTimings || err != nil && !inDoubt {
			receipt.InDoubt = inDoubt
			return receipt, err
		}
		if receipt.MayBeRecorded { // an earlier copy had no answer: with the same number, only one is recorded
			move.Number = receipt.Number
		}
	}
}

// addVersion writes into the answer which version of a text a recorded move has answered. A
// follower learns a moment after the leader that a move is committed.
func (s *server) addVersion(ctx context.Context, m *terms.Move, a *MoveAnswer) {
	if a.Outcome != node.Recorded || !answersText(m) {
		return
	}
	a.Version = m.Version
	ctx, cancel := context.WithTimeout(ctx, catchUpTime)
	defer cancel()
	for {
		changed, entries := s.capital.Changed(), s.capital.Record()
		if uint64(len(entries))+1 >= a.Sequence {
			text := record.TextOf(entries[:max(a.Sequence, 1)-1], m.Plan)
			if a.Version = text.Version; text.Made != nil && text.Made.Move.Verb == terms.VerbAmend {
				a.AmendedBy = text.Made.Move.Capital
			}
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// versionFor returns the version that an answer without one would go to, as far as the client's own
// capital knows. It returns 0 for other moves, and if the capital does not say it.
func (c *Client) versionFor(ctx context.Context, m *terms.Move) int {
	if !answersText(m) || m.Version != 0 {
		return 0
	}
	a, _ := fetch[PlanAnswer](ctx, c, http.MethodGet, c.bases[0]+"/v1/plans/"+url.PathEscape(m.Plan)+"?consistency="+nameOf(node.Local), nil)
	return a.Plan.Version
}
