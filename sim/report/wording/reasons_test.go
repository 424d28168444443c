package wording_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestReasons checks that a report does not take a technical fault for a decision, that it names
// everybody who stopped a plan, and that a step is late only if its capital was late.
func TestReasons(t *testing.T) {
	const tooLate = "Without the partition, the plan would have been vetoed on 5 March 2026."
	unnamed := strings.NewReplacer("the partition", "faults", "the crash", "faults")
	for _, c := range []struct {
		name, old, new string // the change to the scenario: a text in it, and what replaces it
		script         string // more steps
		want, not      string
	}{
		{name: "late veto", script: "{at: 2d, isolate: isle}, {at: 20d, heal: everything}", want: tooLate, not: "Isle did not vote"},
		{name: "veto never recorded", script: "{at: 2d, isolate: isle}", want: tooLate, not: "Isle did not vote"},
		{name: "late consent", old: "observers: lake, p", new: "observers: un, p", script: "{at: 0h, isolate: north}, {at: 20d, heal: everything}",
			want: "North's consent from", not: "consent from North"},
		{name: "crash before the veto", script: "{at: 2d, crash: isle}",
			want: "veto from counting. Without the crash, the plan would have been vetoed"},
		{name: "fault that changes nothing", old: "observers: lake, p", new: "observers: un, p", script: "{at: 2d, isolate: isle}, {at: 20d, heal: everything}",
			want: "held up its consent; it joined"},
		{name: "veto and unmet need", old: "prisoners: 300", new: "prisoners: 100", want: "North holds back its consent: the plan does not meet its need “Prisoners: at least 200”."},
		{name: "veto and silence", old: `{policy: {needs: [{prisoners: ">= 200"}]}}`, want: "North has not consented, either."},
		{name: "late confirmation", old: "observers: lake, p", new: "observers: un, p", script: "{at: 8d, do: release, by: north}, {at: 17d, confirm: release, by: lake}",
			want: "done 10 March 2026, on time; confirmed by Lake on 19 March 2026"},
		{name: "late statement", old: "observers: lake, p", new: "observers: un, p",
			script: "{at: 4d, isolate: north}, {at: 5d, do: release, by: north}, {at: 20d, heal: everything}",
			want:   "completion report."},
		{name: "late step", old: "observers: lake, p", new: "observers: un, p", script: "{at: 15d, do: release, by: north}, {at: 20d, confirm: release, by: lake}",
			want: "done 17 March 2026, 3 days late; confirmed by Lake on 22 March 2026"},
	} {
		src := strings.Replace(reporttest.Ceasefire, c.old, c.new, 1)
		for _, step := range strings.SplitAfter(c.script, "}, ") {
			if step != "" {
				src += "  - " + strings.TrimSuffix(step, ", ") + "\n"
			}
		}
		s, err := scenarios.Parse("ceasefire.yaml", []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, noMachines := range []bool{false, true} {
			ending := report.Plans(&report.Run{Report: r, NoMachines: noMachines})[0]
			got := wording.Clean(fmt.Sprint(wording.TextsOf(ending.Lines), ending.Steps))
			want := c.want
			if noMachines {
				want = unnamed.Replace(want)
			}
			if !strings.Contains(got, want) || c.not != "" && strings.Contains(got, c.not) {
				t.Errorf("%s: got the report\n%s\nwant in it: %s\nand not: %s", c.name, got, want, c.not)
			}
		}
	}
}
