package briefing

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// saidMoves returns the said moves of one of the two runs, and those that only the other has, in
// the order of time. A step of the script that waits for something can be in only one.
func (t *Talks) saidMoves(first *standing.Book) []standing.Move {
	other := t.book
	if first == t.book {
		other = t.alone
	}
	type key struct {
		verb                          terms.Verb
		capital, plan, step, incident string
	}
	keyOf := func(m standing.Move) key {
		return key{m.Move.Verb, m.Move.Capital, m.Move.Plan, m.Move.Step, m.Move.Incident}
	}
	all, places := slices.Clone(first.Moves), map[key][]int{}
	for i, m := range all {
		places[keyOf(m)] = append(places[keyOf(m)], i)
	}
	for _, m := range other.Moves {
		same := places[keyOf(m)]
		if len(same) == 0 {
			all = append(all, m)
			continue
		}
		places[keyOf(m)] = same[1:]
		// A move on the text is not told as refused for an outcome that only policies give.
		if other == t.alone && all[same[0]].Result.Refused && m.Move.Step+m.Move.Incident == "" && m.Move.Verb != terms.VerbReport {
			all[same[0]] = m
		}
	}
	slices.SortStableFunc(all, func(x, y standing.Move) int { return cmp.Compare(x.Move.Time, y.Move.Time) })
	return all
}

// movesOn returns the said moves about a plan, its steps and its accusations.
func (a *account) movesOn(first *standing.Book) []standing.Move {
	all, id := a.saidMoves(first), a.paper.plan.ID
	return terse.Filter(all, func(m standing.Move) bool {
		switch {
		case m.Move.Plan != "":
			return m.Move.Plan == id
		case m.Move.Step != "":
			return a.s.PlanOfStep(m.Move.Step) == id
		}
		return m.Move.Incident != "" && slices.ContainsFunc(all, func(r standing.Move) bool {
			return r.Move.Verb == terms.VerbReport && r.Move.Plan == id && r.Move.Incident == m.Move.Incident
		})
	})
}

// deeds collects who did the same, so that it takes one line.
type deeds struct {
	order []deed
	by    map[deed][]string
}

// deed is what parties did, without their names.
type deed struct {
	at    terms.Instant
	words string
}

func (d *deeds) add(party string, at terms.Instant, words string) {
	if d.by == nil {
		d.by = map[deed][]string{}
	}
	i := slices.IndexFunc(d.order, func(x deed) bool { return x.words == words })
	if i < 0 {
		i, d.order = len(d.order), append(d.order, deed{at, words})
	}
	d.by[d.order[i]] = append(d.by[d.order[i]], party)
}

// lines writes each deed after the names of its parties, in the order of time.
func (d *deeds) lines(t *Talks) []string {
	line := func(x deed) string { return sentence(t.names(d.by[x]...) + " " + x.words) }
	slices.SortFunc(d.order, func(x, y deed) int { return cmp.Or(cmp.Compare(x.at, y.at), cmp.Compare(line(x), line(y))) })
	return terse.Each(d.order, line)
}

// walkOuts says who left the talks, and who returned.
func (t *Talks) walkOuts() []string {
	var all deeds
	verbs := map[terms.Verb]string{terms.VerbLeave: "left the talks", terms.VerbReturn: "returned to the talks"}
	for _, m := range t.saidMoves(t.alone) {
		if verb := verbs[m.Move.Verb]; verb != "" {
			all.add(m.Move.Capital, m.Move.Time, verb+" on "+t.w.Date(m.Move.Time)+quote(m)+t.notCounted(m))
		}
	}
	return all.lines(t)
}

func quote(m standing.Move) string {
	return terse.Only(m.Move.Text != "", ": "+text.Quoted(m.Move.Text))
}

// notCounted says why the rules refused a move. It is "" if they did not.
func (t *Talks) notCounted(m standing.Move) string {
	if !m.Result.Refused {
		return ""
	}
	return ". This did not count: " + t.w.Refusal(&m.Result)
}

// dated is a line of a plan's history.
type dated struct {
	at    terms.Instant
	words string
	apart bool // it is an item of its own, since it would read as the result of the line before
}

// events returns what no other part of the block tells: amendments, extensions, notices, disputes
// of steps, moves with words of their own, and those that the rules refused.
func (a *account) events() []string {
	answers := terse.Filter(a.movesOn(a.alone), standing.Move.IsAnswer)
	all := a.told(terse.Filter(a.movesOn(a.book), func(m standing.Move) bool {
		isAnswer := m.IsAnswer() || slices.ContainsFunc(answers, func(x standing.Move) bool {
			return x.Move.Capital == m.Move.Capital && x.Move.Verb == m.Move.Verb && x.Move.Time == m.Move.Time && m.Move.Step+m.Move.Incident == ""
		})
		ofStep := m.Move.Step != "" && m.Move.Verb != terms.VerbExtend && m.Move.Verb != terms.VerbObject
		inTable := !m.Result.Refused && m.Move.Text == "" && (m.Move.Incident != "" || ofStep)
		tabling := m.Move.Verb == terms.VerbPropose && !m.Result.Refused && m.Version == 1
		return !isAnswer && !inTable && !tabling && m.Move.Verb != terms.VerbReport && !a.isDenial(m)
	}))
	for i := range a.book.Record {
		for _, e := range a.book.Record[i].Result.Events {
			switch {
			case e.Plan != a.view.ID:
			case e.Kind == terms.EventExtended:
				all = append(all, dated{at: e.Time, words: "It " + a.is("is", "would be") + " extended until " + a.w.Until(e.Until)})
			case e.Kind == terms.EventNotice:
				all = append(all, dated{at: e.Time, words: a.names(e.Capitals...) + " gave notice, bound until " + a.w.Until(e.Until)})
			case e.Kind == terms.EventOut:
				excluded := e.Detail == string(terms.ExitExcluded) // its cause stands in a table
				all = append(all, dated{at: e.Time, words: a.outWords(e.Capitals[0], excluded), apart: excluded})
			}
		}
	}
	return a.byDay(all)
}

// is chooses the words for a fact, or those for what only the run with the policies has.
func (a *account) is(fact, would string) string {
	if a.book == a.alone {
		return fact
	}
	return would
}

// told writes moves in the words of a run. The same move of several parties on one day is one line.
func (t *Talks) told(moves []standing.Move) (all []dated) {
	words := func(who []string, m standing.Move) string {
		return t.moveWords(who, m.Move, m.ActsOnAgreement()) + t.notCounted(m)
	}
	for len(moves) > 0 {
		first := moves[0]
		alike := func(m standing.Move) bool {
			who := []string{first.Move.Capital}
			return t.w.Day(m.Move.Time) == t.w.Day(first.Move.Time) && words(who, m) == words(who, first)
		}
		who := t.alphabetical(terse.Each(terse.Filter(moves, alike), func(m standing.Move) string { return m.Move.Capital }))
		all, moves = append(all, dated{at: first.Move.Time, words: words(who, first)}), slices.DeleteFunc(moves, alike)
	}
	return all
}

// mostNamesInRun is up to how many parties the words of a run name. A briefing names all.
const mostNamesInRun = 12

// moveWords writes a move as a run does, and what an amendment changes.
func (t *Talks) moveWords(who []string, m terms.Move, adopted bool) string {
	if m.Verb != terms.VerbAmend {
		return t.w.Moves(who, &m, adopted) + terse.Only(len(who) > mostNamesInRun, " ("+t.amid(who...)+")")
	}
	var changes []string
	for _, x := range t.s.Charter.Terms {
		if v := feasible.ValueIn(m.Set, x.ID); v != nil {
			changes = append(changes, t.articles(x.ID)+" becomes "+t.value(x.ID, v))
		} else if slices.Contains(m.Drop, x.ID) {
			changes = append(changes, t.articles(x.ID)+" is left out")
		}
	}
	return t.w.Do(who, "amends", "amend") + " " + t.w.Plan(m.Plan) + ", so that " + text.Join(changes, "and") + terse.Only(m.Text != "", ": "+text.Quoted(m.Text))
}

// byDay writes one item for each day.
func (t *Talks) byDay(all []dated) (items []string) {
	slices.SortStableFunc(all, func(x, y dated) int { return cmp.Compare(x.at, y.at) })
	for i, x := range all {
		if i > 0 && !x.apart && t.w.Day(all[i-1].at) == t.w.Day(x.at) {
			items[len(items)-1] += " " + sentence(x.words)
		} else {
			items = append(items, text.UpperFirst(t.w.Date(x.at))+": "+sentence(x.words))
		}
	}
	return items
}

// otherMoves returns the said moves that are about no plan, such as statements and pledges.
func (t *Talks) otherMoves() []doc.Block {
	moves := terse.Filter(t.saidMoves(t.alone), func(m standing.Move) bool {
		return m.Move.Plan+m.Move.Step+m.Move.Incident == "" && !slices.Contains([]terms.Verb{terms.VerbLeave, terms.VerbReturn, terms.VerbRekey}, m.Move.Verb)
	})
	if moves == nil {
		return nil
	}
	return []doc.Block{heading("What else was said", ""), doc.List(t.byDay(t.told(moves)))}
}
