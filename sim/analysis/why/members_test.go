package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestChangesFollowTheMembers(t *testing.T) {
	const head = `format: 2
capitals: [kyiv, moscow, london, minsk, {ankara: {founder: false}}, {oslo: {founder: false}}]
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km}}
script:
  - {at: day 1, expel: minsk, by: everyone}
  - {at: day 2, admit: ankara, by: everyone}
  - {at: day 3, propose: truce, by: london}
`
	for steps, want := range map[string]string{
		"  - {at: day 4, consent: truce, by: [kyiv, moscow]}\n  - {at: day 5, veto: truce, by: ankara}\n": "had not agreed to admit Ankara",
		"  - {at: day 4, consent: truce, by: everyone}\n":                                                 "Ankara had",
	} {
		a := explain(t, testPlayer{t: t}, head+steps, why.Options{Limit: 50})
		if !slices.ContainsFunc(flipsOf(a), func(flip string) bool { return strings.Contains(flip, want) }) {
			t.Errorf("no change has %q: %q", want, flipsOf(a))
		}
		for _, f := range a.Flips {
			for _, c := range f.Changes {
				if slices.Contains(c.Capitals, "minsk") || slices.Contains(c.Capitals, "oslo") {
					t.Errorf("a capital that is no member makes a difference: %+v", c)
				}
			}
		}
		if text := printed(t, head+steps, a); strings.Contains(text, "oslo") {
			t.Errorf("an edit names a capital that is never admitted:\n%s", text)
		}
	}
}
