package tabled

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// An import cuts the mark of a red line from a value. This file finds the whole cell, among the written
// and the unread words of the scenario.

// OfPosition is the heading under which an import keeps the cell of a party's own position.
const OfPosition = "Position"

// unreadOf returns the unread words that can be a paper's cell on an article.
func unreadOf(s *model.Scenario, paper *model.Plan, term string) (all []model.Unread) {
	for _, u := range s.Unread {
		if u.Term != term {
			continue
		}
		hasItsTitle := u.Heading == paper.Draft.Title || strings.HasPrefix(u.Heading, paper.Draft.Title+" (")
		if u.Party == "" && hasItsTitle || u.Heading == OfPosition && sponsors(s, u.Party, paper) {
			all = append(all, u)
		}
	}
	return all
}

// isUnread reports whether a paper lacks an article only because its cell was not read. If its author has
// another text, the words can be of that one.
func isUnread(s *model.Scenario, paper *model.Plan, term string) bool {
	isOnlyIts := func(u model.Unread) bool {
		isOther := func(p model.Plan) bool { return p.ID != paper.ID && sponsors(s, u.Party, &p) }
		return !slices.ContainsFunc(s.Plans, isOther)
	}
	return settingOf(paper, term) == nil && slices.ContainsFunc(unreadOf(s, paper, term), isOnlyIts)
}

// isInDoubt reports whether a tabled paper has its value from a cell whose words may be private.
func isInDoubt(s *model.Scenario, paper *model.Plan, x *terms.Term) bool {
	setting := settingOf(paper, x.ID)
	if paper.Working || setting == nil {
		return false
	}
	cells := terse.Each(unreadOf(s, paper, x.ID), func(u model.Unread) string { return u.Words })
	for _, p := range s.Parties {
		if p.Written[x.ID] != nil && sponsors(s, p.Capital, paper) {
			cells = append(cells, p.Written[x.ID]...)
		}
	}
	isItsCell := func(cell string) bool { return canGive(cell, x, setting.Value) && remarks.InDoubt(cell) }
	return slices.ContainsFunc(cells, isItsCell)
}

// canGive reports whether an import can have made a value of a cell. A number has too many spellings to tell.
func canGive(cell string, x *terms.Term, v terms.Value) bool {
	return v.Kind == terms.KindQuantity || isSpelling(cell, x.Label(v)) || isSpelling(remarks.Unmarked(cell), x.Label(v))
}
