package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/text"
)

// AwaitNetwork returns the network when a test is true of it, or when ctx ends.
func (s *Session) AwaitNetwork(ctx context.Context, test func(*host.Network) bool) *host.Network {
	for {
		n := s.Network(context.WithoutCancel(ctx)) // it has limits of its own; if cancelled, all would seem down
		if test(n) || !host.Pause(ctx, 50*time.Millisecond) {
			return n
		}
	}
}

// QuorumText says who has a quorum, who leads, and which running voters do not count.
func QuorumText(n *host.Network) string { return quorumAndLeader(n) + HinderedText(n) }

// HinderedText says why running voters do not count toward the quorum. It is "" if all do.
func HinderedText(n *host.Network) string {
	causes := console.NamesOf(n.Hindered(), func(id string) string { return id + " " + string(n.Hindrance(id)) })
	if len(causes) == 0 {
		return ""
	}
	return "Not counted toward the quorum: " + strings.Join(causes, "; ") + ".\n"
}

// TooOldText names the nodes that this release refuses, and says what to do. It is "" if there are none.
func TooOldText(n *host.Network) string {
	if len(n.TooOld) == 0 {
		return ""
	}
	return "Must be upgraded: " + console.And(n.TooOld) + ". This release refuses to connect to nodes of 0.16.0 or earlier. " +
		"Stop all nodes, upgrade them, and start them again.\n"
}

func quorumAndLeader(n *host.Network) string {
	needed := fmt.Sprintf("%d of %s needed", n.Quorum(), text.Count(len(n.Voters), "voting node"))
	ids := console.Those(n.Running, n.CanRecord)
	for i, id := range ids {
		if !slices.Contains(n.Voters, id) { // else there would be more names than voting nodes
			ids[i] += " (Raft non-voter)"
		}
	}
	able := console.And(ids)
	switch {
	case len(n.Running) == 0:
		return "No nodes are running. Moves cannot be committed.\n"
	case len(n.Voters) == 0:
		return "No running node has the record yet. Moves cannot be committed.\n"
	case n.IsNearLimit():
		return "The quorum (" + needed + ") depends on links that are near Raft's time limit. Moves may fail.\n"
	case n.Stall() != nil:
		return text.UpperFirst(n.Stall().String()) + ".\nMoves cannot be committed.\n"
	case !n.HasQuorum():
		return "No node can reach a quorum (" + needed + "). Moves cannot be committed.\n"
	case !n.CanElect():
		return text.UpperFirst(whyNoLeader(n)) + ".\nMoves cannot be committed.\n"
	case n.Leader == "":
		return "Quorum: " + able + "; " + needed + ".\nMoves cannot be committed until a leader is elected.\n"
	}
	return "Quorum: " + able + "; " + needed + ".\nThe leader is " + n.Leader + ".\n"
}

// whyNoLeader explains a network that has a quorum, but no leader.
func whyNoLeader(n *host.Network) string {
	if n.BlockedElection != nil {
		return n.BlockedElection.String()
	}
	candidates := console.And(console.Those(n.Running, n.CanLead))
	if n.CanElect() {
		return "no leader has been elected yet, possibly because of broken links: " +
			"a leader needs an up-to-date log and direct links to a quorum (nodes with such links: " + candidates + ")"
	}
	return "no leader can be elected: every node with direct links to a quorum (" + candidates + ") is missing log entries"
}

// LinesText says who is cut off, which lines are broken, and what to do. It is "" if all lines work.
func (s *Session) LinesText(n *host.Network) string {
	if len(BrokenLines(n)) == 0 {
		return TooOldText(n)
	}
	cutOff := ""
	if off := console.Those(n.Running, n.CutOff); len(off) > 0 {
		cutOff = "Cannot reach a quorum to commit moves: " + console.And(off) + ".\n"
	}
	return cutOff + TooOldText(n) + s.BrokenText(n)
}

// BrokenText is the part of LinesText that no table of nodes shows.
func (s *Session) BrokenText(n *host.Network) (relays string) {
	if relayed := console.Those(n.Unreachable(n.Leader), n.CanRecord); len(relayed) > 0 {
		relays = "Connected to the leader only through another node: " + console.And(relayed) + ".\n"
	}
	return relays + Paragraph("Broken links: "+strings.Join(BrokenLines(n), "; "), s.LineAdvice(n))
}

// LineAdvice says how to mend broken lines. It is "" if the command has said that already.
func (s *Session) LineAdvice(n *host.Network) string {
	if n.Simulated() {
		return s.once(toHeal, "To heal the links, "+s.howToHeal())
	}
	return s.once(toCheckNetwork, "Check the network between these nodes, and see their logs for details")
}

// BrokenLines describes the broken lines in few words. A partition becomes one item, such as
// "kyiv, paris | london, moscow": each capital before the bar is parted from each after it.
// It leaves out the lines that TooOldText explains.
func BrokenLines(n *host.Network) (items []string) {
	all := slices.Concat(n.Running, n.Down)
	told := map[string]bool{} // the capitals whose broken lines are all in items
	partedFrom := func(id string) []string {
		return console.Those(all, func(other string) bool { return !told[other] && n.Broken(id, other) && !n.Refused(id, other) })
	}
	for {
		var most []string
		for _, id := range all {
			if others := partedFrom(id); !told[id] && len(others) > len(most) {
				most = others
			}
		}
		if len(most) == 0 {
			return items
		}
		side := console.Those(all, func(id string) bool { return !told[id] && slices.Equal(partedFrom(id), most) })
		items = append(items, strings.Join(side, ", ")+" | "+strings.Join(most, ", "))
		for _, id := range side {
			told[id] = true
		}
	}
}

// diagnosisTime limits how long a command that has failed looks for the cause.
const diagnosisTime = 5 * time.Second

// WhyNoAnswer says why the move of the session's capital got no answer, and what to do.
func (s *Session) WhyNoAnswer(ctx context.Context, err error) string {
	if IsUnreachable(s.CheckReachable(ctx)) { // the time can be over before an attempt has found that out
		return s.OwnNodeIsDown(ctx)
	}
	if cause := s.Diagnose(ctx, s.Config.Capital); cause != "" {
		return cause
	}
	step := s.once(toCheckStatus, "Check "+s.Command("status")+", or allow more time with --wait")
	if errors.Is(err, node.ErrUnavailable) {
		return Sentences("timed out waiting for a leader with a quorum", step)
	}
	return Sentences("timed out waiting for a response", step)
}

// Diagnose finds out why a capital got no answer from a leader, and what to do. It returns "" if all
// disks and lines work, and enough capitals run.
func (s *Session) Diagnose(ctx context.Context, capital string) string {
	ctx, cancel := context.WithTimeout(ctx, diagnosisTime)
	defer cancel()
	n := s.Network(ctx)
	if !n.HasQuorum() {
		if why := s.WhyRejected(ctx); why != "" {
			return why
		}
	}
	cause := s.lackOfQuorum(n, capital)
	hindrances := strings.TrimRight(StorageText(n.Machines())+s.ImpairedText(n), ".\n")
	if hindrances == "" {
		return cause
	}
	return cmp.Or(cause, "timed out waiting for a quorum") + ".\n" + hindrances
}

// lackOfQuorum says how broken lines or a lack of running capitals keep a capital from a leader, and
// what to do. It returns "" if they do not.
func (s *Session) lackOfQuorum(n *host.Network, capital string) string {
	down := console.Those(n.Voters, func(id string) bool { return slices.Contains(n.Down, id) })
	broken := len(BrokenLines(n)) > 0
	wouldReach := slices.ContainsFunc(down, func(id string) bool { return !n.Broken(capital, id) })
	withRepairs := func(cause string) string {
		if broken { // ImpairedText has the advice for slow links
			cause = Sentences(cause, s.LineAdvice(n))
		}
		if len(n.TooOld) > 0 {
			cause = Sentences(cause, strings.TrimRight(TooOldText(n), ".\n"))
		}
		if len(down) > 0 && (n.Leader == "" || n.CutOff(capital) && wouldReach) {
			return Sentences(cause, "No response from "+console.And(down), s.DownAdviceOnce(down...))
		}
		return cause
	}
	switch {
	case len(n.Running) == 0 && len(n.Down) > 0:
		return Sentences("no node is responding", s.DownAdviceOnce(n.Down...))
	case len(n.Voters) == 0:
		return ""
	case !n.HasQuorum() && len(n.Hindered()) > 0:
		cause := fmt.Sprintf("no quorum (%d of %s needed).\n", n.Quorum(), text.Count(len(n.Voters), "voting node"))
		return strings.TrimRight(cause+HinderedText(n)+s.LinesText(n)+s.DownText(n), ".\n")
	case !host.HasQuorumWithout(n.Voters, down):
		cause := fmt.Sprintf("no quorum (%d of %s needed): no response from %s",
			n.Quorum(), text.Count(len(n.Voters), "voting node"), console.And(down))
		if broken {
			return Sentences(cause, s.DownAdviceOnce(down...), s.LineAdvice(n))
		}
		return Sentences(cause, s.DownAdviceOnce(down...))
	case n.BlockedElection != nil:
		return strings.TrimRight(whyNoLeader(n)+".\n"+s.LinesText(n)+s.DownText(n), ".\n")
	case slices.Contains(n.Down, capital):
		return Sentences("no response from "+capital, s.DownAdviceOnce(n.Down...))
	case n.CutOff(capital):
		return withRepairs(fmt.Sprintf("%s's node is running but cannot reach a quorum (%s)",
			s.nameOf(capital), badLinksOf(n, capital)))
	case n.Hindrance(capital) != "" && !n.CanRecord(capital):
		cause := fmt.Sprintf("%s's node %s.\n", s.nameOf(capital), n.Hindrance(capital))
		return strings.TrimRight(cause+s.LinesText(n)+s.DownText(n), ".\n")
	case n.IsNearLimit():
		return withRepairs("timed out, because the quorum depends on links that are near Raft's time limit")
	case broken && !n.HasQuorum():
		return withRepairs("no node can reach a quorum because of broken links")
	case broken && n.Leader == "":
		return withRepairs(whyNoLeader(n))
	case n.Broken(capital, n.Leader):
		return withRepairs(fmt.Sprintf("%s's node can reach the leader (%s) only through another node, and the request timed out. "+
			"Allow more time with --wait", s.nameOf(capital), n.Leader))
	}
	return ""
}

// badLinksOf names the nodes that a capital's node does not reach, or not in time.
func badLinksOf(n *host.Network, id string) string {
	var kinds []string
	if len(n.Unreachable(id)) > 0 {
		kinds = append(kinds, "unreachable: "+console.And(n.Unreachable(id)))
	}
	if len(n.TooSlow(id)) > 0 {
		kinds = append(kinds, "too slow: "+console.And(n.TooSlow(id)))
	}
	return strings.Join(kinds, "; ")
}

// WhyRejected returns the cause if the session reaches no quorum because its capital is expelled, and otherwise "".
// The capital's own node may not have heard of the expulsion.
func (s *Session) WhyRejected(ctx context.Context) string {
	quick, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	why := rejection(s.Machines(quick, s.Peers))
	if why == "" || s.Status(ctx, nil, node.Local).HasMajority() { // a stale node can reject a readmitted capital
		return ""
	}
	return why
}

func rejection(machines []host.Machine) string {
	if i := slices.IndexFunc(machines, func(x host.Machine) bool { return x.Refuses }); i >= 0 {
		return "the other nodes reject this certificate: " + machines[i].Why
	}
	return ""
}

// NoMajority says that too few capitals answered, and how many are needed if this is known.
func (s *Session) NoMajority(st *host.ConferenceStatus) string {
	if why := rejection(st.Capitals); why != "" {
		return text.UpperFirst(why) + "."
	}
	cause := "No quorum: too few nodes responded"
	if st.VotersKnown {
		cause = fmt.Sprintf("No quorum: %d of %d voting nodes responded (%d needed)", st.Answered, st.Voters, st.Network.Quorum())
	}
	return Sentences(cause, "Moves cannot be committed", s.DownAdviceOnce(st.Network.Down...)) + "."
}

// CheckReachable returns an error if the capital's own interface accepts no connections.
func (s *Session) CheckReachable(ctx context.Context) error {
	if s.IsPaused(s.Config.Capital) { // the system would accept the connection
		return &net.OpError{Op: "dial", Net: "tcp", Err: errors.New("the node is paused")}
	}
	dialer := net.Dialer{Timeout: 3 * time.Second}
	conn, err := dialer.DialContext(ctx, "tcp", s.Peers[0].API)
	if err != nil {
		return err
	}
	return conn.Close()
}
