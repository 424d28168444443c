package scenarios

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// Each short form stands for a long one, and gives the same [Scenario]. This file has those of keys
// and ids. For the others, see parse_short.go and infer.go.

// shortKeys has, for some keys, the other key that can stand for it.
var shortKeys = map[string]string{"title": "name", "about": "description", "saying": "reason", "set": "terms"}

// writtenKey returns the key under which a mapping has the value of one of the shortKeys.
func (v value) writtenKey(key string) string {
	if short, exists := shortKeys[key]; exists && !v.has(key) && v.has(short) {
		return short
	}
	return key
}

// oneKey is like writtenKey, and reports a mapping that has both keys.
func (p *parser) oneKey(v value, key string) string {
	if short := shortKeys[key]; v.has(key) && v.has(short) {
		p.reject(v.at(short).atKey(), "%q is an alias for %q, which is already set; remove one of them", short, key)
	}
	return v.writtenKey(key)
}

// idOfFile returns the id of a scenario that has none of its own.
func idOfFile(file string) string {
	return cmp.Or(idFrom(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))), "untitled")
}

// idFrom makes an id of any words: "Free all prisoners!" gives free-all-prisoners. An id stays as
// it is. The result is "" if there is no letter or digit.
func idFrom(words string) string {
	if words = spelling.Word(words); isID(words) {
		return words
	}
	isGap := func(r rune) bool { return !idRune(r) || strings.ContainsRune("-_.", r) }
	id := []rune(strings.Join(strings.FieldsFunc(strings.ToLower(words), isGap), "-"))
	const roomForNumber = len("-2000")
	id = id[:min(len(id), maxID-roomForNumber)]
	isBadStart := func(r rune) bool { return r == '-' || markRune(r) }
	return strings.TrimRight(strings.TrimLeftFunc(string(id), isBadStart), "-")
}

// WithID returns the text of a valid file so that it has its id under any name. No line moves.
func WithID(src []byte, id string) []byte {
	places := Locate("", src)
	if _, has := places.At("scenario"); has {
		return src
	}
	text, err := places.Edited(Edit{Path: []string{"scenario"}, Values: []string{WriteText(id)}, Last: true})
	if err != nil {
		return src
	}
	return []byte(text)
}

// Failed is no outcome of a plan. An [Expectation] has it for vetoed, rejected, lapsed or withdrawn.
const Failed terms.Outcome = "failed"

// failures has the outcomes for which Failed stands.
var failures = []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}

// Allows reports whether the plan of the expectation may have this outcome.
func (e *Expectation) Allows(outcome terms.Outcome) bool {
	if e.Outcome == Failed {
		return slices.Contains(failures, outcome)
	}
	return e.Outcome == "" || e.Outcome == outcome
}

// onlyProcedure is the name of the procedure under the key "procedure".
const onlyProcedure = "talks"

// procedureIn returns a procedure as a file writes it.
func procedureIn(f value, name string) value {
	if f.has("procedure") {
		return f.at("procedure")
	}
	return f.at("procedures", name)
}

// stagesIn returns the stages of a procedure as a file writes them.
func stagesIn(procedure value) []value {
	if procedure.has("stages") {
		return procedure.at("stages").asList()
	}
	return []value{procedure.only(keysOf["stage"])}
}

// only returns a mapping without all keys but some.
func (v value) only(keys []string) value {
	isOther := func(e entry) bool { return !slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isOther))
}

// lacking returns a mapping without some keys.
func (v value) lacking(keys ...string) value {
	isListed := func(e entry) bool { return slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isListed))
}

// withEntries returns a mapping at the place of v. The tree does not change, since it can be read again.
func (v value) withEntries(entries []entry) value {
	v.node = &node{kind: mapping, pos: v.pos, flow: v.flow, entries: entries}
	return v
}

// builtInRules has the rules that every file can name, unless it has its own with that name.
var builtInRules = map[string]terms.Rule{
	"unanimous": {Kind: terms.RuleUnanimous},
	"unanimity": {Kind: terms.RuleUnanimous},
	"consensus": {Kind: terms.RuleConsensus},
	"majority":  {Kind: terms.RuleShare, Number: terms.One / 2, Strict: true, Of: terms.Members},
}

// shortRule reads a word that is not exactly the name of one of the file's rules.
func (p *parser) shortRule(v value) terms.Rule {
	own := slices.Collect(p.rules.names())
	known := append([]string{"unanimous", "consensus"}, own...)
	if !slices.Contains(known, v.text) && len(sameWords(v.text, known)) > 0 {
		p.rejectUnknown(v, "rule", known) // the next pass has the other spelling
		return terms.Rule{}
	}
	if r, found := builtInRules[spelling.Key(v.text)]; found {
		return r
	}
	if share := strings.ReplaceAll(v.text, "_", " "); isShare(share) {
		r := terms.Rule{Kind: terms.RuleShare, Of: terms.Members}
		p.share(&r, v.withText(share, v.pos))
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

// rejectRule reports a word that names no rule. Only a share or a number in it says which is meant:
// a "qualified majority" is not the rule majority.
func (p *parser) rejectRule(v value, known []string) {
	key := spelling.Key(v.text)
	if p.broken[key] {
		p.follows(v)
		return
	}
	rest := strings.Trim(strings.Replace(key, "majority", "", 1), "-")
	hint := `use "rule: majority" for more than half of the members, "rule: 2/3" for a minimum share, ` +
		`or "rule: {yes: 3}" for a minimum number`
	if n, err := spelling.Whole(v.text); err == nil && n > 0 && n <= int64(len(p.everyone())) {
		hint = fmt.Sprintf("to require at least that many consents, use rule: {yes: %d}", n)
	} else if isShare(rest) {
		hint = "use rule: " + WriteText(rest)
	} else if rest == key && meantWord(v.text, known) != "" {
		hint = p.suggest(v, known)
	}
	choices := append(slices.Compact(slices.Sorted(slices.Values(known))), "or a share")
	p.problem(v.pos, v.path, hint, "unknown rule %s (available: %s)", quote(v.text), commaList(choices))
}

// addVeto reads the key "veto" of a stage, after its rule. The stage then decides at its close, so
// that a quick majority cannot outrun a veto.
func (p *parser) addVeto(s *terms.Stage, stage value) {
	v := stage.at("veto")
	namesNobody := p.isKeyword(v, "true", "yes", "false", "no", "none") || len(v.asList()) == 0
	if namesNobody {
		hint := "remove the key if nobody has a veto; to give every member one, use veto: " + writeList(s.Members, WriteText)
		p.problem(v.pos, v.path, hint, "expected a list of capitals with a veto")
	}
	veto := terms.Rule{Kind: terms.RuleNoObjectionFrom, Capitals: p.someCapitals(v)}
	p.checkVetoHolders(s, v, veto.Capitals)
	if s.Rule.Kind == "" {
		return
	}
	clauses := []terms.Rule{s.Rule}
	if written := stage.at("rule"); s.Rule.Kind == terms.RuleAll && len(written.entries) > 1 {
		clauses = s.Rule.Rules // the veto is one more key of this mapping
	}
	s.Rule = terms.Rule{Kind: terms.RuleAll, Rules: append(clauses, veto)}
	s.Decides = p.decidesWithVeto()
}

// checkVetoHolders reports those that are no members. As members they would count for the rule, so the
// hint also says how to keep that as it is.
func (p *parser) checkVetoHolders(s *terms.Stage, v value, holders []string) {
	all := union(s.Members, holders...)
	if len(all) == len(s.Members) || len(s.Members) == 0 {
		return
	}
	hint := "use members: " + writeList(all, WriteText)
	members, share := writeList(s.Members, WriteText), s.Rule.Share()
	if s.Rule.Strict {
		share = "> " + share
	}
	if s.Rule.Kind == terms.RuleUnanimous {
		hint += "; to require consent from only the other members, also use rule: {consent_of: " + members + "}"
	} else if s.Rule.Of == terms.Members && s.Rule.Among == nil {
		hint += "; to count only the other members' votes, also use rule: {share: " + WriteText(share) + ", among: " + members + "}"
	}
	p.problem(v.pos, v.path, hint, `only members can have a veto, but "members" does not include %s`,
		joinWords(all[len(s.Members):], "and"))
}

// silence reads the key "silence" of a stage, or of those who extend an agreement.
func (p *parser) silence(of value, rule *terms.Rule) terms.Silence {
	v, given := of.get("silence")
	switch {
	case !given:
		return ""
	case v.is("consent"):
		return terms.SilenceConsent
	case v.is("absent"), v.is("abstain") && !countsAbstentions(rule):
		return terms.SilenceAbsent
	case v.is("abstain"):
		p.problem(v.pos, v.path, `use "silence: absent", and add an "abstain" step for each abstaining member`,
			`"silence: abstain" cannot be used with this rule, because members that do not vote would count as present`)
	default:
		p.problem(v.pos, v.path, `use "silence: consent" to count silence as a yes, or "silence: absent" to count it as absence`,
			"unknown silence mode %s (available: absent, consent); an objection requires an explicit move", quote(p.word(v)))
	}
	return ""
}

// countsAbstentions reports whether it matters to a rule if a member abstains or is absent.
func countsAbstentions(r *terms.Rule) (counts bool) {
	eachRule(r, func(part *terms.Rule) {
		counts = counts || part.Kind == terms.RuleQuorum || part.Of == terms.Present
	})
	return counts
}

// listedPlans returns the first key under which a condition has a list of plans, or "".
func listedPlans(v value) string {
	for _, e := range v.entries {
		if e.value.kind == list && slices.Contains([]string{"plan", "to", "in", "violated"}, e.key) {
			return e.key
		}
	}
	return ""
}

// perPlan returns a copy of a condition for each plan that it lists. All of them must hold.
func (p *parser) perPlan(v value) []value {
	key := listedPlans(v)
	copies := p.perItem(v.lacking("not"), key)
	if len(copies) == 0 {
		p.reject(v.at(key), "expected at least one plan")
	} else if len(copies) > 1 && readKey(v, "not", p.bool) {
		parts := strings.Join(namesOf(copies, func(x *value) string { return x.yaml() }), ", ")
		hint := fmt.Sprintf(`for "neither", use {any: [%s], not: true}; for "not both", use {all: [%[1]s], not: true}`, parts)
		p.problem(v.at(key).pos, v.path, hint, `a list of plans with "not" is ambiguous: it could mean "neither" or "not both"`)
		return nil
	}
	return copies
}

// perItem returns a copy of a mapping for each item of the list under a key, with that item in place of the list.
func (p *parser) perItem(v value, key string) (copies []value) {
	for _, item := range v.at(key).asList() {
		p.addWork(item.pos, 10*nodeWork*len(v.entries)) // several lists multiply
		copies = append(copies, v.withValue(key, item))
	}
	return copies
}

// withValue returns a copy of a mapping in which one of its keys has another value.
func (v value) withValue(key string, to value) value {
	entries := slices.Clone(v.entries)
	entries[v.index(key)].value = to.node
	return v.withEntries(entries)
}

// checkOnePlan refuses a list of plans after the verb of a move.
func (p *parser) checkOnePlan(verb string, what value) {
	plans := what.asList()
	isPlan := func(x value) bool { return p.scenario.Plan(p.withPlanID(x).text) != nil }
	if len(plans) > 1 && every(plans, isPlan) {
		moves := namesOf(plans, func(x *value) string { return verb + ": " + x.yaml() })
		p.reject(what, "a move applies to a single plan; use separate steps with %s", joinWords(moves, "and"))
	}
}
