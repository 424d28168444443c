package page

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// piece is a time in which a row under a plan's bar says one thing.
type piece struct {
	span
	Count int `json:"count,omitempty"` // of the pledges that count

	begunBy, endedBy int // the numbers of these entries in the record, from 1
}

// The kinds of piece.
const (
	pieceValue  = "value"
	pieceAbsent = "absent" // the text lacks the term
	pieceVeto   = "veto"   // of the capitals in Lanes
	pieceMet    = "met"
	pieceUnmet  = "unmet"
)

// pieces follow each other in time.
type pieces []piece

// set says what is true from a time on. A piece without a kind only ends the last one.
func (all *pieces) set(at terms.Instant, next piece) {
	next.From, next.Open = float64(at), true
	if n := len(*all); n > 0 && (*all)[n-1].Open {
		last := &(*all)[n-1]
		saysTheSame := last.Kind == next.Kind && last.Count == next.Count && slices.Equal(last.Words, next.Words)
		if saysTheSame && slices.Equal(last.Lanes, next.Lanes) {
			return
		}
		last.To, last.Open = next.From, false
	}
	if next.Kind != "" {
		*all = append(*all, next)
	}
}

// attribute ties the ends that have no entry yet to the entry with a number.
func (all pieces) attribute(number int) {
	for i := max(len(all)-2, 0); i < len(all); i++ { // an entry changes no earlier ones
		all[i].begunBy = cmp.Or(all[i].begunBy, number)
		if !all[i].Open {
			all[i].endedBy = cmp.Or(all[i].endedBy, number)
		}
	}
}

// stakeRow is a term of a plan, its text as a whole, or something that it requires.
type stakeRow struct {
	Key    string `json:"key"` // the same in another run of the file
	Name   string `json:"name"`
	Pieces pieces `json:"pieces,omitempty"`
	Flags  pieces `json:"flags,omitempty"`
	Needed int    `json:"needed,omitempty"` // how many pledges
	Source string `json:"source,omitempty"` // the plan that is required

	term    string
	vetoers []string // of the last vetoed value
	vetoed  string   // that article
	article string   // the present one; "" if the text lacks the term
}

// planStakes has all rows that a plan could get.
type planStakes struct {
	id           string
	version      int
	isDecided    bool
	terms, needs []*stakeRow
	whole        stakeRow
	requires     []terms.Condition
}

// stakes follows the values, vetoes and requirements of each plan, in the order of the proposals.
type stakes []*planStakes

func (s stakes) of(plan string) *planStakes {
	if i := slices.IndexFunc(s, func(p *planStakes) bool { return p.id == plan }); i >= 0 {
		return s[i]
	}
	return nil
}

// take notes the state after an entry, whose number in the record counts from 1.
func (s *stakes) take(state *terms.State, e *terms.Entry, number int, w wording.Words) {
	at := e.Move.Time
	if events := e.Result.Events; e.Move.Verb == terms.VerbClock && len(events) > 0 { // a deadline can be recorded late
		at = events[len(events)-1].Time
	}
	id := e.Move.Plan
	if state.Version(id) > 0 && s.of(id) == nil {
		*s = append(*s, &planStakes{id: id, whole: stakeRow{Key: "whole", Name: "The whole plan"}})
	}
	for _, p := range *s {
		isSettled := p.isDecided && len(p.requires) == 0
		if isSettled && p.id != id && !mayConcernAnyPlan(&e.Move) {
			continue
		}
		v, _ := state.Plan(p.id)
		p.isDecided = v.Outcome != terms.Open
		if p.version != v.Version {
			p.takeText(&v, at, w)
			p.sortTerms(state.Charter())
			p.version, p.requires = v.Version, ownConditions(state.Draft(v.ID).Requires, v.ID)
		}
		p.takeVetoes(&v, state.Charter(), at, w)
		p.takeNeeds(state, e, at, w)
		for _, rows := range [][]*stakeRow{p.terms, p.needs, {&p.whole}} {
			for _, row := range rows {
				row.Pieces.attribute(number)
				row.Flags.attribute(number)
			}
		}
	}
}

func (p *planStakes) rowOf(term string, w wording.Words) *stakeRow {
	if i := slices.IndexFunc(p.terms, func(r *stakeRow) bool { return r.term == term }); i >= 0 {
		return p.terms[i]
	}
	row := &stakeRow{Key: "term " + term, Name: w.TermName(term), term: term}
	p.terms = append(p.terms, row)
	return row
}

func (p *planStakes) takeText(v *terms.PlanView, at terms.Instant, w wording.Words) {
	values := map[*stakeRow]terms.Setting{}
	for _, x := range v.Terms {
		values[p.rowOf(x.Term, w)] = x
	}
	for _, row := range p.terms {
		next := span{Kind: pieceAbsent, Plan: v.ID, Version: v.Version, Words: []string{"not included"}}
		if slices.ContainsFunc(row.Pieces, func(x piece) bool { return x.Kind == pieceValue }) {
			next.Words = []string{"removed"}
		}
		row.article = ""
		if x, has := values[row]; has {
			next.Kind, next.Words, row.article = pieceValue, []string{w.Value(x.Term, x.Value)}, w.Article(x)
			if x.Value.Kind == terms.KindFlag && x.Value.Flag {
				next.Words = []string{"included"}
			}
		}
		row.Pieces.set(at, piece{span: next})
	}
}

// sortTerms gives the rows the order of the file.
func (p *planStakes) sortTerms(charter *terms.Charter) {
	place := map[string]int{}
	for i := range charter.Terms {
		place[charter.Terms[i].ID] = i
	}
	slices.SortStableFunc(p.terms, func(a, b *stakeRow) int { return place[a.term] - place[b.term] })
}

func (p *planStakes) takeVetoes(v *terms.PlanView, charter *terms.Charter, at terms.Instant, w wording.Words) {
	against := map[*stakeRow][]string{}
	for _, veto := range v.Vetoes {
		if len(veto.Citing) == 0 {
			against[&p.whole] = append(against[&p.whole], veto.Capital)
		}
		for _, term := range veto.Citing {
			row := p.rowOf(term, w)
			against[row] = append(against[row], veto.Capital)
		}
	}
	for _, row := range append([]*stakeRow{&p.whole}, p.terms...) {
		var flag span
		if who := against[row]; who != nil {
			words := []string{w.Do(who, "vetoes", "veto"), "veto"}
			flag = span{Kind: pieceVeto, Plan: v.ID, Lanes: placesIn(capitalsOf(charter), who), Words: words}
			row.vetoers, row.vetoed = who, row.article
		}
		row.Flags.set(at, piece{span: flag})
	}
}

// value returns the present value of a term, or "" if the text lacks it.
func (r *stakeRow) value() string {
	if n := len(r.Pieces); n > 0 && r.Pieces[n-1].Kind == pieceValue {
		return r.Pieces[n-1].Words[0]
	}
	return ""
}

// mostYielded is how many vetoed values a sentence can tell. Of more, none is chosen.
const mostYielded = 3

// yielded says what has become of the vetoed values that a plan no longer has. It is "" if that would
// name only some of those who have vetoed, or only some of what they have vetoed.
func (s stakes) yielded(plan string, w wording.Words) string {
	var all []string
	p, named := cmp.Or(s.of(plan), &planStakes{}), map[string]bool{}
	for _, row := range p.terms {
		if len(row.Flags) == 0 {
			continue
		}
		if row.vetoed == "" || row.vetoed == row.article {
			return ""
		}
		for _, id := range row.vetoers {
			named[id] = true
		}
		became := "was dropped"
		if row.value() != "" {
			became = "became " + text.Quoted(row.value())
		}
		all = append(all, fmt.Sprintf("%s vetoed %s; it %s.", w.List(row.vetoers), text.Quoted(row.vetoed), became))
	}
	if len(all) > mostYielded || len(named) < len(s.vetoers(plan)) {
		return ""
	}
	return strings.Join(all, " ")
}

// vetoers returns the lanes of the capitals that have vetoed a plan so far.
func (s stakes) vetoers(plan string) (lanes []int) {
	p := cmp.Or(s.of(plan), &planStakes{})
	for _, row := range append([]*stakeRow{&p.whole}, p.terms...) {
		for _, flag := range row.Flags {
			lanes = append(lanes, flag.Lanes...)
		}
	}
	slices.Sort(lanes)
	return slices.Compact(lanes)
}
