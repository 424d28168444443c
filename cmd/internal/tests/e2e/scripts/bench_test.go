package scripts

import (
	"bytes"
	"encoding/json"
	"math"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/node/bench"
)

func TestBenchMeasuresParleyAndRaft(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it keeps all processors busy")
	}
	t.Parallel()
	var out, errs bytes.Buffer
	args := []string{"parley", "bench", "--capitals", "3", "--clients", "4", "--rounds", "2", "--time", "50ms", "--through", "followers", "--data", t.TempDir(), "--json"}
	if status := commands.Run(t.Context(), args, strings.NewReader(""), &out, &errs); status != 0 {
		t.Fatalf("parley bench: exit status %d, want 0: %s", status, &errs)
	}
	var r bench.Result
	if err := json.Unmarshal(out.Bytes(), &r); err != nil {
		t.Fatalf("parley bench --json printed invalid JSON: %v\n%s", err, &out)
	}
	for name, s := range map[string]bench.Speed{"Parley": r.Parley, "Raft alone": r.BareRaft} {
		if s.Commits <= 0 || s.P50 <= 0 || s.P99 < s.P50 {
			t.Errorf("the speed of %s: got %+v, want Commits > 0 and 0 < P50 <= P99", name, s)
		}
	}
	if r.Capitals != 3 || r.Clients != 4 || len(r.Ratios) != 2 || math.Abs(r.Ratio-(r.Ratios[0]+r.Ratios[1])/2) > 1e-9 {
		t.Errorf("parley bench --json: got %+v, want 3 capitals, 4 clients and 2 ratios, and the median of Ratios as Ratio", r)
	}
	text := admincmd.BenchText(&r)
	if !strings.Contains(text, "3 nodes, 4 clients at followers") || !strings.Contains(text, "\nratio_to_bare_raft ") {
		t.Errorf("benchText: want \"3 nodes, 4 clients at followers\" and a line that begins with ratio_to_bare_raft, got:\n%s", text)
	}
}

func TestBenchRefusesInvalidArguments(t *testing.T) {
	for _, args := range [][]string{{"--capitals", "0"}, {"--clients", "-1"}, {"--rounds", "0"}, {"--time", "0s"}, {"file"},
		{"--through", "anybody"}, {"--capitals", "1", "--through", "followers"},
		{"--data", "/nowhere/at/all"}} {
		var out, errs bytes.Buffer
		status := commands.Run(t.Context(), append([]string{"parley", "bench"}, args...), strings.NewReader(""),
			&out, &errs)
		if status != 2 {
			t.Errorf("parley bench %q: exit status %d, want 2: %s", args, status, &errs)
		}
	}
}
