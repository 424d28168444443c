package lesson_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// Old work is compared with today's start file, so even a reworded "say" in that file can cost points.
func TestWorkOfTheLastReleaseKeepsItsPoints(t *testing.T) {
	stored := files{}
	for _, f := range must(txtar.ParseFile("testdata/releases/points-0.13.0.txtar")).Files {
		stored[f.Name] = string(f.Data)
	}
	const released = 19
	for _, l := range depth.Share(t, allLessons(t)[:released]) {
		t.Run(l.ID, func(t *testing.T) {
			submissions := strings.Split(strings.TrimSpace(stored[l.ID+"/points"]), "\n")
			for _, line := range depth.Sample(submissions) { // the solution comes first
				name, want := "", 0
				must(fmt.Sscan(line, &name, &want))
				work := maps.Clone(l.Files)
				for path, text := range stored {
					if file, ok := strings.CutPrefix(path, l.ID+"/files/"); ok {
						work[file] = patched(text, stored[l.ID+"/"+name+"/"+file])
					}
				}
				if g := grade(t, l, work, depth.Cases(lesson.DefaultSeeds)); g.Points < want {
					t.Errorf("%s: got %d points, want at least %d; the first mistake is %+v", name, g.Points, want, firstWrong(g))
				}
			}
		})
	}
}

// patched applies changes in the format that the head of the archive describes.
func patched(text, changes string) []byte {
	lines := slices.Collect(strings.Lines(text))
	for _, change := range strings.Split(changes, "@@ ")[1:] {
		head, replacement, _ := strings.Cut(change, "\n")
		var from, to int
		must(fmt.Sscan(head, &from, &to))
		lines = slices.Replace(lines, from, to, replacement)
	}
	return []byte(strings.Join(lines, ""))
}
