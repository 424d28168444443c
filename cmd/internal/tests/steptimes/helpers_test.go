package steptimes_test

import (
	"fmt"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/replay"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func parse(text string) *model.Scenario { return must(scenarios.Parse("talks.yaml", []byte(text))) }

func talks(seed int) string {
	return fmt.Sprintf(`scenario: talks
seed: %d
horizon: 10d
capitals: [isle, north, south, lake, hill]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 5h, crash: hill, for: 1h}
  - {at: 1d, consent: truce, by: north}
  - {at: 3d..7d, consent: truce, by: south}
  - {when: {plan: truce, is: open}, after: 2d..4d, say: hello, by: lake}
`, seed)
}

var onRaft = replay.Raft(nil).Play
