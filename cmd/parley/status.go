package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

func (e *env) statusCommand() *cli.Command {
	return &cli.Command{
		Name: "status", Usage: "show whether each capital runs, and the state of the plans",
		Description: "The command asks every capital for its state. These states need an explanation:\n\n" +
			"  down      it does not answer\n" +
			"  cut-off   it runs, but broken links keep it from a quorum, so it cannot record a move\n" +
			"  unknown   the address of its interface is not known yet, or it refuses your certificate\n" +
			"  waiting   it cannot vote in Raft until it has received the record, or until the conference is founded\n" +
			"  forked    its record differs from the others'; the text below the table says what to do\n" +
			"  unsaved   its data file was deleted while it ran; the text below the table says what to do\n" +
			"  outdated  its version of Parley cannot read the latest moves, so it must be upgraded\n" +
			"  expelled  it runs, but no longer takes part\n\n" +
			"TERM is a node's Raft term. LAST, COMMIT and APPLIED are indexes of its log: of the last entry that it has\n" +
			"stored, that it knows to be committed, and that it has applied. A narrow terminal lacks columns, first API\n" +
			"and PID. If all capitals have the same role, it is not shown. A script gets all columns.\n\n" +
			"The first line of the output ends with the id of the record's history. Each restore begins a new history.\n\n" +
			"Exit status: 0 a capital answered; 1 a capital is forked; 3 no capital answered.",
		Flags: withText(readFlags(watchFlag("show the status again whenever it changes"),
			boolFlag("verbose", "also print each node's version, the edition of the rules, and the plans in full"))...),
		Action: e.onceOrWatched(e.printStatus, e.statusFrame),
	}
}

// shownStatus is what parley status prints: the fields with --json, and otherwise the text.
type shownStatus struct {
	*host.ConferenceStatus
	Plans []any `json:"plans"`

	text string
}

func (e *env) readStatus(ctx context.Context, c *cli.Context, s *session) (shown shownStatus, err error) {
	st := s.Status(ctx, s.reader, s.consistency)
	shown.ConferenceStatus, shown.Plans = st, []any{}
	plans := ""
	switch {
	case st.ReadAt == "":
	case c.Bool("json") || c.Bool("verbose"):
		plans, shown.Plans, err = e.planText(ctx, c, s, st.Plans, st.Pledges, st.Network)
	default:
		plans, err = s.planLines(ctx, st.Plans, e.style(c))
	}
	head := statusHead(st)
	if _, onTerminal := terminal(e.stdout); onTerminal { // a script finds the history at the end of the first line
		head = e.wrap(c, head)
	}
	notes := "\n" + marginText(st) + s.stalenessText(st)
	trouble := e.wrap(c, s.troubleText(st)+s.versionsText(st, c.Bool("verbose")))
	shown.text = head + "\n\n" + e.nodeTable(statusRows(s, st.Capitals), e.style(c).Width) + e.wrap(c, notes) + plans
	shown.text = strings.TrimRight(strings.TrimRight(shown.text, "\n")+"\n\n"+trouble, "\n") + "\n"
	for i := range st.Capitals {
		x := &st.Capitals[i]
		x.Why = cmp.Or(s.whyEnded(x), x.Why)
	}
	return shown, err
}

func (e *env) printStatus(ctx context.Context, c *cli.Context, s *session) error {
	shown, err := e.readStatus(ctx, c, s)
	if err != nil {
		return err
	}
	status := sim.StatusHeld
	if !slices.ContainsFunc(shown.Capitals, func(x host.Machine) bool { return x.Answered() }) {
		status = sim.StatusUnknown
	} else if slices.ContainsFunc(shown.Capitals, func(x host.Machine) bool { return x.State == host.Forked }) {
		status = sim.StatusFailed
	}
	return errors.Join(exit(status), e.output(c, shown, shown.text))
}

// statusHead returns the first line of the status.
func statusHead(st *host.ConferenceStatus) string {
	leads := "no leader is known"
	if st.Leader != "" {
		leads = st.Leader + " leads"
	}
	head := st.Conference + ": " + leads
	if st.RaftTerm > 0 {
		head += fmt.Sprintf(" (Raft term %d)", st.RaftTerm)
	}
	if st.History != "" {
		head += ", history id " + st.History
	}
	return head
}

// marginText says how many more nodes may fail. Without a leader, troubleText says more.
func marginText(st *host.ConferenceStatus) string {
	n := st.Network
	counts := func(id string) bool {
		takesPart := func(x host.Machine) bool { return x.ID == id && (x.State == "leader" || x.State == "follower") }
		return !n.Broken(id, n.Leader) && !n.CutOff(id) && slices.ContainsFunc(st.Capitals, takesPart)
	}
	spare := len(those(n.Voters, counts)) - n.Quorum()
	if n.Leader == "" || spare < 0 {
		return ""
	}
	more := "No more voting nodes"
	if spare > 0 {
		more = text.Count(spare, "more voting node")
	}
	return fmt.Sprintf("%s may fail: a quorum takes %d of %d.\n", more, n.Quorum(), len(n.Voters))
}

// planLines writes a line for each plan.
func (s *session) planLines(ctx context.Context, plans []terms.PlanView, style report.Options) (string, error) {
	if len(plans) == 0 {
		return "No plan has been proposed.\n", nil
	}
	charter, err := s.readCharter(ctx)
	if err != nil {
		return "", err
	}
	words, page := s.words(charter), text.NewPage(style)
	if _, err := s.tellRecord(ctx, words, plans); err != nil {
		return "", err
	}
	for i := range plans {
		page.Para(text.Plain, "", "  ", words.PlanLine(&plans[i]))
	}
	return page.String(), nil
}

// troubleText says in paragraphs what is wrong with nodes and links, and what to do.
func (s *session) troubleText(st *host.ConferenceStatus) (notes string) {
	for i := range st.Capitals {
		x := &st.Capitals[i]
		name := cmp.Or(x.Name, x.ID)
		if pid := s.hangingPID(x); pid > 0 {
			notes += fmt.Sprintf(noAnswer+"\n\n", name, killCommand(pid))
		}
		if why := s.whyEnded(x); why != "" {
			notes += fmt.Sprintf("The node of %s has ended by itself. Its last message: %s\n\n", x.ID, text.Clean(why))
		}
		if x.Answered() && x.Why != "" {
			notes += fmt.Sprintf("%s is %s: %s\n\n", name, x.State, x.Why)
		}
		if x.Certificate != "" {
			notes += text.UpperFirst(x.Certificate) + "\n\n"
		}
	}
	if ahead := max(st.SkippedSeconds, host.SkippedIn(s.configs).Seconds); ahead > 0 {
		notes += report.Skipped(ahead) + "\n\n"
	}
	for _, sentence := range st.ClocksOff.Describe() {
		notes += text.UpperFirst(text.Clean(sentence)) + ".\n\n"
	}
	for _, lines := range []string{storageText(st.Capitals), s.impairedText(st.Network)} {
		if lines != "" {
			notes += lines + "\n"
		}
	}
	if !st.HasMajority() {
		notes += s.noMajority(st) + "\n\n"
	}
	if len(st.Network.Running) == 0 && !st.VotersKnown {
		notes += "No node has said who the members are now. The table is from config.json, which notes no expulsion.\n\n"
	}
	return notes + s.repairText(st)
}

// repairText names the broken links, and the commands that repair. The table says who is down or cut off.
func (s *session) repairText(st *host.ConferenceStatus) (notes string) {
	n := st.Network
	if links := brokenLines(n); len(links) > 0 {
		if st.HasMajority() && n.Leader == "" {
			notes += quorumText(n)
		}
		notes += s.brokenText(n)
	}
	if len(n.Down) > 0 && st.HasMajority() {
		notes += s.downAdvice() + ".\n"
	}
	return notes
}

// whyEnded returns the error with which a node of this machine has ended by itself, or "".
func (s *session) whyEnded(x *host.Machine) string {
	for _, config := range s.configs {
		if config.Capital == x.ID && x.State == host.Down {
			return config.WhyEnded()
		}
	}
	return ""
}

// stalenessText stands before plans that may lack the latest moves.
func (s *session) stalenessText(st *host.ConferenceStatus) string {
	if st.ReadAt == "" || st.Consistency == "linearizable" || s.consistency == node.Local {
		return ""
	}
	return fmt.Sprintf("No leader with a majority answered; this is what %s knows:\n", st.ReadAt)
}

// versionsText says which version of Parley each capital runs, in a line for each version. It also
// names the edition of the rules, and who is not upgraded yet. Unless verbose, it says only what differs.
func (s *session) versionsText(st *host.ConferenceStatus, verbose bool) string {
	capitals, who := st.Capitals, map[string][]string{}
	for i := range capitals {
		if x := &capitals[i]; x.Version != "" {
			who[x.Version] = append(who[x.Version], x.ID)
		}
	}
	if len(who) == 1 && !verbose {
		clear(who)
	}
	lines := ""
	for _, version := range slices.Sorted(maps.Keys(who)) {
		lines += fmt.Sprintf("Version %s: %s\n", text.Clean(version), strings.Join(who[version], ", "))
	}
	isCurrent := st.Edition.HasCalendar() // later editions have corrected no rule
	if isCurrent && (verbose || len(st.NotUpgraded) > 0) {
		lines += fmt.Sprintf("Rules: edition %d\n", st.Edition)
	} else if !isCurrent && st.Edition != 0 {
		lines += fmt.Sprintf("Rules: edition %d, under which the conference was founded. The newest is edition %d.\n", st.Edition, terms.NewestEdition())
	}
	if len(st.NotUpgraded) > 0 {
		lines += fmt.Sprintf("Not known to run the latest version: %s. What is new in that version is used only when all members run it.\n",
			text.Clean(strings.Join(st.NotUpgraded, ", ")))
	}
	if st.NotVouching != "" && !s.isPlayed() {
		lines += fmt.Sprintf("Moves do not vouch for the record, so a backup cannot prove which text a consent went to. The cause: %s.\n", text.Clean(st.NotVouching))
	}
	if lines == "" {
		return ""
	}
	return lines + "\n"
}

// noAnswer says what to do about a process that hangs. Format it with the capital and a killCommand.
const noAnswer = "%s does not answer, although its process runs. If this does not change, stop the process with %s, and start the capital again with parley up."

// noMajority says that too few capitals answered, and how many are needed if this is known.
func (s *session) noMajority(st *host.ConferenceStatus) string {
	if i := slices.IndexFunc(st.Capitals, func(x host.Machine) bool { return x.Refuses }); i >= 0 {
		return "The other capitals do not answer this certificate: " + st.Capitals[i].Why + "."
	}
	if !st.VotersKnown {
		return "No move can be recorded now, because too few capitals answered. " + s.downAdvice() + "."
	}
	return fmt.Sprintf("No move can be recorded now: %d of the %d capitals that vote in Raft answered, and %d are needed. %s.",
		st.Answered, st.Voters, st.Voters/2+1, s.downAdvice())
}

// planCommands returns two commands: parley plans shows all plans, and parley plan shows one.
func (e *env) planCommands() []*cli.Command {
	return []*cli.Command{{
		Name: "plans", Usage: "show the state of all plans", Flags: withText(readFlags()...),
		Action: e.inCluster(func(ctx context.Context, c *cli.Context, s *session) error {
			state, err := s.reader.State(ctx, s.consistency)
			if err != nil {
				return err
			}
			s.readOpenPlans(ctx, &state)
			text, plans, err := e.planText(ctx, c, s, state.Plans, state.Pledges, nil)
			if err != nil {
				return err
			}
			return e.output(c, plans, text)
		}),
	}, {
		Name: "plan", Usage: "show the state of one plan, and why it is so", ArgsUsage: "PLAN", Flags: withText(readFlags()...),
		Action: e.inCluster(func(ctx context.Context, c *cli.Context, s *session) error {
			a, err := e.readPlan(ctx, c, s, e.planCalled(ctx, c, s, c.Args().First()))
			if err != nil {
				return err
			}
			text, plans, err := e.planText(ctx, c, s, []terms.PlanView{a.Plan}, nil, nil)
			if err != nil {
				return err
			}
			return e.output(c, plans[0], text)
		}),
	}}
}
