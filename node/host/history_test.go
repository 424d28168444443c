package host_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// recorded returns the texts in a capital's record. Texts about a restore are in parentheses.
func recorded(h *host.Host) (texts []string) {
	for _, e := range h.Node().Record() {
		switch e.Move.Verb {
		case terms.VerbSay:
			texts = append(texts, e.Move.Text)
		case terms.VerbHistory:
			texts = append(texts, "("+e.Move.Text+")")
		}
	}
	return texts
}

// wantRecorded checks that a capital's record has a text, and returns all its texts.
func wantRecorded(t *testing.T, h *host.Host, text string) []string {
	t.Helper()
	all := recorded(h)
	if !slices.Contains(all, text) {
		t.Fatalf("the record of %s lacks %q, and has %q; its state: %+v", h.Node().ID(), text, all, h.Node().Stats())
	}
	return all
}

func startAll(t *testing.T, configs []*host.Config) (hosts []*host.Host) {
	t.Helper()
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	return hosts
}

func closeAll(t *testing.T, hosts []*host.Host) {
	t.Helper()
	for _, h := range hosts {
		closeHost(t, h)
	}
}

func restore(t *testing.T, configs []*host.Config, source string, o host.RestoreOptions) *host.RestoreResult {
	t.Helper()
	done, err := host.Restore(configs, source, o)
	if err != nil {
		t.Fatal(err)
	}
	return done
}

// TestOldRecordIsRefusedAfterRestore starts two restored capitals, and a third that still has its
// old, longer record. The third capital must not receive new moves, and must log the reason.
func TestOldRecordIsRefusedAfterRestore(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "kept")
	file := backUp(t, hosts[0])
	for _, text := range []string{"lost 1", "lost 2", "lost 3"} {
		say(t, client(t, configs[0]), text)
	}
	awaitApplied(t, configs...)
	closeAll(t, hosts)

	done := restore(t, configs, file, host.RestoreOptions{Replace: true})
	last := configs[2].DataFolder()
	if err := errors.Join(os.RemoveAll(last), os.Rename(done.Replaced[configs[2].Capital], last)); err != nil {
		t.Fatal(err)
	}
	core, logs := observer.New(zap.WarnLevel)
	old, err := tryStart(configs[2], host.Options{Logger: zap.New(core)})
	if err != nil {
		t.Fatal(err)
	}
	defer closeHost(t, old)
	hosts = startAll(t, configs[:2])
	say(t, client(t, configs[1]), "new")
	awaitApplied(t, configs[:2]...)
	for _, h := range hosts {
		if all := wantRecorded(t, h, "new"); len(all) != 3 || all[0] != "kept" || !strings.Contains(all[1], "restored from a backup that kyiv") {
			t.Errorf(`the record of %s has the texts %q, want "kept", a restore from kyiv's backup, and "new"`, h.Node().ID(), all)
		}
	}
	if all := recorded(old); slices.Contains(all, "new") {
		t.Errorf("moscow started with its old record, but has the new move: %q", all)
	}
	var warnings []observer.LoggedEntry
	for ctx := patiently(t); len(warnings) == 0; {
		if !host.Pause(ctx, 10*time.Millisecond) {
			t.Fatal("moscow did not log that its record belongs to another history")
		}
		warnings = logs.FilterMessageSnippet("record belongs to another history").All()
	}
	if why := warnings[0].Message; !strings.Contains(why, done.History) || !strings.Contains(why, "rename its data directory") {
		t.Errorf(`want a warning with the history %s and "rename its data directory", not: %s`, done.History, why)
	}
}

// TestRestoreTwice checks that each restore from the same backup begins a new history.
func TestRestoreTwice(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "kept")
	file := backUp(t, hosts[0])
	first := hosts[0].Node().History()
	// highest is the highest Raft term until now. Each restore must skip at least 100 terms, so
	// that no term is used twice.
	var highest uint64
	for _, text := range []string{"once", "twice"} {
		highest = max(highest, hosts[0].Node().Stats().RaftTerm)
		closeAll(t, hosts)
		done := restore(t, configs, file, host.RestoreOptions{Replace: true})
		hosts = startAll(t, configs)
		say(t, client(t, configs[0]), text)
		awaitApplied(t, configs...)
		for _, h := range hosts {
			if all := wantRecorded(t, h, text); len(all) != 3 {
				t.Errorf(`the record of %s has the texts %q, want "kept", a restore, and %q`, h.Node().ID(), all, text)
			}
			if s := h.Node().Stats(); s.History != done.History || s.History == first || s.RaftTerm <= highest+100 {
				t.Errorf("%s has the history %s and Raft term %d, want the new history %s (the first was %s) and a Raft term above %d", h.Node().ID(), s.History, s.RaftTerm, done.History, first, highest+100)
			}
		}
		record := hosts[0].Node().Record()
		if m := record[len(record)-1].Move; m.History != done.History {
			t.Errorf("the last move names the history %s, want %s", m.History, done.History)
		}
	}
}

// TestRestoredCapitalsWaitForTheLast restores three capitals one by one. The first two must wait
// until the third is restored, too.
func TestRestoredCapitalsWaitForTheLast(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "kept")
	file := backUp(t, hosts[0])
	say(t, client(t, configs[0]), "not in the backup")
	awaitApplied(t, configs...)
	closeAll(t, hosts)
	for i := range 2 {
		restore(t, configs[i:i+1], file, host.RestoreOptions{Replace: true})
	}
	hosts = startAll(t, configs)
	timeout := time.After(undertest.Patience)
	for _, h := range hosts[:2] {
		for !strings.Contains(h.Node().NoVoteReason(), "were not: moscow") {
			select {
			case <-h.Node().Forked():
				t.Fatalf("%s found that a majority has another record, and stopped Raft; want it to wait for moscow", h.Node().ID())
			case <-timeout:
				t.Fatalf("%s does not wait for moscow, but gives this reason not to vote in Raft: %q", h.Node().ID(), h.Node().NoVoteReason())
			case <-time.After(10 * time.Millisecond):
			}
		}
	}
	closeHost(t, hosts[2])
	restore(t, configs[2:], file, host.RestoreOptions{Replace: true})
	hosts[2] = startAll(t, configs[2:])[0]
	say(t, client(t, configs[0]), "new")
	awaitApplied(t, configs...)
	for _, h := range hosts {
		if all := wantRecorded(t, h, "new"); len(all) != 3 || all[0] != "kept" {
			t.Errorf(`the record of %s has the texts %q, want "kept", a restore, and "new"`, h.Node().ID(), all)
		}
	}
}

// TestRestoreWithoutOneCapital checks that two capitals can continue without the third, which can
// start again later.
func TestRestoreWithoutOneCapital(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "all")
	awaitApplied(t, configs...)
	closeHost(t, hosts[1])
	say(t, client(t, configs[0]), "two") // london does not have this move
	awaitApplied(t, configs...)
	closeHost(t, hosts[0])
	closeHost(t, hosts[2])
	without := []string{"kyiv"}
	if err := os.RemoveAll(configs[0].DataFolder()); err != nil {
		t.Fatal(err)
	}
	if _, err := host.Restore(configs, folder, host.RestoreOptions{Without: []string{"paris"}}); err == nil || !strings.Contains(err.Error(), "paris") {
		t.Errorf("Restore without paris, which is no capital, returned %v; want an error that names paris", err)
	}
	if _, err := host.Restore(configs, folder, host.RestoreOptions{Without: ids}); err == nil {
		t.Error("Restore with all capitals in Without returned no error, want one")
	}
	newcomer := *configs[1]
	newcomer.Capital = "oslo"
	second := *configs[2]
	second.Capital = "rome"
	_, err := host.Restore([]*host.Config{&newcomer, &second}, configs[1].DataFolder(), host.RestoreOptions{})
	if err == nil || !strings.Contains(err.Error(), "Move their directories ("+newcomer.Folder()+", "+second.Folder()+") out of") {
		t.Errorf("Restore of oslo and rome, which are not in the record, returned %v; want an error that names both folders", err)
	}
	// The source is london's folder, but Restore must find the longer record in moscow's folder.
	done := restore(t, configs, configs[1].DataFolder(), host.RestoreOptions{Without: without})
	if done.From != configs[2].DataFolder() || len(done.Replaced) != 2 || done.History == "" {
		t.Errorf("Restore = %+v, want moscow's record in the folders of two capitals, and a new history", done)
	}
	left := startAll(t, configs[1:])
	say(t, client(t, configs[1]), "new")
	awaitApplied(t, configs...)
	for _, h := range left {
		if all := wantRecorded(t, h, "new"); len(all) != 4 || all[1] != "two" || !strings.Contains(all[2], "data folder of moscow") || !strings.Contains(all[2], "not restored: kyiv") {
			t.Errorf(`the record of %s has the texts %q, want "all", "two", a restore from moscow's folder without kyiv, and "new"`, h.Node().ID(), all)
		}
	}
	core, logs := observer.New(zap.InfoLevel)
	back, err := tryStart(configs[0], host.Options{Logger: zap.New(core)}) // with an empty data folder
	if err != nil {
		t.Fatal(err)
	}
	defer closeHost(t, back)
	awaitApplied(t, configs...)
	wantRecorded(t, back, "new")
	for timeout := time.Now().Add(undertest.Patience); logs.FilterMessageSnippet("is now a Raft voter").Len() == 0; {
		if time.Now().After(timeout) {
			t.Fatalf("kyiv has not logged that it votes in Raft; its reason not to vote is %q", back.Node().NoVoteReason())
		}
		say(t, client(t, configs[0]), "it has the record and no vote yet")
	}
	closeHost(t, left[0])
	say(t, client(t, configs[0]), "with its vote") // without kyiv's vote, there is no majority
}

// TestRestoreMovesDataOfLeftOutCapitals checks that capitals in Without start without their old
// records, even if they were a majority.
func TestRestoreMovesDataOfLeftOutCapitals(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "all")
	awaitApplied(t, configs...)
	closeHost(t, hosts[2])
	say(t, client(t, configs[0]), "two") // moscow does not have this move
	awaitApplied(t, configs...)
	closeAll(t, hosts[:2])
	o := host.RestoreOptions{Without: ids[:2]}
	if done, err := host.Restore(configs, folder, o); err == nil || !strings.Contains(err.Error(), "still have more moves") || done.Changed {
		t.Errorf(`Restore without the two longer records returned %+v, %v; want an error with "still have more moves", and no change`, done, err)
	}
	o.Replace = true
	done := restore(t, configs, folder, o)
	if len(done.Replaced) != 3 || len(done.Warnings) != 1 || !strings.Contains(done.Warnings[0], "still have more moves") {
		t.Errorf("Restore = %+v, want the old data of three capitals under other names, and one warning, about the longer records", done)
	}
	hosts = startAll(t, configs)
	say(t, client(t, configs[0]), "new")
	awaitApplied(t, configs...)
	for _, h := range hosts {
		if all := wantRecorded(t, h, "new"); len(all) != 3 || all[0] != "all" {
			t.Errorf(`the record of %s has the texts %q, want "all", a restore, and "new"`, h.Node().ID(), all)
		}
	}
	closeAll(t, hosts)

	// Restore fails at london. But before that, it must have moved away the data of kyiv.
	if err := errors.Join(os.RemoveAll(configs[1].DataFolder()), os.Symlink("nowhere", configs[1].DataFolder())); err != nil {
		t.Fatal(err)
	}
	if done, err := host.Restore(configs, folder, host.RestoreOptions{Without: ids[:1]}); err == nil || done.Replaced["kyiv"] == "" || done.Replaced["moscow"] != "" {
		t.Errorf("Restore with a wrong data folder of london returned %+v, %v; want an error, and only the old data of kyiv under another name", done, err)
	}
	done = restore(t, configs[2:], folder, host.RestoreOptions{Without: ids[:2]})
	if len(done.Warnings) != 1 || !strings.Contains(done.Warnings[0], "were not found: kyiv, london") {
		t.Errorf("Restore only of moscow returned the warnings %q, want one about the folders of kyiv and london", done.Warnings)
	}
}

// TestALeftOutCapitalsSkipStopsNoRestore damages the note of a skip in the folder of a capital that is lost.
func TestALeftOutCapitalsSkipStopsNoRestore(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "all")
	awaitApplied(t, configs...)
	closeAll(t, hosts)
	if err := os.WriteFile(filepath.Join(configs[2].Folder(), "skipped.json"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if done := restore(t, configs, folder, host.RestoreOptions{Without: ids[2:]}); !done.Changed {
		t.Errorf("Restore = %+v, want the other capitals restored", done)
	}
}

// TestInterruptedRestore checks what a capital does if Restore was interrupted. If its old data was
// moved away already, it must start with the restored record, and otherwise with the old one.
func TestInterruptedRestore(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "kept")
	awaitApplied(t, configs...)
	closeAll(t, hosts)
	restore(t, configs, folder, host.RestoreOptions{Without: ids[1:]})
	data := configs[0].DataFolder()
	if err := os.Rename(data, data+".restoring"); err != nil {
		t.Fatal(err)
	}
	kyiv := start(t, configs[0])
	say(t, client(t, configs[0]), "new")
	awaitApplied(t, configs...)
	if all := wantRecorded(t, kyiv, "new"); len(all) != 3 || all[0] != "kept" {
		t.Errorf(`the record has the texts %q, want "kept", a restore, and "new"`, all)
	}
	closeHost(t, kyiv)
	if err := os.Mkdir(data+".restoring", 0o700); err != nil {
		t.Fatal(err)
	}
	kyiv = start(t, configs[0])
	awaitApplied(t, configs...)
	wantRecorded(t, kyiv, "new")
	if _, err := os.Stat(data + ".restoring"); err == nil {
		t.Error("the unfinished folder still exists: it could replace the record later")
	}
}

// TestEmptyDiskBesideOldRestore checks that a capital with an empty disk receives the record, even
// if another capital still has the record of an earlier restore.
func TestEmptyDiskBesideOldRestore(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "first")
	awaitApplied(t, configs...)
	closeAll(t, hosts)
	restore(t, configs, folder, host.RestoreOptions{Replace: true, Without: ids[2:]})
	restore(t, configs[:1], folder, host.RestoreOptions{Replace: true, Without: ids[1:]}) // ids[1] keeps the record of the first restore
	if err := os.RemoveAll(configs[2].DataFolder()); err != nil {
		t.Fatal(err)
	}
	startAll(t, configs)
	say(t, client(t, configs[2]), "with an empty disk")
}

// changeBackup copies a backup, and returns the path of the copy. In the copy, it replaces the text
// in the parameter "old" with the text in the parameter "new", and corrects the checksum.
func changeBackup(t *testing.T, file, old, new string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(b, []byte(old)) {
		t.Fatalf("%q is not in the backup", old)
	}
	b = bytes.ReplaceAll(b[:len(b)-sha256.Size], []byte(old), []byte(new))
	_, snapshot, _ := bytes.Cut(b, []byte("\n"))
	sum := sha256.Sum256(snapshot)
	changed := filepath.Join(t.TempDir(), "changed")
	if err := os.WriteFile(changed, append(b, sum[:]...), 0o600); err != nil {
		t.Fatal(err)
	}
	return changed
}

// TestAChangedBackupIsRefused checks that Restore refuses moves that no capital has signed.
func TestAChangedBackupIsRefused(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "we agree")
	file := backUp(t, hosts[0])
	closeAll(t, hosts)
	for _, c := range []struct{ old, new, why string }{
		{"we agree", "we yield", "not signed by kyiv"},
		{"\x03say", "\x03xxx", "not signed by kyiv"},
	} {
		_, err := host.Restore(configs, changeBackup(t, file, c.old, c.new), host.RestoreOptions{Replace: true})
		if err == nil || !strings.Contains(err.Error(), c.why) || !strings.Contains(err.Error(), "move 2") {
			t.Errorf("Restore of a backup with %q instead of %q returned %v; want an error with \"move 2\" and %q", c.new, c.old, err, c.why)
		}
	}
	for _, c := range configs {
		if others, err := filepath.Glob(c.DataFolder() + ".*"); err != nil || len(others) > 0 {
			t.Errorf("Restore refused the backup, but wrote these folders: %v (error of Glob: %v)", others, err)
		}
	}
	// Restore must accept a copy in which changeBackup has changed nothing. This shows that Restore
	// refused the other copies because of their changed text.
	restore(t, configs, changeBackup(t, file, "we agree", "we agree"), host.RestoreOptions{Replace: true})
}

// TestRestoreIgnoresEmptyFolder checks that Restore finds the record in other data folders if one
// capital has lost its record.
func TestRestoreIgnoresEmptyFolder(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "kept")
	awaitApplied(t, configs...)
	closeAll(t, hosts)
	if err := os.RemoveAll(configs[0].DataFolder()); err != nil {
		t.Fatal(err)
	}
	closeHost(t, start(t, configs[0]))
	restore(t, configs, folder, host.RestoreOptions{})
	hosts = startAll(t, configs)
	awaitApplied(t, configs...)
	for _, h := range hosts {
		wantRecorded(t, h, "kept")
	}
}

// TestRestoreNamesOldRecords checks the error of Restore if the source has no record. If an earlier
// restore has kept an old record under another name, the error must name the folder of this record.
func TestRestoreNamesOldRecords(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	old := configs[0].DataFolder() + ".replaced-20260102T150405.000000000"
	if err := os.Mkdir(old, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, source := range []string{folder, configs[0].DataFolder()} {
		if _, err := host.Restore(configs, source, host.RestoreOptions{Without: ids[1:]}); err == nil || strings.Count(err.Error(), old) != 1 {
			t.Errorf("Restore from %s returned %v; want an error that names %s once", source, err, old)
		}
	}
}
