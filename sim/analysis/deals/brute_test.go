package deals

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

func parse(t interface{ Fatal(...any) }, src string) *model.Scenario {
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatal(src + "\n" + err.Error())
	}
	return s
}

// bruteForce analyses a scenario in a simple, slow way: it makes every deal, and checks each one.
type bruteForce struct {
	s      *model.Scenario
	deals  [][]terms.Setting // all deals that the links between terms allow
	scored []*model.Party    // the parties with a score sheet
}

// valuesOf returns all values of a term. A quantity must have a step, a duration must have a list
// of values, and a set must have a list of capitals. If the term is optional, the last value is
// nil: the deal leaves the term out.
func valuesOf(t *terms.Term, optional bool) []*terms.Value {
	var all []*terms.Value
	add := func(v terms.Value) { all = append(all, &v) }
	switch t.Kind {
	case terms.KindFlag:
		add(terms.Flag(false))
		add(terms.Flag(true))
	case terms.KindChoice:
		for _, o := range t.Options {
			add(terms.Choice(o))
		}
	case terms.KindQuantity:
		for n := t.Min; n <= t.Max; n += t.Step {
			add(terms.Quantity(n))
		}
	case terms.KindDuration:
		for _, d := range t.Durations {
			add(terms.Span(d))
		}
	case terms.KindSet:
		for bits := range 1 << len(t.Members) {
			var set []string
			for i, id := range t.Members {
				if bits>>i&1 == 1 {
					set = append(set, id)
				}
			}
			add(terms.Set(set...))
		}
	}
	if optional {
		all = append(all, nil)
	}
	return all
}

// newBruteForce makes all deals. The function optional says which terms they can leave out.
func newBruteForce(s *model.Scenario, optional func(term string) bool) *bruteForce {
	b := &bruteForce{s: s}
	used := map[string]bool{}
	addTests := func(all [][]terms.Test) {
		for _, tests := range all {
			for _, t := range tests {
				used[t.Term] = true
			}
		}
	}
	for i := range s.Parties {
		p := &s.Parties[i]
		if len(p.Scores) > 0 || p.WalkAway != nil {
			b.scored = append(b.scored, p)
			for _, x := range p.Scores {
				used[x.Term] = true
			}
		}
		if p.Policy != nil {
			addTests(p.Policy.RedLines)
			addTests(p.Policy.Needs)
		}
	}
	for _, x := range s.Plans[0].Draft.Terms {
		used[x.Term] = true
	}
	for _, r := range s.Requirements {
		addTests([][]terms.Test{r.If, r.Then})
	}
	b.deals = [][]terms.Setting{nil}
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		if !used[t.ID] {
			continue
		}
		var next [][]terms.Setting
		for _, deal := range b.deals {
			for _, v := range valuesOf(t, optional(t.ID)) {
				longer := slices.Clone(deal)
				if v != nil {
					longer = append(longer, terms.Setting{Term: t.ID, Value: *v})
				}
				next = append(next, longer)
			}
		}
		b.deals = next
	}
	b.deals = slices.DeleteFunc(b.deals, func(deal []terms.Setting) bool {
		for _, r := range s.Requirements {
			if policy.AllHold(r.If, deal) && !policy.AllHold(r.Then, deal) {
				return true
			}
		}
		return false
	})
	return b
}

func walkAwayOf(p *model.Party) terms.Number {
	if p.WalkAway == nil {
		return 0
	}
	return *p.WalkAway
}

// answerOf returns the position that a run gives a capital on a deal: see [policy.Assess]. If the
// capital has neither a score sheet nor a policy, it is silent, and known is false.
func (b *bruteForce) answerOf(p *model.Party, deal []terms.Setting) (position terms.Position, known bool) {
	a, sheet := policy.Assess(b.s, p.Capital, deal), len(p.Scores) > 0 || p.WalkAway != nil
	switch {
	case p.Policy == nil && !sheet:
		return terms.Absent, false
	case a.Stance() == policy.Refuses:
		return terms.Object, true
	case a.Stance() == policy.HoldsBack:
		return terms.Absent, true
	case p.Policy != nil && !a.Scored && p.Policy.Otherwise != model.AnswerConsent:
		return map[model.Answer]terms.Position{model.AnswerObject: terms.Object, model.AnswerAbstain: terms.Abstain}[p.Policy.Otherwise], true
	}
	return terms.Consent, true
}

// figures returns the counts and the lists of the best deals, as texts. The keys are names such as
// "passing" (a count) and "nash" (a list of deals).
func (b *bruteForce) figures(t interface{ Fatal(...any) }) map[string]string {
	counts := map[string]int{"space": len(b.deals)}
	proc := b.s.Charter.Procedure(b.s.Plans[0].Draft.Procedure)
	var allAdmissible [][]terms.Setting
	for _, deal := range b.deals {
		refusals, lastRefuser, admissible := 0, "", true
		answers := map[string]terms.Position{}
		for i := range b.s.Parties {
			p := &b.s.Parties[i]
			position, known := b.answerOf(p, deal)
			if answers[p.Capital] = position; position == terms.Consent {
				counts["accepted_by."+p.Capital]++
			} else if known {
				refusals++
				lastRefuser = p.Capital
			}
			if len(p.Scores) > 0 || p.WalkAway != nil {
				a := policy.Assess(b.s, p.Capital, deal)
				admissible = admissible && len(a.RedLines)+len(a.Needs) == 0
			}
		}
		for i := range b.s.Parties {
			id := b.s.Parties[i].Capital
			if _, known := b.answerOf(&b.s.Parties[i], deal); known && (refusals == 0 || refusals == 1 && lastRefuser == id) {
				counts["all_but."+id]++
			}
		}
		switch refusals {
		case 0:
			counts["unanimous"]++
		case 1:
			counts["only."+lastRefuser]++
		}
		if admissible {
			counts["admissible"]++
			allAdmissible = append(allAdmissible, deal)
		}
		ballot, err := b.s.Charter.StageBallot(proc, len(proc.Stages)-1, deal)
		if err != nil {
			t.Fatal(err)
		}
		positions := make([]terms.Position, len(ballot.Voters()))
		for i, v := range ballot.Voters() {
			if positions[i] = answers[v.ID]; positions[i] == terms.Absent && v.Member && proc.Stages[1].Silence == terms.SilenceConsent {
				positions[i] = terms.Consent
			}
		}
		first := slices.Contains(slices.Collect(maps.Values(answers)), terms.Consent) // the first stage asks all for one consent
		if held := b.s.Charter.Holders(proc, 0, deal); len(held) > 0 {
			first = answers[held[0]] == terms.Consent
		}
		if first && ballot.Wins(positions) {
			counts["passing"]++
		}
	}
	f := map[string]string{}
	for name, n := range counts {
		f[name] = fmt.Sprint(n)
	}
	b.addBestDeals(allAdmissible, f)
	return f
}

// addBestDeals adds the best deals by each measure to the figures f. The parameter "admissible" has
// the deals that respect the red lines and needs of all capitals with a score sheet.
func (b *bruteForce) addBestDeals(admissible [][]terms.Setting, f map[string]string) {
	scores := make([][]*big.Int, len(admissible))
	for i, deal := range admissible {
		for _, p := range b.scored {
			scores[i] = append(scores[i], big.NewInt(int64(policy.ScoreOf(p.Scores, deal))))
		}
	}
	greatest := map[string]*big.Int{} // by measure
	best := map[string][]string{}     // by measure: the deals with the greatest value; for "pareto": the Pareto frontier
	compare := func(measure string, value *big.Int, deal []terms.Setting) {
		switch old := greatest[measure]; {
		case old == nil || value.Cmp(old) > 0:
			greatest[measure], best[measure] = value, []string{dealText(deal)}
		case value.Cmp(old) == 0:
			best[measure] = append(best[measure], dealText(deal))
		}
	}
	for i, deal := range admissible {
		sum, least, product := new(big.Int), (*big.Int)(nil), big.NewInt(1)
		negative := false
		for j, p := range b.scored {
			surplus := new(big.Int).Sub(scores[i][j], big.NewInt(int64(walkAwayOf(p))))
			sum.Add(sum, scores[i][j])
			product.Mul(product, surplus)
			negative = negative || surplus.Sign() < 0
			if least == nil || surplus.Cmp(least) < 0 {
				least = surplus
			}
		}
		compare("sum", sum, deal)
		compare("least", least, deal)
		if !negative {
			compare("nash", product, deal)
		}
		dominated := slices.ContainsFunc(scores, func(other []*big.Int) bool {
			better := false
			for j := range other {
				c := other[j].Cmp(scores[i][j])
				if c < 0 {
					return false
				}
				better = better || c > 0
			}
			return better
		})
		if !dominated {
			best["pareto"] = append(best["pareto"], dealText(deal))
		}
	}
	for measure, all := range best {
		slices.Sort(all)
		f[measure] = strings.Join(all, "; ")
	}
}

// checkOpenings checks how many openings a result has, how many conditions the first one has, and
// how far the walk-aways must fall. If capitals give up the conditions of an opening, there is a
// deal that all capitals accept.
func checkOpenings(t *rapid.T, b *bruteForce, r *Result) {
	if len(r.OpenedBy) == 0 || r.MoreOpenings {
		return
	}
	leastFall := map[string]terms.Number{} // by set of conditions: how far its walk-aways must fall in total
	size := 1000                           // number of conditions in the smallest set
	for _, deal := range b.deals {
		var violated []string
		var fall terms.Number
		for i := range b.s.Parties {
			p := &b.s.Parties[i]
			if score := policy.ScoreOf(p.Scores, deal); policy.IsScored(p) && score < walkAwayOf(p) {
				violated = append(violated, p.Capital+" walk_away")
				fall += walkAwayOf(p) - score
			}
			if p.Policy == nil {
				continue
			}
			for k, tests := range p.Policy.RedLines {
				if policy.AllHold(tests, deal) {
					violated = append(violated, fmt.Sprint(p.Capital, " red_line ", r.m.words.Tests(tests), k))
				}
			}
			for k, tests := range p.Policy.Needs {
				if !policy.AllHold(tests, deal) {
					violated = append(violated, fmt.Sprint(p.Capital, " need ", r.m.words.Tests(tests), k))
				}
			}
			if !policy.Assess(b.s, p.Capital, deal).Scored && p.Policy.Otherwise != model.AnswerConsent {
				violated = append(violated, p.Capital+" policy")
			}
		}
		size = min(size, len(violated))
		slices.Sort(violated)
		key := strings.Join(violated, "; ")
		if old, ok := leastFall[key]; !ok || fall < old {
			leastFall[key] = fall
		}
	}
	if slices.ContainsFunc(r.m.judges, func(j judge) bool { return len(j.capitals) > 1 }) {
		return // capitals without a sheet, but with the same policy, share their conditions in r, but not in leastFall
	}
	smallest := 0                   // number of sets that have the smallest size
	falls := map[terms.Number]int{} // number of these sets, by how far their walk-aways must fall
	for key, fall := range leastFall {
		if strings.Count(key, "; ")+1 == size {
			smallest++
			falls[fall]++
		}
	}
	if smallest != len(r.OpenedBy) || len(r.OpenedBy[0].Lift) != size {
		t.Fatalf("got %d openings, the first with %d conditions; want %d openings with %d conditions each", len(r.OpenedBy), len(r.OpenedBy[0].Lift), smallest, size)
	}
	for _, o := range r.OpenedBy {
		var fall terms.Number
		for _, c := range o.Lift {
			if c.To != nil {
				fall += *c.From - *c.To
			}
		}
		if falls[fall] == 0 {
			t.Fatalf("got an opening that lowers the walk-aways by %s in total: %+v; want one of these totals, each with the number of openings that are still missing: %v", fall, o, falls)
		}
		falls[fall]--
	}
}

func dealText(deal []terms.Setting) string {
	var parts []string
	for _, s := range deal {
		parts = append(parts, s.Term+"="+s.Value.String())
	}
	return strings.Join(parts, " ")
}

// figuresOf returns the counts and the best deals of a result, in the same form as
// bruteForce.figures.
func figuresOf(r *Result) map[string]string {
	f := map[string]string{}
	add := func(name string, c *Count) {
		if c.Sign() > 0 {
			f[name] = c.String()
		}
	}
	f["space"] = r.Space.String()
	add("unanimous", r.Unanimous)
	add("passing", r.Passing)
	add("admissible", r.Admissible)
	for id, c := range r.AcceptedBy {
		add("accepted_by."+id, c)
	}
	for id, c := range r.AcceptedByAllBut {
		add("all_but."+id, c)
	}
	for id, c := range r.RefusedByOnly {
		add("only."+id, c)
	}
	for measure, list := range map[string][]Deal{"sum": r.GreatestSum, "least": r.Egalitarian, "nash": r.Nash, "pareto": r.Pareto} {
		var all []string
		for _, d := range list {
			all = append(all, dealText(d.Terms))
		}
		slices.Sort(all)
		if len(all) > 0 {
			f[measure] = strings.Join(all, "; ")
		}
	}
	return f
}

// randomScenario returns the text of a small random scenario, with terms, score sheets, red lines,
// needs, links between terms and a rule.
func randomScenario(t *rapid.T) string {
	pick := func(label string, of ...string) string { return rapid.SampledFrom(of).Draw(t, label) }
	number := func(label string) string { return pick(label, "-3", "0", "1", "2", "2.5", "5", "0.25", "7", "10") }
	kinds := []struct {
		def    string
		values []string
	}{
		{"{flag: true}", []string{"true", "false"}},
		{"{choice: [un, none, nato]}", []string{"un", "none", "nato", "!= un"}},
		{"{quantity: 0..9000, step: 1500}", []string{"0", "1500", ">= 3000", "< 5000", "> 3100", "!= 0"}},
		{"{duration: [14d, 30d, 60d]}", []string{"14d", ">= 30d", "60d"}},
		{"{set: [a, b, c]}", []string{"a", "a, b"}},
	}
	var b strings.Builder
	n := rapid.IntRange(1, 4).Draw(t, "terms")
	var ids []string
	values := map[string][]string{}
	b.WriteString("scenario: x\nterms:\n")
	for i := range n {
		k := kinds[rapid.IntRange(0, len(kinds)-1).Draw(t, "kind")]
		id := fmt.Sprintf("t%d", i)
		ids = append(ids, id)
		values[id] = k.values
		def := k.def
		if rapid.IntRange(0, 5).Draw(t, "reserved") == 0 {
			def = strings.TrimSuffix(def, "}") + ", reserved_to: [c]}"
		}
		fmt.Fprintf(&b, "  %s: %s\n", id, def)
	}
	tests := func() string {
		var parts []string
		seen := map[string]bool{}
		for range rapid.IntRange(1, 2).Draw(t, "tests") {
			id := pick("term", ids...)
			if seen[id] {
				continue
			}
			seen[id] = true
			v := pick("value", values[id]...)
			if values[id][0] == "a" {
				v = "[" + v + "]"
			} else {
				v = `"` + v + `"`
			}
			if rapid.IntRange(0, 5).Draw(t, "set") == 0 {
				v = pick("is", "{set: true}", "{set: false}")
			}
			parts = append(parts, id+": "+v)
		}
		return "{" + strings.Join(parts, ", ") + "}"
	}
	list := func(label string) string {
		var all []string
		for range rapid.IntRange(0, 2).Draw(t, label) {
			all = append(all, tests())
		}
		return "[" + strings.Join(all, ", ") + "]"
	}
	b.WriteString("capitals:\n")
	for i, id := range []string{"a", "b", "c", "d"} {
		var parts []string
		if i == 0 || rapid.Bool().Draw(t, "sheet") {
			var scores []string
			for _, x := range ids {
				var points []string
				for _, v := range values[x] {
					if rapid.Bool().Draw(t, "scored") {
						points = append(points, fmt.Sprintf("%q: %s", v, number("points")))
					}
				}
				if len(points) > 0 {
					scores = append(scores, x+": {"+strings.Join(points, ", ")+"}")
				}
			}
			parts = append(parts, "scores: {"+strings.Join(scores, ", ")+"}")
			if i == 0 || rapid.Bool().Draw(t, "has walk_away") {
				parts = append(parts, "walk_away: "+number("walk_away"))
			}
		}
		if rapid.Bool().Draw(t, "policy") {
			parts = append(parts, fmt.Sprintf("policy: {red_lines: %s, needs: %s, otherwise: %s}", list("red"), list("needs"),
				pick("otherwise", "consent", "consent", "consent", "consent", "object", "abstain", "silence")))
		}
		fmt.Fprintf(&b, "  %s: {%s}\n", id, strings.Join(parts, ", "))
	}
	rule := pick("rule", "{unanimous: true}", "{yes: 2}", "{all_but: 1}", "{consensus_minus: 1}", "{any: [{consent_of: [a, b]}, {yes: 3}]}",
		"{yes: 1, no_objection_from: [a, b]}, decides: when-won", "{quorum: 3, consensus: true}")
	fmt.Fprintf(&b, "procedures: {p: {stages: [{members: [a, b, c, d], rule: {yes: 1}}, {members: %s, rule: %s, window: 5d, silence: %s}]}}\n",
		pick("members", "[a, b, c, d]", "[a, b, c, d]", "[a, b, d]"), rule, pick("silence", "absent", "absent", "consent"))
	fmt.Fprintf(&b, "plans: {p: {terms: {}}}\n")
	if k := rapid.IntRange(0, 2).Draw(t, "links"); k > 0 {
		b.WriteString("deals:\n  require:\n")
		for range k {
			fmt.Fprintf(&b, "    - {if: %s, then: %s}\n", tests(), tests())
		}
	}
	return b.String()
}

// checkAccepted checks how many deals on the Pareto frontier are accepted by all capitals.
func checkAccepted(t *rapid.T, r *Result) {
	n := 0
	for _, d := range r.Pareto {
		if len(d.Refused) == 0 {
			n++
		}
	}
	if u := r.Counts.Pareto.Unanimous; u == nil || u.String() != fmt.Sprint(n) {
		t.Fatalf("Counts.Pareto.Unanimous = %v, but the list has %d deals that all accept", u, n)
	}
}

// TestAgainstBruteForce checks that Analyze and bruteForce, which asks policy.Assess, find the same counts and the same best
// deals.
func TestAgainstBruteForce(t *testing.T) {
	analyzed, agreed := 0, 0 // analysed scenarios, and those with a deal that all capitals accept
	rapid.Check(t, func(t *rapid.T) {
		src := randomScenario(t)
		s := parse(t, src)
		every := newBruteForce(s, func(string) bool { return true }).figures(t)
		r, err := Analyze(context.Background(), s, Options{})
		if errors.Is(err, ErrNoTerms) && every["space"] == "1" {
			return
		}
		if err != nil {
			t.Fatal(src, err)
		}
		brute := newBruteForce(s, func(term string) bool {
			return slices.ContainsFunc(r.m.axes, func(a axis) bool { return a.term.ID == term && a.optional })
		})
		want := brute.figures(t)
		for name := range every { // the texts that are not counted must not change whether a deal exists
			if (name == "unanimous" || strings.HasPrefix(name, "accepted_by.")) && want[name] == "" {
				t.Fatalf("%s\n%s: got 0, but there are %s if all terms can be left out", src, name, every[name])
			}
		}
		if got := figuresOf(r); !maps.Equal(got, want) {
			t.Fatalf("%s\ngot  %q\nwant %q", src, got, want)
		}
		if _, err := json.Marshal(r); err != nil {
			t.Fatal(err)
		}
		if r.Space.Sign() > 0 && (r.Unanimous.Sign() == 0) != (len(r.OpenedBy) > 0) {
			t.Fatalf("%s\nall capitals accept %s deals, and there are %d openings; want at least 1 opening if they accept 0 deals, otherwise none", src, r.Unanimous, len(r.OpenedBy))
		}
		checkOpenings(t, brute, r)
		checkAccepted(t, r)
		analyzed++
		if r.Unanimous.Sign() > 0 {
			agreed++
		}
	})
	if !testing.Short() && (analyzed < 30 || agreed < 5 || agreed == analyzed) { // -short makes fewer attempts
		t.Errorf("analysed %d scenarios, %d of them with a deal that all accept; want at least 30 scenarios: at least 5 with such a deal, and at least 1 without", analyzed, agreed)
	}
}
