//go:build unix

package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	capitalsKey = regexp.MustCompile(`(?m)^capitals:`)
	prompt      = regexp.MustCompile(`(?m)^\$ `)
)

// withRuns adds `parley run` after each complete scenario that no command of the page names.
func withRuns(t *testing.T, steps []pageStep) (all []pageStep) {
	for _, s := range steps {
		all = append(all, s)
		if s.run != "" {
			continue
		}
		if prompt.MatchString(s.text) {
			t.Errorf("line %d: this block has commands, so it must begin with ```console", s.line)
		}
		if !capitalsKey.MatchString(s.text) || s.below != "" {
			continue
		}
		if s.file == "" {
			t.Errorf("line %d: a complete scenario must begin with its name, such as: # talks.yaml", s.line)
			continue
		}
		namesFile := func(other pageStep) bool { return slices.Contains(strings.Fields(other.run), s.file) }
		if !slices.ContainsFunc(steps, namesFile) {
			all = append(all, pageStep{line: s.line, run: "parley run " + s.file + " --quiet", status: "0"})
		}
	}
	return all
}

// checkCopies compares each file that a page shows with the project's file of that name, if there is one.
func checkCopies(t *testing.T, repo string, steps []pageStep) {
	for _, s := range steps {
		if !strings.HasPrefix(s.file, "scenarios/") {
			continue
		}
		original, err := os.ReadFile(filepath.Join(repo, s.file))
		if err != nil || string(original) != s.text {
			t.Errorf("line %d: the page differs from %s (error: %v)", s.line, s.file, err)
		}
	}
}
