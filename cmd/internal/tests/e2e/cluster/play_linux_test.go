package cluster

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/commands/scenariocmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

const sameReplay = "Replay the simulator gives the same record"

// namedParley is like ParleyCommand. But a play starts its nodes by its own path, so that must end in parley.
func namedParley(t testing.TB, dir string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), "parley", args...)
	cmd.Dir = dir
	return cmd
}

// playPiped returns the output of parley play for some lines.
func playPiped(t *testing.T, dir string, status int, arguments string, lines ...string) string {
	t.Helper()
	cmd := namedParley(t, dir, strings.Fields("play "+arguments)...)
	cmd.Stdin = strings.NewReader(strings.Join(lines, "\r\n"))
	out, _ := cmd.CombinedOutput()
	if got := cmd.ProcessState.ExitCode(); got != status {
		t.Fatalf("play %s: exit status %d, want %d:\n%s", arguments, got, status, out)
	}
	return string(out)
}

func TestAnUntouchedPlayMatchesItsReplay(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	typistIn(t, dir)(0, "new talks.yaml")
	for _, file := range []string{"one-month-truce", "aceh-2005", "talks.yaml"} {
		harness.WantText(t, playPiped(t, dir, 0, file), sameReplay+" "+typistIn(t, dir)(0, "run --quiet "+file))
	}
}

func TestThePromptDropsNoFlagSilently(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	typistIn(t, dir)(0, "new talks.yaml")
	out := playPiped(t, dir, 0, "talks.yaml", "propose aid --set a=1,b=2 --as south --wait 1s", "quit")
	harness.WantText(t, out, `the single term "a"`, "--wait has no effect", "South proposes aid")
	harness.WantText(t, playPiped(t, dir, 2, "talks.yaml", "say hello --as north --as south"), "--as north,south")
}

func TestADisturbedPlayIsKept(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	dir := t.TempDir()
	out := playPiped(t, dir, 0, "lost-veto --keep kept.yaml", "skip 1d", "parley veto truce --as kyiv", "crash london", "restart", "end")
	harness.WantText(t, out, "day 2> parley veto truce --as kyiv", "Kyiv VETOES v1", sameReplay, "played lost-veto: truce rejected")
	typistIn(t, dir)(0, "run kept.yaml", "London's node crashes", "played lost-veto: truce rejected")
	harness.WantText(t, playPiped(t, dir, 2, "lost-veto --keep kept.yaml"), "already exists")

	out = playPiped(t, dir, 0, "lost-veto", "crash leader", "restart")
	harness.WantText(t, out, "crash: london", "in force, because a partition kept Moscow's veto from counting")

	out = playPiped(t, dir, 2, "lost-veto --seed 3", "help help", "say We don't, #1 --as kyiv", "veto truse --as kyiv")
	harness.WantText(t, out, `did you mean "truce"?`, "--seed 3")
	_, command, _ := strings.Cut(out, "Again ")
	shell := exec.Command("sh", "-c", command)
	shell.Env = append(os.Environ(), "PATH="+harness.ScriptPath(t, os.Getenv("PATH")))
	again, _ := shell.CombinedOutput()
	harness.WantText(t, string(again), "Kyiv says: “We don't, #1”")
}

func TestAPlayTakesNewOffers(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	file := "format: 2\ncapitals: [north, south]\nprocedure: {rule: unanimous, window: 5d}\n"
	if err := os.WriteFile(filepath.Join(dir, "dam.yaml"), []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	out := playPiped(t, dir, 0, "dam.yaml", "propose deal --set 'flow=5,000 l' --lasts 9d --as north",
		`amend deal --set "Art. 5=Phase 1: [a, b] #4" --as south`, "consent deal --version 2 --as north", "plan deal")
	harness.WantText(t, out, "Restarting the nodes", "IN FORCE until day 10", sameReplay)
	typistIn(t, dir)(0, "run dam-played-1.yaml", "flow: 5,000 l", "Art. 5: Phase 1: [a, b] #4", "deal v2 is ADOPTED")
}

func TestAPlayReplacesAnAgreement(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	file := "format: 2\ncapitals: [north, south]\nprocedure: {rule: unanimous, window: 5d}\n"
	if err := os.WriteFile(filepath.Join(dir, "dam.yaml"), []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	out := playPiped(t, dir, 0, "dam.yaml", "propose truce --set flow=low --as north,south",
		"propose peace --replaces truce --set flow=high --as north,south", "terms")
	harness.WantText(t, out, "REPLACED by peace", "Terms in force", sameReplay)
	typistIn(t, dir)(0, "run dam-played-1.yaml", "REPLACED by peace")
}

// playOnTerminal returns a play at its first prompt, and its cluster.
func playOnTerminal(t *testing.T) (*pseudoTerminal, harness.LocalCluster) {
	cmd := namedParley(t, t.TempDir(), "play", "lost-veto")
	cmd.Env = append(cmd.Environ(), "TERM=xterm")
	p := startOnTerminal(t, 24, 80, cmd)
	p.mustRead("day 1> ")
	return p, harness.LocalCluster{T: t, Folder: regexp.MustCompile(`--data (\S+)`).FindStringSubmatch(p.output)[1]}
}

func TestAPlayOnATerminalIsWatched(t *testing.T) {
	t.Parallel()
	p, m := playOnTerminal(t)
	p.press("kip 1d\x01s\r") // Ctrl-A goes to the start of the line
	p.mustRead("day 2> ")
	p.press("\x1b[A\r") // the line before
	p.mustRead("day 3> ")
	p.press("vetoe\rskip 5d\r")
	p.mustRead("day 8> ")
	harness.WantText(t, p.output, `did you mean "veto"?`)
	if bands := bandsOfPlay(t, m.Folder); bands != "[{2 [behind: v1 still open behind: still open behind]}]" {
		t.Errorf("only Moscow's node was ever behind, but the page has %s", bands)
	}
	p.press("isolate moscow\r")
	p.mustRead("is isolated")
	m.Want(0, "log", "day 2")
	m.Want(0, "status", `type "heal" at the "parley play" prompt`)
	for _, command := range []string{"say hello --as kyiv", "heal", "crash kyiv", "skip 1d", "down", "up lost-veto --fresh"} {
		typistIn(t, t.TempDir())(2, command+" --data "+m.Folder, "at its prompt")
	}
	p.press("end\r")
	if status := p.end(); status != 0 {
		t.Errorf("exit status %d: %s", status, p.output)
	}
	harness.WantText(t, p.output, sameReplay, "{at: 7d1s, isolate: moscow}")
}

// bandsOfPlay returns the lanes and the words of the bands on the live page.
func bandsOfPlay(t *testing.T, folder string) string {
	find := func(path, pattern string) string {
		answer, err := (&http.Client{Timeout: harness.Timeout}).Get(connect.MarkOfPlay(folder).Page + path)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = answer.Body.Close() }()
		for lines, wanted := bufio.NewReader(answer.Body), regexp.MustCompile(pattern); err == nil; {
			var line string
			line, err = lines.ReadString('\n')
			if found := wanted.FindStringSubmatch(line); found != nil {
				return found[1]
			}
		}
		t.Fatalf("the page lacks %s: %v", pattern, err)
		return ""
	}
	type band struct {
		Lane  int
		Words []string
	}
	var parts []struct{ Course struct{ Bands []band } }
	if err := json.Unmarshal([]byte(find(find("", `(events\?film=\d+)`), `^data: (.*)`)), &parts); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(parts[len(parts)-1].Course.Bands)
}

func TestAPlayLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for name, end := range map[string]func(p *pseudoTerminal, node int){
		"a signal":    func(p *pseudoTerminal, _ int) { _ = p.cmd.Process.Signal(syscall.SIGINT) },
		"a hang-up":   func(p *pseudoTerminal, _ int) { _ = p.cmd.Process.Signal(syscall.SIGHUP) },
		"a dead node": func(_ *pseudoTerminal, node int) { _ = syscall.Kill(node, syscall.SIGKILL) },
	} {
		if name == "a hang-up" && signal.Ignored(syscall.SIGHUP) {
			t.Log("NOT RUN: a hang-up, which parley play ignores under nohup")
			continue
		}
		p, m := playOnTerminal(t)
		configs, err := host.Configs(m.Folder)
		p.check(err)
		nodes := []int{connect.PIDOf(configs, "kyiv"), connect.PIDOf(configs, "london"), connect.PIDOf(configs, "moscow")}
		if slices.Contains(nodes, 0) {
			t.Fatalf("not all nodes run: %v", nodes)
		}
		end(p, nodes[0])
		status := p.end()
		runs := func(pid int) bool { return syscall.Kill(pid, 0) == nil }
		if status != 3 || scenariocmd.IsFolder(m.Folder) || slices.ContainsFunc(nodes, runs) {
			t.Errorf("%s gives the exit status %d, or leaves %s or one of %v: %s", name, status, m.Folder, nodes, p.output)
		}
	}
}

// BenchmarkPlay plays a scenario untouched, and runs it on a cluster, in turn.
func BenchmarkPlay(b *testing.B) {
	var took [2]time.Duration
	for b.Loop() {
		for i, command := range []string{"play aceh-2005", "run aceh-2005 --on cluster"} {
			began := time.Now()
			if out, err := namedParley(b, ".", strings.Fields(command)...).CombinedOutput(); err != nil {
				b.Fatalf("%v: %s", err, out)
			}
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[0])/float64(took[1]), "play/run")
}
