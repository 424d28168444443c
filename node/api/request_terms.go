package api

import (
	"encoding/json"

	"github.com/parley-sim/parley/node/terms"
)

// exampleTerms is a list of terms as a request has it.
const exampleTerms = `[{"term": "buffer", "value": {"kind": "choice", "choice": "20 km"}}]`

// termsHint shows the right shape if a move has its terms in the wrong place or shape, as one copied
// from a scenario file does. Otherwise it returns "".
func termsHint(body []byte) string {
	var move struct {
		Verb       terms.Verb
		Terms, Set json.RawMessage
		Draft      struct{ Terms json.RawMessage }
	}
	_ = json.Unmarshal(body, &move) // the fields that can be read are enough
	isWrong := func(list json.RawMessage) bool { return list != nil && decodeStrict(list, new([]terms.Setting)) != nil }
	switch {
	case move.Terms == nil && !isWrong(move.Set) && !isWrong(move.Draft.Terms):
		return ""
	case move.Verb == terms.VerbAmend:
		return `; an amendment lists its terms as in "set": ` + exampleTerms
	}
	return `; a proposal lists its terms as in "draft": {"procedure": "talks", "terms": ` + exampleTerms + `}`
}
