// Package layers tests how the packages depend on each other. It imports none of them, so it is quick.
package layers

import (
	"bytes"
	"encoding/json"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// layers is the table of forbidden imports. Each cell has patterns, with spaces between them:
// "node/..." is node and all below it, "ours" is any package of Parley, "libraries" is any other
// outside the standard library, and "-" before a pattern takes packages out again.
var layers = []struct{ who, mustNotImport, why string }{
	{"node/...", "scenarios/... sim/... cmd/...", "a capital knows no scenarios"},
	{"scenarios/...", "node/... -node/terms -node/support/terse -node/support/textfile sim/... cmd/...", "a file says nothing of how it is played"},
	{"sim/...", "cmd/...", "the simulator knows no command line"},

	{"node/support/...", "ours -node/support/...", "general helpers know nothing of Parley"},
	{"node/terms", "ours libraries os log math/rand/... net io/fs runtime", "the rules are a pure state machine"},
	{"node/internal/hlog node/internal/peers node/storage node/identity node/internal/system node/internal/fault",
		"ours -node/support/advice -node/support/child -node/support/textfile -node/internal/system", "these know no moves"},
	{"node/disk", "ours -node/internal/hlog -node/storage -node/support/textfile -node/internal/system", "stores know no moves"},
	{"node/record node/internal/... -node/internal/peers -node/internal/hlog", "ours -node/terms -node/storage -node/internal/...", "applying moves is apart from agreeing on them"},
	{"node/wire", "node/terms node/record node/api node/host node/disk", "the port between capitals knows no moves"},
	{"node/api", "node/disk node/wire node/storage node/host node/identity", "the API does not know how a capital stores or sends"},
	{"node sim/... -sim/agent cmd/internal/teaching/... -cmd/internal/teaching/class/... " +
		"cmd/internal/web/... -cmd/internal/web/live cmd/site/wasm",
		"node/disk node/wire node/identity node/api node/host", "they run in the browser, which has no disk and no TLS"},

	{"scenarios/internal/message", "ours -node/terms", "these lie below the model"},
	{"ours -cmd/internal/tests/... -sim/simtest/...", "scenarios/internal/testutil sim/simtest/... cmd/internal/tests/...", "only tests use these"},
	{"scenarios/lazy scenarios/internal/spelling scenarios/internal/yamltree scenarios/exercises",
		"ours -node/terms -node/support/terse -node/support/textfile -scenarios/lazy", "they do not know what a scenario's keys mean"},
	{"sim/bubble sim/network sim/text cmd/internal/web/htmlfile sim/report/sheet sim/mediation/document sim/simtest/grown",
		"ours -node/support/terse -node/support/textfile -node/support/advice", "these know no scenarios"},
	{"sim/agent", "ours -node/support/child -node/support/textfile", "it does not know what a program says"},
	{"sim/check", "ours -node/terms", "it checks a run independently"},
	{"sim/policy sim/policy/bargain", "ours -node/terms -scenarios -scenarios/model -sim/policy", "a capital decides without nodes, and without the limits of others"},
	{"sim", "sim/report/... sim/analysis/... sim/explain/...", "playing is apart from reporting and analysis"},
	{"sim/internal/... sim/observe/... sim/policy/...", "sim sim/explain/... sim/report/... sim/analysis/... sim/mediation/...", "these lie below the runner"},
	{"node/... scenarios/... sim sim/explain/account sim/explain/replay " +
		"sim/policy/bargain sim/internal/turns sim/policy",
		"sim/mediation/...", "a reader of the core can skip the analyst's papers"},
	{"sim/report", "sim/analysis/...", "a report says what happened"},
	{"sim/explain/account", "ours -node/terms -scenarios -scenarios/model -sim -sim/explain/replay -sim/observe/outages " +
		"-sim/observe/keptout -sim/internal/quorum -sim/internal/deadline -sim/internal/veto -sim/internal/hold " +
		"-sim/report/meaning -node/support/terse",
		"every output words the account, so it words nothing"},
	{"sim/explain/contrast", "ours -node/terms -scenarios -scenarios/model -sim -sim/explain/account -sim/internal/deadline",
		"it compares two runs, and neither plays nor words them"},
	{"sim/internal/hold", "ours", "the rule that holds a step sees only plain values"},
	{"sim/observe/outages", "ours -node/terms -scenarios -scenarios/model -sim/network", "the ledger of faults knows no run"},
	{"sim/internal/quorum", "ours", "the rule for a quorum knows only nodes and links"},
	{"sim/explain/replay", "ours -node/terms -scenarios -scenarios/model -sim -sim/policy -sim/internal/winners",
		"it plays a change, and does not judge it"},
	{"sim/mediation/feasible", "ours -node/terms -scenarios -scenarios/model -sim -sim/policy", "the search words nothing"},
	{"sim/observe/raftsteps", "ours -sim/text", "it words facts, wherever they were observed"},
	{"sim/mediation/grid sim/mediation/workbook", "node/terms scenarios/... sim", "they read cells, and not what these mean"},
	{"sim/explain/... sim/mediation/... sim/report/...", "sim/analysis/...", "the analyses build on these"},
	{"cmd/internal/web/... cmd/internal/teaching/...", "cmd/internal/cli/... cmd/internal/cluster/...", "these know no command line"},
	{"cmd/internal/web/page cmd/internal/web/recap", "cmd/internal/web/editor/... cmd/internal/teaching/...", "showing a run needs no editor and no grader"},
	{"cmd/internal/web/editor/web cmd/internal/teaching/class/web", "ours -cmd/internal/web/htmlfile", "a page shows what the engine says"},

	{"ours -sim/bubble", "testing/synctest", "one package has virtual time"},
	{"ours", "github.com/xuri/excelize/...", "it is too large for the page and slows every start; only tests use it"},
	{"ours -cmd/internal/commands/... -cmd/internal/cli/console -cmd/internal/cli/inputs -cmd/internal/cli/cmdline -cmd/internal/cli/webpage " +
		"-cmd/internal/cluster/connect -cmd/internal/cluster/launch -cmd/internal/cli/typed -cmd/internal/packaging/manual",
		"github.com/urfave/cli/...", "only the command line reads flags"},
	{"ours -cmd/parley -cmd/internal/tests/e2e/harness -cmd/internal/packaging/manual " +
		"-cmd/internal/commands -cmd/internal/commands/playcmd -cmd/internal/commands/admincmd",
		"cmd/internal/commands/...", "what two groups of commands share lies below both"},
	{"cmd/internal/commands/playcmd", "cmd/internal/commands/... -cmd/internal/commands/movecmd -cmd/internal/commands/faultcmd",
		"the prompt adds only moves and faults"},
	{"cmd/internal/commands/admincmd", "cmd/internal/commands/... -cmd/internal/commands/movecmd",
		"only rotate needs another group, to make a move"},
	{"cmd/parley", "cmd/... -cmd/internal/commands", "main only calls the commands"},
	{"ours -cmd/internal/tests/browser", "github.com/chromedp/chromedp/...", "only tests need a browser"},
	{"ours -scenarios/internal/yamltree -scenarios/exercises", "go.yaml.in/yaml/...", "mistakes in YAML are worded in one place"},
	{"ours -node/disk", "github.com/hashicorp/raft-boltdb/... go.etcd.io/bbolt/...", "one package opens and checks the stores"},
	{"ours -cmd/internal/packaging/manual", "github.com/yuin/goldmark/...", "the program does not link the converter of the manual"},
	{"ours -cmd/site -cmd/dist", "cmd/internal/packaging/manual", "the program does not link the converter of the manual"},
	{"ours -cmd/internal/teaching/class", "github.com/piglig/go-qr/...", "only a class shows a QR code"},
}

// scenarioParts are the packages that read and change a scenario file. Each imports only later ones.
var scenarioParts = []string{
	"scenarios", "scenarios/edit", "scenarios/internal/parser", "scenarios/internal/lint", "scenarios/internal/syntax", "scenarios/model",
}

// belowCommands are the packages that groups of commands share. Each imports only later ones.
var belowCommands = []string{
	"cmd/internal/cluster/launch", "cmd/internal/cluster/connect", "cmd/internal/cli/webpage", "cmd/internal/cli/cmdline",
	"cmd/internal/cli/inputs", "cmd/internal/cli/typed", "cmd/internal/cli/console", "cmd/internal/packaging/build",
}

const module = "github.com/parley-sim/parley/"

// inCell reports whether a cell of layers names a package. The last pattern that fits decides.
func inCell(cell, path string) (found bool) {
	name, ours := strings.CutPrefix(path, module)
	host, _, _ := strings.Cut(name, "/")
	for _, word := range strings.Fields(cell) {
		pattern, without := strings.CutPrefix(word, "-")
		top, withBelow := strings.CutSuffix(pattern, "/...")
		switch {
		case pattern == "ours" && ours, pattern == "libraries" && strings.Contains(host, "."),
			name == top, withBelow && strings.HasPrefix(name, top+"/"):
			found = !without
		}
	}
	return found
}

// goList lists all packages of Parley.
func goList(t *testing.T, flags ...string) []byte {
	t.Helper()
	// go test keeps a result until a file or folder changes that the test itself has read.
	for _, top := range []string{"cmd", "node", "scenarios", "sim"} {
		err := filepath.WalkDir("../../../../"+top, func(_ string, _ fs.DirEntry, err error) error { return err })
		if err != nil {
			t.Fatal(err)
		}
	}
	out, err := exec.Command("go", slices.Concat([]string{"list"}, flags, []string{module + "..."})...).Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	return out
}

func TestImports(t *testing.T) {
	t.Parallel()
	out := goList(t, "-json=ImportPath,Imports")
	used := make([]bool, len(layers))
	for packages := json.NewDecoder(bytes.NewReader(out)); packages.More(); {
		var p struct {
			ImportPath string
			Imports    []string
		}
		if err := packages.Decode(&p); err != nil {
			t.Fatal(err)
		}
		var above []string
		for _, order := range [][]string{scenarioParts, belowCommands} {
			place := slices.Index(order, strings.TrimPrefix(p.ImportPath, module))
			above = append(above, order[:place+1]...)
		}
		for _, name := range above {
			if slices.Contains(p.Imports, module+name) {
				t.Errorf("%s must not import %s, which builds on it", p.ImportPath, name)
			}
		}
		for i, rule := range layers {
			if !inCell(rule.who, p.ImportPath) {
				continue
			}
			used[i] = true
			for _, imported := range p.Imports {
				if inCell(rule.mustNotImport, imported) {
					t.Errorf("%s must not import %s: %s", p.ImportPath, imported, rule.why)
				}
			}
		}
	}
	if i := slices.Index(used, false); i >= 0 {
		t.Errorf("there is no package %s", layers[i].who)
	}
}

func TestMainIsAlone(t *testing.T) {
	t.Parallel()
	out := goList(t, "-f", "{{.ImportPath}} {{.GoFiles}}")
	if !strings.Contains(string(out), module+"cmd/parley [main.go]\n") {
		t.Error("cmd/parley has source beside main.go: put a command into its group, below cmd/internal/commands")
	}
}

func TestTheScenariosFolderShowsScenarios(t *testing.T) {
	t.Parallel()
	out := goList(t, "-f", `{{if eq .Name "scenarios"}}{{join .GoFiles " "}}{{end}}`)
	if files := strings.Fields(string(out)); len(files) > 4 {
		t.Errorf("scenarios has the source files %q, want at most four: put new code into a package below it", files)
	}
}
