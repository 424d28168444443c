package editor_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

func TestAnUnsureLimitDoesNotLookFirm(t *testing.T) {
	const text = `scenario: s
capitals: {envoy: {role: mediator}, north: {policy: consent}, south: {policy: {unsure: {red_lines: [{watch: un}, {guns: "> 40"}]}}}}
terms: {watch: {choice: [un, joint]}, guns: {quantity: 0..100}}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {watch: un, guns: 10}}}
script: [{at: 0h, propose: truce, by: envoy}]
`
	mustHave(t, "unsure", shown(t, text, ""), "truce MAY FAIL", "un South (unsure)", "[South (unsure) ", "text:may refuse")
	firm := strings.Replace(text, "{unsure: {red_lines: [{watch: un}, ", "{red_lines: [{watch: un}], unsure: {red_lines: [", 1)
	mustHave(t, "firm", shown(t, firm, ""), "truce WOULD BE REJECTED", "un South |", "text:refuses")
}

// TestATradeStaysWhole lets a sheet return that may be unable to show trades, and has fewer stretches.
func TestATradeStaysWhole(t *testing.T) {
	const sheet = "Article,Value,Draft,North,South\n1. Years,0 to 14 years,14,min 5,LIMIT\n2. Disputes,Court,x,,\n,Arbitration,,,\n"
	first, err := editor.ImportFile(t.Context(), "s.csv", []byte(strings.Replace(sheet, "LIMIT", "max 3; 6 if 2 is Arbitration", 1)), editor.ImportOptions{Name: "s"})
	if err != nil {
		t.Fatal(err)
	}
	got := importAll(t, "s.csv", strings.Replace(sheet, "LIMIT", "", 1), editor.ImportOptions{Into: first.Text})
	wantParts(t, "the trade", got, "The trades of South stay", `{years: "> 3", disputes: court}`, `!{years: "> 6"}`)
}
