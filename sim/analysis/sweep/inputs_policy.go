package sweep

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// policyInputs returns what can vary for the i-th party: its policy, and its walk-away score.
func policyInputs(s *model.Scenario, i int) []*input {
	var all []*input
	party := &s.Parties[i]
	// add adds an input. The parameter "term" is not a term of the scenario: it only says which
	// values the input can have. The function setValue writes one of these values into the party.
	add := func(key, example string, term terms.Term, setValue func(*model.Party, terms.Value)) {
		term.ID = key
		name := party.Capital + "." + key
		in := &input{keys: []string{name, key}, replaces: []string{name}, example: example}
		for _, g := range s.Charter.Groups {
			if slices.Contains(g.Capitals, party.Capital) {
				in.keys = append(in.keys, g.Name+"."+key)
			}
		}
		in.read = func(values string) error {
			return in.readValues(s, &term, values, func(v *model.Scenario, x terms.Value) { setValue(&v.Parties[i], x) })
		}
		all = append(all, in)
	}
	const billion, thousandth = 1_000_000_000 * terms.One, terms.One / 1000
	add("replies_in", "6h..48h", terms.Term{Kind: terms.KindDuration}, func(p *model.Party, v terms.Value) {
		p.Policy.RepliesIn = model.Span{Min: v.Duration.Nominal(), Max: v.Duration.Nominal()}
	})
	add("otherwise", "consent,abstain", terms.Term{Kind: terms.KindChoice, Options: []string{string(model.AnswerConsent), string(model.AnswerObject),
		string(model.AnswerAbstain), string(model.AnswerSilence)}}, func(p *model.Party, v terms.Value) { p.Policy.Otherwise = model.Answer(v.Choice) })
	if len(party.Scores) > 0 {
		add("walk_away", "40..80", terms.Term{Kind: terms.KindQuantity, Min: -billion, Max: billion},
			func(p *model.Party, v terms.Value) { p.WalkAway = &v.Quantity })
	}
	if party.Policy.Concession != nil {
		fraction := func(v terms.Value) float64 { return float64(v.Quantity) / float64(terms.One) }
		add("concession", "0.2..5", terms.Term{Kind: terms.KindQuantity, Min: thousandth, Max: 1000 * terms.One, Step: thousandth},
			func(p *model.Party, v terms.Value) { p.Policy.Concession.Exponent = fraction(v) })
		add("concession.initial", "0..0.5", terms.Term{Kind: terms.KindQuantity, Max: terms.One, Step: thousandth},
			func(p *model.Party, v terms.Value) { p.Policy.Concession.Initial = fraction(v) })
		add("concession.over", "5d..20d", terms.Term{Kind: terms.KindDuration}, func(p *model.Party, v terms.Value) { p.Policy.Concession.Over = v.Duration.Nominal() })
	}
	// A limit is a red line or a need. It can be switched off alone, as in red_lines.1=on,off, or
	// together with all limits of its kind, as in red_lines=on,off.
	addLimits := func(key string, limitsOf func(*model.Policy) [][]terms.Test) {
		count := len(limitsOf(party.Policy))
		for n := 0; n <= count && count > 0; n++ { // 0 stands for all of them
			own := key
			if n > 0 {
				own = fmt.Sprintf("%s.%d", key, n)
			}
			add(own, "on,off", terms.Term{Kind: terms.KindChoice, Options: []string{"on", "off"}}, func(p *model.Party, v terms.Value) {
				limits := limitsOf(p.Policy)
				for i := range limits {
					if v.Choice == "off" && (n == 0 || n == i+1) {
						limits[i] = nil // the method Variant then removes this limit
					}
				}
			})
			if n == 0 { // the input for all limits also sets each single one
				whole := all[len(all)-1]
				for k := range count {
					whole.replaces = append(whole.replaces, fmt.Sprintf("%s.%s.%d", party.Capital, key, k+1))
				}
			}
		}
	}
	addLimits("red_lines", func(p *model.Policy) [][]terms.Test { return p.RedLines })
	addLimits("needs", func(p *model.Policy) [][]terms.Test { return p.Needs })
	if s.Charter.Term("bargains") == nil {
		add("bargains", "true,false", terms.Term{Kind: terms.KindFlag}, func(p *model.Party, v terms.Value) { p.Policy.Bargains = v.Flag })
	}
	return all
}

// missingPolicy returns an error if an unknown key would be an input if the file had more policies. Otherwise it returns nil.
func (w *Sweep) missingPolicy(key string) error {
	if w.wouldBeInput(key, model.Party{Policy: &model.Policy{}}) {
		return fmt.Errorf("%s applies only to a capital that votes by a policy, not to scripted votes; "+
			"give the capital a policy under \"capitals\", such as {policy: consent}, and remove its votes from the script", key)
	}
	oneLimit := make([][]terms.Test, 1)
	complete := model.Party{Scores: make([]model.Score, 1),
		Policy: &model.Policy{RedLines: oneLimit, Needs: oneLimit, Concession: &model.Concession{}}}
	if w.wouldBeInput(key, complete) {
		return fmt.Errorf("%s applies only to a capital that has both a policy and this setting (for walk_away: scores); "+
			"add what is missing under \"capitals\"", key)
	}
	return nil
}

// wouldBeInput reports whether a key would name an input if every capital were like the given party.
func (w *Sweep) wouldBeInput(key string, party model.Party) bool {
	var all []*input
	s := *w.Base
	for _, c := range s.Charter.Capitals {
		party.Capital = c.ID
		s.Parties = []model.Party{party}
		all = append(all, policyInputs(&s, 0)...)
	}
	key = w.keyCalled(all, key)
	return slices.ContainsFunc(all, func(in *input) bool { return slices.Contains(in.keys, key) })
}
