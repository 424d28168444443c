package movecmd

import (
	"context"
	"net"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/report/wording"
)

// checkAddresses returns an error if a member has one of the addresses of a new capital. If the
// parameter apiAddress is not "", it also prints what to do about the addresses of expelled
// capitals, which the settings can still have.
func checkAddresses(ctx context.Context, e *console.Env, s *connect.Session, id, raftAddress, apiAddress string) error {
	list, err := s.Reader.Capitals(ctx, node.Linearizable)
	if err != nil {
		return err
	}
	charter := s.Charter
	if len(list.Capitals) == 0 { // the conference is being founded
		for _, id := range console.CapitalIDs(charter) {
			list.Capitals = append(list.Capitals, api.CapitalView{ID: id})
		}
	} else if charter, err = s.Reader.Charter(ctx, node.Linearizable); err != nil {
		return err
	}
	for _, x := range list.Capitals {
		known := host.Peer{API: strings.TrimPrefix(x.API, "https://")}
		if c := charter.Capital(x.ID); c != nil {
			known.Raft = c.Address
		}
		i := slices.IndexFunc(s.Config.Peers, func(p host.Peer) bool { return p.Capital == x.ID })
		if i >= 0 { // the settings are newer than the record
			known = s.Config.Peers[i]
		}
		if x.ID == id && x.Expelled && i >= 0 && apiAddress != "" && known.Raft != raftAddress {
			e.PrintErr("parley: the configuration still has %s's old address, %s.\n"+
				`Update "peers" in every node's config.json, then restart the nodes one at a time`,
				id, known.Raft)
		}
		for _, address := range []string{raftAddress, apiAddress} {
			switch {
			case x.ID == id || !sameAddress(address, known.Raft) && !sameAddress(address, known.API):
			case !x.Expelled:
				return console.Usagef("%s",
					wording.Clean("admit: "+address+" is already used by "+x.ID+". Give "+
						id+" a different address with --raft or --interface"))
			case apiAddress != "":
				e.PrintErr("parley: %s was used by %s, which has been expelled. "+
					"Stop that node and move its directory away before you start %s's node", address, x.ID, id)
			}
		}
	}
	return nil
}

// warnOfOtherAddress warns if --new-folder names an existing node, whose address overrides that of a flag.
func warnOfOtherAddress(e *console.Env, c *cli.Context, folder, flag string, kept host.Endpoint) {
	if given := c.String(flag); !sameAddress(given, kept.Address()) && given != kept.Listen {
		e.WarnIgnored(c, "because "+folder+" already has a node with the address "+kept.Address(), flag)
	}
}

// sameAddress reports whether two texts are the same host:port. It asks no name server.
func sameAddress(a, b string) bool {
	plain := func(address string) string {
		name, port, err := net.SplitHostPort(strings.ToLower(address))
		if ip := net.ParseIP(name); ip != nil {
			name = ip.String()
		} else if name == "localhost" {
			name = "127.0.0.1"
		}
		if err != nil {
			return ""
		}
		return net.JoinHostPort(name, strings.TrimLeft(port, "0"))
	}
	return plain(a) != "" && plain(a) == plain(b)
}
