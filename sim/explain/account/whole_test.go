package account_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// TestWholeAccounts compares every fact of an account with testdata/accounts.txt. A case there has a
// name after "==", the parts of a scenario, a line "--", and the account.
func TestWholeAccounts(t *testing.T) {
	const file = "testdata/accounts.txt"
	all, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var fresh strings.Builder
	for _, c := range strings.Split("\n"+strings.ReplaceAll(string(all), "\r\n", "\n"), "\n== ")[1:] {
		input, _, _ := strings.Cut(c, "\n--\n")
		_, parts, _ := strings.Cut(input, "\n")
		got := describe(playText(t, scenarioOf(parts)))
		fmt.Fprintf(&fresh, "== %s\n--\n%s\n\n", input, got)
	}
	golden.Check(t, file, strings.TrimSuffix(fresh.String(), "\n"))
}

// scenarioOf completes the lines of a case: steps of the script, and parts that replace the usual ones.
func scenarioOf(lines string) string {
	parts := map[string]string{"capitals": "lake: {}, north: {}, south: {}", "stages": "{members: [north, south], rule: unanimous, window: 3d}"}
	script := "  - {at: 0h, propose: truce, by: lake}\n"
	for line := range strings.Lines(lines) {
		if key, value, _ := strings.Cut(strings.TrimSpace(line), ": "); key == "at" {
			script += "  - {at: " + value + "}\n"
		} else {
			parts[key] = value
		}
	}
	return fmt.Sprintf("scenario: s\nhorizon: 20d\ncapitals: {%s}\nterms: {troops: {choice: [many, few, none]}, ships: {flag: true}}\nprocedures: {talks: {stages: [%s]}}\n"+
		"plans: {truce: {terms: {troops: many}, %s}}\nscript:\n%s", parts["capitals"], parts["stages"], parts["plan"], script)
}

// describer writes the facts of a run, with times in hours from its start.
type describer struct{ *model.Scenario }

func (d describer) hour(at terms.Instant) string {
	if at == 0 {
		return ""
	}
	return fmt.Sprintf("%gh", float64(at.Sub(d.Start)/terms.Minute)/60)
}

// facts joins the names of the facts that are set with their values. Names and values alternate.
func facts(pairs ...any) (line string) {
	for i := 0; i < len(pairs); i += 2 {
		switch value := fmt.Sprint(pairs[i+1]); value {
		case "", "0", "false", "[]", "<nil>":
		case "true":
			line += fmt.Sprint(" ", pairs[i])
		default:
			line += fmt.Sprint(" ", pairs[i], "=", value)
		}
	}
	return line
}

func (d describer) failures(all []*account.Failure) (names []string) {
	for _, f := range all {
		names = append(names, strings.Join(append([]string{string(f.Fault.Kind)}, f.Fault.Capitals...), ":")+"@"+d.hour(f.From)+"-"+d.hour(f.Until))
	}
	return names
}

func (d describer) hindrances(all ...account.Hindrance) (texts []string) {
	for _, h := range all {
		texts = append(texts, fmt.Sprintf("(%s %s%s)", h.Move.Capital, h.Is, facts("move", h.Move.Verb, "made", d.hour(h.Made), "by", d.failures(h.By))))
	}
	return texts
}

func (d describer) answer(a account.Answer) string {
	line := fmt.Sprint(a.Capital, " ", a.Is) + facts("stage", a.Stage, "by", a.By, "by-silence", a.BySilence(), "no", a.SaysNo(), "idle", a.IsIdle(), "attempt", a.Attempt(),
		"away", a.Away, "undone", a.Undone, "past", a.PastNo, "joined", a.Joined)
	if a.Entry != nil {
		line += facts("move", string(a.Entry.Move.Verb)+"@"+d.hour(a.Entry.Move.Time))
	}
	if a.Refused != nil {
		line += facts("refused", a.Refused.Move.Verb)
	}
	if a.Earlier != nil {
		line += facts("earlier", "("+d.answer(*a.Earlier)+")")
	}
	if a.Fault != nil {
		line += facts("fault", d.hindrances(*a.Fault)[0])
	}
	return line
}

// describe writes the account of a run's plan at its end. Stages are written if they add something.
func describe(r *sim.Report) string {
	d, p := describer{r.Scenario}, account.Of(r)[0]
	lines := []string{fmt.Sprint(p.View.Outcome, " by ", p.Cause) + facts("change", p.Change, "later", p.FaultCameLater(), "stalled", p.Stalled, "amended", p.Amendment != nil)}
	add := func(name string, all []string) {
		if len(all) > 0 {
			lines = append(lines, name+": "+strings.Join(all, " "))
		}
	}
	add("failures", d.failures(account.RunOf(r.Scenario, r).Failures()))
	add("hindrances", d.hindrances(p.Hindrances...))
	add("deciding", d.hindrances(p.Deciding...))
	add("deciding failures", d.failures(p.Culprits))
	told := map[string]bool{}
	for _, a := range p.Answers {
		lines, told[d.answer(a)] = append(lines, d.answer(a)), true
	}
	for _, s := range p.Stages {
		lines = append(lines, "stage "+s.Name+facts("passed", s.Passed, "early", s.Early))
		for _, a := range s.Answers {
			if !told[d.answer(a)] {
				lines = append(lines, "  "+d.answer(a))
			}
		}
	}
	return strings.Join(lines, "\n")
}
