package raftlogs_test

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestAStateKeepsTheLogOfItsMoment(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(300)) {
		r := rand.New(rand.NewPCG(seed, 1))
		m := raftlogs.Start(&terms.Charter{Capitals: []terms.Capital{{ID: "a"}}}, nil)
		n := m.Nodes["a"]
		var got, want []node.Log
		for raftTerm := uint64(1); raftTerm < 60; raftTerm++ {
			next := m.Log("a").LastIndex + 1
			index := 1 + r.Uint64N(next+1)
			store := func(i uint64) {
				m.Introduce(node.LogEntry{Index: i, RaftTerm: raftTerm})
				m.Store(n, i, i, raftTerm)
			}
			switch r.IntN(10) {
			case 0:
				n.Delete(index, next)
			case 1:
				m.SetSnapshot(n, index)
			case 2:
				n.Stop()
			case 3:
				n.Advance(raftTerm, index)
			case 4:
				store(index)
			case 5:
				m.Wipe(n)
			default:
				store(next)
			}
			got, want = append(got, m.State("a").Log), append(want, m.Log("a"))
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("seed %d: got %v, want %v", seed, got, want)
		}
	}
}
