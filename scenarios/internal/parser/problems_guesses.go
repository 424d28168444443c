package parser

import (
	"errors"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// orManual returns a hint or, for a scenario file without one, where to look.
func (p *Parser) orManual(hint string) string {
	if hint != "" || p.whole.Node == nil {
		return hint
	}
	return "see the scenario cookbook: docs/scenarios/how-do-i-say.md"
}

// withTriedGuesses returns the mistakes of a file without the guesses that would be refused in turn, and
// without the corrected lines that have another mistake.
func withTriedGuesses(origin model.Origin, file string, src []byte, lines []string, wrong *model.Errors) *model.Errors {
	left := problemsIfCorrected(lines, wrong.Problems)
	bad := map[model.Position]bool{}
	for _, x := range wrong.Problems {
		if x.Corrected != "" && slices.ContainsFunc(left, func(later model.Problem) bool { return isRefutedBy(x, later) }) {
			bad[x.Pos] = true
		}
	}
	if len(bad) > 0 {
		_, err := ReadRespelled(file, src, func(p *Parser, f syntax.Value) {
			p.Origin, p.BadGuesses = origin, bad
			p.Read(f)
		})
		errors.As(err, &wrong) // a guess never makes a mistake, so the file still has some
	}
	for i := range wrong.Problems {
		x := &wrong.Problems[i]
		if slices.ContainsFunc(left, func(y model.Problem) bool { return y.Pos.Line == x.Pos.Line }) {
			x.Corrected = ""
		}
	}
	return wrong
}

func correctedLines(lines []string, problems []model.Problem) []string {
	corrected := slices.Clone(lines)
	for _, x := range problems {
		if x.Corrected != "" {
			corrected[x.Pos.Line-1] = strings.Replace(x.Line, strings.TrimSpace(x.Line), x.Corrected, 1)
		}
	}
	return corrected
}

// problemsIfCorrected reads a file with the corrected lines of its problems. It returns nil if there are none.
func problemsIfCorrected(lines []string, problems []model.Problem) []model.Problem {
	corrected := correctedLines(lines, problems)
	if slices.Equal(corrected, lines) {
		return nil
	}
	_, err := ReadRespelled("", []byte(strings.Join(corrected, "\n")), (*Parser).Read)
	if wrong, ok := errors.AsType[*model.Errors](err); ok {
		return wrong.Problems
	}
	return nil
}

// isRefutedBy reports whether a problem of the corrected file is about the word that p suggests, or its value.
func isRefutedBy(p model.Problem, later model.Problem) bool {
	if later.Pos.Line != p.Pos.Line {
		return false
	}
	isOfWord := later.Path == p.Path && later.Pos == p.Pos
	lastKey, _, _ := strings.Cut(later.Path[strings.LastIndexByte(later.Path, '.')+1:], "[")
	return isOfWord || lastKey == p.Meant
}
