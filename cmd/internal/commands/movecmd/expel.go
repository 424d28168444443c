package movecmd

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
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

// agreeAgainText gives the command that carries a proposal which has had enough support since an expulsion.
// If the user's own capital supports the proposal, the command acts for that capital.
func agreeAgainText(o terms.MotionView, own string) string {
	const told = "Enough capitals have now agreed to %s %s, but this has not taken effect yet.\n" +
		"One of those capitals (%s) must agree again, for example:\n  parley %[1]s %[2]s --as %[4]s"
	as := o.By[0]
	if slices.Contains(o.By, own) {
		as = own
	}
	return report.Clean(fmt.Sprintf(told, o.Verb, o.Capital, strings.Join(o.By, ", "), as)) + "\n"
}
