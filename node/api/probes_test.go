package api

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// TestProbesServeThreeRoutesToEveryClient checks the port for probes. Probes are requests of
// programs that watch whether a capital works. These programs usually have no certificate.
func TestProbesServeThreeRoutesToEveryClient(t *testing.T) {
	noCertificate := func(*http.Request) (string, error) { return "", errors.New("no certificate") }
	all, probes := New(newFake(t, "kyiv"), withDefaults(Options{Identify: noCertificate, Chaos: ignoreFault,
		Page: http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("the port for probes served the web page") })}))
	status := func(h http.Handler, method, path string) int {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(method, path, strings.NewReader("{}")))
		return w.Code
	}
	served := map[string]bool{"/v1/health": true, "/v1/ready": true, "/metrics": true}
	for path := range served {
		if got := status(probes, "GET", path); got != http.StatusOK {
			t.Errorf("GET %s at the port for probes: got the status %d, want 200", path, got)
		}
		if got := status(probes, "POST", path); got != http.StatusMethodNotAllowed {
			t.Errorf("POST %s at the port for probes: got the status %d, want 405", path, got)
		}
	}
	for _, r := range newServer(newFake(t, "kyiv"), withDefaults(Options{Chaos: ignoreFault})).routes() {
		if served[r.path] {
			continue
		}
		if got := status(probes, r.method, r.path); got != http.StatusNotFound {
			t.Errorf("%s %s at the port for probes: got the status %d, want 404", r.method, r.path, got)
		}
	}
	for _, path := range []string{"/", "/page/", "/page/events", "/debug/pprof/"} {
		if got := status(probes, "GET", path); got != http.StatusNotFound {
			t.Errorf("GET %s at the port for probes: got the status %d, want 404", path, got)
		}
	}
	if got := status(all, "GET", "/metrics"); got != http.StatusForbidden {
		t.Errorf("GET /metrics at the interface, without a certificate: got the status %d, want 403", got)
	}
}

func TestHealthWhileRaftIsStopped(t *testing.T) {
	// Broken is true only if Raft could not be restarted. Otherwise the capital counts as running.
	for broken, want := range map[bool]int{false: http.StatusOK, true: http.StatusServiceUnavailable} {
		f := newFake(t, "kyiv")
		f.stats.State, f.stats.Broken = "Shutdown", broken
		_, probes := New(f, withDefaults(Options{}))
		w := httptest.NewRecorder()
		probes.ServeHTTP(w, httptest.NewRequest("GET", "/v1/health", nil))
		if w.Code != want {
			t.Errorf("GET /v1/health with Broken = %v: got %d %s, want the status %d", broken, w.Code, w.Body, want)
		}
	}
}

func TestANodeThatCannotWriteIsAliveButNotReady(t *testing.T) {
	f := newFake(t, "kyiv")
	f.stats.StorageError = "no space left on device"
	_, probes := New(f, withDefaults(Options{}))
	for path, want := range map[string]int{"/v1/health": http.StatusOK, "/v1/ready": http.StatusServiceUnavailable} {
		w := httptest.NewRecorder()
		probes.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		if w.Code != want {
			t.Errorf("GET %s: got %d %s, want the status %d", path, w.Code, w.Body, want)
		}
	}
}
