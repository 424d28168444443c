package dealsearch

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestCommandsAgree compares what analyze, why and the workbench say with playing every text.
func TestCommandsAgree(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: three commands on many files")
	}
	engine := editor.New(editor.LocalPlayer(), page.Film)
	for seed := range seeds(25, 100) {
		src := grown.Random(seed)
		s := parse(t, src)
		b := newTruth(t, s)
		fail := func(format string, args ...any) {
			t.Helper()
			t.Fatalf("seed %d: %s\n%s", seed, fmt.Sprintf(format, args...), src)
		}
		fewest := 0
		if !b.canPass {
			if ways := b.ways(); ways != nil {
				fewest = b.fewestConcessions(ways)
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
		scripted := slices.ContainsFunc(s.Parties[1:], func(p model.Party) bool { return p.Policy == nil })
		want := "" // with a party that only the script plays, an answer can suppose its consent
		switch head := board.Answer.Headline; {
		case scripted:
		case head == "It is in force." && isAdopted(t, s): // silence can adopt a draft that breaks a link
		case fewest > 0:
			want = "No deal exists"
		case b.canPass && strings.HasPrefix(head, "A deal is possible only by leaving out"):
		case b.canPass && b.nearest > 0:
			want = "A deal is " + [...]string{1: "one change", "two changes", "three changes", "four changes"}[b.nearest] + " away."
		case b.canPass && strings.Contains(firstSentence(head), "deal"):
			fail("the workbench says %q, but the draft can pass", head)
		}
		if head := board.Answer.Headline; !strings.HasPrefix(head, want) || !scripted && !strings.HasPrefix(lead, head) {
			fail("the workbench says %q and analyze %q, want %q", head, lead, want)
		}
	}
}

func firstSentence(text string) string {
	first, _, _ := strings.Cut(text, ". ")
	return first
}

func isAdopted(t *testing.T, s *model.Scenario) bool {
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return program.Play(s.Seed).Plans[0].Outcome == terms.Adopted
}

// checkAnalyze returns the first sentence of the report, or "" if the file has no limits.
func checkAnalyze(b *truth, fewest int, fail func(string, ...any)) string {
	all, err := deals.Prospects(b.t.Context(), b.s, deals.Options{})
	if err != nil {
		fail("%v", err)
	}
	p, size := all[0], 0
	if len(p.Ways) > 0 {
		size = p.Concessions
	}
	if p.CanPass != b.canPass || p.AllAccept != b.allAccept || !p.Exact || size != fewest && p.Supposes == nil {
		fail("analyze says %+v; want %t, %t and %d limits", p, b.canPass, b.allAccept, fewest)
	}
	sections, _ := deals.Overview(b.t.Context(), b.s, deals.Options{}, nil, nil)
	if sections == nil {
		return ""
	}
	return sections[0].Blocks[0].(chart.Para).Text
}

func checkWhy(b *truth, src, lead string, fail func(string, ...any)) {
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{On: sim.Direct})
	}
	base := b.program.Play(1)
	if base.Plans[0].Outcome == terms.Adopted {
		return
	}
	// Pairs take time, and have a say only in which texts are listed.
	a, err := why.Explain(b.t.Context(), b.s, base, player, why.Options{Plan: "draft", Seed: 1, Singles: !b.canPass, Limit: 1000, Places: edit.Locate("-", []byte(src))})
	if err != nil {
		fail("%v", err)
	}
	if *a.Prospect != (why.Prospect{CanPass: b.canPass, AllAccept: b.allAccept, Exact: true}) || strings.Contains(lead, "deal") && a.Facts[0].Text != lead && len(a.Facts[0].Capitals) > 0 && b.s.Requirements == nil {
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
			if fewest = min(fewest, sets); b.breaksLink(parse(b.t, f.File).Plans[0].Draft.Terms) && b.canPass {
				fail("why lists a text that breaks a link: %+v", f.Changes)
			}
		}
	}
	if fewest != b.nearest && !b.breaksLink(b.s.Plans[0].Draft.Terms) {
		fail("why lists a text with %d changes, but the nearest has %d (%d: none)", fewest, b.nearest, none)
	}
}
