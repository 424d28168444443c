package main

import (
	"testing"

	"github.com/parley-sim/parley/sim/report/page/browser"
)

// testStage goes from the first page to the stage, plays a scene in WebAssembly, and comes back.
func testStage(t *testing.T, address string) {
	p := browser.Open(t, address, 1280, 720, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	click := func(words string) {
		button := `[...document.querySelectorAll("button")].find((b) => b.checkVisibility() && b.textContent === "` + words + `")`
		p.Await(button + ` !== undefined`)
		browser.Eval[int](p, `(`+button+`.click(), 0)`)
	}
	for _, words := range []string{"The stage", "Parted leader", "Run on", "Run on", "Run on"} {
		click(words)
	}
	p.Await(`document.querySelector(".stage-steps").textContent.includes("The end of the scene")`)
	if got := browser.Eval[int](p, `document.querySelectorAll(".stage .box.sure[aria-label^='Entry 4, term 3: no-op']").length`); got != 5 {
		t.Errorf("at the end of the scene, %d logs have the new leader's entry, want 5", got)
	}
	click("‹ Parley")
	p.Await(`document.querySelector(".board").checkVisibility()`)
}

// testMoment checks that exercise 19 opens when Paris comes back with its tail, and at the end after a change.
func testMoment(t *testing.T, address string) {
	p := browser.Open(t, address, 1440, 900, false)
	t.Cleanup(func() { p.MustBeClean("blob:") })
	p.Await(`document.body.classList.contains("ready")`)
	browser.Eval[int](p, `(async () => {
		const {workbench} = parley, fresh = workbench.opening.list.exercises.find((x) => x.title.startsWith("19."));
		workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
		for (const q of fresh.questions) workbench.exercise.answer(q.id, q.options[0]?.value ?? "5");
		await workbench.exercise.do("predict");
		return 0;
	})()`)
	p.Await(`document.querySelector(".machine-event").textContent === "Machines restarted: Paris."`)
	browser.Eval[int](p, `(parley.workbench.editor.replace(parley.workbench.editor.text.replace("crash: [paris, london]", "crash: [paris, warsaw]")), 0)`)
	p.Await(`document.querySelector(".clock").textContent.endsWith("the end")`)
}
