package scripts

import (
	"os"
	"os/exec"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestBashCompletes(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("NOT RUN: completion (no bash)")
	}
	cmd := exec.Command("bash", "-c", `eval "$(parley completion bash)"
try() { COMP_WORDS=(parley "$@"); COMP_CWORD=$#; _parley; echo "${COMPREPLY[*]}"; }
try iso; try veto truce --say; try help fau; try run one`)
	cmd.Env = append(os.Environ(), "PATH="+harness.ScriptPath(t, os.Getenv("PATH")))
	if got, err := cmd.CombinedOutput(); err != nil || string(got) != "isolate\n--saying\nfaults\n\n" {
		t.Errorf("bash offers %q (error: %v), want isolate, --saying, faults and nothing", got, err)
	}
}
