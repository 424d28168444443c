package syntax

import "github.com/parley-sim/parley/node/terms"

// Defaults are all that the key "format" chooses. The table is in parser/format.go.
type Defaults struct {
	Edition         terms.Edition      // the rules version
	AnswersWait     bool               // a vote waits for the text that a fault has delayed
	RunsOn          bool               // "horizon: auto"
	DecidesWithVeto terms.DecisionTime // "decides" in a stage with the key "veto"
	JointMoves      bool               // of several capitals that propose or amend, the first does, and the others consent
	OwnWords        bool               // inferred values stay as typed, and a choice can have one option

	RefusesMisreadings bool // see [Reader.Mislead]
}
