package movecmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

const lengthHelp = `Without --for, you agree to the duration that was requested. If the requests
differ, the move is refused, and Parley lists them. In a terminal, it asks
you to confirm the latest one instead (see "parley help consent").

`

// lacksLength reports whether a move agrees to whatever extension was asked for last. In edition 1, none does.
func lacksLength(s *connect.Session, m *terms.Move) bool {
	return m.Verb == terms.VerbExtend && lengthOf(m) == terms.Moment{} && s.Charter.Rules() > 1
}

func lengthOf(m *terms.Move) terms.Moment { return terms.Moment{After: m.For, At: m.Until} }

// lengthsAsked returns the moves that have opened or changed the request which m answers at the end of a record.
func lengthsAsked(record []terms.Entry, m *terms.Move) (requests []*terms.Move) {
	forgetAfter := func(events []terms.Event) {
		if slices.ContainsFunc(events, func(e terms.Event) bool { return endsRequest(&e, m) }) {
			requests = nil
		}
	}
	for i := range record {
		x := &record[i].Move
		before, after := record[i].SplitEvents()
		forgetAfter(before)
		isOnSame := x.Verb == terms.VerbExtend && x.Step == m.Step && (m.Step != "" || x.Plan == m.Plan)
		isNew := requests == nil || lengthOf(x) != terms.Moment{} && lengthOf(x) != lengthOf(requests[len(requests)-1])
		if isOnSame && isNew && !record[i].Result.Refused {
			requests = append(requests, x)
		}
		forgetAfter(after)
	}
	return requests
}

func endsRequest(e *terms.Event, m *terms.Move) bool {
	if m.Step == "" {
		return e.Kind == terms.EventExtended && e.Plan == m.Plan
	}
	return e.Facts != nil && e.Facts.Step == m.Step && (e.Kind == terms.EventDeadlineMoved || e.Facts.Is == terms.StepWaiting)
}

func requestsText(s *connect.Session, requests []*terms.Move) (lines string) {
	words := wording.WordsForCommands(s.Charter)
	for _, m := range requests {
		lines += "  " + text.OneLine(words.Moves([]string{m.Capital}, m, true)) + "\n"
	}
	return lines
}

// confirmLength is confirmText for an extension. It writes the length that was shown into the move.
func confirmLength(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, m *terms.Move,
	who string) (asked bool, err error) {
	record, _ := newestRecord(ctx, s) // if no node answers, the move will say so
	requests := lengthsAsked(record, m)
	if len(requests) < 2 {
		return false, nil
	}
	last := requests[len(requests)-1]
	question := fmt.Sprintf("Use --for %s to skip this prompt.\nAgree to the latest request as %s?", lengthOf(last), who)
	if err := askToSend(e, c, "Requested extensions:\n"+requestsText(s, requests), question); err != nil {
		return true, err
	}
	m.For, m.Until = last.For, last.Until
	return true, nil
}

// chooseLength writes the requested length into a move that has none, so that the move cannot agree to a later request.
// It returns a console.Failure if the requests differ. It waits for a leader, because a stale record can lack requests.
func chooseLength(ctx context.Context, c *cli.Context, s *connect.Session, m *terms.Move) error {
	var record []terms.Entry
	take := func(x *terms.Entry) error {
		record = append(record, *x)
		return nil
	}
	isRetried := func(x terms.Entry) bool { return x.Move.Capital == m.Capital && x.Move.Number == c.Uint64("number") }
	_ = s.EachMove(ctx, 1, node.Local, take) // a recorded move can be retried without a leader
	for !slices.ContainsFunc(record, isRetried) {
		err := s.EachMove(ctx, uint64(len(record))+1, node.Linearizable, take)
		if err == nil || errors.Is(err, node.ErrExpelled) { // the answer to an expelled capital's move says more
			break
		}
		if !host.Pause(ctx, 200*time.Millisecond) {
			return err
		}
	}
	if at := slices.IndexFunc(record, isRetried); at >= 0 {
		m.For, m.Until = record[at].Move.For, record[at].Move.Until
		return nil
	}
	requests := lengthsAsked(record, m)
	if len(requests) == 0 {
		return nil
	}
	last := requests[len(requests)-1]
	if len(requests) > 1 {
		return &console.Failure{Status: sim.StatusFailed, Text: fmt.Sprintf(
			"extend: nothing was sent for %s, because the requests differ:\n%sAdd --for with the duration that you mean. "+
				"To agree to the latest request, use --for %s", m.Capital, requestsText(s, requests), child.Quote(lengthOf(last).String()))}
	}
	m.For, m.Until = last.For, last.Until
	return nil
}
