package movecmd

import (
	"encoding/json"
	"flag"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

func TestALengthIsNotChosenFromAStaleRecord(t *testing.T) {
	request := terms.Move{Capital: "north", Number: 1, Verb: terms.VerbExtend, Plan: "truce", For: 86400}
	var tries atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var page api.Page
		if r.URL.Query().Get("consistency") != "local" {
			if tries.Add(1) == 1 { // there is no leader yet
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
			page.Entries = []terms.Entry{{Move: request}}
		}
		_ = json.NewEncoder(w).Encode(page)
	}))
	defer server.Close()
	s := &connect.Session{Reader: api.NewClient(server.Client(), server.URL)}
	m := terms.Move{Capital: "south", Verb: terms.VerbExtend, Plan: "truce"}
	err := chooseLength(t.Context(), cli.NewContext(nil, &flag.FlagSet{}, nil), s, &m)
	if err != nil || m.For != request.For {
		t.Errorf("got the length %v, %v; want %v", m.For, err, request.For)
	}
}
