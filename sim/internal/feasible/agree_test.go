package feasible_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/page"
	"github.com/parley-sim/parley/sim/workbench"
)

// TestCommandsAgree compares what analyze, why and the workbench say with playing every text.
func TestCommandsAgree(t *testing.T) {
	engine := workbench.New(workbench.LocalPlayer(), page.Film)
	for seed := range seeds(25, 500) {
		src := random(seed)
		s := parse(t, src)
		b := newTruth(t, s)
		fail := func(format string, args ...any) {
			t.Helper()
			t.Fatalf("seed %d: %s\n%s", seed, fmt.Sprintf(format, args...), src)
		}
		fewest := 0
		if !b.canPass {
			if ways := b.ways(); ways != nil {
				fewest = len(ways[0])
			}
		}
		lead := checkAnalyze(b, fewest, fail)
		checkWhy(b, src, lead, fail)

		question, _ := json.Marshal(map[string]string{"text": src, "plan": "draft"})
		answer, err := engine.Ask(t.Context(), "board", question, nil)
		if err != nil {
			fail("%v", err)
		}
		var board struct{ Answer struct{ Headline string } }
		if data, _ := json.Marshal(answer); json.Unmarshal(data, &board) != nil {
			fail("the workbench answers %s", data)
		}
		want := "" // if the script is in the way, the workbench speaks of the draft
		switch head := board.Answer.Headline; {
		case b.play(s.Parties, s.Plans[0].Draft.Terms): // also if it breaks a link
			want = "This draft would be adopted."
			if head == "They have a deal." { // all who were needed have consented in the script
				want = head
			}
		case fewest > 0:
			want = "No deal exists"
		case b.canPass && b.nearest > 0:
			want = "A deal is " + [...]string{1: "one change", "two changes", "three changes", "four changes"}[b.nearest] + " away."
		case b.canPass && strings.HasPrefix(head, "No deal"), !b.canPass && strings.Contains(head, "deal") && !strings.HasPrefix(head, "No deal"):
			fail("the workbench says %q, but a text can pass: %t", head, b.canPass)
		}
		if !strings.HasPrefix(board.Answer.Headline, want) {
			fail("the workbench says %q, want %q", board.Answer.Headline, want)
		}
	}
}

// checkAnalyze returns the first sentence of the report, or "" if the file has no limits.
func checkAnalyze(b *truth, fewest int, fail func(string, ...any)) string {
	all, err := deals.Prospects(b.t.Context(), b.s, deals.Options{})
	if err != nil {
		fail("%v", err)
	}
	p, size := all[0], 0
	if len(p.Ways) > 0 {
		size = len(p.Ways[0].Limits)
	}
	if p.CanPass != b.canPass || p.AllAccept != b.allAccept || !p.Exact || size != fewest {
		fail("analyze says %+v; want %t, %t and %d limits", p, b.canPass, b.allAccept, fewest)
	}
	sections, _ := deals.Overview(b.t.Context(), b.s, deals.Options{}, nil, nil)
	if sections == nil {
		return ""
	}
	lead := sections[0].Blocks[0].(chart.Para).Text
	if strings.HasPrefix(lead, "Yes") != b.canPass {
		fail("analyze says %q, but a text can pass: %t", lead, b.canPass)
	}
	return lead
}

func checkWhy(b *truth, src, lead string, fail func(string, ...any)) {
	player := func(ctx context.Context, s *scenarios.Scenario, _ bool) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{On: sim.Direct})
	}
	base := b.program.Play(1)
	if base.Plans[0].Outcome == terms.Adopted {
		return
	}
	// Pairs take time, and have a say only in which texts are listed.
	a, err := why.Explain(b.t.Context(), b.s, base, player, why.Options{Plan: "draft", Seed: 1, Singles: !b.canPass, Limit: 1000, Places: scenarios.Locate("-", []byte(src))})
	if err != nil {
		fail("%v", err)
	}
	if *a.Prospect != (why.Prospect{CanPass: b.canPass, AllAccept: b.allAccept, Exact: true}) || lead != "" && a.Facts[0].Text != lead {
		fail("why says %+v and %v; want %t, %t and %q", a.Prospect, a.Facts, b.canPass, b.allAccept, lead)
	}
	fewest := none
	for _, f := range a.Flips {
		sets := 0
		for _, c := range f.Changes {
			if c.Kind == why.KindValue && c.Where.How != "remove" {
				sets++
			}
		}
		if sets == f.Size {
			if fewest = min(fewest, sets); b.breaksLink(parse(b.t, f.File).Plans[0].Draft.Terms) && b.canPass && !b.breaksLink(b.s.Plans[0].Draft.Terms) {
				fail("why lists a text that breaks a link: %+v", f.Changes)
			}
		}
	}
	if fewest != b.nearest && !b.breaksLink(b.s.Plans[0].Draft.Terms) {
		fail("why lists a text with %d changes, but the nearest has %d (%d: none)", fewest, b.nearest, none)
	}
}
