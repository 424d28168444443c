package main

import (
	"encoding/json"
	"os/exec"
	"slices"
	"strings"
	"testing"
)

// TestImports checks that each package of Parley imports only packages that it may import.
func TestImports(t *testing.T) {
	t.Parallel()
	const module = "github.com/parley-sim/parley/"
	out, err := exec.Command("go", "list", "-json=ImportPath,Imports,Standard", module+"...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	// For each package of Parley, the packages of Parley that it may import.
	allowed := map[string][]string{
		"node/terms":     nil,
		"node/hlog":      nil,
		"node/peers":     nil,
		"node/storage":   nil,
		"node/record":    {"node/internal/legacy", "node/storage", "node/terms"},
		"node":           {"node/hlog", "node/peers", "node/record", "node/storage", "node/terms"},
		"node/disk":      {"node/hlog", "node/storage"},
		"node/identity":  nil,
		"node/schedules": nil, // tests only
		"node/wire":      {"node", "node/hlog", "node/identity"},
		"node/api":       {"node", "node/hlog", "node/record", "node/terms"},
		"node/host": {"node", "node/api", "node/child", "node/disk", "node/hlog", "node/identity", "node/record", "node/storage", "node/terms",
			"node/wire"},
		"scenarios":   {"node/terms"},
		"sim/bubble":  nil,
		"sim/network": nil,
		"sim/policy":  {"node/terms", "scenarios"},
		"sim/check":   {"node/terms"},
		"sim": {"node", "node/storage", "node/terms", "scenarios", "sim/bubble", "sim/network",
			"sim/policy", "sim/check"},
		"sim/report":         {"node/terms", "scenarios", "sim", "sim/check", "sim/network", "sim/report/text"},
		"sim/analysis/power": {"node/terms", "scenarios", "sim/report", "sim/report/chart", "sim/report/text"},
		"sim/report/chart":   {"sim/report/text"},
		"sim/report/text":    nil,
		"sim/analysis/deals": {"node/terms", "scenarios", "sim/policy", "sim/report", "sim/report/chart", "sim/report/text"},
		"sim/analysis/why":   {"node/terms", "scenarios", "sim", "sim/policy", "sim/report", "sim/report/text"},
		"cmd/parley": {"node", "node/api", "node/disk", "node/host", "node/identity", "node/record", "node/terms", "node/wire", "scenarios", "sim", "sim/bubble",
			"sim/analysis/deals", "sim/analysis/power", "sim/analysis/why", "sim/report/chart",
			"sim/check", "sim/network", "sim/report", "sim/report/text"},
	}
	// The stored forms of the first release.
	allowed["node/internal/system"] = nil
	for _, name := range []string{"node/identity", "node/wire", "node/host"} {
		allowed[name] = append(allowed[name], "node/internal/system")
	}
	allowed["node/internal/fault"] = nil
	for _, name := range []string{"node", "node/api", "node/wire"} {
		allowed[name] = append(allowed[name], "node/internal/fault")
	}
	allowed["cmd/internal/notices"] = nil
	allowed["node/internal/legacy"] = []string{"node/terms"}
	allowed["cmd/internal/releases"] = nil // tests only
	// The exercises: their files, and the package that grades them.
	allowed["scenarios/lessons"] = nil
	allowed["sim/lesson"] = []string{"node/terms", "scenarios", "scenarios/lessons", "sim", "sim/analysis/deals", "sim/policy", "sim/report", "sim/report/chart",
		"sim/report/text"}
	// The programs that play a capital.
	allowed["sim/agent"] = []string{"node/child"}
	allowed["sim"] = append(allowed["sim"], "node/child", "sim/agent")
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "scenarios/lessons", "sim/lesson", "sim/agent")
	// The page that shows a run, and the trace from which it is made.
	allowed["sim/trace"] = []string{"node/terms", "scenarios", "sim", "sim/network"}
	allowed["sim/report/htmlfile"] = nil
	allowed["sim/report/page"] = []string{"node/terms", "scenarios", "sim", "sim/network", "sim/report", "sim/report/htmlfile", "sim/report/text", "sim/trace", "sim/workbench"}
	allowed["sim/report/page/browser"] = nil // for tests
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "sim/report/page", "sim/trace")
	// Sweeps: many runs of one scenario, and their summary.
	allowed["sim/analysis/sweep"] = []string{"node/terms", "scenarios", "sim", "sim/policy", "sim/report/chart", "sim/report/text"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "sim/analysis/sweep")
	// The import of domains from other negotiation tools.
	allowed["scenarios/domains"] = []string{"node/terms", "scenarios"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "scenarios/domains")
	// The program that builds the archives.
	allowed["cmd/dist"] = []string{"cmd/internal/notices"}
	// Child processes, pages for browsers, the benchmark, and the processes that play scenarios.
	allowed["node/child"] = nil
	allowed["sim/live"] = []string{"node", "node/api", "node/host", "node/terms", "sim/report/page"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "sim/live")
	allowed["node/bench"] = []string{"node", "node/disk", "node/host", "node/identity", "node/terms", "node/wire"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "node/bench")
	allowed["sim/worker"] = []string{"node/child", "scenarios", "sim", "sim/bubble", "sim/cluster", "sim/network", "sim/trace"}
	allowed["sim/cluster"] = []string{"node", "node/api", "node/child", "node/disk", "node/host", "node/storage", "node/terms", "sim", "sim/check", "sim/network"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "node/child", "sim/worker")
	// The workbench: the page of parley edit, and the engine that answers this page.
	allowed["sim/workbench"] = []string{"node/terms", "scenarios", "scenarios/lessons", "sim", "sim/analysis/deals", "sim/analysis/power", "sim/analysis/why", "sim/lesson", "sim/network",
		"sim/policy", "sim/report", "sim/report/chart", "sim/report/text", "sim/trace"}
	allowed["sim/workbench"] = append(allowed["sim/workbench"], "node/textfile", "sim/internal/document", "sim/internal/matrix", "sim/internal/positions", "sim/internal/sheet")
	allowed["sim/internal/document"] = nil
	allowed["sim/internal/matrix"] = []string{"node/terms", "scenarios", "sim/policy", "sim/report", "sim/report/text"}
	allowed["sim/internal/positions"] = []string{"node/terms", "node/textfile", "scenarios", "sim/internal/matrix", "sim/internal/sheet", "sim/policy", "sim/report", "sim/report/text"}
	allowed["sim/workbench/web"] = []string{"sim/report/htmlfile"}
	allowed["sim/live"] = append(allowed["sim/live"], "scenarios", "sim/workbench", "sim/workbench/web")
	allowed["cmd/site"] = []string{"cmd/internal/notices", "sim/workbench", "sim/workbench/web"}
	allowed["cmd/site/wasm"] = []string{"sim/bubble", "sim/report/page", "sim/workbench"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "sim/workbench", "sim/workbench/web")
	// A class: its server, and its pages.
	allowed["sim/class"] = []string{"node", "node/api", "node/disk", "node/storage", "node/terms", "scenarios", "sim", "sim/analysis/deals", "sim/class/web", "sim/live", "sim/network",
		"sim/policy", "sim/report", "sim/report/text", "sim/workbench"}
	allowed["sim/class/web"] = []string{"sim/report/htmlfile"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "sim/class")
	// A run with programs, as an ordinary scenario.
	allowed["cmd/internal/keep"] = []string{"node/terms", "scenarios", "sim", "sim/policy"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "cmd/internal/keep")
	// What the signatures of a record prove.
	allowed["cmd/internal/proof"] = []string{"node/record", "node/terms", "sim/report", "sim/report/text"}
	allowed["cmd/parley"] = append(allowed["cmd/parley"], "cmd/internal/proof")
	// Capitals that bargain.
	allowed["sim/internal/grown"] = nil
	allowed["sim/internal/bargain"] = []string{"node/terms", "scenarios", "sim/policy"}
	allowed["sim/report"] = append(allowed["sim/report"], "sim/policy")
	for _, name := range []string{"sim", "sim/report", "sim/class"} {
		allowed[name] = append(allowed[name], "sim/internal/bargain")
	}
	// Which programs can read a log entry.
	allowed["node/internal/format"] = []string{"node/internal/legacy", "node/terms"}
	for _, name := range []string{"node", "node/record", "node/wire", "node/host"} {
		allowed[name] = append(allowed[name], "node/internal/format")
	}
	// The one search for texts. It words nothing, and bargainers must not use it: it knows all limits.
	allowed["sim/internal/feasible"] = []string{"node/terms", "scenarios", "sim", "sim/policy"}
	allowed["sim/internal/matrix"] = append(allowed["sim/internal/matrix"], "sim/internal/feasible")
	for _, name := range []string{"sim/analysis/deals", "sim/analysis/why", "sim/workbench"} {
		allowed[name] = append(allowed[name], "sim", "sim/internal/feasible", "sim/internal/matrix")
	}
	// What is handed over, and the spreadsheets that come back.
	allowed["sim/internal/standing"] = []string{"node/terms", "scenarios", "sim", "sim/internal/matrix", "sim/policy", "sim/report", "sim/report/text"}
	allowed["sim/internal/briefing"] = append([]string{"sim/internal/document", "sim/internal/feasible", "sim/internal/positions", "sim/internal/standing"},
		allowed["sim/internal/standing"]...)
	allowed["sim/internal/grid"] = []string{"sim/report/text"}
	allowed["sim/internal/workbook"] = []string{"sim/internal/grid", "sim/report/text"}
	allowed["sim/internal/positions"] = append(allowed["sim/internal/positions"], "sim/internal/grid")
	allowed["sim/workbench"] = append(allowed["sim/workbench"], "sim/internal/briefing", "sim/internal/grid", "sim/internal/standing", "sim/internal/workbook")
	// Files as people type and save them.
	allowed["scenarios/internal/spelling"] = []string{"node/terms"}
	allowed["scenarios/internal/yamltree"], allowed["sim/internal/sheet"] = nil, nil
	allowed["scenarios"] = append(allowed["scenarios"], "scenarios/internal/spelling", "scenarios/internal/yamltree")
	for name := range allowed {
		if name != "node/terms" {
			allowed[name] = append(allowed[name], "node/textfile")
		}
		if strings.HasPrefix(name, "sim/") {
			allowed[name] = append(allowed[name], "sim/internal/sheet")
		}
	}
	allowed["node/textfile"] = nil
	// Libraries, and the only packages that may import them.
	restricted := map[string][]string{
		"testing/synctest":                    {"sim/bubble"},
		"github.com/xuri/excelize/v2":         {"sim/internal/workbook"}, // too large for the page, whose build leaves it out
		"github.com/urfave/cli/v2":            {"cmd/parley"},
		"github.com/chromedp/chromedp":        {"sim/report/page/browser"},
		"go.yaml.in/yaml/v4":                  {"scenarios/internal/yamltree", "scenarios/lessons"},
		"github.com/hashicorp/raft-boltdb/v2": {"node/disk"},
		"github.com/piglig/go-qr":             {"sim/class"},
		"go.etcd.io/bbolt":                    {"node/disk"},
	}
	checked := 0
	for dec := json.NewDecoder(strings.NewReader(string(out))); dec.More(); {
		var p struct {
			ImportPath string
			Imports    []string
		}
		if err := dec.Decode(&p); err != nil {
			t.Fatal(err)
		}
		name := strings.TrimPrefix(p.ImportPath, module)
		may, known := allowed[name]
		if !known {
			t.Errorf("this test does not know the package %s: add the package to the map \"allowed\", with the packages that it may import", name)
		}
		for _, imp := range p.Imports {
			checked++
			if ours, is := strings.CutPrefix(imp, module); is && !slices.Contains(may, ours) {
				t.Errorf("%s must not import %s", name, ours)
			}
			if name == "node/terms" && strings.Contains(strings.SplitN(imp, "/", 2)[0], ".") {
				t.Errorf("node/terms imports %s, but it may only import the standard library", imp)
			}
			for library, owners := range restricted {
				if (imp == library || strings.HasPrefix(imp, library+"/")) && !slices.Contains(owners, name) {
					t.Errorf("%s imports %s, but only %s may import it", name, imp, strings.Join(owners, ", "))
				}
			}
			for _, impure := range []string{"os", "log", "math/rand", "math/rand/v2", "net", "io/fs", "runtime"} {
				if name == "node/terms" && imp == impure {
					t.Errorf("node/terms imports %s, but it must not use I/O, clocks, random numbers, logs or the Go runtime", imp)
				}
			}
		}
	}
	if checked < 50 {
		t.Errorf("go list returned only %d imports, want at least 50", checked)
	}
}
