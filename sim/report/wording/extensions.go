package wording

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// This file words the votes that have extended an agreement.

// ExtensionLines says who asked for each extension. Extensions with the same votes share a sentence.
func (w Words) ExtensionLines(p *account.Plan) []string {
	if w.Omitted != nil { // a proof tells only what is signed
		return nil
	}
	var order []string
	alike := map[string][]account.Extension{}
	for _, x := range account.Extensions(p) {
		votes := w.extensionVotes(x)
		if alike[votes] == nil {
			order = append(order, votes)
		}
		alike[votes] = append(alike[votes], x)
	}
	return terse.Each(order, func(votes string) string {
		all := alike[votes]
		until := "until " + w.Until(all[len(all)-1].Until)
		if len(all) > 1 {
			until = text.Count(len(all), "time") + ", most recently " + until + ","
		}
		return "Extended " + until + " " + votes + "."
	})
}

func (w Words) extensionVotes(x account.Extension) string {
	votes := "without a request"
	if x.AskedBy != nil {
		votes = "at the request of " + w.ListAmid(x.AskedBy)
	}
	return votes + terse.Only(x.Silent != nil, "; silence counted as consent for "+w.ListAmid(x.Silent))
}

// extendedWithoutLines names the veto holders that did not ask for an extension.
func (w Words) extendedWithoutLines(p *account.Plan) []string {
	if w.Omitted != nil { // no signature proves that a vote is missing
		return nil
	}
	self := func(capital string) string { return capital }
	return Grouped(account.ExtendedWithout(p), self, func(capital string, who []string) string {
		lacksConsent := func(x account.Extension) bool {
			return slices.Contains(x.Without, capital) && !slices.Contains(x.Silent, capital)
		}
		silence := terse.Only(!slices.ContainsFunc(account.Extensions(p), lacksConsent), "; "+w.Its(who)+" silence counted as consent")
		return w.ListAll(who) + " had a veto on the plan, but did not ask for " + extensionsWithout(p, capital) + silence + "."
	})
}

// extensionsWithout says which extensions a veto holder did not ask for: "2 of the 3 extensions".
func extensionsWithout(p *account.Plan, capital string) string {
	n := 0
	for _, x := range account.Extensions(p) {
		if slices.Contains(x.Without, capital) {
			n++
		}
	}
	switch all := len(account.Extensions(p)); {
	case all == 1:
		return "the extension"
	case n == all:
		return "any of the extensions"
	default:
		return fmt.Sprintf("%d of the %d extensions", n, all)
	}
}

// VetoLines names the veto holders without whom a plan was adopted or extended.
func (w Words) VetoLines(p *account.Plan) []string {
	return slices.Concat(w.passedOverLines(p), w.overriddenVetoLines(p), w.extendedWithoutLines(p))
}
