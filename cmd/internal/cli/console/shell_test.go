//go:build unix

package console

import (
	"os/exec"
	"testing"
)

func TestExportCommand(t *testing.T) {
	const folder = "it's class [2026]/$x"
	out, err := exec.Command("sh", "-c", ExportCommand("X", folder)+`; printf %s "$X"`).Output()
	if err != nil || string(out) != folder {
		t.Errorf("the shell has read %q (error: %v), want %q", out, err, folder)
	}
}
