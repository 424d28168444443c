package page

import (
	"slices"

	"github.com/parley-sim/parley/sim/report/inforce"
)

// filmTerms is the table of the terms in force after the first K moves of the record. Most rows stay
// from one table to the next, so each is sent only once.
type filmTerms struct {
	K     int             `json:"k"`
	New   []inforce.Cells `json:"new,omitempty"`  // the rows that no earlier table has
	Rows  []int           `json:"rows,omitempty"` // places among the new rows of all tables so far
	Notes []string        `json:"notes,omitempty"`
}

// sentTerms remembers the tables that a page has.
type sentTerms struct {
	places map[inforce.Cells]int
	last   filmTerms
}

// change returns a table as the page needs it, or nothing if the page shows it already.
func (s *sentTerms) change(k int, told inforce.Told) []filmTerms {
	if s.places == nil {
		s.places = map[inforce.Cells]int{}
	}
	next := filmTerms{K: k, Notes: told.Notes}
	for _, row := range told.Cells {
		if _, isSent := s.places[row]; !isSent {
			s.places[row] = len(s.places)
			next.New = append(next.New, row)
		}
		next.Rows = append(next.Rows, s.places[row])
	}
	if slices.Equal(next.Rows, s.last.Rows) && slices.Equal(next.Notes, s.last.Notes) {
		return nil
	}
	s.last = next
	return []filmTerms{next}
}

// changedTerms returns the table after the moves so far, if it has changed.
func (p *politics) changedTerms() []filmTerms {
	told := p.words.TermsInForce(p.conference.State.Plans())
	if p.hidesIndexes {
		told = told.WithoutIndexes()
	}
	return p.terms.change(p.k, told)
}
