package lesson_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/exercises"
)

var placeholder = regexp.MustCompile(`\{[a-z]+\}`)

// onlyInDiscussion has, by exercise, the misunderstandings in its notes that change neither a
// prediction nor a file. They are wrong explanations of what a run shows.
var onlyInDiscussion = map[int][]int{2: {3, 4}, 4: {3}, 9: {2}, 12: {2, 4}, 13: {1}, 14: {3, 4}, 15: {2}}

// TestWrongSolutions checks that each typical wrong solution gets its feedback, and that each text
// in lessons.Lesson.Feedback and each common misunderstanding in the notes is tested.
func TestWrongSolutions(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: the wrong solutions")
	}
	for _, l := range allLessons(t) {
		t.Run(l.ID, func(t *testing.T) {
			tested := map[string]bool{}
			if len(l.Wrong) < 3 {
				t.Errorf("%d wrong solutions, want at least 3", len(l.Wrong))
			}
			for _, w := range l.Wrong {
				tested[w.Feedback] = true
				files, err := l.WrongFiles(&w)
				if err != nil {
					t.Fatal(err)
				}
				g := grade(t, l, files, 2)
				wrong := firstWrong(g)
				switch {
				case g.Passed || wrong == nil:
					t.Errorf("the wrong solution %s passed, want the feedback %s", w.Name, w.Feedback)
				case wrong.FeedbackID != w.Feedback:
					t.Errorf("the wrong solution %s: got the feedback %s (%s), want %s", w.Name, wrong.FeedbackID, wrong.Feedback, w.Feedback)
				case wrong.Feedback == "" || placeholder.MatchString(wrong.Feedback):
					t.Errorf("%s: feedback = %q, want a text without placeholders", w.Name, wrong.Feedback)
				}
			}
			_, notes, _ := strings.Cut(l.Notes, "Common misunderstandings")
			for n := 1; n <= strings.Count(notes, "- Students say:"); n++ {
				shown := slices.ContainsFunc(l.Wrong, func(w exercises.Wrong) bool { return w.Note == n })
				if shown == slices.Contains(onlyInDiscussion[l.Number], n) {
					t.Errorf("misunderstanding %d of the notes must have a wrong solution with note: %[1]d, or be in onlyInDiscussion", n)
				}
			}
			for id := range l.Feedback {
				if !tested[id] {
					t.Errorf("no wrong solution gets the feedback %s", id)
				}
			}
		})
	}
}
