package parser

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/scenarios/model"
)

// maxPasses limits how often a file is read. A pass corrects at least one level of keys.
const maxPasses = 16

// ReadRespelled reads a YAML text with the function "read", until nothing more can be corrected. It
// returns the parser of the last pass.
func ReadRespelled(file string, src []byte, read func(*Parser, syntax.Value)) (*Parser, error) {
	first := NewParser(file)
	var root syntax.Value
	if err := first.Catch(func() { root = first.root(src) }); root.Node == nil {
		return first, err
	}
	var guesses []model.Problem
	uses := map[string]use{}
	for pass := 1; ; {
		p := NewParser(file)
		p.Lines, p.Work, p.Problems, p.Warnings, p.Guesses = first.Lines, first.Work, slices.Clone(first.Problems), slices.Clone(first.Warnings), guesses
		p.uses = uses
		err := p.Catch(func() { read(p, root) })
		if p.usesGrew { // some terms get another kind, so nothing of this pass counts
			continue
		}
		if len(p.Respellings) == 0 || pass == maxPasses || !p.Correct(root.Node) {
			return p, err
		}
		guesses = p.Guesses
		first.Warnings = append(first.Warnings, p.merges...)
		pass++
	}
}

// suggest returns a hint on an unknown word, or "". If the word can mean only one known word, or is
// a list of them without brackets, it notes the respelling.
func (p *Parser) suggest(v syntax.Value, known []string) string {
	if v.Kind != syntax.Scalar || len(v.Text) > 64*syntax.MaxID {
		return ""
	}
	p.AddWork(v.Pos, len(known))
	meanings := func(word string) []string {
		if same := syntax.SameWords(word, known); len(same) > 0 {
			return same
		}
		return p.idsNamed(v.WithText(word, v.Pos), known)
	}
	same := meanings(v.Text)
	if len(same) == 1 && same[0] != v.Text {
		p.Respell(v, syntax.Respelling{To: same[0]})
		p.noteOtherSign(v, same[0])
	} else if len(same) > 1 {
		return "did you mean " + message.JoinWords(syntax.NamesOf(same, func(w *string) string { return message.Quote(*w) }), "or") + "?"
	}
	parts := separator().Split(v.Text, -1)
	if len(same) == 0 && len(parts) > 1 && !slices.ContainsFunc(parts, func(w string) bool { return len(meanings(w)) == 0 }) {
		p.Respell(v, syntax.Respelling{List: parts})
	}
	return p.DidYouMean(v, known)
}

// separator matches what stands between the items of a list without brackets.
var separator = lazy.Compile(`,? and |[,;،、，] *`)

// MatchID returns the one id of which a word is a spelling, as in a scenario file: "North" finds
// "north" if no id matches better. If there is no such id, or more than one, it returns the word.
func MatchID(word string, ids []string) string {
	same := syntax.SameWords(word, ids)
	if len(same) == 1 && !slices.Contains(ids, word) {
		return same[0]
	}
	if id := syntax.DerivedID(word); len(same) == 0 && id != "" && slices.Contains(ids, id) {
		return id
	}
	return word
}

// isKeyword reports whether a value is one of some keywords in another case, and names no capital.
func (p *Parser) isKeyword(v syntax.Value, keywords ...string) bool {
	return slices.ContainsFunc(keywords, v.Is) && p.Scenario.Charter.Capital(v.Text) == nil && p.groups.done[v.Text] == nil
}
