package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
)

func TestHintsOnStepsAreTrue(t *testing.T) {
	const head = "format: 2\ncapitals: [a, b, c]\nscript:\n  - {propose: truce, by: a}\n"
	for _, x := range [][3]string{ // a step, a part of its hint, and what the hint must not say
		{"consent: truce, by: b, if_not: {consented: c}", "cannot be negated", "use if:"},
		{"consent: truce, by: b, unless: c", "cannot be negated", "use if:"},
		{"say: x, by: b, when_not: truce", "cannot be negated", "did you mean"},
		{"consent: truce, by: b, provided: {consented: c}", "use if: {consented: c}", "CAPITAL"},
		{"consent: truce, by: b, provided: {weather: fine}", "CAPITAL", "if: {weather"},
		{"consent: truce, by: b, provided: {consented: c, not: true}", "CAPITAL", "if: {consented: c,"},
		{"say: x, by: b, if: {consented: c}", "use when: {consented: c}", "CAPITAL"},
		{"say: x, by: b, if: {weather: fine}", `use "when"`, "when: {weather"},
		{"consent: truce, by: b, if: {recorded: dance}", `use "when"`, "when: {recorded"},
	} {
		_, err := parser.Parse("-", []byte(head+"  - {"+x[0]+"}\n"))
		if got := fmt.Sprint(err); !strings.Contains(got, x[1]) || strings.Contains(got, x[2]) {
			t.Errorf("%s: got %s", x[0], got)
		}
	}
}
