package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestAVetoThatWouldNotCountIsAnError(t *testing.T) {
	const (
		file = "capitals: [a, b, c]\nprocedure: {window: 5d, rule: %s}\nplans: {p: {terms: {x: 1}}, q: {terms: {x: 2}, %s}}\n" +
			"script: [{at: 0h, propose: p, by: a}, {at: 0h, propose: q, by: a}, {at: 1h, consent: q, by: b%s}]\n"
		late   = "{yes: 2, no_objection_from: [c]}"
		vetoed = "{plan: p, is: vetoed}"
	)
	for _, c := range []struct{ rule, plan, step, old, cure string }{
		{late, "", "", "]}", "]}, decides: at-close"},
		{late, "", "", "]}", "]}, decides: when-won"},
		{"unanimous", "requires: " + vetoed, "", "vetoed", "failed"},
		{"unanimous", "lasts: {plan: p, is: vetoed, not: true}", "", "vetoed", "failed"},
		{"consensus", "steps: {leave: {by: a, requires: " + vetoed + "}}", "", "vetoed", "failed"},
		{"majority", "", ", if: " + vetoed, "vetoed", "failed"},
	} {
		for _, format := range []string{"", "format: 1\n", "format: 2\n"} {
			text := format + fmt.Sprintf(file, c.rule, c.plan, c.step)
			_, err := parser.Parse("-", []byte(text))
			if err == nil || !strings.Contains(err.Error(), strings.TrimPrefix(c.cure, "]}, ")) {
				t.Errorf("want an error that offers %q, got %v\n%s", c.cure, err, text)
			}
			if s, err := parser.ParseFrom(model.StoredUpTo20, "-", []byte(text)); err != nil || len(s.Warnings) != 1 {
				t.Errorf("stored text must have only a warning, got %v\n%s", err, text)
			}
			cured := strings.Replace(text, c.old, c.cure, 1)
			if s, err := parser.Parse("-", []byte(cured)); err != nil || len(s.Warnings) > 0 {
				t.Errorf("the cure leaves an error or a warning: %v\n%s", err, cured)
			}
		}
	}
}
