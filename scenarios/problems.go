package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// reader reads words and numbers from YAML values, and collects problems. It knows no scenario.
type reader struct {
	file     string   // the name of the file, for messages
	lines    []string // the text of the file, line by line
	problems []Problem
	warnings []Problem
	more     bool // the file has more than maxProblems problems, so reading has stopped
	work     int  // the work that the file has caused so far: see addWork

	respellings map[Position][]respelling // see problems_spelling.go
	meant       map[Position]respelling   // the word that was suggested for the one at a position
	guesses     []Problem                 // misspelled keys, from earlier passes and from this one
	broken      map[string]bool           // the ids that were refused where they were defined
	reported    map[string]int            // by kind: the problem that stands for all of its kind: see rejectOnce
	badGuesses  map[Position]bool         // the words for which nothing is suggested: see problems_guesses.go
	format2     bool                      // see parse_format.go
	badTimes    bool                      // the start or the horizon has a mistake, so no time can be compared with them
	linting     bool                      // the file has no mistakes, and only warnings are added
}

func newReader(file string) *reader {
	return &reader{file: file, meant: map[Position]respelling{}, broken: map[string]bool{}, reported: map[string]int{}}
}

// stopped is the value of the panic that ends the reading of a file. [parser.catch] recovers it.
type stopped struct{}

// catch calls f, and returns the problems of the file as an [*Errors], or nil. A panic with
// [stopped] only ends f. Any other panic becomes a problem.
func (p *parser) catch(f func()) error {
	func() {
		defer func() {
			if r := recover(); r != nil && r != any(stopped{}) {
				p.problems = append(p.problems, p.newProblem(Position{1, 1}, "", "",
					fmt.Sprintf(`internal error while reading the file (%v); `+
						`please report it and attach the file (see “Report a bug” in Parley's CONTRIBUTING.md)`, r)))
			}
		}()
		f()
	}()
	if len(p.problems)+len(p.guesses) == 0 {
		return nil
	}
	p.hintAtDeclaration()
	shown := slices.DeleteFunc(slices.Clone(p.problems), func(x Problem) bool { return x.Text == "" })
	shown = sortProblems(append(shown, p.guesses...))
	correctLines(shown)
	return &Errors{Problems: shown[:min(len(shown), maxProblems)], More: p.more || len(shown) > maxProblems}
}

// problem records what is wrong with the value at a path. It ignores a value that has a problem
// already, and everything inside this value: the first mistake often causes the others. Too many
// problems end the reading.
func (p *reader) problem(pos Position, path, hint, format string, args ...any) {
	if slices.ContainsFunc(p.problems, func(x Problem) bool {
		return isInside(path, x.Path)
	}) {
		return
	}
	if len(p.problems) >= maxProblems+min(len(p.respellings), 10*maxProblems) { // what is respelled is no problem in the next pass
		p.more = true
		panic(stopped{})
	}
	x := p.newProblem(pos, path, hint, fmt.Sprintf(format, args...))
	x.written, x.Meant = p.meant[pos].from, p.meant[pos].to
	delete(p.meant, pos) // a mapping begins where its first key does
	p.problems = append(p.problems, x)
}

// isInside reports whether a path is another one, or leads into it.
func isInside(path, outer string) bool {
	rest, ok := strings.CutPrefix(path, outer)
	return ok && outer != "" && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// follows records that a value is wrong because of a mistake that has its own message.
func (p *reader) follows(v value) { p.problem(v.pos, v.path, "", "") }

// rejectOnce is like [reader.reject], for a mistake that many values can have for one cause, such as
// a horizon that is too short. Only the first value of a kind gets the message.
func (p *reader) rejectOnce(kind string, v value, format string, args ...any) {
	first, seen := p.reported[kind]
	before := len(p.problems)
	if seen || p.badTimes {
		p.follows(v)
	} else {
		p.reject(v, format, args...)
	}
	switch {
	case len(p.problems) == before || p.badTimes:
	case seen:
		p.problems[first].Hint = fmt.Sprintf("the same problem occurs on later lines, up to line %d", v.pos.Line)
	default:
		p.reported[kind] = before
	}
}

// stop records a problem, and ends the reading. It is for a problem after which the rest of the
// file cannot be read.
func (p *reader) stop(pos Position, hint, format string, args ...any) {
	p.problem(pos, "", hint, format, args...)
	panic(stopped{})
}

// addWork counts the work that a part of the file causes. It ends the reading if the work is too
// much. A short file can cause much work: an alias, a group or a rule can stand for many others.
func (p *reader) addWork(at Position, work int) {
	if p.work += work; p.work <= maxWork {
		return
	}
	if p.linting { // the file is valid, so only some warnings are missing
		panic(stopped{})
	}
	p.stop(at, "", "the file is too complex to read; use fewer aliases, groups and rules, or make the scenario smaller")
}

// newProblem returns a problem, with the name of the file and the line at this position. The
// parameter "text" says what is wrong.
func (p *reader) newProblem(pos Position, path, hint, text string) Problem {
	line := ""
	if i := pos.Line - 1; i >= 0 && i < len(p.lines) {
		line = p.lines[i]
	}
	return Problem{File: p.file, Pos: pos, Path: path, Text: printable(text), Hint: printable(hint), Line: line}
}

// reject records what is wrong with a value.
func (p *reader) reject(v value, format string, args ...any) {
	p.problem(v.pos, v.path, "", format, args...)
}

// rejectWithFixes is like [reader.reject]. Each of the fixes solves the problem.
func (p *reader) rejectWithFixes(v value, problem string, fixes ...string) {
	before := len(p.problems)
	p.reject(v, "%s", problem)
	if len(p.problems) > before {
		p.problems[before].addFixes(fixes)
	}
}

// rejectUnknown reports a word that is not one of the known names. The parameter "what" is the kind
// of name that belongs here, such as "capital".
func (p *parser) rejectUnknown(v value, what string, known []string) {
	if p.broken[spelling.Key(v.text)] {
		p.follows(v)
		return
	}
	write := "none defined"
	if len(known) > 0 {
		write = "available: " + commaList(slices.Sorted(slices.Values(known)))
	}
	p.problem(v.pos, v.path, p.suggest(v, known), "unknown %s %s (%s)", what, quote(v.text), write)
}

// warn records something that is allowed, but is probably a mistake.
func (p *reader) warn(v value, format string, args ...any) {
	if len(p.warnings) < maxProblems {
		p.warnings = append(p.warnings, p.newProblem(v.pos, v.path, "", fmt.Sprintf(format, args...)))
	}
}

// warnWithFixes is like [reader.warn]. Each of the fixes removes the warning.
func (p *reader) warnWithFixes(v value, problem string, fixes ...string) {
	before := len(p.warnings)
	p.warn(v, "%s", problem)
	if len(p.warnings) > before {
		p.warnings[before].addFixes(fixes)
	}
}
