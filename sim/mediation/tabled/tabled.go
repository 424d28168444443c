// Package tabled is the filter of a party's version. It keeps out the articles and values that nobody
// has put on the table: they are the analyst's words, and can hold what another party has told her in
// confidence. Only the reader's own assumed position stays. It also keeps back what looks like her remarks,
// or mentions a limit, even if a paper has it. The paper then has "Withheld article 1" or "Withheld value 1".
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// What a move refers to without tabling it gets a neutral name: "Untabled value 1". The reader's own
// limits are cut to what the version has, so they give the same results on its texts. No name, number
// or order depends on what is left out. Only report.Run.For calls the filter, and all outputs print its result.
//
// A bargainer's offer names its values, except a value that a working text has and no paper does: that one
// reads "Untabled value 1". The reader's own limits on a withheld article still decide how the version
// judges a paper. The report also numbers procedures, and plans and steps that nobody has tabled, and it
// says "talks" in place of the file's name. Such a plan reads "Undisclosed plan 1".
//
// The words that mark a value as private are those of [remarks.MentionsLimit], which include BATNA (best
// alternative to an agreement). They also withhold a term's unit or wording, the title of a plan, and a term
// whose title has them. A redacted copy withholds three more things that can come from a spreadsheet:
//
//   - All values of a plan with a title such as "North red line", or a proposer such as "Our assessment".
//     The import may have mistaken a column of notes for a plan. To disclose them, rename the plan or the party.
//   - A cell of a proposed plan that the import could not read, because it may be a note. To disclose it,
//     write out the value in the spreadsheet.
//   - The reader's own position, if its cell says "Same as North", because it would reveal North's position.
//     To disclose it, write out the position, or delete the term from the party's key refers, in which the
//     import stores such cells.
package tabled

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// name is an article or, with a value, one of its values.
type name struct{ term, value string }

func nameOf(term string, v terms.Value) name {
	switch v.Kind {
	case terms.KindChoice:
		return name{term, v.Choice}
	case terms.KindDuration:
		return name{term, fmt.Sprint(v.Duration.Nominal())}
	}
	return name{term: term}
}

// set has names, each with a number from 1 that tells which came first.
type set map[name]int

func (s set) has(x name) bool { return s[x] > 0 }

func (s set) put(x name) {
	if !s.has(x) {
		s[x] = len(s) + 1
	}
}

// add is a [names] that collects them.
func (s set) add(term string, v terms.Value) (string, terms.Value) {
	s.put(name{term: term})
	s.put(nameOf(term, v))
	return term, v
}

// Table has what a version may name. Call Take for each of its moves, then Cut, and then Move.
type Table struct {
	shown   set // the moves have named it, or it is in the reader's position
	needed  set // the version refers to it
	working set // a working text has it

	reader    string
	own       model.Party               // the reader, as the whole scenario has it
	position  []terms.Setting           // that is assumed of the reader
	numbers   map[string][]terms.Number // by term: those that the version has
	durations map[string][]terms.Value  // likewise

	whole    *model.Scenario
	private  *private
	moves    []takenMove
	lists    lists
	withheld set // the options that stand for what is private
	unnamed  set // the moves have named it, but it is private

	ids     map[name]string // in the version
	neutral set             // by their ids in the version: the articles and options that have neutral names
	terms   []terms.Term    // of the version's record
}

// New returns an empty table for a whole scenario, and for the id of a capital or of everyone.
func New(whole *model.Scenario, reader string) *Table {
	t := &Table{shown: set{}, needed: set{}, working: set{}, reader: reader, numbers: map[string][]terms.Number{}, ids: map[name]string{}}
	for _, p := range whole.Plans {
		if p.Working {
			names(t.working.add).rewriter().Draft(p.Draft)
		}
	}
	t.own, t.durations = partyOf(whole, reader), map[string][]terms.Value{}
	t.whole, t.private = whole, privateIn(whole, reader, nil)
	t.lists, t.withheld, t.unnamed, t.neutral = lists{}, set{}, set{}, set{}
	t.position = slices.DeleteFunc(positionOf(whole, reader), func(x terms.Setting) bool { return t.isKeptOut(x.Term) })
	if len(t.position) == 0 {
		t.position = nil
	}
	return t
}

// need is a [names] that notes what the version refers to.
func (t *Table) need(term string, v terms.Value) (string, terms.Value) {
	switch v.Kind {
	case terms.KindQuantity:
		t.numbers[term] = append(t.numbers[term], v.Quantity)
	case terms.KindDuration:
		t.durations[term] = append(t.durations[term], v)
	}
	return t.needed.add(term, v)
}

// show is like need, for what the version may also name.
func (t *Table) show(term string, v terms.Value) (string, terms.Value) {
	return t.shown.add(t.need(term, v))
}

type takenMove struct {
	terms.Move
	byPolicy bool
}

// Take adds a move to the version.
func (t *Table) Take(m terms.Move, byPolicy bool) { t.moves = append(t.moves, takenMove{m, byPolicy}) }

// note notes what a move names. What a policy cites is not tabled. Its offer is, but for what it takes
// from a working text.
func (t *Table) note(m terms.Move, byPolicy bool) {
	names(t.need).move(m)
	if byPolicy {
		m.Citing = nil
	}
	if !byPolicy || m.Verb != terms.VerbAmend {
		names(t.shown.add).move(m)
		return
	}
	offered := set{}
	names(offered.add).move(m)
	for x := range offered {
		if !t.working.has(x) {
			t.shown.put(x)
		}
	}
}

// Cut changes a copy that [model.Scenario.For] has made, but none of the parts that it shares.
func (t *Table) Cut(s *model.Scenario) {
	HideFile(s)
	t.private = privateIn(t.whole, t.reader, t.moves)
	t.chooseLists()
	for _, m := range t.moves {
		t.note(t.withOptions(m.Move), m.byPolicy)
	}
	t.position = names(t.lists.option).rewriter().Text(t.position)
	t.dropUnits(s)
	s.Charter.Terms = terse.Each(s.Charter.Terms, t.addOptions)
	s.Parties = terse.Each(s.Parties, func(p model.Party) model.Party {
		if p.Capital == t.reader {
			p = t.lists.party(withoutLimits(p, t.lacksLimits))
			t.showPosition(p.Policy)
			p = names(t.need).party(t.cutParty(p, len(s.Plans) > 0))
		}
		return p
	})
	t.unname()
	t.cutTerms(s)
	s.Parties = terse.Each(terse.Each(s.Parties, names(t.rename).party), t.cutWords)
	s.Plans = terse.Each(s.Plans, func(p model.Plan) model.Plan {
		p.Draft = names(t.rename).rewriter().Draft(t.draft(p.ID, p.Draft))
		return p
	})
	wordings, links := s.Wordings, s.Requirements
	s.Wordings, s.Requirements = nil, nil
	for _, w := range wordings {
		w.Test = t.withoutBounds(t.lists.test(w.Test))
		if t.showsAll(w.Test) && !isPrivateOn(t.whole, w.Test.Term, w.Text) {
			s.Wordings = append(s.Wordings, model.Wording{Test: names(t.rename).rewriter().Test(w.Test), Text: w.Text})
		}
	}
	for _, r := range links {
		r.If, r.Then = t.lists.tests(r.If), t.lists.tests(r.Then)
		if t.showsAll(slices.Concat(r.If, r.Then)...) {
			s.Requirements = append(s.Requirements, model.Requirement{If: names(t.rename).rewriter().Tests(r.If), Then: names(t.rename).rewriter().Tests(r.Then)})
		}
	}
}

// Move returns a move as the version has it.
func (t *Table) Move(m terms.Move) terms.Move {
	if m.Charter != nil {
		m.Charter = new(*m.Charter)
		m.Charter.Terms, m.Charter.Conference = t.terms, versionID
	}
	if m.Conference != "" {
		m.Conference = versionID
	}
	return names(t.rename).move(t.withOptions(m))
}

// Position returns the position that is assumed of the reader, as the version has it.
func (t *Table) Position() []terms.Setting { return names(t.rename).rewriter().Text(t.position) }

// Term returns the id of an article in the version, or "" if that does not have it.
func (t *Table) Term(id string) string { return t.ids[name{term: id}] }

// rename leaves what the charter does not have, so that a move which names it is refused again.
func (t *Table) rename(term string, v terms.Value) (string, terms.Value) {
	if id, has := t.ids[nameOf(term, v)]; has && v.Kind == terms.KindChoice {
		v.Choice = id
	}
	if id := t.Term(term); id != "" {
		term = id
	}
	return term, v
}

// hides reports whether the version cannot name a value.
func (t *Table) hides(term string, v terms.Value) bool {
	if v.Kind == terms.KindQuantity {
		return !slices.Contains(t.numbers[term], v.Quantity)
	}
	return !t.shown.has(nameOf(term, v))
}

// showsAll reports whether some tests name only articles and values that are tabled.
func (t *Table) showsAll(tests ...terms.Test) bool {
	return !slices.ContainsFunc(tests, func(x terms.Test) bool {
		isHidden := func(v terms.Value) bool { return t.hides(x.Term, v) }
		return !t.shown.has(name{term: x.Term}) || isEmpty(x) || slices.ContainsFunc(x.Values, isHidden)
	})
}

// withoutBounds rewrites a test of a number or a duration as a list of the version's values that pass it.
func (t *Table) withoutBounds(x terms.Test) terms.Test {
	if len(x.Values) == 0 {
		return x
	}
	var known []terms.Value
	switch x.Values[0].Kind {
	case terms.KindQuantity:
		known = terse.Each(t.numbers[x.Term], terms.Quantity)
	case terms.KindDuration:
		known = t.durations[x.Term]
	default:
		return x
	}
	passes := func(v terms.Value) bool {
		return !t.hides(x.Term, v) && x.Holds([]terms.Setting{{Term: x.Term, Value: v}})
	}
	return terms.Test{Term: x.Term, Op: terms.OpIn, Values: terse.Filter(known, passes)}
}
