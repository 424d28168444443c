package web_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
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
	p.Await(`document.querySelector(".panel .told-rows").textContent.includes("Dune proposes")`)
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
	press(p, "Redo")
	awaitText(p, added)
}

func TestTheFormOfOneOfTwoPlans(t *testing.T) {
	p, _ := openRun(t, `format: 2
capitals: [upland, delta, mesa]
procedure: {rule: unanimous, window: 6d}
plans:
  truce: {terms: {buffer: 10 km, ports: open}}
  counter: {terms: {buffer: 5 km, monitors: none}}
script:
  - {at: day 1, propose: truce, by: upland}
  - {at: day 2, propose: counter, by: delta}
  - {at: day 3, amend: counter, set: {toll: low}, by: delta}
  - {at: day 4, veto: counter, by: upland}
  - {at: day 5, amend: counter, set: {road: open}, by: delta}
`)
	const places = `JSON.stringify([...document.querySelectorAll(".plot > svg, .plan-name, .grip.of-mark")]
		.map((el) => el.getBoundingClientRect()))`
	clickMove := func(name string) {
		at := centreOf(p, `.grip.of-mark[aria-label*="`+name+`"]`)
		drag(p, at, at)
		p.Await(isOnScreen(".step-form [name=remove]"))
	}
	before := browser.Eval[string](p, places)
	clickMove("veto")
	if now := browser.Eval[string](p, places); now != before {
		t.Errorf("the form has moved the picture from\n%s to\n%s", before, now)
	}
	const cited = `[...document.querySelectorAll(".step-form [name^=citing]")].map((el) => el.name.slice(7)).sort().join()`
	if got, want := browser.Eval[string](p, cited), "buffer,monitors,toll"; got != want {
		t.Errorf("the veto can cite %s, want %s", got, want)
	}

	browser.Do(p, chromedp.KeyEvent(kb.Escape))
	focus(p, `.grip.of-mark[aria-label^="Delta"][aria-label*="proposal"]`)
	browser.Do(p, chromedp.KeyEvent(kb.Delete))
	p.Await(`!parley.workbench.editor.text.includes("propose: counter") && ` + isSettled)
	press(p, "Add a move by Mesa")
	choose(p, "verb propose", "propose: plan-3, by: mesa")
	enter(p, "Plan name", "The river truce"+kb.Enter, "plan-3: {title: The river truce")
}

func TestDetailsOfAMoveWithoutAStep(t *testing.T) {
	p, _ := openLostVeto(t, 1280)
	focus(p, ".grip.of-mark.locked")
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
	p.Await(`document.activeElement.closest(".details-pane")?.textContent.includes("Moscow")`)
	browser.Do(p, chromedp.KeyEvent(kb.Escape))
	p.Await(`document.querySelector(".details-pane").hidden && document.activeElement.matches(".grip")`)
}

func TestACounterProposalBecomesARival(t *testing.T) {
	p, _ := openRun(t, pact(t))
	press(p, "Add a move by Dune")
	choose(p, "verb propose", "propose: plan-2, by: dune")
	choose(p, "rival pact", "rival_of: [pact]")
	p.Await(`document.querySelector('.panel [name="rival pact"]').getAttribute("aria-pressed") === "true"`)
	p.MustBeAccessible("the form of a rival proposal")
}
