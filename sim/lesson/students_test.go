package lesson_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/lesson"
)

// randomPlaces returns directories in which a student has started an exercise. Some are inside each other,
// and some were renamed by --again.
func randomPlaces(random *rand.Rand, student string, names []string) []string {
	var places []string
	for range 1 + random.IntN(3) {
		dir := student
		if len(places) > 0 && random.IntN(2) == 0 {
			dir = places[random.IntN(len(places))]
		}
		for range random.IntN(4) {
			dir = path.Join(dir, names[random.IntN(len(names))])
		}
		places = append(places, dir)
		for i := range random.IntN(3) {
			places = append(places, fmt.Sprintf("%s.%d", dir, i+1))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(places)))
}

// TestNoPassedWorkIsLost checks that work anywhere below a student's directory is reported under that student,
// or that a remark names it. A remark is not enough if no directory's name could be a student's.
func TestNoPassedWorkIsLost(t *testing.T) {
	l, passes, _ := quickExercise()
	unanswered := passes.and(files{"answers.yaml": "outcome:"}) // graded without a run
	for seed := range uint64(40) {
		random := rand.New(rand.NewPCG(seed, 1))
		names, isAmbiguous := []string{"hw1", "lesson-2", "week 3", "Exercise 4"}, seed%2 == 1
		if isAmbiguous {
			names = append(names, "mine", "final", "raft")
		}
		students := []string{"ana", "ben", "cy"}[:1+random.IntN(3)]
		class, passed := files{}, map[string]string{}
		for _, student := range students {
			places := randomPlaces(random, student, names)
			for _, dir := range places {
				class = class.and(unanswered.named(dir + "/"))
			}
			passed[student] = places[random.IntN(len(places))]
			class = class.and(passes.named(passed[student] + "/"))
		}
		top := class.write(t)
		if seed%5 == 0 {
			top = filepath.Join(files{"class.zip": class.zipped()}.write(t), "class.zip")
		}
		all := mark(t, top, l)
		for student, dir := range passed {
			i := slices.IndexFunc(all, func(g lesson.Summary) bool { return g.Folder == filepath.Join(top, dir) })
			if i < 0 || !all[i].Passed {
				t.Errorf("seed %d: the pass in %s is not reported", seed, dir)
				continue
			}
			isNamed := strings.Contains(strings.Join(all[i].Notes, "\n"), filepath.FromSlash(dir))
			if all[i].Student != student && !(isAmbiguous && isNamed) {
				t.Errorf("seed %d: %s is reported under %q, with the remarks %q", seed, dir, all[i].Student, all[i].Notes)
			}
		}
	}
}

func TestStudentsOfLayouts(t *testing.T) {
	l, passes, _ := quickExercise()
	work := passes.and(files{"answers.yaml": "outcome:"})
	for _, want := range []map[string]string{
		{"one/hw1": "one", "one/hw1.1": "one", "two/hw1": "two", "two/hw1.1": "two"},
		{"one/mine": "one", "one/mine.1": "one", "one/mine.2": "one", "two/mine": "two"},
		{"one/lesson-01": "one", "one/lesson-01/lesson-18": "one"},
		{"ana": "ana", "ana.1": "ana", "ana.1/lesson-02": "ana", "ben": "ben"},
		{"smith": "smith", "smith.7": "smith.7", "team.1": "team.1", "team.2": "team.2"},
		{"ana/a/b/c/d": "ana", "ana/x/y": "ana", "ben/.old/mine": "ben"},
		{"07/lesson-1": "07", "08/raft/lesson-1": "08"},
		{"a/ana": "ana", "a/ben": "ben", "b/cy": "cy", "b/di": "di"},
		{"class/ana/lesson-1": "ana", "class/ben/lesson-1": "ben"},
		{"week1/ana/mine": "ana", "week2/ana/mine": "ana"},
	} {
		class, got := files{}, map[string]string{}
		for dir := range want {
			class = class.and(work.named(dir + "/"))
		}
		top := class.write(t)
		for _, g := range mark(t, top, l) {
			got[filepath.ToSlash(must(filepath.Rel(top, g.Folder)))] = g.Student
		}
		if !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestWorkWithoutItsProgressFileIsNamed(t *testing.T) {
	l, passes, _ := quickExercise()
	lost := files{"answers.yaml": passes["answers.yaml"], "talks.yaml": passes["talks.yaml"]}
	top := passes.named("ana/lesson-1/").and(lost.named("ben/lesson-1/")).write(t)
	isNamed := func(g lesson.Summary) bool {
		return g.Folder == filepath.Join(top, "ben", "lesson-1") && strings.Contains(g.Error, lesson.StateFile)
	}
	if all := mark(t, top, l); !slices.ContainsFunc(all, isNamed) {
		t.Errorf("the report does not say what Ben's directory lacks: %+v", all)
	}
}
