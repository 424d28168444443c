package movecmd

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// askingHelp returns the part of a move's help that says when asksPerson and confirmText ask, or "" if they never do.
func askingHelp(verb terms.Verb) string {
	if verb == terms.VerbExtend {
		return lengthHelp
	}
	if !api.LacksVersion(&terms.Move{Verb: verb, Plan: "any"}) {
		return ""
	}
	subject := "This move can cause"
	if verb == terms.VerbAmend {
		subject = "Without --no-consent, this move can cause"
	}
	return subject + ` a plan to be adopted.
With --version, it is refused if the plan has changed since that version.

If you leave out --version and the plan is past version 1, Parley shows the
plan and asks you to confirm. It asks only if you typed the command in a
terminal yourself, with no redirection and without --json or --number. It
never asks on Windows. One answer counts for all capitals in --as.

Otherwise, Parley uses the version that "parley plan" last showed to your
capital. If there is none, and your capital has not written or named the
current version, the move is refused. But if you use the whole cluster's
directory, you play every capital, so Parley uses the current version.

`
}

// asksPerson reports whether a person has typed the command, and can be asked about its move. With
// --number, the move was made before, and must stay as it was.
func asksPerson(e *console.Env, c *cli.Context) bool {
	keyboard, types := console.Terminal(e.Stdin)
	_, reads := console.Terminal(e.Stdout)
	return types && reads && console.WasTyped(keyboard) && !c.Bool("json") && !c.IsSet("number")
}

// confirmText gives a yes without a version the version that a person has seen. No node can know that.
// So if the plan has had another version, confirmText shows the text and asks. It reports whether it has asked.
// The question is for all capitals in "who".
func confirmText(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, m *terms.Move,
	who string) (asked bool, err error) {
	if lacksLength(s, m) {
		return confirmLength(ctx, e, c, s, m, who)
	}
	if !api.LacksVersion(m) {
		return false, nil
	}
	plan, found := latestPlan(ctx, s, m.Plan)
	if !found || plan.Version <= 1 {
		m.Version = 1 // so the yes cannot go to an amendment that nobody was shown
		return false, nil
	}
	shown, _, err := connect.PlanText(ctx, e, c, s, []terms.PlanView{plan}, nil, nil)
	if err != nil {
		return false, err
	}
	record, err := newestRecord(ctx, s, m)
	if err != nil {
		return false, err
	}
	question := fmt.Sprintf("%sVersion %d, shown above, is the current version. Use --version %[2]d to skip this prompt.\n%s",
		changesOf(s.Charter, record, plan.ID, plan.Version), plan.Version, questionFor(m.Verb, who))
	if err := askToSend(e, c, shown+"\n", question); err != nil {
		return true, err
	}
	m.Version, s.HeldSince = plan.Version, time.Time{}
	return true, nil
}

// noteShown tells the capital's node that the user has been shown the version of a move: in the question, on the
// control page, or because the same command has written it. After a restore, the node refuses a yes without that.
func noteShown(ctx context.Context, s *connect.Session, m *terms.Move) {
	if m.Version <= 1 || !api.LacksVersion(&terms.Move{Verb: m.Verb, Plan: m.Plan}) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, connect.LookUpTime)
	defer cancel()
	_ = s.OwnInterface().NoteShown(ctx, m.Plan, m.Version) // if it matters, the move is refused with advice
}

// askToSend prints a text and a question, and returns an error unless the answer is yes.
func askToSend(e *console.Env, c *cli.Context, shown, question string) error {
	if err := e.Print("%s%s ", shown, e.Wrap(c, text.Clean(question+" [y/N]"))); err != nil {
		return err
	}
	console.FailReadsInBackground()
	answer, err := console.UntilInterrupted(c.Context, func() (*string, error) {
		line, _ := bufio.NewReader(e.Stdin).ReadString('\n') // the end of the input is a no
		return &line, nil
	})
	if err != nil {
		_ = e.Print("\n") // the cursor is behind the question
		return err
	}
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(*answer))) {
		return &console.Failure{Status: sim.StatusFailed, Text: "nothing was sent"}
	}
	return nil
}

// questionFor asks whether a move should go to the text that was just shown.
func questionFor(verb terms.Verb, who string) string {
	switch verb {
	case terms.VerbAmend:
		return fmt.Sprintf("Amend this version and consent to the result as %s?", who)
	case terms.VerbAbstain:
		return fmt.Sprintf("Abstain on this version as %s?", who)
	case terms.VerbLift:
		return fmt.Sprintf("Lift the veto or objection of %s to this version?", who)
	}
	return fmt.Sprintf("Consent to this version as %s?", who)
}

// latestPlan returns a plan as the leader has it or, if none answers soon, as any node has it. No node
// counts this as a read.
func latestPlan(ctx context.Context, s *connect.Session, id string) (plan terms.PlanView, found bool) {
	limited, cancel := context.WithTimeout(ctx, connect.LookUpTime)
	defer cancel()
	state, err := s.Reader.StateFor(limited, id, node.Linearizable)
	if err != nil {
		state, _ = s.Reader.StateFor(ctx, id, node.Local) // if no node answers, the move will say so
	}
	return connect.PlanIn(&state, id)
}

// versionAdvice gives the commands that show the present text of a plan, and make a refused move for that text.
func versionAdvice(s *connect.Session, c *cli.Context, m *terms.Move) string {
	ctx, cancel := context.WithTimeout(c.Context, connect.DefaultWait)
	defer cancel()
	plan, found := latestPlan(ctx, s, m.Plan)
	if !found {
		return ""
	}
	details := console.FlagsAsTyped(c, "set", "drop", "citing", "if", "no-consent", "saying", "time")
	flags := slices.Concat(s.As(m.Capital), details, []string{"--version", strconv.Itoa(plan.Version)})
	return fmt.Sprintf("To read it: %s\nThen retry: %s\n",
		advice.LineOn("plan", m.Plan, s.As(m.Capital)...), advice.LineOn(string(m.Verb), m.Plan, flags...))
}
