package parser

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// builtInRules has the rules that every file can name, unless it has its own with that name.
var builtInRules = map[string]terms.Rule{
	"unanimous": {Kind: terms.RuleUnanimous},
	"unanimity": {Kind: terms.RuleUnanimous},
	"consensus": {Kind: terms.RuleConsensus},
	"majority":  {Kind: terms.RuleShare, Number: terms.One / 2, Strict: true, Of: terms.Members},
}

// shortRule reads a word that is not exactly the name of one of the file's rules.
func (p *Parser) shortRule(v syntax.Value) terms.Rule {
	own := slices.Collect(p.rules.names())
	known := append([]string{"unanimous", "consensus"}, own...)
	if !slices.Contains(known, v.Text) && len(syntax.SameWords(v.Text, known)) > 0 {
		p.rejectUnknown(v, "rule", known) // the next pass has the other spelling
		return terms.Rule{}
	}
	if r, found := builtInRules[spelling.Key(v.Text)]; found {
		return r
	}
	if share := strings.ReplaceAll(v.Text, "_", " "); isShare(share) {
		r := terms.Rule{Kind: terms.RuleShare, Of: terms.Members}
		p.share(&r, v.WithText(share, v.Pos))
		return r
	}
	p.rejectRule(v, append(known, "majority"))
	return terms.Rule{}
}

// isShare reports whether a word is a share, and cannot be a number of members.
func isShare(word string) bool {
	_, rest := spelling.Comparison(word)
	_, _, notShare := spelling.Share(rest)
	_, notCount := spelling.Whole(rest)
	return notShare == nil && notCount != nil
}

// isValidShare reports whether a word is a share that a rule can require.
func isValidShare(word string) bool {
	_, rest := spelling.Comparison(word)
	part, whole, _ := spelling.Share(rest)
	return isShare(word) && part > 0 && part <= whole
}

// namesRule reports whether a word is accepted as a rule.
func (p *Parser) namesRule(word string) bool {
	_, isBuiltIn := builtInRules[spelling.Key(word)]
	return isBuiltIn || isValidShare(word) || slices.Contains(slices.Collect(p.rules.names()), word)
}

// rejectRule reports a word that names no rule. Only a share or a number in it says which is meant:
// a "qualified majority" is not the rule majority.
func (p *Parser) rejectRule(v syntax.Value, known []string) {
	key := spelling.Key(v.Text)
	if p.Broken[key] {
		p.Follows(v)
		return
	}
	rest := strings.Trim(strings.Replace(key, "majority", "", 1), "-")
	hint := `use "rule: majority" for more than half of the members, "rule: 2/3" for a minimum share, ` +
		`or "rule: {yes: 3}" for a minimum number`
	if n, err := spelling.Whole(v.Text); err == nil && n > 0 && n <= int64(len(p.everyone())) {
		hint = fmt.Sprintf("to require at least that many consents, use rule: {yes: %d}", n)
	} else if isValidShare(rest) {
		hint = "use rule: " + spelling.WriteText(rest)
	} else if hasWordOf(key, []string{"weighted", "weight", "weights"}) {
		hint = p.weightedRuleHint()
	} else if rest == key && syntax.MeantWord(v.Text, known) != "" {
		hint = p.suggest(v, known)
	}
	choices := append(slices.Compact(slices.Sorted(slices.Values(known))), "or a share")
	p.Problem(v.Pos, v.Path, hint, "unknown rule %s (available: %s)", message.Quote(v.Text), message.CommaList(choices))
}

// addVeto reads the key "veto" of a stage, after its rule. The stage then decides at its close, so
// that a quick majority cannot outrun a veto.
func (p *Parser) addVeto(s *terms.Stage, stage syntax.Value) {
	v := stage.At("veto")
	namesNobody := p.isKeyword(v, "true", "yes", "false", "no", "none") || len(v.AsList()) == 0
	if namesNobody {
		hint := "remove the key if nobody has a veto; to give every member one, use veto: " + spelling.WriteList(s.Members, spelling.WriteText)
		p.Problem(v.Pos, v.Path, hint, "expected a list of capitals with a veto")
	}
	veto := terms.Rule{Kind: terms.RuleNoObjectionFrom, Capitals: p.someCapitals(v)}
	p.checkVetoHolders(s, v, veto.Capitals)
	if s.Rule.Kind == "" {
		return
	}
	clauses := []terms.Rule{s.Rule}
	if written := stage.At("rule"); s.Rule.Kind == terms.RuleAll && len(written.Entries) > 1 {
		clauses = s.Rule.Rules // the veto is one more key of this mapping
	}
	s.Rule = terms.Rule{Kind: terms.RuleAll, Rules: append(clauses, veto)}
	s.Decides = p.Defaults.DecidesWithVeto
}

// checkVetoHolders reports those that are no members. As members they would count for the rule, so the
// hint also says how to keep that as it is.
func (p *Parser) checkVetoHolders(s *terms.Stage, v syntax.Value, holders []string) {
	all := syntax.Union(s.Members, holders...)
	if len(all) == len(s.Members) || len(s.Members) == 0 {
		return
	}
	hint := "use members: " + spelling.WriteList(all, spelling.WriteText)
	members, share := spelling.WriteList(s.Members, spelling.WriteText), s.Rule.Share()
	if s.Rule.Strict {
		share = "> " + share
	}
	if s.Rule.Kind == terms.RuleUnanimous {
		hint += "; to require consent from only the other members, also use rule: {consent_of: " + members + "}"
	} else if s.Rule.Of == terms.Members && s.Rule.Among == nil {
		hint += "; to count only the other members' votes, also use rule: {share: " + spelling.WriteText(share) + ", among: " + members + "}"
	}
	p.Problem(v.Pos, v.Path, hint, `only members can have a veto, but "members" does not include %s`,
		message.JoinWords(all[len(s.Members):], "and"))
}

// silence reads the key "silence" of a stage, or of those who extend an agreement.
func (p *Parser) silence(of syntax.Value, rule *terms.Rule) terms.Silence {
	v, given := of.Get("silence")
	switch {
	case !given:
		return ""
	case v.Is("consent"):
		return terms.SilenceConsent
	case v.Is("absent"), v.Is("abstain") && !countsAbstentions(rule):
		return terms.SilenceAbsent
	case v.Is("abstain"):
		p.Problem(v.Pos, v.Path, `use "silence: absent", and add an "abstain" step for each abstaining member`,
			`"silence: abstain" cannot be used with this rule, because members that do not vote would count as present`)
	default:
		p.Problem(v.Pos, v.Path, `use "silence: consent" to count silence as a yes, or "silence: absent" to count it as absence`,
			"unknown silence mode %s (available: absent, consent); an objection requires an explicit move", message.Quote(p.Word(v)))
	}
	return ""
}

// countsAbstentions reports whether it matters to a rule if a member abstains or is absent.
func countsAbstentions(r *terms.Rule) (counts bool) {
	lint.EachRule(r, func(part *terms.Rule) {
		counts = counts || part.Kind == terms.RuleQuorum || part.Of == terms.Present
	})
	return counts
}
