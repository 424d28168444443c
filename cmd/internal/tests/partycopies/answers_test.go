package partycopies_test

import "testing"

func TestAVetoOfAnEarlierVersionIsTold(t *testing.T) {
	t.Parallel()
	outputs, _ := everyOutput(t, scenarioOf(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: south, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, veto: truce, citing: buffer, by: south}
  - {at: 2d, amend: truce, set: {buffer: 10 km}, by: north}
  - {at: 3d, consent: truce, by: south}
  - {at: 4d, object: truce, by: isle}
`), "south")
	wantAll(t, outputs["md"], "South vetoed it on day 2 (version 1 of 2) && South consented on day 4 && contains nobody’s limits")
	wantAll(t, outputs["run"], "all members have voted")
}

func TestANoThatMakesAQuorumIsNotTheLastAnswer(t *testing.T) {
	t.Parallel()
	outputs, _ := everyOutput(t, scenarioOf(t, `capitals: [north, south, isle]
procedure: {rule: {yes: 1, quorum: 2}, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script: [{at: 0h, propose: truce, by: north}, {at: 1d, object: truce, by: south}]
`), "south")
	wantAll(t, outputs["run"], "Adopted on day 2 && !all members have voted")
}
