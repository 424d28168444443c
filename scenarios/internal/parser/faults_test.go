package parser_test

import (
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestFaults(t *testing.T) {
	km, mk := model.Link{From: "kyiv", To: "moscow"}, model.Link{From: "moscow", To: "kyiv"}
	pl, lp := model.Link{From: "paris", To: "london"}, model.Link{From: "london", To: "paris"}
	for src, want := range map[string]model.Fault{
		"cut: [kyiv, moscow]":                               {Kind: model.FaultCut, Links: []model.Link{km, mk}},
		"cut: {from: kyiv, to: moscow}":                     {Kind: model.FaultCut, Links: []model.Link{km}},
		"cut: {from: kyiv, to: moscow}, only: entries":      {Kind: model.FaultCut, Links: []model.Link{km}, LosesEntries: true},
		"cut: [[kyiv, moscow], {from: paris, to: london}]":  {Kind: model.FaultCut, Links: []model.Link{km, mk, pl}},
		"cut: [paris, parties]":                             {Kind: model.FaultCut, Links: []model.Link{{From: "paris", To: "kyiv"}, {From: "kyiv", To: "paris"}, {From: "paris", To: "moscow"}, {From: "moscow", To: "paris"}}},
		"cut: [parties, parties]":                           {Kind: model.FaultCut, Links: []model.Link{km, mk}},
		"isolate: kyiv":                                     {Kind: model.FaultIsolate, Capitals: []string{"kyiv"}},
		"partition: [[kyiv, london], [moscow], paris]":      {Kind: model.FaultPartition, Sides: [][]string{{"kyiv", "london"}, {"moscow"}, {"paris"}}},
		"slow: {link: [kyiv, moscow], by: 200ms}":           {Kind: model.FaultSlow, Links: []model.Link{km, mk}, By: 200 * time.Millisecond},
		"slow: {from: kyiv, to: moscow, by: 1.5s}":          {Kind: model.FaultSlow, Links: []model.Link{km}, By: 1500 * time.Millisecond},
		"slow: [kyiv, moscow], by: 200ms":                   {Kind: model.FaultSlow, Links: []model.Link{km, mk}, By: 200 * time.Millisecond},
		"slow: {link: {from: kyiv, to: moscow}}, by: 200ms": {Kind: model.FaultSlow, Links: []model.Link{km}, By: 200 * time.Millisecond},
		"drop: {link: [kyiv, moscow], rate: 30%}":           {Kind: model.FaultDrop, Links: []model.Link{km, mk}, Rate: 0.3},
		"drop: [kyiv, moscow], rate: 0.3":                   {Kind: model.FaultDrop, Links: []model.Link{km, mk}, Rate: 0.3},
		"drop: {from: kyiv, to: moscow, rate: 1}":           {Kind: model.FaultDrop, Links: []model.Link{km}, Rate: 1},
		"heal: [kyiv, moscow]":                              {Kind: model.FaultHeal, Links: []model.Link{km, mk}},
		"heal: kyiv":                                        {Kind: model.FaultHeal, Capitals: []string{"kyiv"}},
		"heal: [kyiv]":                                      {Kind: model.FaultHeal, Capitals: []string{"kyiv"}},
		"heal: [kyiv, london, paris]":                       {Kind: model.FaultHeal, Capitals: []string{"kyiv", "london", "paris"}},
		"heal: everything":                                  {Kind: model.FaultHeal},
		"heal: all":                                         {Kind: model.FaultHeal},
		"heal: true":                                        {Kind: model.FaultHeal},
		"heal: ":                                            {Kind: model.FaultHeal},
		"heal: {from: kyiv, to: moscow}":                    {Kind: model.FaultHeal, Links: []model.Link{km}},
		"heal: [[kyiv, moscow], [paris, london]]":           {Kind: model.FaultHeal, Links: []model.Link{km, mk, pl, lp}},
		"hold: {from: kyiv, to: moscow}":                    {Kind: model.FaultHold, Links: []model.Link{km}},
		"hold: {link: [kyiv, moscow]}":                      {Kind: model.FaultHold, Links: []model.Link{km, mk}},
		"release: [kyiv, moscow]":                           {Kind: model.FaultRelease, Links: []model.Link{km, mk}},
		"crash: [kyiv, moscow]":                             {Kind: model.FaultCrash, Capitals: []string{"kyiv", "moscow"}},
		"restart: parties":                                  {Kind: model.FaultRestart, Capitals: []string{"kyiv", "moscow"}},
		"wipe: ankara":                                      {Kind: model.FaultWipe, Capitals: []string{"ankara"}},
		"chair: paris":                                      {Kind: model.FaultChair, Capitals: []string{"paris"}},
	} {
		s := mustParse(t, "script: [{at: 1d, "+src+"}]")
		testutil.CheckEqual(t, src, *s.Script[0].Fault, want)
		if s.Script[0].Move != nil || !strings.HasPrefix(s.Script[0].Text, "at 1d: "+string(want.Kind)) {
			t.Errorf("%s: got the move %v and the text %q, want no move, and a text that begins with %q", src, s.Script[0].Move, s.Script[0].Text, "at 1d: "+string(want.Kind))
		}
	}
	s := mustParse(t, "script: [{at: 0, release: kyiv}, {at: 0, cut: [[kyiv, moscow], {from: paris, to: kyiv}]}, {at: 0, drop: [kyiv, paris], rate: 30%}]")
	testutil.CheckEqual(t, "number of links of kyiv", len(s.Script[0].Fault.Links), 8)
	testutil.CheckEqual(t, "text of cut", s.Script[1].Text, "at 0h: cut [[kyiv, moscow], {from: paris, to: kyiv}]")
	testutil.CheckEqual(t, "text of drop", s.Script[2].Text, "at 0h: drop [kyiv, paris], rate 30%")
}

func TestCutEverything(t *testing.T) {
	s := mustParse(t, "script: [{at: 1d, cut: everything}, {at: 2d, drop: everything, rate: 50%}]")
	testutil.CheckEqual(t, "the links", s.Script[0].Fault.Links, s.Script[1].Fault.Links)
	n := len(s.Charter.Capitals)
	testutil.CheckEqual(t, "their number", len(s.Script[0].Fault.Links), n*(n-1))
}
