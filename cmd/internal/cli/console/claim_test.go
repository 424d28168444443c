//go:build unix

package console

import (
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// isolate moves a test into an empty folder, and returns the folder that gets its copies.
func isolate(t *testing.T) (copies string) {
	config := t.TempDir()
	t.Setenv("XDG_CONFIG_HOME", config)
	t.Chdir(t.TempDir())
	return filepath.Join(config, "parley", "replaced")
}

// claimText writes a file, and claims it.
func claimText(t *testing.T, name, text string, kind Kind) {
	t.Helper()
	must(t, os.WriteFile(name, []byte(text), 0o644))
	must(t, (&Env{Stderr: io.Discard}).Claim(name, kind))
}

func wantFiles(t *testing.T, pattern string, want int) []string {
	t.Helper()
	found, err := filepath.Glob(pattern)
	if err != nil || len(found) != want {
		t.Fatalf("%s matches %q (error: %v), want %d files", pattern, found, err, want)
	}
	return found
}

func TestOnePrivateCopyPerContent(t *testing.T) {
	copies := isolate(t)
	longest := strings.Repeat("語", 85)
	for _, text := range []string{"", "first", "second", "first"} {
		claimText(t, longest, text, Document)
	}
	wantFiles(t, "*", 1)
	info, err := os.Stat(wantFiles(t, copies+"/*", 2)[0])
	must(t, err)
	if info.Mode() != 0o600 {
		t.Errorf("a copy has mode %v, want 0600", info.Mode())
	}
}

func TestLookalikesAreCopied(t *testing.T) {
	copies := isolate(t)
	lookalikes := map[Kind]string{
		Page:   `<!doctype html><meta content="default-src 'none'">`,
		Schema: `{"$schema": "parley.json", "capitals": ["north", "south"]}`,
		JUnit:  `<testsuites name="another tool"></testsuites>`,
		Trace:  `{"format":"parley-backup"}`,
	}
	for kind, text := range lookalikes {
		claimText(t, "mine", text, kind)
	}
	wantFiles(t, copies+"/*", len(lookalikes))
}

func TestOldCopiesAreRemoved(t *testing.T) {
	copies := isolate(t)
	for _, name := range []string{"old", "recent", "again"} {
		claimText(t, name, "text", Document)
	}
	must(t, os.WriteFile(copies+"/my-notes", nil, 0o600))
	for name, days := range map[string]int{"old": 31, "recent": 29, "again": 31, "notes": 31} {
		then := time.Now().AddDate(0, 0, -days)
		must(t, os.Chtimes(wantFiles(t, copies+"/*-"+name, 1)[0], then, then))
	}
	claimText(t, "again", "text", Document)
	wantFiles(t, copies+"/*-old", 0)
	wantFiles(t, copies+"/*", 3)
}

func TestWithoutConfigurationFolder(t *testing.T) {
	isolate(t)
	t.Setenv("XDG_CONFIG_HOME", os.DevNull)
	claimText(t, "marks.csv", "marks", Document)
	wantFiles(t, "marks.csv.replaced-*", 1)

	t.Setenv("TMPDIR", os.DevNull)
	e := &Env{Stderr: io.Discard, Redacts: true}
	must(t, e.Reserve("marks.csv", Document))
	err := e.WriteBytes("marks.csv", []byte("other marks"))
	if left, _ := os.ReadFile("marks.csv"); err == nil || string(left) != "marks" {
		t.Errorf("with no place for a copy, the file has %q (error: %v)", left, err)
	}
}

func TestUnwritableOutputIsRefused(t *testing.T) {
	isolate(t)
	must(t, os.WriteFile("read-only", []byte("text"), 0o444))
	must(t, os.Symlink("absent/file", "link"))
	for _, name := range []string{"read-only", "read-only/file", "absent/file", "link", "."} {
		if (&Env{Stderr: io.Discard}).Claim(name, Document) == nil {
			t.Errorf("%s is accepted", name)
		}
	}
}

func TestSettingsFollowALink(t *testing.T) {
	isolate(t)
	must(t, os.Symlink("real", "link"))
	must(t, WriteSettings("link", []byte("{}")))
	wantFiles(t, "real", 1)
}

// A limit on the size of files stands for a full disk.
func TestUnchangedOutputSurvivesAFullDisk(t *testing.T) {
	copies := isolate(t)
	var usual syscall.Rlimit
	must(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &usual))
	longAgo := time.Unix(1e9, 0)
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 0))
		content := strings.Repeat("a briefing\n", 200_000+r.IntN(1000))
		e := &Env{Stderr: io.Discard}
		must(t, e.Reserve("out", Kind(r.IntN(int(Backup)))))
		written := e.withChecksum("out", []byte(content))
		must(t, os.WriteFile("out", written, 0o644))
		must(t, os.Chtimes("out", longAgo, longAgo))

		// The limit leaves room for the log that go test keeps of the files that a test opens.
		must(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: 1 << 20, Max: usual.Max}))
		writeErr := e.WriteBytes("out", []byte(content))
		must(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &usual))

		left, err := os.ReadFile("out")
		must(t, err)
		if writeErr != nil || string(left) != string(written) {
			t.Fatalf("seed %d: %d of %d bytes are left (error: %v)", seed, len(left), len(content), writeErr)
		}
		info, err := os.Stat("out")
		must(t, err)
		if !info.ModTime().After(longAgo) {
			t.Fatalf("seed %d: the modification time was not renewed", seed)
		}
	}
	wantFiles(t, copies+"/*", 0)
}

func TestChangeOfOneByteIsWrittenAndCopied(t *testing.T) {
	copies := isolate(t)
	must(t, os.WriteFile("out", []byte("zone: 10 km"), 0o644))
	e := &Env{Stderr: io.Discard}
	must(t, e.Reserve("out", Document))
	must(t, e.WriteBytes("out", []byte("zone: 30 km")))
	got, err := os.ReadFile("out")
	must(t, err)
	if string(got) != "zone: 30 km" {
		t.Errorf("the file still has %q", got)
	}
	wantFiles(t, copies+"/*", 1)
}
