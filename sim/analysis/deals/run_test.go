package deals

import (
	"strings"
	"testing"
)

// TestTermLeftOut checks files in which the only deal that all accept leaves a term out.
func TestTermLeftOut(t *testing.T) {
	const src = `scenario: x
capitals:
  north: {policy: {red_lines: [{border: river}]}, scores: {prisoners: {true: 5}}, walk_away: 1}
  south: {policy: {red_lines: [{border: hills}]}, scores: {prisoners: {true: 5}}, walk_away: 1}
terms: {border: {choice: [river, hills]}, prisoners: {flag: true}}
procedures: {p: {stages: [{rule: unanimous, window: 5d}]}}
plans: {truce: {terms: {prisoners: true}}}
`
	for name, src := range map[string]string{
		"red lines":        src,
		"the plan sets it": strings.Replace(src, "{prisoners: true}", "{prisoners: true, border: river}", 1),
		"points":           strings.NewReplacer("policy: {red_lines: [{border: river}]}, scores: {", "scores: {border: {river: -9}, ", "policy: {red_lines: [{border: hills}]}, scores: {", "scores: {border: {hills: -9}, ").Replace(src),
	} {
		if r := analyze(t, src, Options{}); r.Space.String() != "6" || len(r.Accepted) != 1 || dealText(r.Accepted[0].Terms) != "prisoners=true" {
			t.Errorf("%s: of %s deals, all accept %+v; want 6, and only the one without a border", name, r.Space, r.Accepted)
		}
	}
}

// TestUnmetNeedIsSilence checks how many of two deals pass if one of them does not meet a need.
func TestUnmetNeedIsSilence(t *testing.T) {
	for stage, want := range map[string]string{
		"rule: {yes: 2, no_objection_from: power}, decides: when-won, window: 5d": "2",
		"rule: unanimous, window: 5d":                   "1",
		"rule: unanimous, window: 5d, silence: consent": "2",
		"rule: {yes: 2, quorum: 3}, window: 5d":         "1",
	} {
		r := analyze(t, `scenario: x
capitals: {power: {policy: {needs: [{monitors: true}]}, scores: {monitors: {true: 1}}}, north: {policy: consent}, south: {policy: consent}}
terms: {monitors: {flag: true}}
procedures: {p: {stages: [{`+stage+`}]}}
plans: {truce: {terms: {monitors: false}}}
`, Options{})
		if r.Passing.String() != want {
			t.Errorf("%s: %s deals pass, want %s", stage, r.Passing, want)
		}
	}
}

func TestMonths(t *testing.T) {
	z, err := FindZone(parse(t, `scenario: x
capitals: {a: {policy: {needs: [{length: ">= 45d"}]}}, b: {policy: {red_lines: [{length: "> 6 months"}]}}}
terms: {length: {duration: any}}
`), Options{})
	if want := "45 days to 6 months"; err != nil || !z.Possible || z.Terms[0].Values != want {
		t.Errorf("got the zone %+v and the error %v, want %s", z, err, want)
	}
}
