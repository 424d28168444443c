package parser

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// How many capitals, terms and plans a file can have.
const (
	maxCapitals = 1000 // the limit that [terms.Charter.Validate] sets
	MaxTerms    = 2000 // the same
	maxPlans    = 1000 // after each move, the state machine looks at every open plan
)

// checkPlayable asks the state machine whether it would accept the charter and the moves, so that
// what is valid here can be played. The parts of the parser find most faults earlier, and at a more
// exact place.
func (p *Parser) checkPlayable(f syntax.Value) {
	s := p.Scenario
	if err := s.Charter.Validate(); err != nil {
		p.Reject(f.At("capitals").AtKey(), "%v", firstError(err))
	}
	founding := terms.Move{Verb: terms.VerbCharter, Conference: s.ID, Time: s.Start, Charter: &s.Charter}
	if b, err := founding.AsSubmission().Encode(); len(p.Problems) == 0 && (err != nil || len(b) > maxCharter) {
		p.Problem(f.Pos, "", "", "the capitals, groups, terms and procedures are too large for one record entry (limit: "+
			"%d bytes); shorten their names and titles, or remove some", maxCharter)
	}
	for i, x := range f.At("script").AsList() {
		if m := s.Script[i].Move; m != nil && m.Verb != terms.VerbPropose { // a plan is checked where it is written
			if why := m.Malformed(); why != nil {
				p.Doubt(x, "this move will be refused: %s", why.Reason)
			}
		}
	}
}

// firstError returns the first of a charter's errors. The others often follow from it.
func firstError(err error) error {
	if all, joined := err.(interface{ Unwrap() []error }); joined {
		return all.Unwrap()[0]
	}
	return err
}

// maxCharter is what fits into the first entry of the record, beside a key for each capital.
const maxCharter = terms.MaxMoveBytes - 64*maxCapitals
