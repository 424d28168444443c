package cluster

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestClusterUsageErrors(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	for line, want := range map[string]string{
		"consent truce --as lodnon --data DIR":                            `did you mean "london"`,
		"consent truce --data DIR":                                        "no capital selected (available: kyiv, london, moscow).\nUse --as ID, PARLEY_AS or",
		"expel london --data DIR":                                         "no capital selected",
		"rotate key --data DIR":                                           "no capital selected",
		"rotate certificate --data DIR":                                   "no capital selected",
		"consent truce --as oslo --data DIR":                              "(available: kyiv, london, moscow)",
		"consent --as kyiv --data DIR":                                    "missing plan",
		"consent truce":                                                   "no cluster found",
		"consent truce --as kyiv --data /nonexistent":                     `directory "/nonexistent" does not exist`,
		"amend truce --as kyiv --data DIR":                                "--set TERM=VALUE",
		"amend truce --as kyiv --data DIR --set forec=un":                 `did you mean "force"`,
		"amend truce --as kyiv --data DIR --set force=nu":                 "force must be one of none, un, coalition",
		"consent truce --as kyiv --data DIR --if {consented:[x],to:y}":    "if.consented",
		"propose nothing --as kyiv --data DIR":                            "unknown plan",
		"propose truec --as kyiv --data DIR":                              `did you mean "truce"`,
		"extend truce --as kyiv --data DIR --for 30":                      "has no unit",
		"consent truce --as kyiv --data DIR --wait 0s":                    "--wait: expected",
		"consent truce --as kyiv --data DIR --number 0":                   "--number: expected",
		"status --data DIR --at lodnon":                                   `did you mean "london"`,
		"consent truce --as moscow --data DIR --identity DIR/kyiv":        "contains kyiv's keys",
		"consent truce --as kyiv --data DIR --context x":                  "unknown context",
		"chair nobody --data DIR":                                         "not a member",
		"admit oslo --as kyiv --data DIR --role guard --key F":            "--role: invalid value",
		"rotate everything --as kyiv --data DIR":                          `expected "certificate", "key" or "authority"`,
		"report truce --as kyiv --data DIR --of force --against nowhere":  "unknown capital",
		"say --as kyiv --data DIR":                                        "missing text",
		"propose truce --as kyiv --data DIR --from /nonexistent/file.yml": "no file or built-in scenario",
	} {
		a := harness.RunInProcess(t, strings.Fields(strings.ReplaceAll(line, "DIR", m.Folder))...)
		if a.Status != 2 || !strings.Contains(a.Stderr, want) {
			t.Errorf("parley %s: exit status %d, want 2 and an error with %q; got:\n%s%s", line, a.Status, want, a.Out, a.Stderr)
		}
		if first, _, _ := strings.Cut(a.Stderr, "\n"); strings.Count(a.Stderr, first) > 1 {
			t.Errorf("parley %s repeats its error:\n%s", line, a.Stderr)
		}
	}
}

func TestContextsAndEnvironment(t *testing.T) {
	m := harness.StartCluster(t)
	m.Do(0, "context", "set", "ua", "--as", "kyiv")
	if a := harness.RunInProcess(t, "say", "From a context"); a.Status != 0 || !strings.Contains(a.Out, "Kyiv  says") {
		t.Errorf("parley say in the context ua: got %+v, want exit status 0 and a statement of Kyiv", a)
	}
	if a := harness.RunInProcess(t, "context", "set", "uk", "--as", "london", "--data", filepath.Join(m.Folder, "london")); a.Status != 0 {
		t.Errorf("parley context set uk: got %+v, want exit status 0", a)
	}
	if a := harness.RunInProcess(t, "context", "use", "uk"); a.Status != 0 || !strings.Contains(a.Out, "* uk") {
		t.Errorf("parley context use uk: got %+v, want exit status 0 and a line with \"* uk\"", a)
	}
	harness.WantText(t, harness.RunInProcess(t, "say", "From another").Out, "London says")
	harness.WantText(t, harness.RunInProcess(t, "say", "From a flag", "--context", "ua").Out, "Kyiv says")
	keys := filepath.Join(m.Folder, "london")
	harness.WantText(t, harness.RunInProcess(t, "say", "With the same keys", "--identity", keys).Out, "London says")
	harness.WantText(t, harness.RunInProcess(t, "say", "To a wrong address", "--api", "127.0.0.1:1").Out, "London's statement", "is not responding at 127.0.0.1:1")
	t.Setenv("PARLEY_DATA", m.Folder)
	t.Setenv("PARLEY_AS", "moscow")
	harness.WantText(t, harness.RunInProcess(t, "say", "From the environment").Out, "Moscow says")
	harness.WantText(t, harness.RunInProcess(t, "say", "From a flag", "--as", "kyiv").Out, "Kyiv says")
	if a := harness.RunInProcess(t, "context", "remove", "uk", "--json"); a.Status != 0 || strings.Contains(a.Out, "uk") {
		t.Errorf("parley context remove uk: got %+v, want exit status 0 and a list without uk", a)
	}
	if a := harness.RunInProcess(t, "context", "use", "nowhere"); a.Status != 2 {
		t.Errorf("parley context use nowhere: got %+v, want exit status 2", a)
	}
}
