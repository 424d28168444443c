package lesson_test

import (
	"strings"
	"testing"
)

func TestSyntaxErrorKeepsThePredictions(t *testing.T) {
	l, passes, _ := quickExercise()
	for answers, want := range map[string]int{"outcome: lapsed": 4, "outcome: adopted": 0, "outcome: lapsd": 0} {
		g := mark(t, passes.and(files{"talks.yaml": "script: [", "answers.yaml": answers}).write(t), l)[0]
		if g.Points != want || g.Passed || !strings.Contains(g.Error, "talks.yaml:1:") {
			t.Errorf("%s: got %d points and the error %q, want %d and the syntax error", answers, g.Points, g.Error, want)
		}
	}
}
