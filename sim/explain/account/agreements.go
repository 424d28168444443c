package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// This file is about adopted plans: who joins them, and what keeps them from entering into force.

// Joins reports whether the events of a move have made its capital a party to an agreement.
func Joins(events []terms.Event) bool {
	return slices.ContainsFunc(events, func(e terms.Event) bool { return e.Kind == terms.EventJoined })
}

// ActsOnAgreement is false for a consent to an adopted plan that changes nothing, as that of its proposer.
func ActsOnAgreement(m *terms.Move, events []terms.Event) bool {
	return m.Verb != terms.VerbConsent || Joins(events)
}

// Obstacle is a plan whose fate keeps another one from entering into force.
type Obstacle struct {
	Plan string
	Is   string // its outcome, or the status of its agreement: see [StatusOf]
}

// fate is what the conditions of other plans can ask of a plan.
type fate struct {
	outcome  terms.Outcome
	status   terms.Status // "" until it is adopted
	requires []terms.Condition
	undone   map[string]bool // its steps that no capital has done

	replaces   []string
	missed     []Replacement // those that still waited when its agreement ended
	isReplaced bool
	ties       map[string]bool // the capitals that have joined or left its agreement, and whether each is bound now
}

func newFate(d *terms.Draft) fate {
	f := fate{outcome: terms.Open, undone: map[string]bool{}, ties: map[string]bool{}}
	if d == nil {
		return f
	}
	f.requires, f.replaces = d.Requires, d.Replaces
	for _, s := range d.Steps {
		f.undone[s.ID] = true
	}
	return f
}

func (f *fate) take(e *terms.Event) {
	switch {
	case e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted):
		f.outcome, f.status = terms.Adopted, terms.Awaiting
	case e.Kind == terms.EventDecided:
		f.outcome = terms.Outcome(e.Detail)
	case e.Kind == terms.EventInForce:
		f.status = terms.InForce
	case e.Kind == terms.EventExpired:
		f.status, f.isReplaced = terms.Expired, SuccessorIn(e) != ""
	case e.Kind == terms.EventJoined, e.Kind == terms.EventOut:
		for _, id := range e.Capitals {
			f.ties[id] = e.Kind == terms.EventJoined
		}
	case e.Kind == terms.EventCollapsed:
		f.status = terms.Collapsed
	case e.Kind == terms.EventStep && e.Facts != nil && e.Facts.Is == terms.StepDone:
		delete(f.undone, e.Facts.Step)
	}
}

// last returns the state in which the plan has ended, or "" if it goes on.
func (f *fate) last() string {
	switch {
	case f.status == terms.Expired, f.status == terms.Collapsed:
		return string(f.status)
	case f.outcome == terms.Open, f.outcome == terms.Adopted:
		return ""
	}
	return string(f.outcome)
}

// Obstacle returns why waiting cannot put an adopted plan into force, or nil. Only a new proposal of a plan that has
// failed can remove an obstacle.
func (b *Book) Obstacle(v *terms.PlanView) *Obstacle {
	if v.Agreement == nil || v.Agreement.Status != terms.Awaiting {
		return nil
	}
	search := obstacles{b, map[string]*Obstacle{v.ID: nil}}
	found := search.to(&terms.Condition{All: v.Agreement.WaitsFor}, false)
	if found != nil && found.Is == string(terms.Expired) && b.votes[found.Plan].fate.isReplaced {
		found.Is = Replaced
	}
	return found
}

// obstacles is one search through the conditions of plans, which can wait for each other.
type obstacles struct {
	*Book
	known map[string]*Obstacle // by the id of a plan that is not in force yet
}

// to returns what keeps a condition false or, if it is negated, true.
func (s obstacles) to(c *terms.Condition, negated bool) (found *Obstacle) {
	negated = negated != c.Not
	switch {
	case c.Plan != "":
		return s.toState(c.Plan, c.Is, negated)
	case c.Step != "" && c.Is == string(terms.StepDone) && !negated:
		return s.toStep(c.Step)
	}
	oneIsEnough := len(c.Any) > 0 != negated
	for _, part := range slices.Concat(c.All, c.Any) {
		x := s.to(&part, negated)
		if x == nil && oneIsEnough {
			return nil
		}
		if found == nil {
			found = x
		}
	}
	return found
}

func (s obstacles) toState(plan, wanted string, negated bool) *Obstacle {
	v := s.votes[plan]
	if v == nil || v.fate.outcome == terms.Open {
		return nil
	}
	f := &v.fate
	isForGood := wanted == string(f.outcome) || wanted == f.last()
	isOfAgreement := slices.Contains([]terms.Status{terms.InForce, terms.Expired, terms.Collapsed}, terms.Status(wanted))
	switch {
	case isForGood && negated:
		return &Obstacle{plan, wanted}
	case isForGood, negated, wanted == string(f.status):
		return nil
	case f.last() != "":
		return &Obstacle{plan, f.last()}
	case !isOfAgreement:
		return &Obstacle{plan, string(terms.Adopted)}
	case wanted == string(terms.InForce):
		return s.toEntry(plan)
	}
	return nil
}

// toEntry returns the obstacle of another plan that is not in force yet.
func (s obstacles) toEntry(plan string) *Obstacle {
	if _, isKnown := s.known[plan]; !isKnown {
		s.known[plan] = nil // a circle of plans finds this value
		s.known[plan] = s.to(&terms.Condition{All: s.votes[plan].fate.requires}, false)
	}
	return s.known[plan]
}

func (s obstacles) toStep(step string) (found *Obstacle) {
	for plan, v := range s.votes {
		switch f := &v.fate; {
		case !f.undone[step]:
		case f.last() == "":
			return nil
		case found == nil || plan < found.Plan:
			found = &Obstacle{plan, f.last()}
		}
	}
	return found
}
