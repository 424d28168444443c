package positions

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/tabled"
)

// skipGaps takes the gaps out of a party's sheet that returns, so that none replaces the value that it stands for.
// A gap has made a list of a range, so nothing is read of that.
func (r *reader) skipGaps() {
	if r.Into == nil || r.inWords {
		return
	}
	r.Articles = slices.DeleteFunc(r.Articles, func(a *Article) bool {
		old := r.known[key(a.Title)]
		isGap := func(row Row) bool {
			label := r.cell(row.at, r.value)
			return tabled.IsGap(label) && (old == nil || !old.hasLabel(key(label)))
		}
		if !slices.ContainsFunc(a.Rows, isGap) {
			return false
		}
		a.Rows = slices.DeleteFunc(a.Rows, func(row Row) bool {
			isSkipped := isGap(row) || old == nil || old.Kind != terms.KindChoice
			if isSkipped {
				r.noteRow(row.at, "a value of its term was withheld, so the row is not read.")
			}
			return isSkipped
		})
		return len(a.Rows) == 0
	})
}

// skipWithheldPlans takes out the columns of a party's sheet that returns whose plans have neutral titles,
// so that no such title replaces the real one.
func (r *reader) skipWithheldPlans(open []*Column) []*Column {
	return slices.DeleteFunc(open, func(c *Column) bool {
		title := withoutAuthor(c.Heading)
		isSkipped := r.Into != nil && tabled.IsWithheldPlan(title) && r.oldDraft(title) == nil
		if isSkipped {
			c.Says = "a plan whose title was withheld, which is not read"
		}
		return isSkipped
	})
}
