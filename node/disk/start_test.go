package disk

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/hashicorp/raft"
)

func TestEntriesKeptFromTheStartNeverHideAChange(t *testing.T) {
	for seed := range uint64(100) {
		r, file := rand.New(rand.NewPCG(seed, 0)), raft.NewInmemStore()
		kept := []raft.Log{{Index: 3}, {Index: 4}, {Index: 5}}
		for _, l := range kept {
			_ = file.StoreLog(&l) // in memory
		}
		log := &startLog{LogStore: file}
		log.entries.Store(&kept)
		for step := range uint64(4) {
			if index := 1 + r.Uint64N(7); r.IntN(3) == 0 {
				_ = log.DeleteRange(index, index+r.Uint64N(3))
			} else {
				_ = log.StoreLog(&raft.Log{Index: index, Term: step + 1})
			}
			for index := range uint64(9) {
				var got, want raft.Log
				if err, wantErr := log.GetLog(index, &got), file.GetLog(index, &want); (err == nil) != (wantErr == nil) || !reflect.DeepEqual(got, want) {
					t.Fatalf("seed %d: entry %d is %+v (error: %v), want %+v (error: %v)", seed, index, got, err, want, wantErr)
				}
			}
		}
	}
}
