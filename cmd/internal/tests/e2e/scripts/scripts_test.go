package scripts

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestCommandScripts(t *testing.T) {
	t.Parallel()
	path := harness.ScriptPath(t, "")
	testscript.Run(t, testscript.Params{
		Dir: "testdata/script",
		Setup: func(env *testscript.Env) error { // each script gets its own copy of truce.yaml
			env.Setenv("PATH", path+env.Getenv("PATH"))
			env.Setenv("XDG_CONFIG_HOME", filepath.Join(env.WorkDir, ".config")) // for the copies of replaced files
			env.Setenv("PATIENCE", harness.Timeout.String())
			for _, name := range []string{"PARLEY_TEST_PORTS", "PARLEY_TEST_PANICS", "GOGC", "GODEBUG"} {
				env.Setenv(name, os.Getenv(name))
			}
			b, err := os.ReadFile("../testdata/truce.yaml")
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
