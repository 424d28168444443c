package notices

import (
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

func TestEveryLinkedModuleIsNamed(t *testing.T) {
	t.Chdir("../../../..")
	text, err := For(t.Context(), "./cmd/parley", runtime.GOOS, runtime.GOARCH)
	if err != nil {
		t.Fatal(err)
	}
	modules, err := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}@{{.Version}}{{end}}{{end}}", "./cmd/parley").Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range append(strings.Fields(string(modules)), "\nGo\n", "\nParley\n", "Mozilla Public License, version 2.0", "d3-color", "@codemirror/view", "SoundCloud") {
		if !strings.Contains(text, want) {
			t.Errorf("the notices lack %q", want)
		}
	}
	if strings.Contains(text, "chromedp") || strings.Contains(text, "#!/bin/") {
		t.Error("the notices have a module that only tests use, or a script")
	}
}

func TestModuleWithoutLicence(t *testing.T) {
	if _, err := write(map[string][]string{"example@v1": {t.TempDir()}}); err == nil || !strings.Contains(err.Error(), "example@v1") {
		t.Errorf("got the error %v, want one that names the module", err)
	}
}
