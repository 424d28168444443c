//go:build unix && !short

package host_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// makeMoves records texts as moves of all capitals until stop is called. The function stop returns
// the texts that were certainly recorded.
func (c *cluster) makeMoves(round int) (stop func() (acknowledged []string)) {
	ctx, cancel := context.WithCancel(context.Background())
	var mu sync.Mutex
	var all []string
	var work sync.WaitGroup
	for _, id := range c.ids {
		work.Go(func() {
			for n := 1; ctx.Err() == nil; n++ {
				text := fmt.Sprintf("%s %d.%d", id, round, n)
				callCtx, cancel := context.WithTimeout(ctx, 3*time.Second)
				r, err := c.clients[id].Submit(callCtx, terms.Move{Verb: terms.VerbSay, Text: text})
				cancel()
				if err == nil && r.Outcome == node.Recorded {
					mu.Lock()
					all = append(all, text)
					mu.Unlock()
				}
			}
		})
	}
	return func() []string {
		cancel()
		work.Wait()
		return all
	}
}

// TestKillAllCapitals checks that no acknowledged move is lost if all processes are killed at once.
func TestKillAllCapitals(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	var acknowledged []string
	for round := 1; round <= 3; round++ {
		c.start()
		c.say(ids[0], fmt.Sprint("round ", round))
		stop := c.makeMoves(round)
		c.await(fmt.Sprintf("more than %d moves in the record", 60*round), func(ctx context.Context) bool {
			s, err := c.clients[ids[1]].Status(ctx)
			return err == nil && s.Sequence > uint64(60*round)
		})
		c.kill(ids...)
		acknowledged = append(acknowledged, stop()...)
		acknowledged = append(acknowledged, fmt.Sprint("round ", round))
	}
	c.start()
	c.say(ids[2], "end")
	counts := countTexts(c.commonRecord())
	for _, text := range acknowledged {
		if counts[text] != 1 {
			t.Errorf("the move %q was acknowledged, but is in the record %d times, want once", text, counts[text])
		}
	}
	t.Logf("%d moves were acknowledged", len(acknowledged))
}

// TestPausedLeader pauses the leader's process with SIGSTOP. The others must record moves, and the
// old leader must not return an old state when its process continues.
func TestPausedLeader(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	c.start()
	c.say("kyiv", "before")
	paused := c.leader()
	c.signal(paused, syscall.SIGSTOP)
	var others []string
	for _, id := range ids {
		if id != paused {
			others = append(others, id)
		}
	}
	c.say(others[0], "meanwhile")
	// Send the read at the moment when the old leader continues: it may not know yet that there is
	// a new leader.
	sequence := make(chan uint64, 1)
	go func() {
		ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
		defer cancel()
		for ctx.Err() == nil {
			if state, err := c.clients[paused].State(ctx, node.Linearizable); err == nil {
				sequence <- state.Sequence
				return
			}
		}
		sequence <- 0
	}()
	c.signal(paused, syscall.SIGCONT)
	if n := <-sequence; n < 3 {
		t.Errorf("after its pause, the old leader returned a state with %d moves (0: it returned no state), want at least 3", n)
	}
	c.say(paused, "after")
	if counts := countTexts(c.commonRecord()); counts["before"] != 1 || counts["meanwhile"] != 1 || counts["after"] != 1 {
		t.Errorf(`how often each text is in the record: %v; want "before", "meanwhile" and "after" once`, counts)
	}
}

// TestDamagedDataFile checks that a capital with a truncated data file does not start. If a person
// follows the advice in the error, the capital must receive the record again, as a snapshot.
func TestDamagedDataFile(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	c.snapshotAfter = 20
	c.start()
	c.say("kyiv", "first")
	for i := range 90 {
		c.say("london", fmt.Sprint("more ", i))
	}
	for _, id := range ids {
		c.await("a snapshot of "+id, func(context.Context) bool {
			found, err := filepath.Glob(filepath.Join(c.configs[id].DataFolder(), "snapshots", "*-*-*", "state.bin"))
			return err == nil && len(found) > 0
		})
	}
	before := c.commonRecord()
	c.kill("moscow")
	folder := c.configs["moscow"].DataFolder()
	file := filepath.Join(folder, "raft.db")
	if err := os.Truncate(file, 20000); err != nil {
		t.Fatal(err)
	}
	p, err := c.startProcess("moscow")
	if err == nil {
		t.Fatal("the capital started with a truncated data file")
	}
	for _, part := range []string{file, "the file is truncated", "Rename " + folder, "from the others", "Restore a backup"} {
		if strings.Count(p.stderr(), part) != 1 {
			t.Errorf("with a truncated data file, want %q once in the error: %s", part, p.stderr())
		}
	}
	if strings.Contains(p.stderr(), "goroutine") || p.cmd.ProcessState.ExitCode() != 1 {
		t.Errorf("moscow ended with %v, want exit code 1 and no stack trace: %s", p.err, p.stderr())
	}
	c.say("kyiv", "without moscow")
	if err := os.Rename(folder, folder+"-kept"); err != nil {
		t.Fatal(err)
	}
	c.start("moscow")
	after := c.commonRecord()
	if len(after) != len(before)+1 {
		t.Errorf("the record had %d entries and now has %d, want one more", len(before), len(after))
	}
	// Check that moscow needed a snapshot: the leader's log no longer has its first entry.
	leader := c.leader()
	c.kill(c.running()...)
	stores, err := disk.Open(c.configs[leader].DataFolder(), nil)
	if err != nil {
		t.Fatal(err)
	}
	first, err := stores.Log.FirstIndex()
	if err := errors.Join(err, stores.Close()); err != nil {
		t.Fatal(err)
	}
	if first <= 1 {
		t.Errorf("the log of %s begins with entry %d, want a later one, so that moscow needed a snapshot", leader, first)
	}
	c.start()
	// After a restart, a capital can apply the last moves of its log only when there is a leader.
	c.say("moscow", "end")
	if again := c.commonRecord(); len(again) != len(after)+1 {
		t.Errorf("after another restart, the record has %d entries, want %d", len(again), len(after)+1)
	}
}

// TestSecondProcess checks that a capital that already runs cannot be started again.
func TestSecondProcess(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	c.start()
	c.say("kyiv", "first")
	second, err := c.startProcess("kyiv")
	if err == nil {
		t.Fatal("a second process of the same capital started, want an error")
	}
	file := filepath.Join(c.configs["kyiv"].DataFolder(), "raft.db")
	if output := second.stderr(); strings.Count(output, file) != 1 || strings.Count(output, "in use by another process") != 1 || strings.Count(output, "\n") != 1 {
		t.Errorf("the second process printed %q, want one line that names the data file and says that the file is in use", output)
	}
	c.say("kyiv", "second")
	if counts := countTexts(c.commonRecord()); counts["first"] != 1 || counts["second"] != 1 {
		t.Errorf(`how often each text is in the record: %v; want "first" and "second" once`, counts)
	}
}

// TestDataFormats checks that a capital refuses a data folder of another format, another conference
// or another capital.
func TestDataFormats(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	file := filepath.Join(c.configs["kyiv"].DataFolder(), "owner.json")
	c.start()
	c.say("kyiv", "first")
	c.kill("kyiv")
	original, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for content, want := range map[string]string{
		`{"format": 10, "conference": "truce", "capital": "kyiv"}`:    "another version of Parley wrote the data directory: its format is 10, and this version reads formats 1, 2 and 4 to 9",
		`{"format": 3, "conference": "truce", "capital": "kyiv"}`:     "its format is 3, and this version reads formats 1, 2 and 4 to 9. Nothing was changed; use the version that wrote the directory",
		`{"conference": "truce", "capital": "kyiv"}`:                  `"format" is missing or invalid in`,
		`{"format": 4, "conference": "truce", "capital": "moscow"}`:   "it belongs to moscow in cluster truce, not to kyiv in cluster truce",
		`{"format": 4, "conference": "another", "capital": "kyiv"}`:   "it belongs to kyiv in cluster another",
		`{"format": 1, "confer`:                                       "fetch the record from the others",
		`{"format": 1, "conference": "truce", "capital": "kyiv"} and`: "fetch the record from the others",
	} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		p, err := c.startProcess("kyiv")
		if err == nil {
			t.Errorf("the capital started with the owner.json %s, want an error", content)
			_ = p.stdin.Close()
			<-p.ended
			continue
		}
		if output := p.stderr(); strings.Count(output, want) != 1 || !strings.Contains(output, c.configs["kyiv"].DataFolder()) || strings.Count(output, "\n") != 1 {
			t.Errorf("with the owner.json %s, the error is %s; want one line with the folder and %q", content, output, want)
		}
		if left, err := os.ReadFile(file); err != nil || string(left) != content {
			t.Errorf("owner.json was changed from %s to %s (error %v)", content, left, err)
		}
	}
	if err := os.Remove(file); err != nil {
		t.Fatal(err)
	}
	if _, err := c.startProcess("kyiv"); err == nil {
		t.Error("the capital started with a record, but without owner.json; want an error")
	}
	if err := os.WriteFile(file, original, 0o600); err != nil {
		t.Fatal(err)
	}
	c.start("kyiv")
	c.say("kyiv", "second")
	if counts := countTexts(c.commonRecord()); counts["first"] != 1 || counts["second"] != 1 {
		t.Errorf(`how often each text is in the record: %v; want "first" and "second" once`, counts)
	}
}

// TestFullDisk checks that moves are recorded while one disk is full. If all disks are full, moves
// must be recorded again when there is space. The test needs the right to mount file systems.
func TestFullDisk(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	filler := func(id string) string { return filepath.Join(c.configs[id].DataFolder(), "filler") }
	for _, id := range ids {
		folder := c.configs[id].DataFolder()
		if err := os.MkdirAll(folder, 0o700); err != nil {
			t.Fatal(err)
		}
		if err := mountSmall(folder); err != nil {
			cannotRun(t, "a full disk (no small file system can be mounted here: %v)", err)
		}
		t.Cleanup(func() {
			if err := unmount(folder); err != nil {
				t.Errorf("unmount %s: %v", folder, err)
			}
		})
	}
	t.Cleanup(c.stop) // the processes must end before the file systems are unmounted
	c.start()
	c.say("kyiv", "before")
	awaitApplied(t, slices.Collect(maps.Values(c.configs))...)
	fill := func(id string) {
		t.Helper()
		f, err := os.Create(filler(id))
		if err != nil {
			t.Fatal(err)
		}
		b := make([]byte, 4096)
		for err == nil {
			_, err = f.Write(b)
		}
		if !errors.Is(err, syscall.ENOSPC) {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	free := func(id string) {
		t.Helper()
		if err := os.Remove(filler(id)); err != nil {
			t.Fatal(err)
		}
	}
	checkRead := func(id string) {
		t.Helper()
		ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
		defer cancel()
		if s, err := c.clients[id].State(ctx, node.Local); err != nil || s.Sequence < 2 {
			t.Errorf("%s has a full disk and returned a state with %d moves (error %v), want at least 2", id, s.Sequence, err)
		}
	}
	full := c.leader()
	other := ids[0]
	if other == full {
		other = ids[1]
	}
	fill(full)
	for i := range 30 { // more than the data file can store without growing
		c.say(other, fmt.Sprint("one disk is full ", i))
	}
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	r, err := c.clients[full].Submit(ctx, terms.Move{Verb: terms.VerbSay, Text: "from the capital with the full disk"})
	cancel()
	if err != nil || r.Outcome != node.Recorded {
		t.Errorf("%s has a full disk, and its move was not recorded: %+v, %v", full, r, err)
	}
	if c.leader() == full {
		t.Errorf("%s leads, although its disk is full", full)
	}
	checkRead(full)

	for _, id := range ids {
		if id != full {
			fill(id)
		}
	}
	stopped := false
	for i := 0; i < 100 && !stopped; i++ {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		r, err := c.clients["kyiv"].Submit(ctx, terms.Move{Verb: terms.VerbSay, Text: fmt.Sprint("all are full ", i)})
		cancel()
		stopped = err != nil
		if err == nil && r.Outcome != node.Recorded {
			t.Errorf("all disks are full, and a move got the answer %+v, want an error or a recorded move", r)
		}
	}
	if !stopped {
		t.Error("all disks are full, but 100 moves were recorded; want an error")
	}
	for _, id := range ids {
		checkRead(id)
	}
	for _, id := range ids {
		free(id)
	}
	for _, id := range ids {
		c.say(id, "room again")
	}
	counts := countTexts(c.commonRecord())
	if counts["before"] != 1 || counts["room again"] != len(ids) {
		t.Errorf(`how often each text is in the record: %v; want "before" once, and "room again" %d times`, counts, len(ids))
	}
	for i := range 30 {
		if text := fmt.Sprint("one disk is full ", i); counts[text] != 1 {
			t.Errorf("the move %q is in the record %d times, want once", text, counts[text])
		}
	}
	for _, id := range ids {
		if n := strings.Count(c.process(id).stderr(), "cannot store its data"); n > 3 {
			t.Errorf("%s logged %d times that its disk is full, want at most 3 times", id, n)
		}
	}
}

// TestClocksDisagree checks that the record's time never goes back, even if one capital's clock is
// ten years fast. All capitals use this machine's clock, so the test sets the time of a move.
func TestClocksDisagree(t *testing.T) {
	t.Parallel()
	c := newCluster(t, ids)
	c.start()
	c.say("kyiv", "on time")
	ctx, cancel := context.WithTimeout(context.Background(), undertest.Patience)
	defer cancel()
	future := terms.Instant(time.Now().AddDate(10, 0, 0).Unix())
	r, err := c.clients["london"].SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: "ahead", Time: future})
	if err != nil || r.Outcome != node.Recorded {
		t.Fatalf("a move ten years ahead was not recorded: %+v, %v", r, err)
	}
	c.say("moscow", "behind")
	c.say("kyiv", "behind too")
	past := future - 1
	r, err = c.clients["kyiv"].SubmitUntilKnown(ctx, terms.Move{Verb: terms.VerbSay, Text: "before", Time: past})
	if err != nil || r.Code != terms.RefusedTime {
		t.Errorf("a move with an earlier time than the record: got %+v, %v; want a refusal with the code %q", r, err, terms.RefusedTime)
	}
	record := c.commonRecord()
	for i := range record[1:] {
		if record[i+1].Move.Time < record[i].Move.Time {
			t.Errorf("entry %d has the time %s, which is earlier than %s, the time of the entry before it", i+2, record[i+1].Move.Time, record[i].Move.Time)
		}
	}
	if last := record[len(record)-1].Move.Time; last != future {
		t.Errorf("the last entry has the time %s, want %s", last, future)
	}
}
