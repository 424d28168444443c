package movecmd

import (
	"testing"

	"github.com/parley-sim/parley/node/host"
)

func TestRemovalDoesNotWaitWithAQuorum(t *testing.T) {
	enough := &host.Network{Voters: []string{"a", "b", "c", "d"}, Down: []string{"c"}, Leader: "a"}
	if got := removalWaitsFor(enough, "d"); got != nil {
		t.Errorf("two of three are a quorum, but the removal waits for %v", got)
	}
}
