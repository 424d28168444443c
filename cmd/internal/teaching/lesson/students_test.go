//go:build !short

package lesson_test

import (
	"archive/zip"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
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

// handIn is something that a student has put into the directory of a class.
type handIn struct {
	student, path      string
	isReadable, passes bool
}

// randomClass returns a class with directories, copies of them, archives and files that cannot be read.
func randomClass(random *rand.Rand, names []string, passes files) (class files, handIns []handIn) {
	unanswered := passes.and(files{"answers.yaml": "outcome:"})
	another := solved(must(lesson.Find("1"))).and(files{"answers.yaml": "stored:\nconsents:\noutcome:"})
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	class = files{}
	for _, student := range []string{"ana", "ben", "cy"}[:1+random.IntN(3)] {
		if random.IntN(4) == 0 {
			name := pick("work.tar.gz", "essay.pdf", "cut.zip", "cut.json", "talks.yaml")
			file := path.Join(student, pick("", "sent", "a/b"), name)
			class[file] = "?"
			handIns = append(handIns, handIn{student: student, path: file})
			continue
		}
		places := randomPlaces(random, student, names)
		passed := pick(places...)
		for _, dir := range places {
			work := []files{unanswered, another}[random.IntN(2)]
			if dir == passed {
				work = passes
			}
			class = class.and(work.named(dir + "/"))
			handIns = append(handIns, handIn{student, dir, true, dir == passed})
		}
		extra := handIn{student: student, path: path.Join(pick(student, passed), pick(names...), "hw9")}
		if extra.isReadable = random.IntN(2) == 0; extra.isReadable {
			inside := pick("lesson-1", ".stash/lesson-1")
			class[extra.path+".zip"] = unanswered.named(inside + "/").zipped()
			extra.path += ".zip/" + inside
		} else {
			extra.path += pick(".7z", ".tgz", ".zip")
			class[extra.path] = "?"
		}
		handIns = append(handIns, extra)
	}
	return class, handIns
}

// isReportedIn reports whether a summary grades the hand-in, or names it as not graded.
func (h handIn) isReportedIn(g lesson.Summary, top string) bool {
	file := filepath.Join(top, h.path)
	if h.isReadable {
		return g.Folder == file && g.Error == "" && g.Passed == h.passes
	}
	isInFolder := strings.HasPrefix(file, g.Folder) && strings.Contains(g.Error, path.Base(h.path))
	return g.Error != "" && (g.Folder == file || isInFolder)
}

// TestNoHandInIsLost checks that every hand-in is graded or named as not graded, under its student's name.
func TestNoHandInIsLost(t *testing.T) {
	l, passes, _ := quickExercise()
	names := []string{"hw1", "lesson-2", "week 3", "Exercise 4", "mine", "final", "raft"}
	for _, seed := range depth.Seeds[uint64](40) {
		class, handIns := randomClass(rand.New(rand.NewPCG(seed, 1)), names, passes)
		level, section := 1, ""
		if seed%3 == 0 || seed%5 == 0 {
			level, section = 2, "section/"
		}
		class = class.named(section)
		top := class.write(t)
		if seed%5 == 0 {
			top = filepath.Join(files{"class.zip": class.zipped()}.write(t), "class.zip")
		}
		all := markAt(t, top, level, l)
		for _, h := range handIns {
			i := slices.IndexFunc(all, func(g lesson.Summary) bool { return h.isReportedIn(g, filepath.Join(top, section)) })
			if i < 0 {
				t.Errorf("seed %d: %s is not reported", seed, h.path)
				continue
			}
			g := all[i]
			if want, _, _ := strings.Cut(h.path, "/"); g.Student != want {
				t.Errorf("seed %d: %s is reported under %q, with the remarks %q", seed, h.path, g.Student, g.Notes)
			}
		}
		hasUnreadable := slices.ContainsFunc(handIns, func(h handIn) bool { return !h.isReadable })
		for _, rows := range [][]lesson.Summary{all, lesson.OnlyExercise(all, l)} {
			if status := lesson.Status(rows); (status == sim.StatusInvalid) != hasUnreadable {
				t.Errorf("seed %d: got the status %d for %v", seed, status, handIns)
			}
		}
	}
}

func TestStudentsOfLayouts(t *testing.T) {
	l, passes, _ := quickExercise()
	work := passes.and(files{"answers.yaml": "outcome:"})
	for _, want := range []map[string]string{
		{"one/lesson-1": "one", "one/lesson-1.1": "one", "one/lesson-1.2": "one", "two/" + l.Folder(): "two"},
		{"one/lesson-01": "one", "one/lesson-01/lesson-18": "one"},
		{"ana": "ana", "ana.1": "ana", "ana.1/lesson-02": "ana", "ben": "ben"},
		{"smith": "smith", "smith.7": "smith.7", "team.1": "team.1", "team.2": "team.2"},
		{"07/lesson-1": "07", "hw1": "hw1", "hw2": "hw2"},
		{"ab12/lesson-1": "ab12", "hw12/lesson-1": "hw12", "week7/lesson-1": "week7"},
		{"hw12/lesson-1": "hw12", "hw34/lesson-1": "hw34"},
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

func TestUnusualHandIns(t *testing.T) {
	l, work, _ := quickExercise()
	other := solved(must(lesson.Find("1"))).and(files{"answers.yaml": "stored:\nconsents:\noutcome:"})
	in := func(dirs ...string) files {
		class := files{}
		for _, dir := range dirs {
			class = class.and(work.named(dir + "/"))
		}
		return class
	}
	by := func(student string) string { return saved(l, student, rightAnswer) }
	ana, copies := in("ana/lesson-1"), in("ana/draft", "ana/final", "ben/draft", "ben/final")
	renamed := files{"lesson-1.json": work["lesson.json"], "talks-2.yaml": work["talks.yaml"],
		"answers (1).yaml": work["answers.yaml"]}
	moodle := work.and(files{"more.rar": "?"}).named("ana_1_assignsubmission_file/")
	for name, c := range map[string]struct {
		class    files
		level    int
		students string
		status   sim.Status
		says     string // "" if the report must have no remark
	}{
		"copies at a level": {copies, 1, "ana ben", 0, "same submission as ben "},
		"namesakes":         {in("a/ana").and(other.named("b/ana/")), 2, "ana (a/ana) ana (b/ana)", 1, "ana (b/ana), 1: no prediction"},
		"saved namesakes":   {files{"1.json": by("Al"), "2.json": by("Al")}, 1, "Al (1.json) Al (2.json)", 0, ""},
		"above the level":   {in("a/ana", "ben"), 2, "ana ben", 0, "above the level"},
		"work at the level": {in("a/ana", "ben/lesson-1"), 2, "ana lesson-1", 0, filepath.Join("ben", "lesson-1")},
		"a login at it":     {in("a/hw12"), 2, "hw12", 0, ""},
		"no extension":      {ana.and(files{"kim": work.zipped()}), 1, "ana kim", 2, "ends in .zip"},
		"empty beside work": {in("a/ana").and(files{"a/kim/.DS_Store": ""}), 1, "a", 0, "no work found in kim"},
		"a deep zip":        {files{"jon/sent/work.zip": in("lesson-1").zipped()}.and(ana), 1, "ana jon", 0, "same submission"},
		"a login's zip":     {files{"hw12.zip": in("lesson-1").zipped()}.and(ana), 0, "ana hw12", 0, ""},
		"a hidden student":  {in("ana", ".ben"), 0, "ana", 2, "hidden"},
		"a loose archive":   {ana.and(files{"kim.tar.gz": "?"}), 1, "ana kim", 2, "kim.tar.gz"},
		"a loose essay":     {ana.and(files{"kim.pdf": "?"}), 0, "ana", 2, "kim.pdf"},
		"an essay as well":  {ana.and(files{"ana/essay.pdf": "?"}), 0, "ana", 0, "essay.pdf"},
		"nothing":           {ana.and(files{"kim/.DS_Store": ""}), 0, "ana kim", 2, "no file was handed in"},
		"the teacher's":     {ana.and(files{"marks.csv": "", "README.md": "", ".idea/a.json": ""}), 0, "ana", 0, ""},
		"a program's data":  {ana.and(files{"ana/lesson-1/data.json": "{}"}), 0, "ana", 0, ""},
		"too deep":          {files{"ana.zip": in(strings.Repeat("a/", 200)).zipped()}, 0, "ana", 2, "at most 100"},
		"no source":         {ana.and(files{"kim/lesson.yaml": "?"}), 0, "ana kim", 2, "lesson.yaml"},
		"renamed files":     {renamed.named("ana/"), 0, "ana", 0, ""},
		"saved files":       {files{"ana/lesson-1.json": by("Ana Li"), "ben/a/b.json": by("")}, 0, "ana ben", 0, ""},
		"saved in sections": {files{"a/1.json": by("Ana"), "a/2.json": by("Ben")}, 2, "Ana Ben", 0, ""},
		"another's name":    {files{"ana/1.json": by("Ben")}, 1, "ana", 0, "the name in the file is “Ben”"},
		"in a download":     {moodle, 0, "ana", 2, "more.rar"},
	} {
		zip := filepath.Join(files{"class.zip": c.class.named("class/").zipped()}.write(t), "class.zip")
		for top, level := range map[string]int{c.class.write(t): c.level, zip: c.level + min(c.level, 1)} {
			all := markAt(t, top, level, l)
			report := fmt.Sprint(lesson.Class(all))
			saysIt := strings.Contains(report, c.says) && (c.says != "" || !strings.Contains(report, "Remarks"))
			if studentsOf(all) != c.students || lesson.Status(all) != c.status || !saysIt {
				t.Errorf("%s in %s: got %q and the status %d in %s", name, top, studentsOf(all), lesson.Status(all), report)
			}
		}
	}
}

func TestBackslashesInZips(t *testing.T) {
	if filepath.Separator != '/' {
		t.Skip("names cannot contain backslashes on this system")
	}
	l, work, _ := quickExercise()
	const dos, unix = 0, 3 << 8
	for _, c := range []struct {
		creator   uint16
		dir, want string
	}{{unix, `UNI\ab1/`, `UNI\ab1`}, {unix, `ana\hw1\`, "ana"}, {dos, `ana\hw1\`, "ana"}, {dos, `ana\hw1/`, "ana"}} {
		var content strings.Builder
		w := zip.NewWriter(&content)
		for name, text := range work {
			f := must(w.CreateHeader(&zip.FileHeader{Name: c.dir + name, CreatorVersion: c.creator}))
			must(f.Write([]byte(text)))
		}
		must(0, w.Close())
		all := markAt(t, files{"a.zip": content.String()}.write(t), 2, l)
		if studentsOf(all) != c.want || lesson.Status(all) != 0 {
			t.Errorf("%+v: got %s", c, printed(all))
		}
	}
}

func TestUnicodePathsInZips(t *testing.T) {
	l, work, _ := quickExercise()
	const version, checksum = 4, 5 // offsets in the field
	for name, c := range map[string]struct {
		change func(field []byte) []byte
		want   string
	}{
		"valid":         {slices.Clone[[]byte], "Иван Олег"},
		"second field":  {func(b []byte) []byte { return append([]byte{9, 9, 1, 0, 9}, b...) }, "Иван Олег"},
		"outdated":      {func(b []byte) []byte { b[checksum]++; return b }, "____"},
		"later version": {func(b []byte) []byte { b[version]++; return b }, "____"},
		"not UTF-8":     {func(b []byte) []byte { b[len(b)-1] = 0xff; return b }, "____"},
		"cut off":       {func(b []byte) []byte { return b[:len(b)-1] }, "____"},
	} {
		var content strings.Builder
		w := zip.NewWriter(&content)
		for _, student := range []string{"Иван", "Олег"} {
			for file, text := range work.named("/lesson-1/") {
				plain := "____" + file
				field := []byte{0x75, 0x70, byte(5 + len(student+file)), 0, 1}
				field = binary.LittleEndian.AppendUint32(field, crc32.ChecksumIEEE([]byte(plain)))
				field = append(field, student+file...)
				f := must(w.CreateHeader(&zip.FileHeader{Name: plain, Extra: c.change(field)}))
				must(f.Write([]byte(text)))
			}
		}
		must(0, w.Close())
		if all := markAt(t, files{"a.zip": content.String()}.write(t), 2, l); studentsOf(all) != c.want {
			t.Errorf("%s: got %q, want %q", name, studentsOf(all), c.want)
		}
	}
}

func TestAmbiguousLayoutsNameTheLevelThatWorks(t *testing.T) {
	l, work, _ := quickExercise()
	by := func(student string) string { return saved(l, student, rightAnswer) }
	two := func(a, b string) files { return work.named(a + "/").and(work.named(b + "/")) }
	for _, c := range []struct {
		class       files
		top         string
		given, next int
		students    string
	}{
		{two("ana/draft", "ana/final"), "", 0, 1, "ana"},
		{two("a/ana/hw1", "a/ben/hw1"), "", 0, 2, "ana ben"},
		{work.named("ana/hw1/"), "", 0, 1, "ana"},
		{files{"a/1.json": by("Ana"), "a/2.json": firstPuzzle("Ben", "p-elect.9.t2n7", "")}, "", 0, 2, "Ana Ben"},
		{files{"a/ana/1.json": by(""), "a/ben/1.json": by("")}, "", 0, 2, "ana ben"},
		{files{"1.json": by("Al"), "2.json": by("Al")}, "", 0, 1, "Al (1.json) Al (2.json)"},
		{files{"a.zip": files{"c/1.json": by("Al"), "c/2.json": by("Al")}.zipped()}, "a.zip", 0, 2, "Al (1.json) Al (2.json)"},
		{files{"a.zip": two("class/ana", "class/ben").zipped()}, "a.zip", 1, 2, "ana ben"},
	} {
		top := filepath.Join(c.class.write(t), c.top)
		if _, err := tryMarking(t, c.given, top); err == nil || !strings.Contains(err.Error(), fmt.Sprint("--students-at ", c.next)) {
			t.Errorf("%s: got the error %v, want the advice to use level %d", c.students, err, c.next)
		}
		if got := studentsOf(markAt(t, top, c.next, l)); got != c.students {
			t.Errorf("got the students %q, want %q", got, c.students)
		}
	}
}

func TestOnlyAMisnamedZipIsToldAboutZips(t *testing.T) {
	l, work, _ := quickExercise()
	for _, c := range []struct {
		sent files
		want bool
	}{
		{files{"answers.yaml": "", "talks.yaml": "?"}, false},
		{files{"Makefile": "all: run", "essay.docx": work.zipped()}, false},
		{files{"essay.pdf": "?", "work.dat": work.zipped()}, true},
	} {
		for _, dir := range anasDirs {
			got := mark(t, c.sent.named(dir).write(t), l)[0].Error
			if !strings.Contains(got, lesson.StateFile) || strings.Contains(got, ".zip") != c.want {
				t.Errorf("%s: got %q", dir, got)
			}
		}
	}
}

func TestTheTeachersFilesAreNamedOnce(t *testing.T) {
	l, work, _ := quickExercise()
	for _, dir := range anasDirs {
		class := work.named(dir).and(work.named("ben/")).and(files{"kim.xlsx": "?", "notes.txt": "?"})
		for _, top := range []string{class.write(t), filepath.Join(files{"a.zip": class.zipped()}.write(t), "a.zip")} {
			all := mark(t, top, l)
			want := "your own files: " + filepath.Join(top, "kim.xlsx") + " and " + filepath.Join(top, "notes.txt")
			for _, rows := range [][]lesson.Summary{all, lesson.OnlyExercise(all, must(lesson.Find("3")))} {
				if report := fmt.Sprint(lesson.Class(rows)); strings.Count(report, want) != 1 {
					t.Errorf("want %q once in %s", want, report)
				}
			}
		}
	}
}

func TestLinksAndLockedDirectories(t *testing.T) {
	l, work, _ := quickExercise()
	elsewhere := work.named("lesson-1/").write(t)
	top := work.named("ana/lesson-1/").and(work.named("locked/lesson-1/")).write(t)
	for link, target := range map[string]string{
		"ana/lesson-1/circle": "..", "ben": elsewhere, "cy/a/deep": elsewhere, "di/broken": "nowhere",
	} {
		must(0, os.MkdirAll(filepath.Join(top, path.Dir(link)), 0o700))
		if err := os.Symlink(target, filepath.Join(top, link)); err != nil {
			t.Skip(err)
		}
	}
	locked := filepath.Join(top, "locked")
	must(0, os.Chmod(locked, 0))
	defer func() { must(0, os.Chmod(locked, 0o700)) }()
	_, denied := os.ReadDir(locked) // root can still read it

	all := mark(t, top, l)
	if len(all) != 5 || studentsOf(all) != "ana ben cy di locked" {
		t.Fatalf("want one summary for each student:\n%s", printed(all))
	}
	isReadable := map[string]bool{"ana": true, "ben": true, "locked": denied == nil}
	for _, g := range all {
		if g.Passed != isReadable[g.Student] || g.Passed != (g.Error == "") {
			t.Errorf("%s: got passed = %v and the error %q", g.Student, g.Passed, g.Error)
		}
	}
}

// anasDirs are the names of one student's directory, in a class and in a download.
var anasDirs = []string{"ana/", "ana_1_assignsubmission_file/"}

func TestUnreadableWorkBesideAPass(t *testing.T) {
	l, work, _ := quickExercise()
	other := must(lesson.Find("3"))
	for cause, sent := range map[string]files{
		"cannot unpack":     {"hw3.tgz": "?"},
		"no exercise found": {"hw3/answers.yaml": ""},
		"the file is empty": {"hw3/lesson.json": ""},
		"same directory":    {"hw1/lesson (1).json": solved(other)[lesson.StateFile]},
	} {
		for _, dir := range anasDirs {
			all := markAt(t, work.named("hw1/").and(sent).named(dir).write(t), 1, l)
			missing := lesson.OnlyExercise(all, other)
			for _, rows := range [][]lesson.Summary{all, missing, slices.Concat(all, missing)} {
				var xml strings.Builder
				must(0, lesson.JUnit(&xml, rows))
				report := fmt.Sprint(lesson.Class(rows))
				for _, output := range []string{report, xml.String(), fmt.Sprint(sheet(rows))} {
					if !strings.Contains(output, cause) || strings.Contains(output, "no submission") {
						t.Errorf("%s: want the cause %q in %s", dir, cause, output)
					}
				}
				if status := lesson.Status(rows); status != sim.StatusInvalid || strings.Contains(report, "ana, ") {
					t.Errorf("%s: got the status %d, want 2 and no remark on an exercise in %s", dir, status, report)
				}
			}
		}
	}
}

func TestOtherScenariosInAnExerciseAreNamed(t *testing.T) {
	l, work, _ := quickExercise()
	for _, dir := range anasDirs {
		all := mark(t, work.and(files{"homework.yaml": "?"}).named(dir).write(t), l)
		for _, rows := range [][]lesson.Summary{all, lesson.OnlyExercise(all, must(lesson.Find("3")))} {
			if got := sheet(rows)[0]["notes"]; got != "other files were not graded: homework.yaml" {
				t.Errorf("%s: got the notes %q", dir, got)
			}
			var xml strings.Builder
			must(0, lesson.JUnit(&xml, rows))
			if !strings.Contains(xml.String(), "homework.yaml") {
				t.Errorf("%s: the remark is missing from %s", dir, &xml)
			}
		}
	}
}

func TestNotesOnCopies(t *testing.T) {
	l, passes, fails := quickExercise()
	state := lesson.NewWork(l, time.Time{}).State
	state.SolutionUsed = true
	opened := fails.and(files{lesson.StateFile: string(must(json.Marshal(state)))})
	copies := fails.named("a/").and(opened.named("b/")).and(passes.named("c/"))
	for _, dir := range anasDirs {
		all := markAt(t, copies.named(dir).write(t), 1, l)
		for _, line := range sheet(slices.Concat(all, lesson.OnlyExercise(all, l))) {
			want := "not counted"
			if line["passed"] == "true" {
				want = "highest score of several submissions; the solution was shown in another submission"
			}
			if !strings.HasPrefix(line["notes"], want) {
				t.Errorf("%s: got the notes %q, want %q", line["folder"], line["notes"], want)
			}
		}
		if report := printed(all); strings.Contains(report, "--students-at") {
			t.Errorf("the report advises an option that was given:\n%s", report)
		}
	}
}

func TestOneExerciseNamesTheCopiesThatItDrops(t *testing.T) {
	l, passes, fails := quickExercise()
	copies := fails.named("early/").and(passes.named("final/")).and(fails.named("late/"))
	all := markAt(t, copies.named("ana/").write(t), 1, l)
	notes := sheet(lesson.OnlyExercise(all, l))[0]["notes"]
	for dir, want := range map[string]bool{"early": true, "final": false, "late": true} {
		if isNamed := strings.Contains(notes, filepath.Join("ana", dir)); isNamed != want {
			t.Errorf("%s is named: %t, want %t, in the notes %q", dir, isNamed, want, notes)
		}
	}
}
