package browser

import (
	"os"

	"github.com/chromedp/cdproto/emulation"
)

// Resize gives the window another size.
func (p *Tab) Resize(width, height int64) {
	p.t.Helper()
	call(p, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
}

// MustBeAccessible fails the test if axe-core finds something that keeps people with a disability from
// using the page. It checks only if PARLEY_AXE is the path of axe.min.js. The parameter "where" names
// the state of the page for the message.
func (p *Tab) MustBeAccessible(where string) {
	p.t.Helper()
	file := os.Getenv("PARLEY_AXE")
	if file == "" {
		return
	}
	if !Eval[bool](p, `"axe" in window`) {
		axe, err := os.ReadFile(file)
		if err != nil {
			p.t.Fatal(err)
		}
		Eval[int](p, string(axe)+";0")
	}
	if found := Eval[string](p, runAxe); found != "" {
		p.t.Errorf("%s, at a width of %d pixels, axe-core found:\n%s", where, Eval[int](p, "innerWidth"), found)
	}
}

const runAxe = `axe.run({resultTypes: ["violations"]}).then((r) => r.violations.map((v) => v.id + ": " +
	v.nodes.slice(0, 3).map((n) => n.html.slice(0, 160) + " " + n.any.concat(n.all).map((c) => c.message).join(" ")).join(" | ")).join("\n"))`
