package movecmd

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/report"
)

// removalWaitsFor returns the voters that the leader does not reach, if the others are no quorum without
// an expelled one. The leader then keeps that node in Raft.
func removalWaitsFor(n *host.Network, expelled string) []string {
	remaining := console.Those(n.Voters, func(id string) bool { return id != expelled })
	missing := console.Those(remaining, func(id string) bool { return slices.Contains(n.Down, id) || n.Broken(n.Leader, id) })
	if isRemoved := len(remaining) == len(n.Voters); isRemoved || len(remaining)-len(missing) > len(remaining)/2 {
		return nil
	}
	return missing
}

func removalText(expelled string, missing []string) string {
	if len(missing) == 0 {
		return ""
	}
	const told = "WARNING: %s's node will keep receiving new moves until the others have a quorum without it. " +
		`Down or unreachable: %s. See "parley status".`
	return report.Clean(fmt.Sprintf(told, expelled, console.And(missing))) + "\n"
}
