package grown

import (
	"fmt"
	"strings"
)

// Troubled returns a scenario with 50 capitals, 200 moves in four votes, and 20 faults.
func Troubled() []byte {
	const capitals, plans, faults = 50, 4, 20
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	line("scenario: troubled\nanswers_wait: true\nhorizon: 30d\ncapitals:")
	for c := range capitals {
		line("  c%d:", c)
	}
	line("procedures: {vote: {stages: [{rule: {yes: 45}, window: 4d}]}}\nplans:")
	for p := range plans {
		line("  p%d: {}", p)
	}
	line("script:")
	for p := range plans {
		line("  - {at: %dh, propose: p%d, by: c0}", 120*p, p)
		for c := 1; c < capitals; c++ {
			line("  - {at: %dh, consent: p%d, by: c%d}", 120*p+c, p, c)
		}
	}
	for f := range faults {
		line("  - {at: %dh, %s: c%d, for: 9h}", 3+23*f, []string{"crash", "isolate"}[f%2], 1+2*f)
	}
	return []byte(b.String())
}
