// Package releases tests that what a release stored and offered keeps working. It builds each
// release from the history, so it needs git and runs only with `make releases`.
package releases

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/depth"
)

// version is a release, or the present checkout.
type version struct {
	source  string // the folder with its go.mod
	program string
	flags   string // more GOFLAGS for its source
}

// inSource runs a tool that compiles the source of a version.
func (v version) inSource(t *testing.T, command ...string) string {
	t.Helper()
	flags := "GOFLAGS=" + os.Getenv("GOFLAGS") + " -buildvcs=false -trimpath " + v.flags
	return tool(t, v.source, "env", append([]string{flags}, command...)...)
}

func TestReleases(t *testing.T) {
	if os.Getenv("PARLEY_RELEASES") == "" {
		t.Skip("NOT RUN: the comparison with the releases (make releases)")
	}
	for _, name := range []string{"AS", "DATA", "API", "IDENTITY", "CONTEXT"} {
		t.Setenv("PARLEY_"+name, "")
	}
	checkout, err := filepath.Abs("../../..")
	check(t, err)
	present := build(t, checkout)
	t.Cleanup(func() { t.Logf("the present program has played %d scenarios", timesAsked(present, "run")) })
	release := func(t *testing.T, commit string) version {
		return once("release "+commit, func() version { return cachedRelease(t, checkout, commit) })
	}
	all := lines(t, "testdata/releases.txt")
	latest, _, _ := strings.Cut(all[len(all)-1], " ")
	if depth.IsFull() {
		t.Run("mixed", func(t *testing.T) {
			testMixed(t, release(t, "e3f340bc"), release(t, "bbdb4205"), release(t, "b59976a7"), release(t, latest), present)
		})
		t.Run("skipped", func(t *testing.T) { testSkipped(t, release(t, "610a736b"), present) })
		t.Run("agenda", func(t *testing.T) { testOpenAgenda(t, release(t, "b58faad0"), present) })
	} else {
		all = slices.Delete(all, 1, len(all)-2) // leaves the first release and the last two
		t.Run("mixed", func(t *testing.T) { testMixedWithLatest(t, release(t, latest), present) })
	}
	t.Run("replacement", func(t *testing.T) { testReplacement(t, release(t, "84f79736"), present) })
	for _, line := range all {
		commit, promise, _ := strings.Cut(line, " ")
		t.Run(commit, func(t *testing.T) {
			t.Parallel()
			t.Run("stored data", func(t *testing.T) { testStoredData(t, release(t, commit), present) })
			if promise == "programs" {
				t.Run("programs", func(t *testing.T) { testPrograms(t, commit, release(t, commit), present, commit == latest) })
			}
		})
	}
}

func build(t *testing.T, source string) version {
	t.Helper()
	v := version{source: source, program: filepath.Join(t.TempDir(), "parley")}
	v.inSource(t, "go", "build", "-o", v.program, "./cmd/parley")
	return v
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// lines returns the lines of a file that are neither empty nor comments.
func lines(t *testing.T, file string) []string {
	t.Helper()
	b, err := os.ReadFile(file)
	check(t, err)
	return slices.DeleteFunc(strings.Split(strings.ReplaceAll(string(b), "\r", ""), "\n"), func(l string) bool { return l == "" || l[0] == '#' })
}

// tool runs a program that must succeed, and returns its output.
func tool(t *testing.T, folder, name string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr = folder, &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return string(out)
}

// user runs a version of parley in a folder, which also has the user's settings.
type user struct {
	version
	t      *testing.T
	folder string
}

func (u user) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, u.program, args...)
	cmd.Dir, cmd.Env = u.folder, append(os.Environ(), "XDG_CONFIG_HOME="+filepath.Join(u.folder, "config"))
	return cmd
}

// try runs a command, and returns what it printed and its exit status.
func (u user) try(args ...string) (stdout, stderr string, status int) {
	u.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	var out, errs bytes.Buffer
	cmd := u.command(ctx, args...)
	cmd.Stdout, cmd.Stderr = &out, &errs
	if err := cmd.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
		u.t.Fatal(err)
	}
	return out.String(), errs.String(), cmd.ProcessState.ExitCode()
}

// do runs a command that must succeed. Spaces separate its words; further arguments stay whole.
func (u user) do(words string, args ...string) string {
	u.t.Helper()
	out, errs, status := u.try(append(strings.Fields(words), args...)...)
	if status != 0 {
		u.t.Fatalf("parley %s %q: exit status %d\n%s%s", words, args, status, out, errs)
	}
	return out
}

// mustRefuse runs a command that must fail with a message.
func (u user) mustRefuse(command, want string) {
	u.t.Helper()
	if _, errs, status := u.try(strings.Fields(command)...); status < 2 || !strings.Contains(errs, want) {
		u.t.Errorf("parley %s: exit status %d, want a refusal with %q: %s", command, status, want, errs)
	}
}

// up starts a conference until the test ends, and returns a function that runs a command in it.
func (u user) up(data string, scenario ...string) (in func(words string, args ...string) string) {
	u.t.Helper()
	u.t.Cleanup(func() { u.try("down", "--data", data) })
	u.do("up --detach --no-page --data "+data, scenario...)
	return func(words string, args ...string) string {
		u.t.Helper()
		return u.do(words, append(args, "--wait", "60s", "--data", data)...)
	}
}

// decode returns the JSON values in a text.
func decode(t *testing.T, text string) (values []any) {
	t.Helper()
	for d := json.NewDecoder(strings.NewReader(text)); d.More(); {
		var v any
		if err := d.Decode(&v); err != nil {
			t.Fatalf("%v in %.200q", err, text)
		}
		values = append(values, v)
	}
	return values
}

// differences lists the values of a release that are gone or different now. Keys may be added, and
// the values of the free keys may change.
func differences(was, is any, at string, free []string) (all []string) {
	oldKeys, wasObject := was.(map[string]any)
	newKeys, isObject := is.(map[string]any)
	oldItems, wasList := was.([]any)
	newItems, isList := is.([]any)
	switch _, wasNumber := was.(float64); {
	case wasObject && isObject:
		for key, v := range oldKeys {
			if !slices.Contains(free, key) {
				all = append(all, differences(v, newKeys[key], at+"."+key, free)...)
			}
		}
	case wasList && isList && len(oldItems) == len(newItems):
		for i, v := range oldItems {
			all = append(all, differences(v, newItems[i], fmt.Sprintf("%s[%d]", at, i), free)...)
		}
	case wasNumber && isList && strings.HasSuffix(at, ".violations"): // the first release only counts them
		return differences(was, float64(len(newItems)), at, free)
	case wasObject || wasList || was != is:
		return []string{fmt.Sprintf("%s was %.60s, and is %.60s", at, fmt.Sprint(was), fmt.Sprint(is))}
	}
	return all
}
