package web_test

import (
	"testing"

	"github.com/chromedp/cdproto/input"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// holdAnswers keeps the answers to one question from the page, until deliverAnswers.
func holdAnswers(p *browser.Tab, name string) {
	browser.Eval[int](p, `((send) => {
		window.held = [];
		window.fetch = async (address, request) => {
			const response = await send(address, request);
			if (JSON.parse(request.body).name !== "`+name+`") return response;
			const text = await response.text();
			await new Promise((deliver) => (window.held ? held.push(deliver) : deliver()));
			const body = new ReadableStream({start: (stream) => stream.enqueue(new TextEncoder().encode(text + "\n"))});
			return {body}; // the page can read this without waiting for the browser
		};
		return 0;
	})(window.plainFetch ??= fetch)`)
}

func deliverAnswers(p *browser.Tab) {
	p.Await(`held.length > 0`)
	browser.Eval[int](p, `new Promise((done) => {
		for (const deliver of held) deliver();
		window.held = null;
		setTimeout(done, 0, 0);
	})`)
}

func middleOf(p *browser.Tab, selector string) [2]float64 {
	return browser.Eval[[2]float64](p, `(({x, y, width, height}) => [x + width / 2, y + height / 2])(
		document.querySelector("`+selector+`").getBoundingClientRect())`)
}

func TestUndoRightAfterADrag(t *testing.T) {
	for _, answer := range []string{"during the click", "after the click"} {
		t.Run("the answer comes "+answer, func(t *testing.T) {
			p, text := openLostVeto(t, 1280)
			from := gripOf(p)
			to := [2]float64{pointOf(p, 2, 4)[0], from[1]}
			p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
			p.Mouse(input.DispatchMouseEventTypeMouseMoved, to)
			awaitRun(p, "Rejected")
			holdAnswers(p, "play")
			p.Mouse(input.DispatchMouseEventTypeMouseReleased, to)

			undo := middleOf(p, ".change .btn")
			p.Mouse(input.DispatchMouseEventTypeMousePressed, undo)
			if answer == "during the click" {
				deliverAnswers(p)
			}
			p.Mouse(input.DispatchMouseEventTypeMouseReleased, undo)
			if answer == "after the click" {
				deliverAnswers(p)
			}
			p.Await(`!parley.workbench.whatIf.isWorking`)
			if browser.Eval[string](p, `parley.workbench.editor.text`) != text {
				t.Fatal("nothing was undone")
			}
			awaitRun(p, "Adopted")
			p.Await(`document.querySelector(".change .btn")?.textContent === "Redo"`)
		})
	}
}

func TestAnAnswerWaitsForAPressedButton(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	const showForm = `(parley.workbench.panes.show("Form"), 0)`
	browser.Eval[int](p, showForm)
	p.Await(`document.querySelector(".form .btn") !== null`)
	button := middleOf(p, ".form .btn")
	for _, release := range [][2]float64{{1, 1}, button} {
		holdAnswers(p, "form")
		browser.Eval[int](p, `window.pressed = document.querySelector(".form .btn"), `+showForm)
		p.Mouse(input.DispatchMouseEventTypeMousePressed, button)
		deliverAnswers(p)
		p.Mouse(input.DispatchMouseEventTypeMouseReleased, release)
		p.Await(`!pressed.isConnected`) // the answer is drawn, with or without a click
		isOpen := browser.Eval[bool](p, `document.querySelector("dialog[open]") !== null`)
		if want := release == button; isOpen != want {
			t.Errorf("after a release at %v, the dialog is open: %v, want %v", release, isOpen, want)
		}
	}
}
