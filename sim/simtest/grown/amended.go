package grown

import (
	"fmt"
	"strings"
)

// Amended returns an ordinary short file: each capital answers a text, one by a veto, and then its amendment.
func Amended(capitals int) []byte {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("scenario: amended\ncapitals:")
	for c := range capitals {
		line("  c%d:", c)
	}
	line("procedure: {rule: 2/3, veto: [c1, c2], window: 5d}")
	line("plans: {truce: {terms: {buffer: 20 km, monitors: UN}, lasts: 60d}}")
	line("script:\n  - {at: 0h, propose: truce, by: c0}\n  - {at: 1h, veto: truce, citing: buffer, by: c1}")
	for c := 2; c < capitals-1; c++ {
		line("  - {at: %dh, consent: truce, by: c%d}", c, c)
	}
	line("  - {at: 3d, amend: truce, set: {buffer: 10 km}, by: c0}")
	for c := 1; c < capitals; c++ {
		line("  - {at: %dh, consent: truce, by: c%d}", 80+c, c)
	}
	line("  - {at: 10d, say: It holds, by: c0}\n  - {at: 12d, say: So far, by: c2}\n  - {at: 20d, denounce: truce, by: c1}")
	return []byte(b.String())
}
