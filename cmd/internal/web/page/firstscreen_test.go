package page

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const lostVeto = `scenario: lost-veto
capitals: [london, kyiv, moscow]
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}]}}
plans: {truce: {title: The truce}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, consent: truce, by: kyiv}
  - {at: 2d, partition: [[london, kyiv], [moscow]], for: 4d}
  - {at: 3d, veto: truce, by: moscow}
`

// talksWithFaults returns a scenario with 3 to 12 capitals, whose answers meet one to three faults.
func talksWithFaults(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	ids := strings.Fields("london kyiv moscow paris washington ankara rome oslo bern riga doha cairo")[:[]int{3, 3, 4, 5, 6, 8, 12}[r.IntN(7)]]
	var b strings.Builder
	fmt.Fprintf(&b, "scenario: faults\n%scapitals:\n  london: {name: %s}\n", one("", "start: 2025-03-02\n"), one("London", "London", "The Government of the United Kingdom"))
	for _, id := range ids[1:] {
		fmt.Fprintf(&b, "  %s: {}\n", id)
	}
	fmt.Fprintf(&b, "terms: {days: {quantity: 1..9}}\nprocedures: {talks: {stages: [{rule: unanimous, window: 5d%s}]}}\n", one("", ", silence: consent"))
	fmt.Fprintf(&b, "plans: {truce: {title: %s, terms: {days: 3}%s}}\n", one("Truce", "A truce in the air and at sea"), one("", ", lasts: 90d"))
	b.WriteString("script:\n  - {at: 0h, propose: truce, by: london}\n")
	for _, id := range ids[1:] {
		fmt.Fprintf(&b, "  - {at: %dh, %s: truce, by: %s}\n", 1+r.IntN(110), one("consent", "consent", "consent", "consent", "veto", "object"), id)
	}
	for _, c := range r.Perm(len(ids))[:1+r.IntN(3)] {
		id, others := ids[c], slices.Delete(slices.Clone(ids), c, c+1)
		link := fmt.Sprintf("[%s, %s]", id, one(others...))
		fault := one("crash: "+id, "isolate: "+id, fmt.Sprintf("partition: [[%s], [%s]]", id, strings.Join(others, ", ")), "cut: "+link, "slow: "+link+", by: 20ms")
		fmt.Fprintf(&b, "  - {at: %dh, %s%s}\n", 1+r.IntN(80), fault, one("", ", for: 2h", ", for: 2d", ", for: 6d"))
	}
	return b.String()
}

// belowTheFold returns those parts of the first screen that are missing, or that begin too far down to be read.
const belowTheFold = `["h1", ".badge.simulation", ".timeline .plot > svg"].filter((part) => {
	const el = document.querySelector(part), needs = Math.min(el?.clientHeight, 50);
	return !el?.checkVisibility() || el.getBoundingClientRect().top + needs > document.querySelector(".play").getBoundingClientRect().top;
}).join(", ")`

// onTheBar returns the labels of the lanes that reach into the bar of the plan.
const onTheBar = `[...document.querySelectorAll(".timeline text.plain")].filter((label) => {
	const bar = document.querySelector(".timeline .phase")?.getBBox();
	return bar && label.getBBox().y + 1 < bar.y + bar.height;
}).map((label) => label.textContent).join(", ")`

// overlaps counts the pairs of marks, and of faults, that lie on each other. Two marks with two ends of faults
// between them do not count: to share a spot, one would have to stand on the wrong side of a fault.
const overlaps = `[".move rect", "rect.trouble:not(.stalled)"].flatMap((kind) => {
	const boxes = [...document.querySelectorAll(".timeline " + kind)].map((el) => el.getBoundingClientRect());
	const cross = (a, b) => a.left + 2 < b.right && b.left + 2 < a.right && a.top + 2 < b.bottom && b.top + 2 < a.bottom;
	const faults = [...document.querySelectorAll(".timeline rect.trouble:not(.stalled)")].map((el) => el.getBoundingClientRect());
	const ends = kind === ".move rect" ? faults.flatMap(({left, right}) => [left, right]) : [];
	const keepOrder = (a, b) => ends.filter((x) => a.x + a.width / 2 - 1 <= x && x <= b.x + b.width / 2 + 1).length >= 2;
	return boxes.flatMap((a, i) => boxes.slice(i + 1).filter((b) => cross(a, b) && !keepOrder(a, b)));
}).length`

// TestFirstScreens opens the pages of the library, and of seeded runs with faults, on a laptop and on a phone.
// If PARLEY_SHOTS is a folder, it writes their pictures there.
func TestFirstScreens(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the first screens need Chromium")
	}
	ids, seeds := depth.Sample(scenarios.All()), depth.Cases(uint64(30))
	if testing.Short() {
		ids, seeds = []string{"one-month-truce"}, 1
	}
	runs := map[string]*Run{}
	for _, id := range ids {
		runs[id] = playLibrary(t, id)
	}
	for seed := range seeds {
		runs[fmt.Sprint("seed-", seed)] = play(t, "faults.yaml", []byte(talksWithFaults(seed)))
	}
	var p *browser.Tab // a new tab takes longer than a new page
	for _, name := range slices.Sorted(maps.Keys(runs)) {
		if address := savePage(t, "", runs[name]); p == nil {
			p = browser.Open(t, address, 1280, 800, false)
		} else {
			p.Resize(1280, 800)
			browser.Do(p, chromedp.Navigate(address))
			p.Await(`document.documentElement.dataset.ready === "yes"`)
		}
		lookAtFirstScreen(t, p, name, runs[name])
	}
	p.MustBeClean("file:")
}

// lookAtFirstScreen checks the page of a run, which is open at the size of a laptop.
func lookAtFirstScreen(t *testing.T, p *browser.Tab, name string, run *Run) {
	t.Helper()
	const rowsFit = `document.querySelector(".plot").getBoundingClientRect().bottom <= document.querySelector(".play").getBoundingClientRect().top`
	if strings.HasPrefix(run.Scenario.Title, "Ukraine 2025") && !browser.Eval[bool](p, rowsFit) {
		t.Errorf("%s: the timeline does not fit the first screen", name)
	}
	if parts := browser.Eval[string](p, belowTheFold); parts != "" {
		t.Errorf("%s: the first screen lacks %s", name, parts)
	}
	for _, width := range []int64{1280, 390} {
		p.Resize(width, 800)
		p.MustBeLegible(name, ".bar, .outcome, .timeline, .machines, .reasons .articles, .play")
		p.MustBeAccessible(name)
		if covered := browser.Eval[int](p, overlaps); covered > 0 {
			t.Errorf("%s: at a width of %d, %d marks or faults lie on others", name, width, covered)
		}
		if labels := browser.Eval[string](p, onTheBar); labels != "" {
			t.Errorf("%s: at a width of %d, the bar of the plan is touched by: %s", name, width, labels)
		}
		if !browser.Eval[bool](p, `!document.querySelector(".timeline .trouble") || document.querySelector(".timeline text.fault") !== null`) {
			t.Errorf("%s: at a width of %d, the timeline draws a fault, but names none", name, width)
		}
		if folder := os.Getenv("PARLEY_SHOTS"); folder != "" {
			picture := browser.Do(p, chromedp.CaptureScreenshot())
			if err := os.WriteFile(filepath.Join(folder, fmt.Sprintf("%s-%d.png", name, width)), picture, 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// textsOf is a JavaScript expression for the texts of all elements of a selector, with " | " between them.
func textsOf(selector string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(%q)].map((el) => el.textContent.replace("\n", " ")).join(" | ")`, selector)
}

func TestTheLostVetoOnTheFirstScreen(t *testing.T) {
	p := browser.Open(t, savePage(t, "", play(t, "lost-veto.yaml", []byte(lostVeto))), 1280, 800, false)
	labels := strings.Split(browser.Eval[string](p, textsOf(".timeline text")), " | ")
	for _, want := range []string{"London", "Kyiv", "Moscow", "proposes", "consents", "veto waits", "vetoes, too late",
		"network partition", "the vote closes",
		"v1 open", "adopted, in force", "behind: still open", "★ Raft leader, term 2", "Day 6"} {
		if !slices.Contains(labels, want) {
			t.Errorf("the timeline lacks %q: %q", want, labels)
		}
	}
	const moscow = ".logs li:last-child .box span:first-child"
	const early = "config | no-op | charter | London proposes | Kyiv consents"
	if got, want := browser.Eval[string](p, textsOf(moscow)), early+" | deadline | Moscow vetoes"; got != want {
		t.Errorf("Moscow's log is %q, want %q", got, want)
	}
	browser.Eval[int](p, `(() => {
		const {right, top} = document.querySelector(".timeline .trouble").getBoundingClientRect();
		document.querySelector(".timeline .plot > svg").dispatchEvent(new MouseEvent("click", {clientX: right - 40, clientY: top}));
		return 0;
	})()`)
	if got, want := browser.Eval[string](p, textsOf(moscow)+` + " / " + `+textsOf(".node.apart text")), early+" / Moscow"; got != want {
		t.Errorf("after a click on the end of the partition, Moscow's log and the nodes without a quorum are %q, want %q", got, want)
	}
	p.MustBeClean()
}

func TestBesideTheResult(t *testing.T) {
	truce := playLibrary(t, "one-month-truce")
	const invented = "(?s)A simulation.*assumed or invented"
	for name, c := range map[string]struct {
		run  *Run
		want string
	}{
		"invented moves":    {truce, "(?s)A simulation.*their dates are invented"},
		"a party's version": {&Run{Run: truce.Run, For: "kyiv"}, invented},
	} {
		p := browser.Open(t, savePage(t, "", c.run), 390, 800, false)
		if got := browser.Eval[string](p, textsOf(".verdict, .caveat")); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: beside the result stands %q, want %q", name, got, c.want)
		}
	}
}

func TestTheTimelineSaysWhenItLeavesOutMoves(t *testing.T) {
	for id, want := range map[string]bool{"washington-august": true, "lost-veto": false} {
		p := browser.Open(t, savePage(t, "", playLibrary(t, id)), 1366, 768, false)
		if got := browser.Eval[bool](p, `document.querySelector(".timeline .partial").offsetWidth > 0`); got != want {
			t.Errorf("%s: the note on other plans is shown: %t, want %t", id, got, want)
		}
	}
}

// TestEqualNodesShareALog goes through a run of twelve nodes, in which one crashes and one is partitioned.
func TestEqualNodesShareALog(t *testing.T) {
	text := strings.NewReplacer("capitals: [london, kyiv, moscow]", "capitals: [london, kyiv, moscow, a, b, c, d, e, f, g, h, i]",
		"partition: [[london, kyiv], [moscow]], for: 4d}", "isolate: moscow}\n  - {at: 2d, crash: e}").Replace(lostVeto)
	p := browser.Open(t, savePage(t, "", play(t, "many.yaml", []byte(text))), 1280, 800, false)
	rows := textsOf(".logs li b")
	if got, want := browser.Eval[string](p, rows), "London | Kyiv and 8 others | Moscow | E"; got != want {
		t.Errorf("at the end, the logs are those of %q, want %q", got, want)
	}
	for place := range browser.Eval[int](p, `Number(document.querySelector(".track input").max)`) {
		got := browser.Eval[string](p, fmt.Sprintf(`((slider) => (slider.value = %d, slider.dispatchEvent(new Event("input")), %s))(document.querySelector(".track input"))`, place, rows))
		others := 0
		if _, after, isShared := strings.Cut(got, " and "); isShared {
			others, _ = strconv.Atoi(strings.Fields(after)[0])
		}
		if nodes := strings.Count(got, " | ") + 1 + others; nodes != 12 {
			t.Errorf("at place %d, the rows %q stand for %d nodes, want 12", place, got, nodes)
		}
	}
	p.MustBeClean()
}

func TestThePictureTellsWhatTheRowsDo(t *testing.T) {
	const earlyDays = `String([...document.querySelectorAll('.timeline text:not([text-anchor="start"])')]
		.filter((el) => /^Day /.test(el.textContent)).length)`
	failing := play(t, "lost-veto.yaml", []byte(lostVeto+"expect: [{plan: truce, outcome: rejected}]\n"))
	p := browser.Open(t, savePage(t, "", failing), 1280, 800, false)
	for _, c := range []struct{ id, script, want string }{
		{"", textsOf(".verdict .expected"), "✗ Expectation not met"},
		{"", `String(new Set([".expected.failed", ".verdicts .sign.no"]
			.map((s) => getComputedStyle(document.querySelector(s)).backgroundColor)).size)`, "^1$"},
		{"", `getComputedStyle(document.querySelector("rect.copy")).fillOpacity`, `^0\.[12]`},
		{"", textsOf(".move title"), `Day 7 · 00:00 · Moscow vetoes v1 \(scheduled for day 4\) → REFUSED: the vote has closed, and .* stays adopted`},
		{"korea-1953", textsOf("h1 .overview"), `^1 of 2 plans is in force: “The armistice”\. Rejected: “A peaceful settlement”\.`},
		{"one-month-truce", textsOf(".timeline text"), "amendment waits"},
		{"washington-august", textsOf(".timeline text"), "consents, too late"},
		{"", textsOf(".plan-state"), "…adopted, not in force"},
		{"temporary-pause", textsOf(".timeline text"), "violation 1 of 2, unverified.*extended|extended.*violation 1 of 2, unverified"},
		{"minerals-and-backstop", earlyDays, "^0$"},
	} {
		if c.id != "" {
			browser.Do(p, chromedp.Navigate(savePage(t, "", playLibrary(t, c.id))))
			p.Await(`document.documentElement.dataset.ready === "yes"`)
		}
		if got := browser.Eval[string](p, c.script); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
