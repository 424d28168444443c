package clustercmd

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

func TestPlanLinesWithoutTheRecord(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusServiceUnavailable)
	}))
	t.Cleanup(server.Close)
	s := &connect.Session{Config: &host.Config{}, Reader: api.NewClient(server.Client(), server.URL)}
	st := &host.ConferenceStatus{Plans: []terms.PlanView{{ID: "truce", Version: 2, Outcome: terms.Open}}}
	got := planLines(t.Context(), s, st, report.Options{})
	if !strings.HasPrefix(got, "truce v2: OPEN\n") || !strings.Contains(got, "could not be read") {
		t.Errorf("got %q, want the outcome and the cause", got)
	}
}
