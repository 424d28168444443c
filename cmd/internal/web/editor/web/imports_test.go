package web_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestPastedTable pastes a table as spreadsheets copy it, and gives a column another role.
func TestPastedTable(t *testing.T) {
	table, _ := json.Marshal(`<style>.xl65 {text-decoration:line-through;}</style><table>
		<tr><td>Article<td>Value<td>Draft<td>North<td>South<td>Status
		<tr><td rowspan=3>Start<td sdval="45749" sdnum="1033;0;MM/DD/YY">04/02/25<td>x<td colspan=2 style="color:red">refuses<td x:num="19.6">20
		<tr><td>&lt;b&gt;Later<td><td class=xl65>refuses<td><s>refuses</s> accepts<td>
		<tr><td>Never<td><td><td><td></table>`)
	p := openWithoutFile(t, 1440, 900)
	browser.Eval[int](p, `(() => {
		const clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", "not this");
		clipboardData.setData("text/html", `+string(table)+`);
		document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
		return 0;
	})()`)
	p.Await(`document.querySelector("dialog")?.textContent.includes("Struck out, so it does not count: D3")`)
	browser.Eval[int](p, `(() => {
		const role = document.querySelector("select[name=F]");
		role.value = "party";
		role.dispatchEvent(new Event("change"));
		return 0;
	})()`)
	p.Await(`document.querySelector("dialog").textContent.includes("gives points") && document.activeElement.name === "F"`)
	press(p, "Open as a new scenario")
	p.Await(`parley.workbench.editor.text.includes("[north, south, status]")`)
	got := browser.Eval[string](p, `parley.workbench.editor.text`)
	if strings.Count(got, "red_lines:\n        - {start: 2025-04-02}\n") != 2 || !strings.Contains(got, "2025-04-02: 19.6") || !strings.Contains(got, "accepts:\n        - {start: b-later}") {
		t.Errorf("got\n%s", got)
	}
}

// TestPasteIsWhatSheSees pastes text that runs over its neighbour, comments, and marks of footnotes.
func TestPasteIsWhatSheSees(t *testing.T) {
	table, _ := json.Marshal(`<table><tr><td>Article<td>Value<td>Draft<td>North<td>South
		<tr><td>Zone<td>Wide<a class="comment-indicator"></a><comment>A bluff</comment><td>x<td colspan=2 style='mso-ignore:colspan'>must have
		<tr><td><td>9 km<sup>2</sup><span class=MsoCommentReference><a class=msocomanchor href="#_msocom_1">[AB1]</a></span><td><td>20<sup>1</sup><td>
		<tr><td><td>None<a href="#_ftn1"><span class=MsoFootnoteReference>[1]</span></a><td><td><td></table>`)
	p := openWithoutFile(t, 1440, 900)
	browser.Eval[int](p, `(() => {
		const clipboardData = new DataTransfer();
		clipboardData.setData("text/html", `+string(table)+`);
		document.body.dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true}));
		return 0;
	})()`)
	p.Await(`document.querySelector("dialog")?.textContent.includes("may be rounded, as in D3")`)
	press(p, "Open as a new scenario")
	p.Await(`parley.workbench.editor.text.includes("[north, south]")`)
	got := browser.Eval[string](p, `parley.workbench.editor.text`)
	if !strings.Contains(got, "{wide: Wide, 9-km2: 9 km2, none: None}") || !strings.Contains(got, "9-km2: 20,") || !strings.Contains(got, "name: South\n    policy: {}") {
		t.Errorf("got\n%s", got)
	}

	// The file that was open before is the earlier round.
	browser.Eval[int](p, `([...document.querySelectorAll(".menu.wide button")].find((b) => b.textContent.startsWith("What moved")).click(), 0)`)
	p.Await(`document.querySelector("dialog .choice")?.textContent.includes("previously open")`)
	browser.Eval[int](p, `(document.querySelector("dialog .choice").click(), 0)`)
	p.Await(`document.querySelector("dialog iframe")?.srcdoc.includes("What moved")`)
}
