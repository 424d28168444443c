package lesson

import (
	"bytes"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// An editor or a browser can save a student's work under another name, and leave the original as it was handed out.

// grade grades a piece of work. Changed copies replace untouched originals, unless that costs points.
// b can be nil for a piece with an error.
func (k *marker) grade(p *piece, b *budget) Summary {
	withCopies, notes := b.withChangedCopies(p)
	plain := k.gradeAsNamed(p, b)
	if notes == nil {
		return plain
	}
	g := k.gradeAsNamed(withCopies, b)
	if plain.beats(&g) {
		return plain
	}
	g.note(notes...)
	return g
}

// withChangedCopies returns the work with a changed copy in the place of each untouched file, and a remark on each.
func (b *budget) withChangedCopies(p *piece) (changed *piece, notes []string) {
	if p.folder == nil || p.beside == nil {
		return nil, nil
	}
	folder, l := *p.folder, p.folder.Lesson
	files := slices.Clone(p.beside)
	for _, name := range slices.Sorted(maps.Keys(l.Files)) {
		original, _ := fileNamed(files, name)
		copies := slices.DeleteFunc(slices.Clone(files), func(e entry) bool {
			_, isGiven := l.Files[e.path]
			return isGiven || e.path == original.path || originalName(e.path) != originalName(name) || b.isUntouched(e, l, name)
		})
		last, found := fileNamed(copies, name)
		if !found || !b.isUntouched(original, l, name) {
			continue
		}
		files = slices.DeleteFunc(files, func(e entry) bool { return e.path == original.path || e.path == last.path })
		files = append(files, entry{path: name, open: last.open})
		notes = append(notes, text.OneLine(fmt.Sprintf("graded %s, because %s is unchanged", last.path, original.path)))
	}
	return &piece{path: p.path, folder: &folder, beside: files}, notes
}

// isUntouched reports whether a file still means what the exercise's file of this name does.
// Its bytes can differ, because an editor or another release has written it.
func (b *budget) isUntouched(e entry, l *exercises.Lesson, name string) bool {
	content, err := b.read(e, scenarios.MaxSize)
	switch {
	case err != nil:
		return false
	case name == exercises.AnswersFile:
		answers, err := readAnswers(l, name, content)
		maps.DeleteFunc(answers, func(_, answer string) bool { return answer == "" })
		return err == nil && len(answers) == 0
	case name == l.Edit:
		mine, mistake := scenarios.ParseFrom(model.StoredUpTo20, name, content)
		given, err := scenarios.ParseFrom(model.StoredUpTo20, name, l.Files[name])
		if mistake == nil && err == nil {
			return reflect.DeepEqual(partsOf(mine), partsOf(given))
		}
	}
	return bytes.Equal(content, l.Files[name])
}
