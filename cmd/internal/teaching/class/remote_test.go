package class

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
)

// classAt returns a class behind a proxy, and a function that gives its pages a request. Headers are
// pairs of name and value.
func classAt(t *testing.T, address string) (*testClass, func(target, body string, headers ...string) *httptest.ResponseRecorder) {
	t.Helper()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassAt(t, Options{Scenario: string(text), URL: address})
	pages := c.guardPhones(c.belowPath(c.phonePages(t.Context())))
	return c, func(target, body string, headers ...string) *httptest.ResponseRecorder {
		r, w := httptest.NewRequest("GET", target, strings.NewReader(body)), httptest.NewRecorder()
		if r.Header.Set("Parley", "1"); body != "" {
			r.Method = "POST"
		}
		for i := 0; i < len(headers); i += 2 {
			r.Header.Set(headers[i], headers[i+1])
		}
		pages.ServeHTTP(w, r)
		return w
	}
}

func TestHostsAndCookies(t *testing.T) {
	t.Parallel()
	c, ask := classAt(t, "https://Übung.example:8443/a/")
	const origin = "https://xn--bung-zra.example:8443"
	if address, _, _ := c.Invitation(); address != "https://übung.example:8443/a" {
		t.Errorf("the wall has the address %s, want it as people write it", address)
	}
	if w := ask(origin+"/a/", ""); w.Code != 200 {
		t.Errorf("the host as browsers send it: got status %d", w.Code)
	}
	if w := ask("http://parley/", ""); w.Code != 421 || !strings.Contains(w.Body.String(), `"parley"`) || !strings.Contains(w.Body.String(), "Host: xn--bung-zra.example:8443") {
		t.Errorf("another host: got status %d and %q, want its name and the cure", w.Code, w.Body)
	}
	if w := ask("http://localhost/sit", "{}", "Origin", "https://other.example"); w.Code != 403 || !strings.Contains(w.Body.String(), "other.example") {
		t.Errorf("another origin: got status %d and %q, want its name", w.Code, w.Body)
	}
	for i, x := range []struct{ target, origin, path string }{
		{origin + "/a/sit", origin, "/a"},
		{"http://localhost/sit", origin, "/a"},           // the proxy has replaced host and path
		{"http://localhost/sit", "http://localhost", ""}, // without the proxy: the browser takes the folder
	} {
		w := ask(x.target, fmt.Sprintf(`{"code": %q, "person": "S%d", "any": true}`, c.code, i), "Origin", x.origin)
		if cookie, err := http.ParseSetCookie(w.Header().Get("Set-Cookie")); err != nil || cookie.Path != x.path {
			t.Errorf("%s from %s: got the cookie %v, error %v; want the path %q", x.target, x.origin, cookie, err, x.path)
		}
	}
}

// TestWrongCodesOfOne checks that one student does not lock out the others, and that made-up addresses
// do not give endless guesses.
func TestWrongCodesOfOne(t *testing.T) {
	t.Parallel()
	c, ask := classAt(t, "https://class.example.org")
	const wrong = "http://localhost/join/0000"
	right := "http://localhost/join/" + c.code
	cookie, _, _ := strings.Cut(ask(wrong, "").Header().Get("Set-Cookie"), ";")
	for range 200 {
		ask(wrong, "", "Cookie", cookie)                      // a browser, behind a proxy that names no address
		ask(wrong, "", "X-Forwarded-For", "x, 2001:db8::1:2") // a script, behind one that does
	}
	for _, x := range []struct {
		headers []string
		want    int
	}{{[]string{"Cookie", cookie}, 429}, {nil, 200}, {[]string{"X-Forwarded-For", "2001:db8::7"}, 429}, {[]string{"X-Forwarded-For", "192.0.2.9"}, 200}} {
		if got := ask(right, "", x.headers...).Code; got != x.want {
			t.Errorf("the right code with %q: got status %d, want %d", x.headers, got, x.want)
		}
	}
	guesses := 0
	for i := range 200 {
		if ask(wrong, "", "X-Forwarded-For", fmt.Sprint("198.51.100.", i)).Code == 404 {
			guesses++
		}
	}
	if want := int(ofProxy.most - ofAddress.most); guesses != want {
		t.Errorf("made-up addresses got %d guesses, want %d", guesses, want)
	}
}

// TestPolling checks that a page gets one state with ?once, and counts as open for a while.
func TestPolling(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	mina := newClient(t, c.address)
	mina.mustPost(200, "/sit", object{"code": c.code, "person": "Mina", "room": 1, "seat": "south"})
	if got := string(mina.get("/seat/events?once")); strings.Count(got, "data: ") != 1 || !strings.Contains(got, "brief-of-south") {
		t.Errorf("got %q, want one state of her seat", got)
	}
	c.desk.await(true, "rooms", 0, "seats", 1, "online")
	c.advance(10)
	if c.deskState().(*DeskState).Rooms[0].Seats[1].Online {
		t.Error("a page that has stopped polling still counts as open")
	}
}

// TestMediatorWithoutVote has a mediator who comes first in the file.
func TestMediatorWithoutVote(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	c := newTestClassWith(t, []byte(strings.Replace(string(text), "capitals:\n", "capitals:\n  envoy: {role: mediator}\n", 1)), 2)
	var last *client
	for i, want := range []string{"0100 0000", "0110 0000", "0111 0000", "0111 0100", "0111 0110", "0111 0111", "1111 0111"} {
		last = newClient(t, c.address)
		if last.mustPost(200, "/sit", object{"code": c.code, "person": fmt.Sprint("S", i), "any": true}); c.seated() != want {
			t.Fatalf("%d students sit as %s, want %s", i+1, c.seated(), want)
		}
	}
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	const why = "Envoy does not vote. Help the others reach a deal."
	last.subscribe("/seat/events")
	last.await(why, "text", "noVote")
	if got := last.mustPost(409, "/seat/answer", object{"answer": "yes", "version": 1}); got != why {
		t.Errorf("the mediator's answer is refused with %q, want %q", got, why)
	}
	last.mustPost(200, "/seat/propose", object{"version": 1, "values": object{"observers": "un"}})
	c.advance(6 * 60)
	if need := c.deskState().(*DeskState).Needs; need == nil || strings.Contains(need.Title, "Envoy") {
		t.Errorf("the desk shows %+v, want a party that has not answered", need)
	}
}
