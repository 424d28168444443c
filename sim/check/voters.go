package check

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// seats says who votes on new plans. A seat is a place in a list of a procedure, such as "talks/1/members".
// Only a motion with a [terms.Seating] changes it.
type seats struct {
	given  map[string][]string // by seat: the capitals that admissions have added, in that order
	lost   []string            // the capitals that expulsions have taken out, in that order
	voting []terms.Procedure   // the procedures for new plans; nil while they are the charter's
}

// procedureFor returns the procedure of a plan that is proposed now, or nil if there is none of this name.
func (w *world) procedureFor(name string) *terms.Procedure {
	for i := range w.seats.voting {
		if p := &w.seats.voting[i]; p.Name == name {
			return p
		}
	}
	return w.charter.Procedure(name)
}

// seated returns a copy of the charter's procedures with the seats that admissions have given, and its lists by their
// seats. A list that is empty means everybody or nobody, so it has no seats.
func (w *world) seated() ([]terms.Procedure, map[string][]string) {
	lists := map[string][]string{}
	fill := func(seat string, founders []string) []string {
		if len(founders) > 0 {
			lists[seat] = slices.Concat(founders, w.seats.given[seat])
		}
		return lists[seat]
	}
	var fillRule func(path string, r terms.Rule) terms.Rule
	fillRule = func(path string, r terms.Rule) terms.Rule {
		r.Capitals, r.Among, r.Rules = fill(path+"/"+string(r.Kind), r.Capitals), fill(path+"/among", r.Among), slices.Clone(r.Rules)
		for i, part := range r.Rules {
			r.Rules[i] = fillRule(fmt.Sprintf("%s/%d", path, i+1), part)
		}
		return r
	}
	all := slices.Clone(w.charter.Procedures)
	for i := range all {
		p := &all[i]
		p.Proposers, p.Amenders = fill(p.Name+"/proposers", p.Proposers), fill(p.Name+"/amenders", p.Amenders)
		p.Callers, p.Binds = fill(p.Name+"/callers", p.Callers), fill(p.Name+"/binds", p.Binds)
		p.Stages = slices.Clone(p.Stages)
		for j := range p.Stages {
			s, path := &p.Stages[j], fmt.Sprintf("%s/%d", p.Name, j+1)
			s.Members, s.Rule = fill(path+"/members", s.Members), fillRule(path+"/rule", s.Rule)
		}
	}
	return all, lists
}

// hasSeats reports whether the procedures have all seats that a move names.
func (w *world) hasSeats(s *terms.Seating) bool {
	_, lists := w.seated()
	return s == nil || !slices.ContainsFunc(s.Seats, func(seat string) bool { return lists[seat] == nil })
}

func isSameSeating(a, b *terms.Seating) bool {
	if a == nil || b == nil {
		return a == b
	}
	return len(a.Seats) == len(b.Seats) && !slices.ContainsFunc(a.Seats, func(seat string) bool { return !slices.Contains(b.Seats, seat) })
}

// changesOnlyVoters reports whether a motion asks for the change of voters that an earlier admission or expulsion has left out.
func (w *world) changesOnlyVoters(o *motion) bool {
	hasLostSeats := slices.Contains(w.seats.lost, o.subject)
	switch {
	case o.seating == nil:
		return false
	case o.entry == nil:
		return w.expelled[o.subject] && !hasLostSeats
	case !w.isMember(o.subject) || !reflect.DeepEqual(o.entry, w.charter.Capital(o.subject)):
		return false
	}
	_, lists := w.seated()
	hasSeat := false
	for _, list := range lists {
		hasSeat = hasSeat || slices.Contains(list, o.subject)
	}
	isNew := func(seat string) bool { return !slices.Contains(lists[seat], o.subject) }
	return hasLostSeats || !hasSeat || slices.ContainsFunc(o.seating.Seats, isNew)
}

// changeVoters gives the subject of a carried motion its seats, or takes them away. It then computes the procedures for
// new plans: those of the charter, with all seats that were given, and without the capitals that have lost theirs.
func (w *world) changeVoters(o *motion) {
	_, lists := w.seated()
	for _, seat := range o.seating.Seats {
		if !slices.Contains(lists[seat], o.subject) {
			w.seats.given[seat] = append(w.seats.given[seat], o.subject)
		}
	}
	if w.seats.lost = allBut(w.seats.lost, o.subject); o.entry == nil {
		w.seats.lost = append(w.seats.lost, o.subject)
	}
	voting, _ := w.seated()
	for _, capital := range w.seats.lost {
		for i := range voting {
			w.unseat(&voting[i], capital)
		}
	}
	w.seats.voting = voting
}

// unseat takes a capital out of a procedure. If it was admitted again without its seats, it stays in the stages that still have it.
func (w *world) unseat(p *terms.Procedure, capital string) {
	p.Proposers, p.Amenders = unlessLast(p.Proposers, capital), unlessLast(p.Amenders, capital)
	p.Callers, p.Binds = unlessLast(p.Callers, capital), unlessLast(p.Binds, capital)
	for i := range p.Stages {
		s := &p.Stages[i]
		if w.isMember(capital) && slices.Contains(w.procedureFor(p.Name).Stages[i].Members, capital) {
			continue
		}
		before := vote{world: w, rule: &s.Rule, members: s.Members}
		after := vote{world: w, rule: new(ruleWithout(s.Rule, capital)), members: allBut(s.Members, capital)}
		if len(after.members) >= 2 && after.canBeWon() && (after.needsConsent() || !before.needsConsent()) {
			s.Members, s.Rule = after.members, *after.rule
		}
	}
}

// unlessLast is like allBut, but keeps the last capital of a list.
func unlessLast(list []string, capital string) []string {
	if rest := allBut(list, capital); len(rest) > 0 {
		return rest
	}
	return list
}

// ruleWithout takes a capital out of the blocs and the veto lists of a rule. A rule of the kind "all" drops the parts that become empty.
func ruleWithout(r terms.Rule, capital string) terms.Rule {
	if r.Kind == terms.RuleNoObjectionFrom {
		r.Capitals = allBut(r.Capitals, capital)
	}
	r.Among, r.Rules = unlessLast(r.Among, capital), slices.Clone(r.Rules)
	for i, part := range r.Rules {
		r.Rules[i] = ruleWithout(part, capital)
	}
	if r.Kind == terms.RuleAll {
		r.Rules = slices.DeleteFunc(r.Rules, isEmpty)
	}
	return r
}

func isEmpty(r terms.Rule) bool {
	return r.Kind == terms.RuleNoObjectionFrom && len(r.Capitals) == 0 || r.Kind == terms.RuleAll && len(r.Rules) == 0
}

// canBeWon reports whether the rule makes sense for the members, and is met if all of them consent.
func (v vote) canBeWon() bool {
	v.position = positionsOf(v.members, nil)
	return v.fits(*v.rule) && v.wins()
}

// needsConsent reports whether the vote is lost if all members object.
func (v vote) needsConsent() bool {
	v.position = positionsOf(nil, v.members)
	return !v.wins()
}

// fits reports whether each part of a rule names only members, and has somebody to count.
func (v *vote) fits(r terms.Rule) bool {
	switch {
	case isEmpty(r), slices.ContainsFunc(r.Capitals, func(c string) bool { return !slices.Contains(v.members, c) }):
		return false
	case len(r.Among) > 0:
		return len(v.among(&r).members) > 0
	case r.Kind == terms.RuleWeight, r.Kind == terms.RuleShare:
		_, all := v.weigh(r.Of)
		return all > 0
	}
	return !slices.ContainsFunc(r.Rules, func(part terms.Rule) bool { return !v.fits(part) })
}
