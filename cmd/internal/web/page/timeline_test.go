package page

import (
	"bytes"
	"cmp"
	"fmt"
	"image/png"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

func TestManyCapitalsAreFolded(t *testing.T) {
	for capitals, want := range map[int]int{8: 8, 9: 3, 30: 3, 31: 1} {
		var ids []string
		for i := range capitals - 1 {
			ids = append(ids, fmt.Sprint("c", i))
		}
		text := fmt.Sprintf(`capitals: [%s, last]
procedure: {rule: unanimous, window: 2d, silence: consent}
plans: {deal: {terms: {buffer: 5 km}}}
script: [{at: 0h, propose: deal, by: c0}, {at: 1d, veto: deal, citing: buffer, by: last}]`, strings.Join(ids, ", "))
		p := browser.Open(t, savePage(t, "", play(t, "many.yaml", []byte(text))), 1280, 800, false)
		names := strings.Split(browser.Eval[string](p, textsOf(".party .sr")), " | ")
		if len(names) != want || names[want-1] != "Last" {
			t.Errorf("%d capitals have the rows %q", capitals, names)
		}
		browser.Eval[int](p, `(document.querySelector(".timeline .unfold").click(), 0)`)
		p.Await(fmt.Sprint(`document.querySelectorAll(".party").length === `, capitals))
		p.Await(textsOf(".timeline text") + `.includes("Last vetoes")`)
		browser.Eval[int](p, `(document.querySelector(".party.no button").click(), 0)`)
		p.Await(`/Last: vetoed\s+citing buffer/.test(document.querySelector(".answer-detail:not(.text-card)").innerText)`)
	}
}

func TestTheTimelineHoldsStill(t *testing.T) {
	const tops = `(() => {
		const slider = document.querySelector(".track input"), tops = new Set();
		for (let place = slider.max; place >= 0; place--) {
			slider.value = place;
			slider.dispatchEvent(new Event("input"));
			tops.add(document.querySelector(".timeline").getBoundingClientRect().top.toFixed());
		}
		return [...tops];
	})()`
	for _, id := range []string{"lost-veto", "one-month-truce"} {
		if got := browser.Eval[[]string](browser.Open(t, savePage(t, "", playLibrary(t, id)), 1280, 800, false), tops); len(got) != 1 {
			t.Errorf("%s: the top of the timeline is at %q", id, got)
		}
	}
}

func TestRulerNamesAnIdleDay(t *testing.T) {
	text := threeCapitals + "  - {at: 1d, say: Now, by: east}\n  - {at: 3d, say: Later, by: east}\n"
	p := browser.Open(t, savePage(t, "", play(t, "idle.yaml", []byte(text))), 1280, 800, false)
	p.Await(`[...document.querySelectorAll(".timeline text.faint")].some((el) => el.textContent === "Day 3")`)
}

// TestRulerGivesEachYear reads the ruler from the left: a date without a year has the last one before it.
func TestRulerGivesEachYear(t *testing.T) {
	yearOf := map[string]string{"3 May": "2030", "9 May": "2030", "11 May": "2031", "14 May": "2031", "20 May": "2032", "27 May": "2032"}
	const labels = `[...document.querySelectorAll(".timeline text.faint")].filter((el) => el.getBBox().y < 10)
		.sort((a, b) => a.getBBox().x - b.getBBox().x).map((el) => el.textContent)`
	dates, years := regexp.MustCompile(`\d+ May`), regexp.MustCompile(`203\d`)
	for _, times := range []string{"2030-05-09 2031-05-11 2031-05-14 2032-05-20 2032-05-27", "6d 373d 376d 748d 755d"} {
		text := "start: 2030-05-03\nhorizon: 3y\n" + threeCapitals
		for at := range strings.FieldsSeq(times) {
			text += "  - {at: " + at + ", say: Later, by: east}\n"
		}
		p := browser.Open(t, savePage(t, "", play(t, "years.yaml", []byte(text))), 1280, 800, false)
		for _, width := range []int64{1280, 390} {
			p.Resize(width, 800)
			p.Await(`document.querySelector(".timeline .lane").getBoundingClientRect().right < innerWidth`)
			all, year := browser.Eval[[]string](p, labels), ""
			for _, label := range all {
				year = cmp.Or(years.FindString(label), year)
				if date := dates.FindString(label); date != "" && yearOf[date] != year {
					t.Errorf("at a width of %d, %q reads as of the year %q: %q", width, label, year, all)
				}
			}
			if year != "2032" {
				t.Errorf("at a width of %d, the ruler does not reach 2032: %q", width, all)
			}
		}
	}
}

// TestTrackIsVisibleWith500Steps looks at the pixels along the middle of the player's track.
func TestTrackIsVisibleWith500Steps(t *testing.T) {
	text := threeCapitals
	for hour := range 500 {
		text += fmt.Sprintf("  - {at: %dh, say: Later, by: east}\n", hour)
	}
	p := browser.Open(t, savePage(t, "", play(t, "long.yaml", []byte(text))), 1280, 800, false)
	for _, width := range []int64{1280, 800, 390} {
		p.Resize(width, 800)
		track := browser.Eval[[3]int](p, `((r) => [r.left + 10, r.right - 10, r.top + r.height / 2].map(Math.floor))(
			document.querySelector(".track input").getBoundingClientRect())`)
		picture, err := png.Decode(bytes.NewReader(browser.Do(p, chromedp.CaptureScreenshot())))
		if err != nil {
			t.Fatal(err)
		}
		blank := 0
		for x := track[0]; x < track[1]; x++ {
			if red, _, _, _ := picture.At(x, track[2]).RGBA(); red > 0x8000 {
				blank++
			}
		}
		if length := track[1] - track[0]; blank > 0 || length < 200 {
			t.Errorf("at a width of %d, %d of the track's %d pixels are blank", width, blank, length)
		}
	}
}

func TestAnArrowPointsAtTheNewValueInAnyScript(t *testing.T) {
	const text = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {"عدد المراقبين": 500}}}
script: [{at: 0h, propose: truce, by: north}, {at: 1d, amend: truce, set: {"عدد المراقبين": 300}, by: north}]`
	p := browser.Open(t, savePage(t, "", play(t, "arabic.yaml", []byte(text))), 1280, 800, false)
	x := browser.Eval[[3]float64](p, `(() => {
		[...document.querySelectorAll(".logs button")].find((el) => el.textContent.includes("amends")).click();
		const node = document.querySelector(".told-rows .effect").firstChild, range = new Range();
		return ["500", "→", "300"].map((word) => {
			range.setStart(node, node.data.lastIndexOf(word));
			range.setEnd(node, range.startOffset + word.length);
			return range.getBoundingClientRect().left;
		});
	})()`)
	if x[0] >= x[1] || x[1] >= x[2] {
		t.Errorf("500, the arrow and 300 stand at %v", x)
	}
}

func TestALateAnswerToAFoldedPlanIsDrawn(t *testing.T) {
	p := browser.Open(t, savePage(t, "", playLibrary(t, "washington-august")), 1280, 800, false)
	p.Await(textsOf(".timeline text") + `.includes("consents, too late")`)
}

// The axis stands still under a change, so a day's tick must be true of whatever comes to lie beside it.
func TestADaysTickIsAtItsMidnight(t *testing.T) {
	text := talksOfFive + "  - {at: day 2 12:00, amend: truce, set: {toll: 9}, by: host}\n"
	p := browser.Open(t, savePage(t, "", play(t, "noon.yaml", []byte(text))), 1280, 800, false)
	x := browser.Eval[[3]float64](p, `["Day 1", "Day 2", "v2"].map((start) =>
		Number([...document.querySelectorAll(".timeline text")].find((el) => el.textContent.startsWith(start)).getAttribute("x")))`)
	if share := (x[1] - x[0]) / (x[2] - x[0]); share < 0.6 || share > 0.7 {
		t.Errorf("day 2 begins at %.2f of the way to its noon, want two thirds", share)
	}
}
