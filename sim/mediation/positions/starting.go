package positions

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

const startingTitle = "Draft"

// firstDraft makes a text for a sheet without one. It does not depend on the order of the rows.
func (s *Sheet) firstDraft(ids IDs) *Draft {
	d := &Draft{ID: ids.New("draft", ""), Title: startingTitle, Working: true, Choices: map[*Article]Choice{}}
	for _, a := range s.Articles {
		row := 0
		for i := 1; i < len(a.Rows) && !a.isRange(); i++ {
			if a.Rows[i].Value == "true" && a.Kind == terms.KindFlag || a.Kind != terms.KindFlag && key(a.Rows[i].Label) < key(a.Rows[row].Label) {
				row = i
			}
		}
		d.Choices[a] = Choice{row, a.Min}
	}
	return d
}

// StartingText returns the text that an import would make for a scenario: the id of each term, and its value.
func StartingText(s *model.Scenario) [][2]string {
	sh := Whole(s)
	made := sh.firstDraft(IDs{})
	return terse.Each(sh.Articles, func(a *Article) [2]string { return [2]string{a.ID, made.Value(a)} })
}

// IsStartingText reports whether a plan is the text that an import makes for a sheet without a draft,
// so that nobody wrote it. The file does not mark it.
//
// Briefings ignore such a plan. If a deal exists, they list the values that a deal can have instead.
func IsStartingText(s *model.Scenario, plan *model.Plan) bool {
	if !plan.Working || plan.Draft.Title != startingTitle {
		return false
	}
	sh := Whole(s)
	d, made := sh.Draft(plan.ID), sh.firstDraft(IDs{})
	differs := func(a *Article) bool {
		if a.Kind == terms.KindDuration { // the file does not keep the words that were sorted
			return !d.has(a)
		}
		return d.Value(a) != made.Value(a)
	}
	return d.By == nil && !slices.ContainsFunc(sh.Articles, differs)
}
