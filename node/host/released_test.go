package host_test

import (
	"context"
	"encoding/hex"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// Release b59976a7 wrote the data folders in format5.zip: eight moves that vouch in a snapshot, and
// four more in the log. No flag rewrites them.
func TestDataFoldersWithVouchesOpen(t *testing.T) {
	t.Parallel()
	configs := storedConference(t, "testdata/format5.zip")
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	defer cancel()
	for i, h := range startAll(t, configs) {
		var moves uint64
		var hash [32]byte
		for moves == 0 && ctx.Err() == nil { // a read fails until there is a leader
			_, _ = h.Node().Read(ctx, node.Linearizable, func(s *terms.State) { moves, hash = s.Sequence(), s.Hash() })
		}
		const want = "795d4ae9dceebc70d820454532744e3988911beb28a61f409b4ae8e0cac40dfd"
		if got := hex.EncodeToString(hash[:]); moves != 12 || got != want {
			t.Errorf("%s has %d moves and the hash %s, want 12 and %s", configs[i].Capital, moves, got, want)
		}
	}
}
