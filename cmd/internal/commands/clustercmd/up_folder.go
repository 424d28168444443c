package clustercmd

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/host"
)

// folderForUp returns the folder of --data. A bare parley up resumes the cluster that a bare parley down stops.
func folderForUp(c *cli.Context) (string, error) {
	if c.String("data") != "" || c.NArg() > 0 || c.Bool("dev") || c.Bool("fresh") {
		return c.String("data"), nil
	}
	who, err := connect.TargetOrDefault(c)
	return who.Data, err
}

// conference opens the conference's folder, or creates it. If a scenario was given for an existing cluster,
// it returns that too.
func conference(ctx context.Context, e *console.Env, c *cli.Context) (*host.Conference, *inputs.Source, error) {
	folder, err := folderForUp(c)
	if err != nil {
		return nil, nil, err
	}
	if err := host.CheckReadable(folder); err != nil {
		return nil, nil, err
	}
	if err := connect.RefuseIfPlayed(c, folder); err != nil {
		return nil, nil, err
	}
	s, err := sourceForUp(e, c)
	switch {
	case err != nil:
		return nil, nil, err
	case s == nil && folder == "":
		return nil, nil, console.Usagef("up: missing scenario or capital names.\n" +
			"Try \"parley up north south isle\", choose a scenario from \"parley scenarios\",\n" +
			"or restart an existing cluster with --data DIR")
	case s == nil && !host.IsConference(folder):
		return nil, nil, console.Usagef("up: no cluster found in %s.\n"+
			`To create one, specify capital names or a scenario (see "parley scenarios").`+"\n%s",
			folder, connect.LostClusterAdvice(folder))
	}
	if s != nil {
		if folder == "" && c.Bool("dev") {
			if folder, err = os.MkdirTemp("", "parley-"+s.ID+"-*"); err != nil {
				return nil, nil, err
			}
		}
		folder = cmp.Or(folder, filepath.Join(console.DataHome, s.ID))
		if c.Bool("fresh") {
			if err := launch.CheckSource(s); err != nil {
				return nil, nil, err
			}
			if err := retire(ctx, e, folder); err != nil {
				return nil, nil, err
			}
		}
		if !host.IsConference(folder) {
			places, err := host.Loopback(console.CapitalIDs(&s.Charter))
			if err != nil {
				return nil, nil, err
			}
			made, _, err := launch.Found(s, folder, places, c.Bool("chaos"))
			if err != nil {
				return nil, nil, err
			}
			inputs.NoteFormat(e, s)
			launch.WarnOfPrivateDrafts(e, s)
			_ = notes.Begin(folder) // if this fails, parley record --keep says so
			return made, nil, made.AllowFaults()
		}
	}
	conference, err := openToStart(folder, c.Bool("dev"))
	if err == nil {
		connect.WarnOfUnreadable(c, conference.Configs, conference.Unreadable)
	}
	err = connect.WithLostClusterAdvice(connect.WithRepairAdvice(err, folder), folder)
	if err == nil && c.NArg() > 1 {
		err = launch.CheckResume(conference, s, c.IsSet)
		s = nil // the cluster keeps its own scenario
	}
	if err == nil && s != nil {
		s = launch.ReadingFor(conference, s)
		_, err = launch.UnderCharter(conference, s)
	}
	if err == nil {
		err = conference.CheckFounding()
	}
	if err != nil {
		return nil, nil, err
	}
	for _, config := range conference.Configs {
		if _, err := os.Stat(config.DataFolder()); c.Bool("dev") && err == nil {
			return nil, nil, console.Usagef("up: cannot use --dev, because %s already has a record on disk.\n"+
				"Leave out --dev, add --fresh, or choose a new directory with --data", folder)
		}
		if c.Bool("chaos") && (!config.Chaos || config.KeepsTime) {
			return nil, nil, console.Usagef("up: --chaos applies only to new clusters, and %s already contains one.\n"+
				"Add --fresh, or choose a new directory with --data", folder)
		}
	}
	return conference, s, nil
}

// openToStart accepts unreadable settings only if the cluster has been created, because that needs all nodes.
func openToStart(folder string, dev bool) (*host.Conference, error) {
	conference, err := host.OpenReadable(folder)
	if err == nil && (dev || !slices.ContainsFunc(conference.Configs, (*host.Config).WasFounded)) {
		return host.OpenConference(folder)
	}
	return conference, err
}
