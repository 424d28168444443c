// Package lesson grades exercises. It plays the files of a student several times, with different
// seeds, and reports the first mistake of each check.
//
// The exercises are in scenarios/exercises, or in a teacher's own folder: see [Load]. Their checks are
// data, which expect.go carries out. Checks that expectations cannot express have code, in
// systems.go, compaction.go and negotiation.go. The package also manages the
// folder of a student, and never overwrites work in it. The caller provides a [Player], which plays
// the scenarios.
package lesson

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Game is a run that is to be played: one scenario with one seed.
type Game struct {
	File string // path of the scenario, for messages; a program that plays a capital runs in the folder of this path
	Text []byte // the text of the scenario
	Seed int64  // for the random numbers of the run
}

// Played is the result of a game.
type Played struct {
	Report *sim.Report // nil if the game could not be played; then Err says why
	Err    error
}

// Player plays games, and returns their results in the same order. If a scenario has a mistake, the
// player may play nothing, and return only one result with the error.
type Player interface {
	Play(ctx context.Context, games []Game) []Played
}

// Moment is the point in a run at which something went wrong, or the end of the run.
type Moment struct {
	Game   Game          // the scenario and the seed of the run
	At     terms.Instant // scenario time
	Item   int           // the index in the report's timeline; -1 if the timeline is empty
	Report *sim.Report   // the report on the run
}

// The kinds of a [Result].
const (
	Question = "question"
	Check    = "check"
)

// Result is the result of a question or a check. Its JSON is part of what parley lesson prints.
type Result struct {
	ID       string `json:"id"`                  // the id of the question or of the check
	Kind     string `json:"kind"`                // Question or Check
	Held     bool   `json:"held"`                // the answer is right, or the condition is met
	Skipped  bool   `json:"skipped,omitempty"`   // not checked, since the check that it comes after failed, or the file is unreadable or has a forbidden change
	FreeText bool   `json:"free_text,omitempty"` // a question that the teacher marks; it holds, even without an answer
	Given    string `json:"given,omitempty"`     // the answer to a question
	Points   int    `json:"points"`              // the points that the student gets
	Of       int    `json:"of"`                  // the most points that are possible
	Runs     int    `json:"runs,omitempty"`      // how many runs the check has judged
	Feedback string `json:"feedback,omitempty"`  // what the student reads about the result

	Text       string  `json:"-"` // the question, or the condition that must be met
	FeedbackID string  `json:"-"` // the id of Feedback, such as too-many; for a wrong answer: QUESTION=ANSWER, such as stored=3; for a right answer: ""
	Moment     *Moment `json:"-"` // where the run went wrong; nil if it did not, or if this is not shown
}

// Grade is the result of an exercise.
type Grade struct {
	Lesson     *exercises.Lesson
	Results    []Result
	Passed     bool     // all answers are right, and all conditions are met
	Points, Of int      // the points that the student gets, and the most that are possible
	Unanswered []string // the ids of the questions without an answer; if there are any, [GradeFiles] plays nothing

	address     string            // of a puzzle
	otherFormat string            // the format under which the file was graded, if it has another
	submission  *submission       // has the runs, for Tries
	texts       map[string]string // the answers in free text, by the question's id
	unreadable  error             // why the scenario cannot be read, if only the predictions were graded
}

// FileFails reports whether the student's file was checked, and does not meet a condition.
func (g *Grade) FileFails() bool {
	return slices.ContainsFunc(g.Results, func(r Result) bool { return r.Kind == Check && !r.Held })
}

// Verdict says whether the exercise is passed, and under which defaults if the file has others.
func (g *Grade) Verdict() string {
	if g.otherFormat == "" {
		return g.score()
	}
	const note = " Your file was graded with this exercise's defaults. To run it the same way, set format: "
	return g.score() + note + g.otherFormat
}

func (g *Grade) score() string {
	if g.Passed {
		return fmt.Sprintf("Passed, with %d of %d points.", g.Points, g.Of)
	}
	return fmt.Sprintf("Not passed yet: %d of %d points.", g.Points, g.Of)
}

// Moment returns the moment of the first result that has one, or nil if no result has one.
func (g *Grade) Moment() *Moment {
	for i := range g.Results {
		if m := g.Results[i].Moment; m != nil {
			return m
		}
	}
	return nil
}

// Options say how an exercise is graded.
type Options struct {
	Seeds  int               // how many seeds the checks can use; 0: as many as each check names, or DefaultSeeds
	First  map[string]string // the student's first answers, by the question's id; nil: none yet
	Folder string            // where the files are, for messages and programs

	skipsMistyped bool // a mistyped answer or scenario gets no points, instead of being an error
	skipsBlank    bool // a blank prediction gets no points, instead of stopping the grading
}

// DefaultSeeds is the number of seeds if Options.Seeds is 0.
const DefaultSeeds = 5

// InputError is a mistake that the user can correct, such as a wrong folder or a file that cannot
// be read.
type InputError struct{ Err error }

func (e *InputError) Error() string { return strings.TrimRight(e.Err.Error(), "\n") }
func (e *InputError) Unwrap() error { return e.Err }

// inputf returns an [InputError] with this message.
func inputf(format string, args ...any) error { return &InputError{fmt.Errorf(format, args...)} }

// gradeAsWritten is like [GradeFiles], but reads each file under its own format.
func gradeAsWritten(ctx context.Context, l *exercises.Lesson, files map[string][]byte, player Player, o Options) (*Grade, error) {
	name := filepath.Join(o.Folder, exercises.AnswersFile)
	answers, err := answersIn(l, name, files[exercises.AnswersFile], o.skipsMistyped)
	if err != nil {
		return nil, err
	}
	s := &submission{ctx: ctx, lesson: l, files: files, folder: o.Folder, player: player, seeds: o.Seeds, played: map[string]*run{}}
	if s.given, err = scenarios.ParseFrom(model.StoredUpTo20, l.Edit, l.Files[l.Edit]); err != nil {
		if l.Number == 0 {
			return nil, inputf("the exercise's original file has an error; please tell your teacher: %w", err)
		}
		return nil, fmt.Errorf("cannot read the exercise's original file. This is a bug in Parley, not a mistake in your file. "+
			"Please report it (see “Report a bug” in Parley's CONTRIBUTING.md): %w", err)
	}
	g := &Grade{Lesson: l, Of: l.Points(), submission: s, texts: map[string]string{}}
	s.mine, g.unreadable = scenarios.ParseFrom(model.StoredUpTo20, filepath.Join(o.Folder, l.Edit), files[l.Edit])
	if g.unreadable != nil && !o.skipsMistyped {
		return nil, &InputError{mistypedError{g.unreadable}}
	}
	for _, q := range l.Questions {
		if answer, isReadable := answers[q.ID]; q.IsText() {
			g.texts[q.ID] = answer
		} else if isReadable && answer == "" {
			g.Unanswered = append(g.Unanswered, q.ID)
		}
	}
	if len(g.Unanswered) > 0 && (!o.skipsBlank || g.isUntouched()) {
		return g, nil
	}
	var checks []Result
	if g.unreadable != nil {
		checks = skippedChecks(l)
	} else if checks, err = s.gradeChecks(); err != nil {
		return nil, err
	}
	g.Results = append(GradePredictions(l, answers, o.First), checks...)
	g.Passed = true
	for _, r := range g.Results {
		g.Points += r.Points
		g.Passed = g.Passed && r.Held
	}
	return g, nil
}

func skippedChecks(l *exercises.Lesson) (all []Result) {
	for _, c := range l.Checks {
		all = append(all, Result{ID: c.ID, Kind: Check, Text: c.Text, Of: c.Points, Skipped: true})
	}
	return all
}

// gradeChecks carries out the checks. Each is scored by itself, unless it comes after another. A
// change that the exercise does not allow fails the first check, and leaves out the others.
func (s *submission) gradeChecks() (all []Result, err error) {
	forbidden, held := checkUnchangedParts(s), map[string]bool{"": true}
	for i, c := range s.lesson.Checks {
		r := Result{ID: c.ID, Kind: Check, Text: c.Text, Of: c.Points, Skipped: forbidden != nil && i > 0 || c.Test != nil && !held[c.After]}
		if !r.Skipped {
			m := forbidden
			if how := s.checkFor(&c); m == nil {
				m, r.Runs = s.firstMistake(how, how.seeds)
				if m != nil && how.remark != nil {
					m.text = strings.TrimSpace(how.remark(s) + " " + m.text)
				}
			}
			if errors.As(s.err, new(*InputError)) && slices.ContainsFunc(all, func(r Result) bool { return !r.Held }) {
				// The file is wrong anyway, and the student needs the feedback on that.
				m, s.err = &mistake{id: "not-played", text: s.err.Error()}, nil
			} else if s.err != nil {
				return nil, s.err
			}
			if r.Held = m == nil; r.Held {
				r.Points = c.Points
			} else {
				r.Feedback, r.FeedbackID, r.Moment = m.text, m.id, m.moment
			}
		}
		all, held[c.ID] = append(all, r), r.Held
	}
	return all, nil
}

// Try is the result of a student's file, or of a changed copy of it, with one seed.
type Try struct {
	Report  *sim.Report   // the report on the run that went wrong; if At is 0, on the first run of the check
	Mistake string        // the feedback; "" if nothing went wrong
	At      terms.Instant // when it went wrong; 0 if nothing went wrong, or if this moment is not shown
}

// Tries returns one result for each seed of the check that failed, with what went wrong with this
// seed. If no check failed, the results are those of the first check. Tries plays nothing again.
func (g *Grade) Tries() (all []Try) {
	s := *g.submission
	s.player = nil
	if len(s.played) == 0 {
		return nil
	}
	i := slices.IndexFunc(g.Results[len(g.Lesson.Questions):], func(r Result) bool { return !r.Held })
	failed := s.checkFor(&g.Lesson.Checks[max(0, i)])
	variants := failed.variants(&s)
	failed.variants, failed.enough = func(*submission) []variant { return variants }, 0
	for _, seed := range failed.seeds {
		var runs []*run
		for _, v := range variants {
			runs = append(runs, s.play(v, []int64{seed})...)
		}
		if len(runs) == 0 {
			continue
		}
		t := Try{Report: runs[0].Report}
		if m, _ := s.firstMistake(failed, []int64{seed}); m != nil {
			t.Mistake = m.text
			if m.moment != nil {
				t.Report, t.At = m.moment.Report, m.moment.At
			}
		}
		all = append(all, t)
	}
	return all
}

// NormalizeAnswers returns the answers of a student in the spelling of the exercise. It ignores the
// difference between small and capital letters. It leaves out empty answers, and answers to unknown
// questions.
func NormalizeAnswers(l *exercises.Lesson, answers map[string]string) (map[string]string, error) {
	all := map[string]string{}
	for i := range l.Questions {
		q := &l.Questions[i]
		given := strings.TrimSpace(answers[q.ID])
		if q.IsText() {
			if given != "" {
				all[q.ID] = given
			}
			continue
		}
		known := []string{"a whole number"} // the possible answers
		if len(q.Options) > 0 {
			known = nil
		}
		if n, err := strconv.ParseUint(given, 10, 31); err == nil && len(q.Options) == 0 {
			all[q.ID] = fmt.Sprint(n)
		}
		for _, o := range q.Options {
			if strings.EqualFold(o.Is, given) {
				all[q.ID] = o.Is
			}
			known = append(known, strconv.Quote(o.Is))
		}
		if given != "" && all[q.ID] == "" {
			return nil, fmt.Errorf("%s: the answer must be %s, not %.40q", q.ID, strings.Join(known, " or "), given)
		}
	}
	return all, nil
}

// GradePredictions grades the answers to the questions. The parameter firstAnswers has what the
// student answered at first. It is nil if the student answers for the first time. A right answer
// after a wrong first answer gets half of the points.
func GradePredictions(l *exercises.Lesson, answers, firstAnswers map[string]string) []Result {
	all := make([]Result, len(l.Questions))
	for i, q := range l.Questions {
		given := answers[q.ID]
		r := Result{ID: q.ID, Kind: Question, Text: q.Ask, Given: given, Of: q.Points, Held: given == q.Answer}
		switch before, answered := firstAnswers[q.ID]; {
		case q.IsText():
			r.FreeText, r.Held, r.Of = true, true, 0
		case given == "":
			r.FeedbackID, r.Feedback = q.ID+"=", "The answer to this question is missing or invalid."
		case !r.Held:
			r.FeedbackID, r.Feedback = q.ID+"="+given, cmp.Or(q.Feedback[given], q.Feedback["*"], "This answer is incorrect.")
		case answered && before != q.Answer:
			r.Points, r.Feedback = q.Points/2, q.Why
		default:
			r.Points, r.Feedback = q.Points, q.Why
		}
		all[i] = r
	}
	return all
}
