package lesson_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// quickExercise returns an exercise that is graded with one seed, and a folder that passes and one that fails.
func quickExercise() (l *exercises.Lesson, passes, fails files) {
	l = exercise(exercises.Template(), "    points: 2\n", "    points: 2\n    seeds: 1\n", "    points: 4\n    expect", "    points: 4\n    seeds: 1\n    expect")
	passes = solved(l)
	return l, passes, passes.and(files{"talks.yaml": string(l.Files["talks.yaml"])})
}

const failsBoth = " | 4 ✗ | fails “The truce is adopted”; fails “It is also adopted if South's node fails on day 4”"

func TestNameOfACourseIsNoStudent(t *testing.T) {
	l, passes, fails := quickExercise()
	moodle := passes.named("ana_101_assignsubmission_file/").and(fails.named("ben_102_assignsubmission_file/"))
	canvas := passes.named("ana_101_5000_").and(fails.named("ben_102_5001_"))
	plain := passes.named("ana/").and(fails.named("ben/"))
	const course = "POLS_301_2026_Fall-Exercise 1-4821"
	for top, class := range map[string]files{
		course + ".zip":                  {course + ".zip": moodle.zipped()},
		course:                           moodle.named(course + "/"),
		"all.zip":                        {"all.zip": files{course + ".zip": moodle.zipped()}.zipped()},
		"pols_301_2026_fall-one-7.zip":   {"pols_301_2026_fall-one-7.zip": moodle.zipped()},
		".":                              moodle.named("pols_301_2026_fall-one-7/"),
		"pols_301_2026_submissions.zip":  {"pols_301_2026_submissions.zip": canvas.zipped()},
		"POLS_301_2026_Fall":             plain.named("POLS_301_2026_Fall/"),
		"POLS_301_2026_Fall_classes.zip": {"POLS_301_2026_Fall_classes.zip": plain.zipped()},
	} {
		want := []string{"ana | 10 ✓", "ben" + failsBoth}
		if got := table(mark(t, filepath.Join(class.write(t), top), l)); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", top, got, want)
		}
	}
}

func TestNamesFromCanvas(t *testing.T) {
	l, passes, _ := quickExercise()
	for _, c := range []struct{ student, pattern string }{
		{"ana", "ana_3101_%d_%s-0a1b2c3d-1111-4222-8333-444455556660%s"},
		{"team_2", "team_2_3101_%d_%s%s"},
		{"team_12", "team_12_LATE_3101_%d_%s-3%s"},
		{"class_2026", "class_2026_3101_%d_%s%s"},
	} {
		download := files{}
		for name, content := range passes {
			ending := filepath.Ext(name)
			download[fmt.Sprintf(c.pattern, 6000+len(download), name[:len(name)-len(ending)], ending)] = content
		}
		lines := sheet(mark(t, files{"submissions.zip": download.zipped()}.write(t), l))
		if len(lines) != 1 || lines[0]["student"] != c.student || lines[0]["student_id"] != "3101" || lines[0]["points"] != "10" {
			t.Errorf("%s: got %q, want 10 points for the number 3101", c.student, lines)
		}
	}
}

func TestPassOutlivesExperiments(t *testing.T) {
	l, passes, fails := quickExercise()
	passing := map[string][]byte{}
	for name := range l.Files {
		passing[name] = []byte(passes[name])
	}
	work := lesson.NewWork(l, time.Time{})
	work.Record(must(lesson.GradeFiles(t.Context(), l, passing, quickPlayer{}, lesson.Options{})), time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC))
	progress := func() files { return files{lesson.StateFile: string(must(json.Marshal(work.State)))} }
	work.Answers = rightAnswer // and its text is the unsolved one
	class := fails.and(progress()).named("ana/").
		and(fails.and(progress()).and(files{"talks.yaml": "script: ["}).named("ben/")).
		and(files{"cy.json": string(must(json.Marshal(map[string]any{"exercises": []any{work}})))})
	work.PassedFiles["talks.yaml"] = []byte("# Tr\xeave\n" + passes["talks.yaml"]) // 0.20.0 stored Windows-1252 as it was
	class = class.and(fails.and(progress()).named("cz/"))
	work.PassedFiles["talks.yaml"] = l.Files["talks.yaml"] // a pass that was only written into the progress
	class = class.and(fails.and(progress()).named("di/"))

	const kept = " | 10 ✓ | graded on the most recent passing version"
	want := []string{"ana" + kept, "ben" + kept, "cy" + kept, "cz" + kept,
		"di" + failsBoth + "; the saved progress shows that the work passed on 2026-03-02"}
	for _, packed := range []files{class, {"class.zip": class.zipped()}} {
		dir := packed.write(t)
		if packed["class.zip"] != "" {
			dir = filepath.Join(dir, "class.zip")
		}
		if got := table(mark(t, dir, l)); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
