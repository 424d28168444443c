package web_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/class/web"
	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// object is a JSON object.
type object = map[string]any

// fakeServer serves the pages with sample states, and stores the requests that they send.
type fakeServer struct {
	*httptest.Server
	t        *testing.T
	testDone <-chan struct{} // closed when the test ends

	mu       sync.Mutex
	answer   func(address string, body object) (status int, answer object) // answers the requests; nil: all succeed
	states   map[string]object                                             // by page
	seated   bool                                                          // the student has a seat
	changed  chan struct{}                                                 // closed at the next change
	requests []string                                                      // each with its address and its body
}

func newFakeServer(t *testing.T) *fakeServer {
	t.Helper()
	s := &fakeServer{t: t, testDone: t.Context().Done(), changed: make(chan struct{})}
	s.reset()
	mux := http.NewServeMux()
	mux.Handle("GET /{$}", web.Seat)
	mux.Handle("GET /{code}", web.Seat)
	for _, p := range []web.Page{web.Desk, web.Wall, web.After} {
		mux.Handle("GET /"+string(p), p)
	}
	for _, name := range []string{"seat", "desk", "wall"} {
		mux.HandleFunc("GET /"+name+"/events", func(w http.ResponseWriter, r *http.Request) { s.stream(w, r, name) })
	}
	mux.HandleFunc("GET /after/state", func(w http.ResponseWriter, _ *http.Request) { s.sendState(w, "after") })
	mux.HandleFunc("GET /join/{code}", func(w http.ResponseWriter, r *http.Request) {
		if r.PathValue("code") != "4271" {
			s.writeJSON(w, 404, object{"error": "No class has this code. Check the code on the projector."})
			return
		}
		s.sendState(w, "join")
	})
	mux.HandleFunc("POST /", s.post)
	s.Server = httptest.NewServer(mux)
	t.Cleanup(func() {
		s.CloseClientConnections()
		s.Close()
	})
	return s
}

// reset reads the sample states from testdata, and deletes the stored requests.
func (s *fakeServer) reset() {
	s.states, s.seated, s.answer, s.requests = map[string]object{}, true, nil, nil
	for _, name := range []string{"seat", "desk", "wall", "after", "join"} {
		data, err := os.ReadFile(filepath.Join("testdata", name+".json"))
		if err != nil {
			s.t.Fatal(err)
		}
		var state object
		if err := json.Unmarshal(data, &state); err != nil {
			s.t.Fatalf("testdata/%s.json: %v", name, err)
		}
		s.states[name] = state
	}
}

func (s *fakeServer) writeJSON(w http.ResponseWriter, status int, answer any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(answer) // an error means that the page was closed
}

// sendState answers with the state of a page.
func (s *fakeServer) sendState(w http.ResponseWriter, page string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.writeJSON(w, 200, s.states[page])
}

// stream sends the state of a page at once, and again after each change.
func (s *fakeServer) stream(w http.ResponseWriter, r *http.Request, page string) {
	for {
		s.mu.Lock()
		data, err := json.Marshal(s.states[page])
		seated, changed := s.seated, s.changed
		s.mu.Unlock()
		if page == "seat" && !seated {
			w.WriteHeader(http.StatusNoContent)
			return
		}
		if err == nil {
			w.Header().Set("Content-Type", "text/event-stream")
			_, err = fmt.Fprintf(w, "event: state\ndata: %s\n\n", data)
		}
		if err != nil || http.NewResponseController(w).Flush() != nil || r.URL.Query().Has("once") {
			return
		}
		select {
		case <-changed:
		case <-r.Context().Done():
			return
		case <-s.testDone: // otherwise a page that connects again would keep the server open
			return
		}
	}
}

func (s *fakeServer) post(w http.ResponseWriter, r *http.Request) {
	data, err := io.ReadAll(r.Body)
	var body object
	if err != nil || json.Unmarshal(data, &body) != nil || r.Header.Get("Parley") == "" {
		s.writeJSON(w, 400, object{"error": "This request cannot be read."})
		return
	}
	s.mu.Lock()
	s.requests = append(s.requests, r.URL.Path+" "+string(data))
	s.notify()
	answer := s.answer
	s.mu.Unlock()
	if answer == nil {
		s.writeJSON(w, 200, object{})
		return
	}
	status, reply := answer(r.URL.Path, body)
	s.writeJSON(w, status, reply)
}

// setAnswer sets the function that answers the requests of the pages.
func (s *fakeServer) setAnswer(answer func(address string, body object) (status int, answer object)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.answer = answer
}

// change calls a function that changes the state of a page, and sends the new state. With the page
// "", the function gets nil, and can change everything that s.mu protects.
func (s *fakeServer) change(page string, change func(state object)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(s.states[page])
	s.notify()
}

// awaitRequest waits for a request to an address, with these words in its body.
func (s *fakeServer) awaitRequest(address string, words ...string) {
	s.t.Helper()
	timeout := time.After(depth.Patience)
	for {
		s.mu.Lock()
		changed := s.changed
		found := slices.ContainsFunc(s.requests, func(line string) bool {
			return strings.HasPrefix(line, address+" ") && strings.Contains(line, strings.Join(words, ""))
		})
		s.mu.Unlock()
		if found {
			return
		}
		select {
		case <-changed:
		case <-timeout:
			s.t.Fatalf("timeout while waiting until the page sends this request: POST %s %s", address, strings.Join(words, ""))
		}
	}
}

// notify reports a change to the streams and to awaitRequest. The caller holds s.mu.
func (s *fakeServer) notify() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// end changes the state of a page to that of a class that has ended. The caller holds s.mu.
func (s *fakeServer) end(page string) {
	state := s.states[page]
	state["ended"], state["clock"].(object)["phase"] = true, "over"
	delete(state, "needs")
}

// saveDiscussion writes the page for the discussion to a file, and returns its address.
func saveDiscussion(t *testing.T, state object) string {
	t.Helper()
	var b bytes.Buffer
	if err := web.After.Write(&b, state); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "discussion.html")
	if err := os.WriteFile(file, b.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	return "file://" + file
}

// takeRequests returns the bodies of the requests to an address. It deletes all stored requests.
func (s *fakeServer) takeRequests(address string) (all []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, line := range s.requests {
		if body, ok := strings.CutPrefix(line, address+" "); ok {
			all = append(all, body)
		}
	}
	s.requests = nil
	return all
}

// valueAt returns a value of a state. The path has keys and indexes.
func valueAt(state any, path ...any) any {
	for _, step := range path {
		switch step := step.(type) {
		case string:
			state = state.(object)[step]
		case int:
			state = state.([]any)[step]
		}
	}
	return state
}
