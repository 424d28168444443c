package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/parley-sim/parley/sim/report/page/browser"
)

// testRunner runs the tests, independent of the user's settings, and then ends the browser.
type testRunner struct{ m *testing.M }

func (t testRunner) Run() int {
	for _, name := range []string{"AS", "DATA", "API", "IDENTITY", "CONTEXT"} {
		_ = os.Unsetenv("PARLEY_" + name)
	}
	settings, err := os.MkdirTemp("", "parley-settings")
	if err != nil {
		panic(err)
	}
	defer func() { _ = os.RemoveAll(settings) }()
	_ = os.Setenv("XDG_CONFIG_HOME", settings)  // otherwise, the tests could use a context that the user has saved
	panics := filepath.Join(settings, "panics") // of handlers, also in the nodes that the tests start
	if err := errors.Join(os.Mkdir(panics, 0o700), os.Setenv("PARLEY_TEST_PANICS", panics)); err != nil {
		panic(err)
	}
	status := browser.Run(t.m)
	reports, _ := os.ReadDir(panics)
	for _, file := range reports {
		report, _ := os.ReadFile(filepath.Join(panics, file.Name()))
		fmt.Printf("FAIL: %s\n", report)
		status = 1
	}
	return status
}

// raceOptions turns off the pause of one second that the race detector makes at the end of each
// program.
const raceOptions = "atexit_sleep_ms=0"

// parallelTests is the number of tests that run at the same time, unless -parallel is set.
const parallelTests = "4"

func TestMain(m *testing.M) {
	if err := flag.Set("test.parallel", parallelTests); err != nil {
		panic(err)
	}
	if os.Getenv("GORACE") == "" {
		_ = os.Setenv("GORACE", raceOptions) // for the programs that the tests start
	}
	testscript.Main(testRunner{m}, map[string]func(){
		"parley": main,
	})
}

// scriptPath returns the folders in path, for the PATH of TestCommandScripts and TestPages. If the tests
// run with the race detector, it adds a folder with a parley that was built without the detector.
// That parley is several times faster. The tests that call run or startParley still look for races.
func scriptPath(t *testing.T, path string) string {
	t.Helper()
	if !raceEnabled {
		return path // testscript.Main has added the test binary to PATH
	}
	dir, err := buildWithoutRace()
	if err != nil {
		t.Fatal(err)
	}
	return dir + string(os.PathListSeparator) + path
}

// buildWithoutRace builds parley once, and returns its folder. testscript.Main removes the folder.
var buildWithoutRace = sync.OnceValues(func() (string, error) {
	own, err := exec.LookPath("parley")
	if err != nil {
		return "", err
	}
	dir := filepath.Join(filepath.Dir(own), "norace")
	build := exec.Command("go", "build", "-o", filepath.Join(dir, "parley"), ".")
	build.Env = append(os.Environ(), "CGO_ENABLED=0") // as in the Makefile, so that most packages are compiled already
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build parley: %w\n%s", err, out)
	}
	return dir, nil
})

func TestCommandScripts(t *testing.T) {
	t.Parallel()
	path := scriptPath(t, "")
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script",
		Setup: func(env *testscript.Env) error { // each script gets its own copy of truce.yaml
			env.Setenv("PATH", path+env.Getenv("PATH"))
			env.Setenv("PARLEY_TEST_PORTS", os.Getenv("PARLEY_TEST_PORTS"))
			env.Setenv("PARLEY_TEST_PANICS", os.Getenv("PARLEY_TEST_PANICS"))
			b, err := os.ReadFile("testdata/truce.yaml")
			if err != nil {
				return err
			}
			return os.WriteFile(filepath.Join(env.WorkDir, "truce.yaml"), b, 0o600)
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"status": wantStatus,
			"json":   jsonPath,
			"same":   sameJSON,
			"cutoff": cutOff,
		},
	})
}

// wantStatus implements the script command status N COMMAND...: the exit status must be N.
func wantStatus(ts *testscript.TestScript, neg bool, args []string) {
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	got := 0
	var exit *exec.ExitError
	if err := ts.Exec(args[1], args[2:]...); errors.As(err, &exit) {
		got = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	if got != want {
		ts.Fatalf("exit status %d, want %d", got, want)
	}
}

// jsonPath implements the script command json FILE PATH [WANT]: it fails if the JSON file has no
// value at the path, or another value than WANT.
func jsonPath(ts *testscript.TestScript, neg bool, args []string) {
	if got := jsonAt(ts, args[0], args[1]); len(args) > 2 && got != args[2] {
		ts.Fatalf("%s is %s, want %s", args[1], got, args[2])
	}
}

// sameJSON implements the script command same FILE FILE PATH...: at each path, both JSON files
// must have the same value.
func sameJSON(ts *testscript.TestScript, neg bool, args []string) {
	for _, path := range args[2:] {
		if a, b := jsonAt(ts, args[0], path), jsonAt(ts, args[1], path); a != b {
			ts.Fatalf("%s is %s in %s, but %s in %s", path, a, args[0], b, args[1])
		}
	}
}

// cutOff implements the script command cutoff FILE N: it removes the last N bytes of the file.
func cutOff(ts *testscript.TestScript, neg bool, args []string) {
	n, err := strconv.ParseInt(args[1], 10, 64)
	ts.Check(err)
	file := ts.MkAbs(args[0])
	info, err := os.Stat(file)
	ts.Check(err)
	ts.Check(os.Truncate(file, info.Size()-n))
}

// jsonAt returns the value at a path of a JSON file, such as plans.0.id, or plans.len for a length.
func jsonAt(ts *testscript.TestScript, file, path string) string {
	var v any
	ts.Check(json.Unmarshal([]byte(ts.ReadFile(file)), &v))
	for _, key := range strings.Split(path, ".") {
		switch x := v.(type) {
		case map[string]any:
			y, ok := x[key]
			if !ok {
				ts.Fatalf("%s: in the path %s, there is no key %s", file, path, key)
			}
			v = y
		case []any:
			if key == "len" {
				v = float64(len(x))
				continue
			}
			i, err := strconv.Atoi(key)
			ts.Check(err)
			if i >= len(x) {
				ts.Fatalf("%s: in the path %s, there is no item %d", file, path, i)
			}
			v = x[i]
		default:
			ts.Fatalf("%s: in the path %s, the value %v has no key %s", file, path, v, key)
		}
	}
	return fmt.Sprint(v)
}
