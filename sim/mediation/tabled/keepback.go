package tabled

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// This file puts neutral names in the place of what private.go has found.

// chooseLists finds the articles that must become choices. One with which the rules compute keeps its kind.
func (t *Table) chooseLists() {
	computed := set{}
	for _, m := range t.moves {
		computed.addComputed(m.Move)
	}
	for _, x := range t.whole.Charter.Terms {
		if x.Kind != terms.KindChoice && t.private.touches(x.ID) && !computed.has(name{term: x.ID}) {
			t.lists[x.ID] = &list{term: &x}
		}
	}
}

// Check fails if the version would show a withheld value, because the rules compute with it.
// It also fails if the script proposes a replacement or a rival that the version cannot tell.
func (t *Table) Check() error {
	for _, step := range t.whole.Script {
		if err := t.CheckLinks(step.Move); err != nil {
			return err
		}
	}
	computed := set{}
	for _, m := range scripted(t.whole) {
		computed.addComputed(m)
	}
	for _, m := range t.moves {
		computed.addComputed(m.Move)
	}
	for _, x := range t.whole.Charter.Terms {
		isWithheld := slices.Contains(t.private.rows, x.ID) || t.private.values[x.ID] != nil
		if isWithheld && x.Kind != terms.KindChoice && computed.has(name{term: x.ID}) {
			return fmt.Errorf("%s cannot be left out, because a condition, a date or a pledge uses its value; "+
				"remove that reference, or set “withheld: false” on the term", quoted(x.Name()))
		}
	}
	return nil
}

// CheckLinks fails if a move, which can be nil, proposes a replacement or a rival that links a private draft and a
// public plan. Without the draft, the public plan would have another fate.
func (t *Table) CheckLinks(m *terms.Move) error {
	if m == nil || m.Verb != terms.VerbPropose {
		return nil
	}
	plan := t.whole.Plan(m.Plan)
	if plan == nil {
		return nil
	}
	crosses := func(id string) bool {
		other := t.whole.Plan(id)
		return other != nil && other.Working != plan.Working
	}
	const problem = "but one of them is a private draft, which a copy must leave out"
	if i := slices.IndexFunc(plan.Draft.Replaces, crosses); i >= 0 {
		return fmt.Errorf("%s replaces %s, %s; remove “replaces” or “working”", quoted(plan.ID), quoted(plan.Draft.Replaces[i]), problem)
	}
	if i := slices.IndexFunc(plan.Draft.RivalOf, crosses); i >= 0 { // the list can come from "based_on", so removing the key may not help
		return fmt.Errorf("%s is a rival of %s, %s; give %[1]s a “rival_of” without %[2]s, such as “rival_of: []”, or remove “working”",
			quoted(plan.ID), quoted(plan.Draft.RivalOf[i]), problem)
	}
	return nil
}

// gapOf returns the option that stands for a gap in a paper. No file can have it.
func gapOf(plan string) terms.Value { return terms.Choice("?" + plan) }

// otherValue is the option that stands for all the reader's alternatives that the version does not name.
var otherValue = gapOf("")

// draft returns a paper with its gaps, and with a neutral title if its own is kept back.
func (t *Table) draft(plan string, d terms.Draft) terms.Draft {
	if i := slices.Index(t.private.plans, plan); i >= 0 {
		d.Title = neutralTitle("withheld", "plan", i+1)
	}
	for _, x := range t.whole.Charter.Terms {
		if !slices.Contains(t.private.gaps[x.ID], plan) {
			continue
		}
		d.Terms = slices.DeleteFunc(slices.Clone(d.Terms), func(y terms.Setting) bool { return y.Term == x.ID })
		if x.Kind == terms.KindChoice || t.lists[x.ID] != nil {
			d.Terms = append(d.Terms, terms.Setting{Term: x.ID, Value: gapOf(plan)})
		}
	}
	return names(t.lists.option).rewriter().Draft(d)
}

// withOptions returns a move in which all that is kept back is an option.
func (t *Table) withOptions(m terms.Move) terms.Move {
	if m.Draft != nil {
		m.Draft = new(t.draft(m.Plan, *m.Draft))
	}
	return names(t.lists.option).move(m)
}

// addOptions returns an article with these options, and notes which of them are withheld.
func (t *Table) addOptions(x terms.Term) terms.Term {
	for _, v := range t.private.values[x.ID] {
		if _, option := t.lists.option(x.ID, v); option.Kind == terms.KindChoice {
			t.withheld.put(nameOf(x.ID, option))
		}
	}
	if x = t.lists.term(x); x.Kind == terms.KindChoice {
		x.Options = append(slices.Clip(x.Options), otherValue.Choice)
		for _, plan := range t.private.gaps[x.ID] {
			x.Options = append(slices.Clip(x.Options), gapOf(plan).Choice)
			t.withheld.put(nameOf(x.ID, gapOf(plan)))
		}
	}
	return x
}

// unname takes their names from the private rows and values that the version refers to.
func (t *Table) unname() {
	for x := range t.shown {
		if slices.Contains(t.private.rows, x.term) || t.withheld.has(x) {
			t.unnamed.put(x)
			delete(t.shown, x)
		}
	}
}

// whyUnnamed returns the first word of a neutral name.
func (t *Table) whyUnnamed(x name) string {
	if t.unnamed.has(x) || t.unnamed.has(name{term: x.term}) {
		return "withheld"
	}
	return "untabled"
}

// neutralTitle returns a title such as "Withheld value 1".
func neutralTitle(why, what string, n int) string {
	return fmt.Sprint(text.UpperFirst(why), " ", what, " ", n)
}

// IsNeutral reports whether an article of the version or, if one is given, its option only stands in for what
// the version does not name, as untabled-1 does.
func (t *Table) IsNeutral(term, option string) bool { return t.neutral.has(name{term, option}) }

// NeutralPlanIDs returns a new id for each plan whose title is withheld, since an id is often made from the title.
// [Table.Move] does not put them in.
func (t *Table) NeutralPlanIDs() map[string]string {
	taken := ids{}
	for _, x := range t.terms {
		taken[x.ID] = true
	}
	for _, m := range t.moves {
		taken[m.Plan] = true
	}
	neutral := map[string]string{}
	for i, plan := range t.private.plans {
		neutral[plan] = taken.free(fmt.Sprint("withheld-plan-", i+1))
	}
	return neutral
}

// IsGap reports whether a cell of a party's version stands for a withheld value.
func IsGap(cell string) bool { return isPlaceholder(cell, "value") }

// IsWithheldPlan reports whether a heading in a party's version stands for the withheld title of a plan.
func IsWithheldPlan(heading string) bool { return isPlaceholder(heading, "plan") }

// isPlaceholder is for a sheet that returns from a party, which has nothing but its cells.
func isPlaceholder(cell, what string) bool {
	n, _ := strconv.Atoi(cell[strings.LastIndex(cell, " ")+1:])
	return cell == neutralTitle("withheld", what, n)
}
