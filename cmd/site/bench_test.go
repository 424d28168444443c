package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
)

// grown returns a text with five parties, who have points for each value and a few red lines, and
// two drafts.
func grown(articles int) string {
	r := rand.New(rand.NewPCG(1, 0))
	var b strings.Builder
	list := func(item func() string) {
		for i := range articles {
			fmt.Fprintf(&b, "      t%d: %s\n", i, item())
		}
	}
	b.WriteString("scenario: grown\ncapitals:\n  mediator: {role: mediator}\n")
	for p := range 5 {
		fmt.Fprintf(&b, "  p%d:\n    walk_away: %d\n    policy:\n      red_lines:\n", p, articles*9/2)
		for range articles / 28 {
			fmt.Fprintf(&b, "        - {t%d: o%d}\n", r.IntN(articles), r.IntN(3))
		}
		b.WriteString("    scores:\n")
		list(func() string { return fmt.Sprintf("{o0: %d, o1: %d, o2: %d}", r.IntN(10), r.IntN(10), r.IntN(10)) })
	}
	b.WriteString("terms:\n")
	for i := range articles {
		fmt.Fprintf(&b, "  t%d: {title: %d. Article, choice: {o0: First way, o1: Second way, o2: Third way}}\n", i, i+1)
	}
	b.WriteString("procedures: {signing: {stages: [{members: [p0, p1, p2, p3, p4], rule: unanimous, window: 15d}]}}\nplans:\n")
	for _, plan := range []string{"first", "second"} {
		b.WriteString("  " + plan + ":\n    terms:\n")
		list(func() string { return fmt.Sprint("o", r.IntN(3)) })
	}
	return b.String() + "script:\n  - {at: 0h, propose: first, by: mediator}\n  - {at: 0h, propose: second, by: mediator}\n"
}

// BenchmarkPress presses values in Chromium: of the 28 points, and of a text with 280 articles. It
// reports the median time until the page shows the new verdict and until it shows the whole board,
// and the longest time in which it could not answer a key meanwhile.
func BenchmarkPress(b *testing.B) {
	b.Chdir("../..")
	file := filepath.Join(b.TempDir(), "parley.html")
	if err := write(b.Context(), file); err != nil {
		b.Fatal(err)
	}
	_, points, _ := scenarios.Open("points-28")
	for _, c := range [][2]string{{"28", string(points)}, {"280", grown(280)}} {
		b.Run(c[0], func(b *testing.B) {
			p := openText(b, "file://"+file, 1440, 900, false)
			p.Await(`document.body.classList.contains("ready")`)
			text, _ := json.Marshal(c[1])
			browser.Eval[int](p, `(parley.workbench.open({title: "", text: `+string(text)+`}), 0)`)
			var verdict, board, busy []float64
			for b.Loop() {
				p.Await(`parley.workbench.openFile.quick && !parley.workbench.engine.first.calls.open.size`)
				ms := browser.Eval[[]float64](p, `new Promise((done) => {
					const w = parley.workbench, {matrix} = w.board, start = performance.now();
					let last = start, busy = 0;
					const tick = () => (busy = Math.max(busy, performance.now() - last), last = performance.now());
					const timer = setInterval(tick, 1);
					w.played = false;
					let verdict = 0;
					matrix.show = (...all) => {
						delete matrix.show;
						matrix.show(...all);
						document.body.offsetHeight; // lays the page out
						verdict = performance.now() - start;
					};
					w.answer = (...all) => {
						delete w.answer;
						w.answer(...all);
						document.body.offsetHeight;
						clearInterval(timer);
						done([verdict, tick() - start, busy]);
					};
					const rows = document.querySelectorAll(".article:has([role=radio])");
					rows[(w.questions.turn * 5) % rows.length].querySelector(".opt:not(.now)").click();
				})`)
				verdict, board, busy = append(verdict, ms[0]), append(board, ms[1]), append(busy, ms[2])
			}
			for unit, all := range map[string][]float64{"ms/verdict": verdict, "ms/board": board, "ms/busy": busy} {
				b.ReportMetric(slices.Sorted(slices.Values(all))[len(all)/2], unit)
			}
		})
	}
}
