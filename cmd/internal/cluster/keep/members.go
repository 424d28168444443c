package keep

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// A file describes each capital once, and an admission seats it in each list that names it. On a cluster, every
// move has its own description and its own seats. This file translates one into the other.

// carried reports whether an act has completed a change of members or of voters, and whether it has changed the voters.
func (a *act) carried() (isCarried, changesVoters bool) {
	has := func(kind terms.EventKind) bool {
		return a.entry != nil && slices.ContainsFunc(a.entry.Result.Events, func(e terms.Event) bool { return e.Kind == kind })
	}
	changesVoters = has(terms.EventSeated)
	return changesVoters || has(terms.EventAdmitted) || has(terms.EventExpelled), changesVoters
}

// alignMotions makes each support of an admission or expulsion ask for what was carried next or, if nothing was, for
// what was asked last. It leaves out the support of anything else, which a script would count towards the same change.
func alignMotions(acts []act) {
	next := map[string]*terms.Move{} // by subject
	for i, a := range slices.Backward(acts) {
		if a.move == nil || a.move.Subject() == "" {
			continue
		}
		if a.isLeftOut || a.isRefused() {
			acts[i].isLeftOut = true
			continue
		}
		m := *a.move
		isCarried, changesVoters := a.carried()
		if isCarried && !changesVoters {
			m.Seating = nil
		}
		if isCarried || next[m.Subject()] == nil {
			next[m.Subject()] = &m
		}
		goal := next[m.Subject()]
		if goal.Seating == nil {
			m.Seating = nil
		}
		acts[i].move, acts[i].isLeftOut = &m, !reflect.DeepEqual(m.Admit, goal.Admit) || !m.Seating.Equal(goal.Seating)
	}
}

// addNewcomers adds the capitals that were proposed for admission to the file, with their first description and their first seats.
func (t *Typed) addNewcomers(acts []act) {
	c := &t.file.Charter
	isSeated := map[string]bool{}
	for _, a := range acts {
		if a.move == nil || a.move.Admit == nil || a.isLeftOut {
			continue
		}
		id := a.move.Admit.ID
		if c.Capital(id) == nil && canNameCapital(c, id) {
			c.Capitals, t.file.Newcomers = append(slices.Clone(c.Capitals), *a.move.Admit), append(t.file.Newcomers, id)
		}
		if a.move.Seating != nil && slices.Contains(t.file.Newcomers, id) && !isSeated[id] {
			c.Procedures, isSeated[id] = c.WithSeats(id, a.move.Seating.Seats), true
		}
		if isCarried, _ := a.carried(); isCarried {
			t.noteInexpressible(a.move)
		}
	}
}

// canNameCapital reports whether a file can have a capital with an id. A cluster takes any.
func canNameCapital(c *terms.Charter, id string) bool {
	return scenarios.IDFrom(id) == id && !slices.ContainsFunc(c.Groups, func(g terms.Group) bool { return g.Name == id })
}

// noteInexpressible notes what the file cannot say about an admission that was carried.
func (t *Typed) noteInexpressible(m *terms.Move) {
	id, c := m.Admit.ID, &t.file.Charter
	seats := c.SeatsOf(id)
	isNew := func(seat string) bool { return !slices.Contains(seats, seat) }
	unnamed := func(x terms.Capital) string {
		x.Name = id
		return capital(&x, false)
	}
	var change string
	switch described := c.Capital(id); {
	case described == nil:
		change = fmt.Sprintf("the admission of %q, because a capital in a file cannot have that id", id)
	case unnamed(*described) != unnamed(*m.Admit):
		change = "the readmission of %s with another role, weight or Raft vote, because a file describes each capital once"
		change = fmt.Sprintf(change, cmp.Or(described.Name, id))
	case m.Seating != nil && slices.ContainsFunc(m.Seating.Seats, isNew):
		change = "the further votes that %s got by --votes-like or --change-voters, because a file gives each capital its votes once"
		change = fmt.Sprintf(change, cmp.Or(described.Name, id))
	}
	if change != "" && !slices.Contains(t.Inexpressible, change) {
		t.Inexpressible = append(t.Inexpressible, change)
	}
}

// canChange reports whether a script can have a move that admits or expels. The steps so far are in t.acts.
func (t *Typed) canChange(m *terms.Move) bool {
	id := m.Subject()
	expels := func(a act) bool { return a.move != nil && a.move.Verb == terms.VerbExpel && a.move.Against == id }
	canBeOut := expels(act{move: m}) || slices.Contains(t.file.Newcomers, id) || slices.ContainsFunc(t.acts, expels)
	return canBeOut && id != m.Capital && t.file.Charter.Capital(id) != nil
}
