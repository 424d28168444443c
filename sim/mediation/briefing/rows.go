package briefing

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/text"
)

// No list of words can tell every remark from an issue. So the sender of a party's version sees the name of
// each row in it, and can leave one out.

func rowName(x terms.Term) string { return text.OneLine(x.Name()) }

// rowsNamed returns the ids of the articles that have a title, with or without its number, or else this id or number.
func rowsNamed(s *model.Scenario, name string) []string {
	name = text.OneLine(name)
	rows := terse.Filter(s.Charter.Terms, func(x terms.Term) bool { return strings.EqualFold(rowName(x), name) })
	if rows == nil {
		rows = terse.Filter(s.Charter.Terms, func(x terms.Term) bool {
			number, heading := matrix.Split(&x)
			return name != "" && (name == x.ID || name == number || strings.EqualFold(name, heading))
		})
	}
	return terse.Each(rows, func(x terms.Term) string { return x.ID })
}

// leftOut is a scenario without the rows that a version must lack.
type leftOut struct {
	*model.Scenario
	rows []terms.Term
}

func leaveOut(whole *model.Scenario, o Options) (*leftOut, error) {
	if o.RoleSheet && len(whole.Plans) == 0 {
		return nil, errors.New("a role sheet states the voting rule of the first plan, but the scenario has no plan; add one")
	}
	var unticked []string
	for _, name := range o.Without {
		named := rowsNamed(whole, name)
		if len(named) == 0 {
			return nil, fmt.Errorf("unknown row %s; use a title from the list of rows", text.Quoted(name))
		}
		unticked = append(unticked, named...)
	}
	x := &leftOut{Scenario: tabled.Without(whole, unticked)}
	withheld := whole.Withheld
	if !o.RoleSheet { // a role sheet has all articles and values
		withheld = tabled.Withheld(whole)
	}
	x.rows = terse.Filter(whole.Charter.Terms, func(t terms.Term) bool { return slices.Contains(unticked, t.ID) || slices.Contains(withheld, t.ID) })
	for _, row := range x.rows {
		name := text.Quoted(rowName(row))
		papers := terse.Filter(whole.Plans, func(p model.Plan) bool { return !p.Working && feasible.ValueIn(p.Draft.Terms, row.ID) != nil })
		if papers != nil && o.Simulated && len(feasible.TestsByTerm(whole)[row.ID]) > 0 {
			return nil, fmt.Errorf("%s cannot be left out of a copy with simulated votes, because they depend on it%s", name,
				terse.Only(slices.Contains(withheld, row.ID), ". If it is an issue, set “withheld: false” on the term"))
		}
	}
	return x, nil
}

// check fails if a version has a row that should have been left out.
func (x *leftOut) check(version []terms.Term) error {
	names := terse.Each(version, rowName)
	for _, row := range x.rows {
		if slices.Contains(names, rowName(row)) {
			return fmt.Errorf("%s cannot be left out, because a move, a condition or a role sheet refers to it; "+
				"remove that reference, or disclose the term: don't leave it out, and set “withheld: false” on it", text.Quoted(rowName(row)))
		}
	}
	return nil
}
