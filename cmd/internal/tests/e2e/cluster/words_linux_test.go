package cluster

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestCommandsDescribeAClusterAlike(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	typeLine := upIn(t, dir, "north south isle")
	m := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "c")}
	answer := typeLine("propose C+ --set D+30=111 --as isle")
	deadline := regexp.MustCompile(`open until (\d{4}-\d\d-\d\d( \d\d:\d\d)?) UTC`).FindStringSubmatch(answer)
	if deadline == nil {
		t.Fatalf("no deadline with a zone: %s", answer)
	}
	for _, command := range []string{"status", "plan C+", "plans"} {
		m.Want(0, command+" --width 200", deadline[1], "UTC")
	}
	m.Want(1, "consent C --as south", "REFUSED")
	typeLine("amend C+ --version 1 --set D-30=999 --as isle")
	row := strings.TrimPrefix(typeLine("say 'We go on' --saying later --as north"), "RECORDED: index ")
	for _, command := range []string{"record", "log"} {
		m.Eventually(0, command+" --width 200", row, "“We go on later”", "D-30: not set → 999", "All times are in UTC.")
	}
}

func TestAdviceFollowsFromTheCause(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "ash", "birch", "cedar")
	wantAdvice := func(status int, command, advice string) {
		t.Helper()
		if out := m.Eventually(status, command, advice); strings.Contains(out, "parley restart") {
			t.Errorf("parley %s advises a restart: %s", command, out)
		}
	}
	admit := "admit new-delhi --as ash --role mediator --new-folder " + filepath.Join(m.Folder, "new-delhi")
	m.Want(0, admit)
	wantAdvice(3, "say hello --as new-delhi", "new-delhi is not a member")
	m.Want(0, "admit new-delhi --as birch,cedar", "New Delhi is admitted")
	m.Want(0, "expel new-delhi --as everyone", "New Delhi is expelled")
	harness.AwaitApplied(t, m.Folder)
	m.Want(0, admit, "old certificate valid again", "parley rotate certificate")
	m.Want(0, "rotate certificate --as cedar --valid 2s", "refuses the old certificate")
	wantAdvice(0, "log", "The certificate for cedar has expired")
	wantAdvice(0, "status", "parley rotate certificate --as cedar")
}

func TestABareUpResumesTheOnlyCluster(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir, wait := t.TempDir(), " --wait "+harness.Timeout.String()
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down").Run() })
	want := typistIn(t, dir)
	want(0, "up north south -d")
	want(0, "say before --as north"+wait)
	want(0, "down")
	want(0, "up -d")
	want(0, "record"+wait, "“before”")
}

func TestThePromptSaysWhatItIgnores(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	out := playPiped(t, folderWithTalks(t, namedTalks), 0, "t.yaml", "say --as dc 'We can't agree' # yet")
	harness.WantText(t, out, "“We can't agree”", `ignoring the comment "# yet"`)
}
