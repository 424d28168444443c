package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/report/meaning"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// difference compares two runs: first how their plans end, and then where the runs part.
type difference struct {
	Text  string     `json:"text"`            // says which plans end differently
	Table [][]string `json:"table,omitempty"` // if several do: a head, and a row with both endings for each plan
	More  string     `json:"more,omitempty"`  // names the plans that have no row
	Plan  string     `json:"plan,omitempty"`  // the id of the first plan that ends differently
	parting

	Political *parting `json:"political,omitempty"` // for a page without machines, if the runs part at a fault
}

// side is one of two runs that are compared.
type side struct {
	*Run
	film  *filmRun
	words wording.Words
	read  reading
	label string
	where string // tells the run from the other one in a sentence: "with seed 7"
}

// pair is a plan at the ends of two runs.
type pair struct {
	id, name string
	ends     [2]*account.Plan   // nil in a run whose scenario lacks the plan
	read     [2]*terms.PlanView // the same, with values that can be compared: see reading
	change   account.Change
}

// differenceOf compares two runs, whose films have the same order.
func differenceOf(runs []*Run, films []filmRun) *difference {
	if runs[0].Report == nil || runs[1].Report == nil {
		return &difference{Text: "The runs cannot be compared because one ended in a technical failure."}
	}
	var sides [2]*side
	for i, run := range runs {
		sides[i] = &side{Run: run, film: &films[i], words: films[i].words, read: reading{run.Scenario, runs[1-i].Scenario, meaning.Keys{}}}
		sides[i].label, sides[i].where = labelOf(run, runs)
	}
	all := pairsOf(sides)
	rest := withoutCutShort(sides, all)
	differing := differingPairs(rest)
	d := &difference{}
	d.describe(sides, differing, len(all))
	if len(rest) < len(all) {
		d.Text += " One run stops before an agreement reaches the end that it has in the other."
	}
	d.parting = partingOf(sides, differing, true)
	if d.Steps != [2]int{} {
		d.Political = new(partingOf(sides, differing, false))
	}
	return d
}

// pairsOf matches the plans of two runs by their ids.
func pairsOf(sides [2]*side) (all []*pair) {
	byID := map[string]*pair{}
	for i, s := range sides {
		for _, told := range s.film.accounts {
			id := told.View.ID
			if byID[id] == nil {
				byID[id] = &pair{id: id, name: s.words.ListedPlan(id)}
				all = append(all, byID[id])
			}
			byID[id].ends[i] = told
		}
	}
	for _, p := range all {
		for i, s := range sides {
			p.read[i] = s.read.plan(*p.end(i).View)
		}
	}
	return all
}

// withoutCutShort leaves out the agreements that are over in only one run because the other run stops too early.
// It lets time pass after both records, and compares the agreements again.
func withoutCutShort(sides [2]*side, all []*pair) []*pair {
	if !slices.ContainsFunc(all, (*pair).isOverInOneRun) {
		return all
	}
	end := max(sides[0].Report.EndedAt, sides[1].Report.EndedAt)
	for _, p := range all {
		if p.isOverInOneRun() { // a delayed agreement ends later
			end = max(end, p.ends[0].View.Agreement.Until, p.ends[1].View.Agreement.Until)
		}
	}
	var later [2]*terms.State
	for i, s := range sides {
		later[i] = account.StateWithout(&s.Scenario.Charter, s.Report.Record, func(*terms.Entry) bool { return false }, end+1)
	}
	return slices.DeleteFunc(slices.Clone(all), func(p *pair) bool {
		if !p.isOverInOneRun() {
			return false
		}
		a, isInFirst := later[0].Plan(p.id)
		b, isInSecond := later[1].Plan(p.id)
		if !isInFirst || !isInSecond || !isOver(a.Agreement) || !isOver(b.Agreement) {
			return false
		}
		isUnchanged := changeBetween(sides[0].read.plan(a), sides[1].read.plan(b)) == account.Unchanged
		return isUnchanged && lastEquallyLong(a.Agreement, b.Agreement)
	})
}

// changeBetween compares in both directions, since an agreement can end sooner in either run.
func changeBetween(a, b *terms.PlanView) account.Change {
	return cmp.Or(account.Compare(a, b), account.Compare(b, a))
}

func isOver(a *terms.Agreement) bool {
	return a != nil && (a.Status == terms.Expired || a.Status == terms.Collapsed)
}

func (p *pair) isOverInOneRun() bool {
	a, b := p.end(0).View.Agreement, p.end(1).View.Agreement
	return a != nil && b != nil && isOver(a) != isOver(b)
}

// lastEquallyLong reports whether two agreements end together, or differ only by a delay.
func lastEquallyLong(a, b *terms.Agreement) bool {
	return a.Until == b.Until || a.Until.Sub(a.Since) == b.Until.Sub(b.Since)
}

// differingPairs returns the plans that end differently. Those that only fail in different ways come last.
func differingPairs(all []*pair) []*pair {
	var changed, others []*pair
	for _, p := range all {
		a, b := p.end(0), p.end(1)
		p.change = changeBetween(p.read[0], p.read[1])
		switch {
		case p.change != account.Unchanged:
			changed = append(changed, p)
		case overview.EndingOf(a) != overview.EndingOf(b), haveOtherLengths(a.View, b.View):
			others = append(others, p)
		}
	}
	return append(changed, others...)
}

// haveOtherLengths reports whether two agreements that are in force last differently long, and not only because of a delay.
func haveOtherLengths(a, b *terms.PlanView) bool {
	x, y := a.Agreement, b.Agreement
	if x == nil || y == nil || x.Status != terms.InForce || y.Status != terms.InForce {
		return false
	}
	return x.Extensions == y.Extensions && !lastEquallyLong(x, y)
}

// end returns the account of the plan in one run. A plan that the scenario lacks was never proposed.
func (p *pair) end(run int) *account.Plan {
	if p.ends[run] == nil {
		return &account.Plan{View: &terms.PlanView{ID: p.id, Outcome: terms.Open}}
	}
	return p.ends[run]
}

// describe says which of all plans end differently, and how.
func (d *difference) describe(sides [2]*side, differing []*pair, all int) {
	if len(differing) == 0 {
		d.Text = sameEndings(all)
		return
	}
	d.Plan = differing[0].id
	if p := differing[0]; len(differing) == 1 {
		a, b := p.endingIn(sides, 0), p.endingIn(sides, 1)
		d.Text = fmt.Sprintf("%s %s %s, but %s %s.", p.name, a.predicate, sides[0].where, b.predicate, sides[1].where)
		if all > 1 {
			d.Text = fmt.Sprintf("1 of %d plans ends differently: %s", all, d.Text)
		}
		return
	}
	d.Text = fmt.Sprintf("%d of %d plans end differently.", len(differing), all)
	d.Table = [][]string{{"Plan", sides[0].label, sides[1].label}}
	listed := differing[:min(len(differing), overview.MostNamed)]
	for _, p := range listed {
		d.Table = append(d.Table, []string{p.name, p.endingIn(sides, 0).cell, p.endingIn(sides, 1).cell})
	}
	rest := terse.Each(differing[len(listed):], func(p *pair) string { return p.name })
	if len(rest) == 1 {
		d.More = "1 more plan ends differently: " + rest[0] + "."
	} else if len(rest) > 1 {
		d.More = fmt.Sprintf("%d more plans end differently: %s.", len(rest), overview.List(rest))
	}
}

func sameEndings(plans int) string {
	switch plans {
	case 0:
		return "Neither run has a plan."
	case 1:
		return "The plan ends the same way in both runs."
	case 2:
		return "Both plans end the same way in both runs."
	}
	return fmt.Sprintf("All %d plans end the same way in both runs.", plans)
}

// phrase is how a plan ends: in a cell of a table, and after the plan's name.
type phrase struct{ cell, predicate string }

func state(words string) phrase { return phrase{words, "is " + words} }

func (p phrase) and(words string) phrase { return phrase{p.cell + words, p.predicate + words} }

// endingIn words the ending of the plan in one run, with what sets that ending apart from the other.
func (p *pair) endingIn(sides [2]*side, run int) phrase {
	if p.ends[run] == nil {
		return state("not in the scenario")
	}
	own, other, w := p.end(run), p.end(1-run), sides[run].words
	if own.View.Agreement == nil {
		return voteEnding(own, w)
	}
	ending := agreementEnding(own, w)
	if other.View.Agreement != nil {
		return ending.and(p.detail(run, w))
	}
	adopted := state("adopted on " + moment(own.View.DecidedAt, w))
	switch overview.EndingOf(own) {
	case overview.InForce:
		return adopted
	case overview.Waiting, overview.CannotStart:
		return ending
	}
	return phrase{adopted.cell + ", and " + ending.cell, adopted.predicate + " and " + ending.predicate}
}

func voteEnding(p *account.Plan, w wording.Words) phrase {
	ending := overview.EndingOf(p)
	if !account.IsFailure(p.View.Outcome) {
		if ending == overview.ProposalRefused {
			return phrase{ending.String(), "has its proposal refused"}
		}
		return state(ending.String())
	}
	when := " on " + moment(p.View.DecidedAt, w)
	if ending == overview.Lapsed {
		return phrase{"lapsed", "lapses"}.and(when)
	}
	return state(ending.String() + when)
}

func agreementEnding(p *account.Plan, w wording.Words) phrase {
	a := p.View.Agreement
	switch ending := overview.EndingOf(p); ending {
	case overview.InForce:
		return state("in force from " + moment(a.Since, w))
	case overview.Expired:
		return phrase{"expired", "expires"}.and(" on " + moment(a.Until, w))
	case overview.Collapsed:
		return phrase{"collapsed", "collapses"}.and(" on " + moment(a.Until, w))
	case overview.Replaced:
		return state("replaced by " + w.ListedPlan(account.Successor(a)) + " on " + moment(a.Until, w))
	default:
		return state(ending.String())
	}
}

// detail shows the difference between two agreements that their endings and dates may not show.
func (p *pair) detail(run int, w wording.Words) string {
	own, other := p.end(run).View, p.end(1-run).View
	a := own.Agreement
	switch {
	case account.OtherText(p.read[0], p.read[1]):
		return " (" + p.ownTerms(run, w) + ")"
	case a.Facts.Ending != nil && !account.HasHeld(own):
		return " without entering into force"
	case p.change == account.ChangedExtensions && a.Extensions == 0:
		return " without an extension"
	case p.change == account.ChangedExtensions:
		return " with " + text.Count(a.Extensions, "extension")
	case p.change == account.ChangedEnd && a.Facts.Ending != nil && account.Successor(a) == "":
		return " (" + w.EndedAfter(a) + ")"
	case p.change == account.ChangedSooner:
		return " after it began on " + moment(a.Since, w)
	case p.change == account.ChangedBound:
		return w.WhoIsBound(own, other)
	case haveOtherLengths(own, other) && a.Until == 0:
		return " with no end date"
	case haveOtherLengths(own, other):
		return " until " + w.Until(a.Until)
	}
	return ""
}

// ownTerms writes the first terms of the text in one run that the other text lacks, or has with another value.
func (p *pair) ownTerms(run int, w wording.Words) string {
	const mostTerms = 2
	var own []terms.Setting
	for i, x := range p.read[run].Terms {
		isSame := func(y terms.Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) }
		if !slices.ContainsFunc(p.read[1-run].Terms, isSame) {
			own = append(own, p.end(run).View.Terms[i])
		}
	}
	articles := w.Articles(own)
	if len(articles) == 0 {
		return "with fewer terms"
	}
	if len(articles) > mostTerms {
		articles = append(articles[:mostTerms], text.Count(len(articles)-mostTerms, "more term"))
	}
	return text.OneLine(strings.Join(articles, "; "))
}

// moment writes an instant. At midnight, it writes only the day.
func moment(at terms.Instant, w wording.Words) string {
	if w.Day(at-1) != w.Day(at) {
		return w.Date(at)
	}
	return w.When(at)
}
