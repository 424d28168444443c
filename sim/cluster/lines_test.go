package cluster

import (
	"testing"

	"github.com/parley-sim/parley/sim/internal/testing/every"
	"github.com/parley-sim/parley/sim/network"
)

func TestEveryLinkFaultHasARequest(t *testing.T) {
	for name, faults := range every.LinkFault(t) {
		if faults.LosesEntries { // SetLine refuses it
			continue
		}
		list := requests(network.Faults{}, faults)
		if len(list) == 0 {
			t.Errorf("%s: a cluster ignores it: send it in requests, or refuse it in SetLine", name)
		}
		for _, request := range list {
			request.To = []string{"kyiv"}
			if err := request.Validate(); err != nil {
				t.Errorf("%s: the API refuses %+v: %v", name, request, err)
			}
		}
	}
}
