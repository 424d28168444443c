package tabled

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

func TestNothingOfTheLibraryIsKeptBack(t *testing.T) {
	files, _ := filepath.Glob("../../../../scenarios/*.yaml")
	inFolders, _ := filepath.Glob("../../../../scenarios/ceasefires/*.yaml")
	if files = append(files, inFolders...); len(inFolders) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, data)
		if err != nil {
			t.Fatal(err)
		}
		for _, note := range KeptBack(s, scenarios.Everyone) {
			t.Errorf("%s: %s", file, note)
		}
	}
}
