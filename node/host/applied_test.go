package host_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/host"
)

func awaitApplied(t *testing.T, configs ...*host.Config) {
	t.Helper()
	must(t, host.AwaitApplied(patiently(t), configs...))
}

// TestAfterTheWaitNoNodeLags lets a random node miss some moves, whether it leads or follows.
func TestAfterTheWaitNoNodeLags(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	awaitApplied(t, configs...)
	var said []string
	for seed := range uint64(5) {
		check := func(h *host.Host) {
			t.Helper()
			if got := recorded(h); !slices.Equal(got, said) {
				t.Fatalf("seed %d: %s holds %q, want %q", seed, h.Node().ID(), got, said)
			}
		}
		random := rand.New(rand.NewPCG(seed, 0))
		order := random.Perm(len(hosts))
		absent, speaker, listener := order[0], order[1], order[2]
		closeHost(t, hosts[absent])
		for range 1 + random.IntN(5) {
			text := fmt.Sprint("move ", len(said))
			say(t, client(t, configs[speaker]), text)
			said = append(said, text)
		}
		awaitApplied(t, configs...)
		check(hosts[speaker])
		check(hosts[listener])
		hosts[absent] = start(t, configs[absent])
		awaitApplied(t, configs...)
		check(hosts[absent])
	}
}
