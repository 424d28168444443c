package page

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/node/terms"
)

const panelTalks = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  swap: {terms: {count: fifty}}
  truce: {terms: {line: "ten miles\nfrom the river", note: "one\ntwo", posts: north road, zone: wide}}
script:
  - {at: 1h, propose: swap, by: isle}
  - {at: 2h, consent: swap, by: north}
  - {at: 3h, consent: swap, by: south}
  - {at: 4h, propose: truce, by: isle}
  - {at: 5h, object: truce, by: south}
  - {at: 6h, consent: truce, by: south}
  - {at: 7h, object: truce, by: north}
  - {at: 8h, veto: truce, by: north}
`

const wideOutput = `RECORDED: index 32  Washington  proposes aid v1, and consents to it                    yes 1/5
                                  road: M4 north
                                → needs 2 of London, Paris, Kyiv and Moscow; open until 7 January 2027, 15:07
`

type panelCommand struct {
	Verb, Subject string
	Flags         [][2]string
}

// controlPage is a page with controls whose commands are only collected. A consent never ends, and a skip fails.
type controlPage struct {
	*browser.Tab
	live      *Live
	server    *httptest.Server
	later     []terms.Entry // those that the page lacks
	commands  chan panelCommand
	isOffline atomic.Bool
}

// openControls returns a page on which swap is in force, and truce has just been proposed.
func openControls(t *testing.T) *controlPage { return openControlsOf(t, panelTalks) }

// openControlsOf returns the page of a scenario, up to the proposal of truce.
func openControlsOf(t *testing.T, scenario string) *controlPage {
	run := play(t, "talks.yaml", []byte(scenario))
	p := &controlPage{live: NewLive(&run.Scenario.Charter), later: run.Report.Record, commands: make(chan panelCommand, 10)}
	for range 1 + slices.IndexFunc(p.later, func(e terms.Entry) bool { return e.Move.Plan == "truce" }) {
		p.addMove()
	}
	for _, id := range []string{"north", "south", "isle"} {
		p.setRunning(id, true)
	}
	p.server = httptest.NewServer(p)
	t.Cleanup(p.server.Close)
	p.Tab = browser.Open(t, p.server.URL+"/", 1366, 768, false)
	p.awaitText(".moves", "on truce v1")
	return p
}

func (p *controlPage) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case p.isOffline.Load():
		panic(http.ErrAbortHandler)
	case r.URL.Path == "/choices":
		fmt.Fprint(w, `{"plans": [{"id": "aid", "title": "Relief", "terms": {"road": "open"}}]}`)
	case r.URL.Path == "/command":
		var c panelCommand
		body, _ := io.ReadAll(r.Body)
		_ = json.Unmarshal(body, &c) // the tests check the command
		p.commands <- c
		if c.Verb == "consent" {
			<-r.Context().Done()
		}
		status := map[string]int{"skip": 3}[c.Verb]
		output := "CAPITAL  VOTE\nIsle     none"
		if c.Verb == "isolate" {
			output = wideOutput
		}
		fmt.Fprintf(w, `{"answer": {"status": %d, "output": %q}}`+"\n", status, output)
	default:
		p.live.Handler().ServeHTTP(w, r.WithContext(WithPanel(r.Context(), map[string]string{"again": "parley view"})))
	}
}

func (p *controlPage) awaitText(selector, text string) {
	p.Await(fmt.Sprintf(`document.querySelector(%q)?.innerText.includes(%q) === true`, selector, text))
}

func (p *controlPage) addMove() {
	p.live.Move(&p.later[0])
	p.later = p.later[1:]
}

func (p *controlPage) vote() {
	p.addMove()
	p.Await(fmt.Sprintf(`document.querySelectorAll(".record tbody tr").length === %d`, len(p.live.entries)))
}

func (p *controlPage) setRunning(capital string, runs bool) {
	p.live.SetStatus(capital, Machine{Answers: runs, Role: "Follower", RaftTerm: 2, Leader: "isle"}, p.live.charter.Start.Time())
}

func (p *controlPage) crashAndRestart() {
	p.setRunning("north", false)
	p.awaitText(".bar", "North's node is down.")
	p.setRunning("north", true)
	p.Await(`document.querySelector(".bar .trouble")?.hidden === true`)
}

func (p *controlPage) reconnect() {
	p.isOffline.Store(true)
	p.server.CloseClientConnections()
	p.awaitText(".panel", "The controls are off")
	p.isOffline.Store(false)
	p.awaitText(".live-state", "Live")
}

// rebuild does what the late note of a lost move does.
func (p *controlPage) rebuild() {
	p.live.mu.Lock()
	p.live.rebuild()
	p.live.mu.Unlock()
	p.crashAndRestart() // only the new history has this
}

func (p *controlPage) reload() {
	browser.Eval[bool](p.Tab, `window.isOld = true, location.reload(), true`)
	p.Await(`!window.isOld && document.querySelector(".timeline .move") !== null`)
	browser.Eval[bool](p.Tab, `window.field = document.activeElement, true`)
}

// click clicks on a button with the mouse, and calls the functions while the button is down.
func (p *controlPage) click(name string, meanwhile ...func()) {
	button := fmt.Sprintf(`document.querySelector('.panel button[name=%q]:enabled')`, name)
	p.Await(button + " !== null")
	point := browser.Eval[[2]float64](p.Tab,
		`((r) => [r.x + r.width / 2, r.y + r.height / 2])(`+button+`.getBoundingClientRect())`)
	p.Mouse("mousePressed", point)
	for _, f := range meanwhile {
		f()
	}
	p.Mouse("mouseReleased", point)
}

func (p *controlPage) selectText(name string, start, end int) {
	browser.Eval[bool](p.Tab, fmt.Sprintf(`window.field = document.querySelector('.panel [name=%q]'),
		field.focus(), field.setSelectionRange(%d, %d), true`, name, start, end))
}

func (p *controlPage) keys(text string) { browser.Do(p.Tab, chromedp.KeyEvent(text)) }

// sent closes a form with its button, and returns the command.
func (p *controlPage) sent(button string, meanwhile ...func()) string {
	p.click(button, meanwhile...)
	p.Await(`document.querySelector(".panel .send") === null`)
	return fmt.Sprint(<-p.commands)
}

func TestNoUpdateChangesAnOpenForm(t *testing.T) {
	const seed = 1
	r := rand.New(rand.NewPCG(seed, 0))
	p := openControls(t)
	p.click("Amend…")
	given := map[string]string{"line": "ten miles\nfrom the river", "posts": "north road", "zone": "wide"}
	values, ids := maps.Clone(given), slices.Sorted(maps.Keys(given))
	p.selectText("term note", 0, 0) // it is visited, but not edited
	updates := slices.Repeat([]func(){p.vote, p.crashAndRestart, p.reconnect, p.rebuild, p.reload}, 2)
	for step, u := range r.Perm(len(updates)) {
		id := ids[r.IntN(len(ids))]
		start := r.IntN(len(values[id]) + 1)
		typed := []string{"x", "h h", "--as", "a=b"}[r.IntN(4)]
		p.selectText("term "+id, start, start)
		p.keys(typed)
		values[id] = values[id][:start] + typed + values[id][start:]
		updates[u]()
		got := browser.Eval[string](p.Tab,
			`[field === document.activeElement, field.value, field.selectionStart, field.selectionEnd].join()`)
		if want := fmt.Sprintf("true,%s,%d,%[2]d", values[id], start+len(typed)); got != want {
			t.Fatalf("seed %d, step %d: the focus, text and caret of %s are %q, want %q", seed, step, id, got, want)
		}
	}
	want := panelCommand{Verb: "amend", Subject: "truce"}
	for _, id := range ids {
		if values[id] != given[id] {
			want.Flags = append(want.Flags, [2]string{"set", id + "=" + values[id]})
		}
	}
	want.Flags = append(want.Flags, [2]string{"version", "1"}, [2]string{"as", "north"})
	if got := p.sent("Amend as North", p.vote, p.rebuild); got != fmt.Sprint(want) {
		t.Errorf("seed %d: the form sent %s, want %v", seed, got, want)
	}
}

func TestAnEmptiedFieldMeansWhatItSays(t *testing.T) {
	p := openControls(t)
	p.click("Amend…")
	p.selectText("term zone", 0, len("wide"))
	p.keys("\b")
	p.selectText("New term", 0, 0)
	p.keys("air\tclosed")
	if got := p.sent("Amend as North"); !strings.Contains(got, "[[set air=closed] [drop zone] [version 1]") {
		t.Errorf("the form sent %s, want air to be set and zone to be dropped", got)
	}
	p.click("Propose a plan…")
	p.selectText("Name", 0, len("aid"))
	p.keys("Relief") // the command accepts a title too
	p.selectText("term road", 0, len("open"))
	p.keys("\b")
	p.click("Propose as North")
	p.awaitText(".why-not", "includes road")
	p.click("drop road") // it says Keep
	if got, want := p.sent("Propose as North"), "{propose aid [[as north]]}"; got != want {
		t.Errorf("the form sent %s, want %s", got, want)
	}
}

func TestOpenTabsAndAWaitingMoveDoNotBlockARepair(t *testing.T) {
	p := openControls(t)
	for range 4 { // with the consent, these would take all six connections
		p.Tab = p.Beside(p.server.URL + "/")
	}
	p.Resize(1366, 768)
	p.click("Consent")
	p.setRunning("north", false)
	p.click("Restart")
	p.awaitText(".commands details:not(.waiting)", "CAPITAL")
	p.awaitText(".commands .waiting", "consent")
}

func TestTheFirstScreenOfTheControls(t *testing.T) {
	p := openControls(t)
	at := p.later[0].Move.Time
	veto := &terms.Move{Capital: "south", Verb: terms.VerbVeto, Plan: "truce", Version: 1}
	lost := Note{After: len(p.live.entries), At: at, Ended: at, Move: veto}
	p.live.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return []Note{lost} }})
	p.awaitText(".standing", "South's veto of truce v1 is not in the record.")
	p.awaitText(".standing", "count: fifty (swap v1)")
	p.awaitText(".clock", "UTC")
	p.click("Skip to the next deadline")
	p.awaitText(".commands .failed", "CAPITAL")
	p.click("Call the vote")
	p.awaitText(".commands .failed[open]:last-child:not(:first-child)", "Isle     none")
	for _, part := range []string{".standing li", ".commands .failed"} {
		box := fmt.Sprintf("document.querySelector(%q).getBoundingClientRect()", part)
		if browser.Eval[bool](p.Tab, box+".bottom > innerHeight") {
			t.Errorf("%s is below the first screen", part)
		}
	}
	p.MustBeAccessible("the controls")
	p.MustBeClean(p.server.URL)
	p.vote() // South's
	p.Await(`document.querySelector(".standing .lost") === null`)

	p.Resize(390, 844)
	browser.Eval[int](p.Tab, twoFrames)
	press(p.Tab, "Home") // the headline is shortest there
	const gap = `((head) => head.offsetHeight - head.firstChild.offsetHeight)(document.querySelector(".run-head"))`
	if got := browser.Eval[int](p.Tab, gap); got > 1 {
		t.Errorf("on a phone, %d px are empty below the headline", got)
	}
}

func TestWideOutputFitsThePanel(t *testing.T) {
	p := openControls(t)
	p.click("Isolate")
	p.awaitText(".commands", "Washington")
	if browser.Eval[bool](p.Tab, `((el) => el.scrollWidth > el.clientWidth)(document.querySelector(".commands"))`) {
		t.Error("the output runs off the edge")
	}
	const lines = `((el) => Math.round(el.offsetHeight / parseFloat(getComputedStyle(el).lineHeight)))(
		document.querySelector(".commands samp"))`
	if got := browser.Eval[int](p.Tab, lines); got > 7 {
		t.Errorf("the output takes %d lines, want at most 7", got)
	}
}

func TestARefusedRetryEndsTheNoticeOfALostVote(t *testing.T) {
	p := openControls(t)
	retry := &p.later[0]
	vote := retry.Move
	lost := Note{After: len(p.live.entries), At: vote.Time, Ended: vote.Time, Move: &vote}
	p.live.SetTyped(Typed{Notes: func([]terms.Entry) []Note { return []Note{lost} }})
	p.awaitText(".standing", "South's objection to truce v1 is not in the record.")
	retry.Move.Version++
	retry.Result.Refused, retry.Result.Code, retry.Result.Events = true, terms.RefusedVersion, nil
	p.vote()
	p.Await(`document.querySelector(".standing .lost") === null`)
}

func TestARowWithoutAMomentHasNoButton(t *testing.T) {
	p := openControls(t)
	p.vote()
	tick := &p.later[0]
	tick.Move.Verb, tick.Move.Plan, tick.Move.Version, tick.Result.Events = terms.VerbClock, "", 0, nil
	p.vote()
	got := browser.Eval[[]string](p.Tab,
		`[...document.querySelectorAll(".record tbody tr:not(:has(button)) .what")].map((cell) => cell.textContent)`)
	if len(got) != 1 || !strings.Contains(got[0], "advances") {
		t.Errorf("the rows without a button are %q, want only the clock's", got)
	}
}
