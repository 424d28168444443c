package standing

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// Style says for whom a verdict is written.
type Style struct {
	Roomy bool // there is room for several names
	Class bool // students play: they say no, and the proposer's own consent counts as an answer
}

// Verdict says in a few words how the vote on a plan stands, from the standings of its parties. It
// blames only those whose answer was needed.
func (b *Book) Verdict(v *terms.PlanView, all []Standing, closed bool, style Style) string {
	closed = closed || v.Outcome != terms.Open
	asked := b.lastAnswers(v)
	yes := len(account.Who(asked, func(a account.Answer) bool { return a.Is == account.Consented }))
	bySilence := slices.ContainsFunc(asked, account.Answer.BySilence)
	has := func(kinds ...Kind) bool {
		return slices.ContainsFunc(all, func(x Standing) bool { return slices.Contains(kinds, x.Is) })
	}
	accept, nobody, adopted := terse.Plural(yes, "accepts", "accept"), "Nobody objects. ", "Adopted."
	if v.Outcome == terms.Adopted && b.IsSimulated(v) || slices.ContainsFunc(all, func(x Standing) bool { return x.Computed && x.Consents() }) {
		accept, nobody, adopted = "would accept", "Nobody would object. ", "It would be adopted."
	}
	switch {
	case v.LostTo() != "":
		return "A rival plan was adopted."
	case v.Outcome == terms.Withdrawn:
		return b.who([]string{v.Proposer}, "withdraws the plan", "withdraw the plan", style) + "."
	case v.Outcome != terms.Adopted:
	case slices.ContainsFunc(all, func(x Standing) bool { return x.Is == Uncounted && x.Refuses() }):
		return b.sentences(all, Standing.Refuses, style) + " " + adopted
	case has(NoKnownObjection) && !has(Objects, Vetoes, HoldsBack):
		return "No known objection. " + adopted
	case (has(NoKnownObjection) || bySilence) && has(Objects, Vetoes, HoldsBack):
		return b.sentences(all, Standing.Refuses, style) + " " + adopted
	case !has(Objects, Vetoes) && (bySilence || yes <= 1 && yes < len(asked)):
		if style.Class {
			return "Nobody says no. Adopted."
		}
		return nobody + adopted
	case yes < len(asked):
		return fmt.Sprintf("%d of %d %s. %s", yes, len(asked), accept, adopted)
	case yes == 1 && len(all) == 1:
		return b.Words.Name(all[0].Party) + " " + accept + "."
	default:
		return text.UpperFirst(AllOf(yes)) + " " + accept + "."
	}
	for _, kinds := range [][]Kind{{Objects, Vetoes}, {HoldsBack, Left, Expelled, NoAnswer, Uncounted}, {Abstains}, {AcceptsIf}} {
		// A class hears every no, since a capital that the rule leaves out is what it discusses.
		blamed := func(x Standing) bool {
			explains := x.Is != Uncounted || x.Late || x.Void || x.Refuses()
			return (x.Needed || style.Class && x.Refuses()) && slices.Contains(kinds, x.Is) && explains
		}
		if s := b.sentences(all, blamed, style); s != "" && (closed || kinds[0] != Abstains && kinds[0] != AcceptsIf) {
			return s
		}
	}
	answered := slices.DeleteFunc(slices.Clone(all), func(x Standing) bool {
		return x.Is == Waiting || x.Is == AskedAgain || !style.Class && x.Party == v.Proposer && x.Consents()
	})
	switch {
	case closed && v.Outcome != terms.Open:
		return "The rule is not met."
	case len(answered) == 0:
		return "Nobody has voted yet."
	case has(NoKnownObjection):
		return fmt.Sprintf("No known objection from %d of %d so far.", yes, len(asked))
	}
	return fmt.Sprintf("%d of %d %s so far.", yes, len(asked), accept)
}

// Refusers writes who refuses a plan, needed or not: "Europe objects. Kyiv would refuse." It can be "".
func (b *Book) Refusers(all []Standing) string {
	return b.sentences(all, Standing.Refuses, Style{Roomy: true})
}

// RefusersInShort is like [Book.Refusers], without the last full stop.
func (b *Book) RefusersInShort(all []Standing) string {
	return strings.Join(b.clauses(all, Standing.Refuses, Style{Roomy: true}), ". ")
}

// sentences writes a short sentence for each answer that some of the chosen parties give.
func (b *Book) sentences(all []Standing, chosen func(Standing) bool, style Style) string {
	clauses := b.clauses(all, chosen, style)
	if len(clauses) == 0 {
		return ""
	}
	return strings.Join(clauses, ". ") + "."
}

func (b *Book) clauses(all []Standing, chosen func(Standing) bool, style Style) []string {
	var order [][2]string
	parties := map[[2]string][]string{}
	for _, x := range all {
		verb := [2]string{x.verb(0), x.verb(1)}
		switch {
		case !chosen(x):
			continue
		case style.Class && (x.Is == Objects || x.Is == Vetoes):
			verb = [2]string{"says no", "say no"}
		case x.Is == AcceptsIf:
			verb = [2]string{"sets a condition that is not met", "set conditions that are not met"}
		}
		parties[verb] = append(parties[verb], x.Party)
		if len(parties[verb]) == 1 {
			order = append(order, verb)
		}
	}
	written := make([]string, len(order))
	for i, verb := range order {
		written[i] = b.who(parties[verb], verb[0], verb[1], style)
	}
	return written
}

// who writes "South objects" or, if the names are too long for a headline, "Three object".
func (b *Book) who(ids []string, one, many string, style Style) string {
	s := b.Words.Do(ids, one, many)
	if n := utf8.RuneCountInString(s); len(ids) <= 2 && len(strings.Fields(s)) <= 6 && n < 48 || style.Roomy && (n < 64 || len(ids) == 1) {
		return s
	}
	return text.UpperFirst(Number(len(ids))) + " " + terse.Plural(len(ids), one, many)
}
