package why

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// TestRuleYAML checks that Parse reads the same rule again from the text that WriteRule returns.
func TestRuleYAML(t *testing.T) {
	rules := []string{"{yes: 2}", "{unanimous: true}", "{consensus: true}", "{consensus_minus: 1}", "{all_but: 1}", "{share: 55.5%, of: members}",
		`{share: "> 50%", of: votes}`, "{weight: 2, of: votes}", "{consent_of: [a, b]}", "{yes: 1, among: [a, b]}", "{share: 50%, of: present, quorum: 2, among: [a, c]}", "{any: [{all: [{yes: 1}, {no_objection_from: a}]}, {all_but: 2}]}"}
	parse := func(rules []string) *model.Scenario {
		var b strings.Builder
		b.WriteString("scenario: made-up\ncapitals: {a: {weights: {votes: 1}}, b: {weights: {votes: 2}}, c: {weights: {votes: 1}}}\nprocedures:\n")
		for i, r := range rules {
			fmt.Fprintf(&b, "  p%d: {stages: [{rule: %s, decides: when-won}]}\n", i, r)
		}
		s, err := scenarios.Parse("-", edit.WithEarlierFormat([]byte(b.String())))
		if err != nil {
			t.Fatalf("%v\n%s", err, b.String())
		}
		return s
	}
	first := parse(rules)
	written := make([]string, len(rules))
	for i, p := range first.Charter.Procedures {
		written[i] = scenarios.WriteRule(p.Stages[0].Rule)
	}
	if again := parse(written); !reflect.DeepEqual(first.Charter, again.Charter) {
		t.Errorf("WriteRule returned %q, want rules that mean the same as %q", written, rules)
	}
}
