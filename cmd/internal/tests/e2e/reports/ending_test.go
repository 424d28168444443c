package reports

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestOneEnding checks that the page and why give the reasons of the terminal, in the same words.
func TestOneEnding(t *testing.T) {
	bubble.EnableSeed()
	seeds := depth.Cases(uint64(150))
	if testing.Short() {
		seeds = 12
	}
	compared := map[string]int{}
	for seed := range seeds {
		text, faults := randomTalks(seed)
		text = strings.Replace(text, "start: 2025-03-01\n", "", 1) + faults // rows write dates in another way
		if seed%3 == 0 {
			text = strings.Replace(text, "plans: {", "plans: {aid: {terms: {troops: few}}, ", 1) + "  - {at: 1h, propose: aid, by: london}\n"
		}
		r := playTalks(t, text, sim.Virtual)
		terminal := reporttest.Text(t, &report.Run{Report: r}, reporttest.WideRows)
		readers := map[string]string{"why": whyText(t, r, text)}
		for _, m := range pagePlans[pageEnding](t, r, "") {
			if m.Plan == "truce" {
				readers["the page"] = fmt.Sprint(m)
			}
		}
		told := endingLines(terminal, "truce")
		if len(told["Why"]) > 4 { // only the terminal has room for all
			delete(told, "Why")
		}
		if r.Plans[len(r.Plans)-1].Outcome == "open" { // a page does not blame those who can still vote
			delete(readers, "the page")
		}
		for label, lines := range told {
			for _, line := range lines {
				compared[label]++
				for reader, got := range readers {
					if !strings.Contains(letters(got), letters(line)) {
						t.Errorf("seed %d: %s lacks the line %s %q:\n%s\n%s", seed, reader, label, line, got, text)
					}
				}
			}
		}
	}
	if compared["Why"] == 0 || compared["Faults"] == 0 {
		t.Errorf("compared %v, want lines of both kinds", compared)
	}
}

type pageEnding struct {
	Plan, Headline, Reason string
	Lines                  []struct{ Text string }
}

// endingLines returns the lines "Why" of a plan and, if a fault changed its outcome, the lines "Faults".
func endingLines(terminal, plan string) map[string][]string {
	_, rest, _ := strings.Cut(terminal, "\nResult  "+plan)
	block, _, _ := strings.Cut(rest, "\n\n")
	lines, label := map[string][]string{}, ""
	for _, line := range strings.Split(block, "\n")[1:] {
		if line[0] != ' ' {
			label, _, _ = strings.Cut(line, " ")
		}
		if label == "Why" || label == "Faults" && strings.Contains(block, "CHANGED THE OUTCOME") {
			lines[label] = append(lines[label], strings.TrimPrefix(line[len("Result  "):], plan+": "))
		}
	}
	return lines
}

var notLetters = regexp.MustCompile(`[^a-z0-9]+`)

// letters drops the quotation marks, spaces and commas in which readers may differ.
func letters(s string) string { return notLetters.ReplaceAllString(strings.ToLower(s), "") }

func whyText(t *testing.T, r *sim.Report, text string) string {
	t.Helper()
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.PlayVariant(ctx, s, sim.Options{})
	}
	o := why.Options{Plan: "truce", Seed: r.Seed, Singles: true, RaftRuns: 1, Places: edit.Locate("s.yaml", []byte(text))}
	a, err := why.Explain(t.Context(), r.Scenario, r, player, o)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	var b strings.Builder
	_ = why.WriteText(&b, r.Scenario, []*why.Answer{a}, reporttest.WideRows) // a Builder does not fail
	return b.String()
}
