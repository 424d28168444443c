package movecmd

import (
	"context"
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

const lengthHelp = `If the plan is open, or with --version, the request is only about the vote.
It is refused if it arrives after the vote has ended.

Without --for, you agree to the request that your capital's node has when the
command begins, or else ask for the agreement's own duration. If there is
neither, or the requests differ, nothing is sent. In a terminal, Parley lists
differing requests and asks you to confirm the latest one instead (see
"parley help consent").

`

// lacksLength reports whether a move agrees to whatever extension was asked for last. In edition 1, none does.
func lacksLength(s *connect.Session, m *terms.Move) bool {
	return m.Verb == terms.VerbExtend && lengthOf(m) == terms.Moment{} && s.Charter.Rules() > 1
}

func lengthOf(m *terms.Move) terms.Moment { return terms.Moment{After: m.For, At: m.Until} }

// asFlag writes a length or a date so that --for accepts it.
func asFlag(length terms.Moment) string {
	if length.At != 0 {
		return length.String()
	}
	return scenarios.WriteValue(terms.Span(length.After))
}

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
		ends := []terms.EventKind{terms.EventExtended, terms.EventVoteExtended, terms.EventStageOpened, terms.EventDecided}
		return slices.Contains(ends, e.Kind) && e.Plan == m.Plan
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
	record, _ := newestRecord(ctx, s, m) // if no node answers, the move will say so
	requests := lengthsAsked(record, m)
	if len(requests) < 2 {
		return false, nil
	}
	last := requests[len(requests)-1]
	question := fmt.Sprintf("Use --for %s to skip this prompt.\nAgree to the latest request as %s?", asFlag(lengthOf(last)), who)
	if err := askToSend(e, c, "Requested extensions:\n"+requestsText(s, requests), question); err != nil {
		return true, err
	}
	m.For, m.Until = last.For, last.Until
	return true, nil
}

// chooseLength writes a length into a move that has none, so that the move cannot agree to a later request.
// It returns a console.Failure if the view does not tell which length is meant.
func chooseLength(ctx context.Context, c *cli.Context, s *connect.Session, own *api.Client, view *ownView, m *terms.Move) error {
	record, err := connect.ReadExcerpt(ctx, own, focusOn(m), node.Local, nil)
	if err != nil {
		return err
	}
	if retried := numbered(record, m.Capital, c.Uint64("number")); retried.Verb != "" {
		m.For, m.Until = retried.For, retried.Until
		return nil
	}
	if view.err != nil {
		return view.err
	}
	record = connect.UpTo(record, view.state.Sequence)
	refuse := func(format string, args ...any) error {
		return &console.Failure{Status: sim.StatusFailed, Text: "extend: nothing was sent for " + m.Capital + ", because " + fmt.Sprintf(format, args...)}
	}
	const addFor = "Add --for with the duration that you mean"
	length, requests := requested(&view.state, m), lengthsAsked(record, m)
	_, hasPlan := connect.PlanIn(&view.state, m.Plan)
	switch {
	case m.Step == "" && !hasPlan:
		return refuse("its node has no plan %q\nCheck the plan's name. If it is right, add --for with the duration that you mean", m.Plan)
	case view.later != nil && requested(view.later, m) != length:
		return refuse("the request to extend has changed since the command began\n%s", addFor)
	case length == terms.Moment{}:
		if length.After = view.fixedDuration(record, m, s.Charter.Zone); length.After == 0 {
			return refuse("its node has no request to agree to, and no fixed duration applies\n%s, such as --for 30d", addFor)
		}
	case len(requests) > 1:
		return refuse("the requests differ:\n%s%s. To agree to the latest request, use --for %s",
			requestsText(s, requests), addFor, child.Quote(asFlag(length)))
	case view.isLate:
		return refuse("its node answered late, and may have received this request after the command began:\n%s%s", requestsText(s, requests), addFor)
	}
	m.For, m.Until = length.After, length.At
	return nil
}

// needsVersionOfVote reports whether a move could extend either the vote on a plan or its agreement.
func needsVersionOfVote(s *connect.Session, m *terms.Move) bool {
	return m.Verb == terms.VerbExtend && m.Step == "" && m.Version == 0 && s.Charter.Rules().ExtendsVotes()
}

// versionOfVote returns the version of a plan if it was open when the command began, and otherwise 0.
// A request that names it cannot extend the agreement by arriving late.
// A move that is retried keeps the version that it was recorded with.
func versionOfVote(ctx context.Context, c *cli.Context, s *connect.Session, view *ownView, m *terms.Move) int {
	if c.IsSet("number") {
		if retried := retriedMove(ctx, s, m, c.Uint64("number")); retried.Verb != "" {
			return retried.Version
		}
	}
	plan, found := connect.PlanIn(&view.state, m.Plan)
	if !found {
		plan, found = latestPlan(ctx, s, m.Plan)
	}
	if found && plan.Outcome == terms.Open {
		return plan.Version
	}
	return 0
}

// nameDeadline writes the date of a joint request for a longer vote into the move and its request, if one is needed.
// A move that is retried keeps the date that it was recorded with.
func (j *joint) nameDeadline(ctx context.Context, s *connect.Session, m, request *terms.Move) error {
	switch {
	case request.Number != 0:
		j.until = retriedMove(ctx, s, m, request.Number).Until
	case j.length == terms.Moment{} && len(j.remaining) > 1: // the first turn that sends
		latest := new(*s)
		_, latest.Reader = s.FurthestNode(ctx)
		r, err := rehearse(ctx, latest)
		if r == nil {
			return err
		}
		j.until = r.state.JointDeadline(m, j.remaining)
	}
	if j.until != 0 && m.For != 0 {
		m.For, m.Until, request.For, request.Until = 0, j.until, 0, j.until
	}
	return nil
}

// retriedMove returns the recorded move that m repeats with a number. It is zero if the record lacks it.
func retriedMove(ctx context.Context, s *connect.Session, m *terms.Move, number uint64) terms.Move {
	record, _ := s.Excerpt(ctx, focusOn(m), node.Local) // if no node answers, the move will say so
	return numbered(record, m.Capital, number)
}

func numbered(record []terms.Entry, capital string, number uint64) terms.Move {
	for i := range record {
		if m := &record[i].Move; m.Capital == capital && m.Number == number {
			return *m
		}
	}
	return terms.Move{}
}
