package faultcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
)

// skipResult is the JSON of parley skip.
type skipResult struct {
	SkippedSeconds int64         `json:"skipped_seconds"` // all skips together
	Now            terms.Instant `json:"now"`             // what the clocks show
	Recorded       bool          `json:"recorded"`        // the record has reached the time of the skip
	Events         []terms.Event `json:"events"`          // what fell due
}

func SkipCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "skip", Usage: "advance all clocks (default: to the next deadline)", ArgsUsage: "[TIME]",
		Description: skipHelp,
		Flags:       console.WithText(connect.ClusterFlags()...),
		Action: func(c *cli.Context) error {
			length, err := SkipLength(c.Args().Slice())
			if err != nil {
				return err
			}
			return connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
				return skip(ctx, e, c, s, length)
			})(c)
		},
	}
}

// SkipLength reads how far to skip. It returns 0 for "to the next deadline".
func SkipLength(args []string) (terms.Duration, error) {
	if len(args) == 0 {
		return 0, nil
	}
	length, err := scenarios.ReadLength(strings.Join(args, " "))
	if err != nil {
		return 0, console.Usagef("skip: %v", err)
	}
	if length <= 0 {
		return 0, console.Usagef("skip: the duration must be positive, such as 5d. Leave it out to skip to the next deadline")
	}
	return length, nil
}

func skip(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, length terms.Duration) error {
	conference, err := conferenceForFaults(s, host.OpenConference)
	if err != nil {
		return err
	}
	s.UseKeysOf(s.Configs)
	before := newestState(ctx, s)
	if lacking := withoutFolder(conference, before); len(lacking) > 0 {
		return console.Usagef("skip: cannot advance all clocks: %s is missing the data directory for %s. "+
			"Nothing was changed.\n%s", conference.Folder, console.And(lacking), s.MissingAdvice(lacking...))
	}
	example := advice.CommandOn("skip", "5d", s.FaultFlags()...)
	switch {
	case length == 0 && before == nil:
		return console.Usagef("skip: cannot find the next deadline, because no node is responding. %s.\n"+
			"To skip without the nodes, specify a duration, as in %s", s.DownAdvice(s.Network(c.Context).Down...), example)
	case length == 0 && before.NextDeadline == 0:
		return console.Usagef("skip: no plan or agreement has an upcoming deadline.\nSpecify a duration, as in %s", example)
	}
	skipped, err := conference.Skip(ctx, func(now terms.Instant) terms.Instant {
		if length == 0 {
			return before.NextDeadline
		}
		return conference.Charter.Zone.Add(now, length)
	})
	if err != nil {
		return err
	}
	out := skipResult{SkippedSeconds: skipped.Seconds, Now: terms.Instant(skipped.Now().Unix()), Events: []terms.Event{}}
	target := skipped.To
	if length == 0 { // the deadline may have passed before, while nothing could be recorded
		target = before.NextDeadline
	}
	// The clocks are set, so nothing that follows is an error: the user would skip a second time.
	after := out
	told, _ := console.UntilInterrupted(c.Context, func() (*string, error) {
		return new(afterSkip(e, c, s, before, target, &after)), nil
	})
	clocks := e.Wrap(c, clocksText(conference.Charter, &out))
	if c.Err() != nil {
		return e.Output(c, out, clocks+e.Wrap(c, seeDeadlines(s)))
	}
	return e.Output(c, after, clocks+*told)
}

// afterSkip waits until the record has reached a time, completes out, and says what fell due.
func afterSkip(e *console.Env, c *cli.Context, s *connect.Session, before *api.State, target terms.Instant,
	out *skipResult) (told string) {
	waiting, cancel := context.WithTimeout(c.Context, c.Duration("wait"))
	defer cancel()
	var network *host.Network
	out.Recorded, network = awaitTime(waiting, s, target)
	if out.Recorded {
		told = fellDue(c.Context, s, before, out)
	} else {
		told = "The new time is not recorded yet. Any deadlines that passed will take effect once a leader has a quorum.\n" +
			connect.QuorumText(network) + s.LinesText(network) + s.DownText(network)
	}
	return e.Wrap(c, told) + closedText(e, c, s, out.Events)
}

// closedText tells the plans in which some events have closed a stage, as parley plans does.
// It is "" if they cannot be read.
func closedText(e *console.Env, c *cli.Context, s *connect.Session, events []terms.Event) string {
	var ids []string
	for _, event := range events {
		if event.Kind == terms.EventDecided || event.Kind == terms.EventStagePassed {
			ids = append(ids, event.Plan)
		}
	}
	if len(ids) == 0 {
		return ""
	}
	ctx, cancel := context.WithTimeout(c.Context, connect.DefaultWait)
	defer cancel()
	state, err := s.Reader.State(ctx, node.Local)
	if err != nil {
		return ""
	}
	plans := slices.DeleteFunc(state.Plans, func(p terms.PlanView) bool { return !slices.Contains(ids, p.ID) })
	shown, _, err := connect.PlanText(ctx, e, c, s, plans, nil, nil)
	if err != nil {
		return ""
	}
	return "\n" + shown
}

// newestState returns the state as the leader has it or, if none answers soon, as the node with the
// longest record has it. It returns nil if no node answers.
func newestState(ctx context.Context, s *connect.Session) *api.State {
	read := func(from *api.Client, consistency node.Consistency) *api.State {
		limited, cancel := context.WithTimeout(ctx, connect.LookUpTime)
		defer cancel()
		state, err := from.State(limited, consistency)
		if err != nil || state.Sequence == 0 {
			return nil
		}
		return &state
	}
	if state := read(s.Reader, node.Linearizable); state != nil {
		return state
	}
	var newest *api.State
	for _, p := range s.Peers {
		state := read(s.Interfaces(p), node.Local)
		if state != nil && (newest == nil || state.Sequence > newest.Sequence) {
			newest = state
		}
	}
	return newest
}

// withoutFolder returns the members whose folders are not in that of the conference. Without a state,
// the members are the founders.
func withoutFolder(conference *host.Conference, state *api.State) (ids []string) {
	if state == nil {
		return conference.Missing()
	}
	have := console.NamesOf(conference.Configs, func(x *host.Config) string { return x.Capital })
	for _, x := range state.Capitals {
		if !x.Expelled && !slices.Contains(have, x.ID) {
			ids = append(ids, x.ID)
		}
	}
	return ids
}

// awaitTime waits until the record has reached a time, and makes s.reader read from the leader. It gives
// up if no leader can be elected, and then returns the network that shows why.
func awaitTime(ctx context.Context, s *connect.Session, target terms.Instant) (reached bool, n *host.Network) {
	n = s.AwaitNetwork(ctx, func(n *host.Network) bool {
		leader := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == n.Leader })
		if leader < 0 {
			return !n.CanElect()
		}
		s.Reader = s.Interfaces(s.Peers[leader])
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), connect.LookUpTime)
		defer cancel()
		state, err := s.Reader.State(limited, node.Local)
		reached = err == nil && state.Now >= target
		return reached
	})
	return reached, n
}

// clocksText says what the clocks show after a skip.
func clocksText(charter *terms.Charter, out *skipResult) string {
	return fmt.Sprintf("All clocks are now %s ahead. It is day %d.\n",
		report.Ahead(out.SkippedSeconds), wording.WordsForCommands(charter).Day(out.Now))
}

// fellDue sets out.Events to what the clock has caused since an earlier state, and words them.
func fellDue(ctx context.Context, s *connect.Session, before *api.State, out *skipResult) string {
	ctx, cancel := context.WithTimeout(ctx, connect.DefaultWait)
	defer cancel()
	charter, err := s.ReadCharter(ctx)
	if err == nil && before != nil {
		err = s.EachMove(ctx, before.Sequence+1, node.Local, func(x *terms.Entry) error {
			for _, event := range x.Result.Events {
				if x.Move.Verb == terms.VerbClock || event.Time < x.Move.Time { // a capital's move can come first
					out.Events = append(out.Events, event)
				}
			}
			return nil
		})
	}
	if err != nil || before == nil {
		return "The new time was recorded. " + seeDeadlines(s)
	}
	return cmp.Or(eventsOnce(charter, out.Events), "No deadlines passed.\n")
}

func seeDeadlines(s *connect.Session) string {
	return "Run " + s.Command("record") + " to see which deadlines passed.\n"
}
