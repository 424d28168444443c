//go:build unix

package manual

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// A page is a Markdown file of this project. TestPages follows its steps in an empty folder:
//
//   - If a block such as ```yaml begins with "# NAME", it is written to the file NAME. If it begins
//     with "# NAME, below LINE", it is inserted into that file below that line. If it begins with
//     "# NAME, at the end:", it is appended.
//   - In a block of ```console, each line that begins with "$ " is run. The lines below are the
//     expected output: "..." stands for any lines, "…" for any text in a line, and two spaces for
//     two or more. If there are no such lines, the output is not checked.
//   - A complete scenario that no command of the page names is run with `parley run`.
//   - A command must succeed, unless it ends with "# exit status N".
//   - A block of ```sh is not run, because it is for other machines. TestThreeMachines runs one of
//     these blocks on simulated machines.
//
// TestPages also checks the flags of commands in sentences and tables, and the links between pages.

// pageTimeout limits how long the commands of a page can run.
const pageTimeout = 2 * harness.Timeout

// prelude replaces the programs git, go, make and xdg-open. Only make run and go run have their
// usual effect.
const prelude = `
git() { mkdir -p parley; }
make() { local do; do=$(command make -s -C "$REPO" -n "$@") && if [ "$*" = run ]; then (cd "$REPO" && eval "$do"); fi; }
go() { shift 2; parley "$@"; } # replaces go run ./cmd/parley
xdg-open() { :; }
export -f git make go xdg-open
mkdir -p "$XDG_CONFIG_HOME/go/telemetry" && echo off >"$XDG_CONFIG_HOME/go/telemetry/mode" # otherwise, go writes files in the background
`

type pageStep struct {
	line   int    // the number of the line in the page
	file   string // the file to write; "" if the step writes no file
	below  string // if not "", insert the text below this line of the file
	atEnd  bool   // append the text to the file
	run    string // the command to run; "" if the step runs no command
	text   string // the text to write, or the expected output of the command
	status string // the expected exit status of the command
}

var (
	fileName   = regexp.MustCompile(`^# ([\w./-]+)(?:, below ([\w:]+)|(, at the end:))?$`)
	exitStatus = regexp.MustCompile(`# exit status (\d+)$`)
	codeSpan   = regexp.MustCompile("`(parley [^`]+)`")
	link       = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	columns    = regexp.MustCompile(`   *`) // the spaces between the columns of a table; their number can differ
	heading    = regexp.MustCompile(`(?m)^#+ (.+)$`)
)

// parseSteps returns the steps in the text of a page.
func parseSteps(t *testing.T, page string) (list []pageStep) {
	block, kind := false, ""
	for i, line := range strings.Split(page, "\n") {
		if fence, is := strings.CutPrefix(strings.TrimSpace(line), "```"); is {
			block, kind = !block, fence
			if block && kind != "" && kind != "console" {
				list = append(list, pageStep{line: i + 2})
			}
			continue
		}
		last := len(list) - 1
		switch {
		case !block || kind == "":
		case kind != "console":
			if m := fileName.FindStringSubmatch(line); m != nil && list[last].text == "" {
				list[last].file, list[last].below = m[1], m[2]
				list[last].atEnd = m[3] != ""
			}
			list[last].text += line + "\n"
		case strings.HasPrefix(line, "$ "):
			s := pageStep{line: i + 1, run: line[2:], status: "0"}
			if m := exitStatus.FindStringSubmatch(line); m != nil {
				s.status = m[1]
			}
			list = append(list, s)
		case last >= 0 && list[last].text == "" && strings.HasSuffix(list[last].run, `\`):
			list[last].run += "\n" + line
		case last < 0 || list[last].run == "":
			t.Errorf("line %d: a block of ```console must begin with a command: $ ...", i+1)
		default:
			list[last].text += line + "\n"
		}
	}
	return list
}

// outputPattern returns a regular expression for the output that a page expects.
func outputPattern(text string) *regexp.Regexp {
	var b strings.Builder
	for _, line := range strings.Split(strings.TrimRight(text, "\n"), "\n") {
		if strings.TrimSpace(line) == "..." {
			b.WriteString(`(?:.*\n)*?`)
			continue
		}
		line = strings.ReplaceAll(regexp.QuoteMeta(strings.TrimRight(line, " ")), "…", ".*")
		b.WriteString(columns.ReplaceAllString(line, "  +") + ` *\n`)
	}
	return regexp.MustCompile(`^\n*` + b.String() + `\n*$`)
}

func TestPages(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("bash"); err != nil {
		t.Skip("NOT RUN: the commands in the READMEs (no bash)")
	}
	repo, err := filepath.Abs("../../../../..")
	if err != nil {
		t.Fatal(err)
	}
	searchPath := harness.ScriptPath(t, os.Getenv("PATH"))
	pages := 0
	err = filepath.WalkDir(repo, func(path string, d fs.DirEntry, err error) error {
		name, _ := filepath.Rel(repo, path)
		if d != nil && d.IsDir() && (strings.HasPrefix(name, ".") && name != "." || d.Name() == "testdata" || d.Name() == "vendor" ||
			filepath.Dir(name) == filepath.Join("scenarios", "exercises")) {
			return filepath.SkipDir
		}
		if err == nil && filepath.Ext(name) == ".md" {
			pages++
			t.Run(filepath.ToSlash(name), func(t *testing.T) {
				t.Parallel()
				testPage(t, repo, path, searchPath)
			})
		}
		return err
	})
	if err != nil || pages == 0 {
		t.Errorf("found %d pages (error: %v), want at least 1 and no error", pages, err)
	}
}

// firstPages are those whose commands run in the short form, too.
var firstPages = []string{"README.md", "docs/engineers/commands.md", "docs/analysts/first-briefing.md"}

func testPage(t *testing.T, repo, path, searchPath string) {
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	page := string(b)
	checkLinks(t, path, page)
	app := commands.App(&console.Env{})
	for _, m := range codeSpan.FindAllStringSubmatch(page, -1) {
		if _, err := cmdline.OrderArgs(app, strings.Fields(m[1])[1:]); err != nil {
			t.Errorf("the page names an invalid command, `%s`: %v", m[1], err)
		}
	}
	list := withRuns(t, parseSteps(t, page))
	checkCopies(t, repo, list)
	if len(list) == 0 {
		return
	}
	if name, _ := filepath.Rel(repo, path); testing.Short() && !slices.Contains(firstPages, filepath.ToSlash(name)) {
		t.Skip("NOT RUN with -short: the commands of this page")
	}
	if _, err := exec.LookPath("curl"); err != nil && testing.Short() { // make test needs only Go
		t.Log("NOT RUN: the calls of curl on this page")
		list = slices.DeleteFunc(list, func(s pageStep) bool { return strings.HasPrefix(s.run, "curl ") })
	}
	dir, out := t.TempDir(), t.TempDir()
	script := prelude
	for i, s := range list {
		if s.below != "" {
			script += fmt.Sprintf("{ sed '/^ *%[2]s$/q' '%[1]s'; cat; sed '1,/^ *%[2]s$/d' '%[1]s'; } >edited <<'END OF FILE' && mv edited '%[1]s'\n%[3]sEND OF FILE\n",
				s.file, s.below, s.text)
		} else if s.atEnd {
			script += fmt.Sprintf("cat >>'%s' <<'END OF FILE'\n%sEND OF FILE\n", s.file, s.text)
		} else if s.file != "" {
			script += fmt.Sprintf("mkdir -p \"$(dirname '%s')\" && cat >'%s' <<'END OF FILE'\n%sEND OF FILE\n", s.file, s.file, s.text)
		}
		if s.run != "" {
			script += fmt.Sprintf("exec >'%s/%d' 2>&1\n%s\necho $? >'%s/%d.status'\n", out, i, s.run, out, i)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), pageTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, "bash", "-c", script)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "REPO="+repo, "HOME="+dir, "XDG_CONFIG_HOME="+dir+"/.config", "GOPATH="+goEnv(t, "GOPATH"), "GOCACHE="+goEnv(t, "GOCACHE"),
		"PATH="+searchPath, "PARLEY_DATA=", "PARLEY_AS=", "TMPDIR="+out, "DISPLAY=", "WAYLAND_DISPLAY=") // no browser opens
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	err = cmd.Run()
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // the processes that the page has left running
	if ctx.Err() != nil {
		t.Errorf("the commands of the page took longer than %v: %v", pageTimeout, err)
	}
	for i, s := range list {
		if s.run == "" {
			continue
		}
		got, _ := os.ReadFile(fmt.Sprintf("%s/%d", out, i))
		got = progressLine.ReplaceAll(got, nil)
		status, _ := os.ReadFile(fmt.Sprintf("%s/%d.status", out, i))
		if strings.TrimSpace(string(status)) != s.status {
			t.Errorf("line %d: %s\nexit status %q, want %s:\n%s", s.line, s.run, strings.TrimSpace(string(status)), s.status, got)
		}
		if s.text != "" && !outputPattern(s.text).Match(append(got, '\n')) {
			t.Errorf("line %d: %s\ngot:\n%s\nwant the output on the page:\n%s", s.line, s.run, got, s.text)
		}
	}
}

// progressLine matches what stress prints only on a slow machine.
var progressLine = regexp.MustCompile(`(?m)^stress: \d+ % done\n`)

// goEnv returns a setting of Go, such as GOPATH. The commands of a page need this value, because
// they run with another HOME, which would change the setting.
func goEnv(t *testing.T, name string) string {
	b, err := exec.Command("go", "env", name).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(b))
}

var notInAnchor = regexp.MustCompile(`[^\w\s-]`)

// checkLinks checks the links of a page to files, folders and headings of this project.
func checkLinks(t *testing.T, path, page string) {
	for _, m := range link.FindAllStringSubmatch(page, -1) {
		if strings.Contains(m[1], "://") {
			continue
		}
		file, anchor, _ := strings.Cut(m[1], "#")
		target := path
		if file != "" {
			target = filepath.Join(filepath.Dir(path), file)
		}
		if info, err := os.Stat(target); err != nil {
			t.Errorf("the link %s: there is no such file or folder", m[1])
			continue
		} else if info.IsDir() || anchor == "" {
			continue
		}
		b, err := os.ReadFile(target)
		if err != nil {
			t.Fatal(err)
		}
		found := false
		for _, h := range heading.FindAllStringSubmatch(string(b), -1) {
			slug := strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-")
			found = found || slug == anchor
		}
		if !found {
			t.Errorf("the link %s: that page has no such heading", m[1])
		}
	}
}
