package releases

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/depth"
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
	ctx, cancel := context.WithTimeout(context.Background(), 2*depth.Patience)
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
		return u.do(words, append(args, "--wait", depth.Patience.String(), "--data", data)...)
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

var capitals = []string{"kyiv", "moscow", "london"}

// newUser returns a user whose folder has talks.yaml.
func newUser(t *testing.T, v version) user {
	t.Helper()
	u := user{v, t, t.TempDir()}
	text, err := os.ReadFile("testdata/talks.yaml")
	check(t, err)
	check(t, os.WriteFile(filepath.Join(u.folder, "talks.yaml"), text, 0o600))
	return u
}

// negotiate makes moves of many kinds, with snapshots in the middle. The function in comes from up.
func negotiate(in func(string, ...string) string) {
	in("propose truce --as london")
	in("veto truce --as moscow --citing force")
	in("amend truce --set force=un --as london")
	in("say --as kyiv", "Доброго дня, “London”")
	in("consent truce --as kyiv --if", "{consented: [moscow]}")
	in("pledge troops --value 500 --as london")
	in("rotate key --as kyiv")
	in("consent truce --as moscow")
	for _, id := range capitals {
		in("snapshot --as " + id)
	}
	in("report truce --against moscow --of truce.air --as kyiv")
	in("propose watch --as kyiv")
	in("veto watch --as moscow --saying", "Not yet")
}

// ask is like try, for a command that only reads its files. It runs once for each program and content.
func (u user) ask(args ...string) (stdout string, status int) {
	type reply struct {
		stdout string
		status int
	}
	key := []string{u.program}
	for _, arg := range args {
		if filepath.IsAbs(arg) {
			arg = digest(u.t, withNamedFiles(u.t, arg))
		}
		key = append(key, arg)
	}
	r := once(strings.Join(key, " "), func() reply {
		out, errs, status := u.try(args...)
		if status < 0 { // no answer, so it must not be kept
			u.t.Fatalf("parley %q was killed: %s", args, errs)
		}
		return reply{out, status}
	})
	return r.stdout, r.status
}

// timesAsked returns how often ask has run a command with a version.
func timesAsked(v version, command string) (n int) {
	for key := range known.Range {
		if strings.HasPrefix(key.(string), v.program+" "+command+" ") {
			n++
		}
	}
	return n
}

var pathLike = regexp.MustCompile(`[\w./-]+`)

// withNamedFiles returns a scenario's file and those that it names, such as the program of a capital.
func withNamedFiles(t *testing.T, file string) []string {
	text, err := os.ReadFile(file)
	check(t, err)
	files := []string{file}
	for _, word := range pathLike.FindAllString(string(text), -1) {
		path := filepath.Join(filepath.Dir(file), word)
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			files = append(files, path)
		}
	}
	return files
}
