package sim_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestShortWaitsOfALostClusterKeepTheRecord compares each stream with a twin that waits in full,
// because one of its steps could wipe all disks. That step never runs.
func TestShortWaitsOfALostClusterKeepTheRecord(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays streams on real Raft")
	}
	const never = "when: {recorded: veto}, wipe: [n1, n2, n3, n4, n5]"
	seconds := regexp.MustCompile(`(\d)s\b`) // they become hours, since only a long gap has a full wait
	for seed, c := range []struct {
		wiped, later string
		isLost       bool
	}{
		{"n1, n2, n3", "at: 15s, crash: n5, for: 2s", true},
		{"n2, n3, n4, n5", "at: 15s, wipe: n2, for: 2s", true},
		{"n1, n2, n3", "at: 15s, wipe: [n4, n5], for: 2s", false}, // the nodes can found a new cluster
		{"n1, n2", "at: 0s, drop: everything, rate: 20%, for: 16s", false},
	} {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		s := grown.Stream{Seed: seed + 1, Proposals: 10, Window: "4s", Faults: []string{
			fmt.Sprintf("at: %ds, crash: leader, for: 2s", r.IntN(6)),
			fmt.Sprintf("at: %ds, wipe: [%s], for: 1s", 9+r.IntN(4), c.wiped), c.later,
		}}
		file := string(s.Scenario())
		s.Faults = append(s.Faults, never)
		var runs [2]*sim.Report
		for i, text := range []string{file, string(s.Scenario())} {
			parsed, err := scenarios.Parse("-", []byte(seconds.ReplaceAllString(text, "${1}h")))
			if err != nil {
				t.Fatal(err)
			}
			if runs[i], err = sim.PlayVariant(t.Context(), parsed, sim.Options{}); err != nil {
				t.Fatal(err)
			}
		}
		short, full := runs[0], runs[1]
		if !reflect.DeepEqual(short.Record, full.Record) || short.NoQuorum != full.NoQuorum {
			t.Errorf("short waits change the record or the quorum of:\n%s", file)
		}
		if saves := short.Raft.Messages < full.Raft.Messages; saves != c.isLost {
			t.Errorf("got %d messages, and %d with full waits; want fewer: %t\n%s", short.Raft.Messages, full.Raft.Messages, c.isLost, file)
		}
	}
}
