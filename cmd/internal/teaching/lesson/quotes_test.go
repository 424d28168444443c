package lesson_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// quoted finds a quotation, and the words that make it one of a speaker, a control of the page or a key of the file.
var quoted = regexp.MustCompile(`(says?: |[Tt]ick |Under )?["“]([^"”]+)["”]`)

func TestAReportHasWhatItsTaskQuotes(t *testing.T) {
	for _, l := range depth.Share(t, allLessons(t)) {
		s, err := scenarios.Parse(l.Edit, l.Files[l.Edit])
		if err != nil {
			t.Fatal(err)
		}
		task := wording.Clean(l.Brief + " " + strings.Join(l.Hints, " "))
		wanted := slices.Clone(map[int][]string{
			3: {"Kyiv cannot tell yet whether it was committed"},
			4: {"5 03-07 09:00"},
			6: {"Why The plan got 4 of 9 possible consents; it needed 5. London objects"},
		}[l.Number])
		for _, m := range quoted.FindAllStringSubmatch(task, -1) {
			if m[1] == "" && !strings.HasPrefix(m[2], "parley ") {
				wanted = append(wanted, m[2])
			}
		}
		if regexp.MustCompile(`\bdays? \d`).MatchString(task) {
			wanted = append(wanted, "DAY AT")
		}
		if wanted == nil {
			continue
		}
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		var got strings.Builder
		if err := report.Text(&got, &report.Run{Scenario: s, Report: r}, report.Options{Width: 300}); err != nil {
			t.Fatal(err)
		}
		for _, want := range wanted {
			if !strings.Contains(wording.Clean(got.String()), want) {
				t.Errorf("%s: the report lacks %q:\n%s", l.ID, want, &got)
			}
		}
	}
}
