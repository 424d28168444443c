package grown

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
)

// Assembly is the size of a scenario with many parties and few articles. Each party refuses one value
// of about every second article or, with a walk-away, gives 0 to 20 points to each value.
type Assembly struct {
	Articles, Parties int
	Values            int // of each article; 0 means 3
	Yes               int // how many parties must consent
	WalkAway          int // 0: the parties have red lines instead of points
	Seed              uint64
}

// Scenario returns the text of the scenario. Its first capital is the chair, which has no vote.
func (a Assembly) Scenario() []byte {
	random, values := rand.New(rand.NewPCG(a.Seed, 1)), cmp.Or(a.Values, 3)
	list := func(n int, item func(i int) string) string {
		var all []string
		for i := range n {
			if x := item(i); x != "" {
				all = append(all, x)
			}
		}
		return strings.Join(all, ", ")
	}
	redLine := func(t int) string {
		if random.IntN(2) == 0 {
			return ""
		}
		return fmt.Sprintf("{t%d: v%d}", t, random.IntN(values))
	}
	points := func(t int) string {
		return fmt.Sprintf("t%d: {%s}", t, list(values, func(v int) string { return fmt.Sprintf("v%d: %d", v, random.IntN(21)) }))
	}
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	line("scenario: grown\ncapitals:\n  chair: {role: mediator}")
	for p := range a.Parties {
		if a.WalkAway > 0 {
			line("  p%d: {policy: consent, walk_away: %d, scores: {%s}}", p, a.WalkAway, list(a.Articles, points))
		} else {
			line("  p%d: {policy: {red_lines: [%s]}}", p, list(a.Articles, redLine))
		}
	}
	line("terms:")
	for t := range a.Articles {
		line("  t%d: {choice: [%s]}", t, list(values, func(v int) string { return fmt.Sprint("v", v) }))
	}
	line("procedures: {vote: {stages: [{members: [%s], rule: {yes: %d}, window: 2d}]}}", list(a.Parties, func(p int) string { return fmt.Sprint("p", p) }), a.Yes)
	line("plans: {text: {terms: {%s}}}", list(a.Articles, func(t int) string { return fmt.Sprintf("t%d: v0", t) }))
	line("script: [{at: 0h, propose: text, by: chair}]")
	return []byte(b.String())
}
