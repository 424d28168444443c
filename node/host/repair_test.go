package host_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// TestAForkedCapitalIsRepaired checks that a capital notices that its record differs from those of
// the others, and that Repair replaces this record.
func TestAForkedCapitalIsRepaired(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	record := func(capital int, texts ...string) {
		hosts := startAll(t, configs)
		for _, text := range texts {
			say(t, client(t, configs[capital]), text)
		}
		awaitApplied(t, configs...)
		closeAll(t, hosts)
	}
	rename := func(from, to string) {
		t.Helper()
		if err := os.Rename(from, to); err != nil {
			t.Fatal(err)
		}
	}
	// After the text "both", moscow gets another record than kyiv and london.
	record(0, "both")
	for _, c := range configs {
		if err := os.CopyFS(c.DataFolder()+".copy", os.DirFS(c.DataFolder())); err != nil {
			t.Fatal(err)
		}
	}
	record(2, "first", "first again")
	moscow := configs[2].DataFolder()
	for _, c := range configs {
		rename(c.DataFolder(), c.DataFolder()+".first")
		rename(c.DataFolder()+".copy", c.DataFolder())
	}
	record(0, "second")
	rename(moscow, moscow+".second")
	rename(moscow+".first", moscow)

	start(t, configs[0])
	start(t, configs[1])
	forked := start(t, configs[2])
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	select {
	case err := <-forked.Failed():
		if !errors.Is(err, node.ErrForked) {
			t.Fatalf("moscow failed with the error %v, want %v", err, node.ErrForked)
		}
	case <-ctx.Done():
		t.Fatal("moscow has not noticed that its record differs")
	}
	c := client(t, configs[2])
	if s, err := c.Status(ctx); err != nil || s.Forked == "" {
		t.Errorf("moscow's status = %+v, %v; want a text in the field Forked", s, err)
	}
	if _, err := c.State(ctx, node.Local); !errors.Is(err, node.ErrForked) {
		t.Errorf("State returned the error %v, want %v", err, node.ErrForked)
	}
	repaired, err := forked.Repair(ctx)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { closeHost(t, repaired) })
	say(t, client(t, configs[2]), "after")
	last, err := repaired.Node().Read(ctx, node.Linearizable, func(*terms.State) {})
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, e := range repaired.Node().Record()[1:] {
		if e.Move.Verb == terms.VerbSay {
			texts = append(texts, e.Move.Text)
		}
	}
	if !slices.Equal(texts, []string{"both", "second", "after"}) {
		t.Errorf(`the repaired record has the texts %q, want "both", "second" and "after"`, texts)
	}
	if aside, err := filepath.Glob(moscow + ".forked-*/raft.db"); err != nil || len(aside) != 1 {
		t.Errorf("the files with moscow's old record are %q (error %v), want one", aside, err)
	}

	// The read may have fetched the record into memory. It is on disk only once Raft has delivered it.
	for repaired.Node().Stats().AppliedIndex < last {
		if !host.Pause(ctx, 20*time.Millisecond) {
			t.Fatal("Raft has not delivered the record to moscow")
		}
	}

	// A node stores its applied index every few seconds, so after a kill that index can be any earlier one.
	closeHost(t, repaired)
	for applied := range last + 1 {
		storeAppliedIndex(t, moscow, applied)
		if got, _ := configs[2].ReadSetAside(); len(got) != 1 || got[0].Moves != 2 {
			t.Errorf("with the stored index %d, SetAside() = %v; want one record with two dropped moves", applied, got)
		}
	}
}

func storeAppliedIndex(t *testing.T, folder string, index uint64) {
	t.Helper()
	stores, err := disk.Open(folder, zap.NewNop())
	must(t, err)
	must(t, stores.Stable.SetUint64([]byte("parley/applied"), index))
	must(t, stores.Close())
}

// TestDeletedDataFolders deletes the data folders of all capitals while they run. Then it restarts
// one capital after the other, as parley status says, and checks that no move is lost.
func TestDeletedDataFolders(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("NOT RUN: Windows does not delete files that are open")
	}
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	_, configs := newConference(t)
	start := func(c *host.Config) *host.Host {
		h, err := tryStart(c, host.Options{Tune: func(n *node.Config) { n.MaxAppendEntries, n.TrailingLogs = 1, 1 }})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { closeHost(t, h) })
		return h
	}
	var hosts []*host.Host
	for _, c := range configs {
		hosts = append(hosts, start(c))
	}
	texts := []string{"a", "b", "c", "d"}
	for _, text := range texts {
		say(t, client(t, configs[0]), text)
	}
	all, err := configs[0].Client()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(all.Close)
	await := func(i int, unsaved bool) {
		t.Helper()
		for {
			x := all.Status(ctx, nil, node.Local).Capitals[i]
			if unsaved && x.State == host.Unsaved && strings.Contains(x.Why, configs[i].DataFolder()) || !unsaved && (x.State == "leader" || x.State == "follower") {
				return
			}
			if ctx.Err() != nil {
				t.Fatalf("%s has the state %s (%s). Want %s, with its data folder in the reason: %t. If false, want leader or follower", x.ID, x.State, x.Why, host.Unsaved, unsaved)
			}
			time.Sleep(20 * time.Millisecond) // polling without a pause would keep a processor busy
		}
	}
	for i, h := range hosts {
		if err := h.Node().Snapshot(ctx); err != nil { // from now on, the log alone does not have the whole record
			t.Fatal(err)
		}
		await(i, false)
		if err := os.RemoveAll(configs[i].DataFolder()); err != nil {
			t.Fatal(err)
		}
	}
	for i := range hosts {
		await(i, true)
	}
	for i, h := range hosts {
		closeHost(t, h)
		if err := os.RemoveAll(configs[i].DataFolder()); err != nil {
			t.Fatal(err)
		}
		hosts[i] = start(configs[i])
		await(i, false)
	}
	for _, h := range hosts {
		if got := readTexts(t, h); !slices.Equal(got, texts) {
			t.Errorf("the record of %s has the texts %q, want %q", h.Node().ID(), got, texts)
		}
	}
}

// TestTheSameForkIsRepairedOnce runs a capital that reads one move in another way than the others.
func TestTheSameForkIsRepairedOnce(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[2]), "before")
	awaitApplied(t, configs...)
	// The move is made while the capital is down, because as the leader it would refuse the move.
	closeHost(t, hosts[2])
	say(t, client(t, configs[0]), "misread")
	options := host.Options{Tune: func(n *node.Config) {
		n.CompareInterval = 100 * time.Millisecond
		n.Decode = func(entry []byte) (*terms.Submission, error) {
			s, err := terms.DecodeSubmission(entry)
			if err == nil && s.Moves[0].Text == "misread" {
				return nil, errors.New("cannot be read")
			}
			return s, err
		}
	}}
	for round := range 2 { // a restart does not repair again
		h, err := tryStart(configs[2], options)
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
		ended := make(chan error, 1)
		go func() {
			h, err := h.WaitAndRepair(ctx)
			if h != nil {
				err = errors.Join(err, h.Close(context.Background()))
			}
			ended <- err
		}()
		for c := client(t, configs[2]); ; {
			if s, _ := c.Status(ctx); strings.Contains(s.Forked, "same fork") {
				break
			}
			if !host.Pause(ctx, 50*time.Millisecond) {
				t.Error("the capital does not say that it has stopped repairing")
				break
			}
		}
		cancel()
		copies, _ := filepath.Glob(configs[2].DataFolder() + ".forked-*")
		if err := <-ended; err != nil || len(copies) != 1 {
			t.Fatalf("round %d: the copies are %q (error %v), want one", round, copies, err)
		}
	}
}
