package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// A row's values are shared by all parties. This file records what a party's version needs in order to show
// only that party's own cells.

// isTabled reports whether all parties see a holder's column.
func (x *wordReader) isTabled(h *holder) bool {
	if h.column == nil || h.draft.isAssumed || h.column.Role == RoleBridge || h.column.isPrivate() {
		return false
	}
	isOldPaper := func(d *Draft) bool { return !d.Working && key(d.Title) == key(h.column.Heading) }
	return h.party != nil || x.namesProposer(h.column.Heading) || x.Into != nil && slices.ContainsFunc(x.Into.Drafts, isOldPaper)
}

// readerOf returns the party whose version shows a holder's column, or nil.
func (x *wordReader) readerOf(h *holder) *Party {
	if h.party == nil {
		if h.column.isPrivate() {
			return nil
		}
		if m := assumedFor().FindStringSubmatch(h.column.Heading); m != nil {
			return first(x.Parties, func(p *Party) bool { return bare(p.Name) == bare(m[2]) })
		}
	}
	return x.partyOf(h)
}

// refersToOther reports whether some words stand for the cell of a party, or for one that is not tabled.
func (x *wordReader) refersToOther(words string) bool {
	m := reference().FindStringSubmatch(words)
	if m == nil {
		return false
	}
	other := x.names.find(m[2])
	return other != nil && (x.partyOf(other) != nil || !x.isTabled(other))
}

// keepWords notes a party's cells that refer to another, and the words of a position that its value does not
// have. That a cell refers does not depend on what it finds, since a version must not tell even that.
func (x *wordReader) keepWords(a *Article, p *position, row []*position) {
	party := x.readerOf(p.holder)
	if party == nil {
		return
	}
	isTabled := x.isTabled(p.holder)
	for _, l := range x.limitCells(p) {
		switch {
		case x.refersToOther(l.value):
			party.Refers[a] = append(party.Refers[a], l.value)
		case key(l.value) == p.word:
		case l.isFallback() && a.spellsOtherwise(l.value), l.isRed && isTabled && a.Kind == terms.KindChoice:
			party.Written[a] = append(party.Written[a], l.value)
		}
	}
	if !isTabled && x.refersToOther(p.reference) {
		party.Refers[a] = append(party.Refers[a], p.reference)
	}
	_, asks := p.draft.Choices[a]
	putsInDoubt := func(other *position) bool { return other.inDoubt && (other.word == p.word || a.isRange()) }
	switch {
	case !asks || a.isMarked || a.Kind == terms.KindFlag:
	case p.inDoubt && p.like == nil: // its value has lost the mark, by which a version knows to keep it back
		party.Written[a] = append(party.Written[a], x.cell(p.row, p.column.at))
	case p.like == nil && slices.ContainsFunc(row, putsInDoubt): // its own words are no secret from it
		party.Written[a] = append(party.Written[a], p.label)
	case isTabled && !p.isBound:
	case a.isRange() || a.spellsOtherwise(p.label) || p.hidesLimit:
		party.Written[a] = append(party.Written[a], p.label)
	}
}

// spellsOtherwise reports whether a list has the value of a cell in the spelling of another.
func (a *Article) spellsOtherwise(cell string) bool {
	i := a.rowNamed(cell)
	return a.Kind == terms.KindChoice && i >= 0 && a.Rows[i].Label != cell
}

// takeWords gives a party the words that it has in its scenario.
func (p *Party) takeWords(articles []*Article, from *model.Party) {
	p.Written, p.Refers = map[*Article][]string{}, map[*Article][]string{}
	for _, a := range articles {
		p.Written[a], p.Refers[a] = from.Written[a.ID], from.Refers[a.ID]
	}
}

// HasPositions reports whether the sheet has a column with a party's positions in words.
func (s *Sheet) HasPositions(p *Party) bool { return s.inWords && s.parts[part{p, "position"}] }

// wordsByTerm writes the key "written" or "refers" of a party, or returns "".
func (s *Sheet) wordsByTerm(words map[*Article][]string) string {
	var all []string
	for _, a := range s.Articles {
		if words[a] != nil {
			all = append(all, a.ID+": "+WriteCells(words[a]))
		}
	}
	return strings.Join(all, ", ")
}

// WriteCells writes what such a key has for one term, or returns "" for nothing.
func WriteCells(cells []string) string {
	all := strings.Join(terse.Each(cells, scenarios.WriteText), ", ")
	if len(cells) > 1 {
		return "[" + all + "]"
	}
	return all
}

// WordsFor returns that one of a party's written cells which has a number, and whether it is a bound. It returns
// "" if the number has been changed since the import. v can be nil.
func WordsFor(written []string, v *terms.Value) (words string, isBound bool) {
	if v == nil || v.Kind != terms.KindQuantity {
		return "", false
	}
	for _, cell := range terse.Each(written, remarks.Unmarked) {
		for _, r := range []figures{{",", false}, {".", false}, {",", true}, {".", true}} { // the scenario does not keep how its sheet wrote numbers
			if f, ok := r.read(cell); ok && f.n == v.Quantity {
				return text.OneLine(cell), f.bounds != nil
			}
		}
	}
	return "", false
}

// HasRedLine reports whether a cell has the remark "(red line)".
func HasRedLine(cell string) bool {
	_, limit := cutRedLine(cell)
	return limit != 0
}
