package bargain

import (
	"github.com/parley-sim/parley/node/terms"
)

// ValueIn returns the value of a term in a text. It has no Kind if the text leaves the term out.
func ValueIn(text []terms.Setting, term string) terms.Value {
	for i := range text {
		if text[i].Term == term {
			return text[i].Value
		}
	}
	return terms.Value{}
}

// Changed returns the ids of the terms in which two texts differ.
func Changed(from, to []terms.Setting) []string {
	var ids []string
	for _, s := range to {
		if !s.Value.Equal(ValueIn(from, s.Term)) {
			ids = append(ids, s.Term)
		}
	}
	for _, s := range from {
		if ValueIn(to, s.Term).Kind == "" {
			ids = append(ids, s.Term)
		}
	}
	return ids
}
