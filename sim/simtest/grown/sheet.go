package grown

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Sheet is the size of a scenario like those that a spreadsheet of positions gives. Each article has
// three values. Each party gives 0 to 9 points to each value, walks away a little below the points of
// an average text, and has about one red line in 28 articles. A mediator proposes all drafts at once.
type Sheet struct {
	Articles, Parties, Drafts int
	Bargains                  bool   // the parties draft new texts by themselves
	Seed                      uint64 // chooses the points, the red lines and the drafts
}

// Scenario returns the text of the scenario. Its names are t1, o1, party-1, draft-1 and so on.
func (s Sheet) Scenario() []byte {
	random := rand.New(rand.NewPCG(s.Seed, 1))
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	line("scenario: grown\ntitle: Grown\nhorizon: 30d\n\ncapitals:\n  mediator: {name: Mediator, role: mediator}")
	var members []string
	for p := 1; p <= s.Parties; p++ {
		members = append(members, fmt.Sprintf("party-%d", p))
		line("  party-%d:\n    name: Party %[1]d\n    scores:", p)
		var redLines []string
		for t := 1; t <= s.Articles; t++ {
			line("      t%d: {o1: %d, o2: %d, o3: %d}", t, random.IntN(10), random.IntN(10), random.IntN(10))
			if random.IntN(28) == 0 { // never against o3, so that each article keeps a value
				redLines = append(redLines, fmt.Sprintf("{t%d: o%d}", t, 1+random.IntN(2)))
			}
		}
		line("    walk_away: %d", 43*s.Articles/10)
		if !s.Bargains && redLines == nil {
			line("    policy: consent")
			continue
		}
		line("    policy:")
		if s.Bargains {
			line("      bargains: true")
		}
		if redLines != nil {
			line("      red_lines:\n        - %s", strings.Join(redLines, "\n        - "))
		}
	}
	line("\nterms:")
	for t := 1; t <= s.Articles; t++ {
		line("  t%d: {title: %[1]d. Topic %[1]d, choice: {o1: O1, o2: O2, o3: O3}}", t)
	}
	line("\nprocedures:\n  signing:\n    stages: [{members: [%s], rule: unanimous, window: 15d}]\n\nplans:", strings.Join(members, ", "))
	for d := 1; d <= s.Drafts; d++ {
		line("  draft-%d:\n    title: Draft %[1]d\n    terms:", d)
		for t := 1; t <= s.Articles; t++ {
			value := 1
			if random.IntN(7) == 0 { // rival drafts share most of their articles
				value = 2 + random.IntN(2)
			}
			line("      t%d: o%d", t, value)
		}
	}
	line("\nscript:")
	for d := 1; d <= s.Drafts; d++ {
		line("  - {at: 0h, propose: draft-%d, by: mediator}", d)
	}
	return []byte(b.String())
}
