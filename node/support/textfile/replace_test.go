package textfile

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestReplaceLeavesOneWholeFile(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "talks.yaml")
	for _, step := range []struct {
		content, want string
		objection     error
	}{{"first", "first", nil}, {"second", "first", errors.New("no")}, {"third", "third", nil}} {
		err := Replace(path, []byte(step.content), 0o600, func(*os.File) error { return step.objection })
		got, _ := os.ReadFile(path)
		files, _ := os.ReadDir(folder)
		if !errors.Is(err, step.objection) || string(got) != step.want || len(files) != 1 {
			t.Errorf("%+v: got %q, the files %v and the error %v", step, got, files, err)
		}
	}
}
