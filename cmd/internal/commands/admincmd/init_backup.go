package admincmd

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/keep"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// initFromBackup creates the directories into which a backup can be restored: those of the founders,
// and of the members that were admitted later.
func initFromBackup(e *console.Env, c *cli.Context, file, folder string) error {
	b, err := inputs.ReadBackup(e, file)
	if err != nil {
		return console.Usagef("init: %s: %v", file, err)
	}
	if len(b.Entries()) == 0 {
		return console.Usagef("init: %s is empty; use another backup", file)
	}
	founding := b.Entries()[0].Move.Charter
	if founding == nil {
		return console.Usagef("init: the record in %s does not begin with an initial configuration; use another backup", file)
	}
	admitted := slices.DeleteFunc(b.State.Members(), func(x terms.Capital) bool { return founding.Capital(x.ID) != nil })
	expelled := console.Those(console.CapitalIDs(b.State.Charter()), b.State.IsExpelled)
	places, err := readHosts(c.String("hosts"), b.State.Charter(), expelled...)
	if err != nil {
		return err
	}
	unplaced := console.Those(expelled, func(id string) bool { return places[id].Raft.Listen == "" })
	placeholders, err := host.Loopback(unplaced) // a new cluster needs an address for each founder
	if err != nil {
		return err
	}
	maps.Copy(places, placeholders)
	scenario, _ := keep.Public(&model.Scenario{Charter: *founding})
	made, err := host.CreateConference(folder, founding, []byte(scenario), places, c.Bool("chaos"))
	if err == nil {
		made, err = addAdmitted(made, admitted, places)
	}
	if err == nil {
		made, err = prepareForRestore(made, unplaced)
	}
	if err == nil && c.String("hosts") == "" { // as in a cluster from parley up
		err = made.AllowFaults()
	}
	if err != nil {
		return err
	}
	getPlans := "add --from SCENARIO when you propose one"
	if c.String("hosts") == "" {
		getPlans = "start the cluster with " + advice.CommandOn("up", "SCENARIO", advice.Flag("data", folder)...)
	}
	return e.Print("Created %s with directories for %s\n\n%s\n"+
		"They have no record yet, and their signing keys are new.\nCopy each member's old signing.key to its directory, and then run:\n  %s\n\n"+
		"A backup does not contain a scenario's unproposed plans. To get them back after\n"+
		"the restore, %s.\n",
		folder, text.Count(len(made.Configs), "capital"), directoryTable(made, folder),
		advice.LineOn("restore", file, advice.Flag("data", folder)...), getPlans)
}

// prepareForRestore keeps the nodes of new directories from creating an empty cluster.
// It removes the directories and addresses of the unplaced capitals.
func prepareForRestore(made *host.Conference, unplaced []string) (*host.Conference, error) {
	for _, config := range made.Configs {
		var err error
		if slices.Contains(unplaced, config.Capital) {
			err = os.RemoveAll(config.Folder())
		} else {
			config.Peers = slices.DeleteFunc(config.Peers, func(p host.Peer) bool { return slices.Contains(unplaced, p.Capital) })
			err = cmp.Or(config.WriteFounded(), config.Save(config.Folder()))
		}
		if err != nil {
			return nil, err
		}
	}
	return host.OpenConference(made.Folder)
}

// addAdmitted adds directories to a new cluster. All nodes get the new addresses, because the record has the old ones.
func addAdmitted(made *host.Conference, admitted []terms.Capital, places map[string]host.Location) (*host.Conference, error) {
	authority, err := identity.LoadAuthority(filepath.Join(made.Folder, "ca"))
	if err != nil {
		return nil, err
	}
	for _, config := range made.Configs {
		for _, x := range admitted {
			at := places[x.ID]
			config.Peers = append(config.Peers, host.Peer{Capital: x.ID, Raft: at.Raft.Address(), API: at.API.Address()})
		}
		if err := config.Save(config.Folder()); err != nil {
			return nil, err
		}
	}
	for _, x := range admitted {
		name := x.ID
		for exists(filepath.Join(made.Folder, name)) { // such as "ca"
			name = "_" + name
		}
		if err := made.Configs[0].InitCapital(filepath.Join(made.Folder, name), x.ID, places[x.ID], authority); err != nil {
			return nil, err
		}
	}
	return host.OpenConference(made.Folder)
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// stepsToNewCluster says how to restore a source although the cluster's directory is lost.
func stepsToNewCluster(e *console.Env, source, folder string) string {
	for lost, i := filepath.Clean(folder), 2; !isEmpty(folder); i++ { // what is left there can be the only copy of a key
		folder = fmt.Sprintf("%s-%d", lost, i)
	}
	from, who := "SCENARIO", ""
	if source == "-" { // the steps read it twice, so they need a file
		from, source = "BACKUP", "BACKUP"
	} else if inputs.IsBackup(source) {
		from = source
		if b, err := inputs.ReadBackup(e, source); err == nil { // otherwise the first step reports the error
			who = wording.Clean(console.And(memberIDs(b)))
		}
	}
	data := advice.Flag("data", folder)
	return fmt.Sprintf("To restore into new directories:\n"+
		"1. Create them: %s\n"+
		"2. Copy the old signing.key of %s to each one's new directory.\n"+
		"3. Restore the record: %s\n"+
		"4. Start the nodes: %s\n"+
		"If signing keys are lost too, add --force in step 3. The record and the agreed\n"+
		"terms can then be read, but a capital without its key cannot make moves.\n"+
		"Step 3 says whether the others can expel and readmit it",
		advice.LineOn("init", from, "-o", advice.File(folder)), cmp.Or(who, "the capitals"),
		advice.LineOn("restore", source, data...), advice.LineOn("up", "", append(data, "--detach")...))
}

func isEmpty(folder string) bool {
	files, _ := os.ReadDir(folder)
	return len(files) == 0
}

func memberIDs(b *record.Backup) []string {
	return console.NamesOf(b.State.Members(), func(x terms.Capital) string { return x.ID })
}
