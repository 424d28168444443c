package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// This file answers guesses at voting weights. A weight needs a place, a name and a rule that counts it,
// and one message gives all three.

// Words in the keys under which authors put a weight. The first kind does not say what is weighed.
var (
	unnamedWeightWords = []string{"weight", "weights"}
	namedWeightWords   = []string{"vote", "votes", "seats", "shares", "population", "power"}
)

// defaultWeightName is the name that a hint gives to a weight if the file has none.
const defaultWeightName = "votes"

// strayWeight is a number that is meant as a weight, as in berlin: {weight: 10} or berlin: 10.
type strayWeight struct {
	capital string
	name    string       // "" if the key does not name the weight
	at      syntax.Value // the key, or the number if it has no key
	number  syntax.Value
}

// rejectStrayWeights reports all stray weights of the capitals in one message. It returns the weights that are meant,
// by capital, so that the rules can be checked against them.
func (p *Parser) rejectStrayWeights(capitals syntax.Value) map[string][]terms.Weight {
	strays := p.strayWeights(capitals)
	if len(strays) == 0 {
		return nil
	}
	meant, fixes := p.placeWeights(strays)
	first := strays[0]
	hint := fixes + p.weightedRuleCure(meant[first.capital][0].Name)
	if lacking := withoutWeights(capitals, meant); len(lacking) > 0 {
		hint += "; a capital without a weight counts as 0, so check " + message.JoinWords(lacking, "and")
	}
	p.Problem(first.at.Pos, first.at.Path, hint, `a voting weight needs a name, and belongs under "weights"`)
	for _, x := range strays[1:] {
		p.Follows(x.at)
	}
	return meant
}

// withoutWeights lists the capitals that can vote, and have neither a weight nor a stray one.
func withoutWeights(capitals syntax.Value, meant map[string][]terms.Weight) (ids []string) {
	for _, e := range capitals.Pairs() {
		v := capitals.ValueOf(e)
		if meant[e.Key] == nil && !v.Has("weights") && !v.At("role").Is(string(terms.Observer)) {
			ids = append(ids, e.Key)
		}
	}
	return ids
}

// strayWeights returns the stray weights of the capitals, in the order of the file.
func (p *Parser) strayWeights(capitals syntax.Value) (all []strayWeight) {
	var counted []string
	for _, capital := range capitals.Pairs() {
		v := capitals.ValueOf(capital)
		if isWeight(v.Node) {
			all = append(all, strayWeight{capital: capital.Key, at: v, number: v})
		}
		for _, e := range v.Pairs() {
			isOtherKey := e.Key != "weights" && syntax.IsAmong(e.Key, syntax.KeysOf["capital"])
			if isOtherKey || !isWeight(e.Value) {
				continue
			}
			if counted == nil {
				counted = p.countedWeights()
			}
			stray := strayWeight{capital: capital.Key, at: v.KeyOf(e), number: v.ValueOf(e)}
			if slices.Contains(counted, e.Key) || hasWordOf(e.Key, namedWeightWords) {
				stray.name = e.Key
			}
			if stray.name != "" || hasWordOf(e.Key, unnamedWeightWords) {
				all = append(all, stray)
			}
		}
	}
	return all
}

// isWeight reports whether a node is a number that can be a weight.
func isWeight(n *syntax.Node) bool {
	number, err := spelling.Number(n.Text)
	return n.Kind == syntax.Scalar && err == nil && number >= 0
}

// placeWeights names each stray weight. It returns the weights by capital, and the hint that writes them.
func (p *Parser) placeWeights(strays []strayWeight) (meant map[string][]terms.Weight, hint string) {
	meant = map[string][]terms.Weight{}
	usualName := p.usualWeightName()
	var capitals []string
	pairs := map[string][]string{}
	for _, x := range strays {
		if meant[x.capital] == nil {
			capitals = append(capitals, x.capital)
		}
		name := cmp.Or(x.name, usualName)
		number, _ := spelling.Number(x.number.Text) // isWeight has checked the text
		meant[x.capital] = append(meant[x.capital], terms.Weight{Name: name, Value: number})
		pairs[x.capital] = append(pairs[x.capital], spelling.WriteText(name)+": "+x.number.AsTyped())
	}
	fixes := syntax.NamesOf(capitals, func(capital *string) string {
		return fmt.Sprintf("weights: {%s} under %s", strings.Join(pairs[*capital], ", "), *capital)
	})
	return meant, "use " + message.JoinWords(fixes, "and")
}

// weightsTableCure returns the hint on a table such as weights: {berlin: 10, paris: 8}, or "" for any other entry.
func (p *Parser) weightsTableCure(v syntax.Value, e syntax.Entry) string {
	if !hasWordOf(e.Key, unnamedWeightWords) {
		return ""
	}
	table := v.ValueOf(e)
	var strays []strayWeight
	for _, row := range table.Pairs() {
		if !isWeight(row.Value) {
			return ""
		}
		strays = append(strays, strayWeight{capital: row.Key, number: table.ValueOf(row)})
	}
	if len(strays) == 0 {
		return ""
	}
	_, fixes := p.placeWeights(strays)
	return "each weight belongs to its capital, so " + fixes + p.weightedRuleCure(p.usualWeightName())
}

// countedWeights lists the weights that the rules of the file name, before the rules have been read.
func (p *Parser) countedWeights() []string {
	names := []string{}
	if p.whole.Node == nil {
		return names
	}
	p.whole.Each(func(n *syntax.Node) {
		of := n.Field("of")
		isWeightedRule := of != nil && n.HasField("share", "weight")
		if isWeightedRule && !slices.Contains([]string{"", terms.Members, terms.Cast, terms.Present}, of.Text) {
			names = append(names, of.Text)
		}
	})
	return names
}

// usualWeightName returns the name for a weight that has none: the name that a rule or another capital uses, if any.
func (p *Parser) usualWeightName() string {
	names := p.countedWeights()
	for _, capital := range p.whole.Field("capitals").Pairs() {
		for _, weight := range capital.Value.Field("weights").Pairs() {
			names = append(names, weight.Key)
		}
	}
	return append(names, defaultWeightName)[0]
}

// weightedRuleCure ends a hint with the rule that counts a weight. It returns "" if the file has such a rule.
func (p *Parser) weightedRuleCure(name string) string {
	if p.whole.Node == nil || slices.Contains(p.countedWeights(), name) {
		return ""
	}
	const lead = "; to count the weights, use "
	written := p.whole.Field("procedure").Field("rule")
	switch {
	case !p.written.HasField("procedure", "procedures"):
		return lead + fmt.Sprintf("procedure: {rule: %s, window: %s}", weightedMajority(name), p.suggestWindow())
	case written == nil:
	case spelling.Key(written.Text) == "majority":
		return lead + "rule: " + weightedMajority(name)
	case isShare(written.Text):
		return lead + "rule: " + weightedRule("share: "+written.YAML(), name)
	case slices.ContainsFunc(written.Entries, isMisplacedShare): // that mistake has its own hint
		return ""
	case written.HasField("share", "weight") && !written.HasField("of"):
		clauses := strings.Join(syntax.NamesOf(written.Entries, (*syntax.Entry).Pair), ", ")
		return lead + "rule: " + weightedRule(clauses, name)
	}
	return lead + "a rule such as " + weightedMajority(name)
}

// weightedRuleHint returns the hint on a rule with a name such as "weighted majority".
func (p *Parser) weightedRuleHint() string {
	const lead = "for more than half of the weights, use rule: "
	if names := p.weightNames(); len(names) > 0 {
		return lead + weightedMajority(names[0])
	}
	return lead + weightedMajority(defaultWeightName) + ", and give each capital a weight, as in weights: {votes: 10}"
}

// weightedRule writes a rule whose clauses count a weight.
func weightedRule(clauses, name string) string {
	return "{" + clauses + ", of: " + spelling.WriteText(name) + "}"
}

// weightedMajority writes the rule that needs more than half of a weight.
func weightedMajority(name string) string { return weightedRule(`share: "> 50%"`, name) }

// isMisplacedShare reports whether a clause that takes a number has a share, as in weight: 65%.
// Without its sign, that would be a much weaker rule.
func isMisplacedShare(e syntax.Entry) bool {
	if e.Key != "weight" && e.Key != "yes" {
		return false
	}
	_, rest := spelling.Comparison(e.Value.Text)
	_, notNumber := spelling.Number(rest)
	return notNumber != nil && isValidShare(e.Value.Text)
}

// withShares writes a rule with the key "share" for each misplaced share. A weight without a name gets the usual one.
func withShares(rule *syntax.Node, usualWeight string) string {
	of := "of: " + spelling.WriteText(usualWeight)
	if named := rule.Field("of"); named != nil {
		of = "of: " + named.YAML()
	}
	owner := "" // the key to which "of" belongs
	for _, key := range []string{"yes", "share", "weight"} {
		if rule.HasField(key) && (key == "weight" || rule.HasField("of")) {
			owner = key
		}
	}
	var clauses []string
	shares := 0
	for _, e := range rule.Entries {
		clause, isShare := e.Pair(), isMisplacedShare(e) || e.Key == "share"
		if isShare {
			clause = "share: " + e.Value.YAML()
			shares++
		}
		if e.Key == owner {
			clause += ", " + of
		}
		if among := rule.Field("among"); among != nil && (isShare || e.Key == "yes" || e.Key == "quorum") {
			clause += ", among: " + among.YAML()
		}
		if e.Key != "of" && e.Key != "among" {
			clauses = append(clauses, clause)
		}
	}
	if shares > 1 || rule.HasField("among") && len(clauses) > 1 { // a mapping has each key only once
		return "{all: [{" + strings.Join(clauses, "}, {") + "}]}"
	}
	return "{" + strings.Join(clauses, ", ") + "}"
}
