package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// answers lists the answers that a policy can give.
var answers = []Answer{AnswerConsent, AnswerObject, AnswerAbstain, AnswerSilence}

// scripted is the policy of a capital that does only what the script says. It is the default.
const scripted = "scripted"

// parties reads what each capital wants and how it decides. The terms and the plans must have
// been read before.
func (p *parser) parties(f value) {
	for _, c := range p.scenario.Charter.Capitals {
		v := f.at("capitals", c.ID)
		party := Party{Capital: c.ID, Brief: readKey(v, "brief", p.text), Scores: readKey(v, "scores", p.scores)}
		party.Written, party.Refers = readKey(v, "written", p.wordsByTerm), readKey(v, "refers", p.wordsByTerm)
		if x, ok := v.get("walk_away"); ok {
			least := p.number(x)
			if party.WalkAway = &least; !v.has("scores") {
				p.reject(x.atKey(), `"walk_away" requires "scores"; add scores for this capital, or remove "walk_away"`)
			}
		}
		if x, ok := v.get("policy"); ok {
			if party.Policy = p.policy(x); x.has("unsure") && x.kind == mapping {
				p.unsure(&party, v)
			}
			if party.Policy != nil && party.Policy.Concession != nil && !v.has("scores") {
				p.reject(x, `"concession" requires "scores"; add scores for this capital, or remove "concession"`)
			}
			if party.Policy != nil && c.Role == terms.Observer {
				p.warn(x, "%s is an observer and does not vote on plans, even with a policy", c.ID)
			}
		}
		p.scenario.Parties = append(p.scenario.Parties, party)
	}
}

// scores reads what the values of terms are worth to a capital. An example:
//
//	{force: {un: 10, none: 0}, troops: {">= 10000": 5}}
func (p *parser) scores(v value) (all []Score) {
	for _, e := range p.pairs(v, "{force: {un: 10, none: 0}}") {
		t := p.useTerm(v.keyOf(e))
		if t == nil {
			continue
		}
		t = p.usedAs(t, asValues)
		values, given := v.valueOf(e), map[string]bool{}
		for _, o := range p.pairs(values, "{un: 10, none: 0}") {
			key, before := values.keyOf(o), len(p.problems)
			score := Score{Term: t.ID, Test: p.scoreTest(t, key), Points: p.number(values.valueOf(o))}
			if t.Kind == "" || len(p.problems) > before {
				continue // the term or the score has a mistake, which has been reported
			}
			test := fmt.Sprintf("%#v", score.Test) // the same for 1000 and 1_000
			if given[test] {
				p.reject(key, "duplicate value %s (spelled two ways); list it only once", quote(key.text))
			}
			given[test] = true
			all = append(all, score)
		}
	}
	return all
}

// scoreTest reads the key of a score: the value that gets the points, or a comparison such as
// ">= 10000". If the term is a set of capitals, commas separate the capitals: "london, paris".
func (p *parser) scoreTest(t *terms.Term, v value) terms.Test {
	if t.Kind == terms.KindSet {
		all := &node{kind: list, pos: v.pos}
		for w := range strings.SplitSeq(strings.Trim(v.text, "[]"), ",") {
			all.entries = append(all.entries, entry{pos: v.pos, value: v.withText(strings.TrimSpace(w), v.pos).node})
		}
		v.node = all
	}
	return p.test(t, v)
}

// policy reads how a capital answers. If the policy is only one word, such as "consent", the
// capital always gives this answer. For the word "scripted", the result is nil: the capital
// does only what the script says.
func (p *parser) policy(v value) *Policy {
	switch {
	case v.kind == null || v.text == scripted:
		return nil
	case v.kind == scalar:
		answer := oneOf(p, v, "policy", append([]Answer{scripted}, answers...))
		return &Policy{Otherwise: answer, AcceptsAll: answer == AnswerConsent}
	}
	p.checkMapping(v, "a policy", keysOf["policy"])
	policy := &Policy{
		RepliesIn:  readKey(v, "replies_in", p.span),
		RedLines:   readKey(v, "red_lines", p.testLists),
		Needs:      readKey(v, "needs", p.testLists),
		Otherwise:  cmp.Or(readOneOf(p, v, "otherwise", "vote", answers...), AnswerConsent),
		Program:    readKey(v, "program", p.command),
		Concession: readKey(v, "concession", p.concession),
		Bargains:   readKey(v, "bargains", p.bool),
	}
	p.accepts(policy, v.at("accepts"))
	if policy.Bargains && v.has("program") {
		p.reject(v.at("bargains").atKey(), `"bargains" and "program" cannot be used together; remove one of them`)
	}
	joins := v.at("joins")
	for _, e := range p.pairs(joins, "{force: {when: 5}}") {
		if t := p.useTerm(joins.keyOf(e)); t != nil {
			policy.Joins = append(policy.Joins, p.join(t, joins.valueOf(e)))
		}
	}
	return policy
}

// command reads the command that starts a program: one word, or a list of words such as
// [python3, capital.py].
func (p *parser) command(v value) (command []string) {
	const maxWords, maxLength = 32, 4096
	for _, x := range v.asList() {
		w := p.word(x)
		if w == "" || len(w) > maxLength {
			p.reject(x, "each command argument must be 1 to %d bytes long", maxLength)
		}
		command = append(command, w)
	}
	if len(command) == 0 || len(command) > maxWords {
		p.reject(v.atKey(), "a program needs a command of 1 to %d words, such as [python3, capital.py]", maxWords)
	}
	return command
}

// concession reads how a capital accepts lower scores with time: {linear: true, over: 10d}.
func (p *parser) concession(v value) *Concession {
	p.checkMapping(v, "a concession", keysOf["concession"])
	c := &Concession{Over: cmp.Or(readKey(v, "over", p.someTime), p.scenario.Horizon), Initial: readKey(v, "initial", p.float)}
	if x, ok := v.get("initial"); ok && (c.Initial < 0 || c.Initial > 1) {
		p.reject(x, `"initial" must be between 0 and 1 (the fraction that the capital concedes at the start)`)
	}
	kinds := slices.DeleteFunc([]string{"boulware", "linear", "conceder", "exponent"}, func(kind string) bool { return !v.has(kind) })
	if len(kinds) != 1 {
		p.reject(v,
			`a concession needs exactly one strategy, such as "boulware: 0.2", "linear: true", "conceder: 3" or "exponent: 0.5"`)
		return c
	}
	x := v.at(kinds[0])
	if kinds[0] == "linear" {
		p.checkTrue(x)
		c.Exponent = 1
		return c
	}
	if c.Exponent = p.float(x); c.Exponent <= 0 || kinds[0] == "boulware" && c.Exponent >= 1 || kinds[0] == "conceder" && c.Exponent <= 1 {
		p.reject(x, `the exponent must be positive: below 1 for "boulware", and above 1 for "conceder"`)
	}
	return c
}

// join reads a pledge that a capital makes without a step of the script, after a number of others
// have pledged. Two examples, both for a pledge after 5 others:
//
//	{force: {when: 5, value: 2000}}
//	{force: 5}
func (p *parser) join(t *terms.Term, v value) Join {
	j := Join{Term: t.ID}
	if v.kind == scalar {
		j.Others = p.others(v)
		return j
	}
	p.checkMapping(v, `a pledge under "joins"`, keysOf["join"])
	if w, given := v.get("when"); given {
		j.Others = p.others(w)
	}
	if w, given := v.get("value"); given {
		x := p.termValue(p.usedAs(t, asValues), w)
		j.Value = &x
	}
	j.Requires = readKey(v, "requires", func(v value) []terms.Condition { return p.requirements(v, noPlan) })
	return j
}

// others reads how many other capitals must make the pledge before the capital makes it too.
func (p *parser) others(v value) int {
	n := p.wholeNumber(v, 0)
	if others := len(p.everyone()) - 1; n > others {
		p.warn(v, "this pledge will never be made: it waits for %d other capitals to pledge, but at most %d can; use %d or fewer",
			n, others, others)
	}
	return n
}
