package briefing

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// TestFactsAreThoseOfTheRun compares the facts of a briefing with the report of a run: each
// standing, each late step and each accusation, and the values under the title of each paper.
func TestFactsAreThoseOfTheRun(t *testing.T) {
	seen := map[string]bool{}
	eachScenario(t, func(t *testing.T, s *model.Scenario) {
		run, err := PlayScriptFirst(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		talks, err := Play(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		page := markdown(t, s, Options{})
		for _, v := range run.Plans {
			if p := talks.current(v.ID); v.Version > 0 {
				checkStandings(t, talks, p, &v, run)
				checkConduct(t, talks.accountOf(p), &v, page)
			}
		}
		for _, p := range talks.papers {
			checkTabled(t, p, run)
			for _, x := range talks.standings(p) {
				seen[x.Word()] = true
			}
		}
		if strings.Contains(page, "They have a deal") && !slices.ContainsFunc(talks.alone.State.Plans(), func(v terms.PlanView) bool { return v.Agreement != nil }) {
			t.Errorf("a simulated adoption is called a deal:\n%s", page)
		}
		if head, _, _ := strings.Cut(page, "\n## "); adoptedButAsks.MatchString(head) {
			t.Errorf("it is headed as adopted, and asks who accepts:\n%s", head)
		}
		if found := garbled.FindString(page); found != "" {
			t.Errorf("%q in\n%s", found, page)
		}
	})
	for _, word := range []string{"its own paper", "accepts", "objects", "would refuse", "would accept", "no known objection", "was not asked", "did not vote", "gave notice", "quit"} {
		if !seen[word] && depth.IsFull() {
			t.Errorf("no scenario has the standing %q", word)
		}
	}
}

var adoptedButAsks = regexp.MustCompile(`(?m)^(# .*would be adopted.*\n\n|\*\*[^*]*would be adopted).*not known to suit`)

var garbled = regexp.MustCompile(`\b1 (ships|articles|points|days)|[a-z]\.(duration|[a-z]+ )|[Oo]ne of one|is lapsed|\b(by|of|and|with|from|for) The (gov|reb|U)|suits all|\bfair\b|balanced|  [a-z]| [.,;]( |\n)|\(\)|“”|%!`)

// saidMoves returns the recorded moves of the script that a party made on a plan.
func saidMoves(run *sim.Report, plan, party string, verbs ...terms.Verb) (all []*sim.Played) {
	for _, x := range run.Timeline {
		if m := x.Move; x.Kind == sim.ItemMove && m.Code == "" && !m.Policy && m.Plan == plan && (party == "" || m.Capital == party) && slices.Contains(verbs, m.Verb) && !run.Scenario.Plan(plan).Working {
			all = append(all, m)
		}
	}
	return all
}

func checkStandings(t *testing.T, talks *Talks, p *paper, v *terms.PlanView, run *sim.Report) {
	moves := map[standing.Kind][]terms.Verb{standing.Own: {terms.VerbPropose}, standing.Accepts: {terms.VerbConsent, terms.VerbPropose, terms.VerbAmend},
		standing.AcceptsIf: {terms.VerbConsent}, standing.Objects: {terms.VerbObject}, standing.Vetoes: {terms.VerbVeto}, standing.Abstains: {terms.VerbAbstain}}
	all := talks.book.All(p.view, true)
	for _, id := range slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Abstain, v.Tally.Absent) {
		i := slices.IndexFunc(all, func(x standing.Standing) bool { return x.Party == id })
		if i < 0 {
			t.Fatalf("%s: the run asks %s, which has no standing", v.ID, id)
		}
		x, a := all[i], v.Agreement
		var right bool
		switch left := func(e terms.Exit) bool { return e.Capital == id }; {
		case a != nil && slices.ContainsFunc(a.Out, left):
			right = x.Is == standing.Quit || x.Is == standing.Excluded
		case a != nil && slices.ContainsFunc(a.Leaving, left):
			right = x.Is == standing.Notice
		case x.Is == standing.Uncounted: // what it said stands in the place of what was counted
			right = slices.ContainsFunc(talks.book.Moves, func(m standing.Move) bool { return m.IsAnswer() && m.Move.Capital == id && m.Move.Plan == v.ID })
		case slices.Contains(v.Tally.Consent, id), a != nil && slices.Contains(a.Bound, id) && talks.s.Charter.Procedure(v.Procedure).Binds == nil:
			right = x.Consents()
		case slices.Contains(v.Tally.Object, id):
			right = x.Is == standing.Objects || x.Is == standing.Vetoes
		case slices.Contains(v.Tally.Abstain, id):
			right = x.Is == standing.Abstains
		default:
			right = !x.Consents() && x.Is != standing.Objects && x.Is != standing.Vetoes && x.Is != standing.Abstains
		}
		if !right {
			t.Errorf("%s: %s %q, but the run has %+v", v.ID, id, x.Word(), v.Tally)
		}
		if verbs := moves[x.Is]; !x.Computed && verbs != nil && saidMoves(run, v.ID, id, verbs...) == nil {
			t.Errorf("%s: %s %q is worded as said, but the script has no such move", v.ID, id, x.Word())
		}
		if blamed := slices.ContainsFunc(v.Because, func(r terms.Reason) bool { return slices.Contains(r.Capitals, id) }); x.Needed && !blamed {
			t.Errorf("%s: %s is blamed, but not by the run", v.ID, id)
		}
	}
}

// checkConduct compares the steps and the accusations of a plan with those of the run.
func checkConduct(t *testing.T, a *account, v *terms.PlanView, page string) {
	if v.Agreement == nil || a.paper.plan.Working || !a.hasHistory() || a.book == a.alone && a.alone != a.Talks.book {
		return
	}
	var got, want []string
	for _, d := range a.duties() {
		for _, id := range d.by {
			got = append(got, fmt.Sprint(d.ID, id, d.is() == done))
		}
	}
	for _, x := range terse.Filter(a.reported(), func(x accusation) bool { return x.refused == nil }) {
		got = append(got, fmt.Sprint(x.Text, x.Against, x.Is == terms.ReportFound))
		if !strings.Contains(page, x.Text) {
			t.Errorf("%s: the briefing lacks %+v\n%s", v.ID, x, page)
		}
	}
	for _, x := range v.Agreement.Steps {
		want = append(want, fmt.Sprint(x.ID, x.By, x.Is == terms.StepDone && x.Every == 0))
	}
	for _, x := range v.Agreement.Reports {
		want = append(want, fmt.Sprint(x.Text, x.Against, x.Is == terms.ReportFound))
	}
	for _, x := range v.Agreement.Violations {
		if x.Facts.Accuser != "" {
			want = append(want, fmt.Sprint(x.Text, x.By, false))
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("%s: the briefing has %q, the run %q", v.ID, got, want)
	}
}

// checkTabled checks that a text under the title of a paper has only values of the file's plan and
// of said amendments.
func checkTabled(t *testing.T, p *paper, run *sim.Report) {
	if p.from != nil {
		if !strings.HasPrefix(p.title, "Simulated version of ") {
			t.Errorf("a simulated text is called %q", p.title)
		}
		return
	}
	said := p.plan.Draft.Terms
	for _, x := range run.Scenario.Script {
		if x.Move != nil && x.Move.Plan == p.plan.ID {
			said = slices.Concat(said, x.Move.Set)
		}
	}
	for _, x := range p.text {
		if !slices.ContainsFunc(said, func(y terms.Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) }) {
			t.Errorf("%s has %v, which no said move put there", p.title, x)
		}
	}
}

// TestVersionKeepsSecrets changes all that is assumed of the others, and adds a value and a working
// text. A party's version must not change by a byte.
func TestVersionKeepsSecrets(t *testing.T) {
	tried, refused := uint64(0), uint64(0)
	for seed := range seeds() / 2 {
		a, errA := scenarios.Parse("-", edit.WithEarlierFormat([]byte(randomScenario(seed, seed))))
		b, errB := scenarios.Parse("-", edit.WithEarlierFormat([]byte(randomScenario(seed, seed+1000))))
		if errA != nil || errB != nil {
			continue
		}
		tried++
		for _, reader := range []string{"ka", model.Everyone} {
			x, y := everythingFor(t, a, reader), everythingFor(t, b, reader)
			if x == nil || y == nil {
				refused++
				continue
			}
			if !reflect.DeepEqual(x, y) {
				t.Fatalf("seed %d: the version for %s changes from\n%v\nto\n%v", seed, reader, x, y)
			}
			if found := regexp.MustCompile(`Fallback|Secret|Working|1,?777|unsure|refuses\?`).FindString(fmt.Sprint(x, simulatedFor(t, a, reader))); found != "" {
				t.Fatalf("seed %d: a version for %s has %q\n%v", seed, reader, found, x)
			}
		}
	}
	if tried < seeds()/8 {
		t.Errorf("only %d pairs of scenarios are valid", tried)
	}
	if refused > tried/2 {
		t.Errorf("%d of %d pairs of versions are refused", refused, 2*tried)
	}
}

// simulatedFor returns "" if the version is refused. It shows computed votes, but still hides offers.
func simulatedFor(t *testing.T, s *model.Scenario, reader string) string {
	b, err := Write(t.Context(), s, Options{Reader: reader, Simulated: true})
	if misplaced, isRefused := errors.AsType[*MisplacedVoteError](err); isRefused && misplaced.Bargains {
		return ""
	}
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(b.Markdown(), "\u00a0", " ")
}

// everythingFor returns nil if the version is refused for a misplaced vote, which only its sender learns.
func everythingFor(t *testing.T, s *model.Scenario, reader string) []any {
	b, err := Write(t.Context(), s, Options{Reader: reader})
	if _, isRefused := errors.AsType[*MisplacedVoteError](err); isRefused {
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	sh, err := Sheet(t.Context(), s, Options{Reader: reader})
	if err != nil {
		t.Fatal(err)
	}
	return []any{b.Markdown(), sh.Cells(), strings.Join(sh.Notes, " ")}
}
