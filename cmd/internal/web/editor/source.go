package editor

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"unicode/utf16"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Place is a part of a line of the file.
type Place struct {
	Line   int `json:"line"`   // from 1
	Column int `json:"column"` // from 1, in UTF-16 units, as browsers count
	Length int `json:"length"` // in UTF-16 units
}

// Problem is a mistake in the file, or a warning.
type Problem struct {
	Place
	Message string `json:"message"`
	Warning bool   `json:"warning,omitempty"` // the file can be played although it has this problem
	Cure    string `json:"cure,omitempty"`    // the word that was probably meant at this place; "" if this is not known

	Formats []string `json:"formats,omitempty"` // the values of "format" that would cure it
}

// Fold is a group of lines that an editor can hide. The editor then shows only the first line and a
// label.
type Fold struct {
	From  int    `json:"from"`  // the number of the first line
	To    int    `json:"to"`    // the number of the last line
	Label string `json:"label"` // what the hidden lines say, in a few words
}

// addNotes adds a [Fold] for each capital that has several lines in the file. For each capital that
// a program should play, it also adds a warning, since package workbench never runs programs.
func (o *Outcome) addNotes(s *model.Scenario, f *sourceFile) {
	for i := range s.Parties {
		p := &s.Parties[i]
		if at, _ := f.find("capitals", p.Capital, "policy", "program"); at != nil {
			message := "This page does not run programs, so " + wording.WordsIn(s).Name(p.Capital) + " makes only its scripted " +
				"moves. To run its program, use \"parley run --allow-programs\""
			o.Problems = append(o.Problems, Problem{Place: *at, Message: message, Warning: true})
		}
		if fold := f.fold(p); fold.To > fold.From {
			o.Folds = append(o.Folds, fold)
		}
	}
}

// problemsOf describes at most 100 mistakes or warnings.
func problemsOf(all []model.Problem, warnings bool) []Problem {
	problems := []Problem{}
	for _, p := range all[:min(len(all), 100)] {
		x := Problem{Place: placeAt(p.Line, p.Pos), Message: wording.Clean(p.Text), Warning: warnings}
		if p.Hint != "" {
			x.Message += ". " + text.UpperFirst(wording.Clean(p.Hint))
		}
		if p.Detail.OffersFormat1 {
			x.Formats = append(x.Formats, "1")
		}
		if p.Detail.OffersFormat2 {
			x.Formats = append(x.Formats, "2")
		}
		_, rest := cut(p.Line, p.Pos.Column)
		if p.Meant != "" && scenarios.Nearest(firstValue(rest), []string{p.Meant}) != "" {
			x.Cure = p.Meant
		}
		problems = append(problems, x)
	}
	return problems
}

// cut divides a line into the text before a column and the rest. Here, columns count characters,
// not UTF-16 units.
func cut(line string, column int) (before, rest string) {
	runes := []rune(line)
	at := max(0, min(column-1, len(runes)))
	return string(runes[:at]), string(runes[at:])
}

// placeAt returns the place of the value that begins at a position of a line. The position counts
// characters; the place counts UTF-16 units, as browsers do.
func placeAt(line string, at model.Position) Place {
	before, rest := cut(line, at.Column)
	units := func(s string) int { return len(utf16.Encode([]rune(s))) }
	return Place{at.Line, units(before) + 1, max(1, units(firstValue(rest)))}
}

// firstValue returns the value with which a text begins, such as kyiv or [kyiv, moscow]. Of a long
// value, such as a list in a list, firstValue can return only the beginning.
func firstValue(s string) string {
	if s == "" {
		return ""
	}
	if closing := map[byte]string{'[': "]", '{': "}", '"': `"`, '\'': "'"}[s[0]]; closing != "" {
		if i := strings.Index(s[1:], closing); i >= 0 {
			return s[:i+2]
		}
	}
	for _, stop := range []string{",", ": ", "}", "]", " #"} {
		s, _, _ = strings.Cut(s, stop)
	}
	return strings.TrimRight(strings.TrimSuffix(strings.TrimRight(s, " \r"), ":"), " ")
}

// sourceFile is the text of a file, with the places of its values. It can be changed.
type sourceFile struct {
	text     string
	lines    []string            // see split
	places   func() *edit.Places // finds the line and the column of each value
	readings *readings
	err      error  // why the last impossible change was not made; nil if all changes were made
	note     string // what the user should know about the changes
}

// split returns the lines of the file.
func (f *sourceFile) split() []string {
	if f.lines == nil {
		f.lines = strings.Split(f.text, "\n")
	}
	return f.lines
}

// find returns the place of a value, and the value. The path has the keys that lead to it, such as
// "plans", "strait", "terms". Of a long value, find can return only the beginning. The
// place is nil if the file does not have the value.
func (f *sourceFile) find(path ...string) (*Place, string) {
	at, found := f.places().At(path...)
	if !found || at.Line > len(f.split()) {
		return nil, ""
	}
	line := f.lines[at.Line-1]
	_, rest := cut(line, at.Column)
	return new(placeAt(line, at)), firstValue(rest)
}

// has reports whether the file has a value at a path.
func (f *sourceFile) has(path ...string) bool {
	place, _ := f.find(path...)
	return place != nil
}

// set writes a value at a path. A new key stands after the other keys.
func (f *sourceFile) set(yaml string, path ...string) {
	f.change(edit.Edit{Path: path, Values: []string{yaml}, Last: true})
}

// remove removes the value at a path, if the file has it.
func (f *sourceFile) remove(path ...string) {
	if f.has(path...) {
		f.change(edit.Edit{Path: path})
	}
}

// change changes the text. If this is not possible, it only stores the reason in f.err.
func (f *sourceFile) change(edits ...edit.Edit) {
	for i := range edits {
		edits[i].Alone = true // what shares the value by an alias keeps it
	}
	changed, err := f.places().Edited(edits...)
	if err != nil {
		f.err = errors.New("cannot edit this part of the file automatically because of how it is formatted. " +
			"Edit the YAML under File instead")
		return
	}
	f.replace(changed)
}

// replace gives the file another text.
func (f *sourceFile) replace(text string) { f.text, f.lines, f.places = text, nil, locate(text) }

// play returns the conference at the end of the changed file, played without machines.
func (f *sourceFile) play(ctx context.Context) (*recap.Conference, error) {
	if _, err := f.parse(); err != nil {
		return nil, err
	}
	q := &question{Text: f.text}
	q.read(f.readings)
	return q.end(ctx)
}

// parse reads the file after the changes. If a change was impossible or has led to a mistake in the
// file, the error says so.
func (f *sourceFile) parse() (*model.Scenario, error) {
	r := f.readings.of(f.text)
	s, mistakes := r.scenario, r.problems
	if f.err == nil && s == nil {
		return nil, fmt.Errorf("this change would cause an error on line %d: %s", mistakes[0].Pos.Line, wording.Clean(mistakes[0].Text))
	}
	return s, f.err
}

// fold returns the [Fold] that hides the file's lines about a capital.
func (f *sourceFile) fold(p *model.Party) Fold {
	at, _ := f.find("capitals", p.Capital)
	if at == nil {
		return Fold{}
	}
	from := at.Line // the value can begin below its key
	for from > 1 && !strings.HasPrefix(strings.Trim(f.lines[from-1], ` "'`), p.Capital) {
		from--
	}
	indent := func(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
	to := from
	for i, line := range f.lines[from:] {
		if indent(line) > indent(f.lines[from-1]) {
			to = from + i + 1
		} else if line != "" {
			break
		}
	}
	return Fold{from, to, summary(p)}
}

// summary says in a few words how a capital decides.
func summary(p *model.Party) string {
	scored := map[string]bool{}
	for _, s := range p.Scores {
		scored[s.Term] = true
	}
	switch n := text.Count(len(scored), "term"); {
	case p.WalkAway != nil:
		return fmt.Sprintf("scores %s, and refuses plans worth less than %s", n, text.Points(*p.WalkAway))
	case len(scored) > 0:
		return "scores " + n
	case p.Policy != nil && len(p.Policy.RedLines)+len(p.Policy.Needs) > 0:
		return "refuses some plans"
	}
	return "…"
}
