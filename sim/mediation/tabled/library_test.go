package tabled

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestNothingOfTheLibraryIsKeptBack(t *testing.T) {
	talks, _ := filepath.Glob("../../../scenarios/talks/*.yaml")
	votes, _ := filepath.Glob("../../../scenarios/votes/*.yaml")
	files := append(talks, votes...)
	inFolders, _ := filepath.Glob("../../../scenarios/ceasefires/*.yaml")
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
		moves := terse.Each(scripted(s), func(m terms.Move) takenMove { return takenMove{Move: m} })
		for _, note := range privateIn(s, model.Everyone, moves).keptBack(s) {
			t.Errorf("%s: %s", file, note)
		}
	}
}
