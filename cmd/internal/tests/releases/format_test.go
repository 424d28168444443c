package releases

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
)

// withFormatLines returns a release with a copy of its scenario files, in which each names the format that it had.
// It also checks what the present program does with those that lack the line.
func withFormatLines(t *testing.T, release, present version) version {
	if _, err := os.Stat(filepath.Join(release.source, "scenarios/model/origin.go")); err == nil {
		return release // from 0.21.0 on, a file without the line has format 2
	}
	library := os.DirFS(filepath.Join(release.source, "scenarios"))
	release.source = t.TempDir()
	copied := filepath.Join(release.source, "scenarios")
	check(t, os.CopyFS(copied, library))
	u := newUser(t, present)
	check(t, filepath.WalkDir(copied, func(file string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(file) != ".yaml" || filepath.Base(file) == "answers.yaml" {
			return err
		}
		written, err := os.ReadFile(file)
		check(t, err)
		if filepath.Base(file) == "one-month-truce.yaml" {
			written = withDecides(written)
		}
		earlier := edit.WithEarlierFormat(written)
		if !bytes.Equal(earlier, written) {
			checkWithoutFormat(u, filepath.Base(file), written)
		}
		return os.WriteFile(file, earlier, 0o600)
	}))
	return release
}

// withDecides takes the upgrade guide's step for the one stage of the releases' files that can pass before a capital
// under "no_objection_from" has voted. Without it the file is refused, and with it the result must be the old one.
func withDecides(written []byte) []byte {
	const stage = "rule: accepted, window: 20d"
	return bytes.Replace(written, []byte(stage+"}"), []byte(stage+", decides: when-won}"), 1)
}

// checkWithoutFormat checks that a file without the line ends as in format 2 and as it did, or is refused with the cure.
func checkWithoutFormat(u user, name string, written []byte) {
	file := filepath.Join(u.folder, name)
	play := func(text []byte) (ending string, status int) {
		check(u.t, os.WriteFile(file, text, 0o600))
		out, status := u.ask("run", file, "--json")
		if status == 2 {
			return "", status
		}
		plans, _ := decode(u.t, out)[0].(map[string]any)["plans"].([]any)
		for _, p := range plans {
			plan := p.(map[string]any)
			agreement, _ := plan["agreement"].(map[string]any)
			ending += fmt.Sprintln(plan["id"], plan["outcome"], plan["version"], agreement["status"], agreement["bound"])
		}
		return fmt.Sprint(ending, "status ", status), status
	}
	was, status := play(edit.WithEarlierFormat(written))
	if status == 2 {
		return
	}
	now, _ := play(edit.WithFormat(written, 2))
	is, status := play(written)
	if status != 2 {
		if is != was || is != now {
			u.t.Errorf("%s ends with\n%s\nbut it ended with\n%s\nand format 2 gives\n%s", name, is, was, now)
		}
	} else if _, errs, _ := u.try("check", file); !strings.Contains(errs, `add "format: 1"`) {
		u.t.Errorf("%s is refused without the cure:\n%s", name, errs)
	} else if was == now {
		u.t.Logf("%s is refused for a term, a pledge or an expectation:\n%s", name, errs)
	}
}
