package lesson_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// freeKeys has a new value for each top-level key that has only words, or that each check replaces.
var freeKeys = map[string]string{
	"format": "2",
	"about":  "Other words.", "as_of": "13 May 2020", "basis": "Other words.", "brief": "Other words.", "expect": "[]",
	"news": "[{text: Other words.}]", "questions": "[Other words]", "scenario": "other", "seed": "77",
	"sources": "[Other words]", "talk": "10m", "title": "Other words", "unread": "[{words: Other words}]",
}

func set(path, value string) edit.Edit {
	return edit.Edit{Path: strings.Split(path, "/"), Values: []string{value}}
}

func edited(t *testing.T, l *exercises.Lesson, edits ...edit.Edit) string {
	t.Helper()
	text := string(l.Files[l.Edit])
	for _, e := range edits {
		var err error
		if text, err = edit.Locate(l.Edit, []byte(text)).Edited(e); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := scenarios.Parse(l.Edit, []byte(text)); err != nil {
		t.Fatal(err)
	}
	return text
}

// changesOf returns a change of each other top-level key. It is nil if the scenario has nothing that the key could change.
func changesOf(l *exercises.Lesson) map[string][]edit.Edit {
	s := must(scenarios.Parse(l.Edit, l.Files[l.Edit]))
	file := must(scenarios.ReadDocument(l.Edit, l.Files[l.Edit]))
	capital := s.Charter.Capitals[0].ID
	add := func(key, name, value string) []edit.Edit {
		if slices.Contains(file.Keys, key) {
			return []edit.Edit{set(key+"/"+name, value)}
		}
		return []edit.Edit{set(key, "{"+name+": "+value+"}")}
	}
	all := map[string][]edit.Edit{
		"answers_wait": {set("answers_wait", fmt.Sprint(!s.AnswersWait))},
		"capitals":     add("capitals", "extra", "{role: observer}"),
		"deals":        nil,
		"groups":       add("groups", "extra", "["+capital+"]"),
		"horizon":      {set("horizon", (s.Horizon + terms.Hour).String())},
		"machines":     add("machines", "settle_within", "47s"),
		"plans":        add("plans", "extra", "{}"),
		"procedures":   add("procedures", "extra", "{stages: [{members: ["+capital+"], rule: unanimous, window: 1d}]}"),
		"rules":        nil,
		"script":       {set(fmt.Sprint("script/", len(s.Script)), "{at: 1h, crash: "+capital+"}")},
		"start":        {set("start", "2024-01-01T09:00:00Z")},
		"terms":        add("terms", "extra", "{choice: [this, that]}"),
		"zone":         {set("zone", `"-02:00"`)},
	}
	if len(s.Charter.Procedures) == 0 {
		all["plans"] = nil
	} else if len(s.Charter.Procedures) > 1 {
		all["plans"] = add("plans", "extra", "{procedure: "+s.Charter.Procedures[0].Name+"}")
	}
	for _, p := range s.Plans { // beside a second procedure, a plan must name its own
		all["procedures"] = append(all["procedures"], set("plans/"+p.ID+"/procedure", p.Draft.Procedure))
	}
	if slices.Contains(file.Keys, "procedure") {
		all["procedures"] = []edit.Edit{set("procedure/window", "47h")}
	}
	if len(file.Items[slices.Index(file.Keys, "capitals")].Keys) == 0 {
		all["capitals"] = []edit.Edit{set(fmt.Sprint("capitals/", len(s.Charter.Capitals)), "extra")}
	}
	if len(s.Charter.Terms) > 0 {
		term := s.Charter.Terms[0]
		if !slices.Contains(file.Keys, "terms") { // the edit declares those that the plans name
			all["terms"] = []edit.Edit{set("terms/extra", "{choice: [this, that]}")}
		}
		value := map[terms.Kind]string{terms.KindFlag: "true", terms.KindQuantity: term.Min.String()}[term.Kind]
		switch term.Kind {
		case terms.KindChoice:
			value = term.Options[0]
		case terms.KindDuration:
			value = term.Durations[0].String()
		}
		all["deals"] = []edit.Edit{set("deals", fmt.Sprintf("{require: [{if: {%s: %s}, then: {%[1]s: %[2]s}}]}", term.ID, value))}
	}
	if i := slices.Index(file.Keys, "rules"); i >= 0 {
		all["rules"] = []edit.Edit{set("rules/"+file.Items[i].Keys[0], "{all_but: 1}")}
	}
	return all
}

func TestBothFormsOfAProcedureGetAllPoints(t *testing.T) {
	const vote = "{rule: {all: [{consent_of: kyiv}, {consensus: true}]}, window: 3d}"
	l := must(lesson.Find("11"))
	short := edited(t, l, set("procedure", vote))
	long := strings.Replace(short, "procedure: "+vote, "procedures: {harbour: {stages: ["+vote+"]}}", 1)
	if long == short {
		t.Fatalf("the file has no short procedure:\n%s", short)
	}
	for _, text := range []string{short, long} {
		files := must(l.WrongFiles(&exercises.Wrong{}))
		files[l.Edit] = []byte(text)
		if g := grade(t, l, files, 1); g.Points != g.Of {
			t.Errorf("got %+v for\n%s", firstWrong(g), text)
		}
	}
}

// TestKeysOutsideTheTask changes each top-level key of each exercise.
func TestKeysOutsideTheTask(t *testing.T) {
	var schema struct{ Properties map[string]any }
	if err := json.Unmarshal(scenarios.Schema(), &schema); err != nil {
		t.Fatal(err)
	}
	for _, short := range []string{"name", "description", "procedure"} { // grades see only the keys that these stand for
		delete(schema.Properties, short)
	}
	for _, l := range append(depth.Share(t, allLessons(t)), exercise(exercises.Template())) {
		changes := changesOf(l)
		for _, key := range slices.Sorted(maps.Keys(schema.Properties)) {
			t.Run(l.ID+"/"+key, func(t *testing.T) {
				edits, decides := changes[key]
				want := slices.Contains(l.Parts, key) && (key != "script" || l.StepRules == nil)
				if value, isFree := freeKeys[key]; isFree {
					edits, want = []edit.Edit{set(key, value)}, true
				} else if !decides {
					t.Fatal("this key is new: add it to partsOf and changesOf, or to freeKeys if it cannot change a grade")
				}
				if edits != nil && lesson.Allows(l, edited(t, l, edits...)) != want {
					t.Errorf("with the parts %q, the change %v is allowed: %t, want %t", l.Parts, edits, !want, want)
				}
			})
		}
	}
}

// TestChangesOutsideTheTaskEarnNothing grades the unsolved files with the right predictions.
func TestChangesOutsideTheTaskEarnNothing(t *testing.T) {
	var free []edit.Edit
	for _, key := range slices.Sorted(maps.Keys(freeKeys)) {
		free = append(free, set(key, freeKeys[key]))
	}
	for _, l := range allLessons(t) {
		if testing.Short() && l.Number != 4 {
			continue
		}
		t.Run(l.ID, func(t *testing.T) {
			gradeWith := func(edits ...edit.Edit) *lesson.Grade {
				files := maps.Clone(l.Files)
				files[exercises.AnswersFile], files[l.Edit] = must(l.Solution())[exercises.AnswersFile], []byte(edited(t, l, edits...))
				return grade(t, l, files, 1)
			}
			if g := gradeWith(changesOf(l)["answers_wait"]...); g.Passed || firstWrong(g).FeedbackID != "frozen" {
				t.Errorf("with answers_wait: got %+v, want that the change is refused", g.Results)
			}
			if got, want := gradeWith(free...), gradeWith(); got.Passed || got.Points != want.Points {
				t.Errorf("with other words, seed and expectations: got %d points, want %d and no pass", got.Points, want.Points)
			}
		})
	}
}
