package scenarios

import (
	"strings"
	"testing"
	"time"
)

func TestFaults(t *testing.T) {
	km, mk := Link{"kyiv", "moscow"}, Link{"moscow", "kyiv"}
	pl, lp := Link{"paris", "london"}, Link{"london", "paris"}
	for src, want := range map[string]Fault{
		"cut: [kyiv, moscow]":                               {Kind: FaultCut, Links: []Link{km, mk}},
		"cut: {from: kyiv, to: moscow}":                     {Kind: FaultCut, Links: []Link{km}},
		"cut: {from: kyiv, to: moscow}, only: entries":      {Kind: FaultCut, Links: []Link{km}, LosesEntries: true},
		"cut: [[kyiv, moscow], {from: paris, to: london}]":  {Kind: FaultCut, Links: []Link{km, mk, pl}},
		"cut: [paris, parties]":                             {Kind: FaultCut, Links: []Link{{"paris", "kyiv"}, {"kyiv", "paris"}, {"paris", "moscow"}, {"moscow", "paris"}}},
		"cut: [parties, parties]":                           {Kind: FaultCut, Links: []Link{km, mk}},
		"isolate: kyiv":                                     {Kind: FaultIsolate, Capitals: []string{"kyiv"}},
		"partition: [[kyiv, london], [moscow], paris]":      {Kind: FaultPartition, Sides: [][]string{{"kyiv", "london"}, {"moscow"}, {"paris"}}},
		"slow: {link: [kyiv, moscow], by: 200ms}":           {Kind: FaultSlow, Links: []Link{km, mk}, By: 200 * time.Millisecond},
		"slow: {from: kyiv, to: moscow, by: 1.5s}":          {Kind: FaultSlow, Links: []Link{km}, By: 1500 * time.Millisecond},
		"slow: [kyiv, moscow], by: 200ms":                   {Kind: FaultSlow, Links: []Link{km, mk}, By: 200 * time.Millisecond},
		"slow: {link: {from: kyiv, to: moscow}}, by: 200ms": {Kind: FaultSlow, Links: []Link{km}, By: 200 * time.Millisecond},
		"drop: {link: [kyiv, moscow], rate: 30%}":           {Kind: FaultDrop, Links: []Link{km, mk}, Rate: 0.3},
		"drop: [kyiv, moscow], rate: 0.3":                   {Kind: FaultDrop, Links: []Link{km, mk}, Rate: 0.3},
		"drop: {from: kyiv, to: moscow, rate: 1}":           {Kind: FaultDrop, Links: []Link{km}, Rate: 1},
		"heal: [kyiv, moscow]":                              {Kind: FaultHeal, Links: []Link{km, mk}},
		"heal: kyiv":                                        {Kind: FaultHeal, Capitals: []string{"kyiv"}},
		"heal: [kyiv]":                                      {Kind: FaultHeal, Capitals: []string{"kyiv"}},
		"heal: [kyiv, london, paris]":                       {Kind: FaultHeal, Capitals: []string{"kyiv", "london", "paris"}},
		"heal: everything":                                  {Kind: FaultHeal},
		"heal: all":                                         {Kind: FaultHeal},
		"heal: true":                                        {Kind: FaultHeal},
		"heal: ":                                            {Kind: FaultHeal},
		"heal: {from: kyiv, to: moscow}":                    {Kind: FaultHeal, Links: []Link{km}},
		"heal: [[kyiv, moscow], [paris, london]]":           {Kind: FaultHeal, Links: []Link{km, mk, pl, lp}},
		"hold: {from: kyiv, to: moscow}":                    {Kind: FaultHold, Links: []Link{km}},
		"hold: {link: [kyiv, moscow]}":                      {Kind: FaultHold, Links: []Link{km, mk}},
		"release: [kyiv, moscow]":                           {Kind: FaultRelease, Links: []Link{km, mk}},
		"crash: [kyiv, moscow]":                             {Kind: FaultCrash, Capitals: []string{"kyiv", "moscow"}},
		"restart: parties":                                  {Kind: FaultRestart, Capitals: []string{"kyiv", "moscow"}},
		"wipe: ankara":                                      {Kind: FaultWipe, Capitals: []string{"ankara"}},
		"chair: paris":                                      {Kind: FaultChair, Capitals: []string{"paris"}},
	} {
		s := mustParse(t, "script: [{at: 1d, "+src+"}]")
		checkEqual(t, src, *s.Script[0].Fault, want)
		if s.Script[0].Move != nil || !strings.HasPrefix(s.Script[0].Text, "at 1d: "+string(want.Kind)) {
			t.Errorf("%s: got the move %v and the text %q, want no move, and a text that begins with %q", src, s.Script[0].Move, s.Script[0].Text, "at 1d: "+string(want.Kind))
		}
	}
	s := mustParse(t, "script: [{at: 0, release: kyiv}, {at: 0, cut: [[kyiv, moscow], {from: paris, to: kyiv}]}, {at: 0, drop: [kyiv, paris], rate: 30%}]")
	checkEqual(t, "number of links of kyiv", len(s.Script[0].Fault.Links), 8)
	checkEqual(t, "text of cut", s.Script[1].Text, "at 0h: cut [[kyiv, moscow], {from: paris, to: kyiv}]")
	checkEqual(t, "text of drop", s.Script[2].Text, "at 0h: drop [kyiv, paris], rate 30%")
}

func TestCutEverything(t *testing.T) {
	s := mustParse(t, "script: [{at: 1d, cut: everything}, {at: 2d, drop: everything, rate: 50%}]")
	checkEqual(t, "the links", s.Script[0].Fault.Links, s.Script[1].Fault.Links)
	n := len(s.Charter.Capitals)
	checkEqual(t, "their number", len(s.Script[0].Fault.Links), n*(n-1))
}
