package sweep

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

const councilOrAssembly = `format: 2
capitals: [north, south, isle, lake]
procedures:
  council: {rule: {share: 2/3, of: cast}, veto: [south], window: 5d}
  assembly: {rule: {share: 2/3, of: cast}, window: 5d, decides: at-close}
plans:
  truce: {terms: {force: nato}, procedure: council}
  pause: {based_on: truce, rival_of: truce}
  aid: {procedure: council}
script:
  - {at: day 1, propose: truce, by: [north, isle]}
  - {at: day 1, propose: pause, by: lake}
  - {at: day 2, object: truce, by: lake}
  - {at: day 2, veto: truce, citing: force, by: south}
`

// TestAVariedProcedureKeepsNoesAndRivals checks each run, and the file in which it is saved.
func TestAVariedProcedureKeepsNoesAndRivals(t *testing.T) {
	w := sweepOf(t, councilOrAssembly, 8, "truce.procedure=council,assembly", "pause.window=3d,4d")
	for run := 1; run <= w.Runs; run++ {
		r := w.playDirect(run)
		want := "rejected adopted <nil> []"
		if strings.Contains(string(r.Inputs), "assembly") {
			want = "rejected adopted &{[south] []} []"
		}
		truce := r.Plans["truce"]
		if got := fmt.Sprintf("%s %s %v %v", truce.Outcome, r.Plans["pause"].Outcome, r.LostVetoes, truce.RefusedVetoes); got != want {
			t.Errorf("%s: got %s, want %s", r.Inputs, got, want)
		}
		file, err := w.fileOf(run)
		if err != nil {
			t.Fatal(err)
		}
		saved, err := sim.Play(t.Context(), file.Scenario, sim.Options{On: sim.Direct})
		if err != nil || saved.Plans[0].Outcome != truce.Outcome || saved.Plans[1].Outcome != terms.Adopted {
			t.Errorf("%s: the saved file ends otherwise (%v):\n%s", r.Inputs, err, file.Text)
		}
	}
}

func TestAFileWithAPowerlessVetoIsRefused(t *testing.T) {
	text := strings.Replace(councilOrAssembly, "nato}, procedure: council", "nato}, procedure: assembly", 1)
	s, err := scenarios.Parse("", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := New(Config{Text: text, Runs: 2}, s); err == nil || !strings.Contains(err.Error(), "no veto") {
		t.Errorf("got the error %v", err)
	}
}
