package releases

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// testStoredData lets a release write each kind of file, and opens it with the present program.
func testStoredData(t *testing.T, release, present version) {
	// kind runs a test with two users of one folder.
	kind := func(name string, test func(t *testing.T, old, now user)) {
		t.Run(name, func(t *testing.T) {
			old := newUser(t, release)
			test(t, old, user{present, t, old.folder})
		})
	}
	kind("data folders and backup", testConference)
	kind("data folders and backup with a replacement", testStoredReplacement)
	kind("data folders and backup with changed voters", testStoredVoters)
	kind("class", testClass)
	kind("puzzle progress", testPuzzles)
	kind("puzzle progress of several students", testSharedPuzzles)
	kind("trace", func(_ *testing.T, old, now user) {
		old.do("run talks.yaml --trace run.trace")
		now.do("view run.trace --html page.html --no-open")
	})
	kind("sweep", func(t *testing.T, old, now user) {
		summary := old.do("sweep talks.yaml --runs 10 --workers 1 --vary force=un,coalition --vary crashes=0.5/d --out sweep.jsonl --json")
		stored, err := os.ReadFile(filepath.Join(old.folder, "sweep.jsonl"))
		check(t, err)
		free := []string{"permutations"}
		if !strings.Contains(string(stored), `"faults_apart"`) { // up to 0.5.0, which computed these by other methods
			free = append(free, "depends_on", "technical_depends_on", "resolution",
				"least", "p10", "p25", "median", "p75", "p90", "most", "histogram")
		}
		same(t, summary, now.do("sweep merge sweep.jsonl --json"), free...)
	})
	kind("lesson progress", func(t *testing.T, old, now user) {
		old.do("lesson start 9 lesson")
		old.do("lesson hint lesson")
		old.do("lesson solution lesson")
		tool(t, filepath.Join(old.folder, "lesson"), "sh", "-c", "cp solution/* .")
		same(t, old.do("lesson check lesson --json"), now.do("lesson check lesson --json"), "checks", "points", "of", "results", "title")
	})
	kind("contexts", func(t *testing.T, old, now user) {
		old.do("context set kyiv --as kyiv --data talks")
		same(t, old.do("context list --json"), now.do("context list --json"))
	})
}

func testConference(t *testing.T, old, now user) {
	in := old.up("talks", "talks.yaml")
	negotiate(in)
	checkReopened(t, old, now, in)
}

// testStoredReplacement stores one replacement in a snapshot, and an open one in the log after it.
func testStoredReplacement(t *testing.T, old, now user) {
	if !strings.Contains(old.do("propose --help"), "--replaces") {
		t.Skip("this release cannot replace an agreement")
	}
	in := old.up("talks", "talks.yaml")
	in("propose truce --as kyiv")
	in("consent truce --as moscow")
	in("propose peace --replaces truce --set force=un --as kyiv")
	in("consent peace --as moscow")
	for _, id := range capitals {
		in("snapshot --as " + id)
	}
	in("propose treaty --replaces peace --set force=none --as moscow")
	if plans := in("plans --json"); !strings.Contains(plans, `"replaced_by"`) {
		t.Fatalf("the release has replaced no agreement:\n%s", plans)
	}
	checkReopened(t, old, now, in)
}

// testStoredVoters stores one change of the voters in a snapshot, and two in the log after it.
// Each of its three plans has other voters.
func testStoredVoters(t *testing.T, old, now user) {
	if !strings.Contains(old.do("expel --help"), "--change-voters") {
		t.Skip("this release cannot change the voters")
	}
	in := old.up("talks", "talks.yaml")
	in("propose truce --as kyiv")
	in("admit london --votes-like kyiv --as kyiv,moscow")
	in("propose watch --as kyiv")
	for _, id := range capitals {
		in("snapshot --as " + id)
	}
	in("admit oslo --votes-like kyiv --as kyiv,moscow,london")
	in("propose peace --set force=none --as kyiv")
	in("expel oslo --change-voters --as kyiv,moscow,london")
	for _, plan := range []string{"truce", "watch", "peace"} {
		in("consent " + plan + " --as moscow")
	}
	if plans := in("plans --json"); strings.Count(plans, `"outcome": "adopted"`) != 1 {
		t.Fatalf("only the plan from before the changes must be adopted:\n%s", plans)
	}
	checkReopened(t, old, now, in)
}

// checkReopened stops a release's cluster. Its folders and its backup must give the same record and plans today.
func checkReopened(t *testing.T, old, now user, in func(string, ...string) string) {
	record, plans := in("record --json"), in("plans --json")
	in("backup -o talks.backup")
	old.do("down --data talks")

	tool(t, old.folder, "sh", "-c", "cp -a talks restored && rm -r restored/*/data")
	now.do("restore talks.backup --data restored")
	for _, data := range []string{"talks", "restored"} {
		in := now.up(data)
		for _, id := range capitals {
			moves := strings.SplitAfter(in("record --json --at "+id), "\n") // the record has grown
			same(t, record, strings.Join(moves[:min(len(moves), strings.Count(record, "\n"))], ""), "reason", "reasons", "detail", "index", "raft_term")
			same(t, withSortedDrafts(t, plans), withSortedDrafts(t, in("plans --json --at "+id)), "because", "state")
			in("say again --as " + id)
		}
		now.do("down --data " + data)
	}
}

// same compares the JSON that a release printed with that of today: see differences.
func same(t *testing.T, was, is string, free ...string) {
	t.Helper()
	for _, d := range differences(decode(t, was), decode(t, is), "", free) {
		t.Error(d)
	}
}

// withSortedDrafts sorts the terms of each plan's draft. Their order has no meaning, and 0.13.0 listed amended terms last.
func withSortedDrafts(t *testing.T, plansJSON string) string {
	var plans []map[string]any
	check(t, json.Unmarshal([]byte(plansJSON), &plans))
	termOf := func(setting any) string { return setting.(map[string]any)["term"].(string) }
	for _, plan := range plans {
		draft, _ := plan["draft"].(map[string]any)
		settings, _ := draft["terms"].([]any)
		slices.SortFunc(settings, func(a, b any) int { return strings.Compare(termOf(a), termOf(b)) })
	}
	sorted, err := json.Marshal(plans)
	check(t, err)
	return string(sorted)
}
