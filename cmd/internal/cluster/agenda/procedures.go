package agenda

import (
	"cmp"
	"reflect"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
)

// SameProcedures reports whether two lists differ at most in spelling out "decides: when-won". A file may have
// had to add that default since a cluster was created from it.
func SameProcedures(a, b []terms.Procedure) bool {
	spelledOut := func(p terms.Procedure) terms.Procedure {
		p.Stages = terse.Each(p.Stages, func(s terms.Stage) terms.Stage {
			s.Decides = cmp.Or(s.Decides, terms.WhenWon)
			return s
		})
		return p
	}
	return reflect.DeepEqual(terse.Each(a, spelledOut), terse.Each(b, spelledOut))
}
