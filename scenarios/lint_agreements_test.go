package scenarios

import "testing"

func TestAnInheritedEndGetsNoWarning(t *testing.T) {
	file := withTexts("{length: 14d}, lasts: length", "{length: 7d}, based_on: p0") + "script: [{at: 0h, propose: p1, by: isle}]"
	if warnings := cured(t, file).Warnings; len(warnings) > 0 {
		t.Error(warnings)
	}
}
