//go:build !short

package partycopies_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func story(t *testing.T, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return s
}

func runWithoutFaults(t *testing.T, s *model.Scenario) *sim.Report {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// topOf returns the headline and the lead of a briefing, on one line.
func topOf(t *testing.T, s *model.Scenario, o briefing.Options) string {
	t.Helper()
	b, err := briefing.Write(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	_, page, _ := strings.Cut(b.Markdown(), "\n# ")
	top, _, _ := strings.Cut(page, "\n## ")
	return strings.Join(strings.Fields(top), " ")
}

// analysisOf returns what analyze prints before the voting rules, and the rows of its table.
func analysisOf(t *testing.T, s *model.Scenario) (all string, rows [][]string) {
	t.Helper()
	sections, err := deals.Overview(t.Context(), s, deals.Options{}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := chart.Text(&b, chart.Options{Width: 100}, "", sections...); err != nil {
		t.Fatal(err)
	}
	for _, section := range sections {
		for _, block := range section.Blocks {
			if table, isTable := block.(chart.Table); isTable {
				rows = table.Rows
			}
		}
	}
	return strings.Join(strings.Fields(b.String()), " "), rows
}

func TestOverviewsAreThoseOfTheRunWithoutFaults(t *testing.T) {
	t.Parallel()
	for _, seed := range depth.Seeds(uint64(120)) {
		src := grown.Several(seed)
		s := story(t, src)
		var plans []overview.Plan
		var failed []string
		for _, p := range account.Of(runWithoutFaults(t, s)) {
			plans = append(plans, overview.PlanOf(p, wording.WordsIn(s)))
			if p.View.Agreement == nil || p.Obstacle != nil {
				failed = append(failed, p.View.ID)
			}
		}
		analysis, rows := analysisOf(t, s)
		outputs := map[string]string{
			"analyze":         analysis,
			"the briefing":    topOf(t, s, briefing.Options{}),
			"a redacted copy": topOf(t, s, briefing.Options{Reader: "north"}),
		}
		for name, got := range outputs {
			if want := overview.Of(plans); !strings.HasPrefix(got, want) {
				t.Fatalf("seed %d: %s begins with\n%s\nwant\n%s\n%s", seed, name, got, want, src)
			}
		}
		if !slices.EqualFunc(rows, failed, func(row []string, id string) bool { return row[0] == id }) {
			t.Fatalf("seed %d: the rows are %q, want one for each of %v\n%s", seed, rows, failed, src)
		}
	}
}

var (
	capitalName = regexp.MustCompile(`North|South|Isle|Hill|Lake`)
	stepLine    = regexp.MustCompile(`^  - \{at: (\d+)h, (\w+): (p\d+),.* by: \[?([a-z, ]+)\]?\}$`)
)

// withRemedy returns a story in which the parties of a row consent to the last version of a plan, instead of refusing it.
func withRemedy(src, plan, remedy string) string {
	parties := strings.Fields(strings.ToLower(strings.Join(capitalName.FindAllString(remedy, -1), " ")))
	parties = slices.Compact(slices.Sorted(slices.Values(parties)))
	lines, lastText := strings.Split(src, "\n"), 0
	for i, line := range lines {
		if m := stepLine.FindStringSubmatch(line); m != nil && m[3] == plan && (m[2] == "propose" || m[2] == "amend") {
			lastText = i
		}
	}
	for i := lastText + 1; i < len(lines); i++ {
		m := stepLine.FindStringSubmatch(lines[i])
		if m == nil || m[3] != plan || m[2] == "call" && !strings.Contains(remedy, "not called") {
			continue
		}
		others := slices.DeleteFunc(strings.Split(m[4], ", "), func(id string) bool { return slices.Contains(parties, id) })
		lines[i] = strings.Replace(lines[i], m[4]+"]", strings.Join(others, ", ")+"]", 1)
		if len(others) == 0 || m[2] == "call" || m[2] == "withdraw" && strings.Contains(remedy, "not withdrawn") {
			lines[i] = ""
		}
	}
	if len(parties) > 0 {
		hour := stepLine.FindStringSubmatch(lines[lastText])[1]
		lines[lastText] += fmt.Sprintf("\n  - {at: %sh, consent: %s, by: [%s]}", hour, plan, strings.Join(parties, ", "))
	}
	return strings.Join(lines, "\n")
}

func TestAPlanPassesIfItsRowIsFollowed(t *testing.T) {
	t.Parallel()
	tried := 0
	for _, seed := range depth.Seeds(uint64(120), 45) {
		src := grown.SeveralWithoutFaults(seed)
		_, rows := analysisOf(t, story(t, src))
		for _, row := range rows {
			plan, remedy := row[0], row[1]
			if strings.Contains(remedy, "changed to") || strings.Contains(remedy, "cannot start") || strings.HasPrefix(remedy, "not known") {
				continue
			}
			tried++
			changed := withRemedy(src, plan, remedy)
			for _, v := range runWithoutFaults(t, story(t, changed)).Plans {
				if v.ID == plan && v.Agreement == nil {
					t.Fatalf("seed %d: %s is %s although %s\n%s", seed, plan, v.Outcome, remedy, changed)
				}
			}
		}
	}
	if tried < max(depth.Floor(100), 1) {
		t.Errorf("only %d rows were tried", tried)
	}
}

func TestACopyHasTheSameOverviewWhateverThePolicies(t *testing.T) {
	t.Parallel()
	const bare = "capitals: [north, south, isle, hill, lake]"
	policies := []string{"{policy: {}}", "{policy: {otherwise: object}}", "{policy: {red_lines: [{p1-scope: wide}]}}"}
	differs := false
	for _, seed := range depth.Seeds(uint64(40)) {
		src := grown.Several(seed)
		want := topOf(t, story(t, src), briefing.Options{Reader: "north"})
		for _, policy := range policies {
			capitals := fmt.Sprintf("capitals: {north: {}, south: %s, isle: %[1]s, hill: %[1]s, lake: %[1]s}", policy)
			s := story(t, strings.Replace(src, bare, capitals, 1))
			if got := topOf(t, s, briefing.Options{Reader: "north"}); got != want {
				t.Fatalf("seed %d, %s: the copy begins with\n%s\nwant\n%s", seed, policy, got, want)
			}
			differs = differs || strings.Contains(topOf(t, s, briefing.Options{}), "would be in force")
		}
	}
	if !differs {
		t.Error("no policy changed an outcome")
	}
}

const twoPlans = `format: 2
capitals: {north: {}, south: %s, isle: {}}
procedure: {rule: unanimous, window: 3d%s}
script:
  - {at: day 1, propose: hotline, terms: {phone: daily}, by: isle}
  - {at: day 2, consent: hotline, by: north}
  - {at: day 5, propose: ceasefire, terms: {buffer: 20 km}, by: north}
  - {at: day 6, veto: ceasefire, citing: buffer, by: isle}
%s`

func TestWhatFollowsTheOverview(t *testing.T) {
	t.Parallel()
	const consent = "  - {at: day 2, consent: hotline, by: south}\n"
	for _, c := range []struct{ south, rules, steps, want string }{
		{steps: consent, want: "1 of 2 plans is in force: hotline. Rejected: ceasefire."},
		{south: "{policy: {}}", want: "1 of 2 plans would be in force: hotline. Rejected: ceasefire. “Would” marks"},
		{rules: ", silence: consent", want: "Rejected: ceasefire. Adopted by silence: hotline."},
		{steps: consent + "  - {at: day 8, report: hotline, against: north, saying: no answer, by: south}\n",
			want: "Rejected: ceasefire. “hotline” has an open accusation."},
	} {
		s := story(t, fmt.Sprintf(twoPlans, cmp.Or(c.south, "{}"), c.rules, c.steps))
		analysis, _ := analysisOf(t, s)
		for _, got := range []string{analysis, topOf(t, s, briefing.Options{})} {
			if !strings.Contains(got, c.want) {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		}
	}
}

func TestAnOverviewKeepsAWithheldTitle(t *testing.T) {
	t.Parallel()
	src := strings.Replace(fmt.Sprintf(twoPlans, "{}", "", ""), "propose: ceasefire,", "propose: ceasefire, title: North red line,", 1)
	got := topOf(t, story(t, src), briefing.Options{Reader: "south"})
	if !strings.Contains(got, "Withheld plan 1") || strings.Contains(got, "red line") || strings.Contains(got, "ceasefire") {
		t.Errorf("the copy begins with %s", got)
	}
}

func TestTheAdviceOnInferredValuesWorks(t *testing.T) {
	t.Parallel()
	src := fmt.Sprintf(twoPlans, "{}", "", "")
	before, _ := analysisOf(t, story(t, src))
	if strings.Contains(before, "phone") || strings.Count(before, "No compromise was tried") != 1 {
		t.Errorf("want one note, on the term in dispute only: %s", before)
	}
	draft := strings.Replace(regexp.MustCompile(`plans: \{.*\}`).FindString(before), "YOUR VALUE", "10 km", 1)
	if after, _ := analysisOf(t, story(t, src+draft+"\n")); !strings.Contains(after, "it were changed to buffer: 10 km") {
		t.Errorf("with %s, the analysis is: %s", draft, after)
	}
}

func TestAnalyzeSaysWhetherFaultsChangeAnOutcome(t *testing.T) {
	t.Parallel()
	const consent = "  - {at: day 2, consent: hotline, by: south}\n"
	for fault, want := range map[string]string{
		"": "Rejected: ceasefire. PLAN",
		"  - {at: day 9, crash: south, for: 1h}\n":       "The script's faults are left out. PLAN",
		"  - {at: day 1 12:00, crash: south, for: 4d}\n": "left out. They change the outcome of hotline: see parley why.",
	} {
		if got, _ := analysisOf(t, story(t, fmt.Sprintf(twoPlans, "{}", "", consent+fault))); !strings.Contains(got, want) {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
