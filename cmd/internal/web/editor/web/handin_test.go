package web_test

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestEachSaveButtonLeadsToTheOtherFile(t *testing.T) {
	p := openWithoutFile(t, 1366, 768)
	browser.Eval[string](p, solver)
	const note, link = "saved as separate files", `document.querySelector("dialog[open] .link")`
	mustGive(t, p, []trial{
		{`visit("puzzles")`, note},
		{`String(named("Save your exercises too"))`, "undefined"},
		{`(parley.stage.close(), String(parley.stage.isOpen))`, "false"},
	})
	mouse{p}.open(2)
	mustGive(t, p, []trial{
		{`(parley.workbench.exercises(), document.querySelector("dialog").innerText)`, note},
		{`String(` + link + `.checkVisibility())`, "false"},
		{`(document.querySelector("dialog").close(), resume("p-elect.9.t2n7").then(() => visit("puzzles")))`, "1 of 18 solved"},
		{`click("Save your exercises too").then(() => String(` + link + `.checkVisibility()))`, "true"},
		{`(` + link + `.click(), location.hash + " " + ` + link + `)`, "#stage=puzzles null"},
	})
}
