package web_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// openOnPhone opens a page in a window of the size of a phone.
func openOnPhone(t *testing.T, s *fakeServer, address string) *browser.Tab {
	t.Helper()
	return browser.Open(t, s.URL+address, 390, 844, false)
}

// click clicks on the first element that matches a selector and contains the optional words. It
// ignores closed dialogs.
func click(p *browser.Tab, selector string, words ...string) {
	p.Await(fmt.Sprintf(`Boolean(window.pressed = [...document.querySelectorAll(%q)]
		.find((e) => e.textContent.includes(%q) && e.closest("dialog")?.open !== false))`, selector, strings.Join(words, "")))
	browser.Eval[int](p, `(window.pressed.click(), 0)`)
}

// awaitOneRequest waits for a request to an address, and returns its body. It fails the test if the
// page has sent several.
func awaitOneRequest(t *testing.T, s *fakeServer, address string) string {
	t.Helper()
	s.awaitRequest(address)
	all := s.takeRequests(address)
	if len(all) != 1 {
		t.Fatalf("the page sent a request to %s %d times, want once: %s", address, len(all), all)
	}
	return all[0]
}

// TestSize checks how much a phone has to load.
func TestSize(t *testing.T) {
	r, w := httptest.NewRequest("GET", "/", nil), httptest.NewRecorder()
	r.Header.Set("Accept-Encoding", "gzip, deflate")
	if web.Seat.ServeHTTP(w, r); w.Body.Len() > 20_000 {
		t.Errorf("the page of a seat is sent as %d bytes, want at most 20,000, since thirty phones load it at the same time", w.Body.Len())
	}
}

func TestJoin(t *testing.T) {
	s := newFakeServer(t)
	s.seated = false
	s.setAnswer(func(address string, body object) (int, object) {
		if address != "/sit" {
			return 200, object{}
		}
		if body["sure"] == nil {
			return 409, object{"ask": "Mina sits here already. Is that you?"}
		}
		s.mu.Lock()
		s.seated = true
		s.mu.Unlock()
		return 200, object{}
	})
	p := openOnPhone(t, s, "/")
	browser.Do(p, chromedp.SendKeys(chromedp.CSS("#code"), "1234"))
	p.Await(`document.querySelector(".notice:not([hidden])")?.textContent === "No class has this code. Check the code on the projector."`)
	browser.Do(p, chromedp.SendKeys(chromedp.CSS("#code"), "4271"))
	p.Await(`document.querySelector("#name") !== null && document.querySelector(".notice:not([hidden])") === null`)
	browser.Do(p, chromedp.SendKeys(chromedp.CSS("#name"), "Mina"))
	p.Await(`document.querySelector("[name=seat]:checked").parentElement.textContent.startsWith("Give me a seat")`)
	click(p, "[value=south]")
	// The list stays current, and keeps the choice.
	s.change("join", func(state object) { valueAt(state, "rooms", 1, "seats", 0).(object)["people"] = []any{"Latecomer"} })
	p.Await(`document.querySelector("fieldset").textContent.includes("Latecomer") && document.querySelector("[name=seat]:checked").value === "south"`)
	click(p, ".wide", "Sit down for South")
	click(p, "dialog .btn", "No, I am somebody else")
	p.Await(`document.activeElement.id === "name" && document.querySelector(".notice:not([hidden])").textContent.startsWith("Add a letter")`)
	s.takeRequests("/sit")
	click(p, ".wide", "Sit down for South")
	click(p, "dialog .main", "Yes, that is me")
	p.Await(`document.querySelector(".seat")?.dataset.tab === "brief"`)
	p.Await(`document.querySelector(".head h1")?.textContent === "South"`)
	want := `{"code":"4271","person":"Mina","room":4,"seat":"south","sure":true}`
	if all := s.takeRequests("/sit"); len(all) != 2 || all[1] != want {
		t.Errorf("Mina sat down for South and confirmed her name: the page sent the requests %s, want two, the second one %s", all, want)
	}
	// A reload keeps the seat.
	browser.Do(p, chromedp.Reload())
	p.Await(`document.querySelector(".notice:not([hidden])")?.textContent === "Welcome back, Mina."`)
	p.Await(`document.querySelector(".head .sub").textContent.startsWith("Room 4 · ")`)
}

// TestSeat checks the page of a seat. All parts of the test use the same page one after another,
// since it takes long to load a page.
func TestSeat(t *testing.T) {
	s := newFakeServer(t)
	p := openOnPhone(t, s, "/4271")
	for i, part := range []func(t *testing.T, s *fakeServer, p *browser.Tab){
		testDraftAndProposal, testSuggestion, testDraftBeforePen, testDraftAfterSigning, testFewPoints, testProposalBelowLimit, testRefusal, testOldAnswer, testOtherSeat, testNewText, testTrying, testClaim, testMarkup, testChangedText, testLostConnection, testHiddenPage,
	} {
		title := fmt.Sprint("part ", i)
		s.change("", func(object) {
			s.reset()
			s.states["seat"]["title"] = title
		})
		p.Await(fmt.Sprintf(`document.title.includes(%q)`, title))
		part(t, s, p)
	}
}

// testDraftAndProposal checks that a click on a value sends a draft, and that a button proposes it.
func testDraftAndProposal(t *testing.T, s *fakeServer, p *browser.Tab) {
	drawn := make(chan struct{})
	s.setAnswer(func(address string, _ object) (int, object) {
		if address == "/seat/draft" { // the new state can arrive before the answer to this request
			s.change("seat", func(state object) {
				state["draft"] = object{"by": "Mina", "values": object{"length": "180d"}, "points": 56}
			})
			select {
			case <-drawn:
			case <-s.testDone:
			}
		}
		return 200, object{}
	})
	click(p, ".terms .opt", "180")
	p.Await(`document.querySelector(".n").textContent === "56" && document.querySelector(".opt.new").textContent.startsWith("180")`)
	close(drawn)
	if got, want := awaitOneRequest(t, s, "/seat/draft"), `{"values":{"length":"180d"}}`; got != want {
		t.Errorf("after a click on 180 days, the page sent the draft %s, want %s", got, want)
	}
	click(p, ".acts .btn", "Propose these terms")
	if got, want := awaitOneRequest(t, s, "/seat/propose"), `{"version":2,"values":{"length":"180d"}}`; got != want {
		t.Errorf("the page sent the proposal %s, want %s", got, want)
	}
}

// testSuggestion checks that a student without the pen can suggest a text, but cannot answer. The
// pen is the right to make moves for the capital.
func testSuggestion(t *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) { state["pen"] = "Jonas" })
	click(p, ".acts .btn", "Give me the pen")
	awaitOneRequest(t, s, "/seat/pen")
	click(p, ".terms .opt", "180")
	click(p, ".acts .btn", "Suggest these terms")
	if got, want := awaitOneRequest(t, s, "/seat/draft"), `{"values":{"length":"180d"}}`; got != want {
		t.Errorf("the page sent the suggestion %s, want %s", got, want)
	}
	if n := browser.Eval[int](p, `document.querySelectorAll(".acts .yes, .acts .no").length`); n != 0 {
		t.Errorf("a student without the pen sees %d buttons to answer, want 0", n)
	}
}

// testDraftBeforePen checks that a draft stays when the student gets the pen.
func testDraftBeforePen(t *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) { state["pen"] = "Jonas" })
	p.Await(`document.querySelector(".acts .yes") === null`)
	click(p, ".terms .opt", "180")
	s.change("seat", func(state object) { state["pen"] = "Mina" })
	if got, want := awaitOneRequest(t, s, "/seat/draft"), `{"values":{"length":"180d"}}`; got != want {
		t.Errorf("the student got the pen: the page sent the draft %s, want %s", got, want)
	}
}

// testDraftAfterSigning checks a draft that only the phone has, because its student lacks the pen.
func testDraftAfterSigning(_ *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) { state["pen"] = "Jonas" })
	p.Await(`document.querySelector(".acts .yes") === null`)
	click(p, ".terms .opt", "180")
	p.Await(`document.querySelector(".opt.new") !== null`)
	s.change("seat", func(state object) { valueAt(state, "text").(object)["signed"] = true })
	p.Await(`document.querySelector(".opt.new") === null`)
}

func testFewPoints(t *testing.T, s *fakeServer, p *browser.Tab) {
	s.setAnswer(func(_ string, body object) (int, object) {
		if body["sure"] != true {
			return 409, object{"ask": "This plan is worth 42 points to you, but your walk-away is 55. Accept it nevertheless?"}
		}
		return 200, object{}
	})
	click(p, ".acts .btn", "Accept")
	p.Await(`document.querySelector("dialog h2")?.textContent.startsWith("This plan is worth 42")`)
	click(p, "dialog .btn", "Close")
	if all := s.takeRequests("/seat/answer"); len(all) != 1 {
		t.Errorf("the student did not confirm the answer: the page sent the requests %s, want only the first one", all)
	}
	click(p, ".acts .btn", "Accept")
	click(p, "dialog .main", "Accept")
	p.Await(`document.querySelector("dialog") === null`)
	s.awaitRequest("/seat/answer", `"sure":true`)
}

func testProposalBelowLimit(_ *testing.T, s *fakeServer, p *browser.Tab) {
	s.setAnswer(func(address string, body object) (int, object) {
		if address == "/seat/propose" && body["sure"] != true {
			return 409, object{"ask": "You must never accept “Patrols: 4 boats”. Propose this plan anyway?"}
		}
		return 200, object{}
	})
	s.change("seat", func(state object) {
		state["draft"] = object{"by": "Mina", "values": object{"length": "180d"}, "points": 56}
	})
	click(p, ".acts .btn", "Propose these terms")
	click(p, "dialog .main", "Propose")
	s.awaitRequest("/seat/propose", `"sure":true`)
}

// testOldAnswer checks what a student sees if the capital's answer is older than the text, and if
// the computer has given this answer.
func testOldAnswer(_ *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) {
		south := valueAt(state, "text", "parties", 1).(object)
		south["sign"], south["word"] = "no", "still says no because of “Patrols”"
		valueAt(state, "text").(object)["answers"] = object{"south": object{"kind": "no", "still": true, "yours": "still say no because of “Patrols”"}}
	})
	p.Await(`document.querySelector(".terms p.no")?.textContent === "You still say no because of “Patrols”"`)
	s.change("seat", func(state object) { state["computer"] = true })
	p.Await(`document.querySelector(".terms p.no").textContent.startsWith("South still says no") && document.querySelector(".terms").innerText.includes("The computer has voted for South.")`)
}

// testOtherSeat checks that all news and notes are unread after the lecturer has moved the student
// to another seat. What the student has read at the old seat does not count.
func testOtherSeat(_ *testing.T, s *fakeServer, p *browser.Tab) {
	click(p, ".news .btn", "Close")
	click(p, "[data-tab=notes]:not(.seat)")
	click(p, "[data-tab=text]:not(.seat)")
	p.Await(`document.querySelector(".news") === null && document.querySelector("sup").textContent === ""`)
	s.change("seat", func(state object) { state["seat"] = object{"id": "harbour", "name": "Harbour"} })
	p.Await(`document.querySelector(".news") !== null && document.querySelector("sup").textContent === "2 new"`)
}

// testNewText checks that a new text marks what has changed, and that the page shows who has a veto.
func testNewText(_ *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) {
		text := valueAt(state, "text").(object)
		text["changed"], text["vetoes"] = object{"length": "30 days"}, []any{"north"}
	})
	p.Await(`[...document.querySelectorAll(".changed small")][0]?.textContent === " changed, was 30 days" && document.querySelectorAll(".changed").length === 1`)
	p.Await(`[...document.querySelectorAll(".veto")].map((e) => e.parentElement.textContent.includes("North(has a veto)")).join() === "true"`)
}

// testTrying checks that a student without the pen can try values before the talk, and sees what
// they are worth.
func testTrying(t *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) { state["pen"], valueAt(state, "clock").(object)["phase"] = "Jonas", "lobby" })
	p.Await(`document.querySelector(".result") !== null`)
	before := browser.Eval[string](p, `document.querySelector(".n").textContent`)
	click(p, ".terms .opt", "180")
	if after := browser.Eval[string](p, `document.querySelector(".n").textContent`); after != "56" {
		t.Errorf("with 180 days, the points went from %s to %s, want 56", before, after)
	}
	s.change("seat", func(state object) { delete(state, "sheet") }) // as in a scenario without points
	p.Await(`document.querySelector(".n") === null`)
	click(p, ".acts .btn", "Back to the proposal")
	p.Await(`document.querySelector(".opt.new") === null`)
}

func testClaim(_ *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) { state["claim"] = object{"person": "Mina", "number": 42} })
	click(p, ".claim .btn", "No, keep it out")
	s.awaitRequest("/seat/claim", `{"number":42,"on":false}`)
}

// TestManyTabs checks that the tabs of one browser share a stream. Otherwise six of them would use
// up its connections.
func TestManyTabs(t *testing.T) {
	s := newFakeServer(t)
	p := openOnPhone(t, s, "/4271")
	tabs := []*browser.Tab{p}
	for range 6 {
		tabs = append(tabs, p.Beside(s.URL+"/4271"))
	}
	s.change("seat", func(state object) { valueAt(state, "sheet").(object)["points"] = 44 })
	for _, tab := range tabs {
		tab.Await(`document.querySelector(".n").textContent === "44"`)
	}
	click(p, ".acts .btn", "Accept")
	s.awaitRequest("/seat/answer")
}

// TestManyRooms checks that the wall has room for as many rooms as a class can have.
func TestManyRooms(t *testing.T) {
	s := newFakeServer(t)
	p := browser.Open(t, s.URL+"/wall", 1280, 720, false)
	browser.Do(p, chromedp.KeyEvent("r"))
	for _, n := range []int{8, 12, 13, 24, 40, 60} {
		s.change("wall", func(state object) { state["rooms"] = slices.Repeat(state["rooms"].([]any)[:1], n) })
		p.Await(fmt.Sprintf(`document.querySelectorAll(".rooms li").length === %d`, n))
		if !browser.Eval[bool](p, `((view) => view.scrollHeight <= view.clientHeight && view.scrollWidth <= view.clientWidth)(document.querySelector(".view"))`) {
			t.Errorf("%d rooms do not fit on the wall", n)
		}
	}
}

func testRefusal(t *testing.T, s *fakeServer, p *browser.Tab) {
	click(p, ".acts .no")
	click(p, "dialog label", "Patrols")
	click(p, "dialog .main", "Say no")
	want := `{"version":2,"answer":"no","terms":["patrols"]}`
	if got := awaitOneRequest(t, s, "/seat/answer"); got != want {
		t.Errorf("the student said no because of the patrols: the page sent %s, want %s", got, want)
	}
}

// markup is HTML that a student could send as a name or a note.
const markup = `<img src=x onerror=hacked=1>`

func testMarkup(t *testing.T, s *fakeServer, p *browser.Tab) {
	s.change("seat", func(state object) {
		state["person"], state["pen"], state["others"] = markup, markup, []any{markup}
		valueAt(state, "notes", 0).(object)["text"] = markup
		valueAt(state, "text", "rows", 0).(object)["title"] = markup
	})
	click(p, "[data-tab=notes]:not(.seat)")
	awaitMarkup(t, p, ".head")
	awaitMarkup(t, p, ".body")
	click(p, "[data-tab=text]:not(.seat)")
	awaitMarkup(t, p, ".terms")
}

// awaitMarkup waits until an element shows the HTML as text. The HTML must not create elements.
func awaitMarkup(t *testing.T, p *browser.Tab, selector string) {
	t.Helper()
	p.Await(fmt.Sprintf(`document.querySelector(%q).textContent.includes(%q)`, selector, markup))
	if n := browser.Eval[int](p, `document.querySelectorAll("img").length`); n != 0 {
		t.Errorf("HTML that the page must show as text has created %d images, want 0", n)
	}
}

func testChangedText(t *testing.T, s *fakeServer, p *browser.Tab) {
	click(p, ".acts .no")
	s.change("seat", func(state object) { valueAt(state, "text").(object)["version"] = 3 })
	p.Await(`document.querySelector("dialog") === null && document.querySelector(".notice:not([hidden])")?.textContent === "The plan has changed, so nothing was sent. Read it again."`)
	if all := s.takeRequests("/seat/answer"); len(all) != 0 {
		t.Errorf("the page sent %s, want no answer, since the text has changed", all)
	}
}

func testLostConnection(_ *testing.T, s *fakeServer, p *browser.Tab) {
	browser.Eval[int](p, `(window.dispatchEvent(new Event("offline")), 0)`)
	p.Await(`document.querySelector(".notice:not([hidden])").textContent === "No connection. Trying again." && document.querySelector(".acts .yes").matches(":disabled")`)
	s.change("seat", func(state object) { valueAt(state, "sheet").(object)["points"] = 43 })
	p.Await(`document.querySelector(".n").textContent === "43" && !document.querySelector(".acts .yes").matches(":disabled")`)
}

// testHiddenPage checks that a page connects again only when somebody looks at it.
func testHiddenPage(t *testing.T, s *fakeServer, p *browser.Tab) {
	browser.Eval[int](p, `{
		const send = fetch;
		window.fetch = (...request) => ((window.hasConnected = true), send(...request));
		Object.defineProperty(document, "hidden", { get: () => (window.hasDecided = true), configurable: true });
		0;
	}`)
	s.CloseClientConnections()
	s.change("seat", func(state object) { valueAt(state, "sheet").(object)["points"] = 44 })
	p.Await(`window.hasDecided === true || window.hasConnected === true`)
	if browser.Eval[bool](p, `window.hasConnected === true`) {
		t.Error("a hidden page has connected again")
	}
	browser.Eval[int](p, `(delete document.hidden, document.dispatchEvent(new Event("visibilitychange")), 0)`)
	p.Await(`document.querySelector(".n").textContent === "44"`)
}

// TestWall checks what the page on the wall shows after each key.
func TestWall(t *testing.T) {
	s := newFakeServer(t)
	p := openOnPhone(t, s, "/wall")
	for _, c := range []struct{ key, headline string }{
		{"t", "All three accept."}, {"t", "Harbour has not answered."}, {"r", "One of five rooms has signed."}, {"l", "4271"}, {"b", ""}, {"b", "4271"},
	} {
		browser.Do(p, chromedp.KeyEvent(c.key))
		if got := browser.Eval[string](p, `[...document.querySelectorAll("main:not([hidden]) h1")].map((e) => e.textContent).join()`); got != c.headline {
			t.Errorf("after the key %s, the wall shows %q, want %q", c.key, got, c.headline)
		}
	}
	browser.Do(p, chromedp.KeyEvent("d"))
	if got := browser.Eval[string](p, `document.documentElement.dataset.theme`); got != "dark" {
		t.Errorf("after the key d, the theme is %q, want dark", got)
	}
}

// TestParties checks how the wall shows the answers. If there are many parties, it counts those
// that it does not name.
func TestParties(t *testing.T) {
	s := newFakeServer(t)
	s.states["wall"]["rooms"] = s.states["wall"]["rooms"].([]any)[3:4]
	p := browser.Open(t, s.URL+"/wall", 1280, 720, false)
	no := object{"sign": "no", "word": "says no because of “Patrols”", "kind": "no", "ground": "because of “Patrols”"}
	abstains := object{"sign": "unsure", "word": "abstains", "kind": "abstain"}
	answers := []object{no, no, no, no, no, no, no, abstains, abstains, {"sign": "unsure", "word": "accepts if “Patrols” is 2 boats"}, {"sign": "none", "word": "no answer yet"}}
	for _, c := range []struct {
		parties int
		want    string
	}{
		{3, "A because of “Patrols”, B because of “Patrols”, C because of “Patrols”"},
		{11, "A says no, B says no, C says no, D says no, E says no, 2 also say no, 1 accepts if …, 2 abstain, 1 has not voted"},
	} {
		s.change("wall", func(state object) {
			room, parties := valueAt(state, "rooms", 0).(object), []any{}
			room["answers"] = object{}
			for i, answer := range answers[:c.parties] {
				room["answers"].(object)[fmt.Sprint(i)] = answer
				parties = append(parties, object{"id": fmt.Sprint(i), "name": string(rune('A' + i)), "sign": answer["sign"], "word": answer["word"]})
			}
			room["parties"], room["reason"] = parties, ""
		})
		p.Await(fmt.Sprintf(`[...document.querySelectorAll(".seats li > span")].map((e) => [...e.children].map((x) => x.textContent).join(" ")).join(", ") === %q`, c.want))
	}
}

func TestDesk(t *testing.T) {
	s := newFakeServer(t)
	p := browser.Open(t, s.URL+"/desk", 1440, 900, false)
	s.change("desk", func(state object) { valueAt(state, "rooms", 0, "seats", 0).(object)["people"] = []any{markup} })
	awaitMarkup(t, p, "table")
	click(p, ".stop .btn", "Send a hint")
	browser.Do(p, chromedp.KeyEvent("Talk about the boats."))
	click(p, ".news .btn", "Send")
	if got, want := awaitOneRequest(t, s, "/desk/news"), `{"to":"4","text":"Talk about the boats."}`; got != want {
		t.Errorf("the page sent the hint %s, want %s", got, want)
	}
	s.change("desk", func(state object) { state["waiting"] = []any{"Kofi"} })
	p.Await(`document.querySelector("[aria-label='Seat for Kofi']") !== null`)
	browser.Eval[int](p, `((seats) => { seats.value = 4; seats.dispatchEvent(new Event("change")); return 0; })(document.querySelector("[aria-label='Seat for Kofi']"))`)
	if got, want := awaitOneRequest(t, s, "/desk/seat"), `{"do":"move","person":"Kofi","room":2,"seat":"south"}`; got != want {
		t.Errorf("the request that gives Kofi a seat is %s, want %s", got, want)
	}
	click(p, ".net .btn")
	browser.Do(p, chromedp.Focus(chromedp.CSS(`circle[aria-label="South's node, running"]`)))
	browser.Do(p, chromedp.KeyEvent(kb.Enter))
	if got, want := awaitOneRequest(t, s, "/desk/fault"), `{"room":1,"do":"crash","capitals":["south"]}`; got != want {
		t.Errorf("the request that crashes South's node is %s, want %s", got, want)
	}
	s.change("desk", func(state object) { state["ended"] = true })
	p.Await(`((text) => text.includes("The class has ended") && !text.includes("left to talk"))(document.querySelector("aside").innerText)`)
	const offers = `[...document.querySelectorAll(".bar .btn, .code, .doors .btn, .more .btn, .news .btn, .person select, dialog[open]")]
		.filter((e) => e.checkVisibility()).map((e) => e.textContent).join()`
	p.Await(offers + ` === "Projector view,Discuss"`)
}

// TestSavedDiscussion checks that the saved page for the discussion works without a server.
func TestSavedDiscussion(t *testing.T) {
	s := newFakeServer(t)
	file := saveDiscussion(t, s.states["after"])
	p := browser.Open(t, file, 1440, 900, false)
	click(p, ".num", "4")
	p.Await(`document.querySelector(".film h2").textContent === "Room 4: South said no until the end"`)
	texts, rooms := browser.Eval[int](p, `document.querySelectorAll(".dots").length`), browser.Eval[int](p, `document.querySelectorAll("g.room").length`)
	if texts != 2 || rooms != 5 {
		t.Errorf("the map of all possible texts has %d groups of texts (refused, accepted) and %d rooms, want 2 and 5", texts, rooms)
	}
	click(p, ".bar .btn", "Score sheets")
	p.Await(`document.querySelector("dialog .sheets").textContent.includes("South must never accept “Who watches the strait: Harbour”")`)
	p.MustBeClean()
}

// TestPrintedDiscussion checks what is on the printed page for the discussion. The marks for "no"
// and "signed" are only backgrounds. Browsers print backgrounds only if the style asks for it.
func TestPrintedDiscussion(t *testing.T) {
	s := newFakeServer(t)
	p := browser.Open(t, saveDiscussion(t, s.states["after"]), 718, 1000, false)
	click(p, ".bar .btn", "Score sheets")
	browser.Do(p, func(ctx context.Context, t *chromedp.Target) (cdp.Empty, error) {
		return cdp.Call(ctx, t, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
	})
	for selector, want := range map[string]int{".btn": 0, "dialog": 0, ".sheets section": 3, ".strip i, .key i": 27} {
		got := browser.Eval[int](p, fmt.Sprintf(`[...document.querySelectorAll(%q)].filter((e) => e.checkVisibility() && getComputedStyle(e).printColorAdjust === "exact").length`, selector))
		if got != want {
			t.Errorf("the printed page shows %d elements %s with print-color-adjust: exact, want %d", got, selector, want)
		}
	}
	if got, want := browser.Eval[string](p, `document.querySelector("tbody td").innerText`), "Patrols of each navy: 2 boats"; !strings.Contains(got, want) {
		t.Errorf("the text of room 1 is %q, want %q in it", got, want)
	}
}
