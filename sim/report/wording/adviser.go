package wording

import (
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

// Adviser writes the commands that [Words] advise, so that they reach the reader's cluster.
// Like [Words.Book], it is for Parley's own packages.
type Adviser interface {
	// Command returns a command that reads the cluster, for use in a sentence.
	Command(verb string, flags ...string) string
	// Move returns the command for a move by one of the allowed capitals, or "" if the reader can act for none of them.
	Move(verb terms.Verb, plan string, allowed []string) string
}

// WithAdviser returns Words whose commands an adviser writes. Like [Words.Book], it is for Parley's own packages.
func (w Words) WithAdviser(a Adviser) Words {
	w.Adviser = a
	return w
}

// moveCommand is [Adviser.Move]. Without an adviser, it writes the command for the default cluster.
func (w Words) moveCommand(verb terms.Verb, plan string, allowed []string) string {
	switch {
	case w.Adviser != nil:
		return w.Adviser.Move(verb, plan, allowed)
	case len(allowed) == 0:
		return ""
	}
	return advice.CommandOn(string(verb), plan, advice.Flag("as", allowed[0])...)
}
