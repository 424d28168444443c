package web_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestSwitchingOffARuleLeadsToItsViolation(t *testing.T) {
	const (
		label  = `textOf(".stage-rule:not([hidden])") || "no label"`
		usable = `"[" + textOf(":is(.stage-all-presses, .stage-keys) .btn:enabled:not([aria-disabled=true])") + "]"`
	)
	p := openStage(t, 1024, 768)
	for _, step := range []trial{
		{label, "no label"},
		{`choose("No election restriction").then(() => choose("3")).then(() => location.hash)`, "#stage=free3-without-restriction.0"},
		{`button("Start again").then(() => ` + label + `)`, "No election restriction. Voters do not compare"},
		{`button("Snapshot").then(() => textOf(".urgent"))`, "unavailable while a rule is off"},
		{visitTo("free3-without-restriction.0.i2v0n3h12t2"), "London is leader"},
		{`(async () => { while (parley.stage.frames[parley.stage.at + 1]) await button("Next"); return button("Autoplay"); })()`,
			"With the election restriction, it would have refused"},
		{`textOf(".stage-hints")`, "The missing rule would have acted here."},
		{`(button("Autoplay"), button("Autoplay"))`, "Leader Completeness is violated"},
		{`textOf(".stage-hints")`, "Play ends at the violation."},
		{usable, "[Back]"},
		{`["li.named", ".node.named", ".offending"].map((x) => document.querySelectorAll(x).length).join()`, "2,2,3"},
		{`choose("All rules").then(() => textOf(".urgent"))`, "Replayed 10 clicks"},
		{`choose("No election restriction").then(() => textOf(".urgent"))`, "The replay stops at the violation"},
		{`key("ArrowRight")`, "Leader Completeness is violated"},
		{`(button("Back"), button("Back")).then(() => ` + usable + `)`, "Crash|Back|Drop the next message|Autoplay|Next]"},
		{`choose("Election").then(() => ` + label + `)`, "no label"},
		{`button("Start again").then(() => location.hash)`, "#stage=free.0"},
	} {
		mustGive(t, p, []trial{step, {misfits + ` || "all fits"`, "all fits"}})
	}
}

func TestCardsDoNotPromiseAMissingRule(t *testing.T) {
	p := openStage(t, 1280, 720)
	for _, c := range []struct{ rule, clicks, card, field, want string }{
		{"restriction", "1.t1", "Open", "lastLogTerm", "London ignores it here"},
		{"restriction", "1.t1", "Open", "lastLogIndex", "London ignores it here"},
		{"consistency", "1.v0", "Open", "prevLogTerm", "Paris ignores it here"},
		{"consistency", "3.v0n2", "Open", "success", "without checking prevLogTerm"},
		{"consistency", "0", "State", "matchIndex", "may differ from the leader's"},
		{"storage", "3.v0n2", "Open", "success", "But a crash loses"},
		{"storage", "1.t1", "Open", "lastLogTerm", "does not ensure"},
		{"storage", "0", "State", "log", "acknowledges them first"},
		{"vote", "0", "State", "votedFor", "can vote twice"},
		{"vote", "1.t1", "Open", "candidateId", "until a crash wipes the vote"},
	} {
		browser.Eval[string](p, `choose("Election")`) // so that the address changes
		browser.Eval[string](p, visitTo("free3-without-"+c.rule+"."+c.clicks))
		mustGive(t, p, []trial{
			{fmt.Sprintf(`(key("Escape"), button(%q), %s)`, c.card, meaningOf(c.field)), c.want},
			{misfits + ` || "all fits"`, "all fits"},
		})
	}
	p.MustBeAccessible("a rule is off")
}
