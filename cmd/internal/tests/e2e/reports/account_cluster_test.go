package reports

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// clusterWith returns a cluster that has made the moves of a run's record, at their times.
func clusterWith(t *testing.T, r *sim.Report) *harness.Cluster {
	t.Helper()
	places, err := host.Loopback(accountCapitals)
	if err != nil {
		t.Fatal(err)
	}
	m := &harness.Cluster{T: t, Folder: filepath.Join(t.TempDir(), "talks"), Hosts: map[string]*host.Host{}}
	if err := host.Init(m.Folder, &r.Scenario.Charter, places, true); err != nil { // with chaos, so that it keeps no time of its own
		t.Fatal(err)
	}
	t.Cleanup(func() { m.Stop(slices.Collect(maps.Keys(m.Hosts))...) })
	m.Start(accountCapitals...)
	for _, e := range r.Record[1:] {
		client := m.Client(e.Move.Capital)
		harness.AwaitApplied(t, m.Folder)
		move := e.Move
		move.Number, move.Signature, move.Vouch, move.History = 0, nil, nil, ""
		if move.Plan != "" { // a move without a version is for the one that its capital has read
			_, _ = client.OwnInterface().Plan(t.Context(), move.Plan, node.Linearizable) // the plan can be new
		}
		answer, err := client.OwnInterface().SubmitUntilKnown(t.Context(), move)
		if client.Close(); err != nil || answer.Sequence != e.Result.Sequence {
			t.Fatalf("move %d, %+v: got %+v, %v", e.Result.Sequence, move, answer, err)
		}
	}
	return m
}

// checkAPI checks that the API, which has no answers, does not say of a silent capital that it consented.
func checkAPI(t *testing.T, m *harness.Cluster, want answers) {
	t.Helper()
	client := m.Client("london")
	defer client.Close()
	a, err := client.OwnInterface().Plan(t.Context(), "truce", node.Linearizable)
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range a.Plan.Because {
		isSilent := func(id string) bool { return want[id] == "silent" }
		if r.Kind == terms.ReasonWon && slices.ContainsFunc(r.Capitals, isSilent) && !strings.Contains(r.Text, "silence") {
			t.Errorf("the API gives the reason %q, but the answers are %v", r.Text, want)
		}
	}
}

// TestAClusterTellsTheSameAccount gives the records of runs to real nodes, and asks their commands.
func TestAClusterTellsTheSameAccount(t *testing.T) {
	most, records := depth.Cases(10), map[uint64]*sim.Report{}
	for seed := uint64(0); len(records) < most; seed++ {
		text, faults := randomTalks(seed)
		r := playTalks(t, text+faults, sim.Virtual)
		hasSilence := slices.Contains(slices.Collect(maps.Values(recordedAnswers(r))), "silent")
		if hasSilence && r.Plans[0].Outcome == terms.Adopted || len(records)%2 == 1 {
			records[seed] = r
		}
	}
	for seed, r := range records {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			m, v, want := clusterWith(t, r), &r.Plans[0], recordedAnswers(r)
			var plan jsonAccount
			var plans []jsonAccount
			var status struct{ Plans []jsonAccount }
			m.Read(&plan, 0, "plan", "truce")
			m.Read(&plans, 0, "plans")
			m.Read(&status, 0, "status")
			for _, got := range []jsonAccount{plan, plans[0], status.Plans[0]} {
				for id, is := range got.answers() {
					if is != want[id] || got.Outcome != string(v.Outcome) || got.DecidedBy != "unknown" {
						t.Errorf("got %+v, want %s with %v", got, v.Outcome, want)
					}
				}
			}
			checkAPI(t, m, want)
			backup := filepath.Join(t.TempDir(), "talks.backup")
			m.Do(0, "backup", "-o", backup)
			texts := map[string]string{"plan": m.Do(0, "plan", "truce", "--width", "1000").Out,
				"plans":  m.Do(0, "plans", "--width", "1000").Out,
				"status": m.Do(0, "status", "--verbose", "--width", "1000").Out}
			if v.Outcome == terms.Adopted {
				texts["verify"], _, _ = strings.Cut(strings.ReplaceAll(harness.RunInProcess(t, "verify", backup).Out, "\n      ", " "), "Provisions:") // the rest has refused moves, too
				proved := fromJSON[struct {
					Agreed []struct {
						SignedBy []string `json:"signed_by"`
						Silent   []string
					}
				}](t, harness.RunInProcess(t, "verify", backup, "--json").Out).Agreed[0]
				for id, is := range want {
					if slices.Contains(proved.SignedBy, id) != (is == "consented") || slices.Contains(proved.Silent, id) != (is == "silent") {
						t.Errorf("verify --json has %+v, but %s is %s", proved, id, is)
					}
				}
			}
			for command, text := range texts {
				if command == "verify" {
					checkSentences(t, command, text[max(0, strings.Index(text, "  truce: ")):], v, want, want)
				} else {
					checkVoteTable(t, command, text, v, want)
				}
			}
		})
	}
}
