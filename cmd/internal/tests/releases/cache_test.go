package releases

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/node/support/textfile"
)

// A release never changes, so its source, program and answers stay in the user's cache folder. What the
// present program answers is kept only in memory.

const module = "github.com/parley-sim/parley"

// unoptimised halves the time to compile a release. Libraries are left out: they are compiled already.
const unoptimised = "'-gcflags=" + module + "/...=-N -l -dwarf=false'"

// cachedRelease returns a release, and builds it if this version of Go has not done so before.
func cachedRelease(t *testing.T, checkout, commit string) version {
	t.Helper()
	cache, err := os.UserCacheDir()
	check(t, err)
	cache = filepath.Join(cache, "parley", "releases")
	builder := strings.Fields(tool(t, checkout, "go", "env", "GOVERSION", "GOOS", "GOARCH"))
	folder := filepath.Join(cache, commit+"-"+strings.Join(builder, "-"))
	in := func(folder string) version {
		return version{source: filepath.Join(folder, "source"), program: filepath.Join(folder, "parley"), flags: unoptimised}
	}
	if exists(folder) {
		return in(folder)
	}
	check(t, os.MkdirAll(cache, 0o700))
	unfinished, err := os.MkdirTemp(cache, "unfinished-")
	check(t, err)
	defer func() { _ = os.RemoveAll(unfinished) }()
	v := in(unfinished)
	archive := filepath.Join(t.TempDir(), "source.tar")
	tool(t, checkout, "git", "archive", "--prefix", "source/", "--output", archive, commit)
	tool(t, unfinished, "tar", "-xf", archive)
	v.inSource(t, "go", "build", "-o", v.program, "./cmd/parley")
	if err := os.Rename(unfinished, folder); !exists(folder) { // another run may have been faster
		t.Fatal(err)
	}
	return in(folder)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// cachedAnswers calls ask only if the release has not answered these questions before.
func cachedAnswers(t *testing.T, release version, ask func() offer) (a offer) {
	t.Helper()
	file := filepath.Join(filepath.Dir(release.program), "answers-"+questions(t)+".json")
	if stored, err := os.ReadFile(file); err == nil && json.Unmarshal(stored, &a) == nil {
		return a
	}
	a = ask()
	if !t.Failed() {
		content, err := json.Marshal(a)
		check(t, err)
		check(t, textfile.Replace(file, content, 0o600, nil))
	}
	return a
}

var dataFile = regexp.MustCompile(`testdata/[\w.]+`)

// questions returns a digest of the files that decide what a release is asked: questions*.go, and the data
// that these name. So all code on which an answer depends belongs in such a file.
func questions(t *testing.T) string {
	code, err := filepath.Glob("questions*.go")
	check(t, err)
	var data []string
	for _, file := range code {
		source, err := os.ReadFile(file)
		check(t, err)
		data = append(data, dataFile.FindAllString(string(source), -1)...)
	}
	return digest(t, append(code, data...))
}

func TestOnlyChangedQuestionsAreAskedAgain(t *testing.T) {
	folder := t.TempDir()
	check(t, os.CopyFS(folder, os.DirFS(".")))
	t.Chdir(folder)
	release := version{program: filepath.Join(folder, "parley")}
	asks := func() (asked bool) {
		cachedAnswers(t, release, func() offer {
			asked = true
			return offer{}
		})
		return asked
	}
	asks()
	for file, want := range map[string]bool{
		"questions_test.go": true, "questions_user_test.go": true, "testdata/talks.yaml": true,
		"releases_test.go": false, "stored_test.go": false, "mixed_test.go": false, "testdata/exceptions.txt": false,
	} {
		content, err := os.ReadFile(file)
		check(t, err)
		check(t, os.WriteFile(file, append(content, '\n'), 0o600))
		if got := asks(); got != want {
			t.Errorf("after an edit of %s, the release is asked again: %t, want %t", file, got, want)
		}
	}
}

// digest identifies the names and contents of some files, whatever their folders are.
func digest(t *testing.T, files []string) string {
	sum := sha256.New()
	for _, file := range files {
		content, err := os.ReadFile(file)
		check(t, err)
		_, _ = fmt.Fprintf(sum, "%q %q\n", filepath.Base(file), content)
	}
	return fmt.Sprintf("%.12x", sum.Sum(nil))
}

// known has a *memo for each key of once.
var known sync.Map

type memo struct {
	sync.Mutex
	value any
}

// once calls compute until it has returned once for a key. Unlike with sync.OnceValue, it may end its test.
func once[T any](key string, compute func() T) T {
	entry, _ := known.LoadOrStore(key, new(memo))
	m := entry.(*memo)
	m.Lock()
	defer m.Unlock()
	if m.value == nil {
		m.value = compute()
	}
	return m.value.(T)
}
