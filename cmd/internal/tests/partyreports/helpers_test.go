package partyreports_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// unwrapped returns the text of a report with one sentence on each line.
func unwrapped(t *testing.T, run *report.Run) string {
	return story(t, run, report.Options{Width: 10_000})
}

// eachScenario calls test for the library and for random scenarios. Each call of parse returns a
// copy of its own. The name of a random scenario has its seed.
func eachScenario(t *testing.T, test func(t *testing.T, parse func() *model.Scenario)) {
	sources, random := map[string]string{}, max(40, depth.Cases(150))
	for seed := range random {
		if src := randomScenario(uint64(seed)); isValid(src) { // the parser refuses some moves that can never be made
			sources[fmt.Sprint("seed-", seed)] = src
		}
	}
	if len(sources) < random/4 {
		t.Fatalf("only %d of %d random scenarios are valid", len(sources), random)
	}
	for _, id := range depth.Share(t, scenarios.All()) {
		_, src, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		sources[id] = string(src)
	}
	for name, src := range sources {
		t.Run(name, func(t *testing.T) { test(t, func() *model.Scenario { return parse(t, src) }) })
	}
}

// play plays a scenario without machines.
func play(t *testing.T, s *model.Scenario) *report.Run {
	t.Helper()
	program, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: string(sim.Direct), Report: program.Play(s.Seed), NoMachines: true}
}

// firstDifference returns the first line in which two texts differ, or "".
func firstDifference(a, b string) string {
	x, y := strings.Split(a+"\n(the end)", "\n"), strings.Split(b+"\n(the end)", "\n")
	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			return fmt.Sprintf("%.600s\n%.600s", x[i], y[i])
		}
	}
	return ""
}

func parse(t *testing.T, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// randomScenario returns the text of a scenario with limits, conditions, amendments, steps and exits.
func randomScenario(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 30))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	capital := func() string { return one("ka", "kb", "kc", "kd") }
	test := func() string {
		return one("jets: true", "jets: false", "watch: oa", "watch: [ob, oc]", `troops: "> 2000"`, `troops: "<= 1500"`, "guards: [ka]", `pause: ">= 30d"`,
			`jets: true, troops: ">= 1000"`)
	}
	limits := func() string { return one("", "", "{"+test()+"}", "{"+test()+"}, {"+test()+"}") }
	text := func() string {
		return fmt.Sprintf("{watch: %s, jets: %s, troops: %s, guards: %s, pause: %s}", one("oa", "ob", "oc"), one("true", "false"), one("1000", "4000"),
			one("[kb, ka]", "[kc]"), one("14d", "30d"))
	}
	b := "scenario: random\nstart: 2025-03-01\nhorizon: 60d\ncapitals:\n"
	for _, id := range []string{"ka", "kb", "kc", "kd"} {
		b += "  " + id + ": " + one("{}", "{policy: consent}", "{policy: consent}",
			fmt.Sprintf("{policy: {red_lines: [%s], needs: [%s]}}", limits(), limits()), fmt.Sprintf("{policy: {red_lines: [%s]}}", limits()),
			"{policy: {replies_in: 1h}, scores: {watch: {oa: 4, ob: 9}, jets: {true: 2}}, walk_away: "+one("3", "7")+"}") + "\n"
	}
	b += `terms:
  watch: {choice: [oa, ob, oc]}
  jets: {flag: true}
  troops: {quantity: 0..5000}
  guards: {set: [ka, kb, kc]}
  pause: {duration: [14d, 30d]}
procedures: {signing: {stages: [{window: 5d, decides: ` + one("when-won", "at-close") + `, rule: ` +
		one("unanimous", "consensus", "{yes: 2}", "{yes: 2}", "{share: 50%, no_objection_from: [kd, ka]}", "{consent_of: [kb, ka]}") + `}]}}
plans:
  pa: {terms: ` + text() + `, lasts: pause, collapses_after: 3, ` + one("", "verified_by: [kc, kd], ") + `steps: {sa: {by: ka, within: 3d}, sb: {by: kb, requires: sa, within: 2d}}}
  pb: {terms: ` + text() + one("", ", requires: pa") + `}
  pc: {terms: ` + text() + `}
expect: [{plan: pa, outcome: adopted, within: 9d}, {plan: pb, blocked_by: kc}, {step: sa, is: done}, {recorded: amend, by: [ka, kb]}]
script:
  - {at: 0h, propose: pa, by: ` + capital() + "}\n  - {at: 12h, propose: pb, by: " + capital() + "}\n"
	for day := 1; day < 14; day += 1 + r.IntN(2) {
		plan := one("pa", "pa", "pb")
		move := one("consent: "+plan, "object: "+plan+", citing: [troops, jets]", "abstain: "+plan, "amend: "+plan+", set: "+text(), "call: "+plan,
			"consent: "+plan+", if: "+one("{consented: [kc, kb]}", "{plan: pc, is: adopted}", "{pledged: troops, by_at_least: 2}"), "pledge: troops, value: 2000")
		if day > 5 {
			move = one("do: sa", "do: sb", "confirm: sa", "object: sa", "denounce: pa", "extend: pa", "consent: pa", "report: shots, of: pa, against: ka")
		}
		b += fmt.Sprintf("  - {at: %dd, %s, by: %s}\n", day, move, capital())
	}
	return strings.NewReplacer("red_lines: [], ", "", ", needs: []", "", "{red_lines: []}", "consent", "{needs: []}", "consent").Replace(b)
}

func isValid(src string) bool {
	_, err := scenarios.Parse("test.yaml", []byte(src))
	return err == nil
}

func writeJSON(w io.Writer, runs []report.Run) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(report.JSON(runs))
}

// playDirect plays a scenario without machines. If the folder testdata does not have the scenario,
// playDirect takes it from package scenarios.
func playDirect(t *testing.T, id string) *report.Run {
	t.Helper()
	file := filepath.Join("../../../../sim/report/testdata", id+".yaml")
	src, err := os.ReadFile(file)
	if err != nil {
		if file, src, err = scenarios.Open(id); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenarios.Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Play(context.Background(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: r.On, Report: r, NoMachines: true}
}

// story returns the text of a run in sentences.
func story(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	verbose := *run
	verbose.Verbose = true
	return text(t, &verbose, o)
}

func text(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Text(&b, run, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// checkText checks that a text has each wanted part, and none that begins with "!". It ignores
// indentation and the width of columns.
func checkText(t *testing.T, got string, parts ...string) {
	t.Helper()
	plain := ""
	for line := range strings.Lines(got) {
		plain += strings.Join(strings.Fields(line), " ") + "\n"
	}
	for _, part := range parts {
		if part, not := strings.CutPrefix(part, "!"); strings.Contains(plain, part) == not {
			t.Errorf("the report has %q: %t, want %t:\n%s", part, not, !not, got)
		}
	}
}
