package wording_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestLongTextShowsWhatChanged(t *testing.T) {
	articles, first, second := "", "", ""
	for i := range 28 {
		articles += fmt.Sprintf("  a%d: {flag: true, title: Article %d}\n", i, i+1)
		first, second = first+fmt.Sprintf("a%d: true, ", i), second+fmt.Sprintf("a%d: %t, ", i, i != 6 && i != 20)
	}
	run := reporttest.Play(t, reporttest.Parse(t, "scenario: long\ncapitals: {north: , south: }\nterms:\n"+articles+"procedures: {p: {stages: [{rule: unanimous}]}}\n"+
		"plans: {first: {terms: {"+first+"}}, second: {terms: {"+second+"}}}\n"+
		"script: [{at: 0h, propose: first, by: north}, {at: 1d, propose: second, by: south}]\n"))
	got := reporttest.Text(t, run, report.Options{})
	reporttest.CheckText(t, got, "same as first, except · Article 7: yes → no · Article 21: yes → no\n",
		`and 16 more lines: see "parley log test.yaml"`)
	if run.Verbose = true; strings.Count(got, "Article 28") != 1 || strings.Count(reporttest.Unwrapped(t, run), "Article 28") != 4 {
		t.Errorf("want an unchanged article once, and with Verbose in each proposal and each outcome:\n%s", got)
	}
}
