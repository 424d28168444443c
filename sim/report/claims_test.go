package report_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const threeCapitals = "format: 2\ncapitals: [a, b, c]\n"

func TestALaterCrashIsBlamedOnlyIfItHeldTheMoveBack(t *testing.T) {
	for faults, isBlamed := range map[string]bool{
		"{at: day 2, slow: c, by: 2s}, {at: day 5, crash: c, for: 5d}":          false,
		"{at: day 2, slow: c, by: 2s, for: 2d}, {at: day 3, crash: c, for: 9d}": true,
	} {
		file := threeCapitals + "script: [{at: day 1, propose: truce, by: [a, b]}, " + faults + ", {at: day 2, consent: truce, by: c}]"
		_, suite := outputs(t, reporttest.PlayOnMachines(t, file))
		cause, _, _ := strings.Cut(suite.SystemOut.Data, "\n")
		if !strings.Contains(cause, "C's consent") || strings.Contains(cause, "crash") != isBlamed {
			t.Errorf("%s: got %q, want the crash to be blamed: %t", faults, cause, isBlamed)
		}
	}
}

// A fault can prolong a run, so the file without it can end while an agreement is still in force.
func TestWhatAnExpectationWouldDoIsWhatItDoesWithoutTheFault(t *testing.T) {
	random, claims := rand.New(rand.NewPCG(1, 2)), map[bool]int{}
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	for range 16 {
		clean := threeCapitals + pick("", "", "horizon: at least 40d\n") + "procedure: {rule: majority, window: 9d}\n" +
			"expect: [{plan: truce, is: " + pick("in-force", "in-force", "expired") + "}]\n" +
			"script:\n  - {at: day 1, propose: truce, terms: {zone: wide}, lasts: " + pick("30d", "35d", "45d") + ", by: a}\n" +
			"  - {at: day 2, consent: truce, by: b}\n"
		file := clean + "  - {" + pick("at: day 3, crash: c, for: 50d", "at: day 50, crash: c", "at: day 2, crash: b, until: day 50") + "}\n"
		if random.IntN(2) == 0 {
			file = strings.Replace(file, "day 2, crash", "2h, crash", 1)
		}
		passes := reporttest.PlayOnMachines(t, clean).Report.Findings[0].Held
		run := reporttest.PlayOnMachines(t, file)
		if run.Report.Findings[0].Held {
			continue
		}
		all, _ := outputs(t, run)
		all["rows"] = reporttest.Text(t, run, report.Options{Width: 300})
		claims[passes]++
		for form, got := range all {
			if passes && strings.Contains(got, "would still fail") || !passes && strings.Contains(got, "expectation would pass") {
				t.Errorf("%s\npasses without its fault: %t; got in %s\n%s", file, passes, form, got)
			}
		}
	}
	if claims[true] == 0 || claims[false] == 0 {
		t.Errorf("got the cases %v, want both kinds", claims)
	}
}

func TestAnOfferedExpectationPassesAndEndsItsWarning(t *testing.T) {
	for name, script := range map[string]string{
		"another plan": `
  - {at: day 1, propose: aid, terms: {trucks: many}, by: [a, b, c]}
  - {at: day 2, crash: a}
  - {at: day 3, propose: truce, terms: {zone: wide}, by: a}
  - {at: day 4, consent: truce, by: [b, c]}`,
		"an earlier move": `
  - {at: day 1, propose: aid, terms: {trucks: many}, by: [a, b, c]}
  - {at: day 1, say: Hello, by: a}
  - {at: day 2, crash: a}
  - {at: day 3, say: Goodbye, by: a}`,
	} {
		file := threeCapitals + "script:" + script + "\nexpect:\n  - {plan: aid, outcome: adopted}\n"
		offersOf := func(run *report.Run) (offers []string) {
			warnings, _ := report.Warnings(run, []byte(file))
			for _, w := range warnings {
				if _, offer, has := strings.Cut(w.Cure, `add under "expect": `); has {
					offers = append(offers, "  "+offer+"\n")
				}
			}
			return offers
		}
		offers := offersOf(reporttest.PlayOnMachines(t, file))
		file += strings.Join(offers, "")
		run := reporttest.PlayOnMachines(t, file)
		if len(offers) == 0 || !run.Report.Held() || offersOf(run) != nil {
			t.Errorf("%s: want offers that pass and end their warnings; got\n%s", name, file)
		}
	}
}

func TestAFailedExpectationNamesTheRoundOfARepeatedPlan(t *testing.T) {
	all, suite := outputs(t, reporttest.PlayOnMachines(t, threeCapitals+`script:
  - {at: 0s, propose: aid, title: Convoy, by: everyone, repeat: 3, every: 10s}
  - {at: 15s, crash: c}
expect: [{plan: aid, outcome: adopted}]`))
	reporttest.CheckText(t, all["--quiet"], "got: “Convoy” (aid-3): LAPSED")
	reporttest.CheckText(t, suite.Testcases[0].Failure.Message, "“Convoy” (aid-3): LAPSED", "Convoy (aid-3): A fault changed")
	reporttest.CheckText(t, fmt.Sprint(*suite.Properties), "{Convoy (aid-3) LAPSED")
}

func TestAFailedShareShowsItsArithmetic(t *testing.T) {
	const file = `format: 2
capitals: {a: {weights: {population: 40}}, b: {weights: {population: 24.99}}, c: {weights: {population: 35.01}}}
procedure: {rule: %s, window: 5d, decides: at-close}
script: [{at: day 1, propose: truce, by: [a, b]}, {at: day 2, object: truce, by: c}]
expect: [{plan: truce, outcome: adopted}]`
	for rule, want := range map[string]string{
		"{share: 65%, of: population}":                    "64.9% of the population; 65% needed.",
		"{share: 90%, of: population}":                    "64.9% of the population; 90% needed.", // it needs everybody
		"{yes: 2, share: 2/3, of: population}":            "64.9% of the population; 2/3 needed.",
		"{weight: 65, of: population}":                    "64.99 of the population; 65 needed.",
		"{share: 66.7%, of: cast}":                        "66.6% of the votes cast; 66.7% needed.",
		"{any: [{yes: 3}, {share: 70%, of: population}]}": "64.9% of the population; 70% needed.",
		"{all: [{yes: 3}, {share: 60%, of: population}]}": "",
		"{all: [{yes: 1}, {share: 3/4, among: [a, c]}]}":  "50% of the members among A and C; 3/4 needed.",
	} {
		run := reporttest.Play(t, reporttest.Parse(t, fmt.Sprintf(file, rule)))
		all, _ := outputs(t, run)
		for _, got := range []string{all["--quiet"], all["JUnit"], reporttest.Text(t, run, report.Options{Width: 300})} {
			if !strings.Contains(got, want) || strings.Contains(got, " needed.") != (want != "") {
				t.Errorf("%s: want %q in\n%s", rule, want, got)
			}
		}
	}
}
