//go:build !short

package report_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// randomStream returns a file with one or two repeated proposals, their votes, and faults.
func randomStream(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 7))
	oneOf := func(all ...string) string { return all[random.IntN(len(all))] }
	plans, script := "", ""
	for _, plan := range []string{"aid", "fuel"}[:1+random.IntN(2)] {
		plans += fmt.Sprintf("  %s: {terms: {food: 3}%s}\n", plan, oneOf("", "", ", lasts: 5s", ", lasts: 1h"))
		rounds := 8 + random.IntN(6)
		repeated := func(step string) { script += fmt.Sprintf("  - {%s, repeat: %d, every: 2s}\n", step, rounds) }
		switch random.IntN(5) {
		case 0:
			repeated("at: 0s, by: everyone, propose: " + plan)
		case 1:
			repeated("at: 0s, by: b, propose: " + plan)
			repeated("at: 1s, by: everyone, consent: " + plan)
		case 2:
			repeated("at: 0s..3s, by: a, propose: " + plan)
			repeated("at: 4s..8s, by: b, consent: " + plan)
			repeated("at: 4s..8s, by: c, " + oneOf("consent: ", "consent: ", "object: ") + plan)
		case 3:
			repeated("at: 0s, by: a, propose: " + plan)
			repeated("at: 1s, by: b, set: {food: 4}, amend: " + plan)
			repeated("at: 3s, by: [a, c], consent: " + plan)
		default:
			repeated("at: 0s, by: a, propose: " + plan)
			repeated("at: 1s, by: [b, c], consent: " + plan)
			script += fmt.Sprintf("  - {at: 7s, by: a, %s: %s-4}\n", oneOf("withdraw", "veto"), plan)
		}
	}
	for range random.IntN(3) {
		fault := oneOf("crash: leader", "crash: c", "isolate: leader", "crash: [b, c]", "cut: [a, b]")
		script += fmt.Sprintf("  - {at: 1s..9s, %s, for: %s, repeat: 2, every: 12s}\n", fault, oneOf("1s", "3s"))
	}
	vote := oneOf("", "procedure: {rule: majority}\n")
	return "format: 2\ncapitals: [a, b, c]\n" + vote + "plans:\n" + plans + "script:\n" + script
}

func playStream(t *testing.T, src string) *report.Run {
	t.Helper()
	s := reporttest.Parse(t, src)
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r}
}

// withoutRounds returns a run whose moves do not know that they are rounds.
func withoutRounds(run *report.Run) *report.Run {
	r, plain := *run.Report, *run
	r.Timeline, plain.Report = slices.Clone(r.Timeline), &r
	for i := range r.Timeline {
		if it := &r.Timeline[i]; it.Move != nil {
			it.Move = new(*it.Move)
			it.Move.Pos.Round = 0
		}
	}
	return &plain
}

var (
	timeAndIndex = regexp.MustCompile(`^(day \d+( [\d:.]+)?|end)? +([\d-]+ )?`)
	sharedRow    = regexp.MustCompile(`^(\w+)-(\d+) (?:to|and) \w+-(\d+) are proposed and adopted(, and later expire)?`)
	planName     = regexp.MustCompile(`(aid|fuel)-\d+`)
)

// rowsOf returns the rows of a run's timeline without their times and indexes, each with the lines below it.
func rowsOf(t *testing.T, run *report.Run) (all []string) {
	_, table, _ := strings.Cut(reporttest.Text(t, run, reporttest.WideRows), "YES\n")
	table, _, _ = strings.Cut(table, "\n\n")
	isBelow := regexp.MustCompile(`^(→|§|food|in each) ?`)
	for line := range strings.SplitSeq(table, "\n") {
		words := strings.Join(strings.Fields(strings.ReplaceAll(timeAndIndex.ReplaceAllString(line, ""), "─", "")), " ")
		if isBelow.MatchString(words) {
			all[len(all)-1] += " | " + words
		} else {
			all = append(all, words)
		}
	}
	return all
}

func TestARoundHasItsRowsOrSharesOne(t *testing.T) {
	shared := 0
	for _, seed := range depth.Seeds(uint64(100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			run := playStream(t, randomStream(seed))
			shared += checkRounds(t, run)
			run.NoMachines = true
			checkRounds(t, run)
			if t.Failed() {
				t.Log(randomStream(seed), reporttest.Text(t, run, report.Options{}))
			}
		})
	}
	if shared < 50 {
		t.Errorf("only %d rounds share a row", shared)
	}
}

// checkRounds compares the timeline with the whole one, and returns how many rounds share a row.
func checkRounds(t *testing.T, run *report.Run) int {
	var kept []string
	isShared := map[string]bool{}
	for _, row := range rowsOf(t, run) {
		if !sharedRow.MatchString(row) {
			kept = append(kept, row)
			continue
		}
		for _, plan := range checkClaims(t, run, row) {
			if isShared[plan] {
				t.Errorf("%s is in two shared rows", plan)
			}
			isShared[plan] = true
		}
	}
	whole := rowsOf(t, withoutRounds(run))
	firstPlan := planName.FindString(strings.Join(whole, " "))
	want := slices.DeleteFunc(whole, func(row string) bool {
		plans := planName.FindAllString(row, -1)
		if plans == nil && strings.Contains(row, " v") { // a row does not name the only plan so far
			plans = []string{firstPlan}
		}
		hasOwnRows := func(plan string) bool { return !isShared[plan] }
		return plans != nil && !slices.ContainsFunc(plans, hasOwnRows)
	})
	if d := reporttest.FirstDifference(strings.Join(kept, "\n"), strings.Join(want, "\n")); d != "" {
		t.Errorf("the other rows differ from those of the whole timeline:\n%s", d)
	}
	return len(isShared)
}

// checkClaims compares a shared row with the report, and returns its plans.
func checkClaims(t *testing.T, run *report.Run, row string) (plans []string) {
	claim := sharedRow.FindStringSubmatch(row)
	first, _ := strconv.Atoi(claim[2])
	last, _ := strconv.Atoi(claim[3])
	for n := first; n <= last; n++ {
		plans = append(plans, fmt.Sprint(claim[1], "-", n))
	}
	var lastAdoption terms.Instant
	for _, plan := range plans {
		v := run.Report.Plans[slices.IndexFunc(run.Report.Plans, func(v terms.PlanView) bool { return v.ID == plan })]
		if v.Outcome != terms.Adopted || (v.Agreement.Status == terms.Expired) != (claim[4] != "") {
			t.Fatalf("%s is %s (%+v), but has the row %q", plan, v.Outcome, v.Agreement, row)
		}
		lastAdoption = max(lastAdoption, v.DecidedAt)
		checkMoves(t, run, plan, row)
	}
	at := report.NewStream(run.Report, reporttest.WideRows).Time(lastAdoption)
	if !strings.Contains(row, "the last is adopted on "+at) || !strings.Contains(row, "food: 3") {
		t.Errorf("the row %q lacks the terms, or the last adoption on %s", row, at)
	}
	return plans
}

// checkMoves checks that the moves on a plan were punctual and counted, and that a row names just these.
func checkMoves(t *testing.T, run *report.Run, plan, row string) {
	var made, named []string
	for _, it := range run.Report.Timeline {
		m := it.Move
		if m == nil || m.Plan != plan || run.NoMachines && it.Kind != sim.ItemMove {
			continue
		}
		if it.Kind != sim.ItemMove || m.Outcome != "recorded" || m.Fate.Due != it.At {
			t.Errorf("%s has a delayed or refused move, but the row %q", plan, row)
		}
		made = append(made, wording.MoveNoun(&m.Move)+" "+strings.ToUpper(m.Capital))
	}
	for _, part := range regexp.MustCompile(`(\w+) by ([^;]+)`).FindAllStringSubmatch(row, -1) {
		for _, name := range regexp.MustCompile(`[ABC]`).FindAllString(part[2], -1) {
			named = append(named, part[1]+" "+name)
		}
	}
	slices.Sort(made)
	slices.Sort(named)
	if !slices.Equal(slices.Compact(made), named) {
		t.Errorf("%s has the moves %q, but the row %q", plan, made, row)
	}
}

const streamWithCrash = `format: 2
capitals: [a, b, c]
script:
  - {at: 0s, propose: aid, by: everyone, repeat: 12, every: 2s}
  - {at: 9s, crash: c, for: 2s}
`

func TestAFaultDividesTheSharedRows(t *testing.T) {
	table := strings.Join(rowsOf(t, playStream(t, streamWithCrash)), "\n")
	order := `(?s)aid-1 to aid-5 are proposed and adopted 3/3.*C's node crashes.*proposes aid-6.*restarts.*aid-7 to aid-12 are`
	if !regexp.MustCompile(order).MatchString(table) {
		t.Errorf("the rows are\n%s", table)
	}
}

// A shared row would tell a party how the file is written, and where faults fell.
func TestTheStoryAndAPartysCopyHaveEveryRound(t *testing.T) {
	run := playStream(t, streamWithCrash)
	version, err := run.For(model.Everyone)
	if err != nil {
		t.Fatal(err)
	}
	for _, told := range []string{reporttest.Story(t, run, reporttest.WideRows), reporttest.Text(t, version, reporttest.WideRows)} {
		if n := strings.Count(told, " proposes "); n != 12 {
			t.Errorf("%d of 12 proposals are told:\n%s", n, told)
		}
	}
}
