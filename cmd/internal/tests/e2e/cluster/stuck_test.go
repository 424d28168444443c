//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// must runs a script, in which $1 is the cluster's directory, and returns its output.
func (p *pasteShell) must(status int, script string) string {
	p.t.Helper()
	got, output := p.sh(script, "./"+p.folder)
	if got != status {
		p.t.Fatalf("%s: exit status %d, want %d: %s", script, got, status, output)
	}
	return output
}

// printed returns the commands in an output that have one of some verbs.
func printed(output string, verbs ...string) []string {
	return slices.DeleteFunc(harness.PrintedCommands(output), func(command string) bool {
		return !slices.Contains(verbs, strings.Fields(command)[1]) || strings.Contains(command, "--help")
	})
}

func TestStuckCopiesNameARestoreThatWorks(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	const copyAll = `parley down && cp -Rp "$1" copy && rm -r "$1" && mv copy "$1"`
	const soleVoter = `parley down && rm -r "$1" &&
		printf 'format: 2\ncapitals: {north: {}, south: {voter: false}, isle: {voter: false}}\n' >s.yaml &&
		parley up s.yaml --detach && parley down && cp -Rp "$1/north/data" old && parley up --detach && `
	const say = `parley say kept --as north && parley record --at south && `
	for name, script := range map[string]string{
		"an empty node":        say + copyAll + ` && rm -r "$1/isle/data"`,
		"a sole voter is late": soleVoter + say + `parley down && rm -r "$1/north/data" && cp -Rp old "$1/north/data"`,
	} {
		t.Run(name, func(t *testing.T) {
			p := newPasteShell(t, "environment")
			p.must(0, script)
			status, failure := p.sh(`parley up --detach`)
			if log, _ := os.ReadFile(filepath.Join(p.dir, p.folder, "north", "node.log")); !strings.Contains(string(log), "is a copy") {
				t.Skip("this file system gives files no stable identity")
			}
			steps := printed(failure, "down", "restore", "up")
			if status != 3 || len(steps) != 3 {
				t.Fatalf("up has the exit status %d, and names the steps %q: %s", status, steps, failure)
			}
			p.must(0, `parley restart`)
			harness.WaitUntil(t, "status to name the same steps", func() bool {
				return slices.Equal(printed(p.must(0, `parley status`), "down", "restore", "up"), steps)
			})
			p.must(0, strings.Join(steps, " && ")+" --detach")
			harness.WantText(t, p.must(0, `parley say after --as north && parley record`), "kept", "after")
		})
	}
}

func TestARestoreDoesNotReviveAReplacedKey(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	p := newPasteShell(t, "environment")
	p.must(0, `parley backup -o old.backup && cp "$1/north/signing.key" old.key && parley rotate key --as north && parley down`)
	p.must(2, `echo no backup | parley restore - --force`)
	p.must(0, `parley restore - --force <old.backup`)
	p.must(0, `parley leader --wait `+harness.Timeout.String()+` & parley up --detach && wait $!`)
	p.must(0, `parley say new --as north && parley crash north && cp old.key "$1/north/signing.key" && parley restart`)
	if status, output := p.sh(`parley say old --as north`); status == 0 {
		t.Errorf("the replaced key signs moves again: %s", output)
	}
	if record := p.must(0, `parley record`); strings.Count(record, "changes its signing key") != 1 {
		t.Errorf("want one change of the key: %s", record)
	}
}

func TestTheCureForAnExpulsionWorks(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for verb, rule := range map[string]string{"expel": "unanimous", "admit": "{yes: 3}"} {
		t.Run(verb, func(t *testing.T) {
			p := newPasteShell(t, "environment")
			p.must(0, `printf 'format: 2\ncapitals: [north, south, isle]\nprocedures: {signing: {stages: [{rule: `+rule+`}]}}\n' >s.yaml`)
			p.must(0, `parley down && rm -r "$1" && parley up s.yaml --detach`)
			p.must(0, `parley expel isle --as north,south`)
			cure := printed(p.must(0, `parley propose aid --set trucks=5 --as north`), verb)
			for _, command := range []string{"parley plan aid", "parley status", "parley status --verbose"} {
				if output := p.must(0, command); len(cure) != 1 || !slices.Equal(printed(output, verb), cure) {
					t.Fatalf("propose names %q, but %s prints: %s", cure, command, output)
				}
			}
			p.must(0, cure[0])
			output := p.must(0, `parley propose food --set trucks=6 --as all && parley status`)
			if !strings.Contains(output, "ADOPTED") || len(printed(output, verb)) > 0 {
				t.Errorf("the cure has not worked: %s", output)
			}
		})
	}
}
