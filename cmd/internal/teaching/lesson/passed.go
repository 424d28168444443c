package lesson

import (
	"bytes"
	"maps"
	"time"

	"golang.org/x/text/encoding/charmap"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// keepPassed stores the files that have just passed, so that a student can experiment afterwards.
// Files that would make the progress too large to read again are not stored.
func (s *State) keepPassed(l *exercises.Lesson, files map[string][]byte) {
	earlier := s.PassedFiles
	s.PassedFiles = maps.Clone(files)
	maps.DeleteFunc(s.PassedFiles, func(name string, content []byte) bool {
		return name != l.Edit && name != exercises.AnswersFile && bytes.Equal(content, l.Files[name])
	})
	if len(s.encode()) > maxState/2 {
		s.PassedFiles = earlier
	}
}

// orPassed returns the better of two summaries: that of the present files, and that of the files
// which once passed. These are played again, since a student can edit her progress.
func (k *marker) orPassed(present Summary, p *piece, b *budget) Summary {
	if present.Passed || present.technical || p.folder == nil || p.folder.State.PassedAt == nil {
		return present
	}
	if isPuzzle(present.Lesson) { // its address is already the one that has solved it, if any has
		present.PassedAt = nil
		return present
	}
	f := p.folder
	day := f.State.PassedAt.Format(time.DateOnly)
	if len(f.State.PassedFiles) > 0 {
		files := maps.Clone(f.Lesson.Files)
		for name := range files {
			if content, kept := f.State.PassedFiles[name]; kept {
				files[name] = storedText(content)
			}
		}
		g, err := k.play(p, files, b, false) // the student's folder has the later files
		if passed := Summarize(f, g, err); passed.beats(&present) {
			if present.Texts != nil && present.Error == "" { // she may have written these after the pass
				passed.Texts = present.Texts
			}
			passed.Notes = append(passed.Notes, "graded on the most recent passing version")
			return passed
		}
	}
	if present.Version != OtherTask { // otherwise the pass was one of another task
		present.Notes = append(present.Notes, "the saved progress shows that the work passed on "+day)
	}
	return present
}

// storedText returns a passed file in an encoding that is still read. Up to 0.20.0, a file could also
// pass as Windows-1252, and the progress has its bytes, which nobody can save again as UTF-8.
func storedText(content []byte) []byte {
	if _, err := textfile.Decode(content); err == nil {
		return content
	}
	text, _ := charmap.Windows1252.NewDecoder().Bytes(content) // never fails
	return text
}
