package nodestates_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/trace"
)

// drawn is the part of a page's data that is about machines.
type drawn struct {
	Roles, Logs, Held, Stored, Applied [][]float64
	Entries                            []struct{ Index, Term uint64 }
}

// until takes from a list the items up to a time in ms, and calls f with each and its capital.
func until(list *[][]float64, ms float64, f func(c int, item []float64)) {
	for ; len(*list) > 0 && (*list)[0][0] <= ms; *list = (*list)[1:] {
		f(int((*list)[0][1]), (*list)[0][2:])
	}
}

// compareWithPage plays a scenario, and compares the data of its page with what the nodes held, at
// each instant in which a machine or a message did anything.
func compareWithPage(t *testing.T, s *model.Scenario, seed int64) (last []Own) {
	t.Helper()
	run := &trace.Run{Scenario: s, Seed: seed}
	report, samples, err := PlaySampled(s, seed, sim.Options{Watch: func(e sim.Event) { run.Events = append(run.Events, e) }, Trace: func(network.Message) {}})
	if err != nil {
		t.Fatal(err)
	}
	run.Report = report
	var film struct{ Runs []drawn }
	if data, err := json.Marshal(page.Film(run)); err != nil || json.Unmarshal(data, &film) != nil {
		t.Fatal("the page's data cannot be read", err)
	}
	d, shown, stored := film.Runs[0], make([]Own, len(s.Charter.Capitals)), make([]int, len(s.Charter.Capitals))
	for i := range shown {
		shown[i].Log = map[uint64]uint64{}
	}
	roles, compared := []raft.RaftState{raft.Shutdown, raft.Follower, raft.Candidate, raft.Leader, raft.Candidate}, 0
	for i, x := range samples {
		// The page counts in µs, and moves an event by a few µs to keep two steps apart.
		if i+1 < len(samples) && samples[i+1].At-x.At < 10*time.Microsecond {
			continue
		}
		ms := float64(x.At.Round(time.Microsecond).Microseconds()) / 1000
		until(&d.Roles, ms, func(c int, v []float64) { shown[c].Role, shown[c].Term = roles[int(v[0])], uint64(v[1]) })
		until(&d.Held, ms, func(c int, v []float64) {
			shown[c].Commit, shown[c].Snapshot, shown[c].NoVote = uint64(v[0]), uint64(v[1]), v[2] == 1
		})
		until(&d.Applied, ms, func(c int, v []float64) { shown[c].Applied = int(v[0]) })
		until(&d.Stored, ms, func(c int, v []float64) { stored[c] = int(v[0]) })
		until(&d.Logs, ms, func(c int, v []float64) {
			first, last, term := uint64(v[0]), uint64(v[1]), uint64(v[2])
			maps.DeleteFunc(shown[c].Log, func(i, _ uint64) bool { return i >= first && i <= last })
			for i := first; term > 0 && i <= last; i++ {
				shown[c].Log[i] = term
				if !slices.Contains(d.Entries, struct{ Index, Term uint64 }{i, term}) {
					t.Fatalf("the page does not say what entry %d of Raft term %d is", i, term)
				}
			}
		})
		for c, own := range x.Own {
			got, want := shown[c], own
			if got.Log, want.Log = nil, nil; !reflect.DeepEqual(got, want) || !maps.Equal(shown[c].Log, own.Log) {
				t.Fatalf("at %v, of %s\nthe page shows %+v\nthe node holds %+v", x.At, s.Charter.Capitals[c].ID, shown[c], own)
			}
			has := slices.IndexFunc(report.Record, func(e terms.Entry) bool { return e.Index > own.Snapshot && own.Log[e.Index] != e.RaftTerm })
			if has < 0 {
				has = len(report.Record)
			}
			if stored[c] != has {
				t.Fatalf("at %v, the page says that %s has stored %d moves of the record, but it has %d: %+v", x.At, s.Charter.Capitals[c].ID, stored[c], has, own)
			}
		}
		compared, last = compared+1, x.Own
	}
	if compared < len(samples)*3/4 || compared == 0 {
		t.Errorf("only %d of %d instants were compared", compared, len(samples))
	}
	return last
}

// TestPageShowsWhatNodesHold compares the exercises about machines, with their solutions and wrong
// answers.
func TestPageShowsWhatNodesHold(t *testing.T) {
	files, _ := filepath.Glob("../../../../scenarios/exercises/*/s*/*.yaml")
	if wrong, _ := filepath.Glob("../../../../scenarios/exercises/*/wrong/*/*.yaml"); !testing.Short() {
		files = append(files, depth.Sample(wrong)...)
	}
	compared := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.ParseFrom(model.StoredUpTo20, file, text) // some files are no scenarios, or have a mistake on purpose
		if err != nil || !slices.ContainsFunc(s.Script, func(x model.Step) bool { return x.Fault != nil }) || testing.Short() && (strings.Contains(file, "solution") || strings.Contains(file, "new-machines")) {
			continue
		}
		compared++
		t.Run(strings.TrimPrefix(filepath.ToSlash(file), "../../../../scenarios/exercises/"), func(t *testing.T) { compareWithPage(t, s, s.Seed) })
	}
	if compared < 6 {
		t.Errorf("only %d exercises were compared", compared)
	}
}

// TestPageShowsWhatNodesHoldWithFaults compares runs with random faults.
func TestPageShowsWhatNodesHoldWithFaults(t *testing.T) {
	runs, snapshots := depth.Cases(100), 0
	if testing.Short() {
		runs = 8
	}
	for seed := range int64(runs) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			text := faultyScenario(seed)
			s, err := scenarios.Parse("faults.yaml", []byte(text))
			if err != nil {
				t.Fatal(err, text)
			}
			if slices.ContainsFunc(compareWithPage(t, s, seed), func(o Own) bool { return o.Snapshot > 0 }) {
				snapshots++
			}
		})
	}
	if snapshots == 0 {
		t.Error("no run had a snapshot")
	}
}

// faultyScenario returns a scenario with random faults between its moves.
func faultyScenario(seed int64) string {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	ids := []string{"ash", "birch", "cedar", "elm", "fir"}[:3+r.IntN(3)]
	var b strings.Builder
	fmt.Fprintf(&b, "scenario: faults\nstart: 2025-03-02T15:00:00Z\nhorizon: 3d\ncapitals: [%s]\nmachines: {settle_within: 4s%s}\n", strings.Join(ids, ", "),
		[]string{"", ", snapshot_threshold: 3, snapshot_interval: 200ms", ", snapshot_threshold: 2, snapshot_interval: 100ms, trailing_logs: 1"}[r.IntN(3)])
	b.WriteString("terms: {force: {choice: [none, un]}}\nprocedures: {plan: {stages: [{name: all, rule: {unanimous: true}}]}}\n" +
		"plans: {truce: {terms: {force: un}}}\nscript:\n  - {at: 0h, propose: truce, by: ash}\n")
	down := map[string]bool{}
	for hour := 1; hour <= 10; hour++ {
		order := r.Perm(len(ids))
		x, y := ids[order[0]], ids[order[1]]
		fault := []string{"crash: " + x, "crash: " + x, "wipe: " + x, "isolate: " + x, "heal: all", "heal: all", "chair: " + x,
			fmt.Sprintf("cut: {from: %s, to: %s}", x, y), fmt.Sprintf("slow: {link: [%s, %s], by: 80ms}", x, y), fmt.Sprintf("drop: {link: [%s, %s], rate: 0.3}", x, y)}[r.IntN(10)]
		if down[x] {
			fault = "restart: " + x
		}
		down[x] = strings.HasPrefix(fault, "crash") || strings.HasPrefix(fault, "wipe")
		fmt.Fprintf(&b, "  - {at: %dh, say: Move %[1]d, by: %s, settle: %t}\n  - {at: %[1]dh, %[4]s, settle: %t}\n", hour, y, r.IntN(3) > 0, fault, r.IntN(4) > 0)
	}
	return b.String()
}
