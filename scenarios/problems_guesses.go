package scenarios

import (
	"errors"
	"slices"
	"strings"
)

// A word that looks like a known one need not mean it: violate is no isolate. So each guess is tried before it is shown.

// guess returns the known word that an unknown one probably means, or "".
func (p *reader) guess(v value, known []string) string {
	if p.badGuesses[v.pos] {
		return ""
	}
	return meantWord(v.text, known)
}

// didYouMean returns the hint with that guess, or "". The next problem of the word gets the corrected line.
func (p *reader) didYouMean(v value, known []string) string {
	meant := p.guess(v, known)
	p.meant[v.pos] = respelling{from: v.text, to: meant}
	isVote := v.is("vote") || v.is("votes") || v.is("voted")
	switch {
	case meant != "":
		return "did you mean " + quote(meant) + "?"
	case isVote && slices.Contains(known, "consent") && slices.Contains(known, "veto"):
		return `to vote, use "consent", "object", "abstain" or "veto"`
	}
	return ""
}

// orManual returns a hint or, for a scenario file without one, where to look.
func (p *parser) orManual(hint string) string {
	if hint != "" || p.whole.node == nil {
		return hint
	}
	return "see the scenario cookbook: docs/scenarios/how-do-i-say.md"
}

// withTriedGuesses returns the mistakes of a file without the guesses that would be refused in turn, and
// without the corrected lines that have another mistake.
func withTriedGuesses(file string, src []byte, lines []string, wrong *Errors) error {
	left := problemsIfCorrected(lines, wrong.Problems)
	bad := map[Position]bool{}
	for _, x := range wrong.Problems {
		if x.Corrected != "" && slices.ContainsFunc(left, x.isRefutedBy) {
			bad[x.Pos] = true
		}
	}
	if len(bad) > 0 {
		_, err := readRespelled(file, src, func(p *parser, f value) {
			p.badGuesses = bad
			p.read(f)
		})
		errors.As(err, &wrong) // a guess never makes a mistake, so the file still has some
	}
	addFormatHint(lines, wrong.Problems)
	for i := range wrong.Problems {
		x := &wrong.Problems[i]
		if slices.ContainsFunc(left, func(y Problem) bool { return y.Pos.Line == x.Pos.Line }) {
			x.Corrected = ""
		}
	}
	return wrong
}

func correctedLines(lines []string, problems []Problem) []string {
	corrected := slices.Clone(lines)
	for _, x := range problems {
		if x.Corrected != "" {
			corrected[x.Pos.Line-1] = strings.Replace(x.Line, strings.TrimSpace(x.Line), x.Corrected, 1)
		}
	}
	return corrected
}

// problemsIfCorrected reads a file with the corrected lines of its problems. It returns nil if there are none.
func problemsIfCorrected(lines []string, problems []Problem) []Problem {
	corrected := correctedLines(lines, problems)
	if slices.Equal(corrected, lines) {
		return nil
	}
	_, err := readRespelled("", []byte(strings.Join(corrected, "\n")), (*parser).read)
	if wrong, ok := errors.AsType[*Errors](err); ok {
		return wrong.Problems
	}
	return nil
}

// isRefutedBy reports whether a problem of the corrected file is about the word that p suggests, or its value.
func (p Problem) isRefutedBy(later Problem) bool {
	if later.Pos.Line != p.Pos.Line {
		return false
	}
	isOfWord := later.Path == p.Path && later.Pos == p.Pos
	lastKey, _, _ := strings.Cut(later.Path[strings.LastIndexByte(later.Path, '.')+1:], "[")
	return isOfWord || lastKey == p.Meant
}
