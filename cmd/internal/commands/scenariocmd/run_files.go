package scenariocmd

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report"
)

// IsFolder reports whether an argument of parley run names a folder. The id of a scenario of the
// library never does, since the data folder of a cluster often has the same name.
func IsFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir() && name != "-" && !slices.Contains(scenarios.All(), name)
}

// scenariosIn returns the scenario files directly in a folder, by name, and its folders. It leaves
// out hidden ones, which belong to editors and other tools.
func scenariosIn(folder string) (files, folders []string, err error) {
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		path := filepath.Join(folder, entry.Name())
		switch {
		case strings.HasPrefix(entry.Name(), "."):
		case entry.IsDir():
			folders = append(folders, path)
		case console.IsYAML(path):
			files = append(files, path)
		}
	}
	return files, folders, err
}

// expandFolders replaces each folder among the names by its scenario files.
func expandFolders(e *console.Env, names []string) (all []string, err error) {
	for _, name := range names {
		if !IsFolder(name) {
			all = append(all, name)
			continue
		}
		files, folders, err := scenariosIn(name)
		if err != nil {
			return nil, console.Usagef("run: cannot read directory: %v", err)
		}
		for _, inner := range folders {
			skipped, _, _ := scenariosIn(inner) // only for this hint
			if len(skipped) > 0 && !slices.ContainsFunc(names, func(n string) bool { return filepath.Clean(n) == inner }) {
				e.PrintErr(`parley: skipping subdirectory "%s"; add it as an argument to run its files`, inner)
			}
		}
		if len(files) == 0 {
			return nil, console.Usagef(`run: no .yaml or .yml files in directory "%s"`, name)
		}
		all = append(all, files...)
	}
	return all, nil
}

// junitOfError writes the file of --junit when nothing was played, so that a build server shows why,
// and not the report of an earlier run.
func junitOfError(e *console.Env, name string, why error) error {
	unplayed := []report.Unplayed{{Name: "parley run", Err: why}}
	if wrong := (*inputs.Unusable)(nil); errors.As(why, &wrong) {
		unplayed = wrong.Files
	}
	return e.WriteFile(name, func(w io.Writer) error { return report.JUnitOfUnplayed(w, unplayed) })
}
