package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	doc "github.com/parley-sim/parley/sim/mediation/document"
)

// mostColumns is how many parties can each have a column on A4.
const mostColumns = 4

// section is a part of the briefing that is never divided between page 1 and the next part.
type section struct {
	blocks  []doc.Block
	canMove bool // if page 1 has no room for all of it, it goes to the next part
}

// forMediator returns page 1, which stands alone, then what does not fit on it, and the matrix.
func (t *Talks) forMediator() [][]doc.Block {
	answer, main := t.overall()
	warnings := slices.Concat(withoutFaults(t.s), t.caveat(t.s, terse.Only(t.s.About != "", " The author's note is on the last page.")), t.staleBlocks())
	top := slices.Insert(answer.blocks(true), 2, warnings...) // below the lead
	sections := []section{{blocks: append([]doc.Block{t.above(t.title())}, top...)}}
	happened := []section{{blocks: t.happened()}, {t.otherMoves(), true}}
	if main == nil {
		sections, happened = append(sections, happened...), nil
	} else {
		sections = append(sections, t.afterAnswer(main, doc.Heading)...)
	}
	sections = append(sections, section{blocks: t.unread()})
	var matrices []doc.Block
	for _, f := range terse.Filter(t.families(), t.isOpen) {
		if f != main {
			other := t.couldPass(f)
			blocks := append([]doc.Block{heading("What could pass", terse.Only(len(t.families()) > 1, titles(f.drafts())))}, other.blocks(false)...)
			sections = append(append(sections, section{blocks, true}), t.afterAnswer(f, doc.Subheading)...)
		}
		matrices = append(matrices, t.positions(f)...)
	}
	sections = append(append(sections, happened...), section{blocks: t.restsOn()})
	if limits := t.otherLimits(matrices != nil); matrices != nil {
		matrices = append(matrices, limits...)
	} else {
		sections = append(sections, section{limits, true})
	}
	page, overleaf := layOut(sections)
	if overleaf != nil && t.hasSeveralPlans() { // or these sections would read as a part of "What this rests on"
		overleaf = slices.Insert(overleaf, 0, doc.Block(doc.Say(doc.Headline, "More on the plans")))
	}
	return terse.Filter([][]doc.Block{page, append(overleaf, matrices...)}, func(part []doc.Block) bool { return part != nil })
}

// afterAnswer returns what follows the answer for a family: what to ask, and its papers.
func (t *Talks) afterAnswer(f *family, level doc.Kind) (all []section) {
	if t.onlyDiffer(f) || t.inWords(f) {
		blocks := []doc.Block{titled(level, "The positions", "an empty cell means that the plan omits the term"), t.sideBySide(f)}
		all = append(all, section{blocks, level != doc.Heading}) // on page 1, they are the answer
	}
	if !t.hasLimits(f) && all != nil && !t.hasHistory() && len(f.papers) == len(f.drafts()) {
		return all
	}
	title := "What to ask next"
	if doubts := t.doubts(f); doubts != nil {
		all = append(all, section{[]doc.Block{titled(level, title, "unsure limits that affect the result"), doubts}, true})
		title = "What else to ask"
	}
	if questions, starred := t.questions(f); len(questions.Groups) > 0 {
		note := "values that nobody is known to refuse" + terse.Only(starred, " · * that party's plan or assumed position says otherwise")
		all = append(all, section{[]doc.Block{titled(level, title, note), questions}, true})
	}
	if papers := f.written(); papers != nil {
		all = append(all, section{[]doc.Block{titled(level, "The plans", ""), t.papersTable(papers)}, true})
	}
	return all
}

// layOut keeps on page 1 the sections that cannot move, and the others until one does not fit. No
// table is divided, so page 1 never picks rows.
func layOut(sections []section) (page, overleaf []doc.Block) {
	room := doc.PageLines
	for _, s := range sections {
		if !s.canMove {
			room -= doc.Lines(s.blocks...)
		}
	}
	for _, s := range sections {
		if s.canMove {
			room -= doc.Lines(s.blocks...)
		}
		if s.canMove && room < 0 {
			overleaf = append(overleaf, s.blocks...)
		} else {
			page = append(page, s.blocks...)
		}
	}
	return page, overleaf
}

// above returns the line above a headline. What is told of an agreement holds as of the horizon.
func (t *Talks) above(title string) doc.Paragraph {
	if t.s.AsOf != "" {
		title += " · as of " + t.s.AsOf
	} else if slices.ContainsFunc(t.papers, t.isSigned) && (t.hasDates() || !IsTableOfPositions(t.s)) {
		title += " · as of " + t.w.Date(t.s.End()-1)
	}
	return doc.Say(doc.Above, title)
}
