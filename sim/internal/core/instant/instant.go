// Package instant keeps the first second of 1970 apart from "never". Both are the instant 0.
package instant

import (
	"cmp"

	"github.com/parley-sim/parley/node/terms"
)

// Set returns an instant for a field in which 0 means none. Like the rules, it moves 0 by a second.
func Set(at terms.Instant) terms.Instant { return cmp.Or(at, 1) }
