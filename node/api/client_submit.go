package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// NextNumber returns the number of the next move of the client's own capital. Another client of
// this capital may use the number first.
func (c *Client) NextNumber(ctx context.Context) (uint64, error) {
	path := withQuery(ctx, "/v1/capitals", "consistency", nameOf(node.Linearizable))
	list, err := fetch[CapitalList](ctx, c, http.MethodGet, c.bases[0]+path, nil)
	if err != nil {
		return 0, err
	}
	for _, x := range list.Capitals {
		if x.ID == list.Capital {
			return x.LastNumber + 1, nil
		}
	}
	return 0, fmt.Errorf("api: unknown capital %s. If the cluster has not been created yet, start all its nodes and try again",
		list.Capital)
}

// SubmitUntilKnown submits a move again and again until it is recorded or refused. It stops earlier
// if ctx ends, or after an error that another try cannot change. A move without a Number first gets
// one, so that it cannot be recorded twice. The errors are those of NextNumber and Submit. If another move
// takes the number of a yes whose outcome was unknown, the error wraps node.ErrWrongNumber.
//
// A consent without a Version first gets the one that its capital has seen. So it is refused if the
// text is amended while it waits. If the outcome is unknown, the answer has that version.
//
// If the capital vetoes or objects to a plan through the same node, a yes to that plan that was given
// earlier and still waits is refused with the code [RefusedCancelled]. The same holds for a step or a report.
func (c *Client) SubmitUntilKnown(ctx context.Context, move terms.Move) (MoveAnswer, error) {
	now := time.Now()
	return c.SubmitGivenAt(ctx, move, now, now)
}

// SubmitGivenAt is SubmitUntilKnown for a move that a person has given earlier. The time "given" orders it among
// the capital's other moves. A consent does not go to a text that its capital has received since the
// caller began to hold it back.
func (c *Client) SubmitGivenAt(ctx context.Context, move terms.Move, given, began time.Time) (MoveAnswer, error) {
	answer := MoveAnswer{Outcome: node.Unknown, MayBeRecorded: move.Number != 0, Number: move.Number}
	assign, tried := move.Number == 0, move.Number != 0
	lacksVersion := LacksVersion(&move) && !tried // with a number it may be recorded, and then the capital finds its version
	for tries := 1; ; tries++ {
		var seen seenAnswer
		err := c.checkCapital(ctx, &move) // first, because the next requests need a quorum
		if errors.Is(err, errOtherCapital) {
			return notRecorded(err)
		}
		if err == nil && assign && isNo(&move) {
			c.tellWaiting(ctx, move, given)
		}
		if err == nil && lacksVersion && move.Version == 0 && !tried {
			var waited time.Duration
			if tries > 1 || ageOf(&move, began) > catchUpTime {
				waited = ageOf(&move, began)
			}
			seen, err = c.versionSeen(ctx, move.Plan, waited)
			move.Version = seen.Version
		}
		if err == nil && assign && seen.Refusal == "" {
			move.Number, err = c.NextNumber(ctx)
			if err == nil && lacksVersion && move.Version == 0 { // the plan may have been proposed meanwhile
				seen, err = c.versionSeen(ctx, move.Plan, ageOf(&move, began))
				move.Version = seen.Version
			}
		}
		if assign && canEndNo(&move) { // after the number is known, so that a later no cannot have a lower one
			if why := c.tellWaiting(ctx, move, given); why != "" {
				return MoveAnswer{Outcome: node.Refused, Result: cancelled(why)}, nil
			}
		}
		if seen.Refusal != "" {
			return MoveAnswer{Outcome: node.Refused, Result: unseen(seen.Refusal)}, nil
		}
		if errors.Is(err, node.ErrExpelled) { // an expelled capital gets no number, but the answer to its move says why it was expelled
			return c.Submit(ctx, move)
		}
		if err == nil {
			assign = false
			answer, err = c.submit(ctx, move, tried, waitedSince(&move, given))
			tried = tried || answer.MayBeRecorded
		}
		if answer.MayBeRecorded {
			answer.Version = move.Version
			move.Number = max(move.Number, answer.Number) // it is higher if the move's own was spent
		}
		switch {
		case err == nil:
			if lacksVersion && move.Version != 0 {
				explainVersion(&answer.Result)
			}
			return answer, nil
		case errors.Is(err, node.ErrWrongNumber) && tried && isYes(&move): // a later veto may have the number, and a new one would lift it
			return answer, err
		case errors.Is(err, node.ErrWrongNumber): // the move cannot be recorded with this number, so it needs a new number
			assign, tried, tries = true, false, 1 // the shortest pause: other clients of this capital compete for the numbers
		case !canRetry(err), answer.Code == terms.RefusedNotAllowed: // an expelled capital never learns the outcome
			return answer, err
		}
		if pauseErr := c.pause(ctx, tries); pauseErr != nil {
			answer.Reason = err.Error()
			result := node.ErrNotRecorded
			if answer.MayBeRecorded {
				result = node.ErrUnknown
			}
			return answer, fmt.Errorf("%w: %w; in the last attempt: %w", result, pauseErr, err)
		}
	}
}

// ageOf returns how long a move has waited since a time.
func ageOf(m *terms.Move, since time.Time) time.Duration {
	return safeAge(m, time.Since(since), time.Since(since.Round(0)))
}

// safeAge chooses between the ages by two clocks. The monotonic one stops while the machine sleeps, and a yes must not
// pass for later than it is. A no that does so only cancels more.
func safeAge(m *terms.Move, monotonic, wall time.Duration) time.Duration {
	if isNo(m) {
		return monotonic
	}
	return max(monotonic, wall)
}

func waitedSince(m *terms.Move, given time.Time) http.Header {
	return http.Header{headerWaited: {strconv.FormatInt(max(0, ageOf(m, given).Microseconds()), 10) + "us"}}
}

// tellWaiting tells the client's own node of a move that has not been sent, and returns why it is cancelled, or "".
// Errors don't matter: releases up to 0.21.0 lack the route, and later ones check the move again when it is sent.
func (c *Client) tellWaiting(ctx context.Context, move terms.Move, given time.Time) string {
	a, _ := fetchWith[waitingAnswer](ctx, c, http.MethodPost, c.bases[0]+"/v1/waiting", waitedSince(&move, given), requestFor(move))
	return a.Cancelled
}

// versionSeen asks the client's own capital which version a yes goes to that was given a while ago.
func (c *Client) versionSeen(ctx context.Context, plan string, waited time.Duration) (seenAnswer, error) {
	path := "/v1/plans/" + url.PathEscape(plan)
	return fetch[seenAnswer](ctx, c, http.MethodGet, c.bases[0]+withQuery(ctx, path+"/seen", "waited", waited.String()), nil)
}
