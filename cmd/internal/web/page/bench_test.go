package page

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// monthScenario returns a scenario of 30 days with many consents and statements, and some faults.
func monthScenario(capitals int) string {
	var b strings.Builder
	b.WriteString("scenario: month\nstart: 2025-03-02T15:00:00Z\nhorizon: 30d\ncapitals:\n")
	ids := make([]string, capitals)
	for i := range ids {
		ids[i] = fmt.Sprintf("capital%d", i)
		fmt.Fprintf(&b, "  %s: {role: mediator}\n", ids[i])
	}
	all := strings.Join(ids, ", ")
	fmt.Fprintf(&b, "terms:\n  force: {choice: [none, un, coalition]}\nprocedures:\n  plan:\n    stages:\n"+
		"      - {name: all, members: [%s], rule: {unanimous: true}, window: 29d}\nplans:\n  truce: {terms: {force: coalition}}\nscript:\n", all)
	fmt.Fprintf(&b, "  - {at: 0h, propose: truce, by: %s}\n", ids[0])
	for i := range capitals {
		fmt.Fprintf(&b, "  - {at: %dh, consent: truce, by: %s}\n", 6+i, ids[i])
		fmt.Fprintf(&b, "  - {at: %dh, say: \"What we think of it\", by: %s}\n", 100+20*i, ids[i])
	}
	fmt.Fprintf(&b, "  - {at: 3d, cut: [%s, %s]}\n  - {at: 5d, crash: %s}\n  - {at: 8d, restart: %s}\n  - {at: 12d, heal: all}\n", ids[1], ids[2], ids[0], ids[0])
	fmt.Fprintf(&b, "  - {at: 10d, amend: truce, by: %s, set: {force: un}}\n", ids[3])
	for i := range capitals {
		fmt.Fprintf(&b, "  - {at: %dh, consent: truce, by: %s}\n", 300+15*i, ids[i])
	}
	return b.String()
}

// frameRate runs a script in each of n+1 frames, and returns the frames per second. In the script,
// i is the number of the frame, from 0 to n.
func frameRate(p *browser.Tab, n int, script string) float64 {
	return browser.Eval[float64](p, fmt.Sprintf(`new Promise(done => {
		const n = %d;
		let i = 0, first;
		const frame = now => {
			first ??= now;
			%s;
			if (i++ < n) return requestAnimationFrame(frame);
			done(1000 * (i - 1) / (now - first));
		};
		requestAnimationFrame(frame);
	})`, n, script))
}

// BenchmarkScrub measures how long a large page takes to open, and how many frames per second it
// draws: while it is idle, while the slider moves, and while the pointer moves in the lanes. To
// scrub is to drag a slider. The lanes are the picture that has a row for each capital.
func BenchmarkScrub(b *testing.B) {
	run := play(b, "month.yaml", []byte(monthScenario(21)))
	address := savePage(b, "", run)
	for b.Loop() {
		p := browser.Open(b, address, wide, 900, false)
		ready := browser.Eval[float64](p, `performance.getEntriesByName("ready")[0].startTime`)
		idleRate := frameRate(p, 200, "")
		steps := browser.Eval[int](p, `Number(document.querySelector(".track input").max)`)
		sliderRate := frameRate(p, 2*steps, `const s = document.querySelector(".track input"); s.value = i % (Number(s.max) + 1);
			s.dispatchEvent(new Event("input", {bubbles: true}))`)
		// Show the part about the machines, and zoom in so that the page also draws messages and
		// moves the view. Then drag the pointer along the ruler at the top of the lanes.
		unfoldLanes(p)
		browser.Eval[int](p, `(() => {const a = document.querySelector(".lane-area"); a.setPointerCapture = () => {};
			for (const key of "++") a.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true})); return 0})()`)
		laneRate := frameRate(p, 240, `const a = document.querySelector(".lane-area"), box = a.getBoundingClientRect();
			a.dispatchEvent(new PointerEvent(i ? "pointermove" : "pointerdown", {clientX: box.left + box.width * i / n, clientY: box.top + 10, pointerId: 1, bubbles: true}))`)
		for name, value := range map[string]float64{"ms-to-interactive": ready,
			"frames/s": sliderRate, "frames/s-idle": idleRate,
			"frames/s-in-lanes": laneRate, "steps": float64(steps)} {
			b.ReportMetric(value, name)
		}
		p.MustBeClean()
	}
	b.ReportMetric(float64(len(renderPage(b, "", run)))/1e6, "MB")
}
