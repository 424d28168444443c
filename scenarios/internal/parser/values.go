package parser

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// readRange reads a range of numbers, such as 1..3 or "0 to 100". A single value counts as a range
// from this value to itself.
func readRange[T cmp.Ordered](p *Parser, v syntax.Value, read func(syntax.Value) T) (least, most T) {
	from, to, _, err := spelling.NumberRange(p.Word(v))
	if err != nil {
		p.Reject(v, "%v", err)
	}
	return readEnds(p, v, from, to, read)
}

// readEnds reads the two ends of the range v.
func readEnds[T cmp.Ordered](p *Parser, v syntax.Value, from, to string, read func(syntax.Value) T) (least, most T) {
	least, most = read(v.WithText(from, v.Pos)), read(v.WithText(to, v.Pos))
	if least > most {
		p.Reject(v, "invalid range: %v is greater than %v; put the smaller value first", least, most)
	}
	return least, most
}

// checkMapping checks that a value is a mapping, and that all its keys are known. A missing value
// counts as a mapping without keys. The parameter "what" is the name of the mapping in messages,
// such as "a stage".
func (p *Parser) checkMapping(v syntax.Value, what string, known []string) {
	if v.Kind == syntax.Scalar || v.Kind == syntax.List {
		p.Problem(v.Pos, v.Path, p.SpaceHint(v.Pos.Line), "%s must be a mapping, not %s (available keys: %s)",
			what, v.Describe(), message.CommaList(known))
		return
	}
	for i, e := range v.Entries {
		if slices.Contains(known, e.Key) || p.EndsAtComma(v, i) {
			continue
		}
		key, before := v.KeyOf(e), len(p.Problems)
		if hint := p.misplaced(v, e, known); hint != "" {
			p.rejectKey(key, what, known, hint)
			continue
		}
		hint, meant := p.suggest(key, known), p.Guess(key, known)
		if meant != "" && v.Has(v.WrittenKey(meant)) && !v.IsImplied(meant) {
			hint, meant = hint+" That key is already set, so remove one of the two", ""
			delete(p.Meant, e.Pos)
		}
		p.rejectKey(key, what, known, hint)
		if meant != "" && len(p.Problems) > before {
			p.Assume(key, meant)
		}
	}
}

// rejectKey reports a key that is none of the known ones.
func (p *Parser) rejectKey(key syntax.Value, what string, known []string, hint string) {
	p.Problem(key.Pos, key.Path, p.orManual(hint), "unknown key %s in %s (available: %s)", message.Quote(key.Text), what, message.CommaList(known))
}

// readOneOf reads a key whose value must be one of the known words: see [oneOf].
func readOneOf[T ~string](p *Parser, v syntax.Value, key, what string, known ...T) T {
	return syntax.ReadKey(v, key, func(v syntax.Value) T { return oneOf(p, v, what, known) })
}

// oneOf reads a word that must be one of the known ones. The parameter "what" is the kind of word,
// such as "role", for messages.
func oneOf[T ~string](p *Parser, v syntax.Value, what string, known []T) T {
	t, all := p.Word(v), syntax.AsStrings(known)
	if !slices.Contains(all, t) {
		p.Problem(v.Pos, v.Path, p.suggest(v, all), "unknown %s %s (available: %s)", what, message.Quote(t), message.CommaList(all))
		return ""
	}
	return T(t)
}

// distinct reads the items of a list. If an item is in the list twice, it reports a problem.
func distinct[T comparable](p *Parser, items []syntax.Value, read func(syntax.Value) T) (all []T) {
	for _, v := range items {
		x := read(v)
		if slices.Contains(all, x) {
			p.Reject(v, "%v is listed twice; remove the duplicate", x)
		}
		all = append(all, x)
	}
	return all
}
