package scenarios_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestOpen(t *testing.T) {
	ids := scenarios.Library()
	if len(ids) == 0 {
		t.Fatal("the library is empty")
	}
	for _, id := range ids {
		for _, name := range []string{id, id + ".yaml", "scenarios/" + id, "scenarios/" + id + ".yaml"} {
			file, src, err := scenarios.Open(name)
			if err != nil || len(src) == 0 {
				t.Fatalf("Open(%q): got %d bytes and the error %v, want the text of the scenario", name, len(src), err)
			}
			s, err := parser.Parse(file, src)
			if err != nil {
				t.Fatal(err)
			}
			testutil.CheckEqual(t, "id of "+name, s.ID, id)
		}
	}
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.Mkdir(ids[0], 0o755); err != nil {
		t.Fatal(err)
	}
	if _, _, err := scenarios.Open(ids[0]); err != nil {
		t.Errorf("Open(%q), while a folder has this name too: got the error %v, want the scenario of the library", ids[0], err)
	}
	mine := filepath.Join(dir, ids[0]+".yaml")
	if err := os.WriteFile(mine, []byte("mine"), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{mine, ids[0] + ".yaml"} {
		if _, src, err := scenarios.Open(name); err != nil || string(src) != "mine" {
			t.Errorf("Open(%q) = %q, %v; want the file on the disk", name, src, err)
		}
	}
	if _, _, err := scenarios.Open(ids[0] + "s"); err == nil || !strings.Contains(err.Error(), `did you mean "`+ids[0]+`"?`) {
		t.Errorf("Open(%q): got the error %v, want an error that suggests %q", ids[0]+"s", err, ids[0])
	}
	if err := os.WriteFile("first.yaml", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"first", "first.yml", "firts", "firts.yaml", "./frst.yaml"} {
		if _, _, err := scenarios.Open(name); err == nil || !strings.Contains(err.Error(), "did you mean \"first.yaml\"?") {
			t.Errorf("Open(%q): got the error %v, want an error that suggests first.yaml", name, err)
		}
	}
	if _, _, err := scenarios.Open("../scenarios/x"); err == nil {
		t.Error("Open of a missing file returned no error, want one")
	}
}

func TestParseSaysWhereANilTextComesFrom(t *testing.T) {
	_, err := scenarios.Parse("t.yaml", scenarios.BuiltIn("march-truse"))
	if _, ok := errors.AsType[*model.Errors](err); !ok || !strings.Contains(err.Error(), "scenarios.BuiltIn") {
		t.Errorf("got %v, want problems that name scenarios.BuiltIn", err)
	}
	if _, err := scenarios.Parse("t.yaml", []byte{}); err == nil || strings.Contains(err.Error(), "BuiltIn") {
		t.Errorf("an empty file: got %v, want an error that does not name BuiltIn", err)
	}
}
