package web_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// pageStates are the states in which TestNoOverflow checks the pages.
var pageStates = []struct {
	name, address string              // states with the same address use the same browser tab
	prepare       func(s *fakeServer) // changes what the server sends
	script        string              // runs in the page
}{
	{"join-code", "/", func(s *fakeServer) { s.seated = false }, ""},
	{"join", "/4271?join", func(s *fakeServer) { s.seated = false }, `document.querySelector("#name").value = "Mina"; document.querySelector("[value=south]").click()`},
	{"seat", "/4271", nil, ""},
	{"seat-draft", "/4271", func(s *fakeServer) {
		s.states["seat"]["draft"] = object{"by": "Mina", "values": object{"patrols": "2", "length": "180d"}, "points": 70}
	}, ""},
	{"seat-pen", "/4271", func(s *fakeServer) { s.states["seat"]["pen"] = "Jonas" }, ""},
	{"seat-votes", "/4271", func(s *fakeServer) {
		text := valueAt(s.states["seat"], "text").(object)
		text["abstain"], text["answer"] = true, "abstain"
	}, ""},
	{"seat-no", "/4271", nil, `document.querySelector(".acts .no").click()`},
	{"seat-if", "/4271", nil, `document.querySelector(".acts .if").click(); document.querySelectorAll("dialog .opt")[1].click()`},
	{"seat-computer", "/4271", func(s *fakeServer) {
		s.states["seat"]["computer"] = true
		south := valueAt(s.states["seat"], "text", "parties", 1).(object)
		south["sign"], south["word"] = "no", "still says no because of “Patrols of each navy”"
		valueAt(s.states["seat"], "text").(object)["answer"] = "no"
	}, ""},
	{"seat-signed", "/4271", func(s *fakeServer) {
		text := valueAt(s.states["seat"], "text").(object)
		text["result"], text["signed"] = "Signed after 21 minutes.", true
	}, ""},
	{"seat-failed", "/4271", func(s *fakeServer) {
		text := valueAt(s.states["seat"], "text").(object)
		text["result"], text["open"] = "No agreement after 21 minutes.", false
	}, ""},
	{"seat-brief", "/4271", nil, `document.querySelector("[data-tab=brief]").click()`},
	{"seat-notes", "/4271", nil, `document.querySelector("[data-tab=notes]").click()`},
	{"seat-ended", "/4271", func(s *fakeServer) { s.end("seat") }, ""},
	{"wall-ended", "/wall?ended", func(s *fakeServer) { s.end("wall") }, ""},
	{"desk-ended", "/desk?ended", func(s *fakeServer) { s.end("desk") }, ""},
	{"desk", "/desk", nil, ""},
	{"desk-lobby", "/desk", func(s *fakeServer) {
		state := s.states["desk"]
		valueAt(state, "clock").(object)["phase"] = "lobby"
		state["waiting"] = []any{"Kofi", "Zoë"}
		state["hint"] = "Many school networks isolate devices. Open a hotspot, then click Try again."
		delete(state, "needs")
		for _, room := range state["rooms"].([]any) {
			room.(object)["since"], room.(object)["stuck"] = "0 minutes old", false
			for i, seat := range valueAt(room, "seats").([]any) {
				seat := seat.(object)
				delete(seat, "points")
				seat["sign"], seat["word"], seat["minutes"] = "none", "", 0
				if i > 0 {
					seat["people"] = []any{}
				}
			}
		}
	}, ""},
	{"desk-one", "/desk?one", func(s *fakeServer) {
		s.states["desk"]["rooms"] = s.states["desk"]["rooms"].([]any)[3:4]
	}, ""},
	{"desk-code", "/desk", nil, `document.querySelector(".bar .btn").click()`},
	{"desk-room", "/desk", func(s *fakeServer) { // an open vote, and a note that is one long word
		room := valueAt(s.states["desk"], "rooms", 3).(object)
		room["text"].(object)["open"] = true
		room["notes"] = []any{object{"minute": 3, "person": "Mina", "from": "south", "to": "all", "text": strings.Repeat("Patrol", 80)}}
	}, `document.querySelectorAll(".room")[3].click()`},
	{"desk-seat", "/desk", func(s *fakeServer) { // the longest possible name
		seat := valueAt(s.states["desk"], "rooms", 0, "seats", 0).(object)
		seat["people"] = []any{strings.Repeat("M", 30)}
	}, `document.querySelector("td.more button").click()`},
	{"desk-machines", "/desk", func(s *fakeServer) {
		valueAt(s.states["desk"], "rooms", 0, "machines", 1).(object)["up"] = false
		valueAt(s.states["desk"], "rooms", 0, "lines", 1).(object)["cut"] = true
	}, `document.querySelector(".net button").click()`},
	{"desk-end", "/desk", nil, `document.querySelector(".bar .main").click()`},
	{"wall", "/wall", nil, ""},
	{"wall-lobby", "/wall", func(s *fakeServer) { valueAt(s.states["wall"], "clock").(object)["phase"] = "lobby" }, ""},
	{"wall-machines", "/wall?five", func(s *fakeServer) { setMachines(s, 5) }, `document.dispatchEvent(new KeyboardEvent("keydown", {key: "m"}))`},
	{"wall-machines-many", "/wall?fifteen", func(s *fakeServer) { setMachines(s, 15) }, `document.dispatchEvent(new KeyboardEvent("keydown", {key: "m"}))`},
	{"wall-text", "/wall", func(s *fakeServer) { s.states["wall"]["rooms"] = s.states["wall"]["rooms"].([]any)[3:4] }, ""},
	{"wall-long", "/wall", func(s *fakeServer) { // long sentences, eight terms and fifteen parties
		room := valueAt(s.states["wall"], "rooms", 3).(object)
		room["headline"], room["reason"] = "Washington and Johannesburg say no.", "Because of the patrols, the observers and how long it holds."
		room["rows"] = append(room["rows"].([]any), room["rows"].([]any)...)
		for _, row := range room["rows"].([]any) {
			row.(object)["title"] = "Who watches over the strait"
		}
		parties := room["parties"].([]any)
		for range 4 {
			room["parties"] = append(room["parties"].([]any), parties...)
		}
		s.states["wall"]["rooms"] = []any{room}
	}, ""},
	{"after", "/after", nil, ""},
	{"after-room", "/after?room", func(s *fakeServer) { // a name that is one long word
		valueAt(s.states["after"], "rooms", 3, "story", 0).(object)["person"] = strings.Repeat("M", 100)
	}, `document.querySelectorAll(".num")[3].click()`},
	{"after-sheets", "/after", nil, `document.querySelector(".bar .btn").click()`},
	{"after-save", "/after", nil, `document.querySelector(".bar .btn:last-child").click()`},
	{"after-plain", "/after?plain", func(s *fakeServer) { // without score sheets
		state := s.states["after"]
		state["texts"], state["sheets"] = []any{}, []any{}
		state["table"] = []any{object{"room": 4, "seat": "South", "terms": "Patrols and Ports"}}
	}, ""},
	{"seat-story", "/4271", nil, `document.querySelector("[data-tab=story]").click()`},
}

// TestNoOverflow checks that the pages fit into the window. It checks each state in one of the
// window sizes of its page. These environment variables change the test:
//   - PARLEY_SHOTS is a folder. The test uses all sizes and both themes, and writes pictures there.
//   - PARLEY_SHOTS_ONLY is a pattern, such as seat-*. The test checks only the states whose names
//     match it.
//   - PARLEY_AXE is the path of axe.min.js. This program (axe-core) checks whether people with
//     disabilities can use the pages.
func TestNoOverflow(t *testing.T) {
	folder, only := os.Getenv("PARLEY_SHOTS"), os.Getenv("PARLEY_SHOTS_ONLY")
	s := newFakeServer(t)
	pages := map[string]*browser.Tab{}
	for i, pageState := range pageStates {
		if ok, err := filepath.Match(only, pageState.name); err != nil || (only != "" && !ok) {
			continue
		}
		s.change("", func(object) {
			s.reset()
			for _, state := range s.states {
				state["title"] = pageState.name
			}
			if pageState.prepare != nil {
				pageState.prepare(s)
			}
		})
		p := pages[pageState.address]
		if p == nil {
			p = browser.Open(t, s.URL+pageState.address, 390, 844, false)
			pages[pageState.address] = p
		} else {
			if pageState.address != "/after" { // this page requests its state only once
				p.Await(fmt.Sprintf(`document.title.includes(%q)`, pageState.name))
			}
			browser.Eval[int](p, `(document.querySelectorAll("dialog").forEach((d) => d.close()), document.querySelector("[data-tab=text]")?.click(), 0)`)
		}
		if pageState.script != "" {
			browser.Eval[int](p, pageState.script+";0")
		}
		sizes, themes := sizesOf(pageState.address), []string{"light", "dark"}
		if folder == "" { // one size and one theme for each state
			sizes, themes = sizes[i%len(sizes):][:1], themes[:1]
		}
		for _, theme := range themes {
			browser.Eval[string](p, fmt.Sprintf(`document.documentElement.dataset.theme = %q`, theme))
			p.MustBeAccessible(pageState.name + " with the theme " + theme)
			for _, size := range sizes {
				browser.Do(p, chromedp.EmulateViewport(size.width, size.height))
				if got := browser.Eval[string](p, findOverflow); got != "" {
					t.Errorf("%s at a width of %d pixels: these elements do not fit, or their text is too small: %s", pageState.name, size.width, got)
				}
				if folder != "" {
					file := filepath.Join(folder, fmt.Sprintf("%s-%s-%d.png", pageState.name, theme, size.width))
					if err := os.WriteFile(file, browser.Do(p, chromedp.CaptureScreenshot()), 0o600); err != nil {
						t.Fatal(err)
					}
				}
			}
		}
		p.MustBeClean(s.URL)
	}
}

// findOverflow is a script that returns "the page" if the page is too wide for the window.
// Otherwise, it returns the elements that are too wide for the window or too small for their text
// and, on the wall, those whose letters are smaller than 3 % of the window's height.
const findOverflow = `new Promise(r => requestAnimationFrame(() => requestAnimationFrame(() => {
	const seen = [...document.querySelectorAll("body *")].filter((e) => e.clientWidth > 1 && !e.closest(".sr, .digits, .ticks, svg"));
	const out = seen.filter((e) => e.getBoundingClientRect().right > innerWidth + 1);
	const cut = seen.filter((e) => e.matches("dialog, h1, h2, p, b, button, li, section, td, th, label, span, time") && getComputedStyle(e).display !== "inline" && e.scrollWidth > e.clientWidth + 1);
	const small = seen.filter((e) => document.title.endsWith("projector view") && e.textContent && parseFloat(getComputedStyle(e).fontSize) < 0.03 * innerHeight);
	r(document.documentElement.scrollWidth > innerWidth ? "the page" : [...out, ...cut, ...small].map((e) => e.tagName + "." + e.className + " " + e.textContent).join("; "));
})))`

type size struct{ width, height int64 }

// sizesOf returns the window sizes in which a page is used. The sizes 720 × 450 and 640 × 360 stand
// for a zoom of 200 %.
func sizesOf(address string) []size {
	switch page, _, _ := strings.Cut(address, "?"); page {
	case "/wall":
		return []size{{1920, 1080}, {1280, 720}}
	case "/desk", "/after":
		return []size{{1440, 900}, {1280, 720}, {720, 450}}
	}
	return []size{{390, 844}, {1280, 720}, {320, 568}, {640, 360}}
}
