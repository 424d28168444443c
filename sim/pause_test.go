package sim

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
)

func TestAPauseCatchesUpWithAnElection(t *testing.T) {
	r := assemble(env{report: &Report{}, scenario: &model.Scenario{}})
	r.machines.journal.elections = append(r.machines.journal.elections, election{capital: "north", raftTerm: 3})
	(&Pause{r: r}).CatchUp()
	if told := r.report.Timeline; len(told) != 1 || told[0].Kind != ItemElection || told[0].Capital != "north" {
		t.Errorf("got %+v", told)
	}
}
