//go:build unix

package manual

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// These tests run the recipes that TestPages cannot, since they are for a scheduler or need jq.

// recipes is a directory with the files of a page, and those of its directory in docs/examples.
type recipes struct {
	t          *testing.T
	dir, paths string
	page       string
}

func recipesOf(t *testing.T, page, examples string, needs ...string) *recipes {
	for _, program := range needs {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("NOT RUN: the recipes of %s (no %s)", page, program)
		}
	}
	b, err := os.ReadFile(filepath.Join("../../../../..", page))
	if err != nil {
		t.Fatal(err)
	}
	r := &recipes{t: t, page: string(b), dir: t.TempDir(), paths: harness.ScriptPath(t, os.Getenv("PATH"))}
	if err := os.CopyFS(r.dir, os.DirFS(filepath.Join("../../../../../docs/examples", examples))); err != nil {
		t.Fatal(err)
	}
	for _, m := range regexp.MustCompile("(?s)```\\w+\n# ([\\w.-]+)\n(.*?)```").FindAllStringSubmatch(r.page, -1) {
		if err := os.WriteFile(filepath.Join(r.dir, m[1]), []byte(m[2]), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

func (r *recipes) sh(script string) string {
	r.t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir, cmd.Env = r.dir, append(os.Environ(), "PATH="+r.paths)
	out, err := cmd.CombinedOutput()
	if err != nil {
		r.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// container returns the arguments of a Job as a command, with its volumes in the folder of the test.
func (r *recipes) container(file string, index int) string {
	args := regexp.MustCompile(`(?s)args: \[(.*?)\]`).FindStringSubmatch(r.sh("cat " + file))[1]
	args = regexp.MustCompile(`,\s+`).ReplaceAllString(args, " ")
	return "parley " + strings.NewReplacer("$(JOB_COMPLETION_INDEX)", fmt.Sprint(index), "/scenario/", "", "/parts/", "volume/").Replace(args)
}

func TestShardsOfTheRecipesSurviveARestart(t *testing.T) {
	if testing.Short() {
		t.Skip("plays 3,000 runs in 14 processes")
	}
	t.Parallel()
	r := recipesOf(t, "docs/scenarios/sweep.md", "sweep", "sh")
	want := r.sh("mkdir volume; parley sweep ferry.yaml --direct --vary trips=few,many --vary island.walk_away=30..90")
	slurm := func(task int) string {
		return fmt.Sprintf("SLURM_CPUS_PER_TASK=1 SLURM_ARRAY_TASK_ID=%d sh sweep.sbatch", task)
	}
	for i := range 4 {
		r.sh(slurm(i+1) + "\n" + r.container("sweep-job.yaml", i))
	}
	r.sh(`for f in parts/part-2.jsonl volume/part-1.jsonl; do dd if=$f of=cut bs=5000 count=1; mv cut $f; done`) // killed within a line
	r.sh(strings.Join([]string{slurm(2), slurm(3), r.container("sweep-job.yaml", 1)}, "\n"))
	for _, merge := range []string{"parley sweep merge parts/part-*.jsonl", r.container("merge-job.yaml", 0)} {
		if got := r.sh(merge); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", merge, got, want)
		}
	}
}

func TestConversionToUTF8(t *testing.T) {
	t.Parallel()
	r := recipesOf(t, "docs/scenarios/spellings.md", "bot", "sh", "iconv")
	command := regexp.MustCompile(`(?m)^iconv .*`).FindString(r.page)
	for encoding, title := range map[string][2]string{"windows-1252": {"Tr\xeave", "Trêve"}, "windows-1251": {"\xcc\xe8\xf0", "Мир"}} {
		old := "scenario: talks\r\ntitle: " + title[0] + "\r\ncapitals: [north, south, isle]\r\n"
		if err := os.WriteFile(filepath.Join(r.dir, "talks.yaml"), []byte(old), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := r.sh("! parley check talks.yaml"); !strings.Contains(got, "talks.yaml:2:") || !strings.Contains(got, "not UTF-8") {
			t.Errorf("%s: got %q, want an error in line 2", encoding, got)
		}
		r.sh(strings.Replace(command, "windows-1252", encoding, 1))
		if got := r.sh("parley run talks-utf8.yaml"); !strings.Contains(got, title[1]) {
			t.Errorf("%s: got %q, want the title %q", encoding, got, title[1])
		}
	}
}

func TestTheLoopOverSeedsEndsInItsTable(t *testing.T) {
	t.Parallel()
	r := recipesOf(t, "docs/engineers/protocol.md", "bot", "sh", "jq")
	if got, want := r.sh("sh seeds.sh"), r.sh("cat seeds.tsv"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAProgramReceivesTheLinesOnThePage(t *testing.T) {
	t.Parallel()
	r := recipesOf(t, "docs/engineers/protocol.md", "bot", "sh")
	r.sh(`mv port.sh player.sh; echo 'tee received | sh player.sh' >port.sh`)
	r.sh("parley run ferry.yaml --allow-programs --patience 2m")
	received := strings.Split(r.sh("cat received"), "\n")
	shown := regexp.MustCompile("(?s)```json\n(.*?)```").FindAllStringSubmatch(r.page, -1)
	if len(shown) != 2 || len(received) < 2 {
		t.Fatalf("the page shows %d lines and the program received %d, want a greeting and a view", len(shown), len(received))
	}
	decode := func(text string) (value any) {
		if err := json.Unmarshal([]byte(text), &value); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		return value
	}
	for i, block := range shown {
		if !reflect.DeepEqual(decode(received[i]), decode(block[1])) {
			t.Errorf("got\n%s\nwant\n%s", received[i], block[1])
		}
	}
}
