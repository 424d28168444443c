package grown

import (
	"fmt"
	"strings"
)

// Articles returns a scenario in the shape of a real peace plan: 28 articles with titles, two rival
// drafts, and three parties with eight red lines and three needs, of which some exclude each other.
func Articles() []byte {
	var terms, first, second []string
	for i := 1; i <= 28; i++ {
		kind, values := "flag: true", [2]string{"true", "true"}
		switch {
		case i == 6 || i == 19:
			kind, values = "quantity: 0..100, step: 10, unit: posts", [2]string{"40", "80"}
		case i%2 == 0:
			kind, values = "choice: {less: The smaller demand, more: The greater demand, other: A third way}", [2]string{"less", "more"}
		}
		terms = append(terms, fmt.Sprintf("  a%d: {%s, title: %[1]d. What the parties agree in this article}", i, kind))
		first, second = append(first, fmt.Sprintf("a%d: %s", i, values[0])), append(second, fmt.Sprintf("a%d: %s", i, values[1]))
	}
	return fmt.Appendf(nil, `scenario: grown
horizon: 30d
capitals:
  envoy: {role: mediator, policy: consent}
  north: {policy: {replies_in: 1d..3d, red_lines: [{a2: less}, {a4: less}, {a6: "< 80"}, {a8: less}], needs: [{a10: more}]}}
  south: {policy: {replies_in: 2d..5d, red_lines: [{a12: [more, other]}, {a14: more}], needs: [{a2: less}, {a4: less}]}}
  isle: {policy: {replies_in: 1d..3d, red_lines: [{a16: less}, {a14: less}]}}
terms:
%s
procedures: {shuttle: {stages: [{members: [north, south, isle], rule: unanimous, window: 20d}]}}
plans:
  first: {terms: {%s}}
  second: {terms: {%s}}
script:
  - {at: 12h, propose: first, by: envoy}
  - {at: 3d, propose: second, by: isle}
`, strings.Join(terms, "\n"), strings.Join(first, ", "), strings.Join(second, ", "))
}
