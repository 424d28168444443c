//go:build unix

package cmdline

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestExpandPatterns(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "class [2026]")
	at := func(name string) string { return filepath.Join(folder, name) }
	if err := errors.Join(os.Mkdir(folder, 0o700), os.WriteFile(at("a.yaml"), nil, 0o600), os.WriteFile(at("b.yaml"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ args, want []string }{
		{[]string{"run", "--html", at("*"), "--", at("*.yaml"), "one-month-truce"}, []string{"run", "--html", at("*"), "--", at("a.yaml"), at("b.yaml"), "one-month-truce"}},
		{[]string{"check", "--", at("?.yml")}, []string{"check", "--", at("?.yml")}},
		{[]string{"say", "--", at("*")}, []string{"say", "--", at("*")}},
		{nil, nil},
	} {
		if got := ExpandPatterns(c.args); !slices.Equal(got, c.want) {
			t.Errorf("expandPatterns(%q) = %q, want %q", c.args, got, c.want)
		}
	}
}
