package faultfile

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// File is a valid scenario file. Its methods return changed copies.
type File struct {
	Text     string
	Scenario *model.Scenario
}

// Read parses a text.
func Read(text string) (*File, error) { return ReadFrom(model.OwnFile, text) }

// ReadFrom parses a text with any origin.
func ReadFrom(origin model.Origin, text string) (*File, error) {
	if origin.IsEarlier() {
		text = string(edit.WithEarlierFormat([]byte(text)))
	}
	s, err := scenarios.ParseFrom(origin, "", []byte(text))
	if err != nil {
		return nil, fmt.Errorf("cannot parse the edited file: %w", err)
	}
	s.Format1 = nil // only a file as its author wrote it is checked
	return &File{text, s}, nil
}

// Set returns the edit that gives one place of a file a value, or removes it if the value is "".
func Set(value string, path ...string) edit.Edit {
	e := edit.Edit{Path: path, Last: true, Alone: true}
	if value != "" {
		e.Values = []string{value}
	}
	return e
}

// Has reports whether the file has a place.
func (f *File) Has(path ...string) bool {
	_, found := edit.Locate("", []byte(f.Text)).At(path...)
	return found
}

// Edited makes edits that do not overlap.
func (f *File) Edited(edits ...edit.Edit) (*File, error) {
	if len(edits) == 0 {
		return f, nil
	}
	text, err := edit.Locate("", []byte(f.Text)).Edited(edits...)
	if err != nil {
		return nil, fmt.Errorf("cannot edit the file: %w", err)
	}
	return ReadFrom(f.Scenario.Origin, text)
}

// Fixed returns the file with a seed and without its expectations. Each range of times in its script
// is replaced by the time that the seed draws, since that draw depends on where the step stands.
// The run stays as long as it was, also if an expectation or a range of times had lengthened it.
func (f *File) Fixed(seed int64) (*File, error) {
	horizon := f.Scenario.Horizon
	f, err := f.pinned(seed, f.Scenario.Script, func(int) bool { return true })
	if err != nil {
		return nil, err
	}
	if f.Has("expect") {
		if f, err = f.editedTo(f.Scenario.Script, Set("", "expect")); err != nil {
			return nil, err
		}
	}
	return f.lasting(seed, horizon)
}

// lasting returns the file with a seed, and with at least a horizon.
func (f *File) lasting(seed int64, horizon terms.Duration) (_ *File, err error) {
	script := f.Scenario.Script
	if seed != f.Scenario.Seed {
		f, err = f.editedTo(script, Set(strconv.FormatInt(seed, 10), "seed"))
	}
	if err == nil && f.Scenario.Horizon < horizon {
		f, err = f.editedTo(script, Set("at least "+Duration(horizon), "horizon"))
	}
	return f, err
}

var errOtherScript = errors.New("cannot edit the file without affecting other steps; " +
	"put each step on one line, without anchors, for example: - {at: 6h, consent: truce, by: kyiv}")

// editedTo makes edits that are meant to leave a script. YAML can be written in so many ways that an
// edit can go wrong and still be valid, and a run of that file would show what no fault has done.
func (f *File) editedTo(script []model.Step, edits ...edit.Edit) (*File, error) {
	edited, err := f.Edited(edits...)
	if err == nil && hasOtherKinds(edited.Scenario, f.Scenario) { // the edits took away what computed with a term
		edited, err = f.declaredAndEdited(edits)
	}
	if err != nil {
		return nil, err
	}
	if !slices.EqualFunc(edited.Scenario.Script, script, sameStep) {
		return nil, errOtherScript
	}
	return edited, nil
}

func hasOtherKinds(a, b *model.Scenario) bool {
	return slices.ContainsFunc(a.Charter.Terms, func(t terms.Term) bool {
		other := b.Charter.Term(t.ID)
		return other != nil && other.Kind != t.Kind
	})
}

func (f *File) declaredAndEdited(edits []edit.Edit) (*File, error) {
	text, err := edit.Locate("", []byte(f.Text)).Declared()
	if err != nil {
		return nil, fmt.Errorf("cannot edit the file: %w", err)
	}
	return (&File{text, f.Scenario}).Edited(edits...)
}

// sameStep reports whether two steps do the same, wherever and however they are written.
func sameStep(a, b model.Step) bool {
	a.Pos, a.Text, a.Key = b.Pos, b.Text, b.Key
	return reflect.DeepEqual(a, b)
}

// Waiting returns the file with answers that wait.
func (f *File) Waiting() (*File, error) {
	if f.Scenario.AnswersWait {
		return f, nil
	}
	return f.editedTo(f.Scenario.Script, Set("true", "answers_wait"))
}

// With returns the file with faults added, each where [Script] puts it. The file must be [File.Fixed].
func (f *File) With(faults ...Fault) (*File, error) {
	old := f.Scenario.Script
	script, lines := slices.Clone(old), make([]string, len(old)) // "" stands for a step of the file
	for _, x := range faults {
		i := x.placeIn(script)
		script, lines = slices.Insert(script, i, x.Step()), slices.Insert(lines, i, x.In(f.Scenario))
	}
	var edits []edit.Edit
	for next := 0; len(lines) > 0; next++ {
		n := slices.Index(append(lines, ""), "")
		if n > 0 {
			edits = append(edits, edit.Edit{Path: []string{"script", strconv.Itoa(next)}, Values: lines[:n], Before: next < len(old), Alone: true})
		}
		lines = lines[min(n+1, len(lines)):]
	}
	return f.editedTo(script, edits...)
}

// Finished returns the file as it is handed over: with a new id, a comment in its first line, and expectations.
func (f *File) Finished(id, comment string, expect []string) (*File, error) {
	f, err := f.editedTo(f.Scenario.Script, Set(scenarios.WriteText(id), "scenario"), Set("["+strings.Join(expect, ", ")+"]", "expect"))
	if err != nil {
		return nil, err
	}
	lineEnd := "\n"
	if strings.Contains(f.Text, "\r\n") {
		lineEnd = "\r\n"
	}
	return ReadFrom(f.Scenario.Origin, "# "+strings.Join(strings.Fields(comment), " ")+lineEnd+strings.TrimPrefix(f.Text, "\ufeff"))
}

// Names gives files ids that differ, and that are short enough.
type Names map[string]bool

// New returns an id of some words.
func (n Names) New(words ...string) string {
	const longest = 56 // in bytes, which leaves room for a number
	stem := strings.Join(words, "-")
	stem = strings.TrimRight(strings.ToValidUTF8(stem[:min(len(stem), longest)], ""), "-_.")
	id := stem
	for i := 2; n[id]; i++ {
		id = stem + "-" + strconv.Itoa(i)
	}
	n[id] = true
	return id
}
