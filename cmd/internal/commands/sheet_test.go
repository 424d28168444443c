package commands

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

// sheetStories returns the scenarios that check the statements of the cheat sheet.
func sheetStories(t *testing.T) []string {
	const proposal = "{propose: truce, terms: {buffer: 20 km}, by: a}"
	return strings.Split(strings.ReplaceAll(read(t, "testdata/sheet.txt"), "PROPOSAL", proposal), "\n\n")[1:]
}

func TestTheStatementsOfTheSheetHold(t *testing.T) {
	t.Parallel()
	for _, story := range sheetStories(t) {
		name, text, _ := strings.Cut(strings.TrimPrefix(story, "# "), "\n")
		if !strings.HasPrefix(text, "capitals:") {
			text = "capitals: [a, b, c]\n" + text
		}
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "s.yaml")
			write(t, file, "format: 2\n"+text)
			parley(t, 0, "run "+file)
		})
	}
}

func TestEachExampleOfTheSheetHasAStory(t *testing.T) {
	t.Parallel()
	const braces = `\{(?:[^{}]|\{[^{}]*\})*\}`
	const pair = `\b[a-z_]+: (?:` + braces + `|\[[\w\[\], ]*\]|day \d+|[\w%-]+)`
	example := regexp.MustCompile(braces + `|` + pair + `(?:, ` + pair + `)*`)
	_, sections, _ := strings.Cut(scenarios.CheatSheet(), "\n\n") // the first section is a whole file
	prose := strings.NewReplacer("automatically:", "", "default:", "", "recipes:", "", "by: a, by:", "by: a or by:")
	examples := example.FindAllString(prose.Replace(sections), -1)
	if len(examples) < 60 {
		t.Fatalf("found only these examples: %q", examples)
	}
	stories := strings.Join(sheetStories(t), "\n")
	for _, x := range examples {
		if !strings.Contains(stories, x) {
			t.Errorf("no scenario in testdata/sheet.txt has %s", x)
		}
	}
}

func TestTheFileAndTheCommandsOfTheSheetRun(t *testing.T) {
	t.Parallel()
	sheet, file := parley(t, 0, "help scenario"), filepath.Join(t.TempDir(), "s.yaml")
	first, _, _ := strings.Cut(strings.TrimPrefix(sheet, "A FILE\n"), "\n\n")
	write(t, file, first)
	parley(t, 0, "run "+file)
	lines := regexp.MustCompile(`(?m)^  parley .*`).FindAllString(sheet, -1)
	if len(lines) == 0 {
		t.Fatal("the sheet has no commands")
	}
	for _, line := range lines {
		args := regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(line, -1)
		for i, arg := range args {
			args[i] = strings.ReplaceAll(strings.Trim(arg, `"`), "FILE", file)
		}
		if at := slices.Index(args, "--runs"); at >= 0 && testing.Short() {
			args[at+1] = "2"
		}
		var out, errs strings.Builder
		if status := Run(t.Context(), args, strings.NewReader(""), &out, &errs); status != 0 {
			t.Errorf("%s: exit status %d\n%s%s", line, status, &out, &errs)
		}
	}
}

func TestCommandsLeadToTheSheetAndToSweep(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	wrong := filepath.Join(dir, "wrong.yaml")
	write(t, wrong, "{capitals: [a, b], script: [{juggle: a}, {whistle: b}]}")
	for _, x := range []struct {
		line, text    string
		status, times int
	}{
		{"help scenario", scenarios.CheatSheet(), 0, 1},
		{"new " + filepath.Join(dir, "new"), "parley help scenario", 0, 1},
		{"run " + wrong, "partition:", 2, 1},
		{"check " + wrong, "partition:", 2, 1},
		{"check --json " + wrong, "partition:", 2, 0},
		{"terms talks.yaml", "parley run talks.yaml", 2, 1},
		{"view march-truce --seeds 9", "parley sweep", 2, 1},
		{"sweep march-truce --seeds 9", "--runs", 2, 1},
	} {
		if got := parley(t, x.status, x.line); strings.Count(got, x.text) != x.times {
			t.Errorf("parley %s: want %q %d times, got\n%s", x.line, x.text, x.times, got)
		}
	}
}
