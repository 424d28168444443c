//go:build unix

package launch

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// fakeParley returns an Env whose program is a shell script.
func fakeParley(t *testing.T, script string) *console.Env {
	t.Helper()
	path := filepath.Join(t.TempDir(), "parley")
	if err := os.WriteFile(path, []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	return &console.Env{Name: "parley", Path: path}
}

func hostileText(r *rand.Rand) (text string) {
	pieces := []string{"-", "--", "—", "--api=x", "--data", "'", `"`, `\`, "\n", " ", "$(echo x)", "`echo x`", "$HOME",
		";", "|", "*", "~", "#", "!", "{a,b}", "=", "truce", "Київ", "é", "🕊"}
	for range r.IntN(4) {
		text += pieces[r.IntN(len(pieces))]
	}
	return text
}

func TestShownCommandHasTheArgumentsOfTheChild(t *testing.T) {
	e := fakeParley(t, `printf '%s\0' "$@"`)
	t.Setenv("PATH", filepath.Dir(e.Path)+":"+os.Getenv("PATH"))
	r := rand.New(rand.NewPCG(1, 2))
	for range depth.Cases(200) {
		q := pageCommand{Verb: pageCommands[r.IntN(len(pageCommands))], Subject: hostileText(r)}
		for range r.IntN(4) {
			q.Flags = append(q.Flags, [2]string{pageFlags[r.IntN(len(pageFlags))], hostileText(r)})
		}
		folder := hostileText(r) + "talks"
		c := newControl(folder, allow, func(args []string) (commandResult, error) { return runOwn(t.Context(), e, args) })
		request, _ := json.Marshal(q)
		var got struct {
			Progress string
			Answer   commandResult
		}
		for lines := json.NewDecoder(post(c, string(request)).Body); lines.More(); {
			if err := lines.Decode(&got); err != nil {
				t.Fatalf("%s: %v", request, err)
			}
		}
		pasted, err := exec.Command("sh", "-c", got.Progress).Output()
		if err != nil || string(pasted) != got.Answer.Output {
			t.Fatalf("a shell reads %s as %q (%v), but the child got %q", got.Progress, pasted, err, got.Answer.Output)
		}
		read := readBack(strings.Split(strings.TrimSuffix(got.Answer.Output, "\x00"), "\x00"))
		want := append(q.Flags, [2]string{"data", folder})
		if read.Verb != q.Verb || read.Subject != q.Subject || !slices.Equal(read.Flags, want) {
			t.Fatalf("%s means %q, want %q", got.Progress, read, q)
		}
	}
}

// readBack reads arguments as the command line does, where the first "--" ends the flags.
func readBack(args []string) (q pageCommand) {
	if end := slices.Index(args, "--"); end >= 0 {
		args, q.Subject = args[:end], strings.Join(args[end+1:], " ")
	}
	q.Verb = args[0]
	for i := 1; i < len(args); i++ {
		name, value, isJoined := strings.Cut(strings.TrimLeft(args[i], "-—"), "=")
		switch {
		case strings.TrimLeft(args[i], "-—") == args[i]:
			q.Subject += args[i]
			continue
		case !isJoined && i+1 < len(args):
			i++
			value = args[i]
		}
		q.Flags = append(q.Flags, [2]string{name, value})
	}
	return q
}

func TestChildIgnoresTheUsersTarget(t *testing.T) {
	for _, name := range []string{"AS", "API", "IDENTITY", "CONTEXT"} {
		t.Setenv("PARLEY_"+name, "other")
	}
	e := fakeParley(t, `echo "[$PARLEY_AS$PARLEY_API$PARLEY_IDENTITY$PARLEY_CONTEXT]" >&2; exit 3`)
	if got, err := runOwn(t.Context(), e, nil); err != nil || got != (commandResult{3, "[]\n"}) {
		t.Errorf("got %+v and %v, want the status 3 and none of the variables", got, err)
	}
}
