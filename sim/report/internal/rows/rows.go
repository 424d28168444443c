// Package rows has the table in which a run, a log and the answer to a typed move all show their moves.
// It folds rows and lays them out. Package report writes their words.
package rows

import (
	"fmt"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// Kind says what a row is about.
type Kind int

// The kinds of row.
const (
	Move     Kind = iota // of a party
	Deadline             // what the rules made of the time
	Nodes                // a fault, a repair or Raft's own work: a ruled line
	Shared               // another row speaks for it, so [Fold] leaves it out
)

// Row is one move, deadline or event of the nodes, or a fold of several moves.
type Row struct {
	Kind        Kind
	Number      string // of its move in the record; only the table of the record has this column
	At          When
	First, Last uint64 // its indexes in the log; 0 if it has no entry
	Mark        string // before the index, or in its place: "waits"
	Who, What   string
	Look        text.Look
	Yes         string // the consents after it: "2/4"

	Details []string // what the move has in it, such as terms
	Effects []Effect // what the rules made of it
	Hint    string   // what the author of its step can do
	Cells   []string // in a log: one for each column of nodes

	Events []terms.Event // from which Effects are worded

	// These are for a page, which has no columns.
	Short        string // the verb alone: "consents"
	Fate         string // what the verb must not go without: "too late"
	Plain        string // What, without what the nodes did to it
	Due, Reached int64  // of a deadline: its own instant, and that of At
	IsHeld       bool   // the script holds the move
	IsNoun       bool   // What begins with a noun: "consent to truce is due"

	// These allow a fold. They are empty for a move that was delayed or refused.
	Many    string // What, for several capitals
	Bargain Draft  // the version that a policy offers or answers
	Elected string // of an election, its result: "North's node leads, term 2"
}

// When is the time of a row.
type When struct {
	Day  string // its number, if Time has a date beside which the reader counts days
	Time string
}

func (w When) String() string {
	if w.Day == "" {
		return w.Time
	}
	return "day " + w.Day + ", " + w.Time
}

// Effect is one consequence of a row.
type Effect struct {
	Text string
	Look text.Look

	Passing bool // it says only how a vote stands, so a fold can leave it out
}

// Draft is a version of a plan.
type Draft struct {
	Plan    string
	Version int
}

// Index returns the cell of a row in the column INDEX.
func (r *Row) Index() string {
	switch {
	case r.First == 0:
		return r.Mark
	case r.Last > r.First:
		return fmt.Sprint(r.Mark, r.First, "-", r.Last)
	}
	return fmt.Sprint(r.Mark, r.First)
}
