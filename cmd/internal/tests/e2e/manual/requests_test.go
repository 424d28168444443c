package manual

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestRequestsToReportSayWhere(t *testing.T) {
	t.Parallel()
	project, request := os.DirFS("../../../../.."), regexp.MustCompile(`(?i)please report.*`)
	requests := 0
	err := fs.WalkDir(project, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(project, name)
		for _, line := range request.FindAll(source, -1) {
			requests++
			if !strings.Contains(string(line), "“Report a bug” in Parley's CONTRIBUTING.md") {
				t.Errorf("%s does not say where: %s", name, line)
			}
		}
		return err
	})
	page, _ := fs.ReadFile(project, "CONTRIBUTING.md")
	if err != nil || requests == 0 || !strings.Contains(string(page), "\n## Report a bug\n") {
		t.Errorf("found %d requests and the error %v; want some, and the heading in CONTRIBUTING.md", requests, err)
	}
}
