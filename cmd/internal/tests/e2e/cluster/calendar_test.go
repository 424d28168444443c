package cluster

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/terms"
)

// TestTheCalendarInACluster also checks that the capitals read the calendar back from their logs.
func TestTheCalendarInACluster(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartClusterOf(t, "testdata/calendar.yaml")
	for _, command := range []string{
		"propose truce --set days=3mo --as kyiv", "consent truce --as moscow", "do guns --as kyiv", "do guns --as moscow",
		"confirm guns --against kyiv --as london", "do flights --as moscow", "extend guns --for 2400-02-18 --as moscow", "extend guns --as kyiv",
		"report shots --of truce --against moscow --as kyiv", "object shots --as moscow",
	} {
		m.Do(0, strings.Fields(command)...)
	}
	harness.WantText(t, m.Do(1, "extend", "guns", "--for", "2020-01-01", "--as", "kyiv").Out, "choose a later date")
	m.StopAll()
	m.Start("kyiv", "london", "moscow")
	var plan struct{ Agreement terms.Agreement }
	m.Read(&plan, 0, "plan", "truce")
	a, zone := plan.Agreement, terms.Zone(2*terms.Hour)
	if len(a.Steps) != 3 || len(a.Violations) != 1 {
		t.Fatalf("got the agreement %+v, want 3 steps and 1 violation", a)
	}
	for what, holds := range map[string]bool{
		"it lasts six months":                  a.Until == zone.Add(a.Since, terms.Months(6)),
		"Kyiv's part is done":                  a.Steps[0].Is == terms.StepDone && a.Steps[0].Due == zone.Add(a.Since, terms.Months(3)),
		"Moscow's part ends at local midnight": a.Steps[1].Is == terms.StepDue && a.Steps[1].Moved.String() == "2400-02-18T22:00:00Z",
		"the flight of this week is done":      a.Steps[2].Kept == 1,
		"the accusation is denied":             a.Violations[0].Denied != 0,
	} {
		if !holds {
			t.Errorf("it is not true that %s: %+v", what, a)
		}
	}
}
