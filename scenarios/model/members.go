package model

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// MoveVerbs lists the moves that a script can make. Players and programs cannot admit or expel.
func MoveVerbs() []terms.Verb { return append(terms.Verbs(), terms.VerbAdmit, terms.VerbExpel) }

// ChangesMembers reports whether a capital can be outside the talks at some time of a run.
func (s *Scenario) ChangesMembers() bool {
	return len(s.Newcomers) > 0 || slices.ContainsFunc(s.Script, func(x Step) bool { return x.Subject() != "" })
}

// Founding returns the charter with which the record begins: that of the scenario, without the newcomers.
func (s *Scenario) Founding() *terms.Charter {
	if len(s.Newcomers) == 0 {
		return &s.Charter
	}
	return s.Charter.Without(s.Newcomers)
}

// AtStart returns a charter that knows all capitals, and has the founders' procedures. [terms.Charter.ProcedureOf] needs that.
func (s *Scenario) AtStart() *terms.Charter {
	if len(s.Newcomers) == 0 {
		return &s.Charter
	}
	c := s.Charter
	c.Procedures = s.Founding().Procedures
	return &c
}

// Subject returns the capital that a step admits or expels, or "".
func (s Step) Subject() string {
	if s.Move == nil {
		return ""
	}
	return s.Move.Subject()
}

// SeatingOf returns how a step changes the voters of later plans, or nil if it does not. It is not a part of the
// step's move, because a variant of the scenario can have other procedures.
func (s *Scenario) SeatingOf(step *Step) *terms.Seating {
	if step.Subject() == "" || step.KeepsVoters {
		return nil
	}
	if step.Move.Verb == terms.VerbExpel {
		return &terms.Seating{}
	}
	if seats := s.Charter.SeatsOf(step.Subject()); len(seats) > 0 {
		return &terms.Seating{Seats: seats}
	}
	return nil
}
