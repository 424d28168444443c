package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/support/terse"
)

// DownAdvice says what to do about capitals that do not answer. Pass their ids if they are known.
func (s *Session) DownAdvice(down ...string) string {
	var steps []string
	for _, id := range console.Those(down, s.HasExpired) {
		steps = append(steps, "The certificate for "+id+" has expired. "+s.howToRenew(id))
	}
	if len(steps) == 0 || len(steps) < len(down) {
		steps = append(steps, s.nextStep(slices.DeleteFunc(slices.Clone(down), s.HasExpired)))
	}
	return Sentences(steps...)
}

// DownAdviceOnce is like [Session.DownAdvice], but is "" if the command has given such advice already.
func (s *Session) DownAdviceOnce(down ...string) string {
	if s.advised[toStartNodes] { // the diagnosis takes time
		return ""
	}
	return s.once(toStartNodes, s.DownAdvice(down...))
}

func (s *Session) howToRenew(id string) string {
	flags := s.As(id)
	if s.Folder == "" && s.wholeFolder() != "" { // the certificate authority is in the cluster's directory
		flags = append(advice.Flag("as", id), s.DataFlag()...)
	}
	return "To renew it, run " + advice.CommandOn("rotate", "certificate", flags...)
}

// CertificateText says that a node's certificate has expired or soon will, and how to renew it.
// The node's own notice has no flags, because it is for the machine that has the certificate authority.
func (s *Session) CertificateText(x *host.Machine) string {
	until := s.certificateEnd(x.ID)
	if s.wholeFolder() == "" || until.IsZero() {
		return x.Certificate
	}
	tense := "expires"
	if s.HasExpired(x.ID) {
		tense = "expired"
	}
	return fmt.Sprintf("%s's certificate %s on %s. %s.", x.ID, tense, until.UTC().Format("2 January 2006"), s.howToRenew(x.ID))
}

// DownText names the nodes that are not responding, and says what to do. It is "" if all respond,
// unless a blocked election needs a restore.
func (s *Session) DownText(n *host.Network) string {
	switch {
	case len(n.Running) == 0: // then nobody has said who the members are
		return Paragraph(s.DownAdviceOnce(n.Down...))
	case len(n.Down) > 0:
		down := console.Those(n.Down, func(id string) bool { return !n.IsPaused(id) })
		names := terse.Only(len(down) > 0, "Down: "+console.And(down)) // the advice names those that are paused
		return Paragraph(names, s.DownAdviceOnce(n.Down...)) + s.RestoreText(n)
	}
	return s.RestoreText(n)
}

// RestoreText says how to get a leader after the loss of disks or of writes. A restore can lose moves, so the text
// is "" while healing the links may be enough.
func (s *Session) RestoreText(n *host.Network) string {
	b := n.BlockedElection
	var ahead []string
	if stall := n.Stall(); stall != nil {
		ahead = stall.Ahead
		b = &host.BlockedElection{Down: stall.Down, Lost: stall.Lost, BrokenLinks: stall.BrokenLinks}
	}
	lost := console.Those(n.Voters, func(id string) bool { return n.Hindrance(id) == host.LacksRecord })
	if len(lost) < len(n.Voters) && !host.HasQuorumWithout(n.Voters, lost) {
		b = &host.BlockedElection{Lost: lost}
	}
	if b == nil || b.BrokenLinks || len(b.Down)+len(b.Lost)+len(ahead) == 0 {
		return ""
	}
	when := "To continue with the other nodes' record"
	if len(b.Down)+len(b.Lost) == 0 {
		when = "To continue with the longest record"
	} else if len(b.Down) == 1 {
		when = "If " + b.Down[0] + "'s disk is lost"
	} else if len(b.Down) > 1 {
		when = "If the disks of " + console.And(b.Down) + " are all lost"
	}
	without := slices.Concat(b.Down, b.Lost)
	steps := fmt.Sprintf("run %s, then %s, and then %s", s.folderCommand("down"), s.restoreCommand(without), s.folderCommand("up"))
	isElsewhere := func(id string) bool {
		return !slices.ContainsFunc(s.Configs, func(x *host.Config) bool { return x.Capital == id })
	}
	if s.Folder == "" || s.hasRemoteNodes() || slices.ContainsFunc(ahead, isElsewhere) {
		source := terse.Only(len(ahead) > 0, " from the data directory of "+strings.Join(ahead, " or "))
		flag := terse.Only(len(without) > 0, " with --without "+child.Quote(strings.Join(without, ",")))
		steps = "stop all nodes, and restore them" + source + flag + `; see "parley restore --help"`
	}
	return s.once(toRestore, when+", "+steps+".\n"+ifBackupIsLater+"use it as the source, and add --force.\n")
}

// folderCommand returns "up" or "down" as a step of a restore, which always names its directory.
func (s *Session) folderCommand(verb string) string {
	return advice.CommandOn(verb, "", advice.Flag("data", s.Folder)...)
}

func (s *Session) restoreCommand(without []string) string {
	flags := advice.Flag("data", s.Folder)
	if len(without) > 0 {
		flags = append(flags, advice.Flag("without", strings.Join(without, ","))...)
	}
	return advice.CommandOn("restore", s.Folder, flags...)
}

// MissingAdvice says what to do about capitals that have no directory in the cluster's directory.
func (s *Session) MissingAdvice(ids ...string) string {
	missing := s.MissingDirectories()
	if slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(missing, id) }) {
		return s.DownAdvice(missing...)
	}
	return `Move the directory there, or manage that node where it is, with "parley node"`
}

// HasExpired reports whether a capital has a folder here, with a certificate that has expired.
func (s *Session) HasExpired(id string) bool {
	until := s.certificateEnd(id)
	return !until.IsZero() && time.Now().After(until)
}

// certificateEnd returns when a capital's certificate expires, or zero if that cannot be read here.
func (s *Session) certificateEnd(id string) time.Time {
	config := s.configOf(id)
	if config == nil {
		return time.Time{}
	}
	keys, err := identity.Load(config.IdentityFolder())
	if err != nil {
		return time.Time{}
	}
	return keys.Certificate.NotAfter
}

// NoCluster returns the error for a directory that does not exist or, if folder is "", for finding no cluster.
func NoCluster(folder string) error {
	if folder == "" {
		return console.Usagef("no cluster found. To start one, run \"parley up north south isle\".\n" +
			`To select an existing one, use --data DIR, PARLEY_DATA, "parley context", or --api and --identity`)
	}
	up := append([]string{"up", "north", "south", "isle"}, advice.Flag("data", folder)...)
	return console.Usagef("directory \"%s\" does not exist.\nTo start a cluster there, run %s\n%s",
		folder, advice.Command(up...), LostClusterAdvice(folder))
}

// nextStep words the diagnosis of nodes that are not responding.
func (s *Session) nextStep(silent []string) string {
	paused := console.Those(silent, s.IsPaused)
	if len(paused) == 0 {
		return s.stepToStart(silent)
	}
	how := "run " + advice.CommandOn("resume", "", s.FaultFlags()...)
	if s.IsPlayed() {
		how = `type "resume" at the "parley play" prompt`
	}
	step := nodesAre(paused) + " paused. To resume, " + how
	if down := console.Those(silent, func(id string) bool { return !slices.Contains(paused, id) }); len(down) > 0 {
		return Sentences(s.stepToStart(down), step)
	}
	return step
}

func (s *Session) stepToStart(down []string) string {
	if s.IsPlayed() {
		return `To start the nodes that are down, type "restart" at the "parley play" prompt`
	}
	d := s.diagnoseNodes(down)
	names := cmp.Or(console.And(d.capitals), "the nodes that are down")
	switch d.condition {
	case stopped:
		return "The cluster is stopped. To start it, run " + s.startCommand("up")
	case nodesFrozen:
		return s.frozenAdvice(d.capitals)
	case minorityMissing:
		return fmt.Sprintf("Directories missing from %s: %s. Copy them back, and run %s.\n%s",
			s.Folder, names, s.startCommand("restart"), s.RebuildAdvice("restart", d.capitals))
	case quorumMissing:
		return s.lossAdvice(d.loss, s.survivingRecord())
	}
	step := "To start " + names + ", run " + s.startCommand("restart")
	if s.hasRemoteNodes() {
		step += ". If they are already running, check this machine's network connection to them"
	}
	return step
}

func nodesAre(ids []string) string {
	if len(ids) > 1 {
		return "Nodes " + console.And(ids) + " are"
	}
	return "Node " + ids[0] + " is"
}

// refusalBy returns why a running node refuses the session's certificate, or "".
func (s *Session) refusalBy(id string) string {
	i := slices.IndexFunc(s.Peers, func(p host.Peer) bool { return p.Capital == id })
	if i < 0 || s.IsPaused(id) {
		return ""
	}
	ctx, cancel := context.WithTimeout(context.Background(), LookUpTime)
	defer cancel()
	_, err := s.Interfaces(s.Peers[i]).Capitals(ctx, node.Local)
	if p, isProblem := errors.AsType[*api.Problem](err); isProblem && p.Code == api.CodeUnknownClient {
		return fmt.Sprintf("Node %s is running, and says: %s", id, p.Detail)
	}
	return ""
}

func (s *Session) frozenAdvice(ids []string) string {
	if refusal := s.refusalBy(ids[0]); refusal != "" {
		return refusal
	}
	first := ""
	if s.Config.Chaos && s.wholeFolder() != "" && !s.hasRemoteNodes() && runtime.GOOS != "windows" {
		first = "Try " + advice.CommandOn("resume", "", s.FaultFlags()...) + ". "
	}
	kills := console.NamesOf(ids, func(id string) string { return advice.Quoted(console.KillCommand(PIDOf(s.Configs, id))) })
	return fmt.Sprintf("%s running but not responding. %sIf this persists, run %s, then %s",
		nodesAre(ids), first, strings.Join(kills, " and "), s.startCommand("restart"))
}

// startCommand quotes the command "up" or "restart" for this cluster, or the command that works in its place.
func (s *Session) startCommand(name string) string {
	switch {
	case s.wholeFolder() == "" || s.hasRemoteNodes():
		return `"parley up" or "parley node"`
	case name == "up" || !s.Config.Chaos:
		return advice.CommandOn("up", "", s.DataFlag()...)
	}
	return advice.CommandOn(name, "", s.FaultFlags()...)
}

// OwnNodeIsDown says why the node of the session's capital accepts no connections, and what to do.
func (s *Session) OwnNodeIsDown(ctx context.Context) string {
	id := s.Config.Capital
	if s.isOutsider(ctx) {
		return fmt.Sprintf("%s is not a member of the cluster, so it cannot make moves. "+
			"The members must first run %s. Then start its node with %s",
			s.nameOf(id), advice.CommandOn("admit", id, append([]string{"--as", "ID"}, s.DataFlag()...)...), s.startCommand("up"))
	}
	cause := fmt.Sprintf("%s's node is not responding at %s, and no other node can sign its moves", s.nameOf(id), s.Peers[0].API)
	return Sentences(cause, s.DownAdviceOnce(id))
}

// isOutsider reports whether another node says that the session's capital is not a member.
func (s *Session) isOutsider(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, LookUpTime)
	defer cancel()
	list, err := s.Reader.Capitals(ctx, node.Local)
	if p := (*api.Problem)(nil); errors.As(err, &p) {
		return p.Code == api.CodeUnknownClient || p.Code == api.CodeClientExpelled
	}
	isOwn := func(x api.CapitalView) bool { return x.ID == s.Config.Capital && !x.Expelled }
	return len(list.Capitals) > 0 && !slices.ContainsFunc(list.Capitals, isOwn)
}

func (s *Session) hasRemoteNodes() bool {
	return slices.ContainsFunc(s.Peers, func(p host.Peer) bool { return !host.IsLoopback(p.API) })
}
