package reports

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/trace"
)

// Each folder in testdata/releases has files that this release wrote. No flag rewrites them.
// `make releases` does the same with new files, and with those that have keys.
func TestFilesOfTheReleasesOpen(t *testing.T) {
	t.Parallel()
	// Only under edition 1 does the truce last as long as the one duration in its text.
	for release, lasts := range map[string]terms.Duration{"e324b4c0": 15000 * terms.Day, "e3f340bc": 0} {
		t.Run(release, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS("testdata/releases/"+release)); err != nil {
				t.Fatal(err)
			}
			open := func(name string) *bytes.Reader {
				b, err := os.ReadFile(filepath.Join(dir, name))
				if err != nil {
					t.Fatal(err)
				}
				return bytes.NewReader(b)
			}
			checkTruce := func(in string, p terms.PlanView) {
				a := p.Agreement
				if a == nil || a.Status != terms.InForce || max(0, a.Until.Sub(a.Since)) != lasts || len(a.Violations) != 1 || a.Violations[0].By != "moscow" {
					t.Errorf("the truce in the %s is %+v, want it in force for %s, with a violation by Moscow", in, a, lasts)
				}
			}
			backup, err := record.ReadBackup(open("talks.backup"))
			if err != nil {
				t.Fatal(err)
			}
			truce, _ := backup.State.Plan("truce")
			checkTruce("backup", truce)
			runs, err := trace.Read("run.trace", open("run.trace"))
			if err != nil {
				t.Fatal(err)
			}
			checkTruce("trace", runs[0].Report.Plans[0])
			if got, want := runs[0].Scenario.Charter.Rules(), backup.State.Charter().Rules(); got != want {
				t.Errorf("the trace is shown under edition %d, want %d", got, want)
			}
			for want, args := range map[string][]string{
				"page.html":   {"view", filepath.Join(dir, "run.trace"), "--html", filepath.Join(dir, "page.html"), "--no-open"},
				`"played": 5`: {"sweep", "merge", filepath.Join(dir, "sweep.jsonl"), "--json"},
				`"hints": 1`:  {"lesson", "check", filepath.Join(dir, "lesson"), "--json"},
			} {
				var out bytes.Buffer
				status := commands.Run(t.Context(), append([]string{"parley"}, args...), nil, &out, &out)
				if status != 0 || !strings.Contains(out.String(), want) {
					t.Errorf("parley %s: exit status %d, want 0 and %s in:\n%s", args[0], status, want, &out)
				}
			}
		})
	}
}

func TestVouchingBackupOfAReleaseProvesItsConsents(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	status := commands.Run(t.Context(), []string{"parley", "verify", "testdata/releases/b59976a7/talks.backup",
		"--json"}, nil, &out, &out)
	var result struct {
		Agreed []struct {
			SignedBy []string `json:"signed_by"`
		}
	}
	if err := json.Unmarshal(out.Bytes(), &result); err != nil || status != 0 || len(result.Agreed) != 1 {
		t.Fatalf("exit status %d, want 0 and one agreement: %s", status, &out)
	}
	if got := result.Agreed[0].SignedBy; !slices.Equal(got, []string{"kyiv", "moscow"}) {
		t.Errorf("signed by %q, want Kyiv and Moscow", got)
	}
}
