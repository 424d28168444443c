//go:build !short

package page

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/scenarios/exercises"
)

func detailTexts(f *filmRun) (all []string) {
	for _, d := range f.Details.List {
		all = append(all, d.Text)
	}
	return all
}

// TestReplicationHasSteps reads the small steps of the exercises about replication.
func TestReplicationHasSteps(t *testing.T) {
	for _, test := range []struct {
		folder, file string
		want         []string // patterns, in their order
	}{
		{"19-the-old-leaders-tail", "tail.yaml", []string{
			`^London, Warsaw, Kyiv and Moscow learn that entry 5 is committed`,
			`^Paris deletes its entries 6 to 8: its entry 6 is from term 2, and the leader's entry 6, which replaces it, is from term \d. They were never committed.`}},
		{"14-an-old-entry", "term.yaml", []string{
			`^Warsaw refuses Paris's entry \d+: the message expects Warsaw's log to contain entry \d+, which is missing.`,
			`^Paris backtracks and sends Warsaw entries 6 to`,
			`^A majority has entry \d+, but Paris cannot commit it yet: the entry is from term 2, and Paris is leader in term 4.`,
			`^London refuses Moscow's entry 7: the message expects entry 6 to be from term 3, but London's entry 6 is from term 2.`,
			`^London deletes its entries 6 to`}},
		{"05-the-minority-that-kept-talking", "sides.yaml", []string{`^Washington steps down: it has not heard from a majority for 5\d\d ms.`}},
		{"13-the-snapshot-that-never-ends", "loop.yaml", []string{`backtracks and sends Paris its snapshot`}},
	} {
		f := filmOf(playExercise(t, test.folder, test.file))
		steps := detailTexts(&f)
		for _, want := range test.want {
			i := slices.IndexFunc(steps, regexp.MustCompile(want).MatchString)
			if i < 0 {
				t.Fatalf("%s: no step is like %s; those after the last one that was found are:\n%s", test.folder, want, strings.Join(steps, "\n"))
			}
			steps = steps[i+1:]
		}
	}
}

func TestFollowerDeletesInTheLeadersTerm(t *testing.T) {
	f := filmOf(playExercise(t, "19-the-old-leaders-tail", "tail.yaml"))
	d := f.Details.List[slices.IndexFunc(detailTexts(&f), func(text string) bool { return strings.HasPrefix(text, "Paris deletes") })]
	if _, raftTerms := rolesAt(&f, d.T); raftTerms[d.Arrows[0].To] != raftTerms[d.Arrows[0].From] {
		t.Errorf("at the step %q, the nodes have the Raft terms %v", d.Text, raftTerms)
	}
}

func TestLeaderIsDeposed(t *testing.T) {
	f := filmOf(play(t, "chair.yaml", []byte("scenario: chair\ncapitals: [paris, kyiv, rome]\nscript: [{at: 1h, chair: paris}, {at: 2h, chair: kyiv}]\n")))
	deposed := regexp.MustCompile(`^Paris steps down: it was leader in term \d, but a message from (Kyiv|Rome) carries term \d.$`)
	if steps := detailTexts(&f); !slices.ContainsFunc(steps, deposed.MatchString) {
		t.Errorf("no step is like %s:\n%s", deposed, strings.Join(steps, "\n"))
	}
}

// TestStudentsReadNoInnerWords reads all steps of the exercises on machines.
func TestStudentsReadNoInnerWords(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: all steps of the exercises on nodes")
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range all {
		if l.Moment == "" {
			continue
		}
		f := filmOf(play(t, l.Edit, l.Files[l.Edit]))
		inner, texts := `\bidle\b| > `, detailTexts(&f)
		for _, c := range f.Capitals {
			inner += `|\b` + c.ID + `\b`
		}
		for _, s := range f.Steps {
			texts = append(texts, s.Text)
		}
		for _, line := range f.Ending.Machines {
			texts = append(texts, line.Text)
		}
		if i := slices.IndexFunc(texts, regexp.MustCompile(inner).MatchString); i >= 0 {
			t.Errorf("%s: a student reads %q", l.ID, texts[i])
		}
	}
}

// crowded goes through all steps, and returns the labels of the network that are too small, outside the
// picture, or cross another.
const crowded = `(async () => {
	const slider = document.querySelector(".play input"), svg = document.querySelector(".network > svg"), flaws = new Set();
	document.querySelector(".stepper input").click();
	for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
	for (let step = 0; step <= Math.min(slider.max, 150); step++) {
		slider.value = step;
		slider.dispatchEvent(new Event("input"));
		const edge = svg.getBoundingClientRect();
		const labels = [...svg.querySelectorAll("text")].filter((el) => el.textContent).map((el) => (
			{text: el.textContent, box: el.getBoundingClientRect(), size: parseFloat(getComputedStyle(el).fontSize) * el.getScreenCTM().a}));
		labels.forEach(({text, box, size}, i) => {
			if (size < 12) flaws.add(text + " has " + size + " pixels");
			if (box.left < edge.left - 1 || box.right > edge.right + 1 || box.top < edge.top - 1 || box.bottom > edge.bottom + 1) flaws.add(text + " is cut off");
			for (const {text: other, box: b} of labels.slice(0, i)) {
				if (box.left < b.right && b.left < box.right && box.top < b.bottom && b.top < box.bottom) flaws.add(text + " crosses " + other);
			}
		});
		if (svg.querySelector(".fault-sign") && !document.querySelector(".signs li")) flaws.add("a sign has no legend");
	}
	return [...flaws].join("\n");
})()`

func TestLabelsOfTheNetwork(t *testing.T) {
	if !browser.Installed() {
		t.Skip("NOT RUN: the labels of the network need Chromium")
	}
	runs := []*Run{playExercise(t, "14-an-old-entry", "term.yaml")}
	for _, n := range []int{2, 4, 6, 9, 30} {
		var ids []string
		for i := range n {
			ids = append(ids, fmt.Sprint("washington", i))
		}
		text := fmt.Sprintf("scenario: many\ncapitals: [%s]\nscript: [{at: 1h, slow: [washington0, washington1], by: 20ms}, {at: 2h, say: Hello, by: washington0}]\n", strings.Join(ids, ", "))
		runs = append(runs, play(t, "many.yaml", []byte(text)))
	}
	for _, run := range runs {
		address := savePage(t, "", run)
		for _, width := range []int64{wide, 390} {
			p := browser.Open(t, address, width, 900, false)
			if flaws := browser.Eval[string](p, crowded); flaws != "" {
				t.Errorf("%d capitals, at a width of %d:\n%s", len(run.Scenario.Parties), width, flaws)
			}
		}
	}
}
