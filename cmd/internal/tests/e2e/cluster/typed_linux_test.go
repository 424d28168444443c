package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/play"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

const namedTalks = `capitals: [New Delhi, "Korea, South", {dc: {name: Washington}}]
procedure: {rule: unanimous, window: 5d}
plans:
  Minsk II: {terms: {buffer: 20 km, "food, fuel": free}, lasts: 60d}
`

const agreedScript = "script: [{at: day 1, propose: Minsk II, by: dc}, {at: day 2, consent: Minsk II, by: everyone}]\n"

func folderWithTalks(t *testing.T, text string) string {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "t.yaml"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

// upIn starts a cluster, and returns a function that types a line into it.
func upIn(t *testing.T, dir, arguments string) func(line string) string {
	m := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "c")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", m.Folder).Run() })
	typistIn(t, dir)(0, "up -d --no-page --data c "+arguments)
	return func(line string) string {
		t.Helper()
		args, _, _ := play.Split(line)
		status, out := m.Try(args...)
		if status != 0 {
			t.Fatalf("%s: exit status %d: %s", line, status, out)
		}
		return out
	}
}

func TestUpAndPlayTakeTheSameLines(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	lines := []string{
		"propose 'Minsk II' --as 'Korea, South,Washington'", "object Minsk II --citing 'food, fuel' --as 'New Delhi'",
		"crash 'New Delhi'", "restart 'New Delhi'", "partition 'New Delhi,Washington' 'Korea, South'", "heal",
		"consent 'minsk ii' --version 1 --as 'New Delhi'", "say done --as everyone",
	}
	for _, format := range []string{"", "format: 2\n"} {
		dir := folderWithTalks(t, format+namedTalks)
		typeLine := upIn(t, dir, "t.yaml")
		for _, out := range []string{strings.Join(console.NamesOf(lines, typeLine), ""), playPiped(t, dir, 0, "t.yaml", lines...)} {
			harness.WantText(t, out, "Washington consents", "New Delhi objects", "ADOPTED", "Korea, South says")
		}
	}
}

func TestNamesOfUpAndVerify(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	typeLine := upIn(t, dir, "north, south")
	harness.WantText(t, typeLine("propose Мир --set a=b --as everyone"), "North proposes")
	typeLine("backup -o " + filepath.Join(dir, "b"))
	typistIn(t, dir)(0, "verify b", "Agreed: “Мир”")
}

func TestFlagsTakeTheNamesAndTimesOfFiles(t *testing.T) {
	t.Parallel()
	want := typistIn(t, folderWithTalks(t, strings.Replace(namedTalks, "Washington", "Washington, policy: consent", 1)+agreedScript))
	want(0, "sweep t.yaml --verbose --direct --runs 2 --vary Washington.replies_in=1h,2h --vary Minsk_II.window=3d,4d", "Varied: Washington.replies_in")
	want(0, "view t.yaml --no-open --html t.html --at day2")
}

func TestAPlayReachesTheExpiry(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	const expectation = "expect: [{plan: Minsk II, at: day 100, agreement: expired}]\n"
	for more, lines := range map[string][]string{
		"":                          {"skip 70d"},
		"format: 2\n":               {"pledge troops --value 500 --as dc", "skip 2d", "skip"},
		"format: 2\n" + expectation: {"amend minsk-ii --set buffer=none --as dc"},
	} {
		dir := folderWithTalks(t, namedTalks+agreedScript+more)
		kept := playPiped(t, dir, 0, "t.yaml --keep k.yaml", lines...)
		verdict := typistIn(t, dir)(0, "run k.yaml --quiet", "expired")
		harness.WantText(t, kept, sameReplay, verdict)
		harness.WantText(t, playPiped(t, dir, 0, "t.yaml", lines...), sameReplay, verdict)
		if strings.Contains(kept, "Restarting the nodes") {
			t.Errorf("the nodes were restarted:\n%s", kept)
		}
	}
	dir := folderWithTalks(t, namedTalks+agreedScript+"horizon: 9d")
	harness.WantText(t, playPiped(t, dir, 2, "t.yaml", "skip 70d", "amend minsk-ii --lasts 9d"),
		"is beyond the scenario's horizon", "propose a new plan with --set and --lasts")
}

func TestThePromptRecordsWhatItShows(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	p, m := playOnTerminal(t)
	p.press("say dropped")
	p.mustRead("dropped")
	p.press("\x03")
	p.mustRead(`type "quit"`)
	p.press("sa\t --as ky\t 我们同意停火\x7f\x7f\x7f\x7fX\r")
	p.mustRead("“我们X”")
	long := strings.Repeat("word ", 1000) + "FINIS"
	go p.press("say --as london " + long + "\rhelp\r")
	p.mustRead("run the rest")
	m.Want(0, "record --json", long)
	p.press("quit\r")
	p.end()
}

func TestASecondTerminalFollowsAPlay(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	p, m := playOnTerminal(t)
	second := startOnTerminal(t, 24, 80, harness.ParleyCommand(t, t.TempDir(), "record", "--follow", "--data", m.Folder))
	second.mustRead("London")
	p.press("propose corridor --set width=2 --as kyiv\rsay afterwards --as kyiv\r")
	second.mustRead("following") // one word, since the length of the path decides where the line wraps
	second.mustRead("afterwards")
	p.press("quit\r")
	p.end()
	second.mustRead("exiting")
}
