package scenariocmd

import (
	"strings"
	"testing"
	"time"
)

func TestSlowHint(t *testing.T) {
	if hint := slowHint(30*time.Second, 4, false); hint != "" {
		t.Errorf("for half a minute: got %q, want no hint", hint)
	}
	hint := slowHint(170*time.Second, 4, false)
	for _, want := range []string{"about 3", "--plan", "--max-changes 1"} {
		if !strings.Contains(hint, want) {
			t.Errorf("for 170 seconds: got %q, want %q in it", hint, want)
		}
	}
}
