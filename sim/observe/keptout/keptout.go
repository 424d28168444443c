// Package keptout has the one definition of "a fault kept this answer out of a vote". The runner, the account and
// a class each gather the facts from their own sources. It knows nothing of nodes or of faults themselves.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package keptout

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Voter is what is known of one capital in the vote on one text.
type Voter struct {
	Capital, Plan string
	Version       int

	HasAnswered bool // an answer of it stands in the record
	StaysOut    bool // the record shows that it has held back or left

	Lost       []Lost // in the order in which they were made
	MissedText bool   // because of a fault, its move was dropped, or found another text or none

	IsUnable  bool // at the end of the vote, its node could not act on the text
	HeardLate bool

	IsScripted bool          // the script makes its moves whatever happens to the nodes, so they are all known
	Faultless  []terms.Entry // the record of the run without faults; nil if there is no such run
}

// Lost is an answer that was made in time, and that the vote lacks.
type Lost struct {
	Verb terms.Verb // "" if it is not known

	IsForOlderText bool
	WasMadeAgain   bool // it was given up, and the answer in the record came later
}

// KeptOut reports whether a fault has kept the capital's answer out, and which one. The verb is "" if it is not known.
func (v Voter) KeptOut() (answer terms.Verb, is bool) {
	for _, x := range slices.Backward(v.Lost) {
		if isReplaced := v.HasAnswered && (x.IsForOlderText || x.WasMadeAgain); !isReplaced {
			return x.Verb, true
		}
	}
	if v.HasAnswered || v.StaysOut {
		return "", false
	}
	return "", v.MissedText || v.isSilenced()
}

// isSilenced reports whether the capital has made no move only because of a fault.
func (v Voter) isSilenced() bool {
	if v.IsScripted || !v.IsUnable && !v.HeardLate {
		return false
	}
	if v.Faultless == nil {
		return v.IsUnable
	}
	return slices.ContainsFunc(v.Faultless, func(e terms.Entry) bool {
		m := &e.Move
		isInTime := m.Version == v.Version && !e.Result.Refused
		return m.Capital == v.Capital && m.Plan == v.Plan && m.IsAnswer() && (v.IsUnable || isInTime)
	})
}
