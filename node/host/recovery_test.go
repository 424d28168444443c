package host_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// alone writes the folder of a conference whose only capital is kyiv, in a folder whose name would
// be a wrong pattern.
func alone(t *testing.T) *host.Config {
	t.Helper()
	places, err := host.Loopback([]string{"kyiv"})
	must(t, err)
	c, err := host.CreateConference(filepath.Join(t.TempDir(), "class [a"),
		&terms.Charter{Conference: "truce", Capitals: []terms.Capital{{ID: "kyiv", Name: "Kyiv", Role: terms.Mediator}}}, nil, places, false)
	must(t, err)
	return c.Configs[0]
}

// TestDamagedSnapshotDescription changes the meta.json of a snapshot, which has no checksum.
func TestDamagedSnapshotDescription(t *testing.T) {
	t.Parallel()
	c := alone(t)
	h := start(t, c)
	say(t, client(t, c), "in the snapshot")
	must(t, h.Node().Snapshot(t.Context()))
	say(t, client(t, c), "only in the log")
	closeHost(t, h)
	snapshots := filepath.Join(c.DataFolder(), "snapshots")
	found, err := os.ReadDir(snapshots)
	must(t, err)
	name := found[0].Name()
	original, err := os.ReadFile(filepath.Join(snapshots, name, "meta.json"))
	must(t, err)
	type description struct {
		raft.SnapshotMeta
		CRC []byte
	}
	write := func(change func(*description)) {
		var d description
		must(t, json.Unmarshal(original, &d))
		change(&d)
		if name != d.ID {
			must(t, os.Rename(filepath.Join(snapshots, name), filepath.Join(snapshots, d.ID)))
		}
		b, err := json.Marshal(d)
		must(t, err, os.WriteFile(filepath.Join(snapshots, d.ID, "meta.json"), b, 0o600))
		name = d.ID
	}
	renamed := func(more uint64) func(*description) {
		return func(d *description) {
			d.Index += more
			d.ID = fmt.Sprintf("%d-%d-1", d.Term, d.Index)
		}
	}
	for what, change := range map[string]func(*description){
		"a higher index":                       func(d *description) { d.Index += 20 },
		"a lower index":                        func(d *description) { d.Index-- },
		"another Raft term":                    func(d *description) { d.Term++ },
		"other members":                        func(d *description) { d.Configuration.Servers[0].ID = "kyiw" },
		"the next index, also in the name":     renamed(1),
		"an index after the log, and the name": renamed(20),
	} {
		write(change)
		if h, err := tryStart(c, host.Options{}); err == nil {
			t.Errorf("with %s, the capital starts, and has %q", what, recorded(h))
			closeHost(t, h)
		} else if !strings.Contains(err.Error(), "damaged") || !strings.Contains(err.Error(), "Rename") {
			t.Errorf("with %s, the error does not say what is wrong and what to do: %v", what, err)
		}
	}
	write(func(*description) {})
	unfinished := filepath.Join(snapshots, "1-1-1.tmp")
	must(t, os.Mkdir(unfinished, 0o700))
	again := start(t, c)
	awaitApplied(t, c)
	wantRecorded(t, again, "only in the log")
	if _, err := os.Stat(unfinished); err == nil {
		t.Error("the unfinished snapshot was not removed")
	}
}

// TestDataStaysOnItsDisk restores and repairs a capital whose data folder is a link or a mount point.
func TestDataStaysOnItsDisk(t *testing.T) {
	t.Parallel()
	for kind, attach := range map[string]func(t *testing.T, data string) error{
		"link": func(t *testing.T, data string) error { return os.Symlink(t.TempDir(), data) },
		"mount": func(t *testing.T, data string) error {
			must(t, os.Mkdir(data, 0o700))
			t.Cleanup(func() { _ = unmount(data) })
			return mountSmall(data)
		},
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			c := alone(t)
			data := c.DataFolder()
			if err := attach(t, data); err != nil {
				cannotRun(t, "no %s can be made here: %v", kind, err)
			}
			must(t, os.Mkdir(filepath.Join(data, "lost+found"), 0o700))
			h := start(t, c)
			say(t, client(t, c), "kept")
			file := backUp(t, h)
			closeHost(t, h)
			done := restore(t, []*host.Config{c}, file, host.RestoreOptions{Replace: true})
			if filepath.Dir(done.Replaced["kyiv"]) != data {
				t.Errorf("the old data is in %q, want a folder in %s", done.Replaced["kyiv"], data)
			}
			restore(t, []*host.Config{c}, done.Replaced["kyiv"], host.RestoreOptions{DryRun: true})
			h = start(t, c)
			awaitApplied(t, c)
			wantRecorded(t, h, "kept")
			h, err := h.Repair(t.Context())
			if errors.Is(err, host.ErrPortInUse) { // the data is set aside already
				h, err = tryStart(c, host.Options{})
			}
			must(t, err)
			closeHost(t, h)
			files, err := os.ReadDir(data)
			must(t, err)
			var names []string
			for _, f := range files {
				name, _, _ := strings.Cut(f.Name(), "-")
				names = append(names, name)
			}
			if want := []string{"committed", "forked", "lost+found", "owner.json", "raft.db", "replaced", "snapshots"}; !slices.Equal(names, want) {
				t.Errorf("the data folder has %q, want %q", names, want)
			}
		})
	}
}

// TestInterruptedRestoreInsideALink starts a capital after a crash in each step of a restore.
func TestInterruptedRestoreInsideALink(t *testing.T) {
	t.Parallel()
	c := alone(t)
	data, restored, old := c.DataFolder(), t.TempDir(), t.TempDir()
	h := start(t, c)
	say(t, client(t, c), "kept")
	file := backUp(t, h)
	say(t, client(t, c), "dropped")
	closeHost(t, h)
	must(t, os.CopyFS(old, os.DirFS(data)))
	restore(t, []*host.Config{c}, file, host.RestoreOptions{Replace: true})
	must(t, os.CopyFS(restored, os.DirFS(data)))
	for _, step := range []struct {
		folders  map[string]string // what the folders in data have
		from, to string            // a file that was moved already
		dropped  bool
	}{
		{map[string]string{".": old, "restore.0": restored}, "owner.json", "owner.json", false},
		{map[string]string{".": old, "restore.1": restored, "restore.old": t.TempDir()}, "raft.db", "restore.old/raft.db", true},
		{map[string]string{"restore.old": old, "restore.2": restored}, "restore.2/snapshots", "snapshots", true},
	} {
		must(t, os.RemoveAll(data))
		if err := os.Symlink(t.TempDir(), data); err != nil {
			t.Skipf("NOT RUN: no link can be made here: %v", err)
		}
		for name, content := range step.folders {
			must(t, os.CopyFS(filepath.Join(data, name), os.DirFS(content)))
		}
		must(t, os.Rename(filepath.Join(data, step.from), filepath.Join(data, step.to)))
		h := start(t, c)
		if texts := recorded(h); !slices.Contains(texts, "kept") || slices.Contains(texts, "dropped") == step.dropped {
			t.Errorf("after a crash with %v, the record has %q", step.folders, texts)
		}
		closeHost(t, h)
	}
}

func TestConferenceInALinkedFolder(t *testing.T) {
	link, disk := filepath.Join(t.TempDir(), "talks"), t.TempDir()
	if err := os.Symlink(disk, link); err != nil {
		t.Skipf("NOT RUN: no link can be made here: %v", err)
	}
	charter, err := alone(t).LoadCharter()
	must(t, err)
	places, err := host.Loopback([]string{"kyiv"})
	must(t, err)
	if _, err = host.CreateConference(link, charter, nil, places, false); err != nil || !host.IsConference(disk) {
		t.Errorf("the cluster is not where the link leads (error: %v)", err)
	}
}

// TestNoSecondFounding starts all capitals with empty data folders. It is enough if one of them knows
// that the conference was founded.
func TestNoSecondFounding(t *testing.T) {
	t.Parallel()
	folder, configs := newConference(t)
	hosts := startAll(t, configs)
	say(t, client(t, configs[0]), "first")
	closeAll(t, hosts)
	for _, c := range configs {
		must(t, os.Rename(c.DataFolder(), c.DataFolder()+".unmounted"))
	}
	must(t, os.RemoveAll(filepath.Join(configs[1].Folder(), host.FoundedFile)), os.RemoveAll(filepath.Join(configs[2].Folder(), host.FoundedFile)))
	for _, byOption := range []bool{false, true} {
		last, err := tryStart(configs[2], host.Options{Founded: byOption})
		must(t, err)
		hosts = append(startAll(t, configs[:2]), last)
		if err := (&host.Conference{Folder: folder, Configs: configs}).AwaitWritable(t.Context()); err == nil || !strings.Contains(err.Error(), "was created before") {
			t.Errorf("with Options.Founded %t: AwaitWritable = %v, want an error that says that the cluster was created before", byOption, err)
		}
		closeAll(t, hosts)
		must(t, os.RemoveAll(filepath.Join(configs[0].Folder(), host.FoundedFile)))
	}
	for _, c := range configs {
		must(t, os.RemoveAll(c.DataFolder()), os.Rename(c.DataFolder()+".unmounted", c.DataFolder()))
	}
	kyiv := startAll(t, configs)[0]
	awaitApplied(t, configs...)
	wantRecorded(t, kyiv, "first")
}

func TestProbesWhileTheRecordIsRead(t *testing.T) {
	t.Parallel()
	c := alone(t)
	ports, err := host.FreePorts(1)
	must(t, err)
	c.Probes = ports[0]
	get := func(path string, want int) string {
		t.Helper()
		answer, err := http.Get("http://" + c.Probes + path)
		must(t, err)
		body, err := io.ReadAll(answer.Body)
		if must(t, err, answer.Body.Close()); answer.StatusCode != want {
			t.Errorf("%s: got %s, want %d", path, answer.Status, want)
		}
		return string(body)
	}
	core, logs := observer.New(zap.InfoLevel)
	h, err := host.Start(t.Context(), c, host.Options{Logger: zap.New(core), Tune: func(*node.Config) { // called before the node reads its record
		for end := time.Now().Add(undertest.Patience); logs.FilterMessageSnippet("still reading its record").Len() == 0; {
			if get("/v1/health", http.StatusOK); time.Now().After(end) || !host.Pause(t.Context(), 100*time.Millisecond) {
				t.Fatal("the log reports no progress")
			}
		}
		get("/v1/health", http.StatusOK)
		get("/v1/ready", http.StatusServiceUnavailable)
	}})
	must(t, err)
	defer func() { must(t, h.Close(context.Background())) }()
	metrics := get("/metrics", http.StatusOK)
	for name, least := range map[string]float64{"parley_data_bytes": 10_000, "parley_ca_end_timestamp_seconds": 2e9} {
		var value float64
		_, line, _ := strings.Cut(metrics, "\n"+name+`{capital="kyiv"} `)
		if _, err := fmt.Sscan(line, &value); err != nil || value < least {
			t.Errorf("%s is %v (error: %v), want at least %v", name, value, err, least)
		}
	}
}

func TestWithoutKeys(t *testing.T) {
	charter := &terms.Charter{}
	members := []string{"a", "b", "c", "d", "e"}
	for _, id := range members {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Role: terms.Mediator})
	}
	check := func(want string, lost ...string) {
		t.Helper()
		if got := host.WithoutKeys(charter, members, lost); !strings.Contains(got, want) {
			t.Errorf("without the keys of %q: got %q, want %q", lost, got, want)
		}
	}
	check("expel a, and admit", "a")
	check("cannot make moves again", "a", "b")
	charter.Capitals[0].Role = terms.Observer
	check("expel b, then a", "a", "b")
	charter.Capitals[0].Role, charter.Membership = terms.Mediator, &terms.Rule{Kind: terms.RuleYes, N: 3}
	check("expel a, then b", "a", "b")
	check("cannot make moves again", "a", "b", "c")
}

// cannotRun skips a test for which this machine lacks a right. In CI, the test fails instead.
func cannotRun(t *testing.T, format string, args ...any) {
	t.Helper()
	if os.Getenv("PARLEY_REQUIRE_TOOLS") != "" {
		t.Fatalf(format, args...)
	}
	t.Skipf("NOT RUN: "+format, args...)
}
