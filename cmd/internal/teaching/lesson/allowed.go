package lesson

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// Allows reports whether a text of the student's file changes only what the exercise lets her change.
func Allows(l *exercises.Lesson, text string) bool {
	text = string(inFormat([]byte(text), formatOf(l.Files[l.Edit])))
	given, err := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, l.Files[l.Edit])
	mine, mistake := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, []byte(text))
	return err == nil && mistake == nil &&
		checkUnchangedParts(&submission{lesson: l, files: map[string][]byte{l.Edit: []byte(text)}, mine: mine, given: given}) == nil
}

// checkUnchangedParts returns a mistake if the student changed more than the exercise allows.
//
// A parsed scenario has the members of a group wherever the file names it. So where the capitals are free, the
// file may also equal the original with the student's groups, or with her capitals too.
func checkUnchangedParts(s *submission) *mistake {
	given := s.givenWithFreeValues()
	m := cmp.Or(s.changedFrom(given), checkSteps(s, s.given))
	if m == nil || !s.frees("capitals") {
		return m
	}
	for _, keys := range [][]string{{"groups"}, {"groups", "capitals"}} {
		regrouped := *s.givenWithFreeValues(keys...)
		if len(keys) > 1 { // the policies stand under the capitals, but are a part of their own
			regrouped.Parties = given.Parties
		}
		m = cmp.Or(s.changedFrom(&regrouped), checkSteps(s, &regrouped))
		if m == nil {
			break
		}
	}
	return m
}

// frees reports whether the exercise lets students change a part.
func (s *submission) frees(part string) bool {
	parts := s.lesson.Parts
	return slices.Contains(parts, part) || part == "procedures" && slices.Contains(parts, oneProcedure)
}

// changedFrom returns a mistake if a part that is not free differs from that of an original.
func (s *submission) changedFrom(given *model.Scenario) *mistake {
	given = withProcedureNameOf(s.mine, given)
	before, now := partsOf(given), partsOf(s.mine)
	if !s.frees("script") && compare(given, s.mine, nil).doTheSame() {
		delete(before, "script")
	}
	for _, part := range slices.Sorted(maps.Keys(before)) {
		if !s.frees(part) && !reflect.DeepEqual(before[part], now[part]) {
			text := fmt.Sprintf("You changed the %s of %s. In this exercise you may only change %s. Undo your other changes.",
				part, s.lesson.Edit, s.lesson.Change)
			return &mistake{"frozen", text, nil}
		}
	}
	return nil
}

// withProcedureNameOf gives the only procedure of the original the name that the student's plans use.
// That name decides nothing, and the short form has none.
func withProcedureNameOf(mine, given *model.Scenario) *model.Scenario {
	if len(given.Charter.Procedures) != 1 || len(mine.Plans) == 0 {
		return given
	}
	renamed, name := *given, mine.Plans[0].Draft.Procedure
	renamed.Charter.Procedures = slices.Clone(given.Charter.Procedures)
	renamed.Charter.Procedures[0].Name = name
	renamed.Plans = slices.Clone(given.Plans)
	for i := range renamed.Plans {
		renamed.Plans[i].Draft.Procedure = name
	}
	return &renamed
}

// givenWithFreeValues returns the original scenario with the student's values at the paths that the
// exercise leaves free, and at some more keys.
// If these values do not fit into the original, the student has changed
// something else, too; then it returns the original as it is.
func (s *submission) givenWithFreeValues(keys ...string) *model.Scenario {
	name := s.lesson.Edit
	given, _ := scenarios.ReadDocument(name, s.lesson.Files[name]) // both files were parsed before
	mine, _ := scenarios.ReadDocument(name, s.files[name])
	places := edit.Locate(name, s.files[name])
	isShort := places.Literal() != places
	var edits []edit.Edit
	for _, part := range slices.Concat(s.lesson.Parts, keys) {
		path := strings.Split(part, "/")
		long, isInLongForm := places.Written(path...)
		switch {
		case len(path) == 1 && part != namedRules && !slices.Contains(keys, part):
		case isShort && isInLongForm:
			edits = append(edits, edit.Edit{Path: path, Values: []string{long.YAML}})
		case valueAt(mine, path) != nil:
			edits = append(edits, edit.Edit{Path: path, Values: []string{oneLine(valueAt(mine, path))}})
		case valueAt(given, path) != nil:
			edits = append(edits, edit.Edit{Path: path})
		}
	}
	if len(edits) > 0 {
		if _, changed, err := applyEdits(name, s.lesson.Files[name], edits); err == nil {
			return changed
		}
	}
	return s.given
}

// valueAt returns the part of a document at a path of keys and indexes, or nil.
func valueAt(d *model.Document, path []string) *model.Document {
	for _, key := range path {
		if d == nil {
			break
		}
		i := slices.Index(d.Keys, key)
		if n, err := strconv.Atoi(key); err == nil && len(d.Keys) == 0 {
			i = n
		}
		if i < 0 || i >= len(d.Items) {
			return nil
		}
		d = d.Items[i]
	}
	return d
}

// oneLine writes a document as YAML on one line.
func oneLine(d *model.Document) string {
	items := make([]string, len(d.Items))
	for i, item := range d.Items {
		if items[i] = oneLine(item); len(d.Keys) > 0 {
			items[i] = asYAML(d.Keys[i]) + ": " + items[i]
		}
	}
	switch d.Kind {
	case model.DocumentMapping:
		return "{" + strings.Join(items, ", ") + "}"
	case model.DocumentList:
		return "[" + strings.Join(items, ", ") + "]"
	case model.DocumentWord:
		return asYAML(d.Text)
	}
	return "null"
}

// asYAML writes a value of lesson.yaml on one line. JSON is YAML, too.
func asYAML(value any) string {
	var b strings.Builder
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false)
	_ = out.Encode(value) // what cannot be encoded stays empty, and the scenario's parser says so
	return strings.TrimSpace(b.String())
}

// ReadStepTime returns the time since the start of a scenario, for a word such as "1d12h", "day 2" or a date.
func ReadStepTime(s *model.Scenario, word string) (terms.Duration, error) {
	if since, err := terms.ParseDuration(word); err == nil { // stored exercises depend on this reading
		return since, nil
	}
	at, err := scenarios.NewWords(&s.Charter, s.Plans).Time(word)
	return at.Sub(s.Start), err
}
