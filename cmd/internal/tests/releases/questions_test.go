package releases

import (
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/host"
)

// offer is what a version gives to programs, as lines such as "command run --json". It may only grow.
type offer map[string]bool

func (o offer) add(format string, args ...any) { o[fmt.Sprintf(format, args...)] = true }

// answersOf asks a version what it offers, also for the scenario files of a release.
func answersOf(t *testing.T, v, release version) offer {
	u := newUser(t, v)
	o := maps.Clone(once("answers of "+v.program, func() offer {
		o := offer{}
		o.addCommands(u)
		o.addExports(u)
		o.addImports(u)
		o.addCluster(u)
		return o
	}))
	library := filepath.Join(release.source, "scenarios")
	o.addScenarios(u, library)
	o.addAnalyses(u, library)
	o.addAnswers(u, library)
	return o
}

// mainScenarios returns the files of talks and votes that match a pattern. Up to 0.20.0, these had no folders of their own.
func mainScenarios(t *testing.T, library, pattern string) (files []string) {
	t.Helper()
	for _, folder := range []string{".", "talks", "votes"} {
		found, err := filepath.Glob(filepath.Join(library, folder, pattern))
		check(t, err)
		files = append(files, found...)
	}
	return files
}

// addCommands adds all commands with their flags.
func (o offer) addCommands(u user) {
	test, err := filepath.Abs("testdata/packages_test.go.txt")
	check(u.t, err)
	others, err := filepath.Glob(filepath.Join(u.source, "cmd/parley/*_test.go"))
	check(u.t, err)
	files := map[string]string{filepath.Join(u.source, "cmd/parley/list_commands_test.go"): test}
	for _, file := range others {
		files[file] = "" // they only take time to compile
	}
	overlay, err := json.Marshal(map[string]any{"Replace": files})
	check(u.t, err)
	check(u.t, os.WriteFile(filepath.Join(u.folder, "overlay.json"), overlay, 0o600))
	out := u.inSource(u.t, "go", "test", "-vet=off", "-overlay", filepath.Join(u.folder, "overlay.json"), "-v", "./cmd/parley")
	for _, line := range regexp.MustCompile(`(?m)^command .*`).FindAllString(out, -1) {
		o[line] = true
	}
}

// addKeys adds the paths of all keys in a JSON value, such as "plans[].id".
func (o offer) addKeys(path string, v any) {
	switch v := v.(type) {
	case map[string]any:
		for key, inner := range v {
			o.add("key %s.%s", path, key)
			o.addKeys(path+"."+key, inner)
		}
	case []any:
		for _, item := range v {
			o.addKeys(path+"[]", item)
		}
	}
}

// addOutput adds the keys that a command prints, and returns the first JSON value.
func (o offer) addOutput(t *testing.T, command, printed string) any {
	t.Helper()
	values := decode(t, printed)
	for _, v := range values {
		o.addKeys(command+" ", v)
	}
	return append(values, nil)[0]
}

// addScenarios plays all scenario files of the release, and adds what comes of them.
func (o offer) addScenarios(u user, folder string) {
	check(u.t, fs.WalkDir(os.DirFS(folder), ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".yaml" || filepath.Base(name) == "answers.yaml" {
			return err
		}
		out, status := u.ask("run", filepath.Join(folder, name), "--json")
		if status == 2 { // a file with a mistake may become valid
			return nil
		}
		o.addRun(u.t, name, out, status)
		return nil
	}))
}

// addRun adds the keys and outcomes that `run --json` has printed for a scenario.
func (o offer) addRun(t *testing.T, name, out string, status int) {
	run, _ := o.addOutput(t, "run", out).(map[string]any)
	o.add("scenario %s has the status %d and the record_hash %v", name, status, run["record_hash"])
	plans, _ := run["plans"].([]any)
	for _, p := range plans {
		plan := p.(map[string]any)
		agreement, _ := plan["agreement"].(map[string]any)
		o.add("scenario %s: %s is %s, %v until %v", name, plan["id"], plan["outcome"], agreement["status"], agreement["until"])
	}
}

// addAnalyses adds the keys of the other commands that need no cluster.
func (o offer) addAnalyses(u user, library string) {
	for _, command := range []string{
		"why moscow-red-line.yaml", "why ceasefires/gaza-phases-2025.yaml", "analyze class/the-strait-exercise.yaml", "analyze eu-council-vote.yaml",
		"analyze security-council-vote.yaml", "check one-month-truce.yaml", "sweep moscow-red-line.yaml --direct --runs 50 --vary kyiv.needs=on,off",
		"run one-month-truce.yaml --replays 2", "run one-month-truce.yaml --no-machines", "scenarios", "lesson", "version",
	} {
		args := append(strings.Fields(command), "--json")
		if strings.HasSuffix(args[1], ".yaml") {
			args[1] = append(mainScenarios(u.t, library, args[1]), args[1])[0] // an early release may lack the file
		}
		out, status := u.ask(args...)
		o.add("parley %s --json has the status %d", command, status)
		o.addOutput(u.t, args[0], out)
	}
}

// addAnswers adds whether `analyze` finds that a text can pass, and the first way to one, if the
// version gives these answers.
func (o offer) addAnswers(u user, library string) {
	files := mainScenarios(u.t, library, "*.yaml")
	objected, err := filepath.Abs("testdata/objected.yaml")
	check(u.t, err)
	for _, file := range append(files, objected) {
		out, status := u.ask("analyze", file, "--samples", "100", "--json")
		if status != 0 {
			continue
		}
		var answer struct {
			Prospects []struct {
				Plan    string
				CanPass bool `json:"can_pass"`
				Ways    []struct{ Text json.RawMessage }
			}
		}
		check(u.t, json.Unmarshal([]byte(out), &answer))
		for _, p := range answer.Prospects {
			o.add("analyze %s: can_pass of %s is %t", filepath.Base(file), p.Plan, p.CanPass)
			if len(p.Ways) > 0 {
				o.add("analyze %s: the first way for %s leads to %v", filepath.Base(file), p.Plan, decode(u.t, string(p.Ways[0].Text))[0])
			}
		}
	}
}

// addExports adds which values the exports of a scenario name, if the version has exports.
func (o offer) addExports(u user) {
	scenario, err := filepath.Abs("testdata/fallback.yaml")
	check(u.t, err)
	for _, flags := range []string{"-o all.md", "-o all.csv", "--for south -o south.md", "--for south -o south.csv"} {
		args := strings.Fields(flags)
		if _, _, status := u.try(append([]string{"export", scenario}, args...)...); status != 0 {
			continue
		}
		written, err := os.ReadFile(filepath.Join(u.folder, args[len(args)-1]))
		check(u.t, err)
		for _, value := range regexp.MustCompile(`\b(never|moratorium)\b`).FindAll(written, -1) {
			o.add("export fallback.yaml %s names the value %s", flags, value)
		}
	}
}

// addImports adds whether a party's version has what an analyst's sheet says of another party, if the
// version reads such a sheet.
func (o offer) addImports(u user) {
	sheet, err := filepath.Abs("testdata/assumed.csv")
	check(u.t, err)
	if _, _, status := u.try("import", sheet, "-o", "assumed.yaml"); status != 0 {
		return
	}
	u.try("export", "assumed.yaml", "--for", "south", "-o", "assumed.md")
	if written, _ := os.ReadFile(filepath.Join(u.folder, "assumed.md")); strings.Contains(string(written), "single ticket") {
		o.add("import assumed.csv lets South's version name the position of North")
	}
}

// addCluster adds the keys of the commands for a cluster, and the routes and metrics of its API.
func (o offer) addCluster(u user) {
	in := u.up("talks", "talks.yaml")
	negotiate(in)
	for _, command := range []string{"say hello", "status", "plans", "plan truce", "record", "snapshot", "backup -o talks.backup"} {
		o.addOutput(u.t, strings.Fields(command)[0], in(command+" --json --as kyiv"))
	}
	delete(o, "key status .capitals[].why") // it is there only if a capital happens to answer late
	config, err := host.LoadConfig(filepath.Join(u.folder, "talks/kyiv/config.json"))
	check(u.t, err)
	client, err := config.Client()
	check(u.t, err)
	defer client.Close()
	get := func(path string) string {
		answer, err := client.HTTP.Get("https://" + config.API.Address() + path)
		check(u.t, err)
		defer func() { _ = answer.Body.Close() }()
		body, err := io.ReadAll(answer.Body)
		check(u.t, err)
		o.add("GET %s answers %d", path, answer.StatusCode)
		return string(body)
	}
	for _, path := range []string{"state", "capitals", "plans", "plans/truce", "pledges", "charter", "record", "health", "ready"} {
		o.addOutput(u.t, "/v1/"+path, get("/v1/"+path))
	}
	// A test of package api makes sure that this document has all routes and keys.
	var api struct {
		Paths      map[string]map[string]any
		Components struct {
			Schemas map[string]struct{ Properties map[string]any }
		}
	}
	check(u.t, json.Unmarshal([]byte(get("/v1/openapi.json")), &api))
	for path, methods := range api.Paths {
		for method := range methods {
			o.add("route %s %s", method, path)
		}
	}
	for name, schema := range api.Components.Schemas {
		for key := range schema.Properties {
			o.add("key of the API %s.%s", name, key)
		}
	}
	for _, metric := range regexp.MustCompile(`(?m)^# TYPE (parley_.*)`).FindAllStringSubmatch(get("/metrics"), -1) {
		o.add("metric %s", metric[1])
	}
	u.do("down --data talks")
	o.addOutput(u.t, "restore", u.do("restore talks.backup --data talks --force --json"))
}
