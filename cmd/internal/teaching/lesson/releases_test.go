package lesson_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
)

// TestSolvedWithReleases checks that work which a release has passed still passes, with all
// points. No flag rewrites its files: if this test fails, a change has broken students' work.
func TestSolvedWithReleases(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it grades 30 exercises")
	}
	for release, want := range map[string]int{"e324b4c0": 14, "e3f340bc": 16} {
		archive, err := txtar.ParseFile("testdata/releases/" + release + ".txtar")
		if err != nil {
			t.Fatal(err)
		}
		home := t.TempDir()
		if err := txtar.Write(archive, home); err != nil {
			t.Fatal(err)
		}
		dirs, _ := filepath.Glob(filepath.Join(home, "*"))
		if len(dirs) != want {
			t.Errorf("release %s has %d solved exercises, want %d", release, len(dirs), want)
		}
		for _, dir := range dirs {
			t.Run(release+"/"+filepath.Base(dir), func(t *testing.T) {
				f, err := lesson.Open(dir)
				if err != nil {
					t.Fatal(err)
				}
				// The archive leaves out the files that the student only reads.
				if _, _, err := lesson.Start(f.Lesson, dir, lesson.AddMissing, f.State.Started); err != nil {
					t.Fatal(err)
				}
				files, err := f.Files()
				if err != nil {
					t.Fatal(err)
				}
				if g := grade(t, f.Lesson, files, 1); !g.Passed || g.Points != g.Of || f.State.PassedAt == nil {
					t.Errorf("got %d points and the mistake %+v, want a pass with %d points", g.Points, firstWrong(g), g.Of)
				}
			})
		}
	}
}

// TestNewerProgress checks that progress in a newer format is refused as such, and stays as it is.
func TestNewerProgress(t *testing.T) {
	const newer = `{"format": "parley-lesson", "version": 3, "lesson": "01-a-commit-is-not-a-consent", "hints": ["of another type"]}`
	dir := t.TempDir()
	for name, text := range map[string]string{lesson.StateFile: newer, "ana.json": `{"student": "Ana", "exercises": [` + newer + `]}`} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	_, inFolder := lesson.Open(dir)
	_, inFile := lesson.OpenAll(filepath.Join(dir, "ana.json"))
	_, _, atStart := lesson.Start(allLessons(t)[0], dir, lesson.AddMissing, lesson.State{}.Started)
	for _, err := range []error{inFolder, inFile, atStart} {
		if err == nil || !strings.Contains(err.Error(), "newer version of Parley (format version 3") || strings.Contains(err.Error(), "delete") {
			t.Errorf("got the error %v, want one that names the newer version, and does not advise to delete the file", err)
		}
	}
	list, _ := os.ReadDir(dir)
	if now, _ := os.ReadFile(filepath.Join(dir, lesson.StateFile)); !bytes.Equal(now, []byte(newer)) || len(list) != 2 {
		t.Errorf("the folder has %d files and the progress %s, want it unchanged", len(list), now)
	}
}
