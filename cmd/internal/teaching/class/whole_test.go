package class

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
)

// TestWholeClass checks a class of 30 students in five rooms. Four of the rooms sign. If Chromium
// is installed, ten students, the lecturer and the projector use the real pages. While the students
// send notes, the process is killed. The next process must have all notes that were acknowledged.
func TestWholeClass(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	address, code, deskAddress, kill := startProcess(t, folder)
	desk, wall := newClient(t, deskAddress), newClient(t, address)
	desk.subscribe("/desk/events")
	wall.subscribe("/wall/events")

	seats := []string{"north", "south", "harbour"}
	phones := map[string]*client{}
	nameOf := func(room int, seat string, i int) string { return fmt.Sprintf("%c%d of room %d", seat[0]-32, i, room) }
	forEachStudent := func(f func(room int, seat string, i int, p *client)) {
		var all sync.WaitGroup
		for room := 1; room <= 5; room++ {
			for _, seat := range seats {
				for i := range 2 {
					all.Go(func() { f(room, seat, i, phones[nameOf(room, seat, i)]) })
				}
			}
		}
		all.Wait()
	}
	for room := 1; room <= 5; room++ {
		for _, seat := range seats {
			for i := range 2 {
				phones[nameOf(room, seat, i)] = newClient(t, address)
			}
		}
	}
	pages := joinInBrowser(t, address+"/"+code, nameOf)
	for i := range 2 { // the first person at a seat gets the pen: the right to make moves for the seat
		forEachStudent(func(room int, seat string, j int, p *client) {
			if i == j {
				p.mustPost(200, "/sit", object{"code": code, "person": nameOf(room, seat, i), "room": room, "seat": seat, "sure": true})
				if pages[room][seat] != nil && i == 0 { // the student is connected with the real page
					approve(desk, nameOf(room, seat, 0))
				}
				p.subscribe("/seat/events")
				p.await(nameOf(room, seat, 0), "pen")
			}
		})
	}
	desk.await(30, "people")
	var deskPage, wallPage *browser.Tab
	if pages == nil {
		desk.mustPost(200, "/desk/clock", object{"do": "go"})
	} else {
		deskPage, wallPage = browser.Open(t, deskAddress+"/desk", 1440, 900, false), browser.Open(t, address+"/wall", 1280, 720, false)
		browser.Eval[bool](deskPage, `(document.querySelector("[data-key=go]").click(), true)`)
		desk.await("talk", "clock", "phase")
	}
	desk.mustPost(200, "/desk/news", object{"index": 0})

	// In rooms 1 to 4, Harbour proposes a text that all can accept.
	forEachStudent(func(room int, seat string, i int, p *client) {
		if seat == "harbour" && i == 0 && room < 5 {
			p.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un", "patrols": "2"}})
		}
	})

	// All students send a note. The process is killed when ten of these requests have ended. In the
	// next process, all students send the same request again.
	var acknowledged sync.Map
	ended := make(chan struct{}, 30)
	var sending sync.WaitGroup
	sendNote := func(room int, seat string, i int, p *client) {
		to := seats[(slices.Index(seats, seat)+1)%3]
		note := object{"to": to, "text": "secret-" + seat + "-to-" + to + fmt.Sprintf("-%d%d", room, i)}
		if status, _, err := p.post("/seat/note", note, "note of "+nameOf(room, seat, i)); err == nil && status == 200 {
			acknowledged.Store(note["text"], true)
		}
		ended <- struct{}{}
	}
	sending.Go(func() { forEachStudent(sendNote) })
	for range 10 {
		<-ended
	}
	kill()
	sending.Wait()
	newAddress, newCode, newDesk, kill := startProcess(t, folder)
	defer kill()
	if newAddress != address || newCode != code {
		t.Errorf("after the restart, the class has the address %s and the code %s, want %s and %s", newAddress, newCode, address, code)
	}
	if desk.base != newDesk {
		t.Errorf("after the restart, the desk has the address %s, want %s", newDesk, desk.base)
	}
	count := 0
	forEachStudent(func(room int, seat string, i int, p *client) {
		if i == 1 { // as after a reload of the page: a new stream with the same cookie
			p.disconnect()
			p.subscribe("/seat/events")
		}
	})
	acknowledged.Range(func(text, _ any) bool {
		from := strings.Split(text.(string), "-")
		room, person := int(from[4][0]-'0'), int(from[4][1]-'0')
		phones[nameOf(room, from[1], person)].awaitNote(text.(string))
		count++
		return true
	})
	t.Logf("%d of 30 notes were acknowledged before the process was killed", count)
	ended = make(chan struct{}, 30)
	forEachStudent(sendNote)

	// A student joins again with the same name, on another phone, after the first has connected again.
	phones[nameOf(1, "south", 0)].mustPost(200, "/seat/hand", object{"on": true})
	phones[nameOf(1, "south", 0)].await(true, "hand")
	other := newClient(t, address)
	sit := object{"code": code, "person": nameOf(1, "south", 0), "room": 1, "seat": "south"}
	if ask := other.mustPost(409, "/sit", sit); !strings.Contains(ask, "Is that you?") {
		t.Errorf("a student joins again with the same name, on another phone: got %q, want the question “Is that you?”", ask)
	}
	sit["sure"] = true
	other.mustPost(200, "/sit", sit)
	approve(desk, nameOf(1, "south", 0))
	phones[nameOf(1, "south", 0)].disconnect()
	other.subscribe("/seat/events")
	other.await("South", "seat", "name")
	phones[nameOf(1, "south", 0)] = other

	// Harbour has accepted its own text. In rooms 1 to 4, North and South accept it, too.
	forEachStudent(func(room int, seat string, i int, p *client) {
		switch {
		case i == 1:
			if answer := p.mustPost(403, "/seat/answer", object{"answer": "yes", "version": 2}); !strings.Contains(answer, "has the pen") {
				t.Errorf("an answer from a student without the pen: got the refusal %q, want one that says who has the pen", answer)
			}
		case room < 5 && seat == "north" && pages != nil: // with a click in the page
			pages[room][seat].Await(hasText("Version 2"))
			pages[room][seat].Await(acceptInBrowser)
		case room < 5 && seat != "harbour":
			p.await(2, "text", "version")
			p.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 2})
			p.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 2}) // the same answer again, which must count only once
		case room == 5 && seat == "south":
			p.mustPost(200, "/seat/answer", object{"answer": "no", "version": 1, "terms": []string{"observers"}})
		}
	})
	for room := range 4 {
		desk.await("Signed", "rooms", room, "text", "state")
		wall.await("Signed", "rooms", room, "state")
	}
	desk.await("says no because of “Observers”", "rooms", 4, "seats", 1, "word")
	wall.await([]any{"observers"}, "rooms", 4, "cited")
	desk.mustPost(200, "/desk/end", object{})
	forEachStudent(func(room int, seat string, i int, p *client) {
		p.await("over", "clock", "phase")
		want := map[bool]int{true: 4, false: 3}[room < 5] // proposed, amended, accepted by two; or proposed, refused, closed
		p.awaitState(fmt.Sprintf("the story of room %d has %d moves", room, want), func(state any) bool {
			story, _ := valueAt(state, "story").([]any)
			return len(story) == want
		}, "story")
	})
	wall.await("No agreement", "rooms", 4, "state")
	for room, seats := range pages {
		for _, page := range seats {
			page.Await(hasText(map[bool]string{true: "Signed after", false: "No agreement"}[room < 5]))
		}
	}
	if pages != nil {
		deskPage.Await(hasText("Signed"))
		wallPage.Await(hasText("4 of 5 rooms signed."))
	}

	var after AfterState
	if err := json.Unmarshal(desk.get("/after/state"), &after); err != nil {
		t.Fatal(err)
	}
	if want := "By the capitals' instructions, the plan would have passed with “Observers: un” instead of “harbour”."; after.Headline != "Room 5 was 1 change away from an agreement." ||
		!slices.Contains(after.Rooms[4].Why, want) || len(after.Texts) != 8 {
		t.Errorf("the discussion has the headline %q, %d texts, and for room 5 the changes %q; want “Room 5 was 1 change away from an agreement.”, 8 texts, and %q",
			after.Headline, len(after.Texts), after.Rooms[4].Why, want)
	}
	if want := " South says no because of “Observers”."; !strings.Contains(after.Rooms[4].Result, want) {
		t.Errorf("the result of room 5 is %q, want %q in it", after.Rooms[4].Result, want)
	}
	for _, file := range []string{pageFile, movesFile} {
		with, without := string(desk.get("/after/"+file)), string(desk.get("/after/"+file+"?names=no"))
		if !strings.Contains(with, "S0 of room 5") || !strings.Contains(without, "South says no because of") {
			t.Errorf("%s lacks the student “S0 of room 5” or, with ?names=no, the move “South says no because of …”", file)
		}
		if strings.Contains(without, "S0 of room 5") {
			t.Errorf("%s?names=no has the name of the student “S0 of room 5”, want no names", file)
		}
	}

	// A seat must not receive the points of another seat, or notes between other seats. The wall
	// must not receive points or names. In this scenario, the points of North begin with 81, those
	// of South with 82, and those of Harbour with 83. The code of the class is removed first,
	// because it is random and can look like points.
	withoutCode := func(p *client) []byte { return bytes.ReplaceAll(p.receivedBytes(), []byte(code), nil) }
	forEachStudent(func(room int, seat string, i int, p *client) {
		own := slices.Index(seats, seat)
		for j, theirs := range seats {
			if points := regexp.MustCompile(fmt.Sprintf(`\b8%d\d\d\b`, j+1)); (j == own) != points.Match(withoutCode(p)) {
				t.Errorf("%s in room %d has received the points of %s: %t, want %t", seat, room, theirs, j != own, j == own)
			}
		}
		if found := regexp.MustCompile(`(?:brief-of|news-for)-\w+`).FindAllString(string(p.receivedBytes()), -1); len(found) == 0 ||
			slices.ContainsFunc(found, func(s string) bool { return !strings.HasSuffix(s, seat) }) {
			t.Errorf("%s in room %d has received %v, want only its own brief and news", seat, room, found)
		}
		for _, note := range regexp.MustCompile(`secret-(\w+)-to-(\w+)-(\d)(\d)`).FindAllStringSubmatch(string(p.receivedBytes()), -1) {
			if note[1] != seat && note[2] != seat || note[3] != fmt.Sprint(room) {
				t.Errorf("%s in room %d has received the note %s, want only notes from or to this seat", seat, room, note[0])
			}
		}
		if n := p.noteCount(); n != 4 { // two sent and two received
			t.Errorf("%s in room %d has %d notes, want 4", seat, room, n)
		}
	})
	if found := regexp.MustCompile(`\b8[1-3]\d\d\b|of room|secret|brief-of`).Find(withoutCode(wall)); found != nil {
		t.Errorf("the wall has received the secret %q", found)
	}
}

// acceptInBrowser is an expression that presses Accept. It is true when the page shows the answer,
// or that the text is signed. Await repeats the expression, since the page sends no answer in the
// first second after a change of the text.
const acceptInBrowser = `(document.querySelector('[data-key="✓ Accept"][aria-pressed=false]')?.click(),
	document.querySelector('[data-key="✓ Accept"][aria-pressed=true]') !== null || document.body.innerText.includes("Signed after"))`

// hasText returns an expression that is true if a page shows the words.
func hasText(words string) string { return fmt.Sprintf(`document.body.innerText.includes(%q)`, words) }

// joinInBrowser makes the first students of North and of South join with the real page, in all five
// rooms. It returns nil if Chromium is not installed.
func joinInBrowser(t *testing.T, address string, nameOf func(room int, seat string, i int) string) map[int]map[string]*browser.Tab {
	if !browser.Installed() {
		t.Log("NOT RUN: ten of the students, the desk and the wall in a browser (no Chromium)")
		return nil
	}
	pages := map[int]map[string]*browser.Tab{}
	for room := 1; room <= 5; room++ {
		pages[room] = map[string]*browser.Tab{}
		for _, seat := range []string{"north", "south"} {
			p := browser.Open(t, address, 390, 780, false)
			browser.Eval[bool](p, fmt.Sprintf(`(() => {
				const room = document.querySelector("select");
				room.value = "%d";
				room.dispatchEvent(new Event("change"));
				document.querySelector("#name").value = %q;
				document.querySelector("[name=seat][value=%s]").click();
				document.querySelector("form").requestSubmit();
				return true;
			})()`, room, nameOf(room, seat, 0), seat))
			pages[room][seat] = p
		}
	}
	for _, seats := range pages {
		for _, p := range seats {
			p.Await(hasText("Only you can read this."))
			browser.Eval[bool](p, `(document.querySelector("button[data-tab=text]").click(), true)`)
			p.Await(hasText("You walk away below"))
		}
	}
	return pages
}

func (c *client) receivedBytes() []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.received.Bytes())
}

func (c *client) noteCount() int {
	list, _ := c.stateAt("notes").([]any)
	return len(list)
}

// awaitNote waits until the seat has sent or received a note.
func (c *client) awaitNote(text string) {
	c.t.Helper()
	c.awaitState("the seat has the note “"+text+"”", func(state any) bool {
		list, _ := valueAt(state, "notes").([]any)
		return slices.ContainsFunc(list, func(n any) bool { return valueAt(n, "text") == text })
	}, "notes")
}
