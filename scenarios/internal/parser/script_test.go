package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestMoves(t *testing.T) {
	thousand := terms.Quantity(terms.Int(1000))
	for src, want := range map[string]terms.Move{
		"propose: peace, by: kyiv": {Verb: terms.VerbPropose, Plan: "peace"},
		"amend: peace, by: kyiv, set: {troops: 1000, force: un}, drop: truce, version: 2": {Verb: terms.VerbAmend, Plan: "peace", Version: 2, Drop: []string{"truce"}, Set: []terms.Setting{{Term: "force", Value: terms.Choice("un")}, {Term: "troops", Value: thousand}}},
		"consent: peace, by: kyiv, if: peace, version: 1, saying: Yes":                    {Verb: terms.VerbConsent, Plan: "peace", Version: 1, Text: "Yes", If: &terms.Condition{Plan: "peace", Is: "adopted"}},
		"object: peace, by: kyiv, version: 3":                                             {Verb: terms.VerbObject, Plan: "peace", Version: 3},
		"abstain: peace, by: kyiv":                                                        {Verb: terms.VerbAbstain, Plan: "peace"},
		"veto: peace, by: kyiv, citing: [force, troops]":                                  {Verb: terms.VerbVeto, Plan: "peace", Citing: []string{"force", "troops"}},
		"lift: peace, by: kyiv":                                                           {Verb: terms.VerbLift, Plan: "peace"},
		"call: peace, by: kyiv":                                                           {Verb: terms.VerbCall, Plan: "peace"},
		"withdraw: peace, by: kyiv":                                                       {Verb: terms.VerbWithdraw, Plan: "peace"},
		"pledge: troops, value: 1000, if: peace, by: kyiv":                                {Verb: terms.VerbPledge, Term: "troops", Value: &thousand, If: &terms.Condition{Plan: "peace", Is: "adopted"}},
		"pledge: {troops: 1000}, by: kyiv":                                                {Verb: terms.VerbPledge, Term: "troops", Value: &thousand},
		"pledge: force, by: kyiv":                                                         {Verb: terms.VerbPledge, Term: "force"},
		"unpledge: troops, by: kyiv":                                                      {Verb: terms.VerbUnpledge, Term: "troops"},
		"leave: true, by: kyiv":                                                           {Verb: terms.VerbLeave},
		"leave: , by: kyiv":                                                               {Verb: terms.VerbLeave},
		"leave: kyiv":                                                                     {Verb: terms.VerbLeave},
		"leave: kyiv, by: kyiv":                                                           {Verb: terms.VerbLeave},
		"return: [kyiv]":                                                                  {Verb: terms.VerbReturn},
		"report: peace, by: kyiv, against: moscow, of: truce":                             {Verb: terms.VerbReport, Plan: "peace", Of: []string{"truce"}, Against: "moscow"},
		"report: violation, of: peace, against: moscow, by: kyiv":                         {Verb: terms.VerbReport, Plan: "peace", Against: "moscow"},
		"report: violation, of: [truce, force], against: moscow, by: kyiv":                {Verb: terms.VerbReport, Plan: "peace", Of: []string{"truce", "force"}, Against: "moscow"},
		"report: truce, against: moscow, by: kyiv":                                        {Verb: terms.VerbReport, Plan: "peace", Of: []string{"truce"}, Against: "moscow"},
		"report: true, against: moscow, by: kyiv":                                         {Verb: terms.VerbReport, Plan: "peace", Against: "moscow"},
		"report: A drone over Kyiv, against: moscow, by: kyiv, saying: no":                {Verb: terms.VerbReport, Plan: "peace", Against: "moscow", Incident: "A drone over Kyiv", Text: "no"},
		"denounce: peace, by: kyiv":                                                       {Verb: terms.VerbDenounce, Plan: "peace"},
		"extend: peace, by: kyiv":                                                         {Verb: terms.VerbExtend, Plan: "peace"},
		"extend: peace, by: kyiv, for: 2w":                                                {Verb: terms.VerbExtend, Plan: "peace", For: 14 * terms.Day},
		"say: We are ready, by: kyiv":                                                     {Verb: terms.VerbSay, Text: "We are ready"},
	} {
		s := mustParse(t, "script: [{at: 1d, settle: false, "+src+"}]")
		x := s.Script[0]
		testutil.CheckEqual(t, src, *x.Move, want)
		testutil.CheckEqual(t, src+": capitals, NoSettle, fault and time", []any{x.By, x.NoSettle, x.Fault, *x.At}, []any{[]string{"kyiv"}, true, (*model.Fault)(nil), model.Span{Min: terms.Day, Max: terms.Day}})
	}
	s := mustParse(t, `start: 2025-03-02T15:00:00Z
script:
  - {at: 2025-03-03T18:00:00+02:00, say: x, by: kyiv}
  - {at: 2025-03-03, say: x, by: kyiv}
  - {at: 1d..36h, say: x, by: kyiv, settle: true}
  - {at: 0, say: x, by: kyiv}`)
	var at []model.Span
	for _, x := range s.Script {
		at = append(at, *x.At)
	}
	testutil.CheckEqual(t, "times of the steps", at, []model.Span{{Min: 25 * terms.Hour, Max: 25 * terms.Hour}, {Min: 9 * terms.Hour, Max: 9 * terms.Hour}, {Min: terms.Day, Max: 36 * terms.Hour}, {}})
	testutil.CheckEqual(t, "NoSettle of the step with settle: true", s.Script[2].NoSettle, false)
}
