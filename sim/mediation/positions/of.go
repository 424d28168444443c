package positions

import (
	"cmp"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Of returns the sheet of a scenario: its terms, its plans as the file has them, and its parties.
// If only is not nil, the sheet has a column only for these capitals, and of a flag only the
// values that a plan has.
func Of(s *model.Scenario, only []string) *Sheet {
	sh := sheetOf(s, only != nil)
	sh.Parties = slices.DeleteFunc(sh.Parties, func(p *Party) bool { return only == nil && p.noVote || only != nil && !slices.Contains(only, p.ID) })
	if only == nil { // a party's version can have one of several values
		sh.Articles = slices.DeleteFunc(sh.Articles, (*Article).isFixed)
	}
	sh.Drafts = slices.DeleteFunc(sh.Drafts, func(d *Draft) bool { return !slices.ContainsFunc(sh.Articles, d.has) })
	return sh
}

// isFixed reports whether the article has only one value, other than words that a party can refuse.
func (a *Article) isFixed() bool {
	return len(a.Rows) == 1 && !a.isRange() && a.Kind != terms.KindChoice
}

func (d *Draft) has(a *Article) bool {
	_, set := d.Choices[a]
	return set
}

// Whole returns the sheet of a scenario with a column for each plan and each capital, also those
// without a vote. It is what a sheet returns into.
func Whole(s *model.Scenario) *Sheet { return sheetOf(s, false) }

func sheetOf(s *model.Scenario, isVersion bool) *Sheet {
	sh, w, tests := &Sheet{needsTwo: !s.Charter.Rules().HasOwnWords()}, wording.WordsIn(s), feasible.TestsByTerm(s)
	sh.addParties(s, w)
	for _, plan := range s.Plans {
		d := &Draft{ID: plan.ID, Title: text.OneLine(w.Title(plan.ID)), Working: plan.Working, Choices: map[*Article]Choice{}}
		if i := Proposal(s, d.ID); i >= 0 && (!d.Working || !s.Script[i].Move.NoConsent) {
			d.By = first(sh.Parties, func(p *Party) bool { return !p.noVote && slices.Equal(s.Script[i].By, []string{p.ID}) })
			if by := s.Script[i].By; len(by) > 1 {
				d.jointly = text.OneLine(text.Join(terse.Each(by, w.Name), "and"))
			}
		}
		sh.Drafts = append(sh.Drafts, d)
	}
	own := map[string]map[*Party]*model.Party{}
	for _, p := range sh.Parties {
		for term, part := range byTerm(feasible.PartyOf(s, p.ID)) {
			if own[term] == nil {
				own[term] = map[*Party]*model.Party{}
			}
			own[term][p], tests[term] = part, append(tests[term], slices.Concat(part.Policy.Accepts...)...)
		}
	}
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		sh.add(s, w, t, tests[t.ID], own[t.ID], isVersion)
	}
	for _, p := range sh.Parties {
		p.takeWords(sh.Articles, feasible.PartyOf(s, p.ID))
	}
	seen := map[string]bool{}
	sh.repeated = map[string]bool{}
	distinct := func(title *string, id string) { // a sheet knows its columns and articles only by their titles
		if seen[key(*title)] {
			sh.repeated[*title] = true
			*title += " (" + id + ")"
		}
		seen[key(*title)] = true
	}
	for _, p := range sh.Parties {
		distinct(&p.Name, p.ID)
	}
	for _, d := range sh.Drafts {
		distinct(&d.Title, d.ID)
	}
	clear(seen)
	for _, a := range sh.Articles {
		distinct(&a.Title, a.ID)
	}
	sh.hasTrades = !isVersion // a trade could name a value that nobody has tabled
	for _, p := range sh.Parties {
		sh.addTrades(p, cmp.Or(feasible.PartyOf(s, p.ID).Policy, &model.Policy{}))
	}
	return sh
}

// RepeatedTitles returns the names and titles that need an id beside them to return into their scenario.
func (sh *Sheet) RepeatedTitles() []string { return slices.Sorted(maps.Keys(sh.repeated)) }

// addParties adds the capitals that have a vote, and after them the others. Without a procedure, all but observers
// have one, as they would on a plan that is added to the scenario.
func (sh *Sheet) addParties(s *model.Scenario, w wording.Words) {
	var voters, others []string
	for _, c := range s.Charter.Capitals {
		if len(s.Charter.Procedures) == 0 && c.Role != terms.Observer {
			voters = append(voters, c.ID)
		}
	}
	for _, procedure := range s.Charter.Procedures {
		for _, stage := range procedure.Stages {
			voters = append(voters, stage.Members...)
		}
	}
	for _, t := range s.Charter.Terms {
		voters = append(voters, t.ReservedTo...)
	}
	voters = slices.Compact(feasible.Alphabetical(&s.Charter, voters))
	for _, c := range s.Charter.Capitals {
		if !slices.Contains(voters, c.ID) {
			others = append(others, c.ID)
		}
	}
	for i, id := range slices.Concat(voters, others) {
		sh.Parties = append(sh.Parties, &Party{ID: id, Name: text.OneLine(w.Name(id)), Cells: map[*Article][]Cell{}, WalkAway: feasible.PartyOf(s, id).WalkAway, noVote: i >= len(voters)})
	}
}

// Proposal returns the step of the script that first proposes a plan, or -1.
func Proposal(s *model.Scenario, plan string) int {
	return slices.IndexFunc(s.Script, func(step model.Step) bool {
		return step.Move != nil && step.Move.Verb == terms.VerbPropose && step.Move.Plan == plan
	})
}

// add adds the rows of a term.
func (sh *Sheet) add(s *model.Scenario, w wording.Words, t *terms.Term, tests []terms.Test, own map[*Party]*model.Party, isVersion bool) {
	a, named := &Article{Term: *t}, feasible.Named(tests)
	a.Title = text.OneLine(t.Name())
	var inPlans []terms.Value
	for i := range s.Plans {
		if v := feasible.ValueIn(s.Plans[i].Draft.Terms, t.ID); v != nil {
			named, inPlans = append(named, *v), append(inPlans, *v)
		}
	}
	var choices []feasible.Choice
	listsNamed := isVersion && feasible.OnlyListed(t, tests)
	if feasible.IsRange(t) && !listsNamed {
		if a.stepless = a.Step == 0; a.stepless {
			a.Step = grainOf(append(named, terms.Quantity(t.Min), terms.Quantity(t.Max)))
		}
		for _, test := range tests {
			for _, v := range test.Values {
				a.edges = append(a.edges, edge{test.Op, v.Quantity})
			}
		}
		choices = feasible.Stretches(&a.Term, tests)
		for i, c := range choices {
			a.Rows = append(a.Rows, Row{Label: a.stretchLabel(c, i == 0), From: c.Low.Quantity, To: c.High.Quantity})
		}
	} else {
		for _, v := range feasible.Values(t, named) {
			if listsNamed && !slices.ContainsFunc(named, v.Equal) {
				continue
			}
			if isVersion && t.Kind == terms.KindFlag && len(s.Plans) > 0 && !slices.ContainsFunc(inPlans, v.Equal) {
				continue
			}
			choices = append(choices, feasible.Choice{Low: v, High: v})
			a.Rows = append(a.Rows, Row{Label: text.OneLine(w.Value(t.ID, v)), Value: scenarios.WriteValue(v)})
		}
	}
	if len(a.Rows) == 0 || a.isFixed() && t.Kind != terms.KindFlag && len(t.Options)+len(t.Durations) == 0 {
		return
	}
	sh.Articles = append(sh.Articles, a)
	for i, d := range sh.Drafts {
		if v := feasible.ValueIn(s.Plans[i].Draft.Terms, t.ID); v != nil {
			d.Choices[a] = Choice{slices.IndexFunc(choices, func(c feasible.Choice) bool { return c.Has(*v) }), v.Quantity}
		}
	}
	// A version has such wordings only for the numbers that it names, so they say nothing of a whole stretch.
	wordsVary := isVersion && slices.ContainsFunc(s.Wordings, func(w model.Wording) bool { return w.Test.Term == t.ID && len(w.Test.Values) > 0 })
	for i, c := range choices {
		x := terms.Setting{Term: t.ID, Value: c.Low}
		a.Rows[i].low = c.Low
		if !wordsVary || c.Low.Equal(c.High) {
			a.Rows[i].Wording = text.OneLine(s.WordingOf(x, "{value}"))
		}
		sh.HasWording = sh.HasWording || a.Rows[i].Wording != ""
		for _, p := range sh.Parties {
			p.Cells[a] = append(p.Cells[a], cellOf(own[p], x))
		}
	}
	if !a.isRange() {
		return
	}
	for _, p := range sh.Parties {
		if policy := feasible.PartyOf(s, p.ID).Policy; policy != nil {
			setEdges(p.Cells[a], edgesIn(policy, t.ID))
		}
	}
}

// edgesIn returns the comparisons that a policy makes on a term.
func edgesIn(p *model.Policy, term string) (edges []edge) {
	for _, test := range slices.Concat(slices.Concat(p.RedLines, p.Needs, p.Accepts)...) {
		if test.Term == term && signs[test.Op] != "" {
			edges = append(edges, edge{test.Op, test.Values[0].Quantity})
		}
	}
	return edges
}

// cellOf returns what a party makes of a value. own has only what is about its term, and can be nil.
func cellOf(own *model.Party, x terms.Setting) (c Cell) {
	if own == nil {
		return c
	}
	p, alone := own.Policy, []terms.Setting{x}
	for i, line := range p.RedLines {
		if !slices.ContainsFunc(line, func(t terms.Test) bool { return !t.Holds(alone) }) {
			c.Refuses = max(c.Refuses, stance{unsure: p.IsUnsure("red_lines", i)}.limit())
		}
	}
	verdict := policy.Assess(&model.Scenario{Parties: []model.Party{*own}}, own.Capital, alone)
	if c.Refuses == 0 && len(p.Needs) > 0 && len(verdict.Needs) == 0 {
		c.Needs = Firm
		for i := range p.Needs {
			c.Needs = min(c.Needs, stance{unsure: p.IsUnsure("needs", i)}.limit())
		}
	}
	c.Accepts, c.Scored, c.Points = c.Refuses == 0 && c.Needs == 0 && p.AcceptsValue(x), len(own.Scores) > 0, verdict.Points
	return c
}

// grainOf returns the largest of 1, 0.1, 0.01 and so on of which all numbers are multiples.
func grainOf(numbers []terms.Value) terms.Number {
	grain := terms.One
	for slices.ContainsFunc(numbers, func(v terms.Value) bool { return v.Quantity%grain != 0 }) {
		grain /= 10
	}
	return grain
}

// stretchLabel writes a stretch. The first always has both ends, which show that this is a range.
func (a *Article) stretchLabel(c feasible.Choice, first bool) string {
	from, to := scenarios.WriteNumber(c.Low.Quantity), text.OneLine(scenarios.WriteNumber(c.High.Quantity)+" "+a.Unit)
	switch {
	case c.Low.Equal(c.High) && !first:
		return to
	case a.Step != terms.One:
		to += " by " + scenarios.WriteNumber(a.Step)
	}
	return from + " to " + to
}

// IsAbout reports whether a limit is about one term alone, so that a sheet can hold it.
func IsAbout(limit []terms.Test, term string) bool {
	return !slices.ContainsFunc(limit, func(t terms.Test) bool { return t.Term != term })
}

// byTerm divides a party's points, limits and accepted values by their terms. It leaves out the
// limits across terms.
func byTerm(p *model.Party) map[string]*model.Party {
	parts, whole := map[string]*model.Party{}, cmp.Or(p.Policy, &model.Policy{})
	part := func(term string) *model.Party {
		if parts[term] == nil {
			parts[term] = &model.Party{Capital: p.Capital, Policy: &model.Policy{Unsure: whole.Unsure}}
		}
		return parts[term]
	}
	for _, score := range p.Scores {
		part(score.Term).Scores = append(part(score.Term).Scores, score)
	}
	for _, limit := range whole.RedLines {
		if len(limit) > 0 && IsAbout(limit, limit[0].Term) {
			own := part(limit[0].Term).Policy
			own.RedLines = append(own.RedLines, limit)
		}
	}
	for _, limit := range whole.Needs {
		if len(limit) > 0 && IsAbout(limit, limit[0].Term) {
			own := part(limit[0].Term).Policy
			own.Needs = append(own.Needs, limit)
		}
	}
	for _, test := range slices.Concat(whole.Accepts...) {
		own := part(test.Term).Policy
		own.Accepts = append(own.Accepts, []terms.Test{test})
	}
	return parts
}
