package exercises_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestGoPrograms checks the Go programs of the exercises and of their solutions with go vet and go
// build. The programs use only the standard library, so the test needs no network.
func TestGoPrograms(t *testing.T) {
	tool, err := exec.LookPath("go")
	if err != nil {
		t.Skip("NOT RUN: the Go programs of the exercises (no go command)")
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	compiled := 0
	for _, l := range all {
		solution, err := l.Solution()
		if err != nil {
			t.Fatal(err)
		}
		for folder, files := range map[string]map[string][]byte{"start": l.Files, "solution": solution} {
			for name, text := range files {
				if !strings.HasSuffix(name, ".go.txt") && !strings.HasSuffix(name, ".go") {
					continue
				}
				compiled++
				dir := t.TempDir()
				file := strings.TrimSuffix(name, ".txt") // the program's first line tells the student to rename the file like this
				for name, text := range map[string][]byte{file: text, "go.mod": []byte("module capital\n\ngo 1.27\n")} {
					if err := os.WriteFile(filepath.Join(dir, name), text, 0o600); err != nil {
						t.Fatal(err)
					}
				}
				for _, args := range [][]string{{"vet", "."}, {"build", "-o", "capital", file}} {
					if args[0] == "vet" && testing.Short() { // it would vet the standard library first
						continue
					}
					cmd := exec.CommandContext(t.Context(), tool, args...)
					cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off", "GOPROXY=off", "GOTOOLCHAIN=local")
					if out, err := cmd.CombinedOutput(); err != nil {
						t.Errorf("%s, %s, %s: go %s: %v\n%s", l.ID, folder, name, strings.Join(args, " "), err, out)
					}
				}
			}
		}
	}
	if compiled == 0 {
		t.Error("no exercise has a Go program")
	}
}
