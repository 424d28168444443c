package class

import (
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

// approve lets the phone in that asks to join as a person, as the lecturer does.
func approve(desk *client, name string) {
	desk.t.Helper()
	number := func(state any) any {
		claims, _ := valueAt(state, "claims").([]any)
		if i := slices.IndexFunc(claims, func(x any) bool { return valueAt(x, "person") == name }); i >= 0 {
			return valueAt(claims[i], "number")
		}
		return nil
	}
	desk.awaitState("a phone asks to join as "+name, func(state any) bool { return number(state) != nil }, "claims")
	desk.mustPost(200, "/desk/claim", object{"person": name, "number": number(desk.stateAt()), "on": true})
	desk.awaitState("the phone is in", func(state any) bool { return number(state) == nil }, "claims")
}

// seated returns how many students each seat has, room by room: "222 110".
func (c *testClass) seated() string {
	var rooms []string
	for _, r := range c.deskState().(*DeskState).Rooms {
		room := ""
		for _, seat := range r.Seats {
			room += fmt.Sprint(len(seat.People))
		}
		rooms = append(rooms, room)
	}
	return strings.Join(rooms, " ")
}

// TestThirtyAtOnce checks that phones which ask for any seat at the same time fill room after room.
// Rooms can be added, and joining closed.
func TestThirtyAtOnce(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 5)
	join := func(from, to int, want string) {
		t.Helper()
		var all sync.WaitGroup
		for i := from; i < to; i++ {
			all.Go(func() {
				if status, answer, err := newClient(t, c.address).post("/sit", object{"code": c.code, "person": fmt.Sprint("S", i), "any": true}); status != 200 {
					t.Errorf("student %d: got status %d, %q, error %v", i, status, answer, err)
				}
			})
		}
		all.Wait()
		if got := c.seated(); got != want {
			t.Errorf("%d students sit as %s, want %s", to, got, want)
		}
	}
	join(0, 4, "111 100 000 000 000")
	c.wall.await("0 of 2 rooms signed.", "headline") // only the rooms with students
	join(4, 30, "222 222 222 222 222")

	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	for range 2 { // the page can send a request twice
		if status, answer, err := c.desk.post("/desk/room", object{}, "once"); status != 200 {
			t.Fatalf("a new room: got status %d, %q, error %v", status, answer, err)
		}
	}
	c.advance(60)
	if story := c.allRooms()[5].table("").Story; len(story) != 1 {
		t.Errorf("the empty room has %d moves, want only the first text", len(story))
	}
	join(30, 33, "222 222 222 222 222 111")

	c.desk.mustPost(200, "/desk/joining", object{"on": false})
	late := newClient(t, c.address)
	late.mustPost(403, "/sit", object{"code": c.code, "person": "Late", "any": true})
	late.mustPost(200, "/sit", object{"code": c.code, "person": "S0", "sure": true}) // who is in the class can return
	c.desk.mustPost(200, "/desk/joining", object{"on": true})
	join(33, 34, "222 222 222 222 222 211")

	// The same command continues the class, although it has one more room now.
	c.restart()
	if got, want := c.seated(), "222 222 222 222 222 211"; got != want {
		t.Errorf("after a restart, the students sit as %s, want %s", got, want)
	}
}

// TestAnothersName checks that a phone gets neither the brief nor the vote of a connected student,
// unless she or the lecturer agrees.
func TestAnothersName(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	mina := c.joinAs("Mina", 1, "south")
	c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
	ask := func(name string) (*client, any) {
		p := newClient(t, c.address)
		p.mustPost(200, "/sit", object{"code": c.code, "person": name, "sure": true})
		p.subscribe("/seat/events")
		p.awaitState("the phone shows a number", func(state any) bool { return valueAt(state, "asks") != nil })
		return p, p.stateAt("asks")
	}
	yes := object{"answer": "yes", "version": 1, "sure": true}
	thief, number := ask("mina")
	thief.mustPost(401, "/seat/answer", yes)
	thief.mustPost(409, "/seat/claim", object{"number": number, "on": true})
	mina.await(number, "claim", "number")
	mina.mustPost(409, "/seat/claim", object{"number": 1, "on": true})
	mina.mustPost(200, "/seat/claim", object{"number": number, "on": false})
	thief.mustPost(401, "/seat/answer", yes)
	if thief.disconnect(); strings.Contains(string(thief.receivedBytes()), "brief-of") {
		t.Error("the refused phone has received the brief")
	}

	// After that, it does not help to wait until her phone sleeps.
	mina.disconnect()
	c.desk.await(false, "rooms", 0, "seats", 1, "online")
	second, number := ask("Mina")
	mina.mustPost(200, "/seat/claim", object{"number": number, "on": true})
	second.await("South", "seat", "name")

	// A student whose battery is empty returns at once. If it was not him, he can put the phone out.
	bo, other := newClient(t, c.address), newClient(t, c.address)
	bo.mustPost(200, "/sit", object{"code": c.code, "person": "Bo", "room": 1, "seat": "north"})
	other.mustPost(200, "/sit", object{"code": c.code, "person": "Bo", "sure": true})
	other.mustPost(200, "/seat/hand", object{})
	bo.subscribe("/seat/events")
	bo.await(true, "claim", "admitted")
	bo.mustPost(200, "/seat/claim", object{"number": bo.stateAt("claim", "number"), "on": false})
	other.mustPost(401, "/seat/hand", object{})
}

// TestProxy plays a class through a reverse proxy on this computer. Proxies differ in whether they
// pass on the host and the path that the browser has sent.
func TestProxy(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/strait.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, passesOn := range []bool{true, false} {
		c := newTestClassAt(t, Options{Scenario: string(text), URL: "https://Class.Example.org:443/parley/"})
		if address, _, _ := c.Invitation(); address != "https://class.example.org/parley" {
			t.Errorf("the invitation has the address %s, want that of the proxy", address)
		}
		local := &url.URL{Scheme: "http", Host: fmt.Sprint("127.0.0.1:", c.Port())}
		proxy := httptest.NewServer(&httputil.ReverseProxy{ErrorLog: log.New(io.Discard, "", 0), Rewrite: func(r *httputil.ProxyRequest) {
			if !passesOn {
				r.Out.URL.Path = strings.TrimPrefix(r.Out.URL.Path, "/parley")
			}
			r.SetURL(local)
			if r.Out.Header.Set("Origin", "https://class.example.org"); passesOn {
				r.Out.Host = "class.example.org"
			}
		}, ModifyResponse: func(r *http.Response) error { // this proxy has no TLS
			if cookie := r.Header.Get("Set-Cookie"); cookie != "" && !strings.Contains(cookie, "; Secure") {
				t.Errorf("the cookie %q is not limited to https", cookie)
			} else if cookie != "" {
				r.Header.Set("Set-Cookie", strings.Replace(cookie, "; Secure", "", 1))
			}
			return nil
		}})
		t.Cleanup(proxy.Close)
		c.address = proxy.URL + "/parley"

		// All students have the proxy's address. Their slips do not lock the others out.
		for range 20 {
			newClient(t, c.address).mustPost(404, "/sit", object{"code": "0000", "person": "Eve"})
		}
		phones := []*client{c.joinAs("Ada", 1, "north"), c.joinAs("Mina", 1, "south"), c.joinAs("Kofi", 1, "harbour")}
		c.desk.mustPost(200, "/desk/clock", object{"do": "go"})
		for _, p := range phones {
			p.mustPost(200, "/seat/answer", object{"answer": "yes", "version": 1, "sure": true})
		}
		phones[0].await(true, "text", "signed")

		// The wall does not tell a stranger the code.
		for query, code := range map[string]string{"": "", "?code=0000": "", "?code=" + c.code: c.code} {
			wall := newClient(t, c.address)
			wall.subscribe("/wall/events" + query)
			wall.await("https://class.example.org/parley", "address")
			if got := wall.stateAt("code"); got != code || (wall.stateAt("qr") == "") != (code == "") {
				t.Errorf("/wall%s shows the code %q, want %q", query, got, code)
			}
		}
		r, _ := http.NewRequest("GET", local.String(), nil)
		r.Host = "other.example.org"
		if answer, err := http.DefaultClient.Do(r); err != nil || answer.Body.Close() != nil || answer.StatusCode != 421 {
			t.Errorf("a request to another name: got %v, error %v; want status 421", answer, err)
		}
	}
	for _, bad := range []string{"class.example.org", "ftp://example.org", "https://", "https://me:secret@example.org", "https://example.org/?a=b"} {
		if _, err := parseURL(bad); err == nil {
			t.Errorf("the URL %s was accepted", bad)
		}
	}
}

// TestGuessing checks that an address gets five guesses a minute, after its first ones.
func TestGuessing(t *testing.T) {
	t.Parallel()
	c := newTestClass(t, 1)
	guesses := 0
	for range 10*60 + 1 {
		c.Class.mu.Lock()
		for c.checkCode(httptest.NewRecorder(), &http.Request{RemoteAddr: "127.0.0.1:1"}, "0000").(*refused).Status == 404 {
			guesses++
		}
		c.Class.mu.Unlock()
		c.advance(1)
	}
	if guesses != 30+50 {
		t.Errorf("got %d guesses in ten minutes, want %d", guesses, 30+50)
	}
}

// TestReachable checks which addresses the QR code can show, and in which order.
func TestReachable(t *testing.T) {
	const works = net.FlagUp | net.FlagRunning
	got := reachable([]net.Interface{{Name: "127.0.0.1", Flags: works}, {Name: "10.8.0.2"}, {Name: "172.17.0.1", Flags: net.FlagUp},
		{Name: "10.9.0.2", Flags: works | net.FlagPointToPoint}, {Name: "192.168.1.20", Flags: works}},
		func(x *net.Interface) ([]net.Addr, error) {
			return []net.Addr{&net.IPNet{IP: net.ParseIP(x.Name).To4(), Mask: net.CIDRMask(24, 32)}}, nil
		})
	if fmt.Sprint(got) != "[192.168.1.20 10.9.0.2]" {
		t.Errorf("got %v, want the address of the room's network, and then that of the tunnel", got)
	}
}
