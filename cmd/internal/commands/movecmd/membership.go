package movecmd

import (
	"cmp"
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
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/wording"
)

// memberMove is one capital's move to admit or expel another.
type memberMove struct {
	e *console.Env
	c *cli.Context
	s *connect.Session

	makers       []string     // the capitals of --as
	followsOther bool         // the same command has acted for another capital already
	late         *lateSeating // shared by all moves of the command

	madeFolder string // the directory that was created for the move; "" if none was
	isRecorded bool   // the move is in the record, whatever fails afterwards
	mayCount   bool   // the move is recorded, or still can be
	isCarried  bool   // it has completed the admission or the expulsion
}

// memberAction is like moveAction, for admit and expel. A list such as everyone can include the capital in
// question, which has no say. A group also leaves out observers, and those who are no longer needed.
func memberAction(e *console.Env, act func(*memberMove, context.Context) error) cli.ActionFunc {
	return func(c *cli.Context) error {
		isList := strings.Contains(console.ValueOf(c, "as"), ",")
		makers, err := connect.Makers(c)
		if err != nil {
			return err
		}
		isGroup := !isList && len(makers) > 1
		var last *memberMove
		j, late := new(joint), new(lateSeating)
		forEachCapital := func(turn func(context.Context, *memberMove) error) error {
			action := connect.AsCapital(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
				mm := &memberMove{e: e, c: c, s: s, makers: makers, followsOther: last != nil, late: late}
				err := turn(ctx, mm)
				j.isRecorded = mm.isRecorded
				return err
			})
			if len(makers) < 2 {
				return action(c)
			}
			subject := scenarios.MatchID(c.Args().First(), makers)
			return j.inTurn(e, c, console.Those(makers, func(id string) bool { return id != subject }), action)
		}
		err = forEachCapital(func(ctx context.Context, mm *memberMove) error {
			if isGroup && (mm.isObserver() || last != nil && last.isCarried) {
				return nil
			}
			last = mm
			return act(mm, ctx)
		})
		if err == nil && last == nil {
			return console.Usagef("--as: that group has only observers, who have no say on membership")
		}
		if late.move != nil && c.Err() == nil {
			err = errors.Join(err, forEachCapital(late.support))
		}
		return errors.Join(err, late.printAdvice(e, c))
	}
}

func (mm *memberMove) isObserver() bool {
	own := mm.s.Charter.Capital(mm.s.Config.Capital)
	return own != nil && own.Role == terms.Observer
}

// decidersOn returns the capitals that have a say on the admission or expulsion of a capital.
func decidersOn(list api.CapitalList, subject string) (ids []string) {
	for _, x := range list.Capitals {
		if x.ID != subject && !x.Expelled && x.Role != terms.Observer {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// membership is what admit and expel print with --json. Agreed and NotYet are empty, unless the
// move was recorded and more capitals must agree.
type membership struct {
	moveAnswer
	Carried bool     `json:"carried"` // true: the capital is now admitted, or expelled
	Agreed  []string `json:"agreed"`  // ids of the capitals that have agreed
	NotYet  []string `json:"not_yet"` // ids of the capitals that can still agree
	Needs   string   `json:"needs"`   // the rule of the charter: how many must agree

	// AgreeAgain has the other proposals that have enough support since this move has expelled a
	// capital. Support is counted only when a capital agrees, so one of them must agree again.
	AgreeAgain []terms.MotionView `json:"agree_again,omitempty"`

	// RemovalWaitsFor has the voters for lack of which the expelled node still gets the log.
	RemovalWaitsFor []string `json:"removal_waits_for,omitempty"`
}

// agree submits the move m, by which a capital agrees to admit or to expel another
// capital. If the move was recorded and more capitals must agree, it prints who has
// agreed, and who has not. The parameter "subject" is the id of the capital to admit or to expel.
func (mm *memberMove) agree(ctx context.Context, m *terms.Move, subject string) error {
	e, c, s := mm.e, mm.c, mm.s
	m.Capital = s.Config.Capital
	a, err := Submit(ctx, e, c, s, m)
	if err != nil {
		return err
	}
	mm.isRecorded = a.Outcome == node.Recorded
	mm.mayCount = mm.isRecorded || a.MayBeRecorded
	state := membership{moveAnswer: moveAnswer{*a, a.Index, a.Reason, a.MayBeRecorded},
		Agreed: []string{}, NotYet: []string{}, Needs: "all other capitals except observers agree"}
	if s.Charter.Membership != nil {
		state.Needs = s.Charter.Membership.String()
	}
	var list api.CapitalList
	if a.Outcome == node.Recorded {
		if list, err = s.Reader.Capitals(ctx, node.Linearizable); err != nil {
			return err
		}
		open := motionOf(list, m, subject)
		if state.Carried = open == nil; !state.Carried {
			state.Agreed = open.By
		}
		for _, id := range decidersOn(list, subject) {
			if !state.Carried && !slices.Contains(state.Agreed, id) {
				state.NotYet = append(state.NotYet, id)
			}
		}
		// If the capital was admitted, the charter has it now.
		if s.Charter, err = s.Reader.Charter(ctx, node.Linearizable); err != nil {
			return err
		}
		for _, o := range list.Motions {
			if len(o.By) > 0 && s.Charter.ChangesMembers(connect.MembersOf(list), o.Capital, o.By) {
				state.AgreeAgain = append(state.AgreeAgain, o)
			}
		}
	}
	mm.isCarried = state.Carried
	text := answerText(e, c, s, m, a)
	if len(state.Agreed) > 0 {
		text += wording.Clean(fmt.Sprintf("Agreed: %s. Not yet agreed: %s. Rule: %s.", strings.Join(state.Agreed, ", "),
			cmp.Or(strings.Join(state.NotYet, ", "), "nobody"), state.Needs)) + "\n"
	}
	if state.Carried && m.Verb == terms.VerbExpel {
		state.RemovalWaitsFor = removalWaitsFor(s.Network(ctx), subject)
		if warning := removalText(s, subject, state.RemovalWaitsFor); !e.IsRepeat(warning) {
			text += e.Wrap(c, warning)
		}
	}
	if a.Outcome == node.Recorded {
		isLeftOut := mm.late.note(mm, list, m, a, subject)
		if !isLeftOut { // otherwise a later move of this command may still change the voters
			text += mm.effectOnVotes(list, m, a, subject, e.IsRepeat)
		}
	}
	for _, o := range state.AgreeAgain {
		if !e.IsRepeat("agree again to " + string(o.Verb) + " " + o.Capital) {
			text += agreeAgainText(s, list, o)
		}
	}
	return errors.Join(e.Output(c, state, text), console.Exit(outcomeStatus[a.Outcome]))
}
