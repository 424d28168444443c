package main

import (
	_ "embed"
	"flag"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var sequences = flag.Int("sequences", 10, "how many random sequences a student plays on a slow engine")

//go:embed testdata/student.js
var student string

// quickExercise returns the template of an exercise as a packed file, with a fault, a question in
// free text, and checks that play only once.
func quickExercise(t *testing.T) []byte {
	t.Helper()
	changes := strings.NewReplacer("\nchecks:", "\n  - {id: why, ask: Explain the outcome}\n\nchecks:", "    expect:", "    seeds: 1\n    expect:",
		"script:\n", "script:\n  - {at: 9d, crash: harbour}\n")
	files := fstest.MapFS{}
	for _, name := range []string{"brief.md", "lesson.yaml", "start/talks.yaml", "solution/talks.yaml", "wrong/one-party/talks.yaml"} {
		text, err := fs.ReadFile(exercises.Template(), name)
		if err != nil {
			t.Fatal(err)
		}
		files[name] = &fstest.MapFile{Data: []byte(changes.Replace(string(text)))}
	}
	l, err := exercises.Load("mine", files)
	if err != nil {
		t.Fatal(err)
	}
	pack, err := lesson.Pack(l)
	if err != nil {
		t.Fatal(err)
	}
	return pack
}

// testSlowEngine checks that, in whatever order presses, typing and the engine's answers come,
// nothing that a student has typed or passed is lost, and the page comes to rest.
func testSlowEngine(t *testing.T, address string) {
	const perTab = 5 // each new tab begins while its engine still starts
	pack := quickExercise(t)
	for first := 0; first < depth.Cases(*sequences); first += perTab {
		t.Run(fmt.Sprint("from seed ", first), func(t *testing.T) {
			p := browser.Open(t, address, 1440, 900, false)
			browser.Eval[int](p, "(() => {"+student+"\nreturn 0})()")
			for seed := first; seed < min(first+perTab, depth.Cases(*sequences)); seed++ {
				for _, lost := range browser.Eval[[]string](p, fmt.Sprintf("study(%s, %d)", pack, seed)) {
					t.Errorf("seed %d, %s", seed, lost)
				}
			}
			p.MustBeClean("blob:")
		})
	}
}

// testEarlyPrediction presses "See what happens" before the engine has started.
func testEarlyPrediction(t *testing.T, address string) {
	p := browser.Open(t, address, 390, 844, false)
	browser.Eval[int](p, `(async () => {
		const {workbench} = parley, fresh = workbench.opening.list.exercises[13];
		workbench.engine.first.restart(false);
		workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
		for (const field of document.querySelectorAll(".predict fieldset")) field.querySelector("input").click();
		document.querySelector(".predict > .btn").click();
		return 0;
	})()`)
	p.Await(`document.querySelector(".study").checkVisibility() && parley.workbench.openFile.quick !== null`)
	p.MustBeLegible("the task of exercise 14", ".brief, .study")
	browser.Eval[int](p, `(document.querySelector(".brief .next").click(), 0)`)
	p.Await(`document.querySelector(".run-tab h1")?.innerText === "1 of 2 has consented." && document.querySelector(".logs").checkVisibility()`)
	p.MustBeLegible("the outcome of exercise 14", ".run-tab :is(.outcome, .machines)")
	p.MustBeClean("blob:")
}
