package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestRules(t *testing.T) {
	kyiv, both := []string{"kyiv"}, []string{"kyiv", "moscow"}
	for src, want := range map[string]terms.Rule{
		"{yes: 3}":                               {Kind: terms.RuleYes, N: 3},
		"{weight: 2.5, of: votes}":               {Kind: terms.RuleWeight, Number: terms.Int(5) / 2, Of: "votes"},
		"{share: 55%}":                           {Kind: terms.RuleShare, Number: 550_000, Of: "members"},
		"{share: 0.55, of: members}":             {Kind: terms.RuleShare, Number: 550_000, Of: "members"},
		"{share: 66.67 %, of: votes}":            {Kind: terms.RuleShare, Number: 666_700, Of: "votes"},
		`{share: "> 50%"}`:                       {Kind: terms.RuleShare, Number: 500_000, Of: "members", Strict: true},
		`{share: ">= 50%"}`:                      {Kind: terms.RuleShare, Number: 500_000, Of: "members"},
		"{share: 2/3}":                           {Kind: terms.RuleShare, Number: terms.Int(2), Over: terms.Int(3), Of: "members"},
		`{share: "> 1/3"}`:                       {Kind: terms.RuleShare, Number: terms.Int(1), Over: terms.Int(3), Of: "members", Strict: true},
		`{share: "> 1/2"}`:                       {Kind: terms.RuleShare, Number: terms.Int(1), Over: terms.Int(2), Of: "members", Strict: true},
		"{consent_of: kyiv}":                     {Kind: terms.RuleConsentOf, Capitals: kyiv},
		"{no_objection_from: [parties], yes: 1}": {Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleNoObjectionFrom, Capitals: both}, {Kind: terms.RuleYes, N: 1}}},
		"{unanimous: true}":                      {Kind: terms.RuleUnanimous},
		"unanimous":                              {Kind: terms.RuleUnanimous},
		"{consensus: true}":                      {Kind: terms.RuleConsensus},
		"{consensus_minus: 0}":                   {Kind: terms.RuleConsensusMinus},
		"{all_but: 3}":                           {Kind: terms.RuleAllBut, N: 3},
		"{any: [named, {yes: 4}]}":               {Kind: terms.RuleAny, Rules: []terms.Rule{{Kind: terms.RuleYes, N: 2}, {Kind: terms.RuleYes, N: 4}}},
		"{all: [later, named]}":                  {Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleYes, N: 2}, {Kind: terms.RuleYes, N: 2}}},
		"named":                                  {Kind: terms.RuleYes, N: 2},
		`{weight: 1, share: "> 50%", of: votes}`: {Kind: terms.RuleAll, Rules: []terms.Rule{{Kind: terms.RuleWeight, Number: terms.One, Of: "votes"}, {Kind: terms.RuleShare, Number: 500_000, Strict: true, Of: "votes"}}},
	} {
		s := mustParse(t, "rules: {later: named, named: {yes: 2}}\nprocedures: {way: {stages: [{decides: when-won, rule: "+src+"}]}}")
		testutil.CheckEqual(t, src, s.Charter.Procedures[0].Stages[0].Rule, want)
	}
	s := mustParse(t, "procedures: {way: {on_amendment: stay, stages: [{rule: consensus, silence: consent, decides: at-close, window: 90m}]}}")
	testutil.CheckEqual(t, "stage", s.Charter.Procedures[0].Stages[0], terms.Stage{Name: "1", Members: []string{"london", "paris", "kyiv", "moscow"},
		Rule: terms.Rule{Kind: terms.RuleConsensus}, Window: 90 * terms.Minute, Silence: terms.SilenceConsent, Decides: terms.AtClose})
	testutil.CheckEqual(t, "on_amendment", s.Charter.Procedures[0].OnAmendment, terms.Stay)
}
