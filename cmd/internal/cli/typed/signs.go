package typed

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// nameBehind returns the name from which an id is derived, or else the id.
func (x *index) nameBehind(id string) string {
	for _, other := range x.others[id] {
		if keyOf(scenarios.IDFrom(other)) == keyOf(id) {
			return other
		}
	}
	return id
}

// keepsSigns reports whether a word can stand for an id without gaining or losing a sign.
func (x *index) keepsSigns(word, id string) bool {
	return word == id || !scenarios.DiffersInSign(word, x.nameBehind(id))
}

// checkNames refuses a word that the parser of files would take for a capital or a plan with other signs.
func (x *index) checkNames(words ...string) error {
	for _, word := range words {
		if word == "" || x.has(word) {
			continue
		}
		if id := scenarios.MatchID(word, x.ids); !x.keepsSigns(word, id) {
			return x.signError(word, id)
		}
	}
	return nil
}

// checkTerms does the same for terms. The parser derives no id from a word to find one of these.
func (x *index) checkTerms(words ...string) error {
	for _, word := range words {
		if same := x.byID[keyOf(word)]; len(same) == 1 && !x.keepsSigns(word, same[0]) {
			return x.signError(word, same[0])
		}
	}
	return nil
}

func (x *index) signError(word, id string) error {
	name := x.nameBehind(id)
	return fmt.Errorf("%q and %q differ only by a symbol and would have the same id; "+
		"use %s if that is what you meant, or choose another name", word, name, child.Quote(name))
}

// checkSigns checks the names of a move that were not found, before the parser gets them.
func (l *Line) checkSigns() error {
	plans := slices.Concat(l.If, l.Of)
	articles := slices.Concat(l.Drop, l.Citing, l.Of, console.NamesOf(l.Set, func(x Offer) string { return x.Term }))
	switch {
	case l.is(terms.VerbPledge, terms.VerbUnpledge):
		articles = append(articles, l.Subject)
	case !l.is(terms.VerbSay, terms.VerbReport, terms.VerbPropose): // these can have any words
		plans = append(plans, l.Subject)
	}
	err := indexOf(l.known.plans(), l.known.steps()).checkNames(plans...)
	if len(articles) == 0 {
		return err
	}
	return cmp.Or(err, indexOf(l.known.terms()).checkTerms(articles...))
}
