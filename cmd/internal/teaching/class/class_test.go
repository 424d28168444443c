package class

import (
	"context"
	"fmt"
	"image"
	"image/draw"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	qr "github.com/piglig/go-qr"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// testClass is a class in this process. Its time passes only when a test calls advance.
type testClass struct {
	*Class
	t          *testing.T
	address    string
	code       string
	desk, wall *client

	mu      sync.Mutex // protects present
	present time.Time  // the time that the class gets instead of the real time
}

func newTestClass(t *testing.T, rooms int) *testClass {
	t.Helper()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return newTestClassWith(t, text, rooms)
}

func newTestClassWith(t *testing.T, text []byte, rooms int) *testClass {
	t.Helper()
	return newTestClassAt(t, Options{Scenario: string(text), Rooms: rooms})
}

func newTestClassAt(t *testing.T, o Options) *testClass {
	t.Helper()
	var err error
	c := &testClass{t: t, present: time.Date(2026, 1, 12, 9, 0, 0, 0, time.UTC)}
	now := func() time.Time {
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.present
	}
	o.Folder, o.now, o.anyPort = t.TempDir(), now, true
	if c.Class, err = Open(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	_, c.code, _ = c.Invitation()
	c.address = fmt.Sprint("http://127.0.0.1:", c.Port())
	c.desk, c.wall = newClient(t, strings.TrimSuffix(c.Desk(), "/desk")), newClient(t, c.address)
	c.desk.subscribe("/desk/events")
	c.wall.subscribe("/wall/events")
	return c
}

// restart closes the class and continues it with the same options. Its pages stay closed.
func (c *testClass) restart() {
	c.t.Helper()
	c.stopUntil(func() {})
}

// stopUntil closes the class, calls a function, and continues the class at the same address.
func (c *testClass) stopUntil(meanwhile func()) {
	c.t.Helper()
	if err := c.Close(); err != nil {
		c.t.Fatal(err)
	}
	meanwhile()
	again, err := Open(c.t.Context(), c.options)
	if err != nil {
		c.t.Fatal(err)
	}
	c.Class = again
}

// joinAs makes a new phone join at a seat.
func (c *testClass) joinAs(name string, room int, seat string) *client {
	c.t.Helper()
	p := newClient(c.t, c.address)
	p.mustPost(200, "/sit", object{"code": c.code, "person": name, "room": room, "seat": seat})
	p.subscribe("/seat/events")
	p.await(name, "person")
	return p
}

// advance moves the time of the class forward, one second after another.
func (c *testClass) advance(seconds int) {
	for range seconds {
		c.mu.Lock()
		c.present = c.present.Add(time.Second)
		c.mu.Unlock()
		c.tick(c.t.Context())
	}
}

// TestTalk checks what happens during a talk: policies answer for empty seats, people get the pen
// (the right to make moves for a seat), news is sent, and the desk shows who needs help. Without an
// agreement, the vote stays open until the talk ends.
func TestTalk(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, []byte(strings.Replace(string(text), "    stages:", "    amenders: north\n    stages:", 1)), 1) // so the computer only answers
	ada, ben := c.joinAs("Ada", 1, "north"), c.joinAs("Ben", 1, "north")
	if answer := ada.mustPost(409, "/seat/answer", object{"answer": "yes", "version": 1}); answer != "The talks have not started." {
		t.Errorf("an answer before the talk: got the refusal %q, want “The talk has not begun.”", answer)
	}
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": -25 * 60}) // 20 of 45 minutes are left
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	c.desk.mustPost(200, "/desk/news", object{"to": "1/north", "text": "The harbour is closed.", "seconds": 900})
	c.advance(60)
	c.desk.await("says no because of “Observers”", "rooms", 0, "seats", 1, "word")      // this term costs South the most points
	c.desk.await("says “not yet” because of “Patrols”", "rooms", 0, "seats", 2, "word") // Harbour still hopes for more
	c.wall.await([]any{"observers", "patrols"}, "rooms", 0, "cited")

	ben.mustPost(200, "/seat/pen", object{})
	c.advance(29)
	ada.await("Ben", "penAsked")
	if pen := ada.stateAt("pen"); pen != "Ada" {
		t.Errorf("29 seconds after Ben asked for the pen, %v has it; want Ada, who keeps it for 30 seconds", pen)
	}
	c.advance(1)
	ada.await("Ben", "pen")
	ben.mustPost(200, "/seat/pen", object{"person": "Ada"})

	c.advance(209)
	if news := ada.stateAt("news"); len(news.([]any)) != 0 {
		t.Errorf("a second before the news must be sent, Ada has received %v, want nothing", news)
	}
	c.advance(1)
	ada.await("The harbour is closed.", "news", 0, "text")
	c.advance(300) // now the text is ten minutes old
	c.desk.await("Room 1 is stuck", "needs", "title")
	c.desk.await(true, "rooms", 0, "text", "open")
	c.desk.mustPost(200, "/desk/news", object{"to": "1", "text": "Try another text."})
	c.desk.awaitState("the desk no longer shows that room 1 is stuck", func(state any) bool { return valueAt(state, "needs", "title") != "Room 1 is stuck" }, "needs")
	ada.mustPost(200, "/seat/hand", object{"on": true})
	c.desk.await("Ada has a question", "needs", "title")
	c.desk.mustPost(200, "/desk/seat", object{"room": 1, "seat": "north", "do": "hand"})
	ada.await(false, "hand")

	c.desk.mustPost(200, "/desk/clock", object{"do": "pause"})
	c.advance(3600)
	ada.await(600, "clock", "left")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	c.advance(600)
	c.wall.await("over", "clock", "phase")
	c.wall.await("No agreement after 20 minutes.", "rooms", 0, "result")
	ada.mustPost(409, "/seat/propose", object{"version": 1, "values": object{"observers": "un"}})

	// With more time, the room can try another text. All accept it.
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": 300})
	ada.mustPost(409, "/seat/propose", object{"version": 1, "values": object{"observers": "nobody", "patrols": "0"}}) // the scenario does not allow these values together
	ada.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un"}})
	c.advance(60)
	c.wall.await("Signed after 20 minutes.", "rooms", 0, "result")
}

// TestOldNo checks what the pages show after a capital has said no because of a term, and then
// another term changes. The no of a student still counts. A policy answers the new text.
func TestOldNo(t *testing.T) {
	t.Parallel()
	_, text, err := scenarios.Open("the-strait-exercise")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 2)
	mina, ada, ben := c.joinAs("Mina", 1, "south"), c.joinAs("Ada", 1, "north"), c.joinAs("Ben", 2, "north")
	hal := c.joinAs("Hal", 1, "harbour")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	mina.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"observers"}})
	c.advance(60)
	c.desk.await("no", "rooms", 1, "seats", 1, "sign")
	for _, p := range []*client{ada, ben} { // this text is worth enough to all three
		p.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"patrols": "2", "ports": "grain", "length": "180d"}})
	}
	hal.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 2})
	c.advance(60)
	const want = "still says no because of “Who watches the strait”"
	for _, p := range []*client{mina, ada} {
		p.await(want, "text", "parties", 1, "word")
	}
	c.desk.await(want, "rooms", 0, "seats", 1, "word")
	c.wall.await("South "+want+".", "rooms", 0, "reason")
	if answer := bargain.Read(c.rooms[1].record())[0].Versions[1].StanceOf("south"); answer != bargain.Consents {
		t.Errorf("the computer's answer to the new text is %q, want %q", answer, bargain.Consents)
	}
}

// TestAcceptIf checks that a capital accepts the next text if it says exactly what its student has
// asked for, and not if another value has changed, too.
func TestAcceptIf(t *testing.T) {
	t.Parallel()
	_, text, err := scenarios.Open("the-dam")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 1)
	tom, sam := c.joinAs("Tom", 1, "delta"), c.joinAs("Sam", 1, "upland")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	const want = "Check the terms you requested. This plan is worth 20 points to you, but your walk-away value is 40. Accept this plan anyway?"
	if got := tom.mustPost(409, "/seat/answer", object{"answer": "if", "version": 1, "values": object{"water": "30"}}); got != want {
		t.Errorf("Delta asks for a text below its limit: got the question %q, want %q", got, want)
	}
	tom.mustPost(200, "/seat/answer", object{"answer": "if", "version": 1, "values": object{"water": "60"}})
	for range 2 { // the phone can send a proposal twice
		sam.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"water": "60"}})
	}
	tom.await("Signed", "text", "state")
	if a := c.discussion(t.Context(), true); a.Rooms[0].Story[len(a.Rooms[0].Story)-1].Person != "Tom" {
		t.Errorf("the moves are %+v, want the last one to be Tom's", a.Rooms[0].Story)
	}

	c = newTestClass(t, 1)
	ada, mina := c.joinAs("Ada", 1, "north"), c.joinAs("Mina", 1, "south")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	mina.mustPost(200, "/seat/answer", object{"answer": "if", "version": 1, "values": object{"observers": "un"}})
	ada.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un", "patrols": "2"}})
	mina.await(2, "text", "version")
	mina.await(nil, "text", "answer")
	c.desk.await("1 of 3 accepts so far.", "rooms", 0, "text", "headline") // North, which has proposed the text
}

// TestReasons checks what the wall shows if two capitals say no. It shows a reason for both only if
// they have the same one.
func TestReasons(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	ada, mina := c.joinAs("Ada", 1, "north"), c.joinAs("Mina", 1, "south")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	ada.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"patrols"}})
	c.wall.await("Because of “Patrols”.", "rooms", 0, "reason")
	mina.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"observers"}})
	c.wall.await("North and South say no.", "rooms", 0, "headline")
	c.wall.await(nil, "rooms", 0, "reason")
	c.wall.await("says no because of “Observers”", "rooms", 0, "parties", 1, "word")
	mina.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"patrols"}})
	c.wall.await("Because of “Patrols”.", "rooms", 0, "reason")
}

// TestFivePhones checks that all phones of a student stay connected. If the server ended a stream,
// the phone would connect again, and another stream would end.
func TestFivePhones(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	phones := []*client{c.joinAs("Mina", 1, "south")}
	for range mostPhones - 1 {
		c.advance(30) // see claimsPerMinute
		p := newClient(t, c.address)
		p.mustPost(200, "/sit", object{"code": c.code, "person": "Mina", "sure": true})
		approve(c.desk, "Mina")
		p.subscribe("/seat/events")
		p.await("Mina", "person")
		phones = append(phones, p)
	}
	streams := func() []*context.CancelFunc {
		c.Class.mu.Lock()
		defer c.Class.mu.Unlock()
		return slices.Clone(c.pages["seat Mina"])
	}
	before := streams()
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	for _, p := range phones { // a phone whose stream was ended gets this only on a new one
		p.await(1, "text", "version")
	}
	if after := streams(); len(before) != mostPhones || !slices.Equal(before, after) {
		t.Errorf("%d phones have the streams %v, and a moment later %v; want one for each phone, and no change", mostPhones, before, after)
	}
}

// TestLateStudent checks that a student sees that the computer has answered for the empty seat. The
// same answer of the student replaces that of the computer.
func TestLateStudent(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	c.advance(60)
	c.desk.await("accepts", "rooms", 0, "seats", 0, "word")
	zoe := c.joinAs("Zoë", 1, "north")
	c.desk.await("accepts (the computer)", "rooms", 0, "seats", 0, "word")
	zoe.await(true, "computer")
	zoe.awaitState("the story says that the computer has accepted", func(state any) bool {
		return strings.Contains(fmt.Sprint(valueAt(state, "story")), "North (the computer) accepts.")
	}, "story")
	zoe.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 1})
	c.desk.await("accepts", "rooms", 0, "seats", 0, "word")
	zoe.await(nil, "computer")
}

// TestLimits checks that a student is asked before the capital accepts or proposes a text below its
// limit. Only this capital knows its limits, until the discussion.
func TestLimits(t *testing.T) {
	t.Parallel()
	_, text, err := scenarios.Open("the-strait-exercise")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 1)
	ada, mina, kofi := c.joinAs("Ada", 1, "north"), c.joinAs("Mina", 1, "south"), c.joinAs("Kofi", 1, "harbour")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	confirm := func(p *client, path string, body object, want string) {
		t.Helper()
		if got := p.mustPost(409, path, body); got != want {
			t.Errorf("POST %s %v: got the question %q, want %q", path, body, got, want)
		}
		body["sure"] = true
		p.mustPost(200, path, body)
	}
	const redLine = "You must never accept “Who watches the strait: Harbour, together with Patrols of each navy: at least 4 boats”."
	const need = " may only accept a plan with “How long it holds: at least 180 days”."
	mina.await([]any{redLine}, "limits")
	confirm(kofi, "/seat/propose", object{"version": 1, "values": object{"length": "90d"}}, "You"+need+" Propose this plan anyway?")
	confirm(mina, "/seat/answer", object{"version": 2, "answer": "yes"}, redLine+" This plan is worth 46 points to you, but your walk-away value is 55. Accept this plan anyway?")
	ada.mustPost(200, "/seat/answer", object{"version": 2, "answer": "yes"})
	ada.await(true, "text", "signed")
	if received := string(ada.receivedBytes()); strings.Contains(received, "must never accept") || strings.Contains(received, "may only accept") {
		t.Error("North has received the limits of another capital")
	}
	a := c.discussion(t.Context(), true)
	if want := "In room 1, Harbour accepted less than its minimum. Harbour" + need + " Why did Harbour sign?"; !slices.Contains(a.Questions, want) {
		t.Errorf("the discussion has the questions %q, want one of them to be %q", a.Questions, want)
	}
	if got := a.Sheets[2].Limits; !slices.Equal(got, []string{"Harbour" + need}) {
		t.Errorf("the score sheet of Harbour has the limits %q, want %q", got, "Harbour"+need)
	}
}

// TestNewsOrder checks that a seat gets the news in the order in which it was sent.
func TestNewsOrder(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	mina := c.joinAs("Mina", 1, "south")
	c.desk.mustPost(200, "/desk/news", object{"to": "all", "text": "The harbour is closed."})
	c.desk.mustPost(200, "/desk/news", object{"index": 0}) // prepared before
	mina.await("This is news-for-south.", "news", 1, "text")
}

// TestCallers checks that the lecturer can close a vote, even if the rules allow this only to
// Harbour.
func TestCallers(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.NewReplacer("  signatures:\n", "  signatures:\n    callers: [harbour]\n", ", window: 1m", "").Replace(string(text))
	c := newTestClassWith(t, []byte(changed), 1)
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	c.desk.mustPost(200, "/desk/close", object{"room": 1})
	c.wall.await("No agreement", "rooms", 0, "state")
}

func TestTheTeacherClosesAVoteThatWaitsForAVetoHolder(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.NewReplacer("format: 1", "format: 2", "rule: {unanimous: true}, window: 1m", "rule: {yes: 1}, veto: [south]").Replace(string(text))
	c := newTestClassWith(t, []byte(changed), 1)
	if !c.scenario.Charter.Rules().HoldsVetoes() {
		t.Fatalf("the class has rules version %d", c.scenario.Charter.Rules())
	}
	harbour := c.joinAs("Mina", 1, "harbour")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	harbour.mustPost(200, "/seat/answer", object{"version": 1, "answer": "yes", "sure": true})
	c.desk.mustPost(200, "/desk/close", object{"room": 1})
	c.wall.await("Signed", "rooms", 0, "state")
}

// TestFaults checks that a crashed machine or a cut line in one room does not affect another room.
// An answer that could not be recorded counts exactly once after the student has sent it again.
func TestFaults(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 2)
	south, other := c.joinAs("Mina", 1, "south"), c.joinAs("Kofi", 2, "south")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	no := object{"answer": "no", "version": 1, "terms": []string{"patrols"}}
	c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "crash", "capitals": []string{"south"}})
	south.await("South's node is down. You cannot vote or make proposals until it restarts.", "machine")
	if notice := south.mustPost(503, "/seat/answer", no); !strings.Contains(notice, "South's node was down") {
		t.Errorf("this notice would be false after the restart: %s", notice)
	}
	c.desk.await(false, "rooms", 0, "machines", 1, "up")
	c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "restart", "capitals": []string{"south"}})
	for _, peer := range []string{"north", "harbour"} {
		c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "cut", "capitals": []string{"south", peer}})
	}
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	q := &request{sender: "Mina", Answer: "no", Version: 1, Terms: []string{"patrols"}}
	if err := c.answer(ctx, q); err == nil || !strings.Contains(err.Error(), "unable to reach a quorum") {
		t.Errorf("an answer while the lines of South are cut: got the error %v, want one about too few other nodes", err)
	}
	other.mustPost(200, "/seat/answer", no)
	for _, peer := range []string{"north", "harbour"} {
		c.desk.mustPost(200, "/desk/fault", object{"room": 1, "do": "heal", "capitals": []string{peer, "south"}})
	}
	south.mustPost(200, "/seat/answer", no)
	south.mustPost(200, "/seat/answer", no)
	for i, p := range []*client{south, other} {
		p.await("no", "text", "answer")
		if story := p.stateAt("story").([]any); len(story) != 2 {
			t.Errorf("room %d: got the moves %v, want one proposal and one answer", i+1, story)
		}
	}
	c.desk.mustPost(400, "/desk/fault", object{"room": 1, "do": "crash", "capitals": []string{"atlantis"}})
	c.desk.mustPost(400, "/desk/fault", object{"room": 3, "do": "crash", "capitals": []string{"south"}})
}

// TestBadInput checks that the class refuses bad requests, and that other students can continue.
func TestBadInput(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	mina, jonas := c.joinAs("Mina", 1, "south"), c.joinAs("Jonas", 1, "north")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})

	// An answer counts for the seat of the student to whom the cookie belongs. A seat in the body
	// is ignored.
	mina.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"patrols"}, "seat": "north", "room": 1, "sender": "Jonas", "person": "Jonas"})
	c.wall.await("no", "rooms", 0, "parties", 1, "sign")
	c.wall.await("none", "rooms", 0, "parties", 0, "sign")

	for _, bad := range []struct {
		path   string
		body   any
		status int
	}{
		{"/seat/answer", object{"answer": "no", "version": 7, "terms": []string{"patrols"}}, 409},
		{"/seat/answer", object{"answer": "perhaps", "version": 1}, 400},
		{"/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"weather"}}, 400},
		{"/seat/answer", object{"answer": "if", "version": 1, "values": object{"patrols": "many"}}, 400},
		{"/seat/answer", object{"answer": "yes", "version": 1}, 409}, // fewer points than South accepts: the server asks first
		{"/seat/draft", object{"values": object{"observers": "]["}}, 400},
		{"/seat/draft", "no object", 400},
		{"/seat/draft", object{"values": object{"observers": strings.Repeat("x", bodyBytes)}}, 400},
		{"/seat/note", object{"to": "atlantis", "text": "Hello"}, 400},
		{"/seat/note", object{"to": "all", "text": strings.Repeat("x", longestNote+1)}, 400},
		{"/seat/pen", object{"person": "Jonas"}, 400},
		{"/seat/end", object{}, 404},
		{"/desk/end", object{}, 404},
	} {
		if status, answer, err := mina.post(bad.path, bad.body); err != nil || status != bad.status {
			t.Errorf("POST %s %.100s: got status %d, %q, error %v; want status %d", bad.path, fmt.Sprint(bad.body), status, answer, err, bad.status)
		}
	}

	// The class refuses forged requests.
	desk := strings.TrimSuffix(c.Desk(), "/desk")
	root := desk[:strings.LastIndex(desk, "/")]
	for _, forged := range []struct {
		what, url, header, value string
		status                   int
	}{
		{"without the secret in the address", root + "/desk/end", "Parley", "1", 404},
		{"without the header Parley", desk + "/desk/end", "X", "1", 403},
		{"from another site", desk + "/desk/end", "Origin", "http://evil.example", 403},
		{"to another host", desk + "/desk/end", "Host", "evil.example", 421},
		{"without the header Parley", c.address + "/seat/hand", "X", "1", 403},
		{"from another site", c.address + "/seat/hand", "Origin", "http://evil.example", 403},
		{"to another host", c.address + "/seat/hand", "Host", "evil.example", 421},
	} {
		r, err := http.NewRequest("POST", forged.url, strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		if r.Header.Set(forged.header, forged.value); forged.header == "Host" {
			r.Host = forged.value
		}
		if forged.header != "X" {
			r.Header.Set("Parley", "1")
		}
		answer, err := mina.http.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = answer.Body.Close()
		if answer.StatusCode != forged.status {
			t.Errorf("POST %s %s: got status %s, want %d", forged.url, forged.what, answer.Status, forged.status)
		}
	}

	// HTML in a name or a note is sent as text. If a student sends 1000 notes in a minute, the
	// class accepts ten of them.
	c.joinAs("<img src=x>", 1, "harbour").mustPost(200, "/seat/note", object{"to": "all", "text": "<script>alert(1)</script>"})
	jonas.awaitNote("<script>alert(1)</script>")
	if strings.Contains(string(jonas.receivedBytes()), "<script") {
		t.Error("the HTML in a note was sent without escapes")
	}
	sent := 0
	for i := range 1000 {
		if status, _, err := mina.post("/seat/note", object{"to": "north", "text": fmt.Sprint("again ", i)}); err == nil && status == 200 {
			sent++
		}
	}
	if sent != notesPerMinute {
		t.Errorf("%d of 1000 notes were accepted, want %d", sent, notesPerMinute)
	}
	jonas.mustPost(200, "/seat/note", object{"to": "south", "text": "Stop that."})

	// Nobody can choose a full seat. If somebody has the same name, the server asks “Is that you?”.
	for i := range mostAtSeat - 1 {
		c.joinAs(fmt.Sprint("Friend ", i), 1, "south")
	}
	newcomer := newClient(t, c.address)
	answer := newcomer.mustPost(409, "/sit", object{"code": c.code, "person": "Kofi", "room": 1, "seat": "south"})
	if want := "This seat is full: Friend 2 took the last place. Choose another seat."; answer != want {
		t.Errorf("a request for a full seat: got the refusal %q, want %q", answer, want)
	}
	newcomer.mustPost(409, "/sit", object{"code": c.code, "person": "MINA", "room": 1, "seat": "north"})
	newcomer.mustPost(400, "/sit", object{"code": c.code, "person": " \n", "room": 1, "seat": "north"})
	newcomer.mustPost(400, "/sit", object{"code": c.code, "person": "Kofi", "room": 9, "seat": "north"})
	newcomer.mustPost(200, "/sit", object{"code": c.code, "person": "Kofi"})
	c.desk.await([]any{"Kofi"}, "waiting")
	c.desk.mustPost(400, "/desk/seat", object{"do": "move", "person": "Kofi", "room": 1, "seat": "atlantis"})
	c.desk.mustPost(200, "/desk/seat", object{"do": "move", "person": "Kofi", "room": 1, "seat": "north"})
	c.desk.await([]any{"Jonas", "Kofi"}, "rooms", 0, "seats", 0, "people")
	newClient(t, c.address).mustPost(200, "/sit", object{"code": c.code, "person": "Zoë"})
	c.desk.mustPost(200, "/desk/seat", object{"do": "deal"})
	c.desk.await([]any{"<img src=x>", "Zoë"}, "rooms", 0, "seats", 2, "people")

	// After many wrong codes, even the right code is refused for a while. Jonas can continue.
	for range ofBrowser.most {
		newcomer.mustPost(404, "/sit", object{"code": "0000", "person": "Eve"})
	}
	newcomer.mustPost(429, "/sit", object{"code": c.code, "person": "Eve"})
	jonas.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 1})
	c.advance(60)
	newcomer.mustPost(200, "/sit", object{"code": c.code, "person": "Eve"})
}

// TestHint checks that the desk shows what to do if nobody has joined after a minute.
func TestHint(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	c.Class.mu.Lock()
	c.options.Network = true
	c.Class.mu.Unlock()
	c.advance(59)
	if hint := c.deskState().(*DeskState).Hint; hint != "" {
		t.Errorf("after 59 seconds in which nobody joined, the desk shows the hint %q, want none", hint)
	}
	c.advance(1)
	if hint := c.deskState().(*DeskState).Hint; !strings.Contains(hint, "isolate devices") {
		t.Errorf("after a minute in which nobody joined, the desk shows the hint %q, want one about networks that isolate devices", hint)
	}
}

// TestInvitation checks that the QR code for the terminal contains the address and the code.
func TestInvitation(t *testing.T) {
	t.Parallel()
	address, code, picture := newTestClass(t, 1).Invitation()
	lines := strings.Split(strings.TrimSuffix(picture, "\n"), "\n")
	const scale = 8
	img := image.NewGray(image.Rect(0, 0, len([]rune(lines[0]))*scale, len(lines)*2*scale))
	light := map[rune][2]bool{'█': {true, true}, '▀': {true, false}, '▄': {false, true}}
	for y, line := range lines {
		for x, block := range []rune(line) {
			for half, isLight := range light[block] {
				if top := (2*y + half) * scale; isLight {
					draw.Draw(img, image.Rect(x*scale, top, (x+1)*scale, top+scale), image.White, image.Point{}, draw.Src)
				}
			}
		}
	}
	want := strings.ToUpper("http://" + address + "/" + code)
	if got, err := qr.Decode(img); err != nil || got != want {
		t.Errorf("the QR code contains %q, error %v; want %q", got, err, want)
	}
}

// TestLongTalk checks that a talk lasts at most a day, even if the scenario says more.
func TestLongTalk(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	newTestClassWith(t, append(text, "\ntalk: 2d\n"...), 1).desk.await(mostSeconds, "clock", "total")
}

// TestManyNumbers checks the score sheets for the discussion if a term can have many numbers.
func TestManyNumbers(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	changed := strings.NewReplacer("0..4, step: 2", "0..4000", `patrols: {"0": 8, "2": 6, "4": 2}`, `patrols: {"< 100": 8, "200": 6}`).Replace(string(text))
	south := newTestClassWith(t, []byte(changed), 1).discussion(t.Context(), true).Sheets[1]
	got := ""
	for _, v := range south.Terms[1].Values {
		got += fmt.Sprintf("%s: %s; ", v.Label, v.Points)
	}
	if want := "0 to 99 boats: 8; 100 to 199 boats: 0; 200 boats: 6; 201 to 4,000 boats: 0; "; got != want {
		t.Errorf("the score sheet of South has the patrols %q, want %q", got, want)
	}
}

// TestScenarios plays each scenario for classes. Policies answer the first text for all seats.
// Without an agreement, the discussion must say why, and what would have helped.
func TestScenarios(t *testing.T) {
	t.Parallel()
	for _, id := range scenarios.ForClass() {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			_, text, err := scenarios.Open(id)
			if err != nil {
				t.Fatal(err)
			}
			c := newTestClassWith(t, text, 1)
			if c.scenario.Talk > 0 && c.state.Total != int(c.scenario.Talk) {
				t.Errorf("the talk lasts %d seconds, want %d", c.state.Total, c.scenario.Talk)
			}
			c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
			c.advance(60)
			for _, seat := range c.seats {
				if bargain.Read(c.rooms[0].record())[0].Versions[0].StanceOf(seat.ID) == "" && c.rooms[0].table("").Plan.Outcome == terms.Open {
					c.advance(60) // on a busy machine, an answer can fail; then the computer tries again later
				}
			}
			if first := bargain.Read(c.rooms[0].record())[0].Versions[0]; len(first.Answers) < len(c.seats)-1 {
				t.Errorf("the first text has the answers %+v, want one of each seat", first.Answers)
			}
			c.desk.mustPost(200, "/desk/end", object{})
			a := c.discussion(t.Context(), true)
			t.Logf("%s %s\nthe moves: %v\nwhat would have led to an agreement: %v\n%d possible texts; who could not accept what: %v", a.Headline, a.Reason, a.Rooms[0].Story, a.Rooms[0].Why, len(a.Texts), a.Table)
			if r := a.Rooms[0]; r.Symbol == "no" && len(r.Why) == 0 || r.Symbol == "no" && len(a.Texts) == 0 && len(a.Table) == 0 {
				t.Errorf("without an agreement, the discussion has %d changes that would help, %d texts and %d refusals; want at least one change, and at least one text or refusal", len(r.Why), len(a.Texts), len(a.Table))
			}
		})
	}
}

// TestWays checks the changes that would have led to an agreement. In the scenario's file, the
// value “nobody” comes before “un”. But the first change must be to “un”, because “nobody” is not
// allowed with open ports.
func TestWays(t *testing.T) {
	t.Parallel()
	_, text, err := scenarios.Open("the-strait-exercise")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, text, 1)
	v := c.rooms[0].table("").Plan
	if v.Terms, err = c.withValues(v.Terms, map[string]string{"patrols": "2"}); err != nil {
		t.Fatal(err)
	}
	ways, _ := c.ways(t.Context(), &v)
	if want := "By the capitals' instructions, the plan would have passed with “Who watches the strait: The UN” instead of “Harbour”."; len(ways) == 0 || ways[0] != want {
		t.Errorf("for a text with 2 patrol boats: got the changes %q, want %q as the first", ways, want)
	}
}

// TestFolder checks that a start without --new continues the last class, unless this class has
// ended and its page for the discussion is saved.
func TestFolder(t *testing.T) {
	t.Parallel()
	home := t.TempDir()
	checkFolder := func(fresh bool, number string, continues bool) string {
		t.Helper()
		folder, gotContinues, err := Folder(home, fresh)
		if err != nil || !strings.HasSuffix(folder, "/"+number) || gotContinues != continues {
			t.Errorf("Folder(fresh: %t) = %s, continues: %t, error %v; want class %s, continues: %t", fresh, folder, gotContinues, err, number, continues)
		}
		return folder
	}
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Scenario: string(text), Folder: checkFolder(false, "1", false), anyPort: true}
	c, err := Open(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Open(t.Context(), o); err == nil || !strings.Contains(err.Error(), "is already running") {
		t.Errorf("a second Open while the class runs: got the error %v, want “is already running”", err)
	}
	checkFolder(false, "1", true)
	checkFolder(true, "2", false)
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	other := o
	other.Scenario = strings.Replace(o.Scenario, "scenario: strait", "scenario: canal", 1)
	if _, err := Open(t.Context(), other); err == nil || !strings.Contains(err.Error(), "uses strait and has not ended") {
		t.Errorf("Open with the scenario canal: got the error %v, want one that says that the class plays strait", err)
	}
	corrected := o
	corrected.Scenario = strings.Replace(o.Scenario, "walk_away: 8215", "walk_away: 8216", 1)
	if c, err = Open(t.Context(), corrected); err != nil {
		t.Fatal(err)
	}
	if all := c.deskState().(*DeskState).Messages; !c.HasOldScenario() || len(all) != 1 || !strings.Contains(all[0].Text, "still using the old version") {
		t.Errorf("the class continues after a change of the scenario's file: got the messages %v, want one that says that the class still using the old version", all)
	}
	desk := newClient(t, strings.TrimSuffix(c.Desk(), "/desk"))
	desk.mustPost(200, "/desk/end", object{})
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	checkFolder(false, "2", false)
	for _, file := range []string{pageFile, movesFile} {
		if text, err := os.ReadFile(o.Folder + "/" + file); err != nil || len(text) == 0 {
			t.Errorf("after the end of the class, the file %s is missing or empty; error %v", file, err)
		}
	}

	// If the page for the discussion is missing, the class continues once more and saves the page.
	if err := os.Remove(o.Folder + "/" + pageFile); err != nil {
		t.Fatal(err)
	}
	checkFolder(false, "1", true)
	if c, err = Open(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	checkFolder(false, "2", false)

	if err := os.Truncate(o.Folder+"/class/raft.db", 0); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(t.Context(), o); err == nil || !strings.Contains(err.Error(), "add --new") || strings.Contains(err.Error(), "this capital") {
		t.Errorf("Open with damaged data: got the error %v, want one that advises to add --new, and does not speak of “this capital”", err)
	}
}

// TestRefusedAtStart checks that a refused request changes nothing while a class starts again: the
// clock does not count the time in which the class was closed.
func TestRefusedAtStart(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	present := time.Date(2026, 1, 12, 9, 0, 0, 0, time.UTC)
	c, err := Open(t.Context(), Options{Scenario: string(text), Folder: t.TempDir(), now: func() time.Time { return present }, anyPort: true})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}()
	begin := func(s *state) error { return c.setClock(s, &request{Do: "go"}) }
	if err := c.change(begin); err != nil {
		t.Fatal(err)
	}
	present = present.Add(time.Hour)
	if err := c.load(t.Context()); err != nil {
		t.Fatal(err)
	}
	_ = c.change(func(*state) error { return refusef(400, "No.") })
	if got := c.elapsed(); got != 0 {
		t.Errorf("the class was closed for an hour: the clock says that the rooms have talked for %d seconds, want 0", got)
	}
}

// TestEmptyRoom checks that the discussion leaves out a room in which only the computer has played.
// Room 1 stays in the discussion after its only student has left.
func TestEmptyRoom(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 2)
	if n := len(c.discussion(t.Context(), true).Rooms); n != 2 {
		t.Errorf("before a student has joined, the discussion has %d rooms, want 2", n)
	}
	ada := c.joinAs("Ada", 1, "north")
	c.desk.mustPost(200, "/desk/clock", object{"do": "add", "seconds": -43 * 60}) // so late, the computer accepts all that it can
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	ada.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un"}})
	c.desk.mustPost(200, "/desk/seat", object{"do": "remove", "person": "Ada"})
	c.advance(60)
	c.wall.await("Signed", "rooms", 0, "state")
	c.desk.mustPost(200, "/desk/end", object{})
	a := c.discussion(t.Context(), true)
	if len(a.Rooms) != 1 || a.Rooms[0].Room != 1 || a.Headline != "1 of 1 room signed." || len(a.Questions) > 0 {
		t.Errorf("the discussion has %d rooms, the headline %q and the questions %q; want only room 1, “1 of 1 room signed.” and no questions", len(a.Rooms), a.Headline, a.Questions)
	}
}

// TestNoFormulas checks that a spreadsheet does not read names and sentences as formulas.
func TestNoFormulas(t *testing.T) {
	t.Parallel()
	a := &AfterState{Rooms: []AfterRoom{{Room: 1, Story: []Message{{Person: "=1+1", Text: "@North accepts."}}}}}
	var b strings.Builder
	if err := a.write(&b, movesFile); err != nil || !strings.Contains(b.String(), ",'=1+1,,'@North accepts.,") {
		t.Errorf("got the table %s, error %v; want an apostrophe before “=1+1” and “@North”", &b, err)
	}
}

// BenchmarkAnswer measures how long it takes until the desk and the wall show an answer. There are
// 30 phones, and all five rooms answer at the same time.
func BenchmarkAnswer(b *testing.B) {
	address, code, deskAddress, _ := startProcess(b, b.TempDir())
	desk, wall := newClient(b, deskAddress), newClient(b, address)
	desk.subscribe("/desk/events")
	wall.subscribe("/wall/events")
	var south [5]*client
	for room := range south {
		for _, seat := range []string{"north", "south", "harbour"} {
			for i := range 2 {
				p := newClient(b, address)
				p.mustPost(200, "/sit", object{"code": code, "person": fmt.Sprint(seat, room, i), "room": room + 1, "seat": seat})
				p.subscribe("/seat/events")
				if seat == "south" && i == 0 {
					south[room] = p
				}
			}
		}
	}
	desk.mustPost(200, "/desk/clock", object{"do": "go"})
	var mu sync.Mutex
	var durations []time.Duration
	for i := 0; b.Loop(); i++ {
		term := []string{"observers", "patrols"}[i%2]
		var all sync.WaitGroup
		for room, p := range south {
			all.Go(func() {
				begin := time.Now()
				p.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{term}})
				desk.await([]any{term}, "rooms", room, "text", "cited")
				wall.await([]any{term}, "rooms", room, "cited")
				mu.Lock()
				defer mu.Unlock()
				durations = append(durations, time.Since(begin))
			})
		}
		all.Wait()
	}
	slices.Sort(durations)
	b.ReportMetric(float64(durations[len(durations)/2].Microseconds())/1000, "ms-median")
	b.ReportMetric(float64(durations[len(durations)*95/100].Microseconds())/1000, "ms-95%")
}
