package api

import (
	"bufio"
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
)

func TestStreamResumes(t *testing.T) {
	f := newFake(t, "kyiv")
	f.say("a", "b", "c")
	feed := NewFeed()
	c, srv := serve(t, f, Options{Feed: feed, Limits: changedLimits(func(l *Limits) { l.Heartbeat = time.Millisecond })})
	connect := func(target, lastID string) (*eventReader, func()) {
		r, err := http.NewRequest("GET", srv.URL+target, nil)
		if err != nil {
			t.Fatal(err)
		}
		if lastID != "" {
			r.Header.Set(headerLastID, lastID)
		}
		answer, err := c.http.Do(r)
		if err != nil || answer.StatusCode != 200 {
			t.Fatalf("GET %s returned %+v, %v; want the status 200", target, answer, err)
		}
		return newEventReader(answer.Body, func() {}), func() { _ = answer.Body.Close() }
	}
	expect := func(r *eventReader, id, kind, data string) {
		t.Helper()
		id = strings.Replace(id, "@", "@kyiv:"+feed.process+":", 1)
		e, err := r.next()
		if err != nil || e.id != id || e.kind != kind || !strings.Contains(string(e.data), data) {
			t.Errorf("got the event %q of the kind %q with %s, error %v; want %q of the kind %q with %#q", e.id, e.kind, e.data, err, id, kind, data)
		}
	}
	r, end := connect("/v1/events?after=1", "3") // the header Last-Event-ID has priority
	expect(r, "3@0", "standing", `"leader":"kyiv"`)
	expect(r, "4@0", "move", `"text":"c"`)
	f.observe(feed, node.RaftEvent{Capital: "kyiv", Kind: node.EventLeader, Leader: "london"})
	expect(r, "4@1", "raft", `"leader":"london"`)
	f.say("d\nid: 99\n\n") // the reader must not mistake this text for the id of an event
	expect(r, "5@1", "move", `"text":"d\nid: 99\n\n"`)
	end()
	r, end = connect("/v1/events?after=4", "")
	defer end()
	expect(r, "4@1", "standing", `"leader":"london"`)
	expect(r, "5@1", "move", "")
	r, end = connect("/v1/events?after=4@kyiv:"+feed.process+":0", "")
	defer end()
	expect(r, "4@1", "raft", `"leader":"london"`)
	expect(r, "5@1", "move", "")
	r, end = connect("/v1/events", "4@london:"+feed.process+":0") // this id counts the Raft events of another capital
	defer end()
	expect(r, "4@1", "standing", `"leader":"london"`)
	expect(r, "5@1", "move", "")

	f.readErr = node.ErrUnavailable // without a leader, the capital cannot know whether there is a move 6, so the stream waits for move 7
	r, end = connect("/v1/events?after=6", "")
	defer end()
	expect(r, "6@1", "standing", "")
	f.say("seen already", "new")
	expect(r, "7@1", "move", `"new"`)
}

// TestSlowReaderIsDisconnected checks that the server disconnects a client that does not read its
// events, and still answers another client.
func TestSlowReaderIsDisconnected(t *testing.T) {
	f := newFake(t, "kyiv")
	text := strings.Repeat("x", 16<<10)
	for range 2000 { // 32 MB, more than the buffers of a connection hold
		f.say(text)
	}
	s := newServer(f, withDefaults(Options{Identify: identifyByHeader, Limits: changedLimits(func(l *Limits) { l.WriteTimeout = 20 * time.Millisecond })}))
	ended := make(chan struct{})
	h := s.handler()
	ctx, cancel := context.WithCancel(context.Background())
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	served := make(chan error, 1)
	go func() {
		served <- Serve(ctx, l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/events" {
				defer close(ended)
			}
			h.ServeHTTP(w, r)
		}), DefaultLimits(), nil)
	}()
	conn, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close() }()
	if _, err := conn.Write([]byte("GET /v1/events HTTP/1.1\r\nHost: kyiv\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	if _, err := bufio.NewReaderSize(conn, 16).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	if _, err := clientOf(t, "paris", "http://"+l.Addr().String()).State(within(t, testTime), node.Linearizable); err != nil {
		t.Error("another client got no answer:", err)
	}
	select {
	case <-ended:
	case <-time.After(testTime):
		t.Error("the reader was not disconnected")
	}
	cancel()
	if err := <-served; err != nil {
		t.Error("Serve:", err)
	}
	if s.streams.count() != 0 {
		t.Error("the closed stream still counts as open")
	}
}

// The paused capital accepts connections, and its stream has sent all that it had.
func TestFollowLeavesAPausedCapital(t *testing.T) {
	t.Parallel()
	stream := handlerOf(newFake(t, "kyiv"), Options{}) // its heartbeats go on, so maxSilence never ends the test
	paused := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/events" {
			stream.ServeHTTP(w, r)
		}
		<-r.Context().Done()
	}))
	defer paused.Close()
	ahead := newFake(t, "london")
	ahead.say("news")
	running := httptest.NewServer(handlerOf(ahead, Options{}))
	defer running.Close()
	for e, err := range NewClient(running.Client(), paused.URL, running.URL).Follow(within(t, testTime), 0) {
		if err != nil {
			t.Fatal(err)
		}
		if e.Sequence == 2 {
			return
		}
	}
}
