package deals

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/chart"
)

func zoneOf(t interface{ Fatalf(string, ...any) }, text string) (*model.Scenario, *Zone) {
	s, err := scenarios.Parse("-", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	z, err := FindZone(s, Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s, z
}

const border = `scenario: border
capitals:
  north: {policy: {needs: [NORTH]}}
  south: {policy: {needs: [{territory: "<= 37"}, {returns: ">= 40"}], red_lines: [{watch: nato}]}}
  visitor: {role: observer, policy: {red_lines: [{watch: un}]}}
terms:
  territory: {quantity: 0..100, unit: "%"}
  troops: {quantity: 0..100, step: 1}
  returns: {quantity: 0..100, step: 5, unit: "%"}
  watch: {choice: [none, un, nato]}
  length: {duration: any}
`

// TestZone checks which values are possible, for different needs of the capital north. If no deal
// is possible, it checks which needs and red lines conflict.
func TestZone(t *testing.T) {
	for north, want := range map[string]string{
		`{territory: ">= 28.5"}, {returns: "<= 60"}`:            "28.5 to 37 %, 0 to 100, 40 to 60 %, none or un, any duration",
		`{territory: "> 28.5"}, {returns: "< 60"}`:              "more than 28.5 to 37 %, 0 to 100, 40 to 55 %, none or un, any duration",
		`{territory: 37}, {returns: 40}, {length: ">= 30d"}`:    "37 %, 0 to 100, 40 %, none or un, 30 days or more",
		`{length: "> 30d"}, {length: "<= 60d"}, {troops: 7}`:    "0 to 37 %, 7, 40 to 100 %, none or un, more than 30 days to 60 days",
		`{territory: "< 37"}, {length: "< 2d"}, {watch: none}`:  "0 to less than 37 %, 0 to 100, 40 to 100 %, none, 0 hours to less than 2 days",
		`{watch: un, troops: "<= 10"}`:                          "0 to 37 %, 0 to 10, 40 to 100 %, un, any duration",
		`{territory: "> 37"}, {returns: "< 40"}, {watch: nato}`: "territory is more than 37 % / territory is at most 37 %; returns is less than 40 % / returns is at least 40 %; watch is nato / watch is nato",
	} {
		_, z := zoneOf(t, strings.Replace(border, "NORTH", north, 1))
		var got []string
		for _, r := range z.Terms {
			got = append(got, r.Values)
		}
		if len(z.Linked) > 0 {
			t.Errorf("north needs %s: got the limits on several terms %v, want none", north, z.Linked)
		}
		text := strings.Join(got, ", ")
		if !z.Possible {
			for _, c := range z.Conflicts {
				slices.SortFunc(c.Limits, func(a, b Limit) int { return strings.Compare(a.Capitals[0], b.Capitals[0]) })
				got = append(got, c.Limits[0].Text+" / "+c.Limits[1].Text)
			}
			text = strings.Join(got, "; ")
		}
		if sortParts(text) != sortParts(want) {
			t.Errorf("north needs %s: got the values or conflicts %s; want %s", north, text, want)
		}
	}
}

func sortParts(s string) string {
	parts := strings.Split(s, "; ")
	slices.Sort(parts)
	return strings.Join(parts, "; ")
}

// TestZoneOfReservedTerm checks that the needs of a capital outside all stages count only if a plan
// sets a term that is reserved to this capital.
func TestZoneOfReservedTerm(t *testing.T) {
	for plan, possible := range map[string]bool{"watch: un": false, "troops: true": true} {
		_, z := zoneOf(t, `scenario: reserved
capitals:
  north: {policy: {needs: [{watch: un}]}}
  south: {policy: consent}
  isle: {policy: {needs: [{watch: nato}]}}
terms: {watch: {choice: [un, nato], reserved_to: isle}, troops: {flag: true}}
procedures: {p: {stages: [{members: [north, south], rule: unanimous}]}}
plans: {truce: {terms: {`+plan+`}}}
`)
		if z.Possible != possible {
			t.Errorf("the plan sets %s: Possible = %t, want %t", plan, z.Possible, possible)
		}
	}
}

// TestZoneOfRandomLimits compares the result of FindZone with that of trying every deal. The red
// lines and needs are random.
func TestZoneOfRandomLimits(t *testing.T) {
	zones := map[bool]int{} // number of scenarios, by whether a deal is possible
	linked := 0
	rapid.Check(t, func(t *rapid.T) {
		ids, options := []string{"x", "y", "z"}, []string{"a", "b", "c"}
		limit := func() string {
			var tests []string
			for _, id := range ids {
				if len(tests) == 0 || rapid.IntRange(0, 2).Draw(t, "more") == 0 {
					tests = append(tests, id+": ["+strings.Join(rapid.SliceOfNDistinct(rapid.SampledFrom(options), 1, 2, rapid.ID).Draw(t, "options"), ", ")+"]")
				}
				if rapid.Bool().Draw(t, "skip") {
					ids = append(ids[1:], ids[0])
				}
			}
			slices.Sort(tests)
			return "{" + strings.Join(slices.CompactFunc(tests, func(a, b string) bool { return a[0] == b[0] }), ", ") + "}"
		}
		var text strings.Builder
		text.WriteString("scenario: made-up\ncapitals:\n")
		for i := range rapid.IntRange(1, 3).Draw(t, "capitals") {
			fmt.Fprintf(&text, "  c%d: {policy: {needs: [%s], red_lines: [%s, %s]}}\n", i, limit(), limit(), limit())
		}
		text.WriteString("terms: {x: {choice: [a, b, c]}, y: {choice: [a, b, c]}, z: {choice: [a, b, c]}}\n")
		s, z := zoneOf(t, text.String())
		possible, values := 0, map[string][]string{}
		var used [3][4]int // by term and value: 1 if a possible deal has this value; the value 3 means that the term is left out
		for n := range 64 {
			var deal []terms.Setting
			for i, id := range []string{"x", "y", "z"} {
				if v := n >> (2 * i) & 3; v < 3 {
					deal = append(deal, terms.Setting{Term: id, Value: terms.Choice(options[v])})
				}
			}
			respected := true
			for _, p := range s.Parties {
				for _, redLine := range p.Policy.RedLines {
					respected = respected && !policy.AllHold(redLine, deal)
				}
				for _, need := range p.Policy.Needs {
					respected = respected && policy.AllHold(need, deal)
				}
			}
			if respected {
				possible++
				for i := range used {
					used[i][n>>(2*i)&3] = 1
				}
				for _, x := range deal {
					values[x.Term] = append(values[x.Term], x.Value.Choice)
				}
			}
		}
		if zones[possible > 0]++; z.Possible != (possible > 0) {
			t.Fatalf("Possible = %t, but %d deals respect all limits\n%s", z.Possible, possible, text.String())
		}
		combinations := 1
		for _, u := range used {
			combinations *= u[0] + u[1] + u[2] + u[3]
		}
		if free := possible == combinations; possible > 0 && free != (len(z.Linked) == 0) {
			t.Fatalf("%d of the %d combinations of possible values are deals that respect all limits, and Linked is %v; want Linked empty if all these combinations are such deals, and otherwise at least one item\n%s", possible, combinations, z.Linked, text.String())
		}
		for _, r := range z.Terms {
			slices.Sort(values[r.Term])
			want := strings.Join(slices.Compact(values[r.Term]), ", ")
			if want == "" {
				want = "left out"
			}
			if got := strings.ReplaceAll(r.Values, " or ", ", "); got != want {
				t.Fatalf("the values of %s are %s, want %s\n%s", r.Term, got, want, text.String())
			}
		}
		linked += len(z.Linked)
	})
	if !testing.Short() && (zones[true] < 10 || zones[false] < 10 || linked == 0) { // -short makes fewer attempts
		t.Errorf("the random scenarios are too similar: a deal is possible in %d and impossible in %d of them, and FindZone returned %d limits on several terms; want at least 10, 10 and 1", zones[true], zones[false], linked)
	}
}

// TestAnswerWithSheets checks what the report says about deals that all accept, if capitals have
// score sheets as well as red lines.
func TestAnswerWithSheets(t *testing.T) {
	const (
		fewer   = "The score sheets allow fewer deals"
		zone    = "(the zone of possible agreement)"
		unknown = "does not say which deals are acceptable to C"
		list    = "Deals that all accept\n- price 2, watch no (A 2, B 3)\n- price 3, watch no (A 3, B 2)\n\n"
	)
	for _, c := range []struct {
		walkAway, rule string
		has, lacks     []string
	}{
		{"2", "{consent_of: [a, b]}", []string{"2 of 10 deals", fewer, list}, []string{zone, unknown}},
		{"2", "{yes: 2}", []string{fewer, list, unknown}, []string{zone}},
		{"4", "{consent_of: [a, b]}", []string{"No. Accepted by A and B: 0 of 10 deals", fewer}, []string{zone, unknown, "Deals that all accept"}},
		{"0", "{consent_of: [a, b]}", []string{"5 of 10 deals", "Deals that all accept"}, []string{zone, unknown, fewer}},
	} {
		s, z := zoneOf(t, strings.NewReplacer("WALK", c.walkAway, "RULE", c.rule).Replace(`scenario: sheets
capitals:
  a: {scores: {price: {1: 1, 2: 2, 3: 3, 4: 4, 5: 5}}, walk_away: WALK, policy: {red_lines: [{watch: true}]}}
  b: {scores: {price: {1: 4, 2: 3, 3: 2, 4: 1, 5: 0}}, walk_away: WALK}
  c: {role: mediator}
terms: {price: {quantity: 1..5, step: 1}, watch: {flag: true}}
procedures: {p: {stages: [{members: [a, b, c], rule: RULE}]}}
`))
		r, err := Analyze(t.Context(), s, Options{})
		if err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		if err := chart.Text(&text, chart.Options{}, "", append(Answer(z, r), r.sections(true)...)...); err != nil {
			t.Fatal(err)
		}
		got := strings.ReplaceAll(text.String(), "\u00a0", " ")
		for _, want := range c.has {
			if !strings.Contains(got, want) {
				t.Errorf("walk-away %s, rule %s: the report lacks %q:\n%s", c.walkAway, c.rule, want, got)
			}
		}
		for _, not := range c.lacks {
			if strings.Contains(got, not) {
				t.Errorf("walk-away %s, rule %s: the report has %q, but must not have this text:\n%s", c.walkAway, c.rule, not, got)
			}
		}
	}
}
