package releases

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestInstallFromAnAddress runs the commands of docs/engineers/go.md, with the last commit of this checkout as the
// repository. Other modules come from the module cache, so nothing is fetched from a network.
func TestInstallFromAnAddress(t *testing.T) {
	if os.Getenv("PARLEY_RELEASES") == "" || !depth.IsFull() {
		t.Skip("NOT RUN: go install and go get from a git address (make releases, at full depth)")
	}
	checkout, err := filepath.Abs("../../../..")
	check(t, err)
	page, err := os.ReadFile(filepath.Join(checkout, "docs/engineers/go.md"))
	check(t, err)
	block := func(language string) string {
		_, rest, _ := strings.Cut(string(page), "```"+language+"\n")
		text, _, _ := strings.Cut(rest, "```")
		return text
	}
	home := t.TempDir()
	repository := filepath.Join(home, "parley.git")
	tool(t, home, "git", "init", "--quiet", "--bare", "--initial-branch", "main", repository)
	tool(t, checkout, "git", "push", "--quiet", repository, "HEAD:refs/heads/main")
	commit := tool(t, checkout, "git", "rev-parse", "HEAD")[:8]

	cache := strings.TrimSpace(tool(t, checkout, "go", "env", "GOMODCACHE"))
	for name, value := range map[string]string{
		"ADDRESS": "file://" + repository, "GIT_CONFIG_GLOBAL": filepath.Join(home, "gitconfig"), "GOBIN": home,
		"GOMODCACHE": filepath.Join(home, "modules"), "GOPROXY": "file://" + cache + "/cache/download", "GOSUMDB": "off",
		"GOFLAGS": os.Getenv("GOFLAGS") + " -modcacherw -trimpath " + unoptimised,
	} {
		t.Setenv(name, value)
	}
	mine := filepath.Join(home, "mine")
	check(t, os.Mkdir(mine, 0o700))
	check(t, os.WriteFile(filepath.Join(mine, "main.go"), []byte(block("go")), 0o600))
	if out := tool(t, mine, "sh", "-ec", block("sh")); out != "truce adopted\n" {
		t.Errorf("the program of the page printed %q", out)
	}
	if _, err := os.Stat(os.Getenv("GIT_CONFIG_GLOBAL")); err == nil {
		t.Error("the commands of the page have changed the global settings of git")
	}
	if out := tool(t, home, filepath.Join(home, "parley"), "version"); !strings.Contains(out, "+"+commit+" ") {
		t.Errorf("the installed program prints %q, want the commit %s in it", out, commit)
	}
}
