package lesson

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// A student can no longer correct work that was handed in, so a blank or mistyped answer costs only its own points,
// and a scenario that cannot be read costs only those of the checks.

// mistypedError is a mistake in answers.yaml, or one that makes the scenario unreadable.
type mistypedError struct{ error }

func (e mistypedError) Unwrap() error { return e.error }

// answersError marks a mistypedError that is about answers.yaml.
type answersError struct{ error }

func (e answersError) Unwrap() error { return e.error }

// gradeHandedIn is like [GradeFiles], but also grades work with blank predictions.
// If something is mistyped, it returns both the error and a grade for the rest.
func gradeHandedIn(ctx context.Context, l *exercises.Lesson, files map[string][]byte, player Player, o Options) (*Grade, error) {
	o.skipsBlank = true
	g, mistake := GradeFiles(ctx, l, files, player, o)
	if !errors.As(mistake, new(mistypedError)) {
		return g, mistake
	}
	o.skipsMistyped = true
	g, err := GradeFiles(ctx, l, files, player, o)
	if err != nil {
		return nil, errors.Join(mistake, err)
	}
	g.Passed = false
	if g.unreadable != nil && errors.As(mistake, new(answersError)) {
		return g, errors.Join(mistake, g.unreadable)
	}
	return g, mistake
}

// isUntouched reports whether the student has neither made a prediction nor changed what the files mean.
// Such work earns nothing, even if the exercise's original file meets a check.
func (g *Grade) isUntouched() bool {
	s, l := g.submission, g.Lesson
	if g.unreadable != nil || len(g.Unanswered)+len(g.texts) < len(l.Questions) {
		return false
	}
	for name, original := range l.Files {
		if name != l.Edit && name != exercises.AnswersFile && !bytes.Equal(s.files[name], original) {
			return false
		}
	}
	return reflect.DeepEqual(partsOf(s.mine), partsOf(s.given))
}

// answersIn returns the answers in the spelling of the exercise. An unanswered question has "",
// and one whose mistyped answer is skipped has no key.
func answersIn(l *exercises.Lesson, name string, src []byte, skipsMistyped bool) (map[string]string, error) {
	if !skipsMistyped {
		written, err := readAnswers(l, name, src)
		if err != nil {
			return nil, &InputError{mistypedError{answersError{err}}}
		}
		if _, err := NormalizeAnswers(l, written); err != nil {
			return nil, inputf("%s: %w", name, mistypedError{answersError{err}})
		}
	}
	return readableAnswers(l, src), nil
}

// readableAnswers is like answersIn, and skips the mistyped answers.
func readableAnswers(l *exercises.Lesson, src []byte) map[string]string {
	written, malformed := readAnswers(l, "", src)
	answers := map[string]string{}
	for _, q := range l.Questions {
		answer, found := written[q.ID], true
		if malformed != nil {
			answer, found = answerOnItsLine(q.ID, src)
		}
		if valid, err := NormalizeAnswers(l, map[string]string{q.ID: answer}); found && err == nil {
			answers[q.ID] = valid[q.ID]
		}
	}
	return answers
}

// answerOnItsLine reads one answer from a file that cannot be read as a whole.
func answerOnItsLine(id string, src []byte) (answer string, found bool) {
	file, err := textfile.Decode(src)
	if err != nil {
		return "", false
	}
	var own []byte
	for line := range strings.Lines(string(file.Text)) {
		if key, _, _ := strings.Cut(line, ":"); strings.TrimSpace(key) == id {
			own = append(own, line...)
		}
	}
	answers, err := scenarios.ReadAnswers("", own, []string{id})
	return answers[id], own != nil && err == nil
}
