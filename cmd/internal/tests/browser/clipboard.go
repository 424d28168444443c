package browser

import (
	"fmt"

	"github.com/chromedp/cdproto/input"
)

// Copy puts a text on the browser's clipboard. Afterwards, no element has the focus.
func (p *Tab) Copy(text string) {
	p.t.Helper()
	Eval[int](p, fmt.Sprintf(`{
		const field = document.body.appendChild(document.createElement("textarea"));
		field.value = %q;
		field.focus();
		field.select();
	} 0`, text))
	p.Press("copy")
	Eval[int](p, `(document.activeElement.remove(), 0)`)
}

// Press presses the key for one of the browser's editing commands, such as "paste".
func (p *Tab) Press(command string) {
	p.t.Helper()
	call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyDown, Commands: []string{command}})
	call(p, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: input.DispatchKeyEventTypeKeyUp})
}
