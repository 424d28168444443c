package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestConditions(t *testing.T) {
	un := &terms.Test{Term: "force", Op: terms.OpIn, Values: []terms.Value{terms.Choice("un")}}
	for src, want := range map[string]terms.Condition{
		"{consented: [kyiv, moscow], to: peace}":                    {Consented: []string{"kyiv", "moscow"}, To: "peace"},
		"{consented: parties}":                                      {Consented: []string{"kyiv", "moscow"}},
		"{pledged: {force: {by_at_least: 5}}}":                      {Pledged: "force", ByAtLeast: 5},
		"{pledged: {force: 5}}":                                     {Pledged: "force", ByAtLeast: 5},
		"{pledged: {force: {by: kyiv}}}":                            {Pledged: "force", By: []string{"kyiv"}},
		"{pledged: {troops: {total_at_least: 20_000}}}":             {Pledged: "troops", TotalAtLeast: terms.Int(20000)},
		"{pledged: force, by_at_least: 2}":                          {Pledged: "force", ByAtLeast: 2},
		"{pledged: force, by: [kyiv, london]}":                      {Pledged: "force", By: []string{"kyiv", "london"}},
		"{pledged: force}":                                          {Pledged: "force", ByAtLeast: 1},
		"{pledged: {force: }}":                                      {Pledged: "force", ByAtLeast: 1},
		"{plan: peace, is: adopted}":                                {Plan: "peace", Is: "adopted"},
		"{plan: peace, is: in-force}":                               {Plan: "peace", Is: "in-force"},
		"{plan: peace, is: drafting}":                               {Plan: "peace", Is: "drafting"},
		"{plan: peace, is: [rejected, lapsed]}":                     {Any: []terms.Condition{{Plan: "peace", Is: "rejected"}, {Plan: "peace", Is: "lapsed"}}},
		"peace":                                                     {Plan: "peace", Is: "adopted"},
		"{force: un}":                                               {Test: un},
		"{term: {force: un}}":                                       {Test: un},
		"{force: un, in: peace}":                                    {Test: un, To: "peace"},
		"{force: {set: false}}":                                     {Test: &terms.Test{Term: "force", Op: terms.OpUnset}},
		"{force: {set: true}}":                                      {Test: &terms.Test{Term: "force", Op: terms.OpSet}},
		`{force: "!= un"}`:                                          {Test: &terms.Test{Term: "force", Op: terms.OpNot, Values: un.Values}},
		"{force: [un, none]}":                                       {Test: &terms.Test{Term: "force", Op: terms.OpIn, Values: []terms.Value{terms.Choice("un"), terms.Choice("none")}}},
		`{troops: "<= 1500"}`:                                       {Test: &terms.Test{Term: "troops", Op: terms.OpAtMost, Values: []terms.Value{terms.Quantity(terms.Int(1500))}}},
		`{length: "> 20d"}`:                                         {Test: &terms.Test{Term: "length", Op: terms.OpMore, Values: []terms.Value{terms.Span(20 * terms.Day)}}},
		`{length: "<20d"}`:                                          {Test: &terms.Test{Term: "length", Op: terms.OpLess, Values: []terms.Value{terms.Span(20 * terms.Day)}}},
		"{guards: [paris, london]}":                                 {Test: &terms.Test{Term: "guards", Op: terms.OpIn, Values: []terms.Value{terms.Set("london", "paris")}}},
		"{guards: [[paris], [london]]}":                             {Test: &terms.Test{Term: "guards", Op: terms.OpIn, Values: []terms.Value{terms.Set("paris"), terms.Set("london")}}},
		"{all: [peace, {pledged: force}]}":                          {All: []terms.Condition{{Plan: "peace", Is: "adopted"}, {Pledged: "force", ByAtLeast: 1}}},
		"{any: [peace, {pledged: force}]}":                          {Any: []terms.Condition{{Plan: "peace", Is: "adopted"}, {Pledged: "force", ByAtLeast: 1}}},
		"{plan: peace, is: open, pledged: force}":                   {All: []terms.Condition{{Plan: "peace", Is: "open"}, {Pledged: "force", ByAtLeast: 1}}},
		"{pledged: force, by_at_least: 2, by: kyiv}":                {All: []terms.Condition{{Pledged: "force", ByAtLeast: 2}, {Pledged: "force", By: []string{"kyiv"}}}},
		"[peace, {any: [{force: un}, {plan: peace, is: expired}]}]": {All: []terms.Condition{{Plan: "peace", Is: "adopted"}, {Any: []terms.Condition{{Test: un}, {Plan: "peace", Is: "expired"}}}}},
	} {
		s := mustParse(t, "script: [{at: 0, consent: peace, by: kyiv, if: "+src+"}]")
		testutil.CheckEqual(t, src, *s.Script[0].Move.If, want)
	}
	s := mustParse(t, "script: [{when: {consented: kyiv}, after: 1h..2h, say: x, by: kyiv}]")
	testutil.CheckEqual(t, "condition on the only plan", *s.Script[0].When, terms.Condition{Consented: []string{"kyiv"}, To: "peace"})
	testutil.CheckEqual(t, "after", s.Script[0].After, model.Span{Min: terms.Hour, Max: 2 * terms.Hour})
}
