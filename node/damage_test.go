package node

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// stoppedCluster has the data of three stopped voters. Only kyiv and london have the last move, "veto".
type stoppedCluster struct {
	kyiv, moscow storage.Stores
	dir          string            // london's
	files        map[string][]byte // of dir, by path
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func stopAfterVeto(t *testing.T, r *rand.Rand) *stoppedCluster {
	s := &stoppedCluster{dir: t.TempDir(), files: map[string][]byte{}}
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		stores, err := disk.Open(s.dir, nil)
		must(t, err)
		c.stores["london"] = stores
		c.startWithFounders(c.ids...)
		c.makeLeader("kyiv")
		c.foundConference()
		for i := range r.IntN(12) {
			c.say("kyiv", strings.Repeat("word ", 1+r.IntN(200)))
			if c.waitSynced(); i%4 == 3 {
				must(t, c.nodes["london"].Snapshot(t.Context()))
			}
		}
		c.waitSynced()
		c.crash("moscow")
		c.say("london", "veto")
		c.waitSynced()
		if r.IntN(2) == 0 {
			time.Sleep(5 * time.Second) // london also stores its applied index and its signed note
		}
		c.crash("kyiv")
		c.crash("london")
		must(t, stores.Close())
		s.kyiv, s.moscow = c.stores["kyiv"], c.stores["moscow"]
	})
	must(t, filepath.WalkDir(s.dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			s.files[path], err = os.ReadFile(path)
		}
		return err
	}))
	return s
}

// byteChange adds a number to one byte of a file.
type byteChange struct {
	path string
	at   int
	add  byte
}

// changes lowers the count of entries in each page of raft.db, and adds random changes to bytes that are in use.
func (s *stoppedCluster) changes(r *rand.Rand, random int) (all []byteChange) {
	const countOffset = 10 // in a page of bbolt
	data := filepath.Join(s.dir, "raft.db")
	for at := countOffset; at < len(s.files[data]); at += os.Getpagesize() {
		if count := int(s.files[data][at]); count > 0 {
			all = append(all, byteChange{data, at, -byte(1 + r.IntN(count))})
		}
	}
	paths := slices.Sorted(maps.Keys(s.files))
	for random > 0 {
		path := []string{data, paths[r.IntN(len(paths))]}[r.IntN(2)]
		at := r.IntN(len(s.files[path]))
		if path == data && r.IntN(2) == 0 { // a page begins with the places and sizes of its entries
			at = at - at%os.Getpagesize() + r.IntN(96)
		}
		if s.files[path][at] != 0 {
			all, random = append(all, byteChange{path, at, byte(1 + r.IntN(255))}), random-1
		}
	}
	return all
}

// resume starts london on its changed files, and moscow. kyiv follows when they have had the time to elect a
// leader. It returns the error with which london has refused to start.
func (s *stoppedCluster) resume(t *testing.T, change byteChange) (refusal error) {
	for path, content := range s.files {
		if content = slices.Clone(content); path == change.path {
			content[change.at] += change.add
		}
		must(t, os.MkdirAll(filepath.Dir(path), 0o700))
		must(t, os.WriteFile(path, content, 0o600)) // in place, so that the file is no copy
	}
	stores, err := disk.Open(s.dir, nil)
	if err != nil {
		return err
	}
	defer func() { must(t, stores.Close()) }()
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.stores = map[string]storage.Stores{"kyiv": copyStores(t, s.kyiv), "london": stores, "moscow": copyStores(t, s.moscow)}
		cfg := c.config("london")
		cfg.Founders = Servers(c.charter.Capitals)
		if c.nodes["london"], refusal = Start(context.Background(), cfg); refusal != nil {
			return
		}
		c.startWithFounders("moscow")
		time.Sleep(6 * time.Second)
		c.startWithFounders("kyiv")
		c.say("moscow", "later")
		if !slices.ContainsFunc(c.nodes["moscow"].Record(), func(e terms.Entry) bool { return e.Move.Text == "veto" }) {
			t.Errorf("the veto is lost after the change %+v", change)
		}
	})
	return refusal
}

func TestNoChangedByteLosesANotedMove(t *testing.T) {
	seeds, random := uint64(4), 20
	if testing.Short() {
		seeds, random = 2, 4
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			s := stopAfterVeto(t, r)
			must(t, s.resume(t, byteChange{}))
			for _, change := range s.changes(r, random) {
				if err := s.resume(t, change); err != nil && !errors.Is(err, disk.ErrDamaged) {
					t.Errorf("after the change %+v, london does not say that its data is damaged: %v", change, err)
				}
			}
		})
	}
}
