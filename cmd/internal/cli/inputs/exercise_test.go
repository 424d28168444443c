package inputs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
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

func TestAnExerciseRunsAsItIsGraded(t *testing.T) {
	own := filepath.Join(t.TempDir(), "own")
	if err := os.CopyFS(own, exercises.Template()); err != nil {
		t.Fatal(err)
	}
	graded := exerciseOf(filepath.Join(own, "start", "any.yaml")).Edit
	for name, want := range map[string]model.Origin{graded: model.StoredUpTo20, "another.yaml": model.OwnFile} {
		file := filepath.Join(own, "start", name)
		if err := os.WriteFile(file, []byte("format: 2\ncapitals: [a, b]\nscript: [{propose: p, by: a}]\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := Read(&console.Env{}, file)
		if err != nil {
			t.Fatal(err)
		}
		if s.Origin != want {
			t.Errorf("%s has the origin %d, want %d", name, s.Origin, want)
		}
	}
}
