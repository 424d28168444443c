//go:build !short

package class

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestJoinPageRecovers keeps one page open through a loss of the network and through two more classes.
func TestJoinPageRecovers(t *testing.T) {
	c := newTestClass(t, 1)
	p := browser.Open(t, c.address+"/"+c.code, 390, 844, false)
	says := func(words string) { p.Await(fmt.Sprintf(`document.body.innerText.includes(%q)`, words)) }
	const canSit = `document.querySelector(".wide")?.disabled === false && !document.body.innerText.includes("No connection")`
	next := func() {
		c.options.Folder, c.options.Port, c.options.anyPort = t.TempDir(), c.Port(), false
		c.restart()
		_, c.code, _ = c.Invitation()
		p.Await(`document.querySelector("#code") !== null && !document.body.innerText.includes("No connection")`)
		browser.Eval[bool](p, fmt.Sprintf(`((el) => (el.value = %q, el.dispatchEvent(new Event("input"))))(document.querySelector("#code"))`, c.code))
		p.Await(canSit)
	}
	end := func() {
		if err := c.end(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		says("The class has ended.")
	}
	sit := func() {
		browser.Eval[int](p, `(document.querySelector("#name").value = "Ada", document.querySelector(".wide").click(), 0)`)
		p.Await(`document.querySelector(".seat")?.dataset.tab === "brief" && !document.body.innerText.includes("has ended")`)
	}
	p.Await(canSit)
	browser.Eval[bool](p, `dispatchEvent(new Event("offline"))`)
	says("No connection")
	browser.Eval[bool](p, `dispatchEvent(new Event("online"))`)
	p.Await(canSit)
	end() // before Ada has sat down
	next()
	sit()
	end()
	next()
	sit()
}
