package processes

import (
	"testing"
	"time"

	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/simtest/every"
)

func TestEveryLinkFaultHasARequest(t *testing.T) {
	for name, faults := range every.LinkFault(t) {
		if faults.LosesEntries || faults.Jitter > 0 { // sim.Unsupported refuses them
			continue
		}
		list := requests(network.Faults{}, faults)
		if len(list) == 0 {
			t.Errorf("%s: a cluster ignores it: send it in requests, or refuse it in sim.UnsupportedFault", name)
		}
		for _, request := range list {
			request.To = []string{"kyiv"}
			if err := request.Validate(); err != nil {
				t.Errorf("%s: the API refuses %+v: %v", name, request, err)
			}
		}
	}
}

func TestACutEndsWhileItsLinkStaysSlow(t *testing.T) {
	got := requests(network.Faults{Cut: true, Slow: time.Second}, network.Faults{Slow: time.Second})
	if len(got) != 2 || got[0].Do != "heal" || got[1].By != "1s" {
		t.Errorf("got %+v, want a heal and then the delay", got)
	}
}
