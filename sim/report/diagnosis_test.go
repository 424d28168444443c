package report_test

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const greets = `read -r l; echo '{"type":"hello","protocol":2}'; read -r l; `

// programs are shell scripts. All but the first two fail, each in its own way.
var programs = []string{
	greets + `echo '{"moves":[{"consent":"pa"}]}'; while read -r l; do echo '{"moves":[]}'; done`,
	greets + `echo '{"moves":[{"amend":"pa","set":{"watch":"no"}}]}'; while read -r l; do echo '{"moves":[]}'; done`,
	greets + `printf 'LOG one\n\033[2JLOG ]]> <two>\n' >&2; exit 1`,
	greets + `echo 'Certainly!'`,
	greets + `echo '{"error":"rate limit"}'`,
	greets + `echo '{"moves":[{"dance":"pa"}]}'`,
	greets + `echo '{"moves":[{"consent":"px"}]}'`,
	greets + `echo '{"moves":[],"wake":"soon"}'`,
	greets + `printf '%70000s\n' x`,
	`read -r l; echo '{"type":"hello","protocol":3}'`,
}

// faultyScenario returns a scenario with random faults. In every other one, a program plays.
func faultyScenario(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 53))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	third := "{policy: {replies_in: 1h..3d}}"
	if seed%2 == 1 {
		command, _ := json.Marshal([]string{"sh", "-c", one(programs[:2+r.IntN(2)*(len(programs)-2)]...)})
		third = fmt.Sprintf("{policy: {program: %s, replies_in: 1h..3d}}", command)
	}
	src := `scenario: faulty
horizon: 20d
capitals: {ka: {}, kb: {}, kc: ` + third + `}
terms: {watch: {choice: [oa, ob]}}
procedures: {talks: {stages: [{window: 5d, rule: ` + one("unanimous", "{yes: 2}", "{yes: 2, no_objection_from: kb}, decides: when-won") + `}]}}
plans: {pa: {terms: {watch: oa}}, pb: {terms: {watch: ob}}}
` + one("", "expect: [{plan: pa, outcome: lapsed}]\n", "expect: [{plan: pa, outcome: adopted, within: 3d}, {plan: pb, outcome: adopted}]\n") + `script:
  - {at: 0h, propose: pa, by: ka}
  - {at: 1d, ` + one("consent", "consent", "object") + `: pa, by: kb}
  - {at: 2d, propose: pb, by: kb}
  - {at: 3d, consent: pb, by: ka}
`
	for range r.IntN(3) {
		src += fmt.Sprintf("  - {at: %dh, %s: %s}\n", 1+r.IntN(70), one("isolate", "isolate", "crash"), one("ka", "kb", "kc"))
	}
	return src + one("", "  - {at: 4d, heal: everything}\n", "  - {at: 9d, heal: everything}\n")
}

// technicalLines finds, in a full report, what it says of technical causes.
var technicalLines = regexp.MustCompile(`(?m)^(?:Faults|Nodes|Cause|) +((?:Because of|` +
	`The run ended (?:without a quorum|with too few)).*|[A-Z].* was never recorded: .*)$` +
	`|program failed, so the run ends here: (.*?) ─+$|^  \| (.*)$`)

// outputs returns the words of the summary, of JUnit and of JSON.
func outputs(t *testing.T, run *report.Run) (all map[string]string, suite junit.Testsuite) {
	t.Helper()
	var quiet, file strings.Builder
	var suites junit.Testsuites
	var object any
	encoded, err := json.Marshal(report.JSON([]report.Run{*run}))
	for _, err := range []error{err, json.Unmarshal(encoded, &object), report.Summary(&quiet, run, report.Options{Width: 10_000}),
		report.JUnit(&file, []report.Run{*run}), xml.Unmarshal([]byte(file.String()), &suites)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	suite = suites.Suites[0]
	fields := object.(map[string]any)
	all = map[string]string{"--quiet": quiet.String(), "JUnit": "", "JSON": fmt.Sprint(fields["causes"], fields["expectations"])}
	if suite.SystemOut != nil {
		all["JUnit"] = suite.SystemOut.Data
	}
	for _, c := range suite.Testcases {
		all["JUnit"] += failureOf(c)
	}
	return all, suite
}

func failureOf(c junit.Testcase) (words string) {
	for _, result := range []*junit.Result{c.Failure, c.Error} {
		if result != nil {
			words += result.Data
		}
	}
	return words
}

func TestEveryOutputNamesTheTechnicalCauses(t *testing.T) {
	runs, withCause, failedPrograms := max(30, depth.Cases(200)), 0, 0
	for seed := range runs {
		run := reporttest.PlayOnMachines(t, faultyScenario(uint64(seed)))
		full := reporttest.Unwrapped(t, run)
		named := technicalLines.FindAllStringSubmatch(full, -1)
		all, suite := outputs(t, run)
		if strings.Contains(full, "did not change the outcome") { // then no fault is a cause
			delete(all, "--quiet")
		}
		for form, got := range all {
			for _, m := range named {
				if want := m[1] + m[2] + m[3]; !strings.Contains(got, want) {
					t.Fatalf("seed %d: %s does not name %q:\n%s\nThe full report:\n%s", seed, form, want, got, full)
				}
			}
			if strings.Contains(got, "\033") {
				t.Fatalf("seed %d: %s has an escape code: %q", seed, form, got)
			}
			if !strings.Contains(faultyScenario(uint64(seed)), "crash") && !strings.Contains(full, "is isolated") && !run.Report.ProgramFailed() &&
				regexp.MustCompile(`(?i)technical (reason|failure)|because of a (fault|technical)`).MatchString(got) {
				t.Fatalf("seed %d: nothing failed, but %s names a technical reason:\n%s", seed, form, got)
			}
		}
		for _, c := range suite.Testcases { // a build server shows one test at a time
			for _, m := range named {
				got, want := failureOf(c), m[1]+m[2]+m[3]
				if got != "" && !strings.Contains(got, want) && !strings.Contains(want, "this expectation") {
					t.Fatalf("seed %d: the test %q does not name %q:\n%s", seed, c.Name, want, got)
				}
			}
		}
		party, err := run.For("ka")
		if err != nil {
			t.Fatal(err)
		}
		versions, _ := outputs(t, party)
		for form, got := range versions {
			if word := regexp.MustCompile(`(?i)node|raft|cut off|isolated|LOG |response to view|standard error`).FindString(got); word != "" {
				t.Fatalf("seed %d: %s for a party has %q:\n%s", seed, form, word, got)
			}
		}
		withCause += min(len(named), 1)
		if run.Report.ProgramFailed() {
			failedPrograms++
		}
	}
	t.Logf("%d runs, %d with a technical cause, %d with a failed program", runs, withCause, failedPrograms)
	if withCause < runs/3 || failedPrograms < runs/15 {
		t.Error("too few of the runs test anything")
	}
}

// TestTheCauseOfAnExpectation checks that faults get the blame only where they deserve it.
func TestTheCauseOfAnExpectation(t *testing.T) {
	const head = `scenario: cut
capitals: {north: {}, south: {}, isle: {policy: {replies_in: 1d}}}
procedures: {talks: {stages: [{rule: unanimous, window: 5d}]}}
plans: {truce: {}}
expect: [{plan: truce, outcome: adopted, within: 3d}]
script: [{at: 1h, propose: truce, by: north}, `
	for _, c := range []struct{ name, script, want, not string }{
		{"a veto", "{at: 1d, veto: truce, by: south}", "why: South vetoes", "technical"},
		{"a veto beside a fault", "{at: 1d, veto: truce, by: south}, {at: 9d, crash: isle}", "why: South vetoes", "technical"},
		{"a consent after the end", "{at: 7d, consent: truce, by: south}", "South consents to v1 → REFUSED", "technical"},
		{"a consent that is only delayed", "{at: 2h, isolate: south}, {at: 1d, consent: truce, by: south}, {at: 4d, heal: everything}", "recorded after a delay of 3 days", "why:"},
		{"a capital that never hears", "{at: 0h, isolate: isle}, {at: 1d, consent: truce, by: south}", "Isle's node is isolated", "has not consented"},
		{"a veto that is held back", "{at: 2h, isolate: south}, {at: 1d, veto: truce, by: south}", "this expectation would still fail", "expectation would pass"},
	} {
		all, _ := outputs(t, reporttest.PlayOnMachines(t, head+c.script+"]"))
		for _, form := range []string{"--quiet", "JUnit"} {
			if got := all[form]; !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
				t.Errorf("%s: got in %s\n%s\nwant %q, and not %q", c.name, form, got, c.want, c.not)
			}
		}
	}
}

// shortTalks writes a short file with two rounds of answers, and faults that all end.
// Each fifth has an even split that outlasts the deadline.
func shortTalks(seed int) string {
	random := rand.New(rand.NewPCG(uint64(seed), 110))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	capitals := []string{"north", "south", "isle", "lake"}
	script := []string{"at: 0h, propose: truce, by: isle", "at: 12h, amend: truce, set: {buffer: narrow}, by: isle"}
	add := func(from, hours int, step string) {
		script = append(script, fmt.Sprintf("at: %dh, %s", from+random.IntN(hours), step))
	}
	for _, id := range capitals {
		if random.IntN(2) == 0 {
			add(1, 10, pick("consent", "object")+": truce, by: "+id)
		}
		if random.IntN(5) > 0 {
			add(30, 40, pick("consent", "consent", "consent", "veto", "object")+": truce, by: "+id)
		}
	}
	if random.IntN(4) == 0 {
		add(400, 50, "denounce: truce, by: north")
	}
	add(300, 10, "say: Good day, by: "+pick(capitals...)) // its node first sends what it still has
	if seed%5 == 0 {
		sides := pick("[isle, lake], [north, south]", "[isle, north], [lake, south]")
		add(13, 25, "partition: ["+sides+"], for: 6d")
	}
	for range min(seed%5, 3) {
		add(1, 60, fmt.Sprintf("%s: %s, for: %dh", pick("crash", "isolate"), pick(capitals...), 5+random.IntN(120)))
	}
	return fmt.Sprintf(`seed: %d
answers_wait: %s
capitals: [north, south, isle, lake]
procedure: {rule: %s, window: 4d%s}
plans: {truce: {terms: {buffer: wide}, lasts: %s}}
script:
  - {%s}
`, seed, pick("true", "false"), pick("unanimous", "majority, veto: [north, south]", "2/3"),
		pick("", ", silence: consent"), pick("60d", "forever"), strings.Join(script, "}\n  - {"))
}

// fateIn applies a record, and returns all of the truce that a fault can be blamed for.
func fateIn(record []terms.Entry) string {
	state := terms.New(terms.Options{})
	for i := range record {
		state.Apply(&record[i].Move)
	}
	v, _ := state.Plan("truce")
	if v.Agreement == nil {
		return "not adopted"
	}
	return fmt.Sprint(v.Terms, slices.Sorted(slices.Values(v.Agreement.Bound)), v.Agreement.Status, len(v.Agreement.Out))
}

type toldRun struct {
	Plans []struct {
		DecidedBy string `json:"decided_by"`
	}
	Timeline []struct {
		Kind string
		Move struct{ Capital, Verb, Outcome string }
	}
}

func TestAFaultIsBlamedOnlyForWhatItChanged(t *testing.T) {
	files := depth.Cases(500)
	decided, failsOtherwise := 0, 0
	for seed := range files {
		file := shortTalks(seed)
		run, faultless := reporttest.RunOfText(t, file, sim.Virtual), reporttest.RunOfText(t, file, sim.Direct).Report
		var told toldRun
		encoded, _ := json.Marshal(report.JSON([]report.Run{*run}))
		if err := json.Unmarshal(encoded, &told); err != nil {
			t.Fatal(err)
		}
		var counted, toldAsCounted []string
		for _, e := range run.Report.Record[1:] {
			if !e.Result.Refused && e.Move.Verb != terms.VerbClock {
				counted = append(counted, e.Move.Capital+" "+string(e.Move.Verb))
			}
		}
		for _, it := range told.Timeline {
			if it.Kind == "move" && it.Move.Outcome != "refused" {
				toldAsCounted = append(toldAsCounted, it.Move.Capital+" "+it.Move.Verb)
			}
		}
		if !slices.Equal(counted, toldAsCounted) {
			t.Errorf("seed %d: the record counts %q, and the report %q", seed, counted, toldAsCounted)
		}
		with, without := fateIn(run.Report.Record), fateIn(faultless.Record)
		_, last := reporttest.Printed(t, run)
		isBlamed := strings.Contains(last, "because")
		if changed := with != without; changed != isBlamed || changed != (told.Plans[0].DecidedBy == "fault") {
			t.Errorf("seed %d: %s with faults, and %s without, but: %s", seed, with, without, last)
		}
		if with != without {
			decided++
		} else if run.Report.Plans[0].Outcome != faultless.Plans[0].Outcome {
			failsOtherwise++
		}
	}
	if decided < depth.Floor(files/10) || failsOtherwise < depth.Floor(files/20) {
		t.Errorf("too few cases: faults decided %d runs, and %d failed in another way", decided, failsOtherwise)
	}
}
