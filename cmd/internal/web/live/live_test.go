package live

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestGuardPage(t *testing.T) {
	const host, path = "127.0.0.1:7777", "/0123456789/"
	inner := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = fmt.Fprint(w, "inside "+r.URL.Path) })
	h := guardPage(host, path, inner)
	for name, c := range map[string]struct {
		origin, host, path, want string
		status                   int
	}{
		"the page":                     {"", host, path, "inside /", 200},
		"the name localhost":           {"", "localhost:7777", path, "inside /", 200},
		"the event stream of the page": {"", host, path + "events", "inside /events", 200},
		"without the path":             {"", host, "/", "page not found", 404},
		"a part of the path":           {"", host, "/01234567/", "page not found", 404},
		"another path":                 {"", host, "/0123456788/", "page not found", 404},
		"another host name":            {"", "evil.example", path, "open this page at", 421},
		"another port":                 {"", "127.0.0.1:80", path, "open this page at", 421},
		"the page sends a request":     {"http://" + host, host, path + "engine", "inside /engine", 200},
		"another site sends a request": {"http://evil.example", host, path + "engine", "cross-origin requests", 403},
		"a file sends a request":       {"null", host, path + "engine", "cross-origin requests", 403},
	} {
		r := httptest.NewRequest("POST", "http://"+c.host+c.path, nil)
		if c.origin != "" {
			r.Header.Set("Origin", c.origin)
		}
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		if w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s: got the status %d and the body %q, want %d and a body with %q", name, w.Code, w.Body, c.status, c.want)
		}
	}
}

// TestGuardPageLimitsStreams checks that the server refuses one more stream of events if
// pageStreams of them are open. A page has at most one such stream.
func TestGuardPageLimitsStreams(t *testing.T) {
	const host, path = "127.0.0.1:7777", "/0123456789/"
	started, end := make(chan struct{}), make(chan struct{})
	h := guardPage(host, path, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		started <- struct{}{}
		<-end
	}))
	get := func() *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequestWithContext(context.Background(), "GET", "http://"+host+path+"events", nil))
		return w
	}
	for range pageStreams {
		go get()
		<-started
	}
	if w := get(); w.Code != http.StatusServiceUnavailable {
		t.Errorf("%d streams of events are open, and one more is requested: got the status %d, want %d", pageStreams, w.Code, http.StatusServiceUnavailable)
	}
	close(end)
}
