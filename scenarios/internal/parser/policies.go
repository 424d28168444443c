package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// answers lists the answers that a policy can give.
var answers = []model.Answer{model.AnswerConsent, model.AnswerObject, model.AnswerAbstain, model.AnswerSilence}

// scripted is the policy of a capital that does only what the script says. It is the default.
const scripted = "scripted"

// parties reads what each capital wants and how it decides. The terms and the plans must have
// been read before.
func (p *Parser) parties(f syntax.Value) {
	for _, c := range p.Scenario.Charter.Capitals {
		v := f.At("capitals", c.ID)
		party := model.Party{Capital: c.ID, Brief: syntax.ReadKey(v, "brief", p.Text), Scores: syntax.ReadKey(v, "scores", p.scores)}
		party.Written, party.Refers = syntax.ReadKey(v, "written", p.wordsByTerm), syntax.ReadKey(v, "refers", p.wordsByTerm)
		if x, ok := v.Get("walk_away"); ok {
			least := p.Number(x)
			if party.WalkAway = &least; !v.Has("scores") {
				p.Reject(x.AtKey(), `"walk_away" requires "scores"; add scores for this capital, or remove "walk_away"`)
			}
		}
		if x, ok := v.Get("policy"); ok {
			if party.Policy = p.policy(x); x.Has("unsure") && x.Kind == syntax.Mapping {
				p.unsure(&party, v)
			}
			if party.Policy != nil && party.Policy.Concession != nil && !v.Has("scores") {
				p.Reject(x, `"concession" requires "scores"; add scores for this capital, or remove "concession"`)
			}
			if party.Policy != nil && c.Role == terms.Observer {
				p.Warn(x, "%s is an observer and does not vote on plans, even with a policy", c.ID)
			}
		}
		p.Scenario.Parties = append(p.Scenario.Parties, party)
	}
}

// scores reads what the values of terms are worth to a capital. An example:
//
//	{force: {un: 10, none: 0}, troops: {">= 10000": 5}}
func (p *Parser) scores(v syntax.Value) (all []model.Score) {
	for _, e := range p.Pairs(v, "{force: {un: 10, none: 0}}") {
		t := p.useTerm(v.KeyOf(e))
		if t == nil {
			continue
		}
		t = p.usedAs(t, asValues)
		values, given := v.ValueOf(e), map[string]bool{}
		for _, o := range p.Pairs(values, "{un: 10, none: 0}") {
			key, before := values.KeyOf(o), len(p.Problems)
			score := model.Score{Term: t.ID, Test: p.scoreTest(t, key), Points: p.Number(values.ValueOf(o))}
			if t.Kind == "" || len(p.Problems) > before {
				continue // the term or the score has a mistake, which has been reported
			}
			test := fmt.Sprintf("%#v", score.Test) // the same for 1000 and 1_000
			if given[test] {
				p.Reject(key, "duplicate value %s (spelled two ways); list it only once", message.Quote(key.Text))
			}
			given[test] = true
			all = append(all, score)
		}
	}
	return all
}

// scoreTest reads the key of a score: the value that gets the points, or a comparison such as
// ">= 10000". If the term is a set of capitals, commas separate the capitals: "london, paris".
func (p *Parser) scoreTest(t *terms.Term, v syntax.Value) terms.Test {
	if t.Kind == terms.KindSet {
		all := &syntax.Node{Kind: syntax.List, Pos: v.Pos}
		for w := range strings.SplitSeq(strings.Trim(v.Text, "[]"), ",") {
			all.Entries = append(all.Entries, syntax.Entry{Pos: v.Pos, Value: v.WithText(strings.TrimSpace(w), v.Pos).Node})
		}
		v.Node = all
	}
	return p.test(t, v)
}

// policy reads how a capital answers. If the policy is only one word, such as "consent", the
// capital always gives this answer. For the word "scripted", the result is nil: the capital
// does only what the script says.
func (p *Parser) policy(v syntax.Value) *model.Policy {
	switch {
	case v.Kind == syntax.Null || v.Text == scripted:
		return nil
	case v.Kind == syntax.Scalar:
		answer := oneOf(p, v, "policy", append([]model.Answer{scripted}, answers...))
		return &model.Policy{Otherwise: answer, AcceptsAll: answer == model.AnswerConsent}
	}
	p.checkMapping(v, "a policy", syntax.KeysOf["policy"])
	policy := &model.Policy{
		RepliesIn:  syntax.ReadKey(v, "replies_in", p.span),
		RedLines:   syntax.ReadKey(v, "red_lines", p.testLists),
		Needs:      syntax.ReadKey(v, "needs", p.testLists),
		Otherwise:  cmp.Or(readOneOf(p, v, "otherwise", "vote", answers...), model.AnswerConsent),
		Program:    syntax.ReadKey(v, "program", p.command),
		Concession: syntax.ReadKey(v, "concession", p.concession),
		Bargains:   syntax.ReadKey(v, "bargains", p.Bool),
	}
	p.accepts(policy, v.At("accepts"))
	if policy.Bargains && v.Has("program") {
		p.Reject(v.At("bargains").AtKey(), `"bargains" and "program" cannot be used together; remove one of them`)
	}
	joins := v.At("joins")
	for _, e := range p.Pairs(joins, "{force: {when: 5}}") {
		if t := p.useTerm(joins.KeyOf(e)); t != nil {
			policy.Joins = append(policy.Joins, p.join(t, joins.ValueOf(e)))
		}
	}
	return policy
}

// command reads the command that starts a program: one word, or a list of words such as
// [python3, capital.py].
func (p *Parser) command(v syntax.Value) (command []string) {
	const maxWords, maxLength = 32, 4096
	for _, x := range v.AsList() {
		w := p.Word(x)
		if w == "" || len(w) > maxLength {
			p.Reject(x, "each command argument must be 1 to %d bytes long", maxLength)
		}
		command = append(command, w)
	}
	if len(command) == 0 || len(command) > maxWords {
		p.Reject(v.AtKey(), "a program needs a command of 1 to %d words, such as [python3, capital.py]", maxWords)
	}
	return command
}

// concession reads how a capital accepts lower scores with time: {linear: true, over: 10d}.
func (p *Parser) concession(v syntax.Value) *model.Concession {
	p.checkMapping(v, "a concession", syntax.KeysOf["concession"])
	c := &model.Concession{Over: cmp.Or(syntax.ReadKey(v, "over", p.someTime), p.Scenario.Horizon), Initial: syntax.ReadKey(v, "initial", p.Float)}
	if x, ok := v.Get("initial"); ok && (c.Initial < 0 || c.Initial > 1) {
		p.Reject(x, `"initial" must be between 0 and 1 (the fraction that the capital concedes at the start)`)
	}
	kinds := slices.DeleteFunc([]string{"boulware", "linear", "conceder", "exponent"}, func(kind string) bool { return !v.Has(kind) })
	if len(kinds) != 1 {
		p.Reject(v,
			`a concession needs exactly one strategy, such as "boulware: 0.2", "linear: true", "conceder: 3" or "exponent: 0.5"`)
		return c
	}
	x := v.At(kinds[0])
	if kinds[0] == "linear" {
		p.CheckTrue(x)
		c.Exponent = 1
		return c
	}
	if c.Exponent = p.Float(x); c.Exponent <= 0 || kinds[0] == "boulware" && c.Exponent >= 1 || kinds[0] == "conceder" && c.Exponent <= 1 {
		p.Reject(x, `the exponent must be positive: below 1 for "boulware", and above 1 for "conceder"`)
	}
	return c
}

// join reads a pledge that a capital makes without a step of the script, after a number of others
// have pledged. Two examples, both for a pledge after 5 others:
//
//	{force: {when: 5, value: 2000}}
//	{force: 5}
func (p *Parser) join(t *terms.Term, v syntax.Value) model.Join {
	j := model.Join{Term: t.ID}
	if v.Kind == syntax.Scalar {
		j.Others = p.others(v)
		return j
	}
	p.checkMapping(v, `a pledge under "joins"`, syntax.KeysOf["join"])
	if w, given := v.Get("when"); given {
		j.Others = p.others(w)
	}
	if w, given := v.Get("value"); given {
		x := p.termValue(p.usedAs(t, asValues), w)
		j.Value = &x
	}
	j.Requires = syntax.ReadKey(v, "requires", func(v syntax.Value) []terms.Condition { return p.requirements(v, noPlan) })
	return j
}

// others reads how many other capitals must make the pledge before the capital makes it too.
func (p *Parser) others(v syntax.Value) int {
	n := p.WholeNumber(v, 0)
	if others := len(p.everyone()) - 1; n > others {
		p.Warn(v, "this pledge will never be made: it waits for %d other capitals to pledge, but at most %d can; use %d or fewer",
			n, others, others)
	}
	return n
}
