package lesson

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// State is the progress of a student in an exercise. Do not rely on it for an exam: StateFile is
// plain text, which a student can edit.
type State struct {
	Format       string            `json:"format"`  // always "parley-lesson"
	Version      int               `json:"version"` // the version of the format
	Lesson       string            `json:"lesson"`  // the id of the exercise
	Started      time.Time         `json:"started"`
	Checks       int               `json:"checks"`                           // how often the exercise was checked; a check with unanswered questions does not count
	FirstAnswers map[string]string `json:"first_answers,omitempty"`          // the first answer to each question, by the question's id
	Hints        int               `json:"hints"`                            // how many hints were shown; the help of the workbench counts as one more
	SolutionUsed bool              `json:"solution_used"`                    // the solution was shown
	Points       int               `json:"points"`                           // the points of the last check that was counted
	Of           int               `json:"of"`                               // the most points that the exercise gives
	PassedAt     *time.Time        `json:"passed_at,omitempty"`              // when the exercise was first passed
	PassedAlone  bool              `json:"passed_before_solution,omitempty"` // the exercise was passed before the solution was shown

	// Revealed has the ids of the questions that had no answer when the solution was shown.
	Revealed []string `json:"revealed_questions,omitempty"`

	// PassedFiles has the files of the last check that passed, by name, except originals that the
	// student only had to read. [Marking.GradeAll] grades them if the present files do not pass.
	PassedFiles map[string][]byte `json:"passed_files,omitempty"`

	Pack []byte `json:"pack,omitempty"` // a copy of a teacher's own exercise: see [exercises.Lesson.Pack]
}

// errNewer means that a newer program has saved the work.
var errNewer = errors.New("the work was saved by a newer version of Parley")

// checkVersion returns an error if this program does not know a version of the format.
func checkVersion(version int) error {
	if version > stateVersion {
		return fmt.Errorf("%w (format version %d; this one supports up to %d). Nothing was changed; upgrade Parley to read it",
			errNewer, version, stateVersion)
	}
	return nil
}

// decode reads a State or a Work. It reads the version first, since a newer format can have other
// keys and types.
func decode(b []byte, into any) error {
	var head struct{ Version int }
	_ = json.Unmarshal(b, &head) // the next call reports a mistake
	return cmp.Or(checkVersion(head.Version), json.Unmarshal(b, into))
}

// encode returns the progress as JSON, for the file [StateFile].
func (s *State) encode() []byte {
	b, _ := json.MarshalIndent(s, "", "  ") // never fails for texts, numbers and times
	return append(b, '\n')
}

// Exercise returns the exercise in which the student has made this progress.
func (s *State) Exercise() (*exercises.Lesson, error) {
	switch {
	case s.Format != stateFormat:
		return nil, errors.New("invalid progress file: \"format\" must be \"" + stateFormat + "\"")
	case s.Version > stateVersion:
		return nil, checkVersion(s.Version)
	case s.Pack != nil:
		return exercises.Unpack(s.Lesson, s.Pack)
	}
	if p := stage.PuzzleNamed(s.Lesson); p != nil {
		return asExercise(p), nil
	}
	l, err := Find(s.Lesson)
	if err != nil {
		return nil, fmt.Errorf("unknown exercise %.40q; if the work was saved by a newer version of Parley, upgrade Parley to read it", s.Lesson)
	}
	return l, nil
}

// StorePredictions stores the first answer to each question. Later answers do not replace it.
func (s *State) StorePredictions(results []Result) {
	if s.FirstAnswers == nil {
		s.FirstAnswers = map[string]string{}
	}
	for _, r := range results {
		if _, known := s.FirstAnswers[r.ID]; r.FreeText {
			s.FirstAnswers[r.ID] = "" // it is no prediction; the key says that the student was asked
		} else if r.Kind == Question && !known {
			s.FirstAnswers[r.ID] = r.Given
		}
	}
}

// RecordSolution notes that the solution is shown. The answers that the student has written by now
// become first answers, even if they were never checked. The other questions are revealed.
func (s *State) RecordSolution(l *exercises.Lesson, written map[string]string) {
	s.SolutionUsed = true
	for _, q := range l.Questions {
		switch {
		case q.IsText() || s.FirstAnswers[q.ID] != "" || slices.Contains(s.Revealed, q.ID):
		case written[q.ID] == "":
			s.Revealed = append(s.Revealed, q.ID)
		default:
			s.StorePredictions([]Result{{ID: q.ID, Kind: Question, Given: written[q.ID]}})
		}
	}
}

// Predictions returns the first answers for [Options.First]. A revealed question has an empty one,
// so that it scores like a corrected prediction.
func (s *State) Predictions() map[string]string {
	first := map[string]string{}
	maps.Copy(first, s.FirstAnswers)
	for _, id := range s.Revealed {
		first[id] = ""
	}
	return first
}

// Record adds a grade to the progress, without saving it. A grade with unanswered questions changes
// nothing.
func (s *State) Record(g *Grade, now time.Time) {
	if len(g.Unanswered) > 0 {
		return
	}
	s.Checks++
	s.StorePredictions(g.Results)
	s.Points, s.Of = g.Points, g.Of
	if g.Passed && s.PassedAt == nil {
		at := now.UTC().Truncate(time.Second)
		s.PassedAt, s.PassedAlone = &at, !s.SolutionUsed
	}
	if g.Passed && g.submission != nil {
		s.keepPassed(g.Lesson, g.submission.files)
	}
}

// Work is what a student has done in an exercise in the workbench. The workbench stores it in the
// browser, not in a folder.
type Work struct {
	State
	Answers map[string]string `json:"answers,omitempty"` // the present answer to each question, by the question's id
	Text    string            `json:"text"`              // the text of the file that the student edits
	Title   string            `json:"title,omitempty"`   // of a teacher's own exercise, for lists
}

// NewWork returns the work of a student who has done nothing yet.
func NewWork(l *exercises.Lesson, now time.Time) *Work {
	w, _ := newWork(l, now) // without its pack, Exercise says that there is no such exercise
	return w
}

// newWork is [NewWork], with an error if a teacher's own exercise cannot be packed.
func newWork(l *exercises.Lesson, now time.Time) (w *Work, err error) {
	w = &Work{Text: string(l.Files[l.Edit]), State: State{Format: stateFormat, Version: 1, Lesson: l.ID, Started: now.UTC().Truncate(time.Second), Of: l.Points()}}
	if l.Number == 0 {
		w.Version, w.Title = stateVersion, l.Title
		if w.Pack, err = l.Pack(); err != nil {
			err = &InputError{err}
		}
	}
	return w, err
}

// Files returns the student's files.
func (w *Work) Files(l *exercises.Lesson) map[string][]byte {
	all := maps.Clone(l.Files)
	all[l.Edit], all[exercises.AnswersFile] = []byte(w.Text), l.Answers(w.Answers)
	return all
}
