//go:build linux

package manual

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// createMachines simulates three machines: it creates three network namespaces, and returns their
// names. A bridge in a fourth namespace connects the machines. If this computer cannot do that, the
// test is skipped. With PARLEY_NETNS=must, the test fails instead.
func createMachines(t *testing.T) []string {
	t.Helper()
	var names []string
	for _, name := range []string{"wire", "1", "2", "3"} {
		names = append(names, fmt.Sprintf("parley-%d-%s", os.Getpid(), name))
	}
	ip := func(args string) {
		t.Helper()
		if out, err := exec.Command("ip", strings.Fields(args)...).CombinedOutput(); err != nil {
			why := fmt.Sprintf("NOT RUN: a conference on three nodes: ip %s: %v: %s", args, err, out)
			if os.Getenv("PARLEY_NETNS") == "must" {
				t.Fatal(why)
			}
			t.Skip(why)
		}
	}
	for _, name := range names {
		ip("netns add " + name)
		t.Cleanup(func() { _ = exec.Command("ip", "netns", "del", name).Run() })
		ip("-n " + name + " link set lo up")
	}
	ip("-n " + names[0] + " link add bridge type bridge")
	ip("-n " + names[0] + " link set bridge up")
	for i, name := range names[1:] {
		ip(fmt.Sprintf("-n %s link add eth0 type veth peer name port%d netns %s", name, i, names[0]))
		ip(fmt.Sprintf("-n %s link set port%d master bridge", names[0], i))
		ip(fmt.Sprintf("-n %s link set port%d up", names[0], i))
		ip(fmt.Sprintf("-n %s addr add 192.0.2.%d/24 dev eth0", name, i+1))
		ip(fmt.Sprintf("-n %s link set eth0 up", name))
	}
	return names[1:]
}

// remoteCommands replaces scp and ssh. Each simulated machine has a folder: $MACHINES/ADDRESS. The
// function scp copies files to this folder. The function ssh runs a command in this folder, and in
// the network namespace $NAMESPACE.
const remoteCommands = `
scp() { cp -rp "$2" "$MACHINES/${3%:}/"; }
ssh() { cd "$MACHINES/$1" && shift && exec ip netns exec "$NAMESPACE" "$@"; }
`

// TestThreeMachines follows the steps of docs/engineers/install.md for three machines. Then it checks that two
// machines can record moves while the third has no network.
func TestThreeMachines(t *testing.T) {
	if testing.Short() && !harness.RaceEnabled {
		t.Skip("NOT RUN with -short: a cluster on three machines")
	}
	machines := createMachines(t)
	page, home, start := pageSteps(t, "docs/engineers/install.md"), t.TempDir(), ""
	t.Chdir(home)
	for _, s := range page {
		switch {
		case s.file == "three.yaml", s.file == "hosts":
			if err := os.WriteFile(s.file, []byte(s.text), 0o600); err != nil {
				t.Fatal(err)
			}
		case strings.HasPrefix(s.run, "parley init") && strings.Contains(s.run, "--hosts hosts "):
			harness.RunParley(t, 0, strings.Fields(s.run)[1:]...)
		case strings.HasPrefix(s.text, "scp -rp three/kyiv 192.0.2.1:\nssh "):
			start = s.text
		}
	}
	capitals := []string{"kyiv", "moscow", "london"}
	address := func(i int) string { return fmt.Sprintf("192.0.2.%d", i+1) }
	var nodes []*harness.Process
	for i, capital := range capitals {
		if err := os.MkdirAll(address(i), 0o700); err != nil {
			t.Fatal(err)
		}
		commands := strings.NewReplacer("kyiv", capital, address(0), address(i)).Replace(start)
		cmd := exec.Command("bash", "-e", "-c", remoteCommands+commands)
		cmd.Env = append(os.Environ(), "MACHINES="+home, "NAMESPACE="+machines[i])
		nodes = append(nodes, harness.StartCommand(t, cmd))
	}
	// startOn starts parley in the network namespace of a machine.
	startOn := func(i int, args ...string) *harness.Process {
		t.Helper()
		return harness.StartCommand(t, exec.Command("ip", append([]string{"netns", "exec", machines[i], "parley"}, args...)...))
	}
	folder := func(i int) string { return filepath.Join(address(i), capitals[i]) }
	for i, n := range nodes {
		n.WaitFor(fmt.Sprintf("%s: listening on https://192.0.2.%d:7401, Raft on 192.0.2.%d:7400", capitals[i], i+1, i+1))
	}
	for i, capital := range capitals {
		startOn(i, "say", "from "+capital, "--as", capital, "--data", folder(i)).WaitForExit(0)
	}
	setLink := func(i int, state string) {
		t.Helper()
		if out, err := exec.Command("ip", "-n", machines[i], "link", "set", "eth0", state).CombinedOutput(); err != nil {
			t.Fatalf("set the network of %s to %s: %v: %s", capitals[i], state, err, out)
		}
	}
	setLink(0, "down") // kyiv, which may be the leader, loses its network
	startOn(1, "say", "without kyiv", "--as", "moscow", "--data", folder(1)).WaitForExit(0)
	setLink(0, "up")
	startOn(0, "say", "kyiv is back", "--as", "kyiv", "--data", folder(0)).WaitForExit(0)
	for i, capital := range capitals {
		record := startOn(i, "record", "--at", capital, "--data", folder(i))
		record.WaitForExit(0)
		all := strings.Join(record.Output, "\n")
		for _, text := range []string{"from kyiv", "from moscow", "from london", "without kyiv", "kyiv is back"} {
			if strings.Count(all, text) != 1 {
				t.Errorf("the record of %s must have %q exactly once:\n%s", capital, text, all)
			}
		}
	}
	for _, n := range nodes {
		n.Interrupt()
		n.WaitForExit(0)
	}
}
