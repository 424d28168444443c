package stage

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// TestExerciseScenes compares the first picture of each with the table in its task, and plays it to its end.
func TestExerciseScenes(t *testing.T) {
	for _, scene := range exerciseScenes() {
		files, _ := filepath.Glob("../../../../scenarios/exercises/" + strings.TrimPrefix(scene.ID, "ex") + "-*/brief.md")
		brief, err := os.ReadFile(files[0])
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(brief), scene.ID) {
			t.Errorf("the task names %s, which shows its answers", scene.ID)
		}
		s, first := open(t, scene.ID)
		got := []any{"index"}
		for i := range first.Columns {
			got = append(got, first.First+i)
		}
		for _, n := range first.Nodes {
			got = append(got, n.Name)
			for _, e := range n.Entries {
				got = append(got, e.Term)
			}
			if n.Role != "follower" {
				got = append(got, n.Role)
			}
		}
		table := regexp.MustCompile(`(?m)^    index.*\n(    .*\n)+`).Find(brief)
		if want := strings.Join(strings.Fields(string(table)), " ") + "\n"; fmt.Sprintln(got...) != want {
			t.Errorf("%s begins with\n%swant\n%s", scene.ID, fmt.Sprintln(got...), want)
		}
		frames := []Frame{first}
		for range 80 {
			if !frames[len(frames)-1].SceneEnds {
				frames = append(frames, do(t, s, Press{Do: "next"})...)
			}
		}
		golden.Check(t, "testdata/"+scene.ID+".txt", textOf(frames))
	}
}

func TestRefusalsHaveTheNamesOfTheTask(t *testing.T) {
	_, frames := stepsOf(t, "ex19.0.e2y3n40")
	if said, want := textOf(frames), "refuse Kyiv's consent (Kyiv's move"; !strings.Contains(said, want) {
		t.Errorf("no step says %q:\n%s", want, said)
	}
}

// logsOfExercise runs the file of an exercise, and returns its logs at the end of a day.
func logsOfExercise(t *testing.T, number string, day int) *report.LogView {
	files, _ := filepath.Glob("../../../../scenarios/exercises/" + number + "-*/start/*.yaml")
	text, err := os.ReadFile(files[0])
	must(err)
	s, err := scenarios.Parse(files[0], text)
	must(err)
	var events []sim.Event
	r, err := sim.Play(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
	must(err)
	midnight := s.Start.Add(terms.Duration(day)*terms.Day - 9*terms.Hour) // the exercises start at 09:00
	return report.LogViewAt(r, events, midnight)
}

// labelsOf returns the term, content and capital of each entry of a node in a run.
func labelsOf(view *report.LogView, c int) (labels []string) {
	seen := map[any]bool{}
	for _, e := range view.Nodes[c].Entries {
		what, by := e.Kind, ""
		for _, m := range e.Moves {
			what = cmp.Or(nouns[m.Verb], string(m.Verb))
			if m.Capital != "" {
				by = view.Words.Name(m.Capital)
			}
			if seen[m] {
				what = "repeat"
			}
			seen[m] = true
		}
		labels = append(labels, fmt.Sprintln(e.RaftTerm, what, by))
	}
	return labels
}

func TestExerciseScenesHaveTheEntriesOfTheirRuns(t *testing.T) {
	for _, scene := range exerciseScenes() {
		var day int
		_, err := fmt.Sscanf(scene.head, "These are the logs at the end of day %d", &day)
		must(err)
		view := logsOfExercise(t, strings.TrimPrefix(scene.ID, "ex"), day)
		s, first := open(t, scene.ID)
		for c, n := range first.Nodes {
			var got []string
			for _, e := range s.shown[c].log {
				shown := s.describe(e)
				got = append(got, fmt.Sprintln(shown.Term, shown.What, shown.By))
			}
			if want := labelsOf(view, c); !slices.Equal(got, want) {
				t.Errorf("%s: %s has\n%q, want\n%q", scene.ID, n.Name, got, want)
			}
			if n.Read.Serial != 0 {
				t.Errorf("%s: %s's client has made a read", scene.ID, n.Name)
			}
		}
	}
}

func TestCommitOfAStandInIsNoRead(t *testing.T) {
	_, frames := stepsOf(t, "ex14.0.r0n30")
	if said := textOf(frames); !strings.Contains(said, "commit index rises to 11") || strings.Contains(said, "A read") {
		t.Errorf("want the barrier committed, and no word of a read:\n%s", said)
	}
}
