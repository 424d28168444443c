package host

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
)

// members is the one list from which Status, Network and Logs count. The record says who is a
// member, and Raft's configuration says who votes. The two differ for a while: an admitted capital
// votes only when it has the record, and an expelled one until the leader has removed its node.
type members struct {
	machines []Machine       // of the members, and of all other capitals that answer
	peers    map[string]Peer // their addresses, by id
	voters   []string        // ids; nil if neither a configuration nor a record says it
	expelled []string        // ids, also of those that do not answer
	inRecord bool            // a record was read, and it has a charter
}

// members asks all capitals for their status, and the best informed of them for the record's list.
func (c *Client) members(ctx context.Context) *members { return c.membersWithin(ctx, noLimit) }

// membersWithin is like members. Once a node has answered, it waits at most for "patience" for another one.
func (c *Client) membersWithin(ctx context.Context, patience time.Duration) *members {
	machines := c.machinesWithin(ctx, c.Peers, statusTime, patience)
	var informed []Peer
	for _, x := range bestInformed(machines) {
		informed = append(informed, c.Peers[slices.IndexFunc(c.Peers, func(p Peer) bool { return p.Capital == x.ID })])
	}
	limited, cancel := context.WithTimeout(ctx, statusTime)
	defer cancel()
	list, _ := c.Interfaces(informed...).Capitals(limited, node.Local) // without a record, the settings are all that is known
	return c.membersBy(ctx, machines, list.Capitals, patience)
}

// membersBy joins the status of the machines and the capitals of a record. It asks the capitals that
// were admitted after the settings were written.
func (c *Client) membersBy(ctx context.Context, machines []Machine, record []api.CapitalView, patience time.Duration) *members {
	m := &members{machines: machines, peers: map[string]Peer{}, inRecord: len(record) > 0}
	for _, p := range c.Peers {
		m.peers[p.Capital] = p
	}
	c.releaseAddresses(record)
	for _, v := range record {
		if v.Expelled {
			m.expelled = append(m.expelled, v.ID)
		} else if m.machine(v.ID) == nil {
			m.machines = append(m.machines, c.askNewcomer(ctx, &v, m.peers, patience))
		}
	}
	m.voters = votersOf(m.machines, record)
	for i := range m.machines {
		m.machines[i].Votes = slices.Contains(m.voters, m.machines[i].ID)
	}
	for _, v := range record {
		x := m.machine(v.ID)
		if x == nil {
			continue
		}
		if x.Name, x.Role = v.Name, v.Role; v.Expelled && x.Answered() {
			x.State = Expelled
		}
	}
	m.machines = slices.DeleteFunc(m.machines, func(x Machine) bool {
		isMember := slices.ContainsFunc(record, func(v api.CapitalView) bool { return v.ID == x.ID && !v.Expelled })
		return m.inRecord && x.State == Down && !isMember && !x.Votes
	})
	return m
}

func (m *members) machine(id string) *Machine {
	if i := slices.IndexFunc(m.machines, func(x Machine) bool { return x.ID == id }); i >= 0 {
		return &m.machines[i]
	}
	return nil
}

// counts reports whether a machine matters to the conference. That of an expelled capital does only
// while it votes.
func (m *members) counts(x *Machine) bool { return !m.isExpelled(x) || x.Votes }

func (m *members) isExpelled(x *Machine) bool {
	return x.State == Expelled || slices.Contains(m.expelled, x.ID)
}

// Sources returns the nodes to read from if the user names none: those of the members, beginning with the ones
// that answer and have a record. If there is no such node, it returns all of Peers, also the expelled ones.
// A node that does not respond gets only a share of the time until ctx ends, so that the caller can still read.
func (c *Client) Sources(ctx context.Context) []Peer {
	patience := noLimit
	if end, isLimited := ctx.Deadline(); isLimited {
		patience = time.Until(end) / 4
	}
	m := c.membersWithin(ctx, patience)
	var ready, others []Peer
	for _, x := range m.machines {
		p, hasAddress := m.peers[x.ID]
		switch {
		case !hasAddress, m.isExpelled(&x):
		case x.Sequence > 0:
			ready = append(ready, p)
		default:
			others = append(others, p)
		}
	}
	if len(ready) == 0 {
		return c.Peers
	}
	return append(ready, others...)
}

// readable returns the machines that have answered, the best informed first. It leaves out the expelled ones
// if a member has a record.
func (m *members) readable() []Machine {
	answered := bestInformed(m.machines)
	isExpelled := func(x Machine) bool { return m.isExpelled(&x) }
	if slices.ContainsFunc(answered, func(x Machine) bool { return !isExpelled(x) && x.Sequence > 0 }) {
		return slices.DeleteFunc(answered, isExpelled)
	}
	return answered
}

// bestInformed returns the machines that have answered: first the latest leader, and then by how far
// their records and logs have come.
func bestInformed(machines []Machine) []Machine {
	leadsIn := func(x *Machine) uint64 {
		if x.leads {
			return x.RaftTerm
		}
		return 0
	}
	answered := slices.DeleteFunc(slices.Clone(machines), func(x Machine) bool { return !x.Answered() })
	slices.SortStableFunc(answered, func(a, b Machine) int {
		return cmp.Or(cmp.Compare(leadsIn(&b), leadsIn(&a)), cmp.Compare(b.Sequence, a.Sequence), cmp.Compare(b.LastIndex, a.LastIndex))
	})
	return answered
}

// votersOf returns the voters in the configuration of the best informed member. An expelled node may
// never have heard of its removal, so it is believed only while it leads. If no member has a
// configuration, the record says who should vote.
func votersOf(machines []Machine, record []api.CapitalView) (ids []string) {
	for _, x := range bestInformed(machines) {
		inRecord := slices.ContainsFunc(record, func(v api.CapitalView) bool { return v.ID == x.ID && v.Expelled })
		isExpelled := inRecord || x.State == Expelled
		if len(x.voters) > 0 && (!isExpelled || x.leads) {
			return x.voters
		}
	}
	for _, v := range record {
		if v.Votes && !v.Expelled {
			ids = append(ids, v.ID)
		}
	}
	return ids
}

// askNewcomer asks for the status of a capital that is not in the settings, and adds it to peers. If
// the capital's address is not known, the result has the state Unknown.
func (c *Client) askNewcomer(ctx context.Context, v *api.CapitalView, peers map[string]Peer, patience time.Duration) Machine {
	if v.API == "" {
		const why = "the node's API address is not known yet; start the node, or try again in a moment if it is already running"
		return Machine{ID: v.ID, State: Unknown, Why: why}
	}
	p, err := c.peerAt(v.ID, v.API)
	if err != nil {
		return Machine{ID: v.ID, State: Unknown, Why: err.Error()}
	}
	peers[v.ID] = p
	return c.machinesWithin(ctx, []Peer{p}, min(statusTime, patience), patience)[0]
}

// remember adds the newcomers among the members to Peers.
func (c *Client) remember(m *members) {
	for i := range m.machines {
		p, hasAddress := m.peers[m.machines[i].ID]
		if hasAddress && !slices.Contains(c.Peers, p) {
			c.Peers = append(c.Peers, p)
		}
	}
}
