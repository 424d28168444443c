// Package raftsteps says what a Raft node did, and why, one step at a time. The machine view of a run
// and the stage both tell their steps with it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// It gets facts, and knows neither where they were observed nor how a step is drawn. A machine is a
// number: its place in [Names].
package raftsteps

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Nobody stands for a machine that is not known.
const Nobody = -1

// Step is one thing that a machine did.
type Step struct {
	Head   string   // what it did, as a sentence without its full stop
	Why    string   // its reason, which follows a colon; "" if that is not known
	More   []string // whole sentences about what follows from it
	Arrows []Arrow  // the messages to draw
}

// Arrow is a message between two machines.
type Arrow struct {
	From    int    `json:"from"`
	To      int    `json:"to"`
	Label   string `json:"label"`
	Refuses bool   `json:"refuses,omitempty"`
	Lost    bool   `json:"lost,omitempty"`
}

// And returns the step with one more sentence.
func (s Step) And(format string, args ...any) Step {
	s.More = append(slices.Clip(s.More), fmt.Sprintf(format, args...))
	return s
}

// Rest returns what follows the head, beginning with its punctuation.
func (s Step) Rest() string {
	end := "."
	if s.Why != "" {
		end = ": " + s.Why + "."
	}
	return strings.Join(append([]string{end}, s.More...), " ")
}

// Text returns all sentences of the step.
func (s Step) Text() string { return s.Head + s.Rest() }

// Names has the name of each machine. Its methods word the steps.
type Names []string

// List returns the names of some machines, in the order of all: "Paris, Kyiv and Moscow".
func (n Names) List(machines []int) string {
	var names []string
	for i, name := range n {
		if slices.Contains(machines, i) {
			names = append(names, name)
		}
	}
	return text.Join(names, "and")
}

// Entries names a stretch of a log: "entry 3", "entries 3 and 4" or "entries 3 to 7".
func Entries(first, last uint64) string {
	switch last {
	case first:
		return fmt.Sprintf("entry %d", first)
	case first + 1:
		return fmt.Sprintf("entries %d and %d", first, last)
	}
	return fmt.Sprintf("entries %d to %d", first, last)
}

// Agree returns the form of a word that fits a number of subjects.
func Agree(subjects int, one, several string) string {
	if subjects == 1 {
		return one
	}
	return several
}
