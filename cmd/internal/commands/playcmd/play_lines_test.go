package playcmd

import (
	"testing"

	"github.com/urfave/cli/v2"
)

func TestPromptShowsExamplesOnlyForMovesAndFaults(t *testing.T) {
	const head = "Purpose.\n\nExamples:\n  one\n  two"
	for name, want := range map[string]string{"veto": head, "crash": head, "status": "Purpose."} {
		if got := promptDescription(&cli.Command{Name: name, Description: head + "\n\nDetails."}); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
