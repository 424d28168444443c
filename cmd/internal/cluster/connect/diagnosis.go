package connect

import (
	"cmp"
	"context"
	"net"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// condition is why some of a cluster's nodes are not responding.
type condition int

const (
	nodesDown       condition = iota // they have no process on this machine
	nodesFrozen                      // they have a process
	stopped                          // no node is running, and not because of injected crashes
	minorityMissing                  // their directories are missing, but the other nodes can form a quorum
	quorumMissing                    // too many directories are missing for a quorum
)

// diagnosis is the condition to repair first, and the capitals that are in it.
type diagnosis struct {
	condition condition
	capitals  []string
	loss      *loss // only with quorumMissing
}

// diagnoseNodes finds out why some nodes are not responding. All commands take their next step from it.
func (s *Session) diagnoseNodes(down []string) diagnosis {
	missing := s.MissingDirectories()
	if len(missing) > 0 {
		l := s.findLoss(missing)
		if l.blocksStart() {
			return diagnosis{quorumMissing, missing, l}
		}
	}
	frozen := console.Those(down, s.hasProcess)
	lost := console.Those(missing, func(id string) bool { return slices.Contains(down, id) })
	allCrashed := !slices.ContainsFunc(s.Configs, func(x *host.Config) bool { return !x.Crashed() })
	switch {
	case !allCrashed && s.isStopped():
		return diagnosis{condition: stopped}
	case s.isStopped(): // no node can say who the members are now
		return diagnosis{condition: nodesDown}
	case len(frozen) > 0:
		return diagnosis{condition: nodesFrozen, capitals: frozen}
	case len(lost) > 0:
		return diagnosis{condition: minorityMissing, capitals: lost}
	}
	return diagnosis{condition: nodesDown, capitals: down}
}

func (s *Session) hasProcess(id string) bool { return PIDOf(s.Configs, id) != 0 }

// isIdle reports whether a node belongs on this machine and is not running. Its lock is not enough to tell,
// because it can run from another directory, or inside "parley up --dev".
func (s *Session) isIdle(p host.Peer) bool {
	if !host.IsLoopback(p.API) || s.hasProcess(p.Capital) {
		return false
	}
	conn, err := net.DialTimeout("tcp", p.API, LookUpTime)
	if err == nil {
		_ = conn.Close() // nothing was sent
	}
	return err != nil
}

func (s *Session) idleNodes() (ids []string) {
	for _, p := range s.Peers {
		if s.isIdle(p) {
			ids = append(ids, p.Capital)
		}
	}
	return ids
}

// isStopped reports whether the cluster is local, and none of its nodes is running.
func (s *Session) isStopped() bool {
	return s.Given != "" && !slices.ContainsFunc(s.Peers, func(p host.Peer) bool { return !s.isIdle(p) })
}

// MissingDirectories lists the idle capitals that have no directory in the cluster's directory.
func (s *Session) MissingDirectories() []string {
	conference, err := host.OpenConference(s.Folder)
	if s.Folder == "" || err != nil {
		return nil
	}
	missing := console.Those(conference.Missing(), func(id string) bool { return slices.Contains(s.idleNodes(), id) })
	for _, x := range s.membersWithAddresses() {
		address, isPeer := s.Config.RaftAddress(x.ID) // the record can have an older address
		isChecked := isPeer && conference.Charter.Capital(x.ID) != nil
		if !isChecked && s.configOf(x.ID) == nil && s.isIdle(host.Peer{Capital: x.ID, API: cmp.Or(address, x.Address)}) {
			missing = append(missing, x.ID)
		}
	}
	return console.Those(missing, func(id string) bool { return host.CheckReadable(filepath.Join(s.Folder, id)) == nil })
}

// membersWithAddresses returns the members and their Raft addresses. The settings lack those that were admitted later.
func (s *Session) membersWithAddresses() []terms.Capital {
	if s.isStopped() {
		return storedMembers(s.Configs)
	}
	ctx, cancel := context.WithTimeout(context.Background(), diagnosisTime)
	defer cancel()
	_, reader := s.FurthestNode(ctx)
	charter, err := reader.Charter(ctx, node.Local)
	if err != nil || charter == nil {
		return nil
	}
	list, _ := reader.Capitals(ctx, node.Local) // after an error, nobody is known to be a member
	members := MembersOf(list)
	return slices.DeleteFunc(charter.Capitals, func(x terms.Capital) bool { return !slices.Contains(members, x.ID) })
}

// lacksDirectory reports whether a capital is a member whose directory is missing. It is for a session that is not connected.
func lacksDirectory(folder, id string) bool {
	conference, err := host.OpenConference(folder)
	if err != nil {
		return false
	}
	s, err := SessionOf(conference)
	if err != nil {
		return false
	}
	defer s.Close()
	return slices.Contains(s.MissingDirectories(), id)
}

// lacksQuorumWithout reports whether the other nodes are known to be too few for a quorum.
func (s *Session) lacksQuorumWithout(absent []string) bool {
	if len(absent) == 0 {
		return false
	}
	voters := s.voters()
	return len(voters) > 0 && !host.HasQuorumWithout(voters, absent)
}

// voters returns the voting nodes, or nil if they are not known.
func (s *Session) voters() []string {
	if s.isStopped() {
		return storedVoters(s.Configs)
	}
	ctx, cancel := context.WithTimeout(context.Background(), diagnosisTime)
	defer cancel()
	if n := s.Network(ctx); len(n.Running) > 0 {
		return n.Voters
	}
	return nil
}

// SessionOf returns a session with the nodes in a cluster's directory. Its advice always has --data.
// The caller closes it.
func SessionOf(c *host.Conference) (*Session, error) {
	client, err := c.Client()
	if err != nil {
		return nil, err
	}
	s := &Session{Client: client, Config: host.FirstWithKeys(c.Configs), Configs: c.Configs, Folder: c.Folder, Given: c.Folder}
	s.choice.Cluster = advice.Flag("data", c.Folder)
	s.addAdmittedPeers()
	return s, nil
}

// WhyCannotStart says why "parley up" could not give the cluster a quorum or heal its links, and what to do.
// It returns "" if no such reason is known.
func (s *Session) WhyCannotStart(ctx context.Context) string {
	var frozen []string
	started := slices.DeleteFunc(slices.Clone(s.Peers), func(p host.Peer) bool { return !s.hasProcess(p.Capital) })
	for _, x := range s.Machines(ctx, started) {
		if x.Hangs {
			frozen = append(frozen, x.ID)
		}
	}
	if len(frozen) > 0 {
		if n := s.Network(ctx); n.Simulated() || s.ImpairedText(n) != "" {
			return "The links cannot be healed yet. " + s.DownAdvice(frozen...)
		}
	}
	missing := s.MissingDirectories()
	why := s.whyLossBlocksStart(missing)
	if why != "" || len(frozen) == 0 {
		return why
	}
	absent := slices.Concat(missing, frozen)
	if !s.lacksQuorumWithout(absent) {
		return ""
	}
	return s.DownAdvice(absent...)
}
