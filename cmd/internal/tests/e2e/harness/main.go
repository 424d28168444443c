// Package harness runs parley for the end-to-end tests in the folders beside it. It has three fixtures:
//
//   - [Cluster] runs its nodes in the test's own process. It is the cheapest.
//   - [LocalCluster] is started by parley up, with a process for each node.
//   - [Workplace] holds several local clusters, whose folders a test copies, moves and deletes. It needs Unix.
package harness

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/parley-sim/parley/cmd/internal/commands"
)

// testRunner runs the tests, independent of the user's settings. It fails if a handler has panicked.
type testRunner struct{ run func() int }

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
	status := t.run()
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

// Main is the body of a TestMain. If the test binary was started under the name parley, it acts as that
// program, and so also as a node or worker. Otherwise it calls run, which is usually m.Run.
func Main(run func() int) {
	if os.Getenv("GORACE") == "" {
		_ = os.Setenv("GORACE", raceOptions) // for the programs that the tests start
	}
	testscript.Main(testRunner{run}, map[string]func(){
		"parley": commands.Main,
	})
}

// ScriptPath returns the folders in path, for the PATH of TestCommandScripts and TestPages. If the tests
// run with the race detector, it adds a folder with a parley that was built without the detector.
// That parley is several times faster. The tests that call RunInProcess or StartParley still look for races.
func ScriptPath(t *testing.T, path string) string {
	t.Helper()
	if !RaceEnabled {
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
	build := exec.Command("go", "build", "-o", filepath.Join(dir, "parley"), "github.com/parley-sim/parley/cmd/parley")
	build.Env = append(os.Environ(), "CGO_ENABLED=0") // as in the Makefile, so that most packages are compiled already
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build parley: %w\n%s", err, out)
	}
	return dir, nil
})
