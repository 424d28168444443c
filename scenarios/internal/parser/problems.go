package parser

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Catch calls f, and returns the problems of the file as an [*model.Errors], or nil. A panic with
// [syntax.ReadingStopped] only ends f. Any other panic becomes a problem.
func (p *Parser) Catch(f func()) error {
	func() {
		defer func() {
			if r := recover(); r != nil && r != any(syntax.ReadingStopped{}) {
				p.Problems = append(p.Problems, p.NewProblem(model.Position{Line: 1, Column: 1}, "", "",
					fmt.Sprintf(`internal error while reading the file (%v); `+
						`please report it and attach the file (see “Report a bug” in Parley's CONTRIBUTING.md)`, r)))
			}
		}()
		f()
	}()
	if len(p.Problems)+len(p.Guesses) == 0 {
		return nil
	}
	p.hintAtDeclaration()
	shown := slices.DeleteFunc(slices.Clone(p.Problems), func(x model.Problem) bool { return x.Text == "" })
	shown = syntax.SortProblems(append(shown, p.Guesses...))
	correctLines(shown)
	return &model.Errors{Problems: shown[:min(len(shown), syntax.MaxProblems)], More: p.More || len(shown) > syntax.MaxProblems}
}

// rejectUnknown reports a word that is not one of the known names. The parameter "what" is the kind
// of name that belongs here, such as "capital".
func (p *Parser) rejectUnknown(v syntax.Value, what string, known []string) {
	if p.Broken[spelling.Key(v.Text)] {
		p.Follows(v)
		return
	}
	write := "none defined"
	if len(known) > 0 {
		write = "available: " + message.CommaList(slices.Sorted(slices.Values(known)))
	}
	p.Problem(v.Pos, v.Path, p.suggest(v, known), "unknown %s %s (%s)", what, message.Quote(v.Text), write)
}

// warnOfUnusedAnchors checks for a text such as "&Co shoots", whose first word YAML takes for a name.
func (b *builder) warnOfUnusedAnchors() {
	used := map[*syntax.Node]bool{}
	for _, a := range b.aliases {
		used[a.Value] = true
	}
	for _, n := range b.namedWords {
		if !used[n] {
			b.p.DoubtAt(n.Pos, "", "& starts a YAML anchor, so this is read as %s; quote values that start with &", message.Quote(n.Text))
		}
	}
}
