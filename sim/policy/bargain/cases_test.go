package bargain_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// ferry has three parties with points. Only {trips: some, fare: mid} suits all of them.
const ferry = `
scenario: ferry
horizon: 40d
capitals:
  island:
    scores: {trips: {few: 0, some: 35, many: 45}, fare: {low: 40, mid: 20, high: 0}}
    walk_away: 50
    policy: {bargains: true, replies_in: 6h..24h}
  port:
    scores: {trips: {few: 40, some: 25, many: 0}, fare: {low: 0, mid: 30, high: 60}}
    walk_away: 50
    policy: {bargains: true, replies_in: 6h..24h}
  town:
    scores: {trips: {few: 0, some: 50, many: 50}, fare: {low: 50, mid: 30, high: 0}}
    walk_away: 30
    policy: {replies_in: 6h..24h, bargains: true}
  judge:
  clerk:
groups: {parties: [island, port, town]}
terms:
  trips: {choice: [few, some, many]}
  fare: {choice: [low, mid, high]}
procedures:
  talks: {on_amendment: stay, stages: [{members: parties, rule: unanimous, window: 20d}]}
plans: {treaty: {terms: {trips: many, fare: low}}}
script:
  - {at: 0h, propose: treaty, by: island}
`

const townPolicy = "{replies_in: 6h..24h, bargains: true}"

// TestSettings changes the procedure, the other capitals and the machines. The parties must find the
// one deal in each case.
func TestSettings(t *testing.T) {
	twoStages := []string{"members: parties, rule: unanimous, window: 20d}", "name: a, members: [island, town], rule: unanimous, window: 10d}, {name: b, members: [island, port], rule: unanimous, window: 20d}"}
	for name, c := range map[string]struct {
		replace []string
		script  string
	}{
		"plain":                  {},
		"restart":                {replace: []string{"on_amendment: stay, ", ""}},
		"no window":              {replace: []string{", window: 20d", ""}},
		"at close":               {replace: []string{"window: 20d", "window: 20d, decides: at-close"}},
		"silence consents":       {replace: []string{"window: 20d", "window: 20d, silence: consent"}},
		"two stages":             {replace: twoStages},
		"two stages and restart": {replace: append(twoStages, "on_amendment: stay, ", "")},
		"instant replies":        {replace: []string{"6h..24h", "0h"}},
		"gives in late":          {replace: []string{"{bargains: true,", "{bargains: true, concession: {boulware: 0.2},"}},
		"negative points":        {replace: []string{"few: 40, some: 25, many: 0}, fare: {low: 0, mid: 30, high: 60}}\n    walk_away: 50", "few: -60, some: -75, many: -100}, fare: {low: 0, mid: 30, high: 60}}\n    walk_away: -50"}},
		"empty first text":       {replace: []string{"{terms: {trips: many, fare: low}}", "{title: Treaty}"}},
		"one only answers":       {replace: []string{townPolicy, "{replies_in: 6h..24h, red_lines: [{fare: high}]}"}},
		"one is silent":          {replace: []string{"    policy: " + townPolicy + "\n", "", "rule: unanimous", "rule: {all_but: 1}"}},
		"a scripted veto":        {script: "  - {at: 1h, veto: treaty, citing: fare, by: town}"},
		"one leaves and returns": {script: "  - {at: 2d, leave: port}\n  - {at: 5d, return: port}"},
		"a drafter crashes":      {script: "  - {at: 1d, crash: port}\n  - {at: 8d, restart: port}"},
		"one stays down":         {replace: []string{"rule: unanimous", "rule: {all_but: 1}"}, script: "  - {at: 1h, crash: town}"},
		"a drafter is cut off":   {script: "  - {at: 25h, isolate: port}\n  - {at: 9d, heal: everything}"},
		"no quorum for a while":  {script: "  - {at: 25h, partition: [[island, judge], [port, clerk], [town]]}\n  - {at: 6d, heal: everything}"},
	} {
		t.Run(name, func(t *testing.T) {
			s, on := parse(t, strings.NewReplacer(c.replace...).Replace(ferry)+c.script), sim.Direct
			seeds := int64(8)
			if s.Script[len(s.Script)-1].Fault != nil {
				on, seeds = sim.Virtual, 2
			}
			for seed := range seeds {
				p := play(t, s, on, seed).Plans[0]
				if got := fmt.Sprint(bargain.ValueIn(p.Terms, "trips"), bargain.ValueIn(p.Terms, "fare")); p.Outcome != terms.Adopted || got != "some mid" {
					t.Errorf("seed %d: version %d, %s, is %s; want some mid adopted", seed, p.Version, got, p.Outcome)
				}
			}
		})
	}
}

func TestSameRecordOnAllBackEnds(t *testing.T) {
	s := parse(t, ferry)
	want := play(t, s, sim.Direct, 3).RecordHash
	for _, on := range []sim.Backend{sim.Direct, sim.Virtual} {
		if play(t, s, on, 3).RecordHash != want {
			t.Errorf("the record on %s differs", on)
		}
	}
	if play(t, s, sim.Direct, 4).RecordHash == want {
		t.Error("another seed gives the same record")
	}
}

// TestNoNewTextForACrash checks that a machine that is down is not taken for a no.
func TestNoNewTextForACrash(t *testing.T) {
	s := parse(t, strings.NewReplacer("trips: many, fare: low}", "trips: some, fare: mid}", "scores:", "#", "walk_away", "#").Replace(ferry)+"  - {at: 1h, crash: town}")
	if p := play(t, s, sim.Virtual, 1).Plans[0]; p.Version != 1 || p.Outcome != terms.Lapsed {
		t.Errorf("version %d is %s, want version 1 lapsed", p.Version, p.Outcome)
	}
}

// limits returns a scenario in which two parties have only limits on the term x.
func limits(term, first, a, b, amenders string) string {
	return fmt.Sprintf(`
scenario: limits
horizon: 30d
capitals:
  a: {policy: {bargains: true, replies_in: 6h..24h, %s}}
  b: {policy: {bargains: true, replies_in: 6h..24h, %s}}
  m: {policy: {bargains: true}}
groups: {parties: [a, b]}
terms: {x: %s, y: {flag: true}}
procedures: {talks: {on_amendment: stay, amenders: %s, stages: [{members: parties, rule: unanimous, window: 30d}]}}
plans: {deal: {terms: {y: true, %s}}}
script: [{at: 0h, propose: deal, by: m}]
`, a, b, term, amenders, first)
}

func TestKindsOfTerms(t *testing.T) {
	for name, c := range map[string][4]string{
		"a narrow range without steps": {"{quantity: 0..30000}", "x: 100", `needs: [{x: ">= 12340"}]`, `red_lines: [{x: "> 12600"}]`},
		"a million steps":              {"{quantity: 0..1000000, step: 1}", "x: 5", `needs: [{x: "> 700000"}]`, `needs: [{x: "< 720000"}]`},
		"a fraction":                   {"{quantity: 0..1}", "x: 1", `needs: [{x: "> 0.3"}]`, `needs: [{x: "<= 0.45"}]`},
		"any duration":                 {"{duration: any}", "x: 10d", `needs: [{x: ">= 45d"}]`, `red_lines: [{x: "> 60d"}]`},
		"a set":                        {"{set: [a, b, m]}", "x: [a]", `needs: [{x: [m]}]`, `red_lines: [{x: [a]}]`},
		"a term that the text lacks":   {"{choice: [p, q, r]}", "", `needs: [{x: [q, r]}]`, `red_lines: [{x: q}]`},
	} {
		for _, amenders := range procedures {
			if p := play(t, parse(t, limits(c[0], c[1], c[2], c[3], amenders)), sim.Direct, 1).Plans[0]; p.Outcome != terms.Adopted || !bargain.ValueIn(p.Terms, "y").Flag {
				t.Errorf("%s, drafted by %s: version %d, %v, is %s; want it adopted with y unchanged", name, amenders, p.Version, p.Terms, p.Outcome)
			}
		}
	}
}

// TestNoClaimFromASample checks that nobody says that no deal exists, if only some values were tried.
func TestNoClaimFromASample(t *testing.T) {
	text := limits("{quantity: 0..10}", "x: 0", `needs: [{x: "> 3.01"}]`, `needs: [{x: "< 3.02"}]`, "m")
	said := bargain.Read(play(t, parse(t, text), sim.Direct, 1).Record)[0].Impasses
	if len(said) != 1 || len(said[0].Terms) != 0 {
		t.Errorf("the mediator said %+v, want only that it has no further text", said)
	}
}

// articles returns a scenario with 28 articles of four values, in which a party refuses the first
// value of each. More red lines can be added for a and b.
func articles(a, b string) string {
	var defined, first, ofA, ofB []string
	for i := 1; i <= 28; i++ {
		defined, first = append(defined, fmt.Sprintf("t%d: {choice: [p, q, r, s], title: Article %[1]d}", i)), append(first, fmt.Sprintf("t%d: p", i))
		if line := fmt.Sprintf("{t%d: p}", i); i%2 == 0 {
			ofA = append(ofA, line)
		} else {
			ofB = append(ofB, line)
		}
	}
	text := limits("{flag: true}, "+strings.Join(defined, ", "), strings.Join(first, ", "),
		"red_lines: ["+strings.Join(ofA, ", ")+a+"]", "red_lines: ["+strings.Join(ofB, ", ")+b+"]", "m")
	return text
}

func TestManyArticles(t *testing.T) {
	for name, c := range map[string]struct {
		a, b string
		want []string // the articles on which no deal exists
	}{
		"a deal":          {},
		"two articles":    {", {t7: [q, r]}, {t21: q}", ", {t7: s}, {t21: [r, s]}", []string{"t7", "t21"}},
		"across articles": {", {t27: [q, r]}, {t28: [q, r]}", ", {t27: s, t28: s}", []string{"t27", "t28"}},
	} {
		r := play(t, parse(t, articles(c.a, c.b)), sim.Direct, 1)
		var got []string
		for _, x := range bargain.Read(r.Record)[0].Impasses {
			got = append(got, x.Terms...)
		}
		// A mediator stops at the first article that is hopeless, so it may not know of the other yet.
		wrong := slices.ContainsFunc(got, func(id string) bool { return !slices.Contains(c.want, id) }) || name == "across articles" && len(got) != 2
		if p := r.Plans[0]; wrong || (got == nil) != (c.want == nil) || (p.Outcome == terms.Adopted) != (c.want == nil) || p.Version > 6 {
			t.Errorf("%s: version %d is %s, and no deal exists on %v; want %v within 6 versions", name, p.Version, p.Outcome, got, c.want)
		}
	}
}

func TestManyArticlesWithPoints(t *testing.T) {
	s := parse(t, domain{parties: 3, terms: 28, values: 3, points: true, walkAway: 50, amenders: "parties"}.text(1))
	if len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].Text, "too many possible deals") {
		t.Errorf("got the warnings %+v, want one about the number of deals", s.Warnings)
	}
	if p := play(t, s, sim.Direct, 1).Plans[0]; p.Outcome != terms.Adopted {
		t.Errorf("version %d is %s, want adopted", p.Version, p.Outcome)
	}
}

func TestMistakesInTheFile(t *testing.T) {
	for want, replace := range map[string][]string{
		"the bargaining capitals cannot amend": {"talks: {", "talks: {amenders: judge, "},
		"it must be proposed again":            {"talks: {", "talks: {amenders: port, proposers: island, ", "window: 20d", "window: 20d, decides: at-close"},
		`plan "treaty" is never proposed`:      {"talks: {", "talks: {proposers: judge, ", "propose: treaty", "say: Hello"},
	} {
		if s := parse(t, strings.NewReplacer(replace...).Replace(ferry)); len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].Text, want) {
			t.Errorf("got the warnings %+v, want one with %q", s.Warnings, want)
		}
	}
}

// TestStoredWords pins what bargainers write into the record.
func TestStoredWords(t *testing.T) {
	var got []string
	for _, text := range []string{ferry, limits("{flag: true}", "x: true", "red_lines: [{x: true}, {y: true}]", "needs: [{x: true}]", "m")} {
		for _, e := range play(t, parse(t, text), sim.Direct, 1).Record {
			got = append(got, e.Move.Text)
		}
	}
	slices.Sort(got)
	if got, want := strings.Join(slices.Compact(got), "|"), "|No deal exists. No text can pass, whatever it says on: x.|not yet|red line|red lines|too little"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
