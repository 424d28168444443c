package reporttest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// EachScenario calls test for the library and for random scenarios. Each call of parse returns a
// copy of its own. The name of a random scenario has its seed.
func EachScenario(t *testing.T, test func(t *testing.T, parse func() *model.Scenario)) {
	sources, random := map[string]string{}, max(40, depth.Cases(150))
	for seed := range random {
		if src := grown.Eventful(uint64(seed)); IsValid(src) { // the parser refuses some moves that can never be made
			sources[fmt.Sprint("seed-", seed)] = src
		}
	}
	if len(sources) < random/4 {
		t.Fatalf("only %d of %d random scenarios are valid", len(sources), random)
	}
	for _, id := range depth.Share(t, scenarios.All()) {
		_, src, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		sources[id] = string(src)
	}
	for name, src := range sources {
		t.Run(name, func(t *testing.T) { test(t, func() *model.Scenario { return Parse(t, src) }) })
	}
}

// ScriptedFile returns a file whose steps, after the proposal, begin in line 6.
func ScriptedFile(procedure, steps, rest string) string {
	return "capitals: [north, south, isle]\nprocedure: {" + procedure + "}\n" +
		"plans: {truce: {terms: {buffer: 20 km}, lasts: 35d}, pause: {terms: {line: 1967 borders}}}\n" +
		"script:\n  - {at: 0h, propose: truce, by: isle}\n  - {" + strings.ReplaceAll(steps, "; ", "}\n  - {") + "}\n" + rest
}

// ProposedTruce begins a file in which Isle proposes a truce that needs the consent of all.
const ProposedTruce = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
`

// Consenting begins a file in which every capital consents to every plan.
const Consenting = `format: 2
capitals: {a: {policy: consent}, b: {policy: consent}, c: {policy: consent}}
procedure: {rule: majority, window: 8s}
script:
`

// Ceasefire begins a file in which one capital can be cut off without stopping the others.
const Ceasefire = `
scenario: ceasefire
start: 2026-03-02
horizon: 60d
capitals:
  north: {policy: {needs: [{prisoners: ">= 200"}]}}
  south: {policy: consent}
  lake: {policy: consent}
  isle: {policy: {replies_in: 3d, red_lines: [{observers: lake}]}}
terms:
  observers: {choice: [un, lake], title: Who watches the line}
  prisoners: {quantity: 0..1000, title: Prisoners}
procedures:
  vote:
    stages: [{name: vote, rule: {all: [{consent_of: [north, south]}, {yes: 3, no_objection_from: isle}]}, window: 14d, decides: at-close}]
plans:
  truce:
    terms: {observers: lake, prisoners: 300}
    steps: {release: {by: north, within: 10d, verified_by: lake}}
script:
  - {at: 0h, propose: truce, by: south}
`

// TwoBuffers has two agreements that differ on a term. The steps of border are added by each test.
const TwoBuffers = `format: 2
capitals: [north, south, isle, hill]
procedure: {rule: {yes: 2}}
plans:
  truce: {terms: {buffer: 10 km, monitors: UN}, lasts: 30d}
  border: {terms: {buffer: 30 km}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, propose: border, by: isle}
`
