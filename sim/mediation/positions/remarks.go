package positions

import (
	"slices"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// withhold keeps an issue such as "Risk assessment" or "Private property" from the parties. It could be
// either, unless a party has marked one of its values. An issue that the scenario has stays as it is.
func (x *wordReader) withhold(a *Article) {
	if x.known[key(a.Title)] != nil || !remarks.MayBe(a.Title) {
		return
	}
	isMark := func(c Cell) bool { return c.IsLimit() || c.Accepts }
	hasMark := func(p *Party) bool { return slices.ContainsFunc(p.Cells[a], isMark) }
	if slices.ContainsFunc(x.Parties, hasMark) && !x.isChosen[key(a.Title)] {
		return
	}
	a.withheld = new(!x.isChosen[key(a.Title)])
	if *a.withheld {
		x.note("%s may contain your private notes, so it is left out of every redacted copy. "+
			"If it is an issue, set “withheld: false” on the term.", grid.Quoted(a.Title))
	}
}

// keepPrivate quotes a cell of a paper that is not read, since all parties would see it.
func (x *wordReader) keepPrivate(a *Article, p *position) {
	why := "it is not read, because all parties see this plan, and nobody has proposed that other cell. Enter the plan’s own wording."
	x.quote(a, x.partyOf(p.holder), p.row, p.column, why)
}
