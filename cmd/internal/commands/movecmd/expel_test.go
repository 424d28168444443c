package movecmd

import (
	"testing"

	"github.com/parley-sim/parley/node/host"
)

func TestRemovalDoesNotWaitWithAQuorum(t *testing.T) {
	voters := []string{"a", "b", "c", "d"}
	enough := host.AssumeNetwork(voters, voters, []string{"c"}, nil)
	if got := removalWaitsFor(enough, "d"); got != nil {
		t.Errorf("two of three are a quorum, but the removal waits for %v", got)
	}
}
