package lesson_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

type scriptLine = map[string]any

func plainValue(d *model.Document) any {
	list, keys := []any{}, scriptLine{}
	for i, item := range d.Items {
		if list = append(list, plainValue(item)); len(d.Keys) > 0 {
			keys[d.Keys[i]] = list[i]
		}
	}
	return map[model.DocumentKind]any{model.DocumentWord: d.Text, model.DocumentList: list, model.DocumentMapping: keys}[d.Kind]
}

// A respelling writes the lines of a script in another way.
type respelling func(f *faultfile.File, lines []scriptLine, random *rand.Rand) []scriptLine

func shuffled[T any](list []T, random *rand.Rand) []T {
	list = slices.Clone(list)
	random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// inSeveralLines gives each capital and each link a line of its own.
func inSeveralLines(f *faultfile.File, lines []scriptLine, random *rand.Rand) (all []scriptLine) {
	var ids []string
	for _, c := range f.Scenario.Charter.Capitals {
		ids = append(ids, c.ID)
	}
	for i, step := range f.Scenario.Script {
		verb, first := faultfile.VerbOf(&step), len(all)
		add := func(old, key string, value any) {
			if len(all) > first && step.Fault != nil {
				all[len(all)-1]["settle"] = false
			}
			line := maps.Clone(lines[i])
			delete(line, old)
			line[key] = value
			all = append(all, line)
		}
		switch {
		case step.Move != nil && lines[i]["by"] != nil && !step.IsDrawn():
			for _, id := range step.By {
				add("by", "by", id)
			}
		case verb == "crash", verb == "wipe", verb == "restart":
			for _, id := range step.Fault.Capitals {
				add(verb, verb, id)
			}
		case verb == "cut", verb == "isolate", verb == "partition" && random.IntN(2) == 0:
			for _, l := range step.Fault.AffectedLinks(ids) {
				add(verb, "cut", scriptLine{"from": l.From, "to": l.To})
			}
		default:
			all = append(all, lines[i])
		}
	}
	return all
}

// withLengths writes "for" in place of a step that ends a fault. Such an end is the first event of its time.
func withLengths(f *faultfile.File, lines []scriptLine, _ *rand.Rand) []scriptLine {
	script := f.Scenario.Script
	for i, step := range script {
		end := f.EndOf(i)
		isThen := func(x model.Step) bool { return x.At != nil && x.At.Least() == end.At }
		if end.IsOwn && slices.IndexFunc(script, isThen) == end.Step {
			lines[i]["for"], lines[end.Step] = (end.At - step.At.Least()).YAML(), nil
		}
	}
	return slices.DeleteFunc(lines, func(line scriptLine) bool { return line == nil })
}

// inOtherOrder shuffles sides and nodes, and writes the latest steps first.
func inOtherOrder(f *faultfile.File, lines []scriptLine, random *rand.Rand) []scriptLine {
	script := f.Scenario.Script
	for i, step := range script {
		switch verb := faultfile.VerbOf(&step); verb {
		case "crash", "wipe":
			lines[i][verb] = shuffled(step.Fault.Capitals, random)
		case "partition":
			var sides [][]string
			for _, side := range slices.Backward(step.Fault.Sides) {
				sides = append(sides, shuffled(side, random))
			}
			lines[i][verb] = sides
		}
	}
	if !slices.ContainsFunc(script, func(x model.Step) bool { return x.When != nil || x.IsDrawn() }) {
		slices.SortStableFunc(lines, func(a, b scriptLine) int { return cmp.Compare(b["at"].(string), a["at"].(string)) })
	}
	return lines
}

func respelled(text string, how respelling, random *rand.Rand) string {
	script, _ := plainValue(must(scenarios.ReadDocument("", []byte(text)))).(scriptLine)["script"].([]any)
	if len(script) == 0 {
		return text
	}
	var lines []scriptLine
	for _, line := range script {
		lines = append(lines, line.(scriptLine))
	}
	written := must(json.Marshal(how(must(faultfile.Read(text)), lines, random)))
	return must(edit.Locate("", []byte(text)).Edited(set("script", string(written))))
}

func marksOf(g *lesson.Grade) string {
	var b strings.Builder
	for _, r := range g.Results[len(g.Lesson.Questions):] {
		fmt.Fprintf(&b, "%s: %d points. %s\n", r.ID, r.Points, r.Feedback)
	}
	return b.String()
}

// aboutFaults finds a verdict on faults, to the end of its feedback. It counts and locates the steps of the file.
var aboutFaults = regexp.MustCompile(`(?m) (A fault changed the outcome|[^.]* did not change the outcome).*$`)

// TestSpellingChangesNoMark respells the right and wrong answers. Of those whose runs take long, it asks only
// whether the task allows them.
func TestSpellingChangesNoMark(t *testing.T) {
	const seed = 1
	for _, l := range depth.Share(t, allLessons(t)) {
		isSlow := slices.Contains([]int{12, 13, 17}, l.Number) || testing.Short() && l.Number != 5
		for i, w := range append([]exercises.Wrong{{}}, l.Wrong...) {
			if len(w.Answers) > 0 {
				continue
			}
			t.Run(l.ID+"/"+cmp.Or(w.Name, "solution"), func(t *testing.T) {
				files, random := must(l.WrongFiles(&w)), rand.New(rand.NewPCG(seed, uint64(100*l.Number+i)))
				mark := func(text string) string {
					if isSlow {
						return fmt.Sprintln("allowed:", lesson.Allows(l, text))
					}
					files[l.Edit] = []byte(text)
					return aboutFaults.ReplaceAllString(marksOf(grade(t, l, files, 1)), "")
				}
				text := string(files[l.Edit])
				want := mark(text)
				for _, how := range shuffled([]respelling{inSeveralLines, withLengths, inOtherOrder}, random) {
					text = respelled(text, how, random)
				}
				if got := mark(text); got != want {
					t.Errorf("seed %d: got\n%swant\n%sfor\n%s", seed, got, want, text)
				}
			})
		}
	}
}
