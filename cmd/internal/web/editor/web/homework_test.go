package web_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// mouse does exercises without keys.
type mouse struct{ *browser.Tab }

func (p mouse) settle() {
	p.Await(`document.querySelector(".run-tab:not(.behind) .grip")?.checkVisibility() && ` + isSettled)
}

// open opens an exercise, and makes any predictions.
func (p mouse) open(number int) {
	browser.Eval[int](p.Tab, fmt.Sprintf(`(async () => {
		const {workbench} = parley, fresh = workbench.opening.list.exercises.find((x) => x.title.startsWith("%d."));
		workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
		for (const q of fresh.questions) workbench.exercise.answer(q.id, q.options[0]?.value ?? "5");
		await workbench.exercise.do("predict");
		return 0;
	})()`, number))
	p.settle()
}

func (p mouse) click(selector string) {
	p.Await(fmt.Sprintf(`document.querySelector(%q)?.checkVisibility()`, selector))
	browser.Eval[int](p.Tab, fmt.Sprintf(`(document.querySelector(%q).scrollIntoView({block: "nearest"}), 0)`, selector))
	point := centreOf(p.Tab, selector)
	p.Mouse(input.DispatchMouseEventTypeMousePressed, point)
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, point)
	p.settle()
}

// wipe drags along a row for half a day, and chooses a lost disk.
func (p mouse) wipe(row int, day float64) {
	p.click(".panel > .close")
	// The page rescales the axis in a timer after the form has closed. Timers fire in order.
	browser.Eval[int](p.Tab, `new Promise((resolve) => setTimeout(() => resolve(0)))`)
	drag(p.Tab, pointOf(p.Tab, row, day), pointOf(p.Tab, row, day+0.5))
	p.click(`.step-form [name="verb wipe"]`)
}

// TestHomeworkNeedsNoKeys solves exercises with the gestures that their hints name.
func TestHomeworkNeedsNoKeys(t *testing.T) {
	tab := openWithoutFile(t, 1366, 768)
	p := mouse{tab}
	for _, c := range []struct {
		number        int
		hint, toggles string
	}{
		{2, "Click a crash or a restart", "london"},
		{5, "Click the network partition on Day 3", "warsaw"},
		{14, "Click the cut link on Day 4", "kyiv"},
		{16, "Drag along a row", "london warsaw"},
		{18, "Click the restart on Day 5", "london warsaw paris moscow"},
		{19, "Click the crash on Day 3", "london warsaw"},
	} {
		p.open(c.number)
		hint := browser.Eval[string](p.Tab, `document.querySelector(".change").textContent`)
		namesMore := strings.Contains(hint, "move") || strings.Contains(hint, "vote") || strings.Contains(hint, "Drag") && c.number != 16
		if namesMore || !strings.Contains(hint, c.hint) {
			t.Errorf("exercise %d has the hint %q, want %q and no gesture outside the task", c.number, hint, c.hint)
		}
		p.click(".grip.of-task")
		for id := range strings.FieldsSeq(c.toggles) {
			p.click(`.step-form [name="capital ` + id + `"]`)
			if said := browser.Eval[string](tab, `document.querySelector(".step-form .why-not").textContent`); said != "" {
				t.Errorf("exercise %d, after a click on %s: %s", c.number, id, said)
			}
		}
		if c.number == 16 {
			p.wipe(1, 3)
			p.wipe(2, 4)
		}
		text := browser.Eval[string](p.Tab, `parley.workbench.editor.text`)
		if !solves(t, c.number, text) {
			t.Errorf("the clicks do not solve exercise %d:\n%s", c.number, text[strings.Index(text, "script:"):])
		}
	}
}

func TestACheckWaitsForTheLastClick(t *testing.T) {
	tab := openWithoutFile(t, 1366, 768)
	p := mouse{tab}
	p.open(5)
	p.click(".grip.of-task")
	isCurrent := browser.Eval[bool](tab, `(async ({exercise, editor}) => {
		const before = editor.text;
		document.querySelector('.step-form [name="capital warsaw"]').click();
		await exercise.do("check");
		return editor.text !== before && exercise.checked.text === editor.text;
	})(parley.workbench)`)
	if !isCurrent {
		t.Error("the check has marked the file as it was before the click")
	}
}

// TestTasksFit checks that no drawing in a task is wrapped on a laptop's screen.
func TestTasksFit(t *testing.T) {
	p := openWithoutFile(t, 1366, 768)
	added := browser.Eval[map[string]int](p, `(async () => {
		const {workbench} = parley, added = {};
		for (const fresh of workbench.opening.list.exercises.filter((x) => !x.command)) {
			workbench.open({title: fresh.title, text: fresh.work.text}, fresh.work.text, await workbench.exercise.restore(fresh));
			for (const el of document.querySelectorAll(".brief pre")) {
				const lines = Math.round(el.clientHeight / parseFloat(getComputedStyle(el).lineHeight));
				added[el.textContent] = lines - el.textContent.split("\n").length;
			}
		}
		return added;
	})()`)
	if len(added) == 0 {
		t.Error("no task has a drawing")
	}
	for drawing, n := range added {
		if n != 0 {
			t.Errorf("the page adds %d lines to\n%s", n, drawing)
		}
	}
}

type nativePlayer struct{}

func (nativePlayer) Play(ctx context.Context, games []lesson.Game) []lesson.Played {
	all := make([]lesson.Played, len(games))
	for i, g := range games {
		s, err := scenarios.Parse(g.File, g.Text)
		if all[i].Err = err; err == nil {
			all[i].Report, all[i].Err = sim.Play(ctx, s, sim.Options{Seed: &g.Seed})
		}
	}
	return all
}

func solves(t *testing.T, number int, text string) bool {
	t.Helper()
	l, err := lesson.Find(fmt.Sprint(number))
	if err != nil {
		t.Fatal(err)
	}
	files, err := l.Solution()
	if err != nil {
		t.Fatal(err)
	}
	files[l.Edit] = []byte(text)
	g, err := lesson.GradeFiles(t.Context(), l, files, nativePlayer{}, lesson.Options{Seeds: 1})
	if err != nil {
		t.Fatal(err)
	}
	return g.Passed
}
