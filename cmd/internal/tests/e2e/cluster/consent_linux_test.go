package cluster

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

// onTerminal runs a command as a person does. If it asks, the function answer is called for the reply.
func onTerminal(m harness.LocalCluster, command string, answer func() string) (status int, screen string) {
	m.T.Helper()
	p := typeOnTerminal(m, 24, 100, command)
	if p.readUntil(question) {
		p.press(answer() + "\n")
	}
	return p.end(), p.words()
}

const question = "[y/N]"

// TestAScriptIsNeverAsked starts scripts from a terminal. Each says yes to an amended plan, without a version.
func TestAScriptIsNeverAsked(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south")
	m.Want(0, "propose truce --as south --no-consent")
	forms := []string{"%s", "(%s)", "timeout 600 %s", "sh -c '%s'", "true && %s", "for i in 1; do %s; done", "%s </dev/tty & wait $!"}
	yeses := []string{"consent truce", "abstain truce", "amend truce --set zone=wide"}
	random := rand.New(rand.NewPCG(1, 2))
	for i, form := range forms {
		m.Want(0, "amend truce --as south --no-consent --set zone=narrow")
		line := fmt.Sprintf(form, "parley "+yeses[random.IntN(len(yeses))]+" --as north --wait "+harness.Timeout.String())
		script := exec.Command("sh", "-c", line+"; echo status $?")
		script.Env = append(os.Environ(), "PARLEY_DATA="+m.Folder)
		p := startOnTerminal(t, 24, 80, script)
		if p.readUntil(question) || !strings.Contains(p.words(), "RECORDED") || !strings.HasSuffix(p.words(), "status 0") {
			t.Fatalf("script %d, %q, has not run to its end: %s", i, line, p.words())
		}
		m.Try("amend", "truce", "--as", "south", "--no-consent", "--set", "zone=wide") // refused if north has done that
	}
}

func TestASignalEndsTheQuestion(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.UpDetached(t, "north", "south")
	m.Want(0, "propose truce --as south --no-consent")
	m.Want(0, "amend truce --set zone=narrow --as south --no-consent")
	signals := []syscall.Signal{syscall.SIGINT, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // under nohup, the command ignores it, too
		signals = append(signals, syscall.SIGHUP)
	}
	for _, signal := range signals {
		p := typeOnTerminal(m, 24, 80, "consent truce --as north")
		p.mustRead(question)
		p.check(p.cmd.Process.Signal(signal))
		if status := p.end(); status == 0 {
			t.Errorf("after %v, the exit status is 0: %s", signal, p.words())
		}
	}

	// After Ctrl-Z, the command is in the background. There a read of the terminal would stop it again.
	shell := exec.Command("sh", "-mc", "parley consent truce --as north; bg; wait %1; echo status $?")
	shell.Env = append(os.Environ(), "PARLEY_DATA="+m.Folder)
	p := startOnTerminal(t, 24, 80, shell)
	p.mustRead(question)
	p.press("\x1a")
	if p.end(); !strings.HasSuffix(p.words(), "nothing was sent status 1") {
		t.Errorf("in the background, the question has not ended: %s", p.words())
	}
	if record := m.Want(0, "record"); strings.Contains(record, "North consents") {
		t.Errorf("a consent was sent: %s", record)
	}
}

func TestAPersonSeesWhatSheConsentsTo(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south")
	want := func(status int, command string, answer func() string, texts ...string) {
		t.Helper()
		asked := false
		got, screen := onTerminal(m, command, func() string {
			if asked = true; answer == nil {
				return "n"
			}
			return answer()
		})
		if got != status || asked != (answer != nil) {
			t.Fatalf("parley %s: exit status %d, want %d; it has asked: %t. %s", command, got, status, asked, screen)
		}
		for _, text := range texts {
			if !strings.Contains(screen, text) {
				t.Errorf("parley %s has not printed %q, but: %s", command, text, screen)
			}
		}
	}
	reply := func(word string) func() string { return func() string { return word } }
	m.Want(0, "propose truce --as south --no-consent")
	want(0, "consent truce --as north", nil, "consents to v1")
	m.Want(0, "amend truce --set zone=narrow --as south --no-consent")
	for _, yes := range []string{"consent truce", "abstain truce", "lift truce", "amend truce --set zone=wide"} {
		want(1, yes+" --as north", reply(""), "Version 2, by South: zone: narrow.", "--version 2", "nothing was sent")
	}
	want(1, "consent truce --version 1 --as north", nil, "REFUSED")
	want(1, "consent truce --as north", func() string {
		m.Want(0, "amend truce --set zone=wide --as south --no-consent")
		return "y"
	}, "REFUSED", "current version is 3")
	want(0, "consent truce --as north", reply("Yes"), "Version 2, by", "Version 3, by South: zone: wide.", "consents to v3")
	want(0, "object truce --as south", nil, "RECORDED")

	// The versions go on when a plan is proposed again, and that is no amendment.
	m.Try("withdraw", "truce", "--as", "south") // refused if the objection has ended the plan
	m.Want(0, "propose truce --as south --no-consent")
	_, screen := onTerminal(m, "consent truce --as north", reply("n"))
	if !strings.Contains(screen, "proposed again by South, as version 4. Version 4, shown above") || strings.Contains(screen, "was amended") {
		t.Errorf("the question about a plan that was only proposed again: %s", screen)
	}
	m.Want(0, "amend truce --set zone=narrow --as south --no-consent")
	want(1, "consent truce --as north", reply("n"), "as version 4. truce was amended. Version 5, by South: zone: narrow. Version 5, shown above")
}

func TestOneAnswerCountsForAllCapitals(t *testing.T) {
	t.Parallel()
	m := upOfText(t, pactTalks)
	askedOnce := func(command string, meanwhile ...string) string {
		t.Helper()
		p := typeOnTerminal(m, 24, 100, command)
		p.mustRead(question)
		for _, other := range meanwhile {
			m.Want(0, other)
		}
		p.press("y\nn\nn\n") // a second question would get a no
		if p.end(); strings.Count(p.words(), question) != 1 {
			t.Fatalf("parley %s has not asked exactly once: %s", command, p.words())
		}
		return p.words()
	}
	m.Want(0, "propose truce --as north --no-consent")
	m.Want(0, "amend truce --set buffer=none --version 1 --as north --no-consent")
	meanwhile := []string{"withdraw truce --as north", "propose truce --as north --no-consent"}
	screen := askedOnce("consent truce --as south,isle", meanwhile...)
	if strings.Count(screen, "current version is 3") != 2 {
		t.Errorf("not both have voted on the version that was shown: %s", screen)
	}
	harness.WantText(t, askedOnce("consent truce --as all"), "as north, south and isle?", "ADOPTED")
	m.Want(0, "extend truce --for 30d --as north")
	m.Want(0, "extend truce --for 2d --as north")
	askedOnce("extend truce --as south,isle", "extend truce --for 300d --as north")
	m.Want(0, "record", "Isle wants to extend truce by 2 days")
}

// TestAFullDiskIsNamed limits the size of the nodes' files, which needs no right to mount a disk.
func TestAFullDiskIsNamed(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south")
	cluster, err := host.OpenConference(m.Folder)
	if err != nil {
		t.Fatal(err)
	}
	limitFiles := func(bytes uint64) {
		for _, config := range cluster.Configs {
			pid, err := config.PID() // status can lack the process of a node that responds late
			if err != nil || pid == 0 {
				t.Fatalf("the node of %s is not running: %v", config.Capital, err)
			}
			if err := unix.Prlimit(pid, unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: bytes, Max: unix.RLIM_INFINITY}, nil); err != nil {
				t.Skipf("NOT RUN: the size of files cannot be limited: %v", err)
			}
		}
	}
	limitFiles(1)
	if out := m.Eventually(3, "say full --as north", "Disk error on", "file too large"); strings.Contains(out, "--wait") {
		t.Errorf("waiting cannot help, but is advised: %s", out)
	}
	m.Eventually(0, "status", "Disk error on", "file too large")

	limitFiles(unix.RLIM_INFINITY)
	harness.WaitUntil(t, "the errors have ended without a move", func() bool {
		return !slices.ContainsFunc(m.Status().Capitals, func(x host.Machine) bool { return x.StorageError != "" })
	})
	m.Want(0, "say again --as south")
}

func TestAPersonSeesTheLength(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := upOfText(t, pactTalks)
	m.Want(0, "propose truce --as north")
	m.Want(0, "amend truce --set buffer=none --version 1 --as north,isle")
	_, screen := onTerminal(m, "consent truce --as south", func() string { return "y" })
	harness.WantText(t, screen, "Lasts for 77 days.", "ADOPTED")
	m.Want(0, "extend truce --for 30d --as north")
	m.Want(0, "extend truce --for 2d --as north")
	_, screen = onTerminal(m, "extend truce --as south", func() string { return "n" })
	harness.WantText(t, screen, "by 30 days", "--for 2d", "nothing was sent")
	onTerminal(m, "extend truce --as south", func() string {
		m.Want(0, "extend truce --for 300d --as north")
		return "y"
	})
	m.Want(0, "record", "South wants to extend truce by 2 days")
}
