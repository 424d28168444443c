package scripts

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// The last of the runs that hang can begin only when the quick one has made room.
func TestAnInterruptedFolderPrintsWhatIsFinished(t *testing.T) {
	t.Parallel()
	folder, hanging := t.TempDir(), runtime.NumCPU()
	files := map[string]string{"a.yaml": "capitals: [north, south]\n"}
	for i := range hanging {
		program := fmt.Sprintf("[sh, -c, 'touch %s/%d.began; cat >/dev/null']", folder, i)
		files[fmt.Sprint("b", i, ".yaml")] = "capitals: {north: {policy: {program: " + program + "}}}\n"
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := harness.StartParley(t, "run", folder, "--quiet", "--allow-programs", "--patience", "1h")
	harness.WaitUntil(t, "all runs have begun", func() bool {
		began, _ := filepath.Glob(filepath.Join(folder, "*.began"))
		return len(began) == hanging
	})
	run.Interrupt()
	run.WaitFor("played  a:")
	run.WaitForExit(3)
}
