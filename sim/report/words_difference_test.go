package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
)

func TestTheLastLineNamesTheFirstDifference(t *testing.T) {
	dated := "horizon: 20d\n" + strings.Replace(proposedTruce, "20 km}", "20 km}, starts: day 3, lasts: day 4", 1) +
		"  - {at: day 2, consent: truce, by: [north, south]}\n"
	for fault, want := range map[string]string{
		"{at: day 1 12:00, crash: south, for: 4d}": "because the crash of South's node delayed South's consent",
		"{at: day 2 12:00, crash: [north, south]}": "kept the agreement's entry into force from being recorded",
	} {
		got := text(t, playOnMachines(t, dated+"  - "+fault+"\n"), report.Options{Width: 300})
		lines := strings.Split(strings.TrimSpace(got), "\n")
		if !strings.Contains(lines[len(lines)-1], want) {
			t.Errorf("%s: the last line lacks %q:\n%s", fault, want, got)
		}
	}
}
