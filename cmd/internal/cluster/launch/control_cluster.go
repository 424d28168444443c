package launch

import (
	"context"
	"os"
	"reflect"
	"slices"
	"sync"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// controlledCluster is the cluster for which a control link was made. The link is valid for no other.
type controlledCluster struct {
	folder  string
	info    os.FileInfo    // of the folder; a copy has the same keys and history
	charter *terms.Charter // with the founders' keys

	mu        sync.Mutex // protects the fields below
	members   []string   // the last known ones
	histories []string   // the first known ones; several only if the cluster was forked already
}

// CanControl returns why the cluster in a folder cannot be controlled from a page, or nil.
func CanControl(ctx context.Context, folder string) error {
	_, err := openControlled(ctx, folder)
	return err
}

func openControlled(ctx context.Context, folder string) (*controlledCluster, error) {
	if folder == "" {
		return nil, console.Usagef("the controls need the whole cluster's directory; specify it with --data DIR")
	}
	conference, err := host.OpenConference(folder)
	if err != nil {
		return nil, err
	}
	info, err := os.Stat(folder)
	if err != nil {
		return nil, err
	}
	_ = os.SameFile(info, info) // Windows reads a file's identity only at the first comparison
	k := &controlledCluster{folder: folder, info: info, charter: conference.Charter}
	k.members = console.CapitalIDs(conference.Charter)
	return k, k.check(ctx)
}

// check returns an error unless the folder still holds all of the same cluster, and that can be controlled.
func (k *controlledCluster) check(ctx context.Context) error {
	conference, err := k.reopen()
	if err != nil {
		return err
	}
	if err := checkLocal(conference); err != nil { // before any node is contacted
		return err
	}
	members, histories, err := observe(ctx, conference)
	if err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.histories == nil {
		k.histories = histories
	}
	if slices.ContainsFunc(histories, func(id string) bool { return !slices.Contains(k.histories, id) }) {
		return k.replaced("has been restored")
	}
	if members != nil {
		k.members = members
	}
	present := console.NamesOf(conference.Configs, func(x *host.Config) string { return x.Capital })
	missing := console.Those(k.members, func(id string) bool { return !slices.Contains(present, id) })
	if len(missing) > 0 {
		return console.Usagef("the controls need every member's data directory, but %s has none for %s; use a terminal",
			k.folder, console.And(missing))
	}
	return nil
}

// reopen reads the folder again, and returns an error if it now holds another cluster.
func (k *controlledCluster) reopen() (*host.Conference, error) {
	if info, err := os.Stat(k.folder); err != nil || !os.SameFile(info, k.info) {
		return nil, k.replaced("has been moved, deleted or replaced")
	}
	conference, err := host.OpenConference(k.folder)
	if err != nil {
		return nil, err
	}
	if !reflect.DeepEqual(conference.Charter, k.charter) {
		return nil, k.replaced("has been replaced")
	}
	return conference, conference.CheckFounding()
}

func (k *controlledCluster) replaced(how string) error {
	return console.Usagef("the cluster in %s %s since this link was made. For a new link, run: %s",
		k.folder, how, newLinkCommand("view", k.folder))
}

// checkLocal returns an error unless all nodes are on loopback and allow faults, and no scenario is being played.
func checkLocal(conference *host.Conference) error {
	if connect.MarkOfPlay(conference.Folder).Page != "" {
		return console.Usagef(`this cluster is run by "parley play"; enter moves and faults at its prompt`)
	}
	const needs = `the controls need a local cluster that allows faults, such as one from "parley up", but `
	for _, config := range conference.Configs {
		if !config.Chaos {
			return console.Usagef(needs+"%s's node does not allow faults", config.Capital)
		}
		addresses := []string{config.API.Listen, config.API.Advertise, config.Raft.Listen, config.Raft.Advertise}
		for _, p := range config.Peers {
			addresses = append(addresses, p.API, p.Raft)
		}
		for _, address := range addresses {
			if address != "" && !host.IsLoopback(address) {
				return console.Usagef(needs+"%s's node uses %s, which is not a loopback address", config.Capital, address)
			}
		}
	}
	return nil
}

// observe returns the members in the longest record, or nil if no node responds, and the nodes' history ids.
// It needs no quorum, because the controls must be able to repair a cluster that has none.
func observe(ctx context.Context, conference *host.Conference) (members, histories []string, err error) {
	client, err := conference.Client()
	if err != nil {
		return nil, nil, err
	}
	defer client.Close()
	for _, x := range conference.Configs {
		if slices.ContainsFunc(client.Peers, func(p host.Peer) bool { return p.Capital == x.Capital }) {
			continue
		}
		_, _ = client.AddPeer(x.Capital, "https://"+x.API.Address()) // admitted later; it may have an expelled one's port
	}
	peers := client.Peers
	machines := client.Machines(ctx, peers)
	for _, x := range machines {
		if x.History != "" {
			histories = append(histories, x.History)
		}
	}
	if histories == nil {
		return nil, connect.StoredHistories(conference.Configs), nil
	}
	ahead := connect.Furthest(machines).ID
	i := slices.IndexFunc(peers, func(p host.Peer) bool { return p.Capital == ahead })
	ctx, cancel := context.WithTimeout(ctx, connect.LookUpTime)
	defer cancel()
	list, _ := client.Interfaces(peers[i]).Capitals(ctx, node.Local) // the node may just have crashed
	for _, x := range list.Capitals {
		if !x.Expelled {
			members = append(members, x.ID)
		}
	}
	return members, histories, nil
}
