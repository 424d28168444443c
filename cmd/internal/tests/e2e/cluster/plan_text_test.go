//go:build unix

package cluster

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// TestAClusterSpeaksOnlyOfItsRecord has a capital that is partitioned, too slow, and out of the reader's reach in turn.
func TestAClusterSpeaksOnlyOfItsRecord(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	w := harness.NewWorkplace(t)
	w.Check(os.WriteFile(w.Scenario, []byte(`scenario: s
capitals: [london, kyiv, moscow]
procedures:
  long: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}]}
  brief: {stages: [{members: [moscow], rule: unanimous, window: 1s}]}
plans: {truce: {procedure: long}, pause: {procedure: brief}}
`), 0o600))
	w.Up("talks", w.Scenario)
	m := w.At("talks")
	wantNoNote := func(command string, texts ...string) {
		t.Helper()
		harness.WaitUntil(w.T, "no note follows "+command, func() bool { return !strings.Contains(m.Want(0, command, texts...), "its node") })
	}
	wantNote := func(command, note string) {
		t.Helper()
		harness.WaitUntil(w.T, command+" says "+note, func() bool { return strings.Contains(m.Want(0, command), note) })
		if out := m.Want(0, command+" --json"); strings.Contains(out, "kept-out") {
			t.Errorf("a cluster cannot know that a capital was kept out, but: %s", out)
		}
	}
	m.Want(0, "chair london")
	m.Want(0, "propose truce --as london")
	wantNoNote("plan truce", "Kyiv none silence will count as consent", "Moscow none silence will count as consent")

	m.Want(0, "isolate moscow")
	m.Want(3, "veto truce --as moscow --wait 300ms", "does not wait for this move", "count as consent")
	m.Want(0, "propose pause --as london")
	harness.WaitUntil(w.T, "the vote has lapsed", func() bool { return strings.Contains(m.Want(0, "plan pause"), "LAPSED") })
	wantNote("plan pause", "Moscow none its node is now partitioned")
	m.Want(0, "heal")
	wantNoNote("plan pause", "Moscow none")

	m.Want(0, "slow moscow --by 5s")
	wantNote("plan pause", "Moscow none its node is timing out on a slow link")
	m.Want(0, "heal")
	m.Want(0, "crash moscow")
	wantNote("plan pause", "Moscow none its node is not responding")
}

func TestAFailedRepeatOfAVoteChangesNothing(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "propose truce --as north")
	m.Want(0, "consent truce --as south")
	m.Want(0, "isolate south")
	m.Want(3, "consent truce --as south --wait 300ms")
	m.Want(0, "heal")
	if plan := m.Want(0, "plan truce"); strings.Contains(plan, "not recorded") || strings.Contains(plan, "retry") {
		t.Errorf("a vote that counts is shown as lost: %s", plan)
	}
}

// wantPasted gives sh the command that a pattern's group finds in a text, and checks the arguments that parley gets.
func wantPasted(t *testing.T, text, pattern string, want ...string) {
	t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if found == nil {
		t.Fatalf("found no %s in: %s", pattern, text)
	}
	out, err := exec.Command("sh", "-c", `parley() { printf '%s\n' "$@"; }; `+found[1]).Output()
	if got := strings.Split(strings.TrimSpace(string(out)), "\n"); err != nil || !slices.Equal(got, want) {
		t.Errorf("%s: got %q and the error %v, want %q", found[1], got, err, want)
	}
}

func TestAdviceCanBePasted(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	const folder = `our "new" team's talks`
	w := harness.NewWorkplace(t)
	w.Up(folder, "ash", "birch", "cedar")
	data := w.Path(folder)
	for _, plan := range []string{"Plan B", "Ash's plan", `the "last" offer`, "a plan with a long name of many words"} {
		harness.RunParley(t, 0, "propose", plan, "--set", "buffer=10km", "--as", "ash", "--data", data, "--wait", "5m")
		out, _ := harness.RunParley(t, 0, "plan", plan, "--data", data, "--wait", "5m")
		wantPasted(t, out, `(parley call .*)`, "call", plan, "--as", "ash", "--data", data)
	}

	sheet := w.Path(folder, "the terms.csv")
	w.Check(os.WriteFile(sheet, []byte("party,term\nash,buffer\n"), 0o600))
	_, refusal := harness.RunParley(t, 2, "run", sheet)
	wantPasted(t, refusal, `(parley import .*)`, "import", sheet, "-o", "NAME.yaml")

	w.Down(folder)
	w.Delete(folder, "birch")
	w.Delete(folder, "cedar")
	_, refusal = w.At(folder).Try("say", "hello", "--as", "ash", "--wait", "1s")
	wantPasted(t, refusal, `(parley restore .*?cedar)`, "restore", data, "--data", data, "--without", "birch,cedar")
}
