package clustercmd

import (
	"errors"
	"testing"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// TestRunningInAnotherContainer checks the error if a conference already runs in another container,
// where parley down cannot stop the conference.
func TestRunningInAnotherContainer(t *testing.T) {
	err := withHint(&host.RunningError{NoPID: errors.New("stop it there")}, &host.Conference{Charter: &terms.Charter{Conference: "talks"}})
	if got, want := err.Error(), "talks is already running: stop it there"; got != want {
		t.Errorf("the error for a process in another container: got %q, want %q", got, want)
	}
}
