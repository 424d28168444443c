package commands

import (
	"os"
	"strings"
	"testing"
)

func TestAnOutputNamedDashGetsAWarning(t *testing.T) {
	for line, want := range map[string]bool{
		"import s.csv -o -":                  true,
		"schema -o -":                        true,
		"run march-truce --direct --junit -": true,
		"new -":                              false,
	} {
		t.Chdir(t.TempDir())
		write(t, "s.csv", "Issue,North,South\nMonitors,UN,OSCE\n")
		var out, errs strings.Builder
		status := Run(t.Context(), strings.Fields("parley "+line), strings.NewReader(""), &out, &errs)
		_, err := os.Stat("-")
		warns := strings.Contains(errs.String(), "not standard output")
		if status != 0 || warns != want || (err == nil) != want {
			t.Errorf("%s: status %d, file error %v; want a file and a warning: %t\n%s", line, status, err, want, &errs)
		}
	}
}
