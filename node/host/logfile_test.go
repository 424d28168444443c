package host

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
)

// readLogs returns the texts of the older log file, if there is one, and of the current one. The
// folder must have no other files.
func readLogs(t *testing.T, l *logFile) (texts []string) {
	t.Helper()
	entries, err := os.ReadDir(filepath.Dir(l.path))
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{l.path + ".1", l.path} {
		b, err := os.ReadFile(path)
		if err != nil {
			continue // there is no older file yet
		}
		if info, err := os.Stat(path); err != nil {
			t.Error(err)
		} else if runtime.GOOS != "windows" && info.Mode().Perm() != 0o600 {
			t.Errorf("%s has the mode %#o, want 0600", path, info.Mode().Perm())
		}
		texts = append(texts, string(b))
	}
	if len(entries) != len(texts) {
		t.Fatalf("the folder has the files %v, want only %d log files", entries, len(texts))
	}
	return texts
}

func TestLogFileLosesOnlyOldestLines(t *testing.T) {
	const limit, lines = 500, 400
	l, err := openLog(filepath.Join(t.TempDir(), "node.log"), limit)
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	random := rand.New(rand.NewPCG(1, 2))
	for n := range lines {
		line := fmt.Sprintf("%d %s\n", n, strings.Repeat("x", random.IntN(limit/4)))
		all.WriteString(line)
		if written, err := l.Write([]byte(line)); written != len(line) || err != nil {
			t.Fatalf("Write returned %d and the error %v, want %d and no error", written, err, len(line))
		}
		texts := readLogs(t, l)
		kept := strings.Join(texts, "")
		if !strings.HasSuffix(all.String(), kept) || len(texts) == 1 && kept != all.String() {
			t.Fatalf("after line %d, the files do not have the last lines that were written:\n%s", n, kept)
		}
		for _, text := range texts {
			if !strings.HasSuffix(text, "\n") || len(text) > limit {
				t.Fatalf("after line %d, a file has %d bytes and ends with %q; want at most %d bytes and a whole line at the end", n, len(text), text[max(0, len(text)-20):], limit)
			}
		}
	}
	if texts := readLogs(t, l); len(texts) != 2 || len(texts[0]) < limit*3/4 {
		t.Errorf("the files are %q; want two, and the older one almost full", texts)
	}
	long := strings.Repeat("y", 3*limit) + "\n"
	if _, err := l.Write([]byte(long)); err != nil {
		t.Fatal(err)
	}
	if _, err := l.Write([]byte("after it\n")); err != nil {
		t.Fatal(err)
	}
	if texts := readLogs(t, l); len(texts) != 2 || texts[1] != "after it\n" || texts[0] != long {
		t.Errorf("the files are %q; want 1500 times \"y\" in the older one, and \"after it\" in the new one", texts)
	}
}

func TestLogFileWithManyWriters(t *testing.T) {
	path := filepath.Join(t.TempDir(), "node.log")
	const writers, each = 8, 200
	for round := range 2 { // like two processes, one after the other
		l, err := openLog(path, 20_000)
		if err != nil {
			t.Fatal(err)
		}
		var work sync.WaitGroup
		for w := range writers {
			work.Go(func() {
				for n := range each {
					if _, err := fmt.Fprintf(l, "%d %d %d.\n", round, w, n); err != nil {
						t.Error(err)
					}
				}
			})
		}
		work.Wait()
		texts := readLogs(t, l)
		next := map[string]int{}
		for line := range strings.Lines(strings.Join(texts, "")) {
			var r, w, n int
			if _, err := fmt.Sscanf(line, "%d %d %d.\n", &r, &w, &n); err != nil {
				t.Fatalf("the line %q does not have three numbers: %v", line, err)
			}
			writer := fmt.Sprint(r, w)
			if n != next[writer] {
				t.Fatalf("writer %d in round %d: got line %d, want line %d", w, r, n, next[writer])
			}
			next[writer]++
		}
		if len(next) != writers*(round+1) || len(texts) != round+1 {
			t.Errorf("after %d rounds, there are %d files with lines of %d writers; want %d files with lines of %d writers", round+1, len(texts), len(next), round+1, writers*(round+1))
		}
	}
}

func TestLogFileThatCannotBeRenamed(t *testing.T) {
	l, err := openLog(filepath.Join(t.TempDir(), "node.log"), 1000)
	if err != nil {
		t.Fatal(err)
	}
	blocked := filepath.Join(l.path+".1", "in the way") // a file cannot replace a folder that is not empty
	if err := os.MkdirAll(blocked, 0o700); err != nil {
		t.Fatal(err)
	}
	for n := range 200 {
		if _, err := fmt.Fprintf(l, "line number %d\n", n); err != nil {
			t.Fatal(err)
		}
	}
	b, err := os.ReadFile(l.path)
	if err != nil {
		t.Fatal(err)
	}
	lines, errs := strings.Count(string(b), "line number"), strings.Count(string(b), "cannot rotate the log")
	if lines != 200 || errs < 1 || errs > 5 {
		t.Errorf("the full file has %d lines and %d errors, want all 200 lines and 1 to 5 errors", lines, errs)
	}
	if err := os.RemoveAll(filepath.Dir(blocked)); err != nil {
		t.Fatal(err)
	}
	for n := 200; n < 400; n++ {
		if _, err := fmt.Fprintf(l, "line number %d\n", n); err != nil {
			t.Fatal(err)
		}
	}
	if texts := readLogs(t, l); len(texts) != 2 || !strings.Contains(texts[1], "line number 399\n") || len(texts[1]) > 1000 {
		t.Errorf("the files are %q; want two, and the new one with line 399 and at most 1000 bytes", texts)
	}
	// Simulate an earlier Write that has renamed the file, but could not open a new one.
	if err := os.Rename(l.path, l.path+".1"); err != nil {
		t.Fatal(err)
	}
	for n := 400; n < 600; n++ {
		if _, err := fmt.Fprintf(l, "line number %d\n", n); err != nil {
			t.Fatal(err)
		}
	}
	if texts := readLogs(t, l); len(texts) != 2 || !strings.Contains(texts[1], "line number 599\n") {
		t.Errorf("the files are %q; want two, and the new one with line 599", texts)
	}
	if _, err := openLog(filepath.Join(t.TempDir(), "no", "folder"), 1); !os.IsNotExist(err) {
		t.Errorf("openLog without a folder returned %v, want %v", err, fs.ErrNotExist)
	}
}
