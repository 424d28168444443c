package inputs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/scenarios/exercises"
)

func TestExerciseOfAnAuthorsFile(t *testing.T) {
	own := filepath.Join(t.TempDir(), "own")
	if err := os.CopyFS(own, exercises.Template()); err != nil {
		t.Fatal(err)
	}
	builtIn := "../../../../scenarios/exercises/13-the-snapshot-that-never-ends"
	for dir, want := range map[string]bool{own: true, builtIn: true, filepath.Join(t.TempDir(), "13"): false} {
		if got := exerciseOf(filepath.Join(dir, "start", "loop.yaml")) != nil; got != want {
			t.Errorf("%s is an exercise: got %t, want %t", dir, got, want)
		}
	}
}
