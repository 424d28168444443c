package scenariocmd

import (
	"os"
	"strings"
	"testing"
)

func TestCopyOfLibraryReplacesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, want := range []string{"lost-veto.yaml", "lost-veto-2.yaml"} {
		file, copied, err := fileToEdit("lost-veto")
		if err != nil || file != want || !strings.Contains(string(copied), "scenario: lost-veto") {
			t.Fatalf("got the file %q with %d bytes (%v), want %q with the library's text", file, len(copied), err, want)
		}
		if err := os.WriteFile(file, copied, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
