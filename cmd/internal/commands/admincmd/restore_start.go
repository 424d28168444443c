package admincmd

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/sim/report/wording"
)

// warnIfCannotStart says what would keep a cluster from starting with a restored record.
func warnIfCannotStart(e *console.Env, c *cli.Context, b *record.Backup, configs []*host.Config, without []string) {
	if len(configs) == 0 || configs[0].Conference != b.Info.Conference {
		return
	}
	for _, config := range configs {
		keys, err := identity.Open(config.IdentityFolder(), nil)
		if err == nil {
			err = keys.Check()
		}
		if err != nil {
			e.PrintErr("parley: warning: %s's node cannot start after this restore: %v", config.Capital, err)
		}
	}
	who, _ := connect.TargetOf(c) // the settings were read from there
	conference, err := host.OpenConference(who.Data)
	if err != nil { // this is one node's directory, and the others are restored on their own machines
		return
	}
	votes := func(id string) bool { return b.State.Charter().Capital(id).VotesInRaft() }
	absent := console.Those(absentMembers(b, conference.Configs, without), votes)
	if len(absent) > 0 {
		e.PrintErr("parley: warning: the cluster cannot start after this restore. It would wait for all voting nodes, "+
			"and these have no directory in %s: %s.", who.Data, wording.Clean(console.And(absent)))
	}
	lost := console.Those(absentMembers(b, conference.Configs, nil), votes)
	if len(lost) == len(console.Those(memberIDs(b), votes)) {
		e.PrintErr("%s.", stepsToNewCluster(e, c.Args().First(), who.Data))
	} else if len(absent) > 0 {
		e.PrintErr("Restore those nodes where they are or, if they are lost, use --without %s.\n"+
			"A lost directory may need no restore: %s rebuilds it, or prints the steps.",
			wording.Clean(child.Quote(strings.Join(slices.Concat(without, absent), ","))),
			advice.CommandOn("up", "", append(advice.Flag("data", who.Data), "--detach")...))
	}
}
