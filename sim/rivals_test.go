package sim_test

import (
	"path/filepath"
	"testing"

	"github.com/parley-sim/parley/sim"
)

// TestRivalsDeadlinesAndVetoes plays files that each say in their first line what they test.
func TestRivalsDeadlinesAndVetoes(t *testing.T) {
	files, _ := filepath.Glob("testdata/rivals/*.yaml")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			if r := play(t, readScenario(t, file), sim.Options{}); !r.Held() || len(r.Findings) == 0 {
				t.Errorf("%+v", r.Findings)
			}
		})
	}
}
