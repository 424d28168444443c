package movecmd

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// lateSeating is a change of the voters that a command has asked for, but that its admission or expulsion has left
// out, because an earlier supporter had not asked for it. The command then proposes that change as a motion of its own.
type lateSeating struct {
	move    *terms.Move // the move to repeat; nil if there is nothing to make up for
	subject string
	agreed  []string // the capitals that support the separate motion

	advice string // ends the command's output; "" once the voters have changed
}

// note takes the effect of one capital's recorded move. It reports whether the change of the voters was left out.
func (l *lateSeating) note(mm *memberMove, list api.CapitalList, m *terms.Move, a *api.MoveAnswer, subject string) bool {
	open := motionOf(list, m, subject)
	switch {
	case m.Seating == nil || !asksForSeating(mm.c) || mm.c.IsSet("number"): // a number stands for one move only
		return false
	case hasSeated(a):
		*l = lateSeating{}
		return false
	case open != nil && open.Seating != nil:
		if l.move != nil {
			l.agreed, l.advice = open.By, mm.missingSupport(list, m, open)
		}
		return false
	case open == nil && changesSeats(*mm.s.Charter, list.Voting, m, subject):
		l.move, l.subject = m, subject
	}
	l.advice = mm.effectOnVotes(list, m, a, subject, func(string) bool { return false })
	return true
}

func hasSeated(a *api.MoveAnswer) bool {
	return slices.ContainsFunc(a.Events, func(x terms.Event) bool { return x.Kind == terms.EventSeated })
}

// changesSeats reports whether a move's seating would take a seat from its subject, or give it one.
func changesSeats(charter terms.Charter, voting []terms.Procedure, m *terms.Move, subject string) bool {
	if voting != nil {
		charter.Procedures = voting
	}
	held := charter.SeatsOf(subject)
	if m.Verb == terms.VerbExpel {
		return len(held) > 0
	}
	return len(held) == 0 || slices.ContainsFunc(m.Seating.Seats, func(seat string) bool { return !slices.Contains(held, seat) })
}

// support submits the separate motion for the session's capital, unless its support is not needed.
func (l *lateSeating) support(ctx context.Context, mm *memberMove) error {
	e, c, s := mm.e, mm.c, mm.s
	if l.move == nil || mm.isObserver() || slices.Contains(l.agreed, s.Config.Capital) {
		return nil
	}
	const why = "an earlier agreement did not ask for this change of the voters, so it needs a separate proposal"
	if !e.IsRepeat(why) {
		e.PrintErr("parley: %s", why)
	}
	m := &terms.Move{Capital: s.Config.Capital, Verb: l.move.Verb, Against: l.move.Against, Admit: l.move.Admit, Seating: l.move.Seating}
	a, err := Submit(ctx, e, c, s, m)
	if err != nil {
		return err
	}
	mm.isRecorded = a.Outcome == node.Recorded
	if !c.Bool("json") { // the JSON keeps one object for each capital
		err = e.Print("%s", answerText(e, c, s, m, a))
	} else if !mm.isRecorded {
		e.PrintErr("parley: %s's move to change the voters failed: %s", m.Capital, wording.Clean(a.Reason))
	}
	if err != nil || !mm.isRecorded {
		return errors.Join(err, console.Exit(outcomeStatus[a.Outcome]))
	}
	list, err := s.Reader.Capitals(ctx, node.Linearizable)
	if err == nil {
		l.note(mm, list, m, a, l.subject)
	}
	return err
}

// printAdvice says what the change of the voters still needs, if anything.
func (l *lateSeating) printAdvice(e *console.Env, c *cli.Context) error {
	switch {
	case l.advice == "":
	case c.Bool("json"):
		e.PrintErr("parley: %s", strings.TrimSpace(l.advice))
	default:
		return e.Print("%s", l.advice)
	}
	return nil
}

// missingSupport names the capitals that have not agreed to an open change of the voters, and gives their command.
func (mm *memberMove) missingSupport(list api.CapitalList, m *terms.Move, open *terms.MotionView) string {
	missing := console.Those(decidersOn(list, open.Capital), func(id string) bool { return !slices.Contains(open.By, id) })
	flags := []string{"--" + changeVoters}
	if mm.c.IsSet(votesLike) {
		flags = []string{"--" + votesLike, mm.c.String(votesLike)}
	}
	who, as := mm.whoRuns(missing, m.Capital)
	told := fmt.Sprintf("The voters have not changed yet. %s Not yet agreed: %s. To agree%s",
		connect.WouldNeed(*mm.s.Charter, list, open), console.And(missing), who)
	return mm.e.Wrap(mm.c, wording.Clean(told)) + "\n  " + mm.command(m.Verb, open.Capital, as, flags...) + "\n"
}
