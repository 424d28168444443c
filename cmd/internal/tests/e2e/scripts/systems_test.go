//go:build unix

package scripts

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/webpage"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// A snap sees only the folders in the user's home that are not hidden.
func TestPageForASnapBrowser(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("NOT RUN: snaps exist only on Linux")
	}
	t.Parallel()
	home := t.TempDir()
	pages := filepath.Join(home, webpage.PagesFolder)
	old, own, lastMonth := filepath.Join(pages, "parley-truce-1.html"), filepath.Join(pages, "mine.html"), time.Now().AddDate(0, -1, 0)
	if err := errors.Join(os.WriteFile(filepath.Join(home, "xdg-open"), []byte("#!/bin/sh\necho \"$1\" >\"$HOME/opened\"\n"), 0o700), os.Mkdir(pages, 0o700),
		os.WriteFile(old, nil, 0o600), os.Chtimes(old, lastMonth, lastMonth), os.WriteFile(own, nil, 0o600), os.Chtimes(own, lastMonth, lastMonth)); err != nil {
		t.Fatal(err)
	}
	cmd := harness.ParleyCommand(t, ".", "view", "../testdata/truce.yaml")
	cmd.Env = append(os.Environ(), "HOME="+home, "DISPLAY=:none", "PATH="+home)
	harness.StartCommand(t, cmd).WaitForExit(0)
	opened, err := os.ReadFile(filepath.Join(home, "opened"))
	if err != nil || !strings.HasPrefix(string(opened), webpage.FileURL(pages)+"/parley-truce-") {
		t.Errorf("the browser got %q (error: %v), want a page in %s", opened, err, pages)
	}
	if harness.IsFile(old) || !harness.IsFile(own) {
		t.Errorf("an old page exists: %t; the user's own file exists: %t. Want only the second", harness.IsFile(old), harness.IsFile(own))
	}
}

// Git for Windows converts line ends by default, unless the project says otherwise.
func TestGitKeepsLineEnds(t *testing.T) {
	out, err := exec.Command("git", "check-attr", "text", "--", "../../../web/htmlfile/frame.html", "../testdata/truce.yaml").Output()
	if err != nil {
		t.Skipf("NOT RUN: no git, or no clone: %v", err)
	}
	if strings.Count(string(out), ": text: unset") != 2 {
		t.Errorf("git may convert line ends:\n%s", out)
	}
}
