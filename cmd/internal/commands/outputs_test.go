//go:build unix

package commands

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// treatment is what a command does with an existing output.
type treatment int

const (
	refuses      treatment = iota
	copiesAll              // people edit this kind of output
	copiesEdited           // a checksum shows that nobody has
	copiesOthers           // it recognises its own earlier output
)

// output describes one output flag.
type output struct {
	flag    string // the command and the flag
	args    string // the rest of a valid command line
	target  string // a suitable value for the flag
	input   string // a file that the command reads, or else a scenario
	mistake string // words with which the command refuses the line
	does    treatment
}

var outputs = []output{
	{"run --html", "a.yaml", "run.html", "./a.yaml", "absent.yaml", copiesEdited},
	{"run --trace", "a.json", "trace.txt", "a.json", "--on direct", copiesOthers},
	{"run --junit", "a.json --direct", "run.xml", "a.json", "absent.yaml", copiesEdited},
	{"run --keep", "bot.yaml --direct --allow-programs", "kept.yaml", "bot.yaml", "a.yaml", copiesAll},
	{"why --keep", "fails.yaml --max-changes 1", "small.yaml", "fails.yaml", "--plan absent", copiesAll},
	{"view --html", "a.json --no-open", "view.html", "a.json", "--for nobody", copiesEdited},
	{"analyze --html", "a.json", "analyze.html", "a.json", "--plan absent", copiesEdited},
	{"sweep --html", "merge runs.jsonl", "sweep.html", "runs.jsonl", "--out talks.csv", copiesEdited},
	{"export --output", "a.yaml", "briefing.md", "link.md", "--for nobody", copiesAll},
	{"schema --out", "", "schema.json", "a.yaml", "surplus", copiesOthers},
	{"backup --output", "--data cl", "talks.backup", "cl/scenario.yaml", "--at nobody", copiesOthers},
	{"lesson --csv", "report ida.json", "marks.csv", "ida.json", "--exercise P99", copiesAll},
	{"lesson --junit", "report ida.json", "marks.xml", "ida.json", "--exercise P99", copiesEdited},

	{"sweep --out", "merge runs.jsonl", "all.jsonl", "runs.jsonl", "--runs 2", refuses},
	{"import --output", "talks.csv", "talks.yaml", "talks.csv", "--bargain", refuses},
	{"scenarios --out", "lost-veto", "mine.yaml", "a.yaml", "--notes", refuses},
	{"play --keep", "a.yaml", "played.yaml", "a.yaml", "b.yaml", refuses},
	{"record --keep", "--data cl", "typed.yaml", "cl/scenario.yaml", "--follow", refuses},

	// These name a folder, so they refuse any file.
	{"stress --out", "a.yaml", "findings", "a.yaml", "--survives 0s", refuses},
	{"sweep --examples", "a.yaml --runs 2", "examples", "a.yaml", "--shard 3/2", refuses},
	{"init --o", "a.yaml", "founded", "a.yaml", "--hosts absent.yaml", refuses},
	{"up --data", "a.yaml --detach", "started", "a.yaml", "--dev", refuses},
	{"class --data", "the-strait-exercise --no-open", "classes", "a.yaml", "--rooms 0", refuses},
	{"bench --data", "", "measured", "a.yaml", "--through nobody", refuses},
	{"admit --new-folder", "west --role observer --as north --data cl", "west", "a.yaml", "--key k", refuses},
}

// notOutputs are the other flags whose help mentions a file or a folder.
var notOutputs = []string{
	"data", "identity", "ca", "key", "config", "hosts", "from", "into", "exercise", // they name what exists
	// The values of these are not paths to write to.
	"as", "if", "when", "with", "format", "profile", "survives", "log-format",
	"log-file", // hidden, and a node appends to it
}

func TestEachOutputFlagIsInTheTable(t *testing.T) {
	mentionsFile := regexp.MustCompile("(?i)file|folder|director|write|save|`(F|DIR|PATH)`").MatchString
	unseen := map[string]bool{}
	for _, o := range outputs {
		unseen[o.flag] = true
	}
	for _, command := range App(&console.Env{}).Commands {
		for _, flag := range command.Flags {
			switch flag.(type) {
			case *cli.BoolFlag, *cli.IntFlag, *cli.Int64Flag, *cli.DurationFlag:
				continue
			}
			name, help := flag.Names()[0], flag.(cli.DocGenerationFlag).GetUsage()
			full := command.Name + " --" + name
			if !unseen[full] && mentionsFile(help) && !slices.Contains(notOutputs, name) {
				t.Errorf("%s may name an output: add it to outputs, or to notOutputs", full)
			}
			delete(unseen, full)
		}
	}
	if len(unseen) > 0 {
		t.Errorf("the table has flags that do not exist: %v", unseen)
	}
}

func TestNoOutputFlagLosesAFile(t *testing.T) {
	newUser(t)
	writeInputs(t)
	write(t, "fails.yaml", "format: 2\ncapitals: [a, b, c]\nscript: [{at: 0h, propose: aid, by: a}, {at: 1h, crash: leader}]\nexpect: [{elections: 1}]\n")
	startCluster(t)
	check(t, os.Symlink("first.backup", "latest"))
	parley(t, 0, "backup -o latest --data cl")
	wantText(t, "first.backup", read(t, "latest"))
	for _, o := range outputs {
		t.Run(o.flag, func(t *testing.T) {
			t.Setenv("XDG_CONFIG_HOME", t.TempDir())
			to := func(target string) string { return o.flag + " " + target + " " + o.args }
			wantRefusal(t, o.input, to(o.input))

			const own = "What a person wrote.\n"
			write(t, o.target, own)
			parley(t, 2, to(o.target)+" --absent")
			wantText(t, o.target, own)
			parley(t, 2, to(o.target)+" "+o.mistake)
			if strings.HasSuffix(o.flag, "--junit") { // even a refused command replaces the report
				wantCopy(t, own)
			} else {
				wantText(t, o.target, own)
			}

			const edited = "What a person wrote later.\n"
			write(t, o.target, edited)
			if o.does == refuses {
				wantRefusal(t, o.target, to(o.target))
				return
			}
			printed := parley(t, 0, to(o.target))
			if kept := wantCopy(t, edited); !strings.Contains(printed, kept) {
				t.Errorf("the command does not name the copy %s:\n%s", kept, printed)
			}
			first := read(t, o.target)
			if first == edited || first == "" {
				t.Fatalf("the output was not written: %q", first)
			}
			if o.does == copiesEdited {
				other := strings.Replace(first, "<", "<!-- another run --><", 1)
				e := &console.Env{Stderr: io.Discard}
				check(t, e.Reserve(o.target, console.Page))
				check(t, e.WriteBytes(o.target, []byte(other)))
			}
			parley(t, 0, to(o.target))
			if copyOf(t, first) != "" {
				t.Error("an unchanged rerun has copied the earlier output")
			}
			write(t, o.target, first+"\n")
			parley(t, 0, to(o.target))
			if copied := copyOf(t, first+"\n") != ""; copied != (o.does != copiesOthers) {
				t.Errorf("the rerun has copied the edited output: %v, want the opposite", copied)
			}
		})
	}
}

func writeInputs(t *testing.T) {
	t.Helper()
	const scenario = `{"format": 2, "capitals": ["alder", "birch"], "plans": {"lull": {"terms": {"zone": "30 km"}}},
		"procedure": {"rule": "unanimous", "window": "7d"},
		"script": [{"at": "day 1", "propose": "lull", "by": "alder"}]}`
	write(t, "a.json", scenario)
	check(t, os.Symlink("a.yaml", "link.md")) // export takes only names such as this one
	write(t, "talks.csv", "Issue,Alder,Birch\nZone,30 km,10 km\nWatchers,neutral,none\n")
	write(t, "bot.sh", `read -r x; echo '{"type":"hello","protocol":2}'; while read -r x; do echo '{"moves":[]}'; done`)
	write(t, "bot.yaml", "capitals: {alder: {}, birch: {policy: {program: [sh, bot.sh]}}}\n"+
		"procedure: {rule: unanimous, window: 7d}\nplans: {lull: {}}\nscript: [{at: day 1, propose: lull, by: alder}]\n")
	write(t, "ida.json", `{"student": "Ida", "exercises": [{"format": "parley-lesson", "version": 1,
		"lesson": "p-elect", "started": "2026-12-01T10:00:00Z", "text": "p-elect.0.t2n7"}]}`)
	parley(t, 0, "sweep a.yaml --runs 2 --out runs.jsonl")
}

// wantRefusal checks that a command line is refused because of a file, which stays as it is.
func wantRefusal(t *testing.T, name, line string) {
	t.Helper()
	before := read(t, name)
	if printed := parley(t, 2, line); !strings.Contains(printed, name) {
		t.Errorf("parley %s does not name %s:\n%s", line, name, printed)
	}
	wantText(t, name, before)
}

func wantText(t *testing.T, name, want string) {
	t.Helper()
	if got := read(t, name); got != want {
		t.Fatalf("%s has %.80q, want %.80q", name, got, want)
	}
}

func wantCopy(t *testing.T, text string) (name string) {
	t.Helper()
	if name = copyOf(t, text); name == "" {
		t.Fatalf("there is no copy of %.80q", text)
	}
	return name
}

// copyOf returns the name of the copy that has a text, or "".
func copyOf(t *testing.T, text string) string {
	t.Helper()
	copies, err := filepath.Glob(filepath.Join(os.Getenv("XDG_CONFIG_HOME"), "parley", "replaced", "*"))
	check(t, err)
	for _, name := range copies {
		if read(t, name) == text {
			return name
		}
	}
	return ""
}

func TestTwoOutputsCannotShareAFile(t *testing.T) {
	newUser(t)
	check(t, os.Symlink("r.jsonl", "link"))
	for _, line := range []string{"sweep a.yaml --runs 2 --out r.jsonl --html ./r.jsonl", "run a.yaml --trace r.jsonl --html link"} {
		if printed := parley(t, 2, line); !strings.Contains(printed, "two outputs") {
			t.Errorf("parley %s printed:\n%s", line, printed)
		}
	}
}

func TestOutputsContinueAStandardStream(t *testing.T) {
	newUser(t)
	printed := parley(t, 0, "run a.yaml -q --junit /dev/stderr --trace /dev/stderr")
	if !strings.Contains(printed, "<testsuites") || !strings.Contains(printed, `{"parley":"trace"`) {
		t.Errorf("the command's own stream lacks an output: %.200q", printed)
	}
}

func TestNoOldFileIsLeftBesideAPartysCopy(t *testing.T) {
	newUser(t)
	t.Setenv("XDG_CONFIG_HOME", os.DevNull)
	check(t, os.Mkdir("send", 0o700))
	for _, command := range []string{"export a.yaml -o", "run a.yaml --html", "view a.yaml --no-open --html"} {
		temporary := t.TempDir()
		t.Setenv("TMPDIR", temporary)
		write(t, "send/copy.html", "confidential")
		printed := parley(t, 0, command+" send/copy.html --for everyone")
		beside, _ := filepath.Glob("send/*")
		kept, _ := filepath.Glob(temporary + "/parley-replaced-*/*")
		if len(beside) != 1 || len(kept) != 1 || !strings.Contains(printed, kept[0]) {
			t.Fatalf("%s left %q, kept %q and printed:\n%s", command, beside, kept, printed)
		}
		wantText(t, kept[0], "confidential")
		if !strings.Contains(printed, "These rows will be disclosed") {
			t.Errorf("%s does not list the copy:\n%s", command, printed)
		}
	}
}
