package wording_test

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestIsPlural(t *testing.T) {
	for name, want := range map[string]bool{
		"Rebels": true, "The rebels": true, "Voters of the North": true, "Republican parties": true, "Monitors": true,
		"Athens": false, "Brussels": false, "Paris": false, "Damascus": false,
		"United Nations Command": false, "United Nations": false, "The United States": false,
		"Government of Colombia": false, "High Negotiations Committee": false, "Commission on Decommissioning": false,
		"Congress": false, "The press": false, "": false,
	} {
		w := wording.WordsOf(&terms.Charter{}) // it knows no capital, so an id is its own name
		got := w.Do([]string{name}, "is", "are")
		if strings.HasSuffix(got, " are") != want {
			t.Errorf("got %q for %q; want the plural: %t", got, name, want)
		}
	}
}

// TestPluralNames checks the words after a plural name, such as Rebels, and after several names.
func TestPluralNames(t *testing.T) {
	w := wording.WordsOf(&terms.Charter{Capitals: []terms.Capital{
		{ID: "kyiv", Name: "Kyiv"}, {ID: "rebels", Name: "Rebels"}, {ID: "voters", Name: "Voters of the North"},
	}})
	for id, want := range map[string]string{"kyiv": "Kyiv's", "rebels": "Rebels'", "voters": "Voters of the North's"} {
		if got := w.Whose(id); got != want {
			t.Errorf("Whose(%q) = %q, want %q", id, got, want)
		}
	}
	consent := func(id string) sim.Item {
		move := terms.Move{Verb: terms.VerbConsent, Plan: "truce", Capital: id}
		return sim.Item{Kind: sim.ItemMove, Move: &sim.Played{Move: move, Outcome: "recorded", Policy: true}}
	}
	for want, items := range map[string][]sim.Item{
		"Kyiv consents to truce (automatic).":          {consent("kyiv")},
		"Raft: Rebels' node is leader, term 2.":        {{Kind: sim.ItemElection, Capital: "rebels", RaftTerm: 2}},
		"Rebels' program failed, so the run ends here": {{Kind: sim.ItemProgram, Capital: "rebels", Text: "no answer"}},
	} {
		if got := report.NewCaptioner(w).Item(&items[0])[0].Text; !strings.HasPrefix(got, want) {
			t.Errorf("the step of the timeline is %q, want it to begin with %q", got, want)
		}
	}
	quit := &terms.Agreement{Status: terms.InForce, Out: []terms.Exit{{Capital: "rebels", Reason: "denounced"}}}
	lines := w.Ending(&terms.PlanView{Version: 1, Agreement: quit}).Lines
	if !slices.ContainsFunc(lines, func(l wording.Line) bool {
		return strings.Contains(l.Text, "Rebels until") && strings.Contains(l.Text, ": they quit")
	}) {
		t.Errorf("got the lines %v, want one with “Rebels until” and “: they quit”", lines)
	}
}

// rename replaces ids everywhere in v. No new id is an old one, so shared parts can come twice.
func rename(v reflect.Value, to map[string]string) {
	switch v.Kind() {
	case reflect.String:
		if id := to[v.String()]; id != "" && v.Type() == reflect.TypeFor[string]() {
			v.SetString(id)
		}
	case reflect.Pointer:
		rename(v.Elem(), to)
	case reflect.Slice:
		for i := range v.Len() {
			rename(v.Index(i), to)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			words := slices.Contains(strings.Fields("Title Titles Name Text Incident Unit Is Stage Procedure Conference"), f.Name)
			if f.IsExported() && !words && (f.Name != "Of" || f.Type.Kind() == reflect.Slice) {
				rename(v.Field(i), to)
			}
		}
		if value, ok := v.Addr().Interface().(*terms.Value); ok {
			slices.Sort(value.Set)
		}
	}
}

const commonWords = `at no is line force the of and or not in text plan by to it its least more than needs red true false done late due
	stage rule consent consents objects vetoes version open adopted on if has have was were member every a an for with until day vote
	says this that are only ended time over back holds citing crosses misses worth below bound binds quit left first had passed all must`

func TestRenamingIDsChangesNoEnding(t *testing.T) {
	reporttest.EachScenario(t, func(t *testing.T, parse func() *model.Scenario) {
		a, b := steady(parse()), steady(parse())
		withTitles(a)
		ids, to := withTitles(b), map[string]string{}
		words := slices.DeleteFunc(strings.Fields(commonWords), func(w string) bool { return slices.Contains(ids, w) })
		for i, id := range ids[:min(len(ids), len(words))] {
			to[id] = words[(i+len(t.Name()))%len(words)]
		}
		rename(reflect.ValueOf(b), to)
		b.ID = a.ID
		if !slices.EqualFunc(reporttest.Play(t, a).Report.Record, reporttest.Play(t, b).Report.Record, func(x, y terms.Entry) bool { return x.Move.Time == y.Move.Time }) {
			t.Skip("chance depends on the ids, so the capitals make other moves")
		}
		var texts [2]string
		for i, s := range []*model.Scenario{a, b} {
			for _, plan := range report.Plans(reporttest.Play(t, s)) {
				texts[i] += plan.Text + "\n" + strings.Join(wording.TextsOf(plan.Lines), "\n") + "\n"
			}
		}
		if d := reporttest.FirstDifference(texts[0], texts[1]); d != "" {
			t.Fatalf("with other ids, a line changes:\n%s", d)
		}
	})
}

func TestReorderingCapitalsChangesNoName(t *testing.T) {
	label := regexp.MustCompile(`^(Veto|Why|Cause) `) // only the first line of a list has it
	// sortedWords sorts the words of each line, and the lines: who is named counts, not in which order.
	sortedWords := func(s *model.Scenario) string {
		var lines []string
		for line := range strings.Lines(reporttest.Unwrapped(t, reporttest.Play(t, s))) {
			words := strings.FieldsFunc(label.ReplaceAllString(line, ""), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
			slices.Sort(words)
			lines = append(lines, strings.Join(words, " "))
		}
		slices.Sort(lines)
		return strings.Join(lines, "\n")
	}
	reporttest.EachScenario(t, func(t *testing.T, parse func() *model.Scenario) {
		b := steady(parse())
		slices.Reverse(b.Charter.Capitals)
		slices.Reverse(b.Parties)
		for _, p := range b.Charter.Procedures {
			for i := range p.Stages {
				p.Stages[i].Members = slices.Clone(p.Stages[i].Members)
				slices.Reverse(p.Stages[i].Members)
			}
		}
		if d := reporttest.FirstDifference(sortedWords(steady(parse())), sortedWords(b)); d != "" {
			t.Errorf("with the capitals in reverse order, the words of a line change:\n%s", d)
		}
	})
}

// steady gives each capital a fixed delay of its own. Random delays depend on ids, and of two
// answers at one instant, the order of the capitals decides which comes first.
func steady(s *model.Scenario) *model.Scenario {
	for i, p := range s.Parties {
		if p.Policy != nil {
			own := *p.Policy
			own.RepliesIn.Min += terms.Duration(1 + i*i + 7*i)
			own.RepliesIn.Max, s.Parties[i].Policy = own.RepliesIn.Min, &own
		}
	}
	return s
}

// withTitles gives a title to all that has an id, and returns the ids.
func withTitles(s *model.Scenario) (ids []string) {
	title := func(id string, title *string) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
		if *title == "" {
			*title = "Title of " + id
		}
	}
	for i := range s.Charter.Capitals {
		title(s.Charter.Capitals[i].ID, &s.Charter.Capitals[i].Name)
	}
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		title(t.ID, &t.Title)
		t.Titles = append(t.Titles, make([]string, len(t.Options)-len(t.Titles))...)
		for j, option := range t.Options {
			title(option, &t.Titles[j])
		}
	}
	for i := range s.Plans {
		d := &s.Plans[i].Draft
		title(s.Plans[i].ID, &d.Title)
		for j := range d.Steps {
			title(d.Steps[j].ID, &d.Steps[j].Title)
		}
	}
	return ids
}
