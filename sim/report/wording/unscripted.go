package wording

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// AskForVotes says how to make a run definite that lacks the votes of some capitals. It returns "" for no capitals.
func AskForVotes(charter *terms.Charter, capitals []string) string {
	if len(capitals) == 0 {
		return ""
	}
	var names []string
	for _, id := range capitals {
		names = append(names, charter.Name(id))
	}
	return "The script doesn't say how " + text.Join(names, "and") + " would have voted. " +
		`Add the missing vote, or give a capital that chooses not to vote "policy: {otherwise: silence}".`
}
