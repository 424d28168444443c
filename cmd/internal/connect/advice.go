package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
)

// DownAdvice says what to do about capitals that do not answer. Pass their ids if they are known.
func (s *Session) DownAdvice(down ...string) string {
	const renew = `The certificate for %s has expired. To renew it, run "parley rotate certificate --as %s"`
	var advice []string
	for _, id := range down {
		if s.HasExpired(id) {
			advice = append(advice, fmt.Sprintf(renew, id, child.Quote(id)))
		}
	}
	if len(advice) == 0 || len(advice) < len(down) {
		advice = append(advice, s.nextStep(slices.DeleteFunc(slices.Clone(down), s.HasExpired)))
	}
	return strings.Join(advice, ". ")
}

// DownText names the nodes that are not responding, and says what to do. It is "" if all respond,
// unless a blocked election needs a restore.
func (s *Session) DownText(n *host.Network) string {
	switch {
	case len(n.Running) == 0: // then nobody has said who the members are
		return s.DownAdvice(n.Down...) + ".\n"
	case len(n.Down) > 0:
		return "Down: " + console.And(n.Down) + ". " + s.DownAdvice(n.Down...) + ".\n" + s.RestoreText(n)
	}
	return s.RestoreText(n)
}

// RestoreText says how to end a blocked election after the loss of disks. A restore can lose moves, so the text
// is "" while healing the links may be enough.
func (s *Session) RestoreText(n *host.Network) string {
	b := n.BlockedElection
	lost := console.Those(n.Voters, func(id string) bool { return n.Hindrance(id) == host.LacksRecord })
	if len(lost) < len(n.Voters) && !host.HasQuorumWithout(n.Voters, lost) {
		b = &host.BlockedElection{Lost: lost}
	}
	if b == nil || b.BrokenLinks || len(b.Down)+len(b.Lost) == 0 {
		return ""
	}
	when := "To continue with the other nodes' record"
	if len(b.Down) == 1 {
		when = "If " + b.Down[0] + "'s disk is lost"
	} else if len(b.Down) > 1 {
		when = "If the disks of " + console.And(b.Down) + " are all lost"
	}
	without := child.Quote(strings.Join(slices.Concat(b.Down, b.Lost), ","))
	if s.Folder == "" || s.hasRemoteNodes() {
		return fmt.Sprintf("%s, stop all nodes, and restore them with --without %s; see \"parley restore --help\".\n",
			when, without)
	}
	return fmt.Sprintf(`%s, run "parley down --data %s", then "parley restore %[2]s --data %[2]s --without %[3]s", `+
		`and then "parley up --data %[2]s".`+"\n", when, child.Quote(s.Folder), without)
}

// MissingAdvice says what to do about capitals that have no directory in the cluster's directory.
func (s *Session) MissingAdvice(ids ...string) string {
	missing := s.missingDirectories()
	if slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(missing, id) }) {
		return s.DownAdvice(missing...)
	}
	return `Move the directory there, or manage that node where it is, with "parley node"`
}

// HasExpired reports whether a capital has a folder here, with a certificate that has expired.
func (s *Session) HasExpired(id string) bool {
	i := slices.IndexFunc(s.Configs, func(x *host.Config) bool { return x.Capital == id })
	if i < 0 {
		return false
	}
	keys, err := identity.Load(s.Configs[i].IdentityFolder())
	return err == nil && time.Now().After(keys.Certificate.NotAfter)
}

// NoCluster returns the error for a directory that does not exist or, if folder is "", for finding no cluster.
func NoCluster(folder string) error {
	if folder == "" {
		return console.Usagef("no cluster found. To start one, run \"parley up north south isle\".\n" +
			`To select an existing one, use --data DIR, PARLEY_DATA, "parley context", or --api and --identity`)
	}
	return console.Usagef("directory \"%s\" does not exist.\n"+
		`To start a cluster there, run "parley up north south isle --data %s"`, folder, child.Quote(folder))
}

// nextStep words the diagnosis of nodes that are not responding.
func (s *Session) nextStep(down []string) string {
	if s.IsPlayed() {
		return `To start the nodes that are down, type "restart" at the "parley play" prompt`
	}
	d := s.diagnoseNodes(down)
	names := cmp.Or(console.And(d.capitals), "the nodes that are down")
	switch d.condition {
	case stopped:
		return "The cluster is stopped. To start it, run " + s.startCommand("up")
	case nodesFrozen:
		return strings.Join(console.NamesOf(d.capitals, s.frozenAdvice), ". ")
	case minorityMissing:
		return fmt.Sprintf("Directories missing from %s: %s. Copy them back, and run %s", s.Folder, names, s.startCommand("restart"))
	case quorumMissing:
		return fmt.Sprintf("Directories missing from %s: %s. The other nodes cannot form a quorum. "+
			"Copy the directories back, and run %s.\n"+
			`If you have no copy, first run "%s" and "%s"`,
			s.Folder, names, s.startCommand("up"), child.ShellLine("down", "--data", s.Folder),
			child.ShellLine("restore", s.Folder, "--data", s.Folder, "--without", strings.Join(d.capitals, ",")))
	}
	step := "To start " + names + ", run " + s.startCommand("restart")
	if s.hasRemoteNodes() {
		step += ". If they are already running, check this machine's network connection to them"
	}
	return step
}

func (s *Session) frozenAdvice(id string) string {
	return fmt.Sprintf(`Node %s is running but not responding. If this persists, run "%s", then %s`,
		id, console.KillCommand(PIDOf(s.Configs, id)), s.startCommand("restart"))
}

// startCommand quotes the command "up" or "restart" for this cluster, or the command that works in its place.
func (s *Session) startCommand(name string) string {
	if s.Folder == "" || s.hasRemoteNodes() {
		return `"parley up" or "parley node"`
	}
	if !s.Config.Chaos {
		name = "up"
	}
	return `"parley ` + name + DataFlag(s.Folder) + `"`
}

// OwnNodeIsDown says why the node of the session's capital accepts no connections, and what to do.
func (s *Session) OwnNodeIsDown(ctx context.Context) string {
	id := s.Config.Capital
	if s.isOutsider(ctx) {
		return fmt.Sprintf("%s is not a member of the cluster, so it cannot make moves. "+
			`The members must first run "parley admit %s --as ID". Then start its node with "parley up" or "parley node"`,
			s.nameOf(id), child.Quote(id))
	}
	return fmt.Sprintf("%s's node is not responding at %s, and no other node can sign its moves. %s",
		s.nameOf(id), s.Peers[0].API, s.DownAdvice(id))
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
