package why_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// checkShortcuts compares the search with one that tries every change in the text of the file. All
// of the answer must be the same, except the numbers of what was tried.
func checkShortcuts(t *testing.T, player testPlayer, text string, o why.Options) {
	t.Helper()
	s := parse(t, text)
	o.Seed, o.Places, o.Limit = s.Seed, edit.Locate("-", []byte(text)), 1000
	base, err := why.PlayUnchanged(t.Context(), s, s.Seed, player.play)
	if err != nil {
		t.Fatal(err)
	}
	var answers [2][]string
	for i := range answers {
		a, err := why.ExplainOnce(t.Context(), s, base, player.play, o, i == 1)
		if err != nil || a.Tried.Unwritten > 0 {
			t.Fatalf("plan %s: got the error %v, or changes that could not be written:\n%s", o.Plan, err, text)
		}
		a.Tried, a.Search = why.Tried{}, ""
		a.Facts = slices.DeleteFunc(a.Facts, func(f why.Fact) bool { return strings.Contains(f.Text, "other combinations of terms") })
		b, _ := json.MarshalIndent(a, "", " ")
		answers[i] = strings.Split(string(b), "\n")
	}
	for i, line := range answers[0] {
		if line != answers[1][i] {
			t.Fatalf("plan %s: line %d of the answer is %s, but without shortcuts it is %s:\n%s", o.Plan, i+1, line, answers[1][i], text)
		}
	}
}

// TestShortcuts checks scenarios with pledges, steps, faults, aliases and many terms.
func TestShortcuts(t *testing.T) {
	texts := map[string]string{"terms": string(grown.Scenario(grown.Terms, 3)), "alias": strings.NewReplacer("b: ,", "b: {policy: {red_lines: [{truce: true}]}},",
		"{terms: {truce: true}}}", "{terms: &same {truce: true}, requires: other}, other: {terms: *same}}").Replace(twoVoters) +
		"script: [{at: 0h, propose: deal, by: a}, {at: 0h, propose: other, by: a}]"}
	texts["based on"] = strings.NewReplacer("&same ", "", ", requires: other", "", "{terms: *same}", "{based_on: deal}").Replace(texts["alias"])
	if !testing.Short() {
		texts["scored"] = string(grown.Scenario(grown.Scored, 4))
		for _, id := range append(scenarios.Library(), scenarios.Ceasefires()...) {
			if s, src := openScenario(t, id); len(s.Charter.Capitals) <= 10 && len(s.Charter.Terms) <= 20 && !s.Bargains() { // larger ones take minutes without shortcuts
				texts[id] = string(src)
			}
		}
	}
	for name, text := range texts {
		t.Run(name, func(t *testing.T) {
			s := parse(t, text)
			for _, p := range s.Plans {
				checkShortcuts(t, newPlayer(t, s), text, why.Options{Plan: p.ID, RaftRuns: 1})
			}
		})
	}
}

// TestIdleTerms checks that terms which matter to nobody cost no runs, and are counted.
func TestIdleTerms(t *testing.T) {
	few := explain(t, testPlayer{t, sim.Direct}, string(grown.Scenario(grown.Terms, 6)), why.Options{}).Tried
	many := explain(t, testPlayer{t, sim.Direct}, string(grown.Scenario(grown.Terms, 60)), why.Options{}).Tried
	if many.Plays != few.Plays || many.Idle != 58*3 {
		t.Errorf("with 60 terms: tried = %+v, want %d runs as with 6 terms, and 3 idle changes for each of 58 terms", many, few.Plays)
	}
}

func BenchmarkExplain(b *testing.B) {
	for _, c := range []struct {
		axis grown.Axis
		n    int
	}{{grown.Terms, 60}, {grown.Scored, 28}, {grown.Plans, 10}} {
		b.Run(fmt.Sprintf("%s=%d", c.axis, c.n), func(b *testing.B) {
			text := string(grown.Scenario(c.axis, c.n))
			for b.Loop() {
				for _, p := range parse(b, text).Plans {
					explain(b, testPlayer{b, sim.Direct}, text, why.Options{Plan: p.ID})
				}
			}
		})
	}
}

// BenchmarkSheet explains all drafts of a spreadsheet with points.
func BenchmarkSheet(b *testing.B) {
	for _, c := range []struct {
		name     string
		sheet    grown.Sheet
		walkAway string
	}{
		{"28-articles-10-drafts", grown.Sheet{Articles: 28, Parties: 5, Drafts: 10}, "120"},
		{"280-articles-2-drafts", grown.Sheet{Articles: 280, Parties: 5, Drafts: 2}, "1204"},
		{"280-articles-no-deal", grown.Sheet{Articles: 280, Parties: 5, Drafts: 2}, "1650"},
	} {
		b.Run(c.name, func(b *testing.B) {
			text := regexp.MustCompile(`walk_away: \d+`).ReplaceAllString(string(c.sheet.Scenario()), "walk_away: "+c.walkAway)
			for b.Loop() {
				for _, p := range parse(b, text).Plans {
					explain(b, testPlayer{b, sim.Direct}, text, why.Options{Plan: p.ID})
				}
			}
		})
	}
}

// TestManyValues checks that a large text gets its nearest deal as a flip, without pairs of values.
func TestManyValues(t *testing.T) {
	text := string(grown.Sheet{Articles: 60, Parties: 5, Drafts: 1}.Scenario())
	a := explain(t, testPlayer{t, sim.Direct}, text, why.Options{})
	if len(a.Flips) == 0 || a.Flips[0].Size < 3 || len(a.Flips[0].Crosses) > 0 || a.Tried.Pairs > 1500 || a.Tried.PairsOfValues == 0 {
		t.Fatalf("want a text that crosses no limit, and few pairs: got %v after %+v", flipsOf(a), a.Tried)
	}
	got := strings.Join(strings.Fields(printed(t, text, a)), " ")
	if !strings.Contains(got, "pairs of changes that involve a term's value were skipped") {
		t.Errorf("the answer does not say what was not tried:\n%s", got)
	}
}
