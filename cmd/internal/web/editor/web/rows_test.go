package web_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const isSettled = `(({isShown, isWorking}) => isShown && !isWorking)(parley.workbench.whatIf)`

// openRun shows a text on Run, with the editor closed.
func openRun(t *testing.T, text string) (*browser.Tab, string) {
	t.Helper()
	p, file := openEditor(t, func(string) string { return text }, 1280, 800, false)
	if browser.Eval[bool](p, `parley.workbench.views.editing`) {
		press(p, "YAML")
	}
	click(p, ".views :first-child")
	p.Await(isSettled + ` && parley.workbench.whatIf.parts.view.geometry.width > 800`)
	return p, file
}

func awaitPart(p *browser.Tab, part string) {
	p.Await(fmt.Sprintf(`parley.workbench.editor.text.includes(%q) && %s`, part, isSettled))
}

func focus(p *browser.Tab, selector string) {
	p.Await(fmt.Sprintf(`((el) => (el?.focus(), el === document.activeElement))(document.querySelector(%q))`, selector))
}

// choose presses a button of the form, and waits until the file has some words.
func choose(p *browser.Tab, name, part string) {
	focus(p, ".step-form [name='"+name+"']")
	click(p, ".step-form [name='"+name+"']")
	awaitPart(p, part)
}

// enter types into a field of the form.
func enter(p *browser.Tab, name, keys, part string) {
	focus(p, ".step-form [name='"+name+"']")
	browser.Eval[int](p, `(document.activeElement.select(), 0)`)
	browser.Do(p, chromedp.KeyEvent(keys))
	awaitPart(p, part)
}

func drag(p *browser.Tab, from, to [2]float64) {
	p.Mouse(input.DispatchMouseEventTypeMousePressed, from)
	p.Mouse(input.DispatchMouseEventTypeMouseMoved, to)
	p.Mouse(input.DispatchMouseEventTypeMouseReleased, to)
}

func centreOf(p *browser.Tab, selector string) [2]float64 {
	const centre = `((r) => [r.x + r.width / 2, r.y + r.height / 2])(document.querySelector(%q).getBoundingClientRect())`
	return browser.Eval[[2]float64](p, fmt.Sprintf(centre, selector))
}

// drawnGrips lists the middle of each grip, and the lines of the steps that the picture has there. A deadline has none.
const drawnGrips = `(() => {
	const {geometry, timeline} = parley.workbench.whatIf.parts.view, corner = timeline.svg.getBoundingClientRect();
	return [...document.querySelectorAll(".grip[role=slider]")].map((grip) => {
		const r = grip.getBoundingClientRect(), [x, y] = [r.x + r.width / 2, r.y + r.height / 2];
		const has = ({left, right, top, bottom}, dx, dy) => left <= x - dx && x - dx <= right && top <= y - dy && y - dy <= bottom;
		const mark = geometry.marks.find(({el, lane}) => lane && has(el.getBoundingClientRect(), 0, 0))?.mark;
		const wider = (box) => ({...box, left: box.left - 13, right: box.right + 13});
		const fault = geometry.spans.find(({span, box}) => !span.plan && span.step && has(wider(box), corner.x, corner.y))?.span;
		const [start, end] = [fault?.step, fault?.endStep ?? fault?.step];
		const steps = mark && grip.matches(".of-mark") ? [mark.step] : grip.matches(".of-start") ? [start] : grip.matches(".of-end") ? [end] : [start, end];
		const isLate = x - corner.x > (geometry.left + geometry.right) / 2 && !grip.matches(".of-body");
		return {Name: grip.ariaLabel, X: x, Y: y, By: isLate ? -70 : 70, Lines: [...new Set(steps.filter(Boolean).map(({line}) => line))]};
	});
})()`

func TestEachGripChangesItsOwnStep(t *testing.T) {
	seeds := `coalition-of-the-willing lancaster-house minerals-and-backstop moscow-red-line
		one-month-truce oval-office-rift temporary-pause washington-august`
	for _, id := range depth.Sample(strings.Fields(seeds)) {
		t.Run(id, func(t *testing.T) {
			_, text, _ := scenarios.Open(id)
			p, _ := openRun(t, string(text))
			const spare = `document.querySelector(".run-tab .play").getBoundingClientRect().top -
				document.querySelector(".plot").getBoundingClientRect().bottom`
			if room := browser.Eval[float64](p, spare); room < 0 {
				t.Errorf("the rows end %v pixels below the first screen", -room)
			}
			p.MustBeAccessible(id)
			for plan := range browser.Eval[int](p, `document.querySelectorAll(".run-tab .plan-name").length`) {
				click(p, fmt.Sprintf(".run-tab .plan-name:nth-child(%d)", 2*plan+1))
				takeEachGrip(t, p, string(text))
			}
		})
	}
}

func takeEachGrip(t *testing.T, p *browser.Tab, text string) {
	type grip struct {
		Name     string
		X, Y, By float64
		Lines    []int
	}
	grips := browser.Eval[[]grip](p, drawnGrips)
	if len(grips) < 2 {
		t.Errorf("the plan has only the grips %v", grips)
	}
	before := strings.Split(text, "\n")
	for i := range grips {
		g := browser.Eval[[]grip](p, drawnGrips)[i]
		drag(p, [2]float64{g.X, g.Y}, [2]float64{g.X + g.By, g.Y})
		p.Await(isSettled)
		var steps []int
		windows := 0
		for n, line := range strings.Split(browser.Eval[string](p, `parley.workbench.editor.text`), "\n") {
			switch {
			case n < len(before) && line == before[n]:
			case strings.Contains(line, "window:"):
				windows++
			default:
				steps = append(steps, n+1)
			}
		}
		if isDeadline := len(g.Lines) == 0; fmt.Sprint(steps) != fmt.Sprint(g.Lines) || isDeadline != (windows == 1) {
			t.Fatalf("%+v has changed the lines %v and %d windows: %s", g, steps, windows,
				browser.Eval[string](p, `document.querySelector(".change").innerText`))
		}
		click(p, ".change .btn")
		awaitText(p, text)
	}
}

func TestDrawANegotiation(t *testing.T) {
	p, _ := openRun(t, scenarios.Starter)
	bar := centreOf(p, ".grip.of-bar")
	drag(p, bar, bar)
	p.MustBeAccessible("the form of a vote")
	enter(p, "Add a capital", "Lake"+kb.Enter, "members: [north, south, lake]")
	enter(p, "Add a capital", "Hill"+kb.Enter, "partition: [[north, isle, lake, hill], [south]]")
	choose(p, "capital isle", "[north, south, lake, hill, isle]")
	choose(p, "silence consent", "silence: consent")
	enter(p, "within", "9d"+kb.Escape, "window: 5d")
	p.Await(`document.activeElement.closest(".timeline") !== null && !document.querySelector(".step-form")?.checkVisibility()`)
	p.Await(`document.querySelectorAll(".party").length === 5`)

	drag(p, pointOf(p, 3, 1), pointOf(p, 3, 2))
	choose(p, "capital hill", "")
	choose(p, "verb partition", "{at: day 2, partition: [[north, south, isle], [lake, hill]], for: 1d}")
	browser.Do(p, chromedp.KeyEvent(kb.Escape))

	point := pointOf(p, 4, 5)
	drag(p, point, point)
	click(p, ".plus")
	choose(p, "verb amend", "")
	p.Await(`document.querySelector(".step-form [name='term buffer']") !== null`)
	p.MustBeAccessible("the form of an amendment")
	enter(p, "term buffer", "5 km"+kb.Enter, "{at: day 6, amend: truce, set: {buffer: 5 km}, by: hill}")
	choose(p, "verb veto", "{at: day 6, veto: truce, by: hill}")
	awaitRun(p, "Rejected")
	p.Await(`document.activeElement.name === "verb veto" && parley.workbench.editor.text.includes("window: 5d")`)
}

func TestADropHasTheOutcomeOfTheStrip(t *testing.T) {
	endless := strings.Replace(scenarios.Starter, "[south]], for: 2d", "[south]]", 1)
	p, _ := openRun(t, endless)
	for _, side := range []struct {
		by            float64
		part, outcome string
	}{{-4, "[south]], for: 4d}", "Adopted"}, {4, "[south]], for: 4d1m}", "Lapsed"}} {
		awaitRun(p, "Lapsed")
		p.Await(isSettled)
		from := centreOf(p, ".grip.of-end")
		p.Mouse(input.DispatchMouseEventTypeMouseMoved, from)
		p.Await(`document.querySelector(".strip [role=status]").textContent.endsWith("adopted up to Day 8 · 00:00; then lapsed.")`)
		edge := browser.Eval[float64](p, `document.querySelector(".strip .no").getBoundingClientRect().left`)
		drag(p, from, [2]float64{edge + side.by, from[1]})
		awaitPart(p, side.part)
		awaitRun(p, side.outcome)
		click(p, ".change .btn")
		awaitText(p, endless)
	}
}

func TestThePageTellsTheTruthAboutSaving(t *testing.T) {
	p, file := openRun(t, scenarios.Starter)
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	p.Await(`document.querySelector(".bar").innerText.includes("strait.yaml no longer exists")`)

	// As after a reload of parley.html: the text has a change, and the editor has no history.
	browser.Eval[int](p, `(({editor}) => (editor.open(editor.text.replace("for: 2d", "for: 5d")), 0))(parley.workbench)`)
	awaitRun(p, "Lapsed")
	p.Await(`document.querySelector(".change ins") && !document.querySelector(".change .btn")`)
	p.Await(`/^saved to/.test(document.querySelector(".on-disk").textContent)`)

	other := p.Beside(browser.Eval[string](p, `location.href`))
	browser.Eval[int](p, `(({editor}) => (editor.replace(editor.text + "# last words"), location = "about:blank", 0))(parley.workbench)`)
	other.Await(`parley.workbench.editor.text.endsWith("# last words")`)
}

func TestNewOpensTheStarterOnRun(t *testing.T) {
	p := openWithoutFile(t, 1280, 800)
	browser.Eval[int](p, `(parley.workbench.commands().file.find(({words}) => words === "New").run(), 0)`)
	awaitRun(p, "Adopted")
	awaitText(p, scenarios.Starter)
}

const twoPlans = `capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 4d}
plans: {first: {}, second: {}}
script:
  - {at: 0h, propose: first, by: north}
  - {at: 5d, propose: second, by: north}
  - {at: 6d, consent: second, by: south}
  - {at: 8d, report: second, against: south, by: north}
`

func TestTheEarlierOutcomeIsThatOfTheShownPlan(t *testing.T) {
	p, _ := openRun(t, twoPlans)
	browser.Eval[int](p, `(({editor}) => (editor.replace(editor.text.replace("6d", "7d")), 0))(parley.workbench)`)
	awaitPart(p, "7d")
	for i, was := range []string{"lapsed", "adopted"} {
		click(p, fmt.Sprintf(".run-tab .plan-name:nth-child(%d)", 2*i+1))
		p.Await(fmt.Sprintf(`document.querySelector(".run-tab .before").textContent.endsWith(%q)`, was))
	}
}

func TestAnAccusationIsNotDrawnAsAFact(t *testing.T) {
	p, _ := openRun(t, twoPlans)
	click(p, ".run-tab .plan-name[data-plan=second]")
	const drawn = `parley.workbench.whatIf.parts.view.timeline.svg.textContent`
	p.Await(drawn + `.includes("North accuses South of a violation. The plan has no verifiers") && !` + drawn + `.includes("violation by")`)
}

func TestALongSentenceOfTheStripCoversNothing(t *testing.T) {
	p, _ := openRun(t, twoPlans)
	p.Await(`(({strip, status}) => {
		strip.words.textContent = "lapsed up to Day 2; then ".repeat(40);
		return strip.words.getBoundingClientRect().bottom <= status.getBoundingClientRect().top;
	})(parley.workbench.whatIf)`)
}

func TestAMarkWithACountListsItsStepsAndCanBeDragged(t *testing.T) {
	p, _ := openRun(t, `format: 2
capitals: [a, b, c, d, e, f, g, h, i]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {zone: wide}}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 3, consent: truce, by: b}
  - {at: day 3, consent: truce, by: c}
`)
	const counted = ".grip[aria-label*='in one mark with 1 more']"
	focus(p, counted)
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
	p.Await(`document.querySelectorAll(".told-rows li").length === 2`)
	from := centreOf(p, counted)
	drag(p, from, [2]float64{from[0] + 150, from[1]})
	p.Await(isSettled + ` && !parley.workbench.editor.text.includes("day 3, consent: truce, by: b")`)
	awaitPart(p, "day 3, consent: truce, by: c")
}
