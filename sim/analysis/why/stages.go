package why

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	prose "github.com/parley-sim/parley/sim/text"
)

// stageFinder collects changes of one stage that could lead to the goal, such as another rule or a
// longer vote.
type stageFinder struct {
	*changeFinder
	stage   *terms.Stage
	rounds  []*round // the rounds of this stage
	proc    string   // the name of its procedure
	index   int      // its place in the procedure
	inStage string   // the words that name the stage, such as " in the stage “parties”"; "" if the stage is clear without them
}

// addStages adds changes of the stages of the plans: another rule, a longer or shorter vote, or
// another meaning of silence.
func (f *changeFinder) addStages() {
	for i := range f.scenario.Charter.Procedures {
		proc := &f.scenario.Charter.Procedures[i]
		if !slices.ContainsFunc(f.votePlans, func(id string) bool { return f.procedureOf(id) == proc }) {
			continue
		}
		for j := range proc.Stages {
			b := &stageFinder{changeFinder: f, stage: &proc.Stages[j], proc: proc.Name, index: j}
			if len(proc.Stages) > 1 {
				b.inStage = inStage(b.stage.Name)
			}
			if f.procedureOf(f.view.ID) != proc {
				b.inStage += " in procedure " + prose.Quoted(proc.Name)
			}
			for _, r := range f.rounds {
				if r.stage == b.stage.Name && slices.Contains(f.votePlans, r.plan) && f.procedureOf(r.plan) == proc {
					b.rounds = append(b.rounds, r)
				}
			}
			b.addRules(b.stage.Rule, nil)
			b.addSilence()
			b.addWindows()
		}
	}
}

// edit returns the edit that sets a key of the stage or, if the value is "", removes it. The
// function apply does the same in a parsed stage.
func (b *stageFinder) edit(key, value string, apply func(*terms.Stage)) fileEdit {
	e := removeKey("procedures", b.proc, "stages", strconv.Itoa(b.index), key)
	if value != "" {
		e.Values = []string{value}
	}
	return e.as(func(v *variant) { apply(v.stage(b.proc, b.index)) })
}

// addRules adds changes of one clause of the stage's rule. The parameter "place" has the indexes
// that lead to the clause: [1 0] is rule.Rules[1].Rules[0], and nil is the whole rule.
func (b *stageFinder) addRules(clause terms.Rule, place []int) {
	add := func(p phrase, variant string, newClause terms.Rule) *Change {
		rule := replaced(b.stage.Rule, place, newClause)
		p.before = "the rule" + b.inStage + " " + p.before
		c := b.addVariant(KindRule, p, variant, b.edit("rule", scenarios.WriteRule(rule), func(s *terms.Stage) { s.Rule = rule }))
		for _, n := range place {
			c.target += strconv.Itoa(n) + "/"
		}
		return c
	}
	switch clause.Kind {
	case terms.RuleQuorum:
		for _, by := range b.quorums(clause) {
			add(phrase{before: fmt.Sprintf("had required “%s” instead of “%s”", b.words.Rule(by), b.words.Rule(clause))}, "", by)
		}
	case terms.RuleAll, terms.RuleAny:
		for i := range clause.Rules {
			b.addRules(clause.Rules[i], append(slices.Clone(place), i))
		}
		if clause.Kind == terms.RuleAll && b.goal.moreConsent { // also try a rule that asks only for as many consents as a round had
			// No round can have more consents than members, so thresholds looks for a lower number.
			for _, by := range b.thresholds(terms.Rule{Kind: terms.RuleYes, N: len(b.stage.Members) + 1}) {
				change := fmt.Sprintf("had been replaced entirely, including any vetoes, by “%s”", b.words.Rule(by))
				if len(place) > 0 { // only this clause is replaced
					change = fmt.Sprintf("had required “%s” instead of “%s”", b.words.Rule(by), b.words.Rule(clause))
				}
				add(phrase{before: change}, "", by).edits[0].replacesRule = len(place) == 0
			}
		}
	case terms.RuleConsentOf, terms.RuleNoObjectionFrom:
		less, more := phrase{before: "had not required consent from "}, phrase{before: "had also required consent from "}
		if clause.Kind == terms.RuleNoObjectionFrom {
			less, more = phrase{"had not given ", " a veto"}, phrase{"had also given ", " a veto"}
		}
		for _, id := range b.stage.Members {
			by, named := clause, slices.Contains(clause.Capitals, id)
			if named && len(clause.Capitals) > 1 && b.goal.moreConsent {
				by.Capitals = without(clause.Capitals, id)
				add(less, b.words.Name(id), by).Capitals = []string{id}
			} else if !named && b.goal.moreObjections {
				by.Capitals = append(slices.Clone(clause.Capitals), id)
				add(more, b.words.Name(id), by).Capitals = []string{id}
			}
		}
	default:
		for _, by := range b.thresholds(clause) {
			add(phrase{before: fmt.Sprintf("had required “%s” instead of “%s”", b.words.Rule(by), b.words.Rule(clause))}, "", by)
		}
	}
}

// replaced returns a copy of the rule r in which newClause replaces one clause. The parameter
// "place" says which one: see addRules.
func replaced(r terms.Rule, place []int, newClause terms.Rule) terms.Rule {
	if len(place) == 0 {
		return newClause
	}
	r.Rules = slices.Clone(r.Rules)
	r.Rules[place[0]] = replaced(r.Rules[place[0]], place[1:], newClause)
	return r
}

// thresholds looks for variants of a clause that would have had another result in a round.
// Example: 4 members consented. If the clause asks for 6 consents, the variant asks for 4. If the
// clause asks for 3, the variant asks for 5.
func (b *stageFinder) thresholds(clause terms.Rule) []terms.Rule {
	var all []terms.Rule
	for _, round := range b.rounds {
		counted := func(ids []string) []string { // a clause can count only some of the members
			return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return len(clause.Among) > 0 && !slices.Contains(clause.Among, id) })
		}
		seated := counted(round.members())
		members, consents, objections := len(seated), len(counted(round.with(terms.Consent))), len(counted(round.with(terms.Object)))
		ballot, err := terms.Compile(clause, round.ballot.Voters())
		by, more := clause, 0 // by: the new clause; more: 0 if the new clause must be met, 1 if it must not be met
		if passed := err == nil && ballot.Wins(round.positions(unchanged)); passed && b.goal.moreObjections {
			more = 1
		} else if passed || !b.goal.moreConsent {
			continue
		}
		switch clause.Kind {
		case terms.RuleYes:
			by.N = consents + more
		case terms.RuleUnanimous, terms.RuleAllBut:
			by.Kind, by.N = terms.RuleAllBut, members-consents-more
		case terms.RuleConsensus, terms.RuleConsensusMinus:
			by.Kind, by.N = terms.RuleConsensusMinus, objections-more
		case terms.RuleWeight:
			by.Number = b.weight(clause.Of, round.with(terms.Consent)) + terms.Number(more)
		case terms.RuleShare:
			total := b.weight(clause.Of, seated)
			if clause.Of == terms.Cast {
				total = terms.Int(int64(consents + objections))
			} else if clause.Of == terms.Present {
				total = terms.Int(int64(consents + objections + len(counted(round.with(terms.Abstain)))))
			}
			if total == 0 {
				continue
			}
			const steps = 10_000 // a percentage with two decimals
			share := b.weight(clause.Of, counted(round.with(terms.Consent))) * steps
			if more > 0 { // round up, since the consents must not be more than the new share
				share += total - 1
			}
			by.Number, by.Over, by.Strict = share/total*(terms.One/steps), 0, more > 0
		}
		possible := consents > 1 && (by.N >= 0 && by.N < members || by.Kind == terms.RuleYes && by.N == members)
		if possible && !slices.ContainsFunc(all, func(x terms.Rule) bool { return x.String() == by.String() }) {
			all = append(all, by)
		}
	}
	return all
}

// quorums returns for each round that has missed a quorum the quorum that it has reached.
func (b *stageFinder) quorums(clause terms.Rule) (all []terms.Rule) {
	for _, round := range b.rounds {
		present := slices.DeleteFunc(slices.Concat(round.with(terms.Consent), round.with(terms.Object), round.with(terms.Abstain)), func(id string) bool {
			return !slices.Contains(b.stage.Members, id) || len(clause.Among) > 0 && !slices.Contains(clause.Among, id)
		})
		ballot, err := terms.Compile(clause, round.ballot.Voters())
		if err == nil && !ballot.Wins(round.positions(unchanged)) && b.goal.moreConsent && len(present) > 1 &&
			!slices.ContainsFunc(all, func(r terms.Rule) bool { return r.N == len(present) }) {
			all = append(all, terms.Rule{Kind: terms.RuleQuorum, N: len(present), Among: clause.Among})
		}
	}
	return all
}

// weight adds up the weights of capitals. The parameter "kind" is the name of the weight, such as
// votes. If it names no weight, like terms.Members, weight returns the number of the capitals.
func (b *stageFinder) weight(kind string, capitals []string) (sum terms.Number) {
	if kind == terms.Members || kind == terms.Cast || kind == terms.Present {
		return terms.Int(int64(len(capitals)))
	}
	for _, id := range capitals {
		sum += b.scenario.Charter.Capital(id).Weight(kind)
	}
	return sum
}

// addSilence adds a change with which silence has the other meaning: it counts as consent, or no
// longer does.
func (b *stageFinder) addSilence() {
	silence, text := terms.SilenceConsent, "silence%s had counted as consent"
	if b.stage.Silence == terms.SilenceConsent {
		silence, text = terms.SilenceAbsent, "silence%s had not counted as consent"
	}
	b.addChange(KindProcedure, fmt.Sprintf(text, b.inStage), b.edit("silence", string(silence), func(s *terms.Stage) { s.Silence = silence }))
}

// shifts are the durations that the changes try: a move is made this much earlier or later, a vote
// lasts this much longer or shorter, or a policy answers after this time.
var shifts = []terms.Duration{terms.Hour, 6 * terms.Hour, terms.Day, 2 * terms.Day, terms.Week}

// addWindows adds changes with which the vote lasts longer or shorter, or has no deadline. If the
// plan did not reach the stage, more time can help only together with more time in other stages.
func (b *stageFinder) addWindows() {
	now := terms.Moment{After: b.stage.Window, At: b.stage.Closes}
	if now == (terms.Moment{}) {
		return
	}
	if now.After.Months() > 0 && len(b.rounds) > 0 { // "a day longer" must count from the real length of these months
		opened := b.rounds[len(b.rounds)-1].opened
		now.After = b.scenario.Charter.Zone.Add(opened, now.After).Sub(opened)
	}
	add := func(window terms.Moment, extent int, text string) *Change {
		value := ""
		if window != (terms.Moment{}) {
			value = momentYAML(window, b.scenario.Charter.Zone)
		}
		c := newChange(KindWindow, phrase{before: "the vote" + b.inStage + " " + text}, "", b.edit("window", value, func(s *terms.Stage) { s.Window, s.Closes = window.After, window.At }))
		if c.extent, c.onlySingle = extent, true; len(b.rounds) > 0 {
			b.changes = append(b.changes, c)
		}
		return c
	}
	for i, d := range shifts {
		b.windows[i] = append(b.windows[i], add(later(now, d), i, "had lasted "+d.Words()+" longer"))
		if now.At != 0 || now.After.Nominal() > d {
			add(later(now, -d), i, "had ended "+d.Words()+" earlier")
		}
	}
	b.windows[len(shifts)] = append(b.windows[len(shifts)], add(terms.Moment{}, len(shifts), "had been held with no deadline"))
}

// later adds d to the moment m, which is a duration or a date.
func later(m terms.Moment, d terms.Duration) terms.Moment {
	if m.At != 0 {
		return terms.Moment{At: m.At.Add(d)}
	}
	return terms.Moment{After: m.After.Nominal() + d}
}

// momentYAML writes a duration or a date in the form of a scenario file, such as "6d".
func momentYAML(m terms.Moment, zone terms.Zone) string {
	switch {
	case m.At == 0:
		return m.After.String()
	case zone != 0 && zone.Time(m.At).Second() == 0: // the file's times are those of its zone
		return zone.Time(m.At).Format("2006-01-02 15:04")
	}
	return m.At.String()
}
