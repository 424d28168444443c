package report_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// course is a way for a plan to go: the steps after its proposal, and a pattern for its result.
type course struct {
	steps              []string
	result             string
	byFault, lacksVote bool
}

var courses = []course{
	{steps: []string{"consent: PLAN, by: [south, isle]"}, result: `IN FORCE.*\nBinds +North, South, Isle`},
	{steps: []string{"consent: PLAN, by: isle"}, result: `IN FORCE(?s:.*)not South`, lacksVote: true},
	{steps: []string{"veto: PLAN, by: south"}, result: `VETOED(?s:.*)South`},
	{result: "LAPSED"},
	{steps: []string{"isolate: south, for: 30min", "consent: PLAN, by: south"}, result: "LAPSED", byFault: true},
}

// longTalks writes a scenario in which plan pN takes the course at index N.
func longTalks(all []course) string {
	src := "format: 2\ncapitals: [north, south, isle]\nprocedure: {rule: majority, veto: [south], window: 20min}\n"
	src += "horizon: 2d\nscript:\n"
	for i, c := range all {
		src += fmt.Sprintf("  - {at: %dmin, propose: p%d, terms: {item-%[2]d: agreed}, by: north}\n", 60*i, i)
		for k, step := range c.steps {
			src += fmt.Sprintf("  - {at: %dmin, %s}\n", 60*i+k+1, strings.ReplaceAll(step, "PLAN", fmt.Sprint("p", i)))
		}
	}
	return src
}

// withoutRanges writes out each range, such as "p3 to p6".
func withoutRanges(line string) string {
	return regexp.MustCompile(`p\d+ to p\d+`).ReplaceAllStringFunc(line, func(span string) (names string) {
		var first, last int
		_, _ = fmt.Sscanf(span, "p%d to p%d", &first, &last)
		for i := first; i <= last; i++ {
			names += fmt.Sprintf("p%d ", i)
		}
		return names
	})
}

// resultsByPlan returns, for each plan, the paragraphs whose line "Result" names the plan.
func resultsByPlan(output string) map[string][]string {
	all, id := map[string][]string{}, regexp.MustCompile(`\bp\d+\b`)
	for _, m := range regexp.MustCompile(`(?m)^(Result .*)\n(?:.+\n)*`).FindAllStringSubmatch(output, -1) {
		for _, plan := range id.FindAllString(withoutRanges(m[1]), -1) {
			all[plan] = append(all[plan], m[0])
		}
	}
	return all
}

func TestFoldedResultsAccountForEachPlanOnce(t *testing.T) {
	for seed := range max(4, depth.Cases(20)) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		all := make([]course, 7+r.IntN(14))
		for i := range all {
			all[i] = courses[r.IntN(len(courses))]
		}
		surprising := fmt.Sprint("p", r.IntN(len(all)))
		run := reporttest.PlayOnMachines(t, longTalks(all)+"expect: [{plan: "+surprising+", outcome: withdrawn}]\n")
		got := reporttest.Text(t, run, report.Options{Width: 500})
		results := resultsByPlan(got)
		if n := strings.Count(got, "\nResult "); n > 2*len(courses) {
			t.Errorf("seed %d: %d plans have %d results", seed, len(all), n)
		}
		for i, c := range all {
			id := fmt.Sprint("p", i)
			if len(results[id]) != 1 {
				t.Fatalf("seed %d: %s has the results %q", seed, id, results[id])
			}
			result := results[id][0]
			for what, isRight := range map[string]bool{
				"result":      regexp.MustCompile(c.result).MatchString(result),
				"cause":       strings.Contains(result, "CHANGED THE OUTCOME") == c.byFault,
				"veto holder": strings.Contains(result, "\nVeto ") == c.lacksVote,
				"row":         id != surprising || strings.HasPrefix(result, "Result  "+id+" v1"),
			} {
				if !isRight {
					t.Errorf("seed %d: wrong %s for %s:\n%s", seed, what, id, result)
				}
			}
		}
	}
}

func TestResultsAreFoldedFromSevenPlans(t *testing.T) {
	for plans, want := range map[int]int{6: 6, 7: 1} {
		got := reporttest.Text(t, reporttest.Play(t, reporttest.Parse(t, longTalks(slices.Repeat(courses[:1], plans)))), report.Options{})
		if n := strings.Count(got, "\nResult "); n != want {
			t.Errorf("%d plans have %d results, want %d", plans, n, want)
		}
	}
}

func TestFoldedResultsOfARedactedCopyNameNoFault(t *testing.T) {
	redacted, err := reporttest.PlayOnMachines(t, longTalks(slices.Repeat(courses, 3))).For("isle")
	if err != nil {
		t.Fatal(err)
	}
	got := reporttest.Text(t, redacted, report.Options{Width: 500})
	secret := regexp.MustCompile(`CHANGED|Faults|isolat|test\.yaml`)
	if !strings.Contains(got, "2 more plans") || secret.MatchString(got) {
		t.Errorf("want folded results without details of faults:\n%s", got)
	}
}

func TestPrintedTermsAreInTheOrderOfTheirNumbers(t *testing.T) {
	run := reporttest.Play(t, reporttest.Parse(t, longTalks(slices.Repeat(courses[:1], 11))))
	table := wording.WordsFor(run.Report).TermsInForce(run.Report.Plans)
	if got := table.Text(report.Options{}); !regexp.MustCompile(`item.9 .*\n.*item.10 `).MatchString(got) {
		t.Errorf("item-10 does not follow item-9:\n%s", got)
	}
	if got := table.JSON().Terms[2].Term; got != "item-10" {
		t.Errorf("the third term in JSON is %s, want item-10", got)
	}
}
