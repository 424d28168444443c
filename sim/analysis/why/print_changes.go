package why

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	prose "github.com/parley-sim/parley/sim/text"
)

// This file prints the lists of changes.

// writeLists writes the lists of changes. It returns how many flips were found, but are not written.
func (p *printer) writeLists() (unlisted int) {
	a := p.answer
	unlisted = p.writeList(a.faultless) + p.writeList(changeList{a.Goal.Text, a.Flips, a.Found})
	if len(a.Flips) == 0 && (len(a.leftOpen.flips)+len(a.faultless.flips) == 0 || a.reachedInFacts) {
		p.Gap()
		p.writePara(prose.Unsure, "", "", p.whyNoChange())
	}
	if len(a.Flips) == 0 && a.Goal.Name == string(terms.Vetoed) {
		p.writePara(prose.Unsure, "", "", "--to must match the outcome exactly. Under a rule such as unanimous, "+
			"a veto gives the outcome \"rejected\", never \"vetoed\". To match any lost vote, use --to failed.")
	}
	return unlisted + p.writeList(a.leftOpen)
}

func (p *printer) writeList(l changeList) (unlisted int) {
	groups := p.words.groupFlips(l.flips)
	if len(groups) == 0 {
		return 0
	}
	if !p.verbose {
		bySize := groups
		if groups[0].flips[0].onlyRemovesFaults() { // it shows the cause, however many faults it takes
			bySize = groups[1:]
		}
		slices.SortStableFunc(bySize, func(a, b flipGroup) int { return a.flips[0].Size - b.flips[0].Size })
	}
	groups = withVotesBeforeNewRules(groups)
	if !p.verbose {
		groups = groups[:min(len(groups), cmp.Or(p.answer.shown, shownInShort))]
	}
	p.writeHeading(l.heading + ":")
	unlisted = l.found
	last := ""
	for i, g := range groups {
		f := &g.flips[0]
		head := cmp.Or(map[int]string{1: "One change", 2: "Two changes together"}[f.Size], fmt.Sprintf("%d changes together", f.Size))
		if f.crossesNobody() {
			head = "Within every capital's limits"
		}
		if i > 0 {
			p.Gap()
		}
		if head != last && p.verbose {
			p.writePara(prose.Faint, "  ", "  ", head+":")
			last = head
		}
		p.writeGroup(i+1, g)
		unlisted -= len(g.flips)
	}
	return unlisted
}

// withVotesBeforeNewRules moves the entries that replace a whole rule behind the last one that only changes votes.
// A new rule is one edit, but asks for more than several votes do.
func withVotesBeforeNewRules(groups []flipGroup) []flipGroup {
	isNoVote := func(c Change) bool { return c.Kind != KindPosition && c.Kind != KindVeto }
	replacesRule := func(c Change) bool { return len(c.edits) > 0 && c.edits[0].replacesRule } // an answer from JSON has no edits
	end := len(groups)
	for end > 0 && slices.ContainsFunc(groups[end-1].flips[0].Changes, isNoVote) {
		end--
	}
	var others, newRules []flipGroup
	for _, g := range groups[:end] {
		if slices.ContainsFunc(g.flips[0].Changes, replacesRule) {
			newRules = append(newRules, g)
		} else {
			others = append(others, g)
		}
	}
	return slices.Concat(others, newRules, groups[end:])
}

func (p *printer) whyNoChange() string {
	a, t := p.answer, &p.answer.Tried
	effect := cmp.Or(a.Goal.effect, "has this effect") // an answer that was read from JSON has none
	none := "None of the changes tried " + effect
	if n := t.Singles + t.Pairs + t.Larger; n > 1 && a.untried() == 0 {
		none = fmt.Sprintf("None of the %d changes tried %s", n, effect)
	}
	switch {
	case a.reachedInFacts && p.verbose:
		return "No small change was found that " + effect + ". See “Observations” above for a larger one."
	case a.reachedInFacts:
		return "No small change was found that " + effect + ". Use --verbose to see a larger one."
	case a.misleading > 0:
		return none + " without causing a move to be refused or ignored."
	case t.BreakLinks > 0:
		return none + " without breaking a constraint under “deals”."
	}
	return none + "."
}

// writeGroup writes one entry of the list: the changes, the edits of the file, and the new outcome.
// If the group has several flips, writeGroup writes the edits of the first one, and of any other that has a table.
func (p *printer) writeGroup(n int, g flipGroup) {
	first, indent := fmt.Sprintf("%4d. ", n), "      "
	changes := g.flips[0].Changes
	for i := 0; i < len(changes); i++ {
		c, look := changes[i], prose.Plain
		if c.Kind == KindFault {
			look = prose.Faint
		}
		variant, from := variantsText(g.variants[i]), i
		for ; len(g.variants[i]) == 1 && i+1 < len(changes) && changes[i+1].phrase == c.phrase && len(g.variants[i+1]) == 1; i++ {
			next := changes[i+1] // another capital makes the same change
			c.Capitals = union(c.Capitals, next.Capitals...)
			variant = p.words.List(c.Capitals)
		}
		text := c.phrase.with(variant)
		if c.variant == "" && i > from { // such as the rounds of a fault on one day
			text = fmt.Sprintf("%s, in each of %d steps", c.phrase.with(""), i-from+1)
		}
		if i == len(changes)-1 {
			text += "."
		}
		if from > 0 {
			text = "and " + text
		}
		p.writePara(look, first, indent, text)
		first = indent
	}
	f := &g.flips[0]
	p.writeEdit(f, indent, len(g.flips) > 1)
	hasOwnTable := len(f.tables) > 0 && f.tables[0].plan == p.answer.Plan
	crossings := p.crossingsText(g.flips)
	if !hasOwnTable || f.After.Agreement != "" || crossings != "" { // a table need not say what becomes of an agreement
		p.writePara(prose.Good, indent+"→ ", indent+"  ", p.words.endingText(&f.After)+crossings)
	}
	p.writeTables(f, indent)
	for _, other := range g.flips[1:] {
		if len(other.tables) > 0 {
			p.Gap()
			p.writeEdit(&other, indent, true)
			p.writeTables(&other, indent)
		}
	}
}

func (p *printer) writeEdit(f *Flip, indent string, isExample bool) {
	for _, l := range f.lines {
		if isExample && l.text != "" {
			l.place, isExample = "for example, at "+l.place, false
		}
		if l.place != "" {
			p.writePara(prose.Faint, indent, indent, l.place)
		}
		if l.text != "" {
			p.Line(indent + prose.Clean(l.text)) // not wrapped, so that it can be pasted
		}
	}
}

func (p *printer) writeTables(f *Flip, indent string) {
	for _, t := range f.tables {
		p.Gap()
		if t.plan != p.answer.Plan {
			p.writePara(prose.Plain, indent, indent, "The vote on "+p.words.Plan(t.plan)+":")
		}
		t.Write(p.Page, indent, "AS WRITTEN", "WITH THE CHANGE")
	}
}

// variantsText names the capitals or the values in which similar changes differ, such as "either
// Paris or London" or "any value from 40 to 60 %".
func variantsText(changes []Change) string {
	all := variantsOf(changes)
	switch {
	case changes[0].Kind == KindValue:
		return valuesText(changes)
	case len(all) == 2:
		return "either " + prose.Join(all, "or")
	case len(all) > 2:
		return "any one of " + prose.Join(all, "or")
	}
	return all[0]
}

// valuesText names the values that similar changes set. If these are numbers, it also names those
// between and beyond them that were not tried, since no policy treats them differently.
func valuesText(changes []Change) string {
	var parts []string
	for n := 0; len(changes) > 0; changes = changes[n:] {
		for n = 1; n < len(changes) && changes[n].valueIndex == changes[0].valueIndex+n; { // n: how many values follow each other
			n++
		}
		first, last := &changes[0], &changes[n-1]
		isLowest := first.valueIndex == 1 && first.skipsLower
		switch {
		case isLowest && last.skipsHigher:
			parts = append(parts, "any value")
		case isLowest:
			parts = append(parts, "at most "+last.variant)
		case last.skipsHigher:
			parts = append(parts, "at least "+first.variant)
		case n > 2 || n == 2 && last.skipsLower:
			parts = append(parts, "any value from "+first.amount+" to "+last.variant)
		default:
			parts = append(parts, variantsOf(changes[:n])...)
		}
	}
	return prose.Join(parts, "or")
}

// crossingsText says whose limits the changes cross: "; crosses a limit of Paris (its veto)". If
// the limits differ, it leaves out the part in brackets. It returns "; crosses nobody's red line"
// if all limits are respected, and "" if there are no limits or the plan is not adopted. The
// parameter "flips" has the flips of one [flipGroup].
func (p *printer) crossingsText(flips []Flip) string {
	var who, texts []string
	for _, f := range flips {
		for _, c := range f.Crosses {
			who, texts = union(who, c.Capital), union(texts, c.Text)
		}
	}
	switch {
	case flips[0].crossesNobody():
		return "; within every capital's limits"
	case len(who) == 0 || !flips[0].hasLimits:
		return ""
	case len(texts) > 1:
		return "; crosses limits set by " + p.words.ListAll(who)
	}
	limits, whose, number := limitsOf(who[0], flips[0].crossed), "its", "a limit"
	if len(who) > 1 {
		whose = "their"
	}
	if len(limits) > 1 {
		number = "limits"
	}
	return fmt.Sprintf("; crosses %s set by %s (%s)", number, p.words.ListAll(who), limitsText(whose, limits))
}
