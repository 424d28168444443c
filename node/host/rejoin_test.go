package host_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// backUp writes a backup of the record to a file.
func backUp(t *testing.T, h *host.Host) (file string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	b, err := h.Node().Backup(ctx, node.Linearizable)
	if err != nil {
		t.Fatal(err)
	}
	var text bytes.Buffer
	if err := b.Write(&text); err != nil {
		t.Fatal(err)
	}
	file = filepath.Join(t.TempDir(), "backup")
	if err := os.WriteFile(file, text.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// readTexts waits until a capital has received all moves. Then it returns the texts in this
// capital's record.
func readTexts(t *testing.T, h *host.Host) (texts []string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	if _, err := h.Node().Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
		t.Fatal(err)
	}
	for _, e := range h.Node().Record() {
		if e.Move.Verb == terms.VerbSay {
			texts = append(texts, e.Move.Text)
		}
	}
	return texts
}

// TestRestoreOneByOne checks that capitals that were restored one by one agree on one new id for
// the history of their record.
func TestRestoreOneByOne(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	var hosts []*host.Host
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	say(t, client(t, configs[0]), "before")
	backup, oldHistory := backUp(t, hosts[0]), hosts[0].Node().History()
	say(t, client(t, configs[0]), "after the backup")
	for _, h := range hosts {
		closeHost(t, h)
	}
	for _, c := range configs {
		if done, err := host.Restore([]*host.Config{c}, backup, host.RestoreOptions{Replace: true}); err != nil || done.History != "" {
			t.Fatalf("Restore of %s alone = %+v, %v; want no error, and no History yet", c.Capital, done, err)
		}
	}
	hosts = nil
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	say(t, client(t, configs[1]), "again")
	for _, h := range hosts {
		if texts := readTexts(t, h); !slices.Equal(texts, []string{"before", "again"}) {
			t.Errorf(`the record of %s has the texts %q, want "before" and "again"`, h.Node().ID(), texts)
		}
		if id := h.Node().History(); id == oldHistory || id != hosts[0].Node().History() {
			t.Errorf("the history of %s has the id %s; want the same id at all capitals, and not the old id %s", h.Node().ID(), id, oldHistory)
		}
	}
}

// TestRestoreOneCapital checks that a capital that was restored alone receives the record of the
// others, even if they were restored from the same backup before.
func TestRestoreOneCapital(t *testing.T) {
	t.Parallel()
	for name, restoredBefore := range map[string]bool{"others never restored": false, "others restored before": true} {
		t.Run(name, func(t *testing.T) {
			_, configs := newConference(t)
			startAll := func() (hosts []*host.Host) {
				for _, c := range configs {
					hosts = append(hosts, start(t, c))
				}
				return hosts
			}
			restore := func(c *host.Config, backup string) {
				t.Helper()
				if _, err := host.Restore([]*host.Config{c}, backup, host.RestoreOptions{Replace: true}); err != nil {
					t.Fatal(err)
				}
			}
			hosts := startAll()
			say(t, client(t, configs[0]), "before")
			backup := backUp(t, hosts[0])
			if restoredBefore {
				for _, h := range hosts {
					closeHost(t, h)
				}
				for _, c := range configs {
					restore(c, backup)
				}
				hosts = startAll()
			}
			say(t, client(t, configs[0]), "after the backup")
			closeHost(t, hosts[2])
			restore(configs[2], backup)
			alone := start(t, configs[2])
			select {
			case err := <-alone.Failed():
				if !errors.Is(err, node.ErrForked) {
					t.Fatalf("the restored capital failed with the error %v, want %v", err, node.ErrForked)
				}
			case <-time.After(undertest.Patience):
				t.Fatal("the restored capital has not noticed that the others have another record")
			}
			repaired, err := alone.Repair(context.Background())
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { closeHost(t, repaired) })
			if texts := readTexts(t, repaired); !slices.Equal(texts, []string{"before", "after the backup"}) {
				t.Errorf(`the repaired record has the texts %q, want "before" and "after the backup"`, texts)
			}
		})
	}
}

// TestFirstElectionWithoutTimeout checks that the first election begins when all capitals run. It
// must not wait for an election timeout, which takes an hour here. The first voter, which is the
// first capital in Raft's configuration, starts this election.
func TestFirstElectionWithoutTimeout(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	longTimeouts := func(c *node.Config) {
		c.HeartbeatTimeout, c.ElectionTimeout = time.Hour, time.Hour
		// With the usual lease, a busy machine makes the leader step down, and nobody replaces it for an hour.
		c.LeaderLeaseTimeout, c.HeartbeatInterval = time.Hour, 0
	}
	var hosts []*host.Host
	for i := range configs { // the first voter runs before the others, and must wait for them
		h, err := tryStart(configs[i], host.Options{Tune: longTimeouts})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { closeHost(t, h) })
		hosts = append(hosts, h)
	}
	say(t, client(t, configs[2]), "soon")
	if leader := hosts[2].Node().Leader(); leader != ids[0] {
		t.Errorf("the leader is %q, want the first voter %q", leader, ids[0])
	}
}
