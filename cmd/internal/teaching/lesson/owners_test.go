package lesson_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// pupil is a student of a random class. The paths of all her work begin with home.
type pupil struct {
	home, name string
	total      int
}

// randomPupil returns what a student hands in, and whether it has the shape of two students' work.
func randomPupil(random *rand.Rand, dir, name string, number int) (p pupil, sent files, hasDrafts bool) {
	l, passes, fails := quickExercise()
	untouched := fails.and(files{"answers.yaml": string(l.Files["answers.yaml"])})
	inCopies := untouched.and(files{"talks.yaml.txt": passes["talks.yaml"], "answers (1).yaml": passes["answers.yaml"]})
	kind := random.IntN(4)
	work := []files{passes, inCopies, fails, untouched}[kind]
	p = pupil{path.Join(dir, name), name, []int{10, 10, 4, 0}[kind]}
	puzzle := firstPuzzle(name, "p-elect.9.t2n7", "timer") // one point
	switch random.IntN(8) {
	case 0:
		return p, work.named(p.home + "/"), false
	case 1:
		p.total++
		return p, work.named("lesson-1/").and(files{"puzzles.json": puzzle}).named(p.home + "/"), false
	case 2:
		return p, untouched.named(l.Folder() + "/").and(work.named(l.Folder() + ".1/")).named(p.home + "/"), false
	case 3:
		return p, untouched.named("draft/").and(work.named("final/")).named(p.home + "/"), true
	case 4:
		p.home += ".zip"
		return p, files{p.home: work.named([]string{"", name + "/", "lesson-1/"}[random.IntN(3)]).zipped()}, false
	case 5:
		p.home = path.Join(dir, fmt.Sprintf("%s_%d_assignsubmission_file", name, number))
		return p, work.named(p.home + "/"), false
	}
	p.home, p.total = path.Join(dir, fmt.Sprint("saved", number)), 11
	return p, files{p.home + ".json": saved(l, name, rightAnswer), p.home + "-puzzles.json": puzzle}, false
}

func tryMarking(t testing.TB, level int, paths ...string) ([]lesson.Summary, error) {
	player := func(*exercises.Lesson) lesson.Player { return quickPlayer{} }
	return lesson.Marking{Player: player, StudentsAt: flagFor(level)}.GradeAll(t.Context(), paths)
}

// Either each student has rows of her own, with her own points, or the report refuses and names the level that gives them.
func TestEachStudentHasHerOwnMarks(t *testing.T) {
	for _, seed := range depth.Seeds[uint64](60) {
		random := rand.New(rand.NewPCG(seed, 3))
		level, sections := 1, []string{""}
		if seed%3 == 0 {
			level, sections = 2, []string{"monday", "friday"}
		}
		class, isAmbiguous := files{}, level == 2
		var pupils []pupil
		for _, section := range sections {
			for _, name := range []string{"alex", "alex", "alex", "ben", "hw12"} {
				p, sent, hasDrafts := randomPupil(random, section, name, len(pupils)+1)
				if slices.ContainsFunc(pupils, func(x pupil) bool { return x.home == p.home }) {
					continue
				}
				isSaved := func(x pupil) bool { return x.name == name && strings.HasPrefix(x.home, path.Join(section, "saved")) }
				if isSaved(p) && slices.ContainsFunc(pupils, isSaved) { // nothing tells whose puzzles are whose
					continue
				}
				class, pupils, isAmbiguous = class.and(sent), append(pupils, p), isAmbiguous || hasDrafts
			}
		}
		top := class.write(t)
		root := top
		if seed%2 == 0 {
			top = filepath.Join(files{"all.zip": class.named("class/").zipped()}.write(t), "all.zip")
			root, level = filepath.Join(top, "class"), level+1
		}
		all, err := tryMarking(t, 0, top)
		if isAmbiguous {
			if !errors.As(err, new(*lesson.InputError)) || all != nil || !strings.Contains(err.Error(), fmt.Sprint("--students-at ", level)) {
				t.Errorf("seed %d: got the error %v for %v, want no marks and level %d", seed, err, pupils, level)
			}
			all, err = tryMarking(t, level, top)
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		wantOwnRows(t, seed, root, pupils, all)
	}
}

func wantOwnRows(t *testing.T, seed uint64, root string, pupils []pupil, all []lesson.Summary) {
	if rows := table(all); len(rows) != len(pupils) {
		t.Errorf("seed %d: got the rows %q, want one for each of %v", seed, rows, pupils)
	}
	lines := sheet(all)
	for _, p := range pupils {
		isHers := regexp.MustCompile("^" + regexp.QuoteMeta(filepath.ToSlash(filepath.Join(root, p.home))) + `($|/|\.json|-puzzles)`)
		names := map[string]bool{}
		for _, line := range lines {
			if !isHers.MatchString(filepath.ToSlash(line["folder"])) {
				continue
			}
			names[line["student"]] = true
			if !strings.HasPrefix(line["student"], p.name) || line["total"] != strconv.Itoa(p.total) {
				t.Errorf("seed %d: %v is reported as %q with the total %s", seed, p, line["student"], line["total"])
			}
		}
		if len(names) != 1 {
			t.Errorf("seed %d: %v is reported as %v", seed, p, names)
		}
	}
}

func TestOneStudentAlone(t *testing.T) {
	l, work, _ := quickExercise()
	other := solved(must(lesson.Find("1"))).and(files{"answers.yaml": ""})
	two := work.named("lesson-1/").and(other.named("lesson-2/")).and(files{"p.json": firstPuzzle("Ana Li", "p-elect.9.t2n7", "")})
	for top, class := range map[string]files{
		"ana":            two.named("ana/"),
		"a/ana":          work.and(other.named("more/")).named("a/ana/"),
		"b/ana":          work.named(l.Folder() + "/").and(work.named(l.Folder() + ".1/")).and(other.named("lesson-1/")).named("b/ana/"),
		"ana/lesson-1":   work.named("ana/lesson-1/"),
		"ana.zip":        {"ana.zip": work.named("lesson-1/").zipped()},
		"a/ana.zip":      {"a/ana.zip": two.zipped()},
		"submission.zip": {"submission.zip": two.named("ana/").zipped()},
	} {
		if got := studentsOf(mark(t, filepath.Join(class.write(t), top))); got != "ana" {
			t.Errorf("%s: got the students %q", top, got)
		}
	}
	odd := work.named("hw2/").and(other.named("week3/final/"))
	for top, class := range map[string]files{"ana": odd.named("ana/"), "ana.zip": {"ana.zip": odd.named("sent/").zipped()}} {
		if got := studentsOf(markAt(t, filepath.Join(class.write(t), top), namedDir)); got != "ana" {
			t.Errorf("%s at level 0: got the students %q", top, got)
		}
	}
}

// Whatever exercises its students have, a section is never graded as one student.
func TestASectionIsNoStudent(t *testing.T) {
	_, work, _ := quickExercise()
	exercises := []files{work, solved(must(lesson.Find("1"))).and(files{"answers.yaml": ""})}
	for _, seed := range depth.Seeds[uint64](20) {
		random := rand.New(rand.NewPCG(seed, 4))
		class, students := files{}, []string{"ana", "hw2"}[:1+random.IntN(2)]
		for i, name := range students {
			dir := "monday/" + name + []string{"/", "/lesson-1/", "/week3/"}[random.IntN(3)]
			class = class.and(exercises[i].named(dir))
		}
		top := class.write(t)
		if all, err := tryMarking(t, 0, top); all != nil || !strings.Contains(fmt.Sprint(err), "--students-at 2") {
			t.Errorf("seed %d: got the students %q and the error %v", seed, studentsOf(all), err)
		}
		if got := studentsOf(markAt(t, top, 2)); got != strings.Join(students, " ") {
			t.Errorf("seed %d: got the students %q", seed, got)
		}
	}
}

func TestNamesakesInSeveralPaths(t *testing.T) {
	_, passes, fails := quickExercise()
	for dirs, want := range map[[2]string][2]string{
		{"ana/", "ana/"}: {"ana (a/ana)", "ana (b/ana)"},
		{"ana_1_assignsubmission_file/", "ana_2_assignsubmission_file/"}: {"ana (1)", "ana (2)"},
	} {
		top := passes.named("a/" + dirs[0]).and(fails.named("b/" + dirs[1])).write(t)
		all := must(tryMarking(t, 0, filepath.Join(top, "a"), filepath.Join(top, "b")))
		if got := table(all); !slices.Equal(got, []string{want[0] + " | 10 ✓", want[1] + failsBoth}) {
			t.Errorf("%v: got %q", dirs, got)
		}
	}
}

func TestWhichCopyOfAFileCounts(t *testing.T) {
	l, passes, fails := quickExercise()
	start, solution := fails["talks.yaml"], passes["talks.yaml"]
	for name, c := range map[string]struct {
		sent   files
		points int
		says   string
	}{
		"untouched":         {fails.and(files{"talks - Copy.yaml": solution}), 10, "graded talks - Copy.yaml"},
		"only saved again":  {fails.and(files{"talks.yaml": "# mine\n" + start, "talks.yaml.txt": solution}), 10, "graded talks.yaml.txt"},
		"an untouched copy": {fails.and(files{"talks (1).yaml": solution, "talks (2).yaml": start}), 10, "not graded: talks (2).yaml"},
		"a broken copy":     {fails.and(files{"talks-2.yaml": "script: ["}), 4, "not graded: talks-2.yaml"},
		"both changed":      {passes.and(files{"answers.yaml": "outcome: adopted", "answers-2.yaml": passes["answers.yaml"]}), 6, "not graded: answers-2.yaml"},
	} {
		for _, dir := range []string{"ana/", "ana_1_assignsubmission_file/"} {
			g := mark(t, c.sent.named(dir).write(t), l)[0]
			if g.Points != c.points || g.Error != "" || !strings.Contains(fmt.Sprint(g.Notes), c.says) {
				t.Errorf("%s in %s: got %d points, the error %q and the remarks %q", name, dir, g.Points, g.Error, g.Notes)
			}
		}
	}
}

func studentsOf(all []lesson.Summary) string {
	var names []string
	for _, g := range all {
		names = append(names, g.Student)
	}
	slices.Sort(names)
	return strings.TrimSpace(strings.Join(slices.Compact(names), " "))
}
