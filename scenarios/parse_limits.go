package scenarios

import "github.com/parley-sim/parley/node/terms"

// How many capitals, terms and plans a file can have.
const (
	maxCapitals = 1000 // the limit that [terms.Charter.Validate] sets
	maxTerms    = 2000 // the same
	maxPlans    = 1000 // after each move, the state machine looks at every open plan
)

// limitEntries ends the reading at once if a part of the file has too many entries: all later parts
// would name what was not read. The parameter "what" names the entries, such as "plans".
func (p *reader) limitEntries(v value, most int, what string) {
	if len(v.entries) > most {
		p.stop(v.atKey().pos, "", "too many %s (%d); at most %d are allowed. Remove some, or split the scenario into several files",
			what, len(v.entries), most)
	}
}

// checkPlayable asks the state machine whether it would accept the charter and the moves, so that
// what is valid here can be played. The parts of the parser find most faults earlier, and at a more
// exact place.
func (p *parser) checkPlayable(f value) {
	s := p.scenario
	if err := s.Charter.Validate(); err != nil {
		if all, joined := err.(interface{ Unwrap() []error }); joined {
			err = all.Unwrap()[0] // the others often follow from it
		}
		p.reject(f.at("capitals").atKey(), "%v", err)
	}
	founding := terms.Move{Verb: terms.VerbCharter, Conference: s.ID, Time: s.Start, Charter: &s.Charter}
	if b, err := founding.AsSubmission().Encode(); len(p.problems) == 0 && (err != nil || len(b) > maxCharter) {
		p.problem(f.pos, "", "", "the capitals, groups, terms and procedures are too large for one record entry (limit: "+
			"%d bytes); shorten their names and titles, or remove some", maxCharter)
	}
	for i, x := range f.at("script").asList() {
		if m := s.Script[i].Move; m != nil && m.Verb != terms.VerbPropose { // a plan is checked where it is written
			if why := m.Malformed(); why != nil {
				p.doubt(x, "this move will be refused: %s", why.Reason)
			}
		}
	}
}

// maxCharter is what fits into the first entry of the record, beside a key for each capital.
const maxCharter = terms.MaxMoveBytes - 64*maxCapitals
