package web_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/sim/report/page/browser"
)

// isOnScreen returns a condition: nothing covers the middle of an element.
func isOnScreen(selector string) string {
	return fmt.Sprintf(`((el, r = el?.getBoundingClientRect()) =>
		el?.contains(document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2)))(document.querySelector(%q))`, selector)
}

func TestCounterProposal(t *testing.T) {
	p, _ := openRun(t, pact(t))
	press(p, "Add a move by Dune")
	choose(p, "verb propose", "propose: plan-2, by: dune")
	p.Await(`document.querySelector(".details-pane .told-rows").textContent.includes("Dune proposes")`)
	p.Await(isOnScreen(".run-tab .logs") + ` && ` + isOnScreen(".run-tab h1") + ` && ` + isOnScreen(".step-form [name=remove]"))
	p.Await(`parley.workbench.whatIf.plan === "plan-2" && !document.querySelector(".change del")`)
	p.MustBeAccessible("the form of a proposal")
	added := browser.Eval[string](p, `parley.workbench.editor.text`)
	enter(p, "term watchers", "others"+kb.Enter, "watchers: others")
	text := browser.Eval[string](p, `parley.workbench.editor.text`)
	if first, _, _ := strings.Cut(added, "plan-2"); !strings.HasPrefix(text, first) {
		t.Errorf("the first plan has changed:\n%s", text)
	}
	choose(p, "verb abstain", "abstain: pact, by: dune")
	for _, want := range []string{text, added, pact(t)} {
		press(p, "Undo")
		awaitText(p, want)
	}
}

func TestDetailsOfAMoveWithoutAStep(t *testing.T) {
	p, _ := openLostVeto(t, 1280)
	focus(p, ".grip.of-mark.locked")
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
	p.Await(`document.activeElement.closest(".details-pane")?.textContent.includes("Moscow")`)
	browser.Do(p, chromedp.KeyEvent(kb.Escape))
	p.Await(`document.querySelector(".details-pane").hidden && document.activeElement.matches(".grip")`)
}
