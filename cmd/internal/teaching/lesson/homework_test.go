package lesson_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// homework returns the solution of an exercise after some replacements, each an old and a new text.
func homework(t *testing.T, number string, pairs ...string) (*exercises.Lesson, map[string][]byte) {
	t.Helper()
	l := must(lesson.Find(number))
	files := must(l.Solution())
	for pair := range slices.Chunk(pairs, 2) {
		before, after, found := strings.Cut(string(files[l.Edit]), pair[0])
		if !found {
			t.Fatalf("the solution has no %q", pair[0])
		}
		files[l.Edit] = []byte(before + pair[1] + after)
	}
	return l, files
}

func TestMarksFollowTheRun(t *testing.T) {
	const (
		next    = "\n  - "
		sides   = "[[washington, paris, warsaw], [london, kyiv]]"
		cut     = "{at: day 4 09:00, cut: {from: paris, to: [london]}, only: entries, settle: false}"
		back    = "{at: day 4 09:00, restart: [paris, london]}"
		consent = "{at: day 2 09:00, consent: truce, by: paris}"
	)
	for _, c := range []struct {
		exercise, name, want string // want is the id of the feedback; "" for a pass
		changes              []string
	}{
		{"2", "a node that is down already", "", []string{"crash: [warsaw]", "crash: [paris, warsaw]"}},
		{"2", "an end at another time", "other-steps", []string{"crash: [warsaw]", "crash: warsaw, for: 3d"}},
		{"3", "an isolation", "", []string{"cut: {from: kyiv, to: paris}", "isolate: kyiv"}},
		{"4", "a restart for the check's crash", "other-steps", []string{"script:", "script:" + next + "{at: 3d8h, restart: london}"}},
		{"5", "Washington moves", "", []string{sides, "[[paris], [washington, london, kyiv, warsaw]]"}},
		{"5", "the same as an isolation", "", []string{"partition: " + sides, "isolate: paris"}},
		{"5", "a heal that names nodes", "", []string{"heal: everything}", "heal: london}" + next + "{at: 8d, heal: kyiv}"}},
		{"5", "half a heal", "other-steps", []string{"heal: everything", "heal: kyiv"}},
		{"5", "an end beside the heal", "", []string{sides, sides + ", for: 6d"}},
		{"5", "an early end", "other-steps", []string{sides, sides + ", for: 1d"}},
		{"5", "one direction", "other-steps", []string{"partition: " + sides, "cut: {from: kyiv, to: paris}"}},
		{"14", "a cut to a node that is down", "too-many", []string{"to: [london]", "to: [moscow]"}},
		{"14", "a cut after the entries", "too-many", []string{next + cut, "", back, back + next + cut}},
		{"14", "a cut with its end", "", []string{"to: [london]}", "to: [london]}, for: 1d"}},
		{"16", "a length", "", []string{"wipe: paris}" + next + "{at: day 3 09:00, restart: paris}", "wipe: paris, for: 6h}"}},
		{"18", "two lines", "", []string{"[london, warsaw, kyiv]}", "london}" + next + "{at: day 5 09:00, restart: [kyiv, warsaw]}"}},
		{"19", "a length", "", []string{"[paris, warsaw]}", "warsaw}" + next + "{at: day 3 09:00, crash: paris, for: 4d}",
			next + "{at: day 7 09:00, restart: paris}", ""}},
		{"19", "all come back", "other-steps", []string{"restart: paris", "restart: everything"}},
		{"19", "the consent before the cut", "other-steps", []string{next + consent, "", "script:", "script:" + next + consent}},
		{"19", "time to react", "other-steps", []string{"entries, settle: false", "entries"}},
	} {
		t.Run(c.exercise+"/"+c.name, func(t *testing.T) {
			l, files := homework(t, c.exercise, c.changes...)
			var got lesson.Result
			if wrong := firstWrong(grade(t, l, files, 1)); wrong != nil {
				got = *wrong
				t.Log(got.Feedback)
			}
			if got.FeedbackID != c.want {
				t.Errorf("got the feedback %q, want %q", got.FeedbackID, c.want)
			}
		})
	}
}

// TestOldEntryIsMarkedByTheLogs compares the marks of exercise 14 with what the nodes have stored.
func TestOldEntryIsMarkedByTheLogs(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it grades 15 cuts")
	}
	for _, form := range []string{"[paris, %s]", "{from: paris, to: %s}", "{from: %s, to: paris}",
		"{from: paris, to: %s}, only: entries", "{from: %s, to: paris}, only: entries"} {
		for _, id := range []string{"london", "warsaw", "kyiv"} {
			cut := fmt.Sprintf(form, id)
			l, files := homework(t, "14", "{from: paris, to: [london]}, only: entries", cut)
			stored, isOver := map[string]bool{}, false
			watch := func(e sim.Event) {
				isOver = isOver || e.Kind == sim.EventDown && e.Capital == "warsaw"
				if e.Kind == sim.EventStored && e.RaftTerm >= 4 && !isOver {
					stored[e.Capital] = true
				}
			}
			must(sim.Play(t.Context(), must(scenarios.Parse(l.Edit, files[l.Edit])), sim.Options{Watch: watch}))
			if g := grade(t, l, files, 1); g.Passed != (len(stored) == 3) {
				t.Errorf("cut: %s: %v have stored Paris's new entry, but the marks are:\n%s", cut, stored, marksOf(g))
			}
		}
	}
}

// TestRunsAdviseNothingForbidden reads what "parley run" says of each exercise's own file.
func TestRunsAdviseNothingForbidden(t *testing.T) {
	for _, l := range allLessons(t) {
		s := must(scenarios.Parse(l.Edit, l.Files[l.Edit]))
		s.Warnings = lesson.Warnings(l, s)
		if l.Number == 8 { // its task is the rule that reads the weights
			s.Warnings = slices.DeleteFunc(s.Warnings, func(w model.Problem) bool { return strings.Contains(w.Path, ".weights.") })
		}
		if len(s.Warnings) > 0 {
			t.Errorf("%s has warnings, which ask for changes outside its task: %v", l.ID, s.Warnings)
		}
		hasFaults := slices.ContainsFunc(s.Script, func(step model.Step) bool { return step.Fault != nil })
		if !hasFaults || len(s.Plans) == 0 || testing.Short() && l.Number != 4 {
			continue
		}
		r := must(sim.Play(t.Context(), s, sim.Options{}))
		run := &report.Run{Scenario: s, On: r.On, Report: r}
		warnings, _ := report.Warnings(run, l.Files[l.Edit])
		namesKey := slices.ContainsFunc(warnings, func(w report.Warning) bool { return strings.Contains(w.Cure, "answers_wait") })
		if namesKey {
			t.Errorf("the run of %s warns: %v", l.ID, warnings)
		}
		for _, step := range report.Captions(run) {
			if strings.Contains(step.Text, "answers_wait") {
				t.Errorf("the run of %s says: %s", l.ID, step.Text)
			}
		}
	}
}

func TestFeedbackNamesALeftoverPolicy(t *testing.T) {
	const remark = "still has Dogwood's policy"
	l, files := homework(t, "15", "  dogwood:", "  dogwood: {policy: {replies_in: 3d, joins: {force: 3}}}")
	if wrong := firstWrong(grade(t, l, files, 1)); wrong == nil || !strings.Contains(wrong.Feedback, remark) {
		t.Errorf("with the policy: got %+v, want %q", wrong, remark)
	}
	l, files = homework(t, "15", "by_at_least: 4", "by_at_least: 3")
	if wrong := firstWrong(grade(t, l, files, 1)); wrong == nil || strings.Contains(wrong.Feedback, remark) {
		t.Errorf("without the policy: got %+v, want other feedback", wrong)
	}
}
