package web_test

import (
	"fmt"
	"testing"
)

func TestLinksLeaveAnAttemptAlone(t *testing.T) {
	const stored = `.then(() => parley.stage.puzzles.progress.sync()).then(({puzzles: {"p-elect": x}}) => x.address + " " + x.solutionUsed)`
	const shown, solution = `.then(() => location.hash + ";")`, `visit("p-elect-solution.9.t2n7")`
	timeOut := func(node int) string {
		return fmt.Sprintf(`.then(() => (parley.stage.puzzles.choose([%d]), click("Time out")))
			.then(() => location.hash.endsWith(".1.t%[1]d") || Promise.reject(new Error("no move was made")))`, node)
	}
	p := openPuzzles(t, t.TempDir(), false)
	mustGive(t, p, []trial{
		{`visit("p-elect")` + timeOut(1) + stored, "p-elect.1.t1 false"},
		{`visit("p-elect")` + shown, "p-elect.1.t1;"},
		{`visit("p-elect.0")` + shown, "p-elect.1.t1;"},
		{`visit("p-elect.0.t2n7")` + timeOut(2) + stored, "p-elect.1.t1 false"},
		{`visit("p-elect.0.t1")` + timeOut(2) + stored, "p-elect.1.t1 false"},
		{`visit("p-elect.1.t1").then(() => click("Back"))` + timeOut(2) + stored, "p-elect.1.t1 false"}, // a classmate has the same moves
		{`String(named("Start again"))`, "undefined"},                                                   // it would seem to rewind the link
		{solution, "This link shows a solution"},
		{`String(named("Next"))`, "undefined"},
	})
	p.MustBeAccessible("the question before a solution")
	mustGive(t, p, []trial{
		{`click("Try it yourself")` + stored, "p-elect.1.t1 false"},
		{`click("Start again")` + stored, "p-elect.1.t1 false"},
		{`visit("puzzles").then(goBack)` + timeOut(2) + stored, "p-elect.1.t2 false"},
		{solution + `.then(() => click("Show the solution"))`, "Watching does not count"},
		{`click("Back")` + stored, "p-elect.1.t2 true"},
	})
}
