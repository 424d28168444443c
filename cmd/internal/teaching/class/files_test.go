package class

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestEditedTableIsNotReplacedUnasked(t *testing.T) {
	t.Parallel()
	refusal := errors.New("no copy")
	c := &Class{options: Options{Folder: t.TempDir(), BeforeReplace: func(string) error { return refusal }}}
	for range 2 {
		if err := c.saveFile(&AfterState{}, movesFile); err != nil {
			t.Fatalf("a missing or unchanged table: %v", err)
		}
	}
	table := filepath.Join(c.options.Folder, movesFile)
	if err := os.WriteFile(table, []byte("marks"), 0o600); err != nil {
		t.Fatal(err)
	}
	err := c.saveFile(&AfterState{}, movesFile)
	if text, _ := os.ReadFile(table); !errors.Is(err, refusal) || string(text) != "marks" {
		t.Errorf("the table has %q and the error is %v, want the marks and the refusal", text, err)
	}
}
