package report_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// toldOf plays a file, and returns the outcomes of the proposed plans, and a line for each warning.
func toldOf(t *testing.T, file string) (outcomes, warnings string) {
	r := reporttest.PlayWritten(t, file, false)
	run := &report.Run{Scenario: r.Scenario, Report: r}
	all, _ := report.Warnings(run, []byte(file))
	for _, v := range r.Plans {
		if v.Version > 0 {
			outcomes += string(v.Outcome) + " "
		}
	}
	for _, w := range all {
		warnings += fmt.Sprintf("\n%d: %s; %s", w.Line, w.Text, w.Cure)
	}
	return strings.TrimSpace(outcomes), warnings
}

func TestEachStepIsAccountedFor(t *testing.T) {
	const (
		all, veto = "rule: unanimous, window: 5d", "rule: majority, veto: south, window: 5d"
		amended   = "at: 2d, amend: truce, set: {buffer: 10 km}, by: isle; "
		both      = "at: 3d, consent: truce, by: [north, south]"
		fallback  = "when: {plan: truce, is: failed}, propose: pause, by: isle"
	)
	for name, x := range map[string]struct{ procedure, steps, rest, old, now string }{ // patterns; no "now": the same as "old"
		"an amendment after the last answer": {veto, "at: 1h, consent: truce, by: north; at: 1d, veto: truce, by: south; " + amended + both, "",
			"vetoed\n8: .*fails-at-deadline.*\n9: .*North and South.*", "adopted"},
		"a long vote": {"rule: majority, veto: south, window: 45d", "at: 1d, consent: truce, by: south", "",
			"open\n2: .*horizon .30d.*horizon: 46d.*", "adopted"},
		"a written horizon": {all, "at: 1d, say: Wait, by: south", "horizon: 3d\n", "open\n2: .*horizon .3d.*", ""},
		"ten years at most": {"rule: unanimous, window: 11y", "at: 1d, say: Wait, by: south", "", "open\n2: .*30d.*", "open\n2: .*3652d.*"},
		"a long delay":      {all, both + "; when: truce, after: 40d, say: Good, by: isle", "", "adopted\n7: .*never ran.*horizon.*", "adopted"},
		"a delayed amendment": {all, "at: 1d, veto: truce, by: south; at: 36h, crash: isle, for: 2d; " + amended + both, "",
			"adopted(?s:.*)", "adopted"},
		"a joint amendment": {all, "at: 1d, amend: truce, set: {buffer: 10 km}, by: [isle, north, south]", "",
			"lapsed\n6: .*only one capital.*", "adopted"},
		"a joint amendment that is refused": {all, "at: 1d, amend: truce, set: {buffer: 20km}, by: [isle, north, south]", "",
			"lapsed\n6: .*does not change truce.*", ""},
		"a fallback":                 {all, fallback, "", "lapsed lapsed", ""},
		"a fallback that never runs": {all, both + "; " + fallback, "", "adopted", ""},
		"nor its consent": {all, both + "; " + fallback + "; when: {plan: pause, is: open}, consent: pause, by: north",
			"", "adopted", ""},
		"nor one with outcome": {all, both + "; when: {plan: truce, outcome: failed}, propose: pause, by: isle",
			"", "adopted", ""},
		"a sequel that never runs": {all, "when: {plan: truce, is: adopted}, propose: pause, by: isle",
			"", "lapsed\n6: this step never ran.*", ""},
		"and is expected not to": {all, both + "; " + fallback, "expect: {plan: truce, outcome: adopted}\n", "adopted", ""},
		"a condition on a term":  {all, "when: {buffer: 20 km}, consent: truce, by: south", "", "lapsed\n6: .*in: truce.*", ""},
		"a consent to an extension": {all, both + "; at: 4d, extend: truce, by: north; at: 5d, consent: truce, by: south", "",
			"adopted\n8: .*extend: truce.*", ""},
		"a no to an extension":        {all, both + "; at: 4d, extend: truce, by: north; at: 5d, object: truce, by: south", "", "adopted", ""},
		"a no after the adoption":     {all, both + "; at: 9d, veto: truce, by: south", "", "adopted\n7: .*no effect.*", ""},
		"a late answer":               {all, "at: 6d, consent: truce, by: south", "", "lapsed\n6: .*refused.* 5d, or set .window: 7d.*", ""},
		"an expected refusal":         {all, "at: 6d, consent: truce, by: south", "expect: {refused: consent}\n", "lapsed", ""},
		"an answer before a proposal": {all, "at: 1d, consent: pause, by: south", "", "lapsed\n6: .*is: open}.*", ""},
		"the cause":                   {all, "at: 1d, isolate: south, for: 9d; " + both, "", "lapsed", ""},
		"a loss that is no cause": {all, "at: 1d, crash: south; at: 2d, say: A, by: south; at: 3d, say: B, by: south", "",
			"lapsed\n7: .*never recorded.*\n8: .*never recorded.*", ""},
		"a heal for a crash":        {all, "at: 1d, crash: south; at: 2d, heal: south", "", "lapsed\n7: .*use \"restart\"", ""},
		"a restart without a crash": {all, "at: 1d, restart: south", "", "lapsed\n6: .*already running.*", ""},
		"a restart of all for one":  {all, "at: 1d, crash: south; at: 2d, restart: all", "", "lapsed", ""},
	} {
		for line, want := range map[string]string{"format: 1\n": x.old, "format: 2\n": cmp.Or(x.now, x.old)} {
			outcomes, warnings := toldOf(t, reporttest.ScriptedFile(x.procedure, x.steps, x.rest+line))
			if !regexp.MustCompile("^" + want + "$").MatchString(outcomes + warnings) {
				t.Errorf("%s, with %q: got\n%s%s\nwant\n%s", name, line, outcomes, warnings, want)
			}
		}
	}
}

func TestTheLibraryHasNoWarnings(t *testing.T) {
	for _, folder := range []string{"talks", "votes", "ceasefires", "class", "raft"} {
		names, _ := filepath.Glob("../../scenarios/" + folder + "/*.yaml")
		if len(names) == 0 {
			t.Errorf("%s has no scenarios", folder)
		}
		for _, name := range names {
			file, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if _, warnings := toldOf(t, string(file)); warnings != "" {
				t.Errorf("%s:%s", name, warnings)
			}
		}
	}
}

// The crash keeps the vote on the pause open, so only this run lasts until the truce expires.
func TestALongerRunIsNoHarm(t *testing.T) {
	steps := "at: 1d, consent: truce, by: [north, south]; at: 2d, crash: north; at: 3d, propose: pause, by: isle; " +
		"at: 4d, consent: pause, by: [south, north]"
	r := reporttest.PlayWritten(t, reporttest.ScriptedFile("rule: majority, veto: south, window: 45d", steps, "format: 2"), false)
	if truce := account.Of(r)[0]; truce.View.Agreement.Status != terms.Expired || truce.Cause != account.Parties {
		t.Errorf("the truce is %s, decided by %s", truce.View.Agreement.Status, truce.Cause)
	}
}

// BenchmarkFormat2 reads and plays a file with the line and without it, in turns, and reports the median ratio of their times.
func BenchmarkFormat2(b *testing.B) {
	steps := "at: 1d, veto: truce, citing: buffer, by: south; at: 2d, amend: truce, set: {buffer: 10 km}, by: isle; " +
		"at: 2d, crash: north, for: 1d; at: 3d, consent: truce, by: [north, south]"
	for name, rest := range map[string]string{"words": "", "computed": "expect: {plan: truce, terms: {buffer: \"< 15 km\"}}\n"} {
		b.Run(name, func(b *testing.B) {
			var ratios []float64
			for b.Loop() {
				var took [2]time.Duration
				for turn := range 2 {
					i := (turn + len(ratios)) % 2 // each goes first as often
					line := []string{"", "format: 2"}[i]
					began := time.Now()
					reporttest.PlayWritten(b, reporttest.ScriptedFile("rule: majority, veto: south, window: 5d", steps, rest+line), true)
					took[i] = time.Since(began)
				}
				ratios = append(ratios, float64(took[1])/float64(took[0]))
			}
			slices.Sort(ratios)
			b.ReportMetric(ratios[len(ratios)/2], "with/without")
		})
	}
}

func TestAPolicyThatVotesFirstGetsAWarning(t *testing.T) {
	for _, c := range []struct {
		policy, verb, rest string
		warns              bool
	}{
		{"consent", "consent", "", true},
		{"consent", "veto", "", true},
		{"object", "consent", "", true},
		{"{replies_in: 4d}", "veto", "", false},
		{"consent", "consent", "expect: [{recorded: consent, by: south}]", false},
	} {
		file := reporttest.ScriptedFile("rule: unanimous, window: 5d", "at: 3d, "+c.verb+": truce, by: south", c.rest)
		file = strings.Replace(file, "[north, south, isle]", "{north: {policy: consent}, south: {policy: "+c.policy+"}, isle: {}}", 1)
		if _, got := toldOf(t, file); regexp.MustCompile("by South comes after .*automatic").MatchString(got) != c.warns {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestUntilPlaysLikeFor(t *testing.T) {
	faults := []string{"crash: south", "crash: everything", "isolate: south", "hold: [south, everything]"}
	for seed := range uint64(8) {
		random := rand.New(rand.NewPCG(seed, 0))
		first, days := 2+random.IntN(2), 2+random.IntN(4)
		fileWith := func(end string) string {
			steps := fmt.Sprintf("at: day %d, %s, %s; at: day 3 12:00, consent: truce, by: [north, south]", first, faults[seed%4], end)
			return reporttest.ScriptedFile("rule: unanimous, window: 5d", steps, "format: 2\n")
		}
		short := reporttest.PlayWritten(t, fileWith(fmt.Sprintf("until: day %d", first+days-1)), true)
		long := reporttest.PlayWritten(t, fileWith(fmt.Sprintf("for: %dd", days)), true)
		if short.RecordHash != long.RecordHash {
			t.Errorf("seed %d: the records differ", seed)
		}
	}
}

func TestStepsThatDoLessThanTheySay(t *testing.T) {
	const (
		adopted  = "at: 1d, consent: truce, by: [north, south]; "
		shelling = "report: shelling, of: truce, against: south, by: "
		isolated = "at: 1d, isolate: [north, south]; "
	)
	for steps, want := range map[string]string{
		adopted + "at: 2d, " + shelling + "north; at: 3d, " + shelling + "north": "\n8: .*same incident.*different description",
		adopted + "at: 2d, " + shelling + "north; at: 3d, " + shelling + "isle":  "",

		isolated + "at: 2d, heal: [north, south]":                           "\n7: .*does not end.*:6.*",
		isolated + "at: 2d, heal: [north, south]; at: 2d, heal: everything": "",
		isolated + "at: 2d, heal: north":                                    "",
		"at: 1d, isolate: leader; at: 2d, heal: leader":                     "\n7: .*does not end.*:6.*",

		"at: 1d, extend: truce, for: 3d, by: isle":                     "",
		adopted + "when: truce, after: 2d, crash: south, until: day 3": "\n7: .*end time has already passed.*",
	} {
		_, got := toldOf(t, reporttest.ScriptedFile("rule: unanimous, window: 5d", steps, "format: 2\n"))
		if !regexp.MustCompile("^" + want + "$").MatchString(got) {
			t.Errorf("%s: got %q, want %q", steps, got, want)
		}
	}
}

func TestSlowThatReplacesALongerDelay(t *testing.T) {
	const first, second = "at: 1d, slow: [north, south], by: 200ms", "; at: 3d, slow: [north, south], by: 10ms"
	for steps, isTold := range map[string]bool{
		first + second: true,
		first + "; at: 3d, slow: north, by: 10ms":           true,
		first + ", for: 2d" + second:                        false,
		first + "; at: 2d, heal: everything" + second:       false,
		first + "; at: 3d, slow: [north, isle], by: 10ms":   false,
		first + "; at: 3d, slow: [north, south], by: 220ms": false,
	} {
		_, got := toldOf(t, reporttest.ScriptedFile("rule: unanimous, window: 5d", steps, ""))
		if strings.Contains(got, "replaces the delay of 200ms") != isTold {
			t.Errorf("%s: got the warnings %q", steps, got)
		}
	}
}

func TestALateAmendmentIsToldToReplaceOnlyAnAgreement(t *testing.T) {
	for verb, want := range map[string]bool{"consent": true, "object": false} {
		steps := "at: 1h, " + verb + ": truce, by: [north, south]; at: 9d, amend: truce, set: {buffer: 5 km}, by: south"
		_, got := toldOf(t, reporttest.ScriptedFile("rule: unanimous, window: 5d", steps, ""))
		if !strings.Contains(got, "before the vote closes") || strings.Contains(got, `"replaces: truce"`) != want {
			t.Errorf("after %s, got %s", verb, got)
		}
	}
}
