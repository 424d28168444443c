package web_test

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestTabsLoseNothing lets three tabs change, open and forget files and work on exercises, in a
// random order. After each step, the browser has the last work of each tab, and nothing forgotten.
func TestTabsLoseNothing(t *testing.T) {
	p, _ := openEditor(t, nil, 1440, 900, false)
	got := browser.Eval[string](p, `(() => {
		const Kept = parley.workbench.kept.constructor, KEY = "parley.workbench";
		for (let seed = 1; seed <= 100; seed++) {
			let state = seed * 7919, n = 0;
			const random = (below) => (state = state * 48271 % 2147483647) % below;
			localStorage.setItem(KEY, JSON.stringify({version: 2, text: "<released>", from: "<example>", recent: [{title: "Old", text: "<old>", at: 1}], exercises: {}}));
			const start = () => { const kept = new Kept(); return {kept, file: {title: "A", text: kept.text || "<example>", from: kept.from || "<example>"}}; };
			const tabs = [start(), start(), start()], must = new Set(["<released>", "<old>"]), gone = new Set(), hints = {}, steps = [];
			for (let step = 0; step < 40; step++) {
				const i = random(3), tab = tabs[i], what = ["change", "change", "open", "look", "reload", "forget", "hint"][random(7)];
				steps.push(what + i);
				if (what === "change") {
					must.delete(tab.file.text);
					must.add(tab.file.text = "<" + ++n + ">");
				} else if (what === "open") {
					gone.delete(tab.file.text); // a tab that still has it open stores it again
					tab.kept.leave(tab.file);
					tab.file = {title: "B", text: "<example " + ++n + ">", from: "<example " + n + ">"};
				} else if (what === "reload") {
					tabs[i] = start();
					gone.delete("<example>");
				} else if (what === "forget") {
					const [file] = tab.kept.recent;
					if (file) tab.kept.forget([file.text]), must.delete(file.text), gone.add(file.text);
				} else if (what === "hint") {
					const id = "x" + random(2), work = tab.kept.exercises[id] ??= {text: "", hints: 0};
					hints[id] = Math.max(hints[id] ?? 0, ++work.hints);
				}
				tabs[i].kept.keep(tabs[i].file);
				const all = JSON.parse(localStorage.getItem(KEY)), texts = [all.text, ...all.recent.map((r) => r.text)];
				const wrong = [...[...must].filter((text) => !texts.includes(text)).map((text) => "lost " + text), ...[...gone].filter((text) => texts.includes(text)).map((text) => "kept " + text),
					...Object.keys(hints).filter((id) => all.exercises[id]?.hints !== hints[id]).map((id) => "hints of " + id)];
				if (wrong.length) return "seed " + seed + ": " + wrong + " after " + steps;
			}
		}
		return "";
	})()`)
	if got != "" {
		t.Error(got)
	}
}
