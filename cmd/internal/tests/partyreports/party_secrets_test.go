package partyreports_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
	"github.com/parley-sim/parley/sim/trace"
)

// changeSecrets changes all that the party may not know, in ways that seldom change an answer.
func changeSecrets(s *model.Scenario, party string) {
	s.About, s.Sources, s.Expect = s.About+" secret", []string{"secret"}, nil
	s.Plans = append(s.Plans, model.Plan{ID: "secret", Draft: s.Plans[0].Draft})
	shift := func(limits [][]terms.Test) (shifted [][]terms.Test) {
		for _, limit := range limits {
			limit = slices.Clone(limit)
			for i, test := range limit {
				if up := test.Op == terms.OpMore || test.Op == terms.OpAtMost; up && test.Values[0].Kind == terms.KindQuantity {
					limit[i].Values = []terms.Value{terms.Quantity(test.Values[0].Quantity + 1)}
				}
			}
			shifted = append(shifted, limit)
		}
		return append(shifted, limits...) // each once more
	}
	for i := range s.Parties {
		p := &s.Parties[i]
		if p.Capital == party {
			continue
		}
		p.Brief, p.Scores = "secret", slices.Clone(p.Scores)
		for j := range p.Scores {
			p.Scores[j].Points *= 2
		}
		if p.WalkAway != nil {
			p.WalkAway = new(*p.WalkAway * 2)
		}
		if p.Policy != nil {
			own := *p.Policy
			own.RedLines, own.Needs, p.Policy = shift(own.RedLines), shift(own.Needs), &own
		}
	}
}

// answers returns the moves of a run without their comments.
func answers(run *report.Run) (all string) {
	for _, e := range run.Report.Record {
		m := e.Move
		all += fmt.Sprintln(m.Time, m.Capital, m.Verb, m.Plan, m.Citing, m.Set)
	}
	return all
}

// everythingFor returns the text, the JSON and the page of the version for a party.
func everythingFor(t *testing.T, run *report.Run, party string) string {
	t.Helper()
	version, err := run.For(party)
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	b.WriteString(reporttest.Unwrapped(t, version))
	version.Verbose = true
	b.WriteString(reporttest.Unwrapped(t, version))
	if err := reporttest.WriteJSON(&b, []report.Run{*version}); err != nil {
		t.Fatal(err)
	}
	if err := page.Write(&b, "", &page.Run{Run: &trace.Run{Scenario: run.Scenario, Seed: run.Seed, On: run.On, Report: run.Report}, For: party}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestVersionOfAPartyKeepsOthersSecrets(t *testing.T) {
	told := 0 // scenarios in which the whole report shows the change
	reporttest.EachScenario(t, func(t *testing.T, parse func() *model.Scenario) {
		a, b := parse(), parse()
		if len(a.Plans) == 0 || a.ChangesMembers() { // such a scenario has no redacted copy
			return
		}
		party := model.Everyone
		if i := len(a.Script) % (len(a.Parties) + 1); i < len(a.Parties) {
			party = a.Parties[i].Capital
		}
		changeSecrets(b, party)
		x, y := reporttest.Play(t, a), reporttest.Play(t, b)
		if answers(x) != answers(y) {
			return
		}
		if !reflect.DeepEqual(report.Captions(x), report.Captions(y)) {
			told++
		}
		if d := reporttest.FirstDifference(everythingFor(t, x, party), everythingFor(t, y, party)); d != "" {
			t.Errorf("the version for %s changes with the secrets of others:\n%s", party, d)
		}
		version, _ := x.For(party)
		for i, v := range version.Report.Plans {
			if whole := x.Report.Plans[i]; v.Outcome != whole.Outcome || !reflect.DeepEqual(v.Tally, whole.Tally) || !reflect.DeepEqual(v.Agreement, whole.Agreement) {
				t.Errorf("in the version for %s, the plan is %+v, want %+v", party, v, whole)
			}
		}
	})
	if told == 0 || told < 10 && !testing.Short() {
		t.Errorf("the secrets showed in the whole report of only %d scenarios, want at least 10", told)
	}
}

// wantNoSecret looks for the planted word zzq in all that is written for some parties, or else for each.
func wantNoSecret(t *testing.T, src string, tabledWord string, parties ...string) {
	t.Helper()
	run := reporttest.Play(t, reporttest.Parse(t, src))
	if parties == nil {
		parties = []string{"north", "south", "isle", model.Everyone}
	}
	for _, party := range parties {
		outputs := []string{everythingFor(t, run, party)}
		for _, format := range []string{"md", "html", "csv"} {
			x, err := editor.ExportWithout(t.Context(), reporttest.Parse(t, src), editor.ExportOptions{Format: format, Reader: party})
			if err != nil {
				t.Fatal(err)
			}
			outputs = append(outputs, x.Content)
		}
		for i, out := range outputs {
			if !strings.Contains(out, tabledWord) {
				t.Errorf("output %d for %s lacks %q", i, party, tabledWord)
			}
			if at := strings.Index(out, "zzq"); at >= 0 {
				t.Fatalf("output %d for %s has %q, of\n%s", i, party, out[max(0, at-60):at+3], src)
			}
		}
		version, _ := run.For(party)
		for _, v := range version.Report.Plans {
			for _, whole := range run.Report.Plans {
				if whole.ID == v.ID && (whole.Outcome != v.Outcome || whole.Version != v.Version) {
					t.Errorf("for %s, %s is %s in version %d, want %s in %d", party, v.ID, v.Outcome, v.Version, whole.Outcome, whole.Version)
				}
			}
		}
	}
}

func imported(t *testing.T, sheet, into string) string {
	t.Helper()
	x, err := editor.ImportFile(t.Context(), "s.csv", []byte(sheet), editor.ImportOptions{Name: "s", Into: into})
	if err != nil {
		t.Fatalf("%v\n%s", err, sheet)
	}
	return x.Text
}

func TestVersionNamesNothingUntabled(t *testing.T) {
	sheets := depth.Cases(30)
	for seed := range sheets {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(uint64(seed), 0))
			limit := func() string {
				return []string{"", " (red line)", " (red line?)", "; only with 1: Seven years"}[r.IntN(4)]
			}
			sheet := "Issue,North (by North),South,Isle,Draft (by the mediator),Possible bridge\n" +
				"1. Filling,Four years (red line),Nine zzq (red line),Same as South,Seven years,Eight zzq\n" +
				fmt.Sprintf("2. Disputes,Talks%s,Court zzq%s,Panel zzq%s,Talks,\n", limit(), limit(), limit()) +
				fmt.Sprintf("3. Payment zzq,,Pays zzq%s,Never zzq%s,,\n", limit(), limit())
			wantNoSecret(t, imported(t, sheet, ""), "Seven years", "north", model.Everyone)
			ownColumn := strings.NewReplacer("Nine zzq", "Nine", "Court zzq", "Court", "Payment zzq", "Payment", "Pays zzq", "Pays")
			wantNoSecret(t, imported(t, ownColumn.Replace(sheet), ""), "Seven years", "south")
		})
	}
}

func TestVersionOfBargainingNamesNoWorkingText(t *testing.T) {
	const src = `scenario: s
horizon: 30d
capitals:
  north: {policy: {bargains: true, red_lines: [{zone: wide}]}, scores: {zone: {zzq: 5}, zzq-pay: {true: 2}}, walk_away: 1}
  south: {policy: {bargains: true}, scores: {zone: {wide: 6, zzq: 5}}, walk_away: 1}
  isle: {policy: {needs: [{zzq-pay: true}]}}
terms:
  zone: {choice: {wide: Wide, zzq: Half zzq, none: None zzq}, wording: {zzq: A zzq.}}
  zzq-pay: {flag: true}
procedures: {signing: {stages: [{members: [north, south, isle], rule: unanimous, window: 9d}]}}
plans: {truce: {terms: {zone: wide}}, guess: {working: true, terms: {zone: zzq, zzq-pay: true}}}
script:
  - {at: 0h, propose: truce, by: south}
`
	wantNoSecret(t, strings.Replace(src, "needs: [{zzq-pay: true}]", "red_lines: [{zone: none}]", 1), "Wide")
	wantNoSecret(t, src, "Wide")
	if got := everythingFor(t, reporttest.Play(t, reporttest.Parse(t, strings.Replace(src, "needs: [{zzq-pay: true}]", "red_lines: [{zone: none}]", 1))), "isle"); !strings.Contains(got, "ADOPTED") {
		t.Errorf("the bargainers have not agreed on the value of the working text")
	}
}

func TestVersionHasNoRemarkThatWasCut(t *testing.T) {
	const sheet = "Article,Value,Draft (by the mediator),North,South,Isle\n1. Data%s,Monthly%s,x,needs,,\n,Daily,,,refuses,accepts\n"
	first := imported(t, fmt.Sprintf(sheet, " zzq", " [zzq weekly will do]"), "")
	wantNoSecret(t, imported(t, fmt.Sprintf(sheet, "", ""), first), "Monthly")
}

func TestVersionHasNoTitleThatMentionsALimit(t *testing.T) {
	const file = `format: 2
capitals: {north: {%s}, south: {policy: consent}, isle: {}}
terms:
  zone: {title: "%s", choice: {wide: 30 km, narrow: 10 km}}
  water: {title: Water sources, withheld: false, choice: {shared: Shared, split: Split}}
procedure: {rule: unanimous, members: [north, south], window: 5d}
plans:
  %s: {title: "%s", terms: {zone: wide, water: shared}}
  aid: {title: Relief, terms: {water: shared}, requires: [{plan: %[3]s, is: adopted}]}
script:
  - {at: day 1, propose: %[3]s, by: isle}
  - {at: day 2, propose: aid, by: isle}
`
	words := []string{"North's red line", "red-line", "Fallback", "bottom line", "walk-away", "BATNA"}
	places := []string{"%s (%s: zzq)", "%s, whose %s is zzq", "%s - %s zzq"}
	policies := []string{
		"policy: {red_lines: [{water: split}]}",
		"policy: {red_lines: [{water: split}, {zone: narrow}]}",
		"policy: {needs: [{water: shared}, {zone: narrow}]}",
		"scores: {water: {shared: 1}, zone: {wide: 2}}",
	}
	for seed := range depth.Cases(20) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		withRemark := func(title string) string {
			return fmt.Sprintf(places[r.IntN(len(places))], title, words[r.IntN(len(words))])
		}
		term, plan, id := "Zone", "Truce", "truce"
		if seed%3 != 0 {
			term = withRemark(term)
		}
		if seed%3 != 1 {
			plan, id = withRemark(plan), "truce-zzq"
		}
		wantNoSecret(t, fmt.Sprintf(file, policies[r.IntN(len(policies))], term, id, plan), "Water sources")
	}
}

func TestWithheldTitleSurvivesTheReturnOfASheet(t *testing.T) {
	const file = `format: 2
capitals: {north: {}, south: {policy: {needs: [{zone: wide}]}}}
terms: {zone: {title: Zone, choice: {wide: 30 km, narrow: 10 km}}}
procedure: {rule: unanimous, window: 5d}
plans: {truce: {title: Fallback plan, terms: {zone: wide}}}
script: [{at: day 1, propose: truce, by: north}]
`
	x, err := editor.ExportWithout(t.Context(), reporttest.Parse(t, file), editor.ExportOptions{Format: "csv", Reader: "south"})
	if err != nil {
		t.Fatal(err)
	}
	if got := imported(t, x.Content, file); got != file {
		t.Errorf("the sheet\n%s\nhas changed the file to\n%s", x.Content, got)
	}
}
