package syntax

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/model"
)

// MaxProblems is the number of problems after which reading stops.
const MaxProblems = 200

// addFixes adds alternative fixes. [model.Problem.String] gives each its own line. Text remains one line, for JSON and the editor.
func addFixes(p *model.Problem, fixes []string) {
	fixes = NamesOf(fixes, func(fix *string) string { return message.Printable(*fix) })
	p.Detail.Headline = p.Text
	p.Detail.Footer = "\n    " + strings.Join(fixes, ",\n    or ")
	p.Text += "; " + strings.Join(fixes, ", or ")
}

// SortProblems sorts problems by their place in the file, and drops repetitions. If the file
// repeats a part with a YAML alias such as *north, a mistake in this part is found twice.
func SortProblems(problems []model.Problem) []model.Problem {
	slices.SortStableFunc(problems, func(a, b model.Problem) int {
		return cmp.Or(cmp.Compare(a.Pos.Line, b.Pos.Line), cmp.Compare(a.Pos.Column, b.Pos.Column))
	})
	seen := map[model.Problem]bool{}
	return slices.DeleteFunc(problems, func(p model.Problem) bool {
		p.Path = "" // a repetition has another path
		repeated := seen[p]
		seen[p] = true
		return repeated
	})
}

// Reader reads words and numbers from YAML values, and collects problems. It knows no scenario.
type Reader struct {
	File     string   // the name of the file, for messages
	Lines    []string // the text of the file, line by line
	Problems []model.Problem
	Warnings []model.Problem
	More     bool // the file has more than maxProblems problems, so reading has stopped
	Work     int  // the work that the file has caused so far: see addWork

	Respellings map[model.Position][]Respelling // see spelling.go
	Meant       map[model.Position]Respelling   // the word that was suggested for the one at a position
	Guesses     []model.Problem                 // misspelled keys, from earlier passes and from this one
	Broken      map[string]bool                 // the ids that were refused where they were defined
	reported    map[string]int                  // by kind: the problem that stands for all of its kind: see rejectOnce
	repeated    map[model.Position]bool         // see MarkRepeated
	BadGuesses  map[model.Position]bool         // the words for which nothing is suggested: see parser/problems_guesses.go
	Origin      model.Origin                    // of the text; not yet known while its YAML is read
	Defaults    Defaults                        // see parser/format.go
	BadTimes    bool                            // the start or the horizon has a mistake, so no time can be compared with them
	Linting     bool                            // the file has no mistakes, and only warnings are added
}

// NewReader returns a reader whose problems name this file.
func NewReader(file string) *Reader {
	return &Reader{File: file, Meant: map[model.Position]Respelling{}, Broken: map[string]bool{}, reported: map[string]int{}}
}

// WithoutFindings returns a reader of the same file that has found nothing yet.
func (p *Reader) WithoutFindings() *Reader {
	r := *p
	r.Problems, r.Warnings, r.Guesses, r.Respellings = nil, nil, nil, nil
	r.Meant, r.Broken, r.reported = map[model.Position]Respelling{}, map[string]bool{}, map[string]int{}
	return &r
}

// ReadingStopped is the value of the panic that ends the reading of a file. [parser.Parser.Catch] recovers it.
type ReadingStopped struct{}

// Problem records what is wrong with the value at a path. It ignores a value that has a problem
// already, and everything inside this value: the first mistake often causes the others. Too many
// problems end the reading.
func (p *Reader) Problem(pos model.Position, path, hint, format string, args ...any) {
	if slices.ContainsFunc(p.Problems, func(x model.Problem) bool {
		return IsPathInside(path, x.Path)
	}) {
		return
	}
	if p.isReported(p.Problems, model.Problem{Pos: pos}) {
		return
	}
	if len(p.Problems) >= MaxProblems+min(len(p.Respellings), 10*MaxProblems) { // what is respelled is no problem in the next pass
		p.More = true
		panic(ReadingStopped{})
	}
	x := p.NewProblem(pos, path, hint, fmt.Sprintf(format, args...))
	x.Detail.Written, x.Meant = p.Meant[pos].from, p.Meant[pos].To
	delete(p.Meant, pos) // a mapping begins where its first key does
	p.Problems = append(p.Problems, x)
}

// IsPathInside reports whether a path is another one, or leads into it.
func IsPathInside(path, outer string) bool {
	rest, ok := strings.CutPrefix(path, outer)
	return ok && outer != "" && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// Follows records that a value is wrong because of a mistake that has its own message.
func (p *Reader) Follows(v Value) { p.Problem(v.Pos, v.Path, "", "") }

// RejectOnce is like [Reader.Reject], for a mistake that many values can have for one cause, such as
// a horizon that is too short. Only the first value of a kind gets the message.
func (p *Reader) RejectOnce(kind string, v Value, format string, args ...any) {
	first, seen := p.reported[kind]
	before := len(p.Problems)
	if seen || p.BadTimes {
		p.Follows(v)
	} else {
		p.Reject(v, format, args...)
	}
	switch {
	case len(p.Problems) == before || p.BadTimes:
	case seen:
		p.Problems[first].Hint = fmt.Sprintf("the same problem occurs on later lines, up to line %d", v.Pos.Line)
	default:
		p.reported[kind] = before
	}
}

// Stop records a problem, and ends the reading. It is for a problem after which the rest of the
// file cannot be read.
func (p *Reader) Stop(pos model.Position, hint, format string, args ...any) {
	p.Problem(pos, "", hint, format, args...)
	panic(ReadingStopped{})
}

// AddWork counts the work that a part of the file causes. It ends the reading if the work is too
// much. A short file can cause much work: an alias, a repeat, a group or a rule can stand for many others.
func (p *Reader) AddWork(at model.Position, work int) {
	if p.Work += work; p.Work <= maxWork {
		return
	}
	if p.Linting { // the file is valid, so only some warnings are missing
		panic(ReadingStopped{})
	}
	p.Stop(at, "", "the file is too complex to read; use fewer aliases, repeats, groups and rules, or make the scenario smaller")
}

// NewProblem returns a problem, with the name of the file and the line at this position. The
// parameter "text" says what is wrong.
func (p *Reader) NewProblem(pos model.Position, path, hint, text string) model.Problem {
	line := ""
	if i := pos.Line - 1; i >= 0 && i < len(p.Lines) {
		line = p.Lines[i]
	}
	return model.Problem{File: p.File, Pos: pos, Path: path, Text: message.Printable(text), Hint: message.Printable(hint), Line: line}
}

// Reject records what is wrong with a value.
func (p *Reader) Reject(v Value, format string, args ...any) {
	p.Problem(v.Pos, v.Path, "", format, args...)
}

// RejectWithFixes is like [Reader.Reject]. Each of the fixes solves the problem.
func (p *Reader) RejectWithFixes(v Value, problem string, fixes ...string) {
	before := len(p.Problems)
	p.Reject(v, "%s", problem)
	if len(p.Problems) > before {
		addFixes(&p.Problems[before], fixes)
	}
}

// Warn records something that is allowed, but is probably a mistake.
func (p *Reader) Warn(v Value, format string, args ...any) {
	if len(p.Warnings) < MaxProblems {
		p.Warnings = p.withOnePerPlace(p.Warnings, p.NewProblem(v.Pos, v.Path, "", fmt.Sprintf(format, args...)))
	}
}

// WarnWithFixes is like [Reader.Warn]. Each of the fixes removes the warning.
func (p *Reader) WarnWithFixes(v Value, problem string, fixes ...string) {
	before := len(p.Warnings)
	p.Warn(v, "%s", problem)
	if len(p.Warnings) > before {
		addFixes(&p.Warnings[before], fixes)
	}
}
