//go:build unix

package cluster

import (
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// hostilePlans are names that break a command if it is wrapped, badly quoted, or read as flags.
var hostilePlans = []string{
	"-truce", strings.Repeat("a", 52) + `'$(touch marker)'b`, "one-month-truce", "Plan B", `say "no"; touch marker`,
	"the exchange of prisoners at six o'clock on the northern bridge", "`touch marker`", "--as", "a,b *",
}

// pasteShell is a user's directory and environment, with a cluster of north, south and isle.
type pasteShell struct {
	t      *testing.T
	dir    string
	folder string   // of the cluster
	env    []string // beyond that of the test
	choice []string // the flags with which the user chooses the cluster
}

// newPasteShell starts a cluster. The user chooses it by "data", "context", "environment" or "default".
func newPasteShell(t *testing.T, chosenBy string, upFlags ...string) *pasteShell {
	p := &pasteShell{t: t, dir: t.TempDir(), folder: "-my 'talks' $(touch marker)"}
	p.env = []string{"XDG_CONFIG_HOME=" + p.dir, "HOME=" + p.dir}
	up := append([]string{"up", "north", "south", "isle", "--detach"}, upFlags...)
	if chosenBy == "default" {
		p.folder = filepath.Join(console.DataHome, "north-south-isle")
	} else {
		up = append(up, "--data", p.folder)
	}
	t.Cleanup(func() { p.sh(`parley down --data "$1"`, p.folder) })
	status, output := p.sh(`parley "$@"`, up...)
	if status != 0 {
		t.Fatalf("parley up: exit status %d: %s", status, output)
	}
	p.paste(output, false)
	switch chosenBy {
	case "data":
		p.choice = []string{"--data", p.folder}
	case "context":
		p.sh(`parley context set 'my context' --as south --data "$1" && parley context set other --as isle --data . &&
			parley context use other`, p.folder)
		p.choice = []string{"--context", "my context"}
	case "environment":
		p.env = append(p.env, "PARLEY_DATA="+p.folder)
	}
	return p
}

func (p *pasteShell) sh(script string, arguments ...string) (status int, output string) {
	cmd := exec.Command("sh", append([]string{"-c", script, "sh"}, arguments...)...)
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), p.env...)
	out, _ := cmd.CombinedOutput()
	if _, err := os.Stat(filepath.Join(p.dir, "marker")); err == nil {
		p.t.Errorf("a name was run as shell code: %s", script)
	}
	return cmd.ProcessState.ExitCode(), string(out)
}

// impatient keeps a command from waiting for a quorum that a fault has taken away.
const impatient = `parley() {
	case "$*" in *--wait*) ;; *) verb=$1; shift; set -- "$verb" --wait 2s "$@" ;; esac
	command parley "$@"
}
`

// enter types a command for the cluster, and returns its output.
func (p *pasteShell) enter(verb string, arguments ...string) string {
	line := slices.Concat([]string{verb}, p.choice, arguments)
	_, output := p.sh(impatient+`parley "$@"`, line...)
	p.t.Logf("$ parley %q\n%s", line, output)
	return output
}

var (
	placeholder = regexp.MustCompile(`\b(FILE|CAPITAL|NEW-DIR|ID)\b`)
	notAllowed  = regexp.MustCompile(`may\s+not\s+end|has\s+left|been\s+expelled`)
	notRun      = []string{"up", "down", "view", "node", "restore", "play", "help", "context"} // they wait, or stop the cluster
)

// paste checks the arguments of each command in an output, and runs it if runs is true. It returns their verbs.
func (p *pasteShell) paste(output string, runs bool) (verbs []string) {
	p.t.Helper()
	printed := harness.PrintedCommands(output)
	for i, command := range printed {
		if strings.Contains(command, "\n") || slices.Contains(printed[:i], command) {
			p.t.Errorf("this command is split, or advised twice: %s", command)
			continue
		}
		verb := p.checkArguments(command)
		verbs = append(verbs, verb)
		if !runs || slices.Contains(notRun, verb) || placeholder.MatchString(command) {
			continue
		}
		status, answer := p.sh(impatient + command)
		p.t.Logf("pasted: %s\n%s", command, answer)
		if status == 2 || verb == "call" && notAllowed.MatchString(answer) {
			p.t.Errorf("%s: exit status %d: %s", command, status, answer)
		}
	}
	return verbs
}

// checkArguments checks what the shell and parley read in a command, and returns its verb.
func (p *pasteShell) checkArguments(command string) string {
	p.t.Helper()
	status, output := p.sh(`parley() { printf '%s\0' "$@"; }` + "\n" + command)
	words := strings.Split(strings.TrimSuffix(output, "\x00"), "\x00")
	ordered, err := cmdline.OrderArgs(commands.App(&console.Env{}), words)
	if status != 0 || err != nil {
		p.t.Fatalf("%s cannot be read: %v %q", command, err, output)
	}
	verb := words[0]
	isOnPlan := slices.Contains([]string{"plan", "call", "consent", "veto", "object", "amend"}, verb)
	if isOnPlan && !slices.Contains(hostilePlans, ordered[len(ordered)-1]) {
		p.t.Errorf("%s names no plan", command)
	}
	has := func(flag, value string) bool {
		return strings.Contains("\x00"+strings.ReplaceAll(output, flag+"=", flag+"\x00"), "\x00"+flag+"\x00"+value+"\x00")
	}
	switch {
	case slices.Contains([]string{"help", "node", "context", "restore"}, verb):
	case p.choice == nil:
	case verb == "up" || verb == "down": // they have no other flag for it
		if !strings.Contains(command, "--data") {
			p.t.Errorf("%s lacks --data", command)
		}
	case !has(p.choice[0], p.choice[1]):
		p.t.Errorf("%s lacks %q", command, p.choice)
	}
	return verb
}

// randomCommand returns what a person might type next.
func randomCommand(r *rand.Rand, plans []string) []string {
	capitals := []string{"north", "south", "isle"}
	r.Shuffle(3, func(i, j int) { capitals[i], capitals[j] = capitals[j], capitals[i] })
	who, other := capitals[0], capitals[1]
	makers := []string{who, who, who + "," + other}[r.IntN(3)]
	plan, width := plans[r.IntN(len(plans))], fmt.Sprint(40+r.IntN(70))
	move := func(verb string, flags ...string) []string {
		return slices.Concat([]string{verb, "--as", makers}, flags, []string{"--", plan})
	}
	propose := move("propose", "--set", "buffer=20 km")
	all := [][]string{
		propose, propose, propose, move("consent"), move("consent"), move("object", "--saying=--"), move("veto"), move("withdraw"),
		move("amend", "--set", "buffer=10 km"), {"leave", "--as", who}, {"return", "--as", who},
		{"admit", "New Town", "--as", "all"}, {"admit", "rome", "--change-voters=false", "--as", makers}, {"expel", other, "--as", who},
		{"crash", who}, {"isolate", who}, {"cut", who, other}, {"slow", who, "--by", "20ms"}, {"restart"}, {"heal"}, {"chair", who},
		{"status", "--width", width}, {"status", "--verbose", "--width", width}, {"plans", "--width", width},
		{"plan", "--width", width, "--", plan}, {"plan", "--width", width, "--", plan}, {"plan", "unheard-of"}, {"plan"},
		{"terms"}, {"log", "--last", "1", "--width", width}, {"leader"},
	}
	return all[r.IntN(len(all))]
}

func TestPrintedCommandsCanBePasted(t *testing.T) {
	t.Parallel()
	for _, seed := range depth.Seeds(uint64(8)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			rule := [][]string{nil, {"--rule", "majority", "--veto", "south"}}[r.IntN(2)]
			p := newPasteShell(t, []string{"data", "context", "environment", "default"}[seed%4], rule...)
			plans := []string{hostilePlans[seed%9], hostilePlans[(seed+1)%9], hostilePlans[r.IntN(len(hostilePlans))]}
			for _, plan := range plans[:2] {
				p.enter("propose", "--as", "north", "--set", "buffer=20 km", "--wait", harness.Timeout.String(), "--", plan)
			}
			verbs := p.paste(p.enter("plans", "--width", "60", "--wait", harness.Timeout.String()), true)
			if !slices.Equal(verbs, []string{"call", "call"}) {
				t.Errorf("two open plans led to the commands %q", verbs)
			}
			for range depth.Cases(60) {
				typed := randomCommand(r, plans)
				p.paste(p.enter(typed[0], typed[1:]...), r.IntN(3) > 0) // advice that is always followed would end each fault at once
			}
		})
	}
}

func TestAdviceFitsTheState(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	p := newPasteShell(t, "data")
	patient := "--wait=" + harness.Timeout.String()
	want := func(output string, verbs ...string) {
		t.Helper()
		if got := p.paste(output, false); !slices.Equal(got, verbs) {
			t.Errorf("got the commands %q, want %q", got, verbs)
		}
	}
	wantText := func(output, text string) {
		t.Helper()
		if !strings.Contains(strings.Join(strings.Fields(output), " "), text) {
			t.Errorf("%q is missing from: %s", text, output)
		}
	}
	wantText(p.enter("plans", "--node", "isle"), "did you mean --at?")
	wantText(p.enter("consent", "truce", "--node", "isle"), "did you mean --as?")

	p.enter("propose", "Plan B", "--set", "buffer=20 km", "--as", "north", patient)
	p.enter("leave", "--as", "north", patient)
	wantText(p.enter("plan", "Plan B", "--as", "north", patient), "call 'Plan B' --as south")
	p.enter("return", "--as", "north", patient)

	config, err := host.LoadConfig(filepath.Join(p.dir, p.folder, "isle", host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	choice := p.choice
	p.choice = []string{"--api", config.API.Address(), "--identity", config.IdentityFolder()}
	output := p.enter("plan", "Plan B", patient)
	wantText(output, "call 'Plan B' --as isle")
	p.paste(output, true)
	p.choice = choice

	p.enter("slow", "north", "--by", "1ms", patient)
	want(p.enter("isolate", "isle", patient), "heal")
	want(p.enter("status", patient), "heal")
	_, output = p.sh(`parley status --data "./$1/north"`, p.folder) // heal needs the whole cluster's directory
	p.choice = nil
	p.paste(output, true)
	p.choice = choice
	want(p.enter("status", patient))

	p.enter("admit", "rome", "--as", "all", patient)
	p.enter("crash", "rome", patient)
	if err := os.RemoveAll(filepath.Join(p.dir, p.folder, "rome")); err != nil {
		t.Fatal(err)
	}
	wantText(p.enter("status", patient), "rome. Copy them back")
	wantText(p.enter("restart", patient), "rome. Copy them back")
	wantText(p.enter("say", "hello", "--as", "rome"), "is missing rome's data directory")
	_, output = p.sh(`parley down --data "$1" && parley up --detach --data "$1"`, p.folder)
	wantText(output, "rome's node is down: its directory is missing")
	wantText(p.enter("status", patient), "rome. Copy them back")

	p.enter("crash", "north", "south", patient)
	want(p.enter("say", "hello", "--as", "north,south,isle"), "restart")
}

func TestAnExpelledCapitalIsNotToldToKillNodes(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "expel south --as north,isle")
	m.Want(0, "crash south")
	if _, output := m.Try("admit", "rome", "--as", "south", "--wait", "5s"); strings.Contains(output, "kill") {
		t.Errorf("healthy nodes are called frozen: %s", output)
	}
}

func TestRecordedAdmissionIsNotRetried(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	p := newPasteShell(t, "data")
	held, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = held.Close() }()
	free, err := host.FreePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	output := p.enter("admit", "rome", "--raft", held.Addr().String(), "--interface", free[0],
		"--as", "all", "--wait", harness.Timeout.String())
	if strings.Contains(output, "to retry") || !slices.Contains(p.paste(output, false), "restart") {
		t.Errorf("want only the advice to start the node: %s", output)
	}
}
