package parser

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// This file recognizes the ways in which authors try to say "if that capital consents".

// The words of such a guess, by their role in it.
var (
	consentWords = []string{"consent", "consents", "consented", "agrees", "accepts", "yes", "true"}
	capitalKeys  = []string{"by", "from", "capital", "party"}
	moveKeys     = []string{"recorded", "vote", "votes"}
	planKeys     = []string{"plan", "to"}

	// conditionWords are words in the unknown keys of a step that mean "if".
	conditionWords = []string{"if", "provided", "condition", "conditional", "depends", "requires"}

	// negatingWords are words in such keys that reverse the condition.
	negatingWords = []string{"not", "no", "never", "except", "without", "false"}
)

// rejectsGuessedConsent refuses a mapping that is a guess at {consented: CAPITAL}, and reports whether it was one.
func (p *Parser) rejectsGuessedConsent(v syntax.Value) bool {
	if p.inWhen { // a step can wait for a recorded move
		return false
	}
	hint := p.consentCure(v)
	if hint != "" {
		p.Problem(v.Pos, v.Path, hint, `a condition on a capital's consent needs the key "consented", with the capital as its value`)
	}
	return hint != ""
}

// consentCure returns the hint on a guess at {consented: CAPITAL}, or "" if the value is no such guess.
func (p *Parser) consentCure(v syntax.Value) string {
	meant := p.meantConsent(v)
	switch {
	case meant == "":
		return ""
	case strings.HasSuffix(v.Path, ".if"):
		return "use if: " + meant
	}
	return "use " + meant
}

// negatesCondition reports whether an unknown key of a step is like "if_not" or "unless".
func negatesCondition(key string) bool {
	isCondition := hasWordOf(key, conditionWords) || hasWordOf(key, []string{"when"})
	return hasWordOf(key, []string{"unless", "ifnot", "notif", "whennot"}) || isCondition && hasWordOf(key, negatingWords)
}

// negationCure is the hint on such a key. It has nothing to paste, since "if" and "when" do different things.
const negationCure = `"if" cannot be negated, so name what must hold instead; ` +
	`to make the step wait until a condition is false, use "when" with "not: true"`

// conditionKeyCure returns the hint on a key such as "provided", in a step that can have "if".
func (p *Parser) conditionKeyCure(v syntax.Value) string {
	if meant := p.meantConsent(v); meant != "" {
		return "use if: " + meant
	}
	if v.Kind == syntax.Mapping && p.fitsIf(v) {
		return "use if: " + v.YAML()
	}
	return "use if: {consented: CAPITAL} to depend on a consent, or if: {plan: PLAN, is: STATE} to depend on a state"
}

// meantConsent rewrites a guess as the condition that works. It returns "" if a part of the value has another meaning.
func (p *Parser) meantConsent(v syntax.Value) string {
	capitals, plan := p.capitalsInSentence(v.Text), ""
	for _, e := range v.Entries {
		x := v.ValueOf(e)
		isConsent := slices.Contains(consentWords, strings.ToLower(x.Text))
		isConditionKey := slices.Contains(syntax.KeysOf["condition"], e.Key)
		isPlanKey := slices.Contains(planKeys, e.Key) || slices.Contains(consentWords, e.Key)
		switch {
		case v.Kind != syntax.Mapping, p.Scenario.Charter.Term(e.Key) != nil:
			return ""
		case isConsent && !isConditionKey && p.namesCapitals(e.Key):
			capitals = append(capitals, e.Key)
		case slices.Contains(capitalKeys, e.Key) && p.listsCapitals(x):
			capitals = append(capitals, syntax.NamesOf(x.AsList(), func(item *syntax.Value) string { return item.Text })...)
		case isPlanKey && p.Scenario.Plan(p.withPlanID(x).Text) != nil:
			plan = ", to: " + x.YAML()
		case isConsent && slices.Contains(moveKeys, e.Key):
		default:
			return ""
		}
	}
	switch len(capitals) {
	case 0:
		return ""
	case 1:
		return "{consented: " + spelling.WriteText(capitals[0]) + plan + "}"
	}
	return "{consented: " + spelling.WriteList(capitals, spelling.WriteText) + plan + "}"
}

// capitalsInSentence returns the capital of a text such as "south" or "south consents". Any other text has none.
func (p *Parser) capitalsInSentence(text string) []string {
	capital, verb, hasVerb := strings.Cut(text, " ")
	if !p.namesCapitals(capital) || hasVerb && !slices.Contains(consentWords, verb) {
		return nil
	}
	return []string{capital}
}

// namesCapitals reports whether a word is a capital or a group.
func (p *Parser) namesCapitals(word string) bool {
	if word == "" {
		return false
	}
	return p.Scenario.Charter.Capital(MatchID(word, p.capitalWords())) != nil || p.groups.done[word] != nil
}

// listsCapitals reports whether a value is a capital, a group or a list of them.
func (p *Parser) listsCapitals(v syntax.Value) bool {
	items := v.AsList()
	return len(items) > 0 && syntax.Every(items, func(item syntax.Value) bool { return p.namesCapitals(item.Text) })
}
