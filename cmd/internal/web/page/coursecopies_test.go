package page

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
)

func TestAStoredProposalIsNotMissing(t *testing.T) {
	const head = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 9d}
plans: {truce: {terms: {zone: wide}}}
script:
  - {at: day 2, propose: truce, by: north}
`
	const missing, stored = "missing this plan", "stored, not applied"
	const isolated = "  - {at: day 3, isolate: isle}\n"
	for _, c := range []struct{ steps, want, not string }{
		{isolated + "  - {at: day 4, crash: isle, for: 1d}", "v1 " + stored + " since the restart", missing},
		{isolated + "  - {at: day 4, wipe: isle}\n  - {at: day 5, restart: isle}", missing, stored},
		{"  - {at: day 1, isolate: isle}", missing, stored},
	} {
		page := string(renderPage(t, "", play(t, "copies.yaml", []byte(head+c.steps))))
		_, bands, _ := strings.Cut(page, `"bands":[{`)
		bands, _, _ = strings.Cut(bands, "}]")
		if !strings.Contains(bands, c.want) || strings.Contains(bands, c.not) {
			t.Errorf("with\n%s\nthe bands are %s, want %q and not %q", c.steps, bands, c.want, c.not)
		}
	}
}

func TestThePageDoesNotGuessWhatAProcessHasStored(t *testing.T) {
	const head = `format: 2
capitals: [a, b, c]
script:
  - {propose: t, terms: {x: 1}, by: a}
`
	isOfDisk := func(e sim.Event) bool {
		return e.Kind == sim.EventStored || e.Kind == sim.EventEntry || e.Kind == sim.EventState
	}
	for _, c := range []struct {
		steps, band string
		stored      float64 // by A, at the end
	}{
		{"  - {at: day 2, crash: a}", "", 2},
		{"  - {at: day 2, wipe: a}", "", 0},
		{"  - {at: day 2, isolate: a}\n  - {at: day 3, crash: a, for: 1d}", "behind: plan not applied", 2},
	} {
		run := play(t, "process.yaml", []byte(head+c.steps))
		run.On, run.Report.On = string(sim.Cluster), string(sim.Cluster)
		run.Events = slices.DeleteFunc(run.Events, isOfDisk)
		_, bands, _ := strings.Cut(string(renderPage(t, "", run)), `"bands":[{`)
		bands, _, _ = strings.Cut(bands, "}]")
		if !strings.Contains(bands, c.band) || c.band == "" && bands != "" || strings.Contains(bands, "missing") {
			t.Errorf("with\n%s\nthe bands are %s, want %q", c.steps, bands, c.band)
		}
		stored := 0.0
		for _, x := range filmOf(run).Stored {
			if x[1] == 0 {
				stored = x[2]
			}
		}
		if stored != c.stored {
			t.Errorf("with\n%s\nA has stored %v moves, want %v", c.steps, stored, c.stored)
		}
	}
}
