//go:build unix

package commands

import (
	"context"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

func TestSwallowedArgumentIsRefused(t *testing.T) {
	newUser(t)
	writeInputs(t)
	for _, name := range []string{"b.json", "first.jsonl", "ida.ZIP", "jon.zip"} {
		write(t, name, "work")
	}
	wantRefusal(t, "a.yaml", "view --no-open --html a.yaml b.yaml")
	wantRefusal(t, "b.json", "run --junit b.json a.json")
	wantRefusal(t, "first.jsonl", "sweep merge --html first.jsonl runs.jsonl")
	wantRefusal(t, "ida.ZIP", "lesson report --csv ida.ZIP jon.zip")
}

func TestPageKeepsACopyOfABriefing(t *testing.T) {
	newUser(t)
	parley(t, 0, "export a.yaml -o a.html")
	briefing := read(t, "a.html")
	parley(t, 0, "analyze a.yaml --html a.html")
	wantCopy(t, briefing)
}

func TestInterruptKeepsTheEarlierPage(t *testing.T) {
	newUser(t)
	const line = "sweep a.yaml --runs 2 --html a.html"
	parley(t, 0, line)
	page := read(t, "a.html")
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	if status := Run(ctx, strings.Fields("parley "+line), nil, io.Discard, io.Discard); status != 3 {
		t.Errorf("exit status %d, want 3", status)
	}
	wantText(t, "a.html", page)
}

func TestNoStaleJUnitReport(t *testing.T) {
	newUser(t)
	for _, line := range []string{"run absent.yaml", "run --absent", "lesson report class --exercise P99"} {
		parley(t, 0, "run a.yaml --direct --junit r.xml")
		green := read(t, "r.xml")
		parley(t, 2, line+" --junit r.xml")
		if read(t, "r.xml") == green {
			t.Errorf("%s leaves the earlier report", line)
		}
	}
}

func TestOutputThroughLinks(t *testing.T) {
	newUser(t)
	check(t, os.Symlink("real", "link")) // its target does not exist yet
	parley(t, 0, "run a.yaml --direct --junit link")
	check(t, os.Link("real", "twin"))
	parley(t, 0, "schema -o link")
	wantText(t, "twin", parley(t, 0, "schema"))
	parley(t, 0, "schema -o "+os.DevNull)
}

func TestOutputToNamedPipe(t *testing.T) {
	newUser(t)
	writeInputs(t)
	check(t, syscall.Mkfifo("pipe", 0o600))
	for _, flag := range []string{"--junit", "--trace", "--keep"} {
		received := make(chan []byte, 1)
		go func() {
			content, _ := os.ReadFile("pipe")
			received <- content
		}()
		parley(t, 0, "run bot.yaml --allow-programs "+flag+" pipe")
		if len(<-received) == 0 {
			t.Errorf("%s: the reader got nothing", flag)
		}
	}
}

func TestImportIntoItsOwnScenario(t *testing.T) {
	newUser(t)
	writeInputs(t)
	parley(t, 0, "import talks.csv -o talks.yaml")
	before := strings.ReplaceAll(read(t, "talks.yaml")+"# mine\n", "\n", "\r\n")
	write(t, "talks.yaml", before)
	write(t, "talks.csv", read(t, "talks.csv")+"Prisoners,all,some\n")
	wantRefusal(t, "a.yaml", "import talks.csv --into talks.yaml -o a.yaml")
	parley(t, 0, "import talks.csv --into talks.yaml -o ./talks.yaml")
	wantCopy(t, before)
	if after := read(t, "talks.yaml"); !strings.Contains(after, "Prisoners") || !strings.Contains(after, "# mine\r\n") {
		t.Errorf("want the new issue, and the comment with its line ending:\n%q", after)
	}
}

func TestLessonKeepsTheTeachersFiles(t *testing.T) {
	newUser(t)
	parley(t, 0, "lesson start 1 one --instructor")
	notes := read(t, "one/notes.md") + "Ask Ida first.\n"
	write(t, "one/notes.md", notes)
	parley(t, 0, "lesson start 1 one --missing --instructor")
	wantText(t, "one/notes.md", notes)

	parley(t, 0, "lesson new mine")
	write(t, "mine.exercise.json", "last year's exercise")
	parley(t, 0, "lesson pack mine")
	wantCopy(t, "last year's exercise")
}

func TestClusterKeepsScenariosAndKeys(t *testing.T) {
	newUser(t)
	parley(t, 0, "init a.yaml -o cl")
	public := read(t, "cl/north/scenario.yaml")
	whole, norths := read(t, "cl/scenario.yaml")+"# edited\n", public+"# edited by North\n"
	write(t, "cl/scenario.yaml", whole)
	write(t, "cl/north/scenario.yaml", norths)
	startCluster(t)
	wantCopy(t, whole)
	wantCopy(t, norths)
	if name := copyOf(t, public); name != "" {
		t.Errorf("a scenario that nobody has edited was copied to %s", name)
	}

	const admit = "admit west --role observer --as north --data cl --new-folder "
	write(t, "west/signing.key", "the key that West made")
	wantRefusal(t, "west/signing.key", admit+"west")
	wantRefusal(t, "cl/charter.json", admit+"cl")
}

func TestFailedWriteLosesNothing(t *testing.T) {
	program, err := os.Executable()
	check(t, err)
	newUser(t)
	writeInputs(t)
	parley(t, 0, "init a.yaml -o cl")
	parley(t, 0, "context set n --as north --data cl")
	contexts := parley(t, 0, "context list")
	write(t, "mine.md", "mine")
	for _, line := range []string{
		"context set s --as south --data cl", "export a.yaml -o mine.md",
		"scenarios lost-veto -o new.yaml", "import talks.csv -o new.yaml", "lesson start 1 one",
	} {
		printed, err := exec.Command("sh", "-c", `ulimit -f 0; exec "$0" `+line, program).CombinedOutput()
		if err == nil || !strings.Contains(string(printed), syscall.EFBIG.Error()) {
			t.Errorf("parley %s: got %v, want a failed write\n%s", line, err, printed)
		}
	}
	wantText(t, "mine.md", "mine")
	if now := parley(t, 0, "context list"); now != contexts {
		t.Errorf("the contexts are now %q, want %q", now, contexts)
	}
	parley(t, 0, "new new.yaml") // no partial file is in the way
	parley(t, 0, "lesson start 1 one")
}

func TestInterruptedWhySaysThatNothingIsSaved(t *testing.T) {
	newUser(t)
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	var stderr strings.Builder
	status := Run(ctx, strings.Fields("parley why a.yaml --keep small.yaml"), nil, io.Discard, &stderr)
	if status != 3 || !strings.Contains(stderr.String(), "nothing was saved to small.yaml") {
		t.Errorf("got status %d and %q, want 3 and that nothing was saved", status, &stderr)
	}
	if _, err := os.Stat("small.yaml"); err == nil {
		t.Error("small.yaml exists")
	}
}
