package main

import (
	"bufio"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

// askingHelp returns the part of a move's help that says when asksPerson and confirmText ask, or "" if they never do.
func askingHelp(verb terms.Verb) string {
	if verb == terms.VerbExtend {
		return lengthHelp
	}
	if !api.LacksVersion(&terms.Move{Verb: verb, Plan: "any"}) {
		return ""
	}
	subject := "This move helps"
	if verb == terms.VerbAmend {
		subject = "Without --no-consent, this move helps"
	}
	return subject + ` a text to pass, so it should not go to a version that nobody has read.
The command shows the text and asks only if all of this holds:
  - the plan is past version 1, because it was amended or proposed again;
  - there is no --version, --number or --json;
  - standard input and standard output are a terminal;
  - parley leads that terminal's foreground process group, as when you type it into a shell. It does not
    when a script or another program, such as go run, starts it as a child. On Windows, it never asks.
Otherwise the move is sent at once. Without --version, it goes to the version that parley plan last showed
to your capital, or else to the one that its node has. If the text has changed since, or the node cannot
tell, the move is refused. If it goes to a later version than the first, standard error shows what has
changed. To be sure, always give --version.

`
}

// asksPerson reports whether a person has typed the command, and can be asked about its move. With
// --number, the move was made before, and must stay as it was.
func (e *env) asksPerson(c *cli.Context) bool {
	keyboard, types := terminal(e.stdin)
	_, reads := terminal(e.stdout)
	return types && reads && wasTyped(keyboard) && !c.Bool("json") && !c.IsSet("number")
}

// confirmText gives a yes without a version the version that a person has seen. No node can know that.
// So if the plan has had another version, confirmText shows the text and asks. It reports whether it has asked.
func (e *env) confirmText(ctx context.Context, c *cli.Context, s *session, m *terms.Move) (asked bool, err error) {
	if s.lacksLength(m) {
		return e.confirmLength(ctx, c, s, m)
	}
	if !api.LacksVersion(m) {
		return false, nil
	}
	plan, found := s.latestPlan(ctx, m.Plan)
	if !found || plan.Version <= 1 {
		m.Version = 1 // so the yes cannot go to an amendment that nobody was shown
		return false, nil
	}
	shown, _, err := e.planText(ctx, c, s, []terms.PlanView{plan}, nil, nil)
	if err != nil {
		return false, err
	}
	record, err := s.newestRecord(ctx)
	if err != nil {
		return false, err
	}
	question := fmt.Sprintf("%sAbove is version %d, its present text. With --version %[2]d, you are not asked.\n%s",
		changesOf(s.charter, record, plan.ID, plan.Version), plan.Version, questionFor(m))
	if err := e.askToSend(c, shown+"\n", question); err != nil {
		return true, err
	}
	m.Version, s.heldSince = plan.Version, time.Time{}
	return true, nil
}

// askToSend prints a text and a question, and returns an error unless the answer is yes.
func (e *env) askToSend(c *cli.Context, shown, question string) error {
	if err := e.print("%s%s ", shown, e.wrap(c, text.Clean(question+" [y/N]"))); err != nil {
		return err
	}
	failReadsInBackground()
	answer, err := untilInterrupted(c.Context, func() (*string, error) {
		line, _ := bufio.NewReader(e.stdin).ReadString('\n') // the end of the input is a no
		return &line, nil
	})
	if err != nil {
		_ = e.print("\n") // the cursor is behind the question
		return err
	}
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(*answer))) {
		return &failure{sim.StatusFailed, "nothing was sent"}
	}
	return nil
}

// versionMadeBy returns the version that a move has given its plan, or 0 if it has made none.
func versionMadeBy(x *terms.Entry) (version int) {
	if x.Result.Refused || x.Move.Verb != terms.VerbPropose && x.Move.Verb != terms.VerbAmend {
		return 0
	}
	for _, event := range x.Result.Events {
		if event.Plan == x.Move.Plan {
			version = max(version, event.Version) // a deadline of the version before can come first
		}
	}
	return version
}

// questionFor asks whether a move should go to the text that was just shown.
func questionFor(m *terms.Move) string {
	switch m.Verb {
	case terms.VerbAmend:
		return fmt.Sprintf("Does %s make its change to this text, and consent to the result?", m.Capital)
	case terms.VerbAbstain:
		return fmt.Sprintf("Does %s abstain on this text?", m.Capital)
	case terms.VerbLift:
		return fmt.Sprintf("Does %s take back its no to this text?", m.Capital)
	}
	return fmt.Sprintf("Does %s consent to this text?", m.Capital)
}

// latestPlan returns a plan as the leader has it or, if none answers soon, as any node has it. No node
// counts this as a read.
func (s *session) latestPlan(ctx context.Context, id string) (plan terms.PlanView, found bool) {
	limited, cancel := context.WithTimeout(ctx, lookUpTime)
	defer cancel()
	state, err := s.reader.State(limited, node.Linearizable)
	if err != nil {
		state, _ = s.reader.State(ctx, node.Local) // if no node answers, the move will say so
	}
	return planIn(&state, id)
}

// versionAdvice gives the commands that show the present text of a plan, and make a refused move for that text.
func (s *session) versionAdvice(c *cli.Context, m *terms.Move) string {
	ctx, cancel := context.WithTimeout(c.Context, defaultWait)
	defer cancel()
	plan, found := s.latestPlan(ctx, m.Plan)
	if !found {
		return ""
	}
	target := child.Quote(m.Plan) + " --as " + child.Quote(m.Capital) + flagsAsTyped(c, "data", "api", "identity", "context")
	details := flagsAsTyped(c, "set", "drop", "citing", "if", "no-consent", "saying", "time")
	const advice = "To read it: parley plan %s\nTo answer it: parley %s %[1]s%[3]s --version %d"
	return text.Clean(fmt.Sprintf(advice, target, m.Verb, details, plan.Version)) + "\n"
}

// flagsAsTyped writes those of some flags that a command has, each after a space.
func flagsAsTyped(c *cli.Context, names ...string) (line string) {
	for _, name := range those(names, c.IsSet) {
		values := c.StringSlice(name)
		if on, isSwitch := c.Value(name).(bool); isSwitch {
			line += fmt.Sprintf(" --%s=%t", name, on)
		} else if values == nil {
			values = []string{c.String(name)}
		}
		for _, value := range values {
			line += " --" + name + " " + child.Quote(value)
		}
	}
	return line
}
