package wording_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestRunOnLiveClusterHasFileTimesOnlyInText(t *testing.T) {
	s, err := scenarios.Parse("talks.yaml", []byte(`format: 2
capitals: [north, south, isle]
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2 23:59, consent: truce, by: south}
horizon: 3d
`))
	if err != nil {
		t.Fatal(err)
	}
	onCluster, err := scenarios.ReadInstantIn("2031-05-06 14:24", 0)
	if err != nil {
		t.Fatal(err)
	}
	shift := onCluster - s.Start
	s.Start, s.Charter.Start = onCluster, onCluster
	r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	jsonOf := func() string {
		written, err := json.Marshal(report.JSON([]report.Run{*reporttest.NewRun(r)}))
		if err != nil {
			t.Fatal(err)
		}
		return string(written)
	}
	r.Live = &sim.LiveCluster{}
	unshifted := jsonOf()
	r.Live.Shift = int64(shift)
	if got := jsonOf(); got != unshifted {
		t.Errorf("the JSON has changed from\n%s\nto\n%s", unshifted, got)
	}

	r.Timeline[0].At += 2 // a cluster can be seconds late
	const clock = "file's day 1 00:00 is 2031-05-06 14:24 UTC on the cluster"
	for isVerbose, texts := range map[bool][]string{
		false: {clock, "YES day 1 North", "day 2 23:59 South", "until the end of day 5"},
		true:  {clock, "YES day 1 North", "day 2 23:59 South"},
	} {
		run := reporttest.NewRun(r)
		run.Verbose = isVerbose
		var out strings.Builder
		if err := report.Text(&out, run, report.Options{}); err != nil {
			t.Fatal(err)
		}
		got := strings.Join(strings.Fields(out.String()), " ")
		for _, want := range texts {
			if !strings.Contains(got, want) || strings.Count(got, "14:24") != 1 {
				t.Errorf("want %q, and the cluster's time only once:\n%s", want, &out)
			}
		}
	}
}
