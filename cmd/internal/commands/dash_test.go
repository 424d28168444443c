package commands

import (
	"os"
	"strings"
	"testing"
)

func TestNoOutputIsNamedDash(t *testing.T) {
	for line, want := range map[string]int{
		"import s.csv -o -":                  2,
		"import s.csv --output -":            2,
		"schema -o -":                        2,
		"run march-truce --direct --junit -": 2,
		"stress march-truce --out -":         2,
		"sweep march-truce --examples -":     2,
		"init march-truce -o -":              2,
		"lesson start 1 -":                   2,
		"new -":                              0,
	} {
		t.Chdir(t.TempDir())
		write(t, "s.csv", "Issue,North,South\nMonitors,UN,OSCE\n")
		var out, errs strings.Builder
		status := Run(t.Context(), strings.Fields("parley "+line), strings.NewReader(""), &out, &errs)
		_, err := os.Stat("-")
		isExplained := want == 0 || strings.Contains(errs.String(), "./-")
		if status != want || !isExplained || err == nil {
			t.Errorf("%s: status %d, file error %v; want status %d and no file\n%s", line, status, err, want, &errs)
		}
	}
}
