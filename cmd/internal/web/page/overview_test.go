package page

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// jsonPlan is a plan of "parley run --json".
type jsonPlan struct {
	ID, Outcome, State string
	Version            int
	DecidedBy          string `json:"decided_by"`
	Terms              map[string]any
	Agreement          *struct {
		Status, Since, Until string
		Extensions           int
		Bound                []string
		Out                  []struct{ Capital string }
		Facts                any
	}
}

func jsonPlans(t *testing.T, run *Run) []jsonPlan {
	t.Helper()
	data, err := json.Marshal(report.JSON([]report.Run{*run.forReport()}))
	if err != nil {
		t.Fatal(err)
	}
	var all struct{ Plans []jsonPlan }
	if err := json.Unmarshal(data, &all); err != nil {
		t.Fatal(err)
	}
	return all.Plans
}

// label is a pattern for the group under which an overview must list the plan.
func (p *jsonPlan) label() string {
	for prefix, label := range map[string]string{
		"NEVER PROPOSED": "Never proposed", "NEVER COMMITTED": "Proposed, but not committed", "PROPOSAL REFUSED": "Proposal refused",
		"OPEN": "Still open", "UNDECIDED": "Undecided", "WAITS": "Adopted, but", "REPLACED": "Replaced", "IN FORCE": "",
	} {
		if strings.HasPrefix(p.State, prefix) {
			return label
		}
	}
	word := p.Outcome
	if p.Agreement != nil {
		word = p.Agreement.Status
	}
	return strings.ToUpper(word[:1]) + word[1:]
}

var planID = regexp.MustCompile(`\bp\d+\b`)

// checkOverview compares each claim of an overview with the JSON report.
func checkOverview(t *testing.T, overview string, plans []jsonPlan) {
	t.Helper()
	sentences := strings.Split(strings.TrimSuffix(overview, "."), ". ")
	named := func(pattern string) (ids []string, more int) {
		for _, s := range sentences[1:] {
			if regexp.MustCompile(pattern).MatchString(s) {
				ids = append(ids, planID.FindAllString(s, -1)...)
				var n int
				if _, rest, isCounted := strings.Cut(s, " and "); isCounted && strings.HasSuffix(rest, "more plans") {
					fmt.Sscan(rest, &n)
				}
				more += n
			}
		}
		return ids, more
	}
	groups, causes := map[string][]string{}, map[string][]string{}
	for _, p := range plans {
		groups[p.label()] = append(groups[p.label()], p.ID)
		causes[p.DecidedBy] = append(causes[p.DecidedBy], p.ID)
	}
	count := fmt.Sprintf("%d of %d plans", len(groups[""]), len(plans))
	switch len(groups[""]) {
	case 0:
		count = fmt.Sprintf("(Neither plan|None of %d plans)", len(plans))
	case len(plans):
		count = fmt.Sprintf("(Both|All %d) plans", len(plans))
	}
	if !regexp.MustCompile("^" + count + " (is|are) in force").MatchString(sentences[0]) {
		t.Errorf("the overview does not begin with %q: %s", count, overview)
	}
	delete(groups, "")
	for label, want := range groups {
		got, more := named("^" + label + "[^:]*:")
		isNamed := !slices.ContainsFunc(got, func(id string) bool { return !slices.Contains(want, id) })
		if !isNamed || len(got)+more != len(want) || more > 0 && len(want) <= 6 {
			t.Errorf("want %v under %q: %s", want, label, overview)
		}
	}
	changed, _ := named("changed the outcome")
	isSame := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	if !isSame(changed, causes["fault"]) {
		t.Errorf("the causes are %v: %s", causes, overview)
	}
}

func lastOverview(f *filmRun) (overview string) {
	for _, p := range f.Plans {
		if p.Overview != "" {
			overview = p.Overview
		}
	}
	return overview
}

// overviewOfWhy returns the paragraph that follows the scenario's name.
func overviewOfWhy(t *testing.T, run *Run) string {
	t.Helper()
	player := func(ctx context.Context, s *model.Scenario, _ bool) (*sim.Report, error) {
		return sim.PlayVariant(ctx, s, sim.Options{On: sim.Virtual})
	}
	o := why.Options{Plan: run.Scenario.Plans[0].ID, Seed: run.Seed, Singles: true, RaftRuns: 1, Places: edit.Locate(run.File, run.Text)}
	a, err := why.Explain(t.Context(), run.Scenario, run.Report, player, o)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := why.WriteText(&b, run.Scenario, []*why.Answer{a}, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	return strings.Split(b.String(), "\n")[1]
}

func TestTheOverviewAgreesWithTheJSONReport(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	for _, seed := range depth.Seeds[uint64](60, 6, 15) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			run := play(t, "several.yaml", []byte(grown.Several(seed)))
			overview := lastOverview(new(filmOf(run)))
			checkOverview(t, overview, jsonPlans(t, run))
			overview = regexp.MustCompile(` Adopted without [^.]*\.`).ReplaceAllString(overview, "") // why tells that with each plan
			if got := overviewOfWhy(t, run); got != overview {
				t.Errorf("why begins with %q, and the page with %q", got, overview)
			}
		})
	}
}

func TestTheOverviewFollowsTheMoment(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 2d}
plans: {truce: {terms: {buffer: 20 km}}, aid: {terms: {road: coast}}, maps: {terms: {maps: old}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, propose: aid, by: north}`
	var got []string
	for _, p := range filmOf(play(t, "plans.yaml", []byte(file))).Plans {
		if p.Overview != "" {
			got = append(got, p.Overview)
		}
	}
	want := []string{
		"None of 3 plans is in force. Still open: truce. Not proposed yet: 2 plans.",
		"1 of 3 plans is in force: truce. Not proposed yet: 2 plans.",
		"1 of 3 plans is in force: truce. Still open: aid. Not proposed yet: 1 plan.",
		"1 of 3 plans is in force: truce. Lapsed: aid. Not proposed yet: 1 plan.",
		"1 of 3 plans is in force: truce. Lapsed: aid. Never proposed: maps.",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestTheOverviewTellsPlansWithOneTitleApart(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 2d}
plans: {first: {title: Truce}, second: {title: Truce}}
script:
  - {at: day 1, propose: first, by: north}
  - {at: day 5, propose: second, by: north}
  - {consent: second, by: south}`
	const want = "1 of 2 plans is in force: “Truce” (second). Lapsed: “Truce” (first)."
	if got := lastOverview(new(filmOf(play(t, "plans.yaml", []byte(file))))); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestThePageOpensOnAPlanThatFailedRatherThanOnALaggingCopy(t *testing.T) {
	const talks = `format: 2
capitals: {a: {policy: consent}, b: {policy: consent}, c: {policy: consent}}
procedure: {rule: majority, window: 10s}
script:
  - {at: 0s, repeat: 4, every: 5s, propose: w, by: a}
  - {at: 2s, isolate: c}
`
	const crash = "  - {at: 12s, crash: b}\n"
	for _, x := range []struct{ fault, node, want string }{{crash, "c", "w-4"}, {crash, "everyone", "w-4"}, {"", "c", "w-2"}} {
		source := talks + x.fault + "expect: [{plan: w, is: adopted, node: " + x.node + "}]\n"
		if got := endingOf(play(t, "s.yaml", []byte(source))).Unexpected; got != x.want {
			t.Errorf("the page opens on %q, want %q:\n%s", got, x.want, source)
		}
	}
}
