package browser

import (
	"encoding/json"
	"testing"
)

// WebDriver is a page in Firefox or WebKit. Both take the same commands, each over its own kind of connection.
type WebDriver struct {
	t    testing.TB
	send func(command string, params map[string]any) json.RawMessage // the commands have Firefox's names
}

// Await waits for the element that an XPath names, and returns the id that WebDriver gives
// to this element.
func (w *WebDriver) Await(xpath string) string {
	w.t.Helper()
	var found struct{ Value map[string]string }
	if err := json.Unmarshal(w.send("WebDriver:FindElement", map[string]any{"using": "xpath", "value": xpath}), &found); err != nil {
		w.t.Fatal(err)
	}
	for _, id := range found.Value {
		return id
	}
	return ""
}

// Click waits for the element that an XPath names, and clicks on it.
func (w *WebDriver) Click(xpath string) {
	w.t.Helper()
	w.send("WebDriver:ElementClick", map[string]any{"id": w.Await(xpath)})
}

// Drag drags with the mouse between the two points that a JavaScript expression gives, as [[x, y], [x, y]].
func (w *WebDriver) Drag(expression string) {
	w.t.Helper()
	var points struct{ Value [2][2]float64 }
	script := map[string]any{"script": "return " + expression, "args": []any{}}
	if err := json.Unmarshal(w.send("WebDriver:ExecuteScript", script), &points); err != nil {
		w.t.Fatal(err)
	}
	to := func(p [2]float64) map[string]any {
		return map[string]any{"type": "pointerMove", "x": int(p[0]), "y": int(p[1])}
	}
	button := func(what string) map[string]any { return map[string]any{"type": what, "button": 0} }
	steps := []any{to(points.Value[0]), button("pointerDown"), to(points.Value[1]), button("pointerUp")}
	mouse := map[string]any{"type": "pointer", "id": "mouse", "actions": steps}
	w.send("WebDriver:PerformActions", map[string]any{"actions": []any{mouse}})
}
