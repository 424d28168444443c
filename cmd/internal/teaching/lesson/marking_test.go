package lesson_test

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/chart"
)

// files has contents by their paths.
type files map[string]string

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// named returns the files with a text before each name.
func (f files) named(prefix string) files {
	out := files{}
	for name, content := range f {
		out[prefix+name] = content
	}
	return out
}

// and returns the files together with others.
func (f files) and(others files) files {
	out := maps.Clone(f)
	maps.Copy(out, others)
	return out
}

func (f files) zipped() string {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, name := range slices.Sorted(maps.Keys(f)) {
		must(must(w.Create(name)).Write([]byte(f[name])))
	}
	must(0, w.Close())
	return b.String()
}

// write writes the files into a new folder.
func (f files) write(t testing.TB) string {
	dir := t.TempDir()
	for name, content := range f {
		file := filepath.Join(dir, name)
		must(0, os.MkdirAll(filepath.Dir(file), 0o700))
		must(0, os.WriteFile(file, []byte(content), 0o600))
	}
	return dir
}

// exercise loads the folder of an exercise as a teacher's own, after replacing some texts in its files.
func exercise(folder fs.FS, oldAndNew ...string) *exercises.Lesson {
	changed := fstest.MapFS{}
	must(0, fs.WalkDir(folder, ".", func(name string, d fs.DirEntry, _ error) error {
		if !d.IsDir() {
			changed[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(oldAndNew...).Replace(string(must(fs.ReadFile(folder, name)))))}
		}
		return nil
	}))
	return must(exercises.Load("mine", changed))
}

// solved returns the folder of a student who has solved an exercise.
func solved(l *exercises.Lesson) files {
	state := lesson.NewWork(l, time.Time{}).State
	state.Checks = 1
	out := files{lesson.StateFile: string(must(json.Marshal(state)))}
	for name, content := range must(l.Solution()) {
		out[name] = string(content)
	}
	return out
}

// saved returns the same as a file of the workbench.
func saved(l *exercises.Lesson, student string, answers map[string]string) string {
	w := lesson.NewWork(l, time.Time{})
	w.Text, w.Answers = solved(l)[l.Edit], answers
	return string(must(json.Marshal(map[string]any{"student": student, "exercises": []any{w}})))
}

var rightAnswer = map[string]string{"outcome": "lapsed"}

// quickPlayer plays without machines, and so without faults.
type quickPlayer struct{}

func (quickPlayer) Play(_ context.Context, games []lesson.Game) (all []lesson.Played) {
	for _, g := range games {
		all = append(all, lesson.Played{Report: must(sim.Compile(must(scenarios.Parse(g.File, g.Text)))).Play(g.Seed)})
	}
	return all
}

func mark(t testing.TB, path string, originals ...*exercises.Lesson) []lesson.Summary {
	return markAt(t, path, 0, originals...)
}

// namedDir is the level for --students-at 0, since the level 0 of these tests stands for no flag.
const namedDir = -1

func flagFor(level int) *int {
	if level == 0 {
		return nil
	}
	return new(max(0, level))
}

func markAt(t testing.TB, path string, level int, originals ...*exercises.Lesson) []lesson.Summary {
	player := func(*exercises.Lesson) lesson.Player { return quickPlayer{} }
	marking := lesson.Marking{Originals: originals, Player: player, StudentsAt: flagFor(level)}
	return must(marking.GradeAll(t.Context(), []string{path}))
}

// table returns the rows of the table of points, each as one text with the remarks on its student.
func table(all []lesson.Summary) (rows []string) {
	sections := lesson.Class(all)
	var remarks []chart.Block
	if len(sections) > 1 && sections[1].Heading == "Remarks" {
		remarks = sections[1].Blocks
	}
	for _, row := range sections[0].Blocks[0].(chart.Table).Rows {
		if row[0] == "maximum" {
			continue
		}
		for _, block := range remarks {
			remark, _ := block.(chart.Para)
			if about, words, _ := strings.Cut(remark.Text, ": "); strings.HasPrefix(about+",", row[0]+",") {
				row = append(row, words)
			}
		}
		rows = append(rows, strings.Join(row, " | "))
	}
	return rows
}

// sheet returns the lines of the CSV, each with its cells by column.
func sheet(all []lesson.Summary) (lines []map[string]string) {
	var b bytes.Buffer
	must(0, lesson.CSV(&b, all))
	rows := must(csv.NewReader(strings.NewReader(strings.TrimPrefix(b.String(), "\ufeff"))).ReadAll())
	for _, row := range rows[1:] {
		line := map[string]string{}
		for i, column := range rows[0] {
			line[column] = row[i]
		}
		lines = append(lines, line)
	}
	return lines
}

// TestEachStudentHasOneRow builds downloads at random: any platform, zipped or not, with all that
// students send.
func TestEachStudentHasOneRow(t *testing.T) {
	l, work, unsolved := quickExercise()
	sends := []struct {
		files          files
		points, remark string
	}{
		{work, "10", ""},
		{work.and(files{"essay.pdf": "%PDF"}), "10", ""},
		{files{"lesson-1.json": work["lesson.json"], "talks-2.yaml": work["talks.yaml"], "answers (1).yaml.txt": work["answers.yaml"]}, "10", ""},
		{files{"Work.ZIP": work.named("hw/mine/").and(work.named("__MACOSX/hw/mine/._")).zipped()}, "10", ""},
		{files{"a.zip": files{"b.zip": work.named(`mine\`).zipped()}.zipped()}, "10", ""},
		{files{"a.zip": work.named("../../mine/").zipped()}, "10", ""},
		{files{"a.zip": work.named("Eve_7_assignsubmission_file/").zipped()}, "10", ""},
		{files{"both.zip": unsolved.named("a/").and(work.named("b/")).and(unsolved.named("c/")).zipped()}, "10", "highest score of several submissions"},
		{files{"work.json": saved(l, "", rightAnswer)}, "10", ""},
		{files{"ben.json": saved(l, "Ben", rightAnswer)}, "10", "the name in the file is “Ben”"},
		{unsolved, "4", "fails “The truce is adopted”"},
		{work.and(files{"answers.yaml": "outcome: adopted"}), "6", "wrong prediction for outcome: adopted"},
		{work.and(files{"answers.yaml": "outcome:"}), "6", "no prediction for outcome"},
		{work.and(files{"talks.yaml": "script: ["}), "4", "talks.yaml:1:"},
		{files{"lesson.json": work["lesson.json"], "answers.yaml": ""}, "0", "the submission is missing talks.yaml"},
		{files{"essay.pdf": "%PDF"}, "0", "no exercise found in essay.pdf"},
		{files{"talks.yaml": work["talks.yaml"]}, "0", "including lesson.json"},
		{files{"cut.zip": work.zipped()[:100]}, "0", "cut.zip is damaged"},
		{files{"empty.zip": files{}.zipped()}, "0", "no file was handed in"},
		{files{"hidden.zip": files{"mine/.DS_Store": ""}.zipped()}, "0", "no file was handed in"},
		{files{"notes.json": "{}"}, "0", "notes.json: this file does not contain an exercise"},
	}
	for seed := range uint64(16) {
		random := rand.New(rand.NewPCG(seed, 0))
		platform := seed % 4
		names := []string{"Zoë O'Neil", "Ana Li", "Ana Li", "李明", "J. R. de la Cruz 2"}
		if platform == 3 {
			names = []string{"oneilzoë", "liana", "liana", "李明", "de_la_cruz2"}
		}
		download, want := files{}, map[string]int{}
		for i, name := range names {
			id, kind := 3100+i, (int(seed/4)*5+i+int(platform)*3)%len(sends)
			prefix := []string{"%s_%d_assignsubmission_file/", "%s_%d_assignsubmission_file_/", "%s_%d_assignsubmission_file_",
				"%s_" + []string{"", "LATE_"}[random.IntN(2)] + "%d_" + fmt.Sprint(1+random.IntN(1e6)) + "_"}[platform]
			download = download.and(sends[kind].files.named(fmt.Sprintf(prefix, name, id)))
			if random.IntN(3) == 0 && sends[kind].points != "0" {
				download[fmt.Sprintf([]string{"%s_%d_assignsubmission_onlinetext/onlinetext.html", "%s_%d_text.html"}[platform/3], name, id)] = "<p>Sorry"
			}
			if i == 1 || i == 2 {
				name += fmt.Sprintf(" (%d)", id)
			}
			want[name] = kind
		}
		packed := []files{download, {"all.zip": download.zipped()}, {"all.zip": files{"week 3/inner.zip": download.zipped()}.zipped()}}[random.IntN(3)]
		path := packed.write(t)
		if packed["all.zip"] != "" && random.IntN(2) == 0 {
			path = filepath.Join(path, "all.zip")
		}
		all := mark(t, path, l)
		rows, lines := table(all), sheet(all)
		if len(rows) != len(names) || len(lines) != len(names) {
			t.Fatalf("seed %d: got %d lines in the CSV and the rows %q, want one for each of %q", seed, len(lines), rows, names)
		}
		for _, line := range lines {
			kind, known := want[line["student"]]
			sent := sends[kind]
			inTable := slices.ContainsFunc(rows, func(row string) bool {
				return strings.HasPrefix(row, line["student"]+" | ") && strings.Contains(row, sent.remark)
			})
			if !known || !inTable || line["points"] != sent.points || !strings.Contains(line["reason"]+line["notes"], sent.remark) || (line["reason"] == "") != (sent.points == "10") {
				t.Errorf("seed %d: got %q in the table %q, want %s points and %q", seed, line, rows, sent.points, sent.remark)
			}
		}
	}
}

func TestSameWorkOfTwoStudents(t *testing.T) {
	work := solved(exercise(exercises.Template()))
	other := work.and(files{"talks.yaml": work["talks.yaml"] + "\n# mine\n"})
	dir := work.named("ana_1_11_").and(work.named("LATE_anon_x7Kp2_12_")).and(other.named("cy_3_13_")).write(t)
	want := []string{"ana | 10 ✓ | same submission as anon_x7Kp2", "anon_x7Kp2 | 10 ✓ | same submission as ana", "cy | 10 ✓"}
	if got := table(mark(t, dir)); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestZipsWithoutAPlatform checks that a zip is named as the folder that it stands for.
func TestZipsWithoutAPlatform(t *testing.T) {
	l := exercise(exercises.Template())
	work := solved(l)
	class := files{"ana.zip": work.zipped(), "ben.zip": work.named("ben/lesson-1/").zipped(), "cy/lesson-1.zip": work.named("lesson-1/").zipped(),
		"dora_2026_11_30.json": saved(l, "dora", rightAnswer)}.and(work.named("eve/"))
	want := []string{"ana | 10 ✓", "ben | 10 ✓", "cy | 10 ✓", "dora | 10 ✓", "eve | 10 ✓"}
	for _, path := range []string{class.write(t), filepath.Join(files{"class.zip": class.zipped()}.write(t), "class.zip")} {
		if got := table(mark(t, path)); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}

// TestLimitsOfZips checks that one student's zip costs no other her mark, and that nothing is written.
func TestLimitsOfZips(t *testing.T) {
	l := exercise(exercises.Template())
	work := solved(l)
	deep, many := work.zipped(), files{}
	for range 3 {
		deep = files{"in.zip": deep}.zipped()
	}
	for i := range 5001 {
		many[fmt.Sprint(i)] = ""
	}
	dir := files{"all.zip": files{"a_1_9_w.zip": deep, "b_2_9_w.zip": many.zipped(), "c_3_9_w.zip": strings.Repeat("0", 64<<20+1),
		"d_4_9_w.zip": work.and(files{"talks.yaml": strings.Repeat("#", 2<<20)}).zipped(),
		"e_5_9_w.zip": work.and(files{"../../out.py": "", "/out.py": "", "p.py": ""}).zipped()}.zipped()}.write(t)
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	all := must(lesson.Marking{Programs: true, Player: func(*exercises.Lesson) lesson.Player { return quickPlayer{} }}.GradeAll(t.Context(), []string{dir}))
	for i, want := range []string{"at most 4 deep", "more than 5000 files", "limit: 64 MB", "limit: 1 MB", "10 ✓"} {
		if got := table(all)[i]; !strings.Contains(got, want) {
			t.Errorf("got the row %q, want %q in it", got, want)
		}
	}
	if n := len(must(os.ReadDir(dir))) + len(must(os.ReadDir(temporary))); n != 1 || lesson.Status(all) != sim.StatusInvalid {
		t.Errorf("got %d files and the status %d, want only the download, and 2", n, lesson.Status(all))
	}
}

func TestEarlierVersions(t *testing.T) {
	first := exercise(exercises.Template())
	dir := solved(first).named("ana/").write(t)
	longer := exercise(exercises.Template(), "\nscript:", "\nmachines: {trailing_logs: 900}\nscript:")
	for _, c := range []struct {
		originals    []*exercises.Lesson
		row, version string
	}{
		{[]*exercises.Lesson{first}, "ana | 10 ✓", ""},
		{[]*exercises.Lesson{exercise(exercises.Template(), "title: ", "title: New ",
			"[harbour, north, south]", "{harbour: {}, north: {name: Norland}, south: {}}")}, "ana | 10 ✓", lesson.OtherWords},
		{[]*exercises.Lesson{longer}, "ana | 4 ✗ | made a change that is not allowed; uses an earlier version of the exercise", lesson.OtherTask},
		{[]*exercises.Lesson{longer, first}, "ana | 10 ✓ | uses an earlier version of the exercise", lesson.OtherTask},
	} {
		if all := mark(t, dir, c.originals...); table(all)[0] != c.row || sheet(all)[0]["version"] != c.version {
			t.Errorf("got %q and the version %q, want %q and %q", table(all), all[0].Version, c.row, c.version)
		}
	}
}

func TestIndependentChecks(t *testing.T) {
	const failing = "expect: [{plan: truce, outcome: adopted}]\n    mistakes"
	for after, want := range map[string]int{"": 6, "    after: adopted\n": 4} {
		l := exercise(exercises.Template(), failing, "expect: [{plan: truce, outcome: lapsed}]\n    mistakes", "    points: 2\n", "    points: 2\n"+after)
		if g := mark(t, solved(l).write(t))[0]; g.Points != want || g.Passed || g.Results[2].Skipped != (after != "") {
			t.Errorf("with %q: got %+v, want %d points and no pass", after, g.Results, want)
		}
	}
}

func TestFreeText(t *testing.T) {
	l := exercise(exercises.Template(), "  - id: outcome\n", "  - {id: why, ask: Why not}\n  - id: outcome\n")
	for written, want := range map[string]string{
		"why:\n": "", "": "",
		"why: South said: no, see #3\n":                        "South said: no, see #3",
		"why: Two\nlines: here\n\n# a comment\n":               "Two\nlines: here",
		"why: |\r\n  A block\r\n  of text\r\n":                 "A block\nof text",
		"why: \"Silence\" is no consent\n":                     `"Silence" is no consent`,
		"why: 'it''s quoted'\n":                                "it's quoted",
		"why: =1+1\n":                                          "'=1+1",
		"why: " + strings.Repeat("long ", 2000) + "and ends\n": strings.Repeat("long ", 2000) + "and ends",
	} {
		class := solved(l).and(files{"answers.yaml": written + "outcome: lapsed\n"}).named("ana/")
		class["ben.json"] = saved(l, "Ben", map[string]string{"outcome": "lapsed", "why": strings.TrimPrefix(want, "'")})
		for _, line := range sheet(mark(t, class.write(t))) {
			if line["text_why"] != want || line["points"] != "10" || line["of"] != "10" || line["passed"] != "true" || line["first_predictions"] != "outcome=lapsed" {
				t.Errorf("%.40q: got %.80q, want a pass with 10 of 10 points, and the text %.40q", written, line, want)
			}
		}
	}
}

// TestExercise9NeedsNoGo checks that a teacher's copy of it is ready, and that links between terms are
// no way to rule out the better texts.
func TestExercise9NeedsNoGo(t *testing.T) {
	l := exercise(os.DirFS("../../../../scenarios/exercises/09-draft-the-plan"))
	for _, trial := range must(lesson.Verify(t.Context(), l, "mine", quickPlayer{})) {
		if !trial.OK {
			t.Errorf("%s %s", trial.Name, trial.Says)
		}
	}
	work := solved(l)
	work[l.Edit] += "deals: {require: [{if: {watch: joint}, then: {border: open}}]}\n"
	if g := mark(t, work.write(t))[0]; !strings.Contains(g.Reason, "You changed the deals") {
		t.Errorf("got the reason %q, want that the deals were changed", g.Reason)
	}
}

func TestARemarkNamesCopiesThatAreNotGraded(t *testing.T) {
	l, work, _ := quickExercise()
	sent := work.and(files{"answers.yaml": "outcome: adopted", "answers (2).yaml": work["answers.yaml"], "final/talks.yaml": "x"})
	download := files{"all.zip": sent.named("Ana Li_7_assignsubmission_file/").zipped()}
	all := mark(t, filepath.Join(download.write(t), "all.zip"), l)
	const want = "other copies were not graded: final/talks.yaml, answers (2).yaml"
	if len(all) != 1 || !slices.Contains(all[0].Notes, want) {
		t.Errorf("got %+v, want the remark %q", all, want)
	}
	all = mark(t, sent.named("ana/").write(t), l)
	if len(all) != 1 || !slices.Contains(all[0].Notes, want) {
		t.Errorf("got %+v, want the remark for a directory too", all)
	}
}
