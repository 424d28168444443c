package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestExpectations(t *testing.T) {
	day, two := terms.Day, model.Span{Min: 2 * terms.Day, Max: 2 * terms.Day}
	for src, want := range map[string]model.Expectation{
		"{plan: peace, outcome: adopted, within: 1d}":                                                      {Plan: "peace", Outcome: terms.Adopted, Within: &day, Text: "peace is adopted within 1d"},
		"{plan: peace, outcome: open, version: 2, stage: drafting, blocked_by: [kyiv], at: 2d, not: true}": {Plan: "peace", Outcome: terms.Open, Version: 2, Stage: "drafting", BlockedBy: []string{"kyiv"}, At: &two, Not: true, Text: "not: peace is open and is in stage drafting and has version 2 and is blocked by kyiv at 2d"},
		"{plan: peace, blocked_by: kyiv}":                                                                  {Plan: "peace", BlockedBy: []string{"kyiv"}, Text: "peace is blocked by kyiv"},
		"{plan: peace, agreement: in-force, within: 1d}":                                                   {Plan: "peace", Agreement: terms.InForce, Within: &day, Text: "peace is in force within 1d"},
		"{refused: veto, by: kyiv, plan: peace}":                                                           {Refused: terms.VerbVeto, By: []string{"kyiv"}, Plan: "peace", Text: "veto of peace by kyiv is refused"},
		"{refused: amend}":                                                                                 {Refused: terms.VerbAmend, Text: "amend is refused"},
		"{recorded: pledge, by: [kyiv, london], within: 1d}":                                               {Recorded: terms.VerbPledge, By: []string{"kyiv", "london"}, Within: &day, Text: "pledge by kyiv and london is recorded within 1d"},
		"{pledged: troops}":                                                                                {Condition: &terms.Condition{Pledged: "troops", ByAtLeast: 1}, Text: "troops is pledged by at least 1"},
		"{pledged: troops, by_at_least: 2, at: 2025-01-03}":                                                {Condition: &terms.Condition{Pledged: "troops", ByAtLeast: 2}, At: &two, Text: "troops is pledged by at least 2 at 2d"},
		"{pledged: troops, by: kyiv}":                                                                      {Condition: &terms.Condition{Pledged: "troops", By: []string{"kyiv"}}, Text: "troops is pledged by kyiv"},
		"{pledged: {troops: {by_at_least: 2}}}":                                                            {Condition: &terms.Condition{Pledged: "troops", ByAtLeast: 2}, Text: "troops is pledged by at least 2"},
		"{pledged: {troops: 2}}":                                                                           {Condition: &terms.Condition{Pledged: "troops", ByAtLeast: 2}, Text: "troops is pledged by at least 2"},
		"{leader: paris, at: 2d}":                                                                          {Leader: "paris", At: &two, Text: "paris's node is the Raft leader at 2d"},
		"{elections: 1..3}":                                                                                {Elections: &model.Range{Min: 1, Max: 3}, Text: "the number of Raft elections is 1 to 3"},
		"{elections: 0}":                                                                                   {Elections: &model.Range{Min: 0, Max: 0}, Text: "the number of Raft elections is 0"},
	} {
		for _, list := range []string{"[" + src + "]", src} {
			s := mustParse(t, "expect: "+list)
			want.Pos = s.Expect[0].Pos
			testutil.CheckEqual(t, src, s.Expect, []model.Expectation{want})
		}
	}
}
