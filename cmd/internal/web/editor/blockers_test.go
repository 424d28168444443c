package editor_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestAllOutputsNameTheSameBlockers compares "expect" with the report, a sweep, the pages, and the standings that a
// briefing words. None may name a capital whose vote a fault kept out.
func TestAllOutputsNameTheSameBlockers(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(100)) {
		for _, story := range []string{grown.Several(seed + 1), grown.Overlapping(seed)} {
			story = []string{story, withPolicies(story), story + "answers_wait: false\n"}[seed%3]
			if s, err := scenarios.Parse("talks.yaml", []byte(story)); err == nil && replay.Raft(nil).Check(t.Context(), s) != nil {
				continue // it has a veto by a capital that has none, so no command plays it
			}
			blockersOf(t, story)
		}
	}
}

// withPolicies leaves the votes of three capitals of a story to policies, of which one stays silent.
func withPolicies(story string) string {
	story = strings.Replace(story, "capitals: [north, south, isle, hill, lake]", "capitals: {north: {}, south: {}, "+
		"isle: {policy: {replies_in: 30h}}, hill: {policy: {replies_in: 2d}}, lake: {policy: {otherwise: silence}}}", 1)
	return regexp.MustCompile(`(?m)^.*(consent|object|abstain|veto): .*(isle|hill|lake).*\n`).ReplaceAllString(story, "")
}

func TestWhoBlocksBesideFaults(t *testing.T) {
	const crash, consent = "{at: day 2, crash: c}, ", "{at: day 3, consent: truce, by: [b, c]}"
	for _, c := range []struct{ name, policy, script, want string }{
		{"a crash loses a consent", "{}", crash + consent, ""},
		{"a crash stops a policy", "{policy: {replies_in: 2d}}", crash + "{at: day 3, consent: truce, by: b}", ""},
		{"a policy never hears of the vote", "{policy: {replies_in: 2d}}", "{at: 0h, isolate: c}, {at: day 3, consent: truce, by: b}", ""},
		{"a capital chooses not to vote", "{}", "{at: day 3, consent: truce, by: b}", "c"},
		{"a silent policy crashes", "{policy: {otherwise: silence}}", crash + "{at: day 3, consent: truce, by: b}", "c"},
		{"one is silent, one is kept out", "{}", crash + "{at: day 3, consent: truce, by: c}", "b"},
		{"a crash loses a change of mind", "{}", "{at: 3h, object: truce, by: c}, " + crash + consent, ""},
		{"a crash loses a second no", "{}", "{at: 3h, object: truce, by: c}, " + crash + "{at: day 3, object: truce, by: c}", "c"},
	} {
		story := fmt.Sprintf("format: 2\ncapitals: {a: {}, b: {}, c: %s}\nscript: [{at: 1h, propose: truce, by: a}, %s]\n", c.policy, c.script)
		if got := strings.Join(blockersOf(t, story)[0], " "); got != c.want {
			t.Errorf("%s: blocked by %q, want %q", c.name, got, c.want)
		}
	}
}

// blockersOf plays a story, and returns whom "blocked_by" finds for each plan. It checks that all outputs agree.
func blockersOf(t *testing.T, story string) (all [][]string) {
	t.Helper()
	s, err := scenarios.Parse("talks.yaml", []byte(story))
	if err != nil {
		t.Fatalf("%v in\n%s", err, story)
	}
	for _, p := range s.Plans {
		s.Expect = append(s.Expect, model.Expectation{Text: p.ID, Plan: p.ID, BlockedBy: []string{s.Charter.Capitals[0].ID}})
	}
	swept, err := sweep.New(sweep.Config{Text: story, Runs: 2, Seed: 1}, s)
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), swept.Variant(1), sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	result, words, page := swept.ResultOf(1, r), wording.WordsFor(r), recap.NewConference(r.Scenario)
	page.Learn(r.Timeline)
	page.Wording.Book.Know(account.RunOf(r.Scenario, r))
	page.Follow(r.Record)
	page.Wording.Book.End(r.EndedAt)
	for _, f := range r.Findings {
		v := &r.Plans[slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == f.Text })]
		want := slices.Sorted(slices.Values(f.Facts.Blockers))
		all = append(all, want)
		check := func(output string, got []string) {
			if slices.Sort(got); !slices.Equal(got, want) {
				t.Errorf("%s: expect has the blockers %v, and %s has %v in\n%s", v.ID, want, output, got, story)
			}
		}
		told := words.Book.Plan(v)
		check("the short report", namedIn(s, strings.Join(words.Blockers(told), " ")))
		var inSweep, inBriefing []string
		for _, b := range result.Plans[v.ID].Blocked {
			inSweep = append(inSweep, b.Capitals...)
		}
		if result.Plans[v.ID].Outcome != sweep.Unknown {
			check("the sweep", inSweep)
		}
		for _, x := range page.Standings(v, true) {
			if x.Needed {
				inBriefing = append(inBriefing, x.Party)
			}
		}
		check("the briefing", inBriefing)

		var ending string
		for _, l := range words.EndingOf(told, wording.Circumstances{}).Lines {
			ending += l.Text + " "
		}
		blamed := slices.Concat(told.With(account.KeptOut), lostConsents(r, v))
		if kept := wording.Without(blamed, wording.Without(blamed, want)); len(kept) > 0 {
			t.Errorf("%s: a fault kept out the votes of the blockers %v in\n%s", v.ID, kept, story)
		}
		if unnamed := wording.Without(want, namedIn(s, ending)); len(unnamed) > 0 {
			t.Errorf("%s: the report leaves out the blockers %v: %s in\n%s", v.ID, unnamed, ending, story)
		}
		accusations := strings.Join(blames.FindAllString(ending+page.Recorded(v).Headline, -1), " ")
		if others := wording.Without(namedIn(s, accusations), want); len(others) > 0 && v.Agreement == nil {
			t.Errorf("%s: the report or the page blames %v: %s in\n%s", v.ID, others, accusations, story)
		}
	}
	return all
}

// blames finds the sentences that put a failure down to capitals.
var blames = regexp.MustCompile(`[^.:;]+ (did not vote|not consented|objected|vetoed|abstained)\.`)

// namedIn returns the capitals whose names a text has.
func namedIn(s *model.Scenario, text string) (ids []string) {
	for _, c := range s.Charter.Capitals {
		if regexp.MustCompile(`\b` + s.Charter.Name(c.ID) + `\b`).MatchString(text) {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// lostConsents returns the capitals whose consent to the last text of a plan was never recorded.
func lostConsents(r *sim.Report, v *terms.PlanView) (ids []string) {
	for _, it := range r.Timeline {
		m := it.Move
		isConsent := m != nil && m.Verb == terms.VerbConsent && m.Plan == v.ID && m.Version == v.Version
		if isConsent && m.Fate.IsKeptOut() && m.Fate.Made < v.DecidedAt {
			ids = append(ids, m.Capital)
		}
	}
	return ids
}
