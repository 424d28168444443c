package report_test

import (
	"reflect"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestSeedsKeepFailuresApartFromUnknownResults(t *testing.T) {
	held, unmet := sim.Finding{Held: true}, sim.Finding{}
	var seeds report.Seeds
	for _, r := range []*sim.Report{
		nil,
		{Findings: []sim.Finding{held, held}},
		{Findings: []sim.Finding{unmet, held}, NoQuorum: true},
		{Findings: []sim.Finding{held, unmet}},
		{Findings: []sim.Finding{unmet, unmet}},
	} {
		seeds.Add(r)
	}
	want := []report.Tally{
		{Failed: 1, FirstFailed: 5, Unknown: 1, FirstUnknown: 3},
		{Failed: 2, FirstFailed: 4},
		{Failed: 2, FirstFailed: 4, Unknown: 2, FirstUnknown: 1},
	}
	if got := append(seeds.Expectations, seeds.Tally); !reflect.DeepEqual(got, want) || seeds.Worst() != 4 {
		t.Errorf("got %+v and the worst seed %d, want %+v and 4", got, seeds.Worst(), want)
	}
}
