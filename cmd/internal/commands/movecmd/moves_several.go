package movecmd

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// joint is a move that one capital makes, or several in a row. Of a proposal or an amendment, the first is the author.
type joint struct {
	verb    terms.Verb
	consent *terms.Move // to the text that the first has made; nil before that

	unnamed []string // the capitals for which only "all" stands; on a vote, those who cannot vote are skipped
	skipped int

	remaining []string    // the capital whose turn it is, and those after it; nil if there is only one
	confirmed *terms.Move // the move that the user has confirmed for all of them; nil before that

	given   time.Time // when the command began, or the user confirmed it
	turns   int       // how many capitals have had their turn
	current *int      // see submitNew; nil until a turn has needed it

	view        ownView       // only for extend
	length      terms.Moment  // of the extension that the first has asked for
	until       terms.Instant // that all name instead of their duration, or 0: see [terms.State.JointDeadline]
	voteVersion int           // of the open plan for which the first has asked more time

	session    *connect.Session // in which that text was made
	isRecorded bool             // the move of the present turn is in the record, so it must not be retried
}

func (j *joint) makesText() bool { return j.verb == terms.VerbPropose || j.verb == terms.VerbAmend }

// moveAction makes a move for each capital of --as. The exit status is the highest of theirs.
func moveAction(e *console.Env, verb terms.Verb) cli.ActionFunc {
	return func(c *cli.Context) error {
		j := &joint{verb: verb, given: time.Now()}
		makeMove := connect.AsCapital(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			return makeMove(ctx, e, c, s, j)
		})
		named, hasAll := connect.NamedBesidesAll(c)
		makers, err := connect.Makers(c)
		if err != nil {
			return err
		}
		if len(makers) < 2 {
			return makeMove(c)
		}
		if hasAll {
			j.unnamed = console.Those(makers, func(id string) bool { return !slices.Contains(named, id) })
		}
		return j.inTurn(e, c, makers, makeMove)
	}
}

// inTurn runs an action once for each capital.
func (j *joint) inTurn(e *console.Env, c *cli.Context, makers []string, makeMove cli.ActionFunc) error {
	if err := checkMakers(c, makers); err != nil {
		return err
	}
	defer e.SuppressRepeats()() // each turn reads the same command line, and finds the same warnings
	connect.ShareAdvice(c)
	worst := sim.StatusHeld
	for i, id := range makers {
		if err := c.Set("as", id); err != nil {
			return err
		}
		j.isRecorded, j.remaining = false, makers[i:]
		err := makeMove(c)
		status := sim.Status(e.Report(err))
		worst = max(worst, status)
		hasOutcome := err == nil || strings.TrimSpace(err.Error()) == "" // it is printed, and the error is only a status
		if status == sim.StatusUnknown && !j.isRecorded {
			adviseAlone(e, id, j)
		}
		if rest := makers[i+1:]; len(rest) > 0 && (!hasOutcome || c.Err() != nil || j.makesText() && j.consent == nil) {
			e.PrintErr("parley: nothing was sent for %s", console.And(rest))
			break
		}
	}
	if j.skipped == len(makers) {
		return &console.Failure{Status: sim.StatusFailed, Text: "nothing was sent: none of " + console.And(makers) + " can vote on this plan"}
	}
	return console.Exit(worst)
}

// cannotVote reports whether a move is a vote in which its capital has no part. It is asked at the capital's turn,
// because the votes before it can open another stage.
func cannotVote(ctx context.Context, s *connect.Session, m *terms.Move) bool {
	isVote := m.IsAnswer() || m.Verb == terms.VerbLift || m.Verb == terms.VerbExtend && m.Step == ""
	if !isVote {
		return false
	}
	plan, found := latestPlan(ctx, s, m.Plan)
	if !found {
		return false
	}
	votersIn := func(t terms.Tally) []string { return slices.Concat(t.Consent, t.Object, t.Abstain, t.Absent) }
	voters := votersIn(plan.Tally)
	switch a := plan.Agreement; {
	case plan.Outcome == terms.Open:
		if callers := s.Charter.ProcedureOf(&plan).Callers; m.Verb == terms.VerbExtend && len(callers) > 0 {
			voters = callers
		}
	case a != nil && a.Extension != nil && m.Verb != terms.VerbConsent:
		voters = votersIn(a.Extension.Tally)
	case m.Verb == terms.VerbExtend: // only the first request shows who votes on it
		return false
	default: // the voters of every stage can join an agreement
		for _, stage := range s.Charter.ProcedureOf(&plan).Stages {
			voters = append(voters, stage.Members...)
		}
	}
	return !slices.Contains(voters, m.Capital)
}

// adviseAlone says how to repeat the move of one capital, and not those of the others.
func adviseAlone(e *console.Env, id string, j *joint) {
	if m := j.consent; m != nil {
		flags := append([]string{"--version", strconv.Itoa(m.Version)}, j.session.As(id)...)
		e.PrintErr("parley: to retry that move, use this command instead: %s", advice.LineOn("consent", m.Plan, flags...))
	} else {
		e.PrintErr("parley: to retry only that move, use --as %s", child.Quote(id))
	}
}

// checkMakers finds a wrong name in --as north,south before any move is made.
func checkMakers(c *cli.Context, makers []string) error {
	if flags := console.Those([]string{"number", "no-consent", "identity", "api"}, c.IsSet); len(flags) > 0 {
		return console.Usagef("--%s cannot be used with multiple capitals; specify only one with --as", flags[0])
	}
	for _, id := range makers {
		if err := c.Set("as", id); err != nil {
			return err
		}
		if _, err := connect.FindCapital(c, true); err != nil {
			return err
		}
	}
	return nil
}

// makeMove reads, submits and reports the move of the session's capital.
func makeMove(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, j *joint) (err error) {
	if j.turns++; j.turns > 1 { // this move has waited for those before it
		s.HeldSince = j.given
	}
	if j.verb == terms.VerbExtend && j.length == (terms.Moment{}) {
		j.view = readOwnView(ctx, c, s.OwnInterface(), j.given)
	}
	move := j.consent
	if move == nil {
		if move, err = readMove(ctx, e, c, s); err != nil {
			return err
		}
		warnOfLasts(e, s.Charter, move)
	}
	move.Capital = s.Config.Capital
	if slices.Contains(j.unnamed, move.Capital) && cannotVote(ctx, s, move) {
		j.skipped++
		return nil
	}
	if needsVersionOfVote(s, move) {
		if j.voteVersion == 0 {
			j.voteVersion = versionOfVote(ctx, c, s, &j.view, move)
		}
		move.Version = j.voteVersion
	}
	if lacksLength(s, move) {
		move.For, move.Until = j.length.After, j.length.At
	}
	if j.confirmed != nil && j.consent == nil {
		move.Version, move.For, move.Until = j.confirmed.Version, j.confirmed.For, j.confirmed.Until
	} else if asksPerson(e, c) {
		asked, err := confirmText(ctx, e, c, s, move, cmp.Or(console.And(j.remaining), move.Capital))
		if err != nil {
			return err
		}
		if asked {
			j.confirmed, j.given = move, time.Now()
			var cancel context.CancelFunc // the time in which she has read does not count for --wait
			ctx, cancel = context.WithTimeout(c.Context, c.Duration("wait"))
			defer cancel()
		}
	}
	if isShown := j.confirmed != nil || j.consent != nil || console.IsFromPage(); isShown {
		noteShown(ctx, s, move)
	}
	answer, err := j.submit(ctx, e, c, s, move)
	if err != nil {
		return err
	}
	j.length = lengthOf(move)
	j.isRecorded = answer.Outcome == node.Recorded
	version := connect.VersionMadeBy(&terms.Entry{Move: *move, Result: answer.Result})
	if version > 0 && j.isRecorded {
		j.session = s
		j.consent = &terms.Move{Verb: terms.VerbConsent, Plan: move.Plan, Version: version}
	}
	return PrintAnswer(e, c, s, move, answer)
}
