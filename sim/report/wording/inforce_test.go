package wording_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestAnAnswerRemarksOnANewContradiction(t *testing.T) {
	const remark = "buffer is 30 km here, but 10 km in truce, which is also in force"
	for _, c := range []struct {
		name     string
		consents []string
		want     bool
	}{
		{"a common capital adopts", []string{"south"}, true},
		{"no common capital", []string{"hill"}, false},
		{"a common capital joins", []string{"hill", "north"}, true},
		{"it is no news", []string{"south", "hill"}, false},
	} {
		src := reporttest.TwoBuffers
		for i, capital := range c.consents {
			src += fmt.Sprintf("  - {at: day %d, consent: border, by: %s}\n", 4+i, capital)
		}
		r := reporttest.Play(t, reporttest.Parse(t, src)).Report
		record := r.Record
		for record[len(record)-1].Move.Verb != terms.VerbConsent {
			record = record[:len(record)-1]
		}
		got := wording.Clean(report.Answer(wording.WordsForCommands(&r.Scenario.Charter), "RECORDED:", record, reporttest.WideRows))
		if strings.Contains(got, remark) != c.want {
			t.Errorf("%s: want the remark: %v, got\n%s", c.name, c.want, got)
		}
	}
}

// twoPlans has two agreements of the same capitals, adopted on days 2 and 4.
const twoPlans = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {first: {%s}, second: {%s}}
script:
  - {at: day 1, propose: first, by: north}
  - {at: day 2, consent: first, by: south}
  - {at: day 3, propose: second, by: north}
  - {at: day 4, consent: second, by: south}
`

func TestOnlyDifferentValuesContradict(t *testing.T) {
	for values, want := range map[[2]string]bool{
		{"48 hours", "2 days"}:          false,
		{"1 year", "12 months"}:         false,
		{"two weeks", "14d"}:            false,
		{"1,000 troops", "1000 troops"}: false,
		{"10km", "10.0 km"}:             false,
		{"500m", "500 m"}:               false,
		{"two", "2"}:                    false,
		{"5 million", "5,000,000"}:      false,
		{"48 hours", "3 days"}:          true,
		{"1 month", "30 days"}:          true,
		{"10 km", "10 miles"}:           true,
		{"5 million", "5"}:              true,
		{"5.000", "5"}:                  true,
		{"-5", "5"}:                     true,
		{"0600 hours", "25 days"}:       true,
		{"2 days before", "48h after"}:  true,
	} {
		plan := func(i int) string { return fmt.Sprintf("terms: {rule: %q}", values[i]) }
		got := reporttest.Text(t, reporttest.Play(t, reporttest.Parse(t, fmt.Sprintf(twoPlans, plan(0), plan(1)))), reporttest.WideRows)
		if strings.Contains(got, "different values") != want || strings.Contains(got, "--replaces") != want {
			t.Errorf("%q: want a contradiction and its remedy: %v, got\n%s", values, want, got)
		}
	}
}

func TestOwnLengthsDoNotContradict(t *testing.T) {
	src := fmt.Sprintf(twoPlans, "terms: {length: 60d}, lasts: length", "terms: {length: 90d}, lasts: length")
	for _, horizon := range []string{"horizon: 10d\n", "horizon: 100d\n"} {
		if got := reporttest.JSONText(t, reporttest.Play(t, reporttest.Parse(t, horizon+src))); strings.Contains(got, `contradictions":[{`) {
			t.Errorf("want no contradiction in\n%s", got)
		}
	}
}

func TestAPastContradictionIsReported(t *testing.T) {
	const note = "first and second gave buffer different values while both bound North and South. That ended on day 22"
	const key = `"contradictions":[],"past_contradictions":[{"capitals":["north","south"],"plans":["first","second"]`
	for clause, want := range map[string]bool{"": true, ", starts: 18d": false, ", replaces: first": false} {
		src := fmt.Sprintf(twoPlans, "terms: {buffer: 10 km}, lasts: 20d", "terms: {buffer: 30 km}"+clause)
		run := reporttest.Play(t, reporttest.Parse(t, src))
		if got := reporttest.Text(t, run, reporttest.WideRows); strings.Contains(got, note) != want {
			t.Errorf("%q: want the note: %v, got\n%s", clause, want, got)
		}
		if got := reporttest.JSONText(t, run); strings.Contains(got, key) != want {
			t.Errorf("%q: want the key: %v, got\n%s", clause, want, got)
		}
	}
}

func TestAContradictionNamesWhomAReplacementWaitsFor(t *testing.T) {
	src := strings.Replace(reporttest.TwoBuffers, "border: {", "border: {replaces: truce, ", 1)
	got := reporttest.Text(t, reporttest.Play(t, reporttest.Parse(t, "horizon: 10d\n"+src+"  - {at: day 4, consent: border, by: south}\n")), reporttest.WideRows)
	if !strings.Contains(got, "border replaces truce once it also binds North.") || strings.Contains(got, "Neither") {
		t.Errorf("want the missing capital in\n%s", got)
	}
}

func TestAnAdoptedPlanThatBreaksAConstraintGetsANote(t *testing.T) {
	const src = `format: 2
capitals: [north, south]
terms: {dam: {choice: [high, low]}, flow: {quantity: 0..100}}
deals: {require: [{if: {dam: low}, then: {flow: ">= 57"}}]}
procedure: {rule: unanimous, window: 5d}
plans: {river: {terms: {dam: low, flow: %d}}}
script:
  - {at: day 1, propose: river, by: north}
  - {at: day 2, %s: river, by: south}
`
	for _, c := range []struct {
		flow         int
		answer, copy string
		want         bool
	}{
		{10, "consent", "", true},
		{60, "consent", "", false},
		{10, "object", "", false},
		{10, "consent", "north", false},
		{10, "consent", model.Everyone, false},
	} {
		run := reporttest.Play(t, reporttest.Parse(t, fmt.Sprintf(src, c.flow, c.answer)))
		if c.copy != "" {
			var err error
			if run, err = run.For(c.copy); err != nil {
				t.Fatal(err)
			}
		}
		for _, got := range []string{reporttest.Text(t, run, reporttest.WideRows), reporttest.Story(t, run, reporttest.WideRows), reporttest.JSONText(t, run)} {
			if strings.Contains(got, "constraint") != c.want {
				t.Errorf("%+v:\n%s", c, got)
			}
		}
	}
}
