package page

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/trace"
)

const secret = "qzq"

// withSecrets puts a secret into the id of each plan, step and term that has a title, unless the id is also another word.
func withSecrets(t *testing.T, src string) string {
	s, err := scenarios.Parse("", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	hide := func(id, title string) {
		isValue := func(x terms.Term) bool { return x.Unit == id || slices.Contains(x.Options, id) }
		if title == "" || slices.ContainsFunc(s.Charter.Terms, isValue) {
			return
		}
		asID := regexp.MustCompile(`(?m)((?:^|[\[{,:]) *` + regexp.QuoteMeta(id) + `)( *(?:[\]},:#]|$))`)
		hidden := asID.ReplaceAllString(src, "${1}"+secret+"$2")
		if _, err := scenarios.Parse("", []byte(hidden)); err == nil && !asID.MatchString(title) {
			src = hidden
		}
	}
	for _, x := range s.Charter.Terms {
		hide(x.ID, x.Title)
	}
	for _, p := range s.Plans {
		if s.Charter.Procedure(p.ID) == nil {
			hide(p.ID, p.Draft.Title)
		}
		for _, x := range p.Draft.Steps {
			hide(x.ID, x.Title)
		}
	}
	return src
}

var titled = strings.NewReplacer(
	"plans:", "terms: {bufferqzq: {title: Zone, quantity: 0..99, unit: km}}\nplans:",
	"truce: {", "truceqzq: {title: First draft, ", "pause: {", "pauseqzq: {title: Second draft, ",
	"pullback: {", "pullbackqzq: {title: Troops leave, ",
	"truce", "truceqzq", "pause", "pauseqzq", "pullback", "pullbackqzq", "buffer", "bufferqzq")

// awkwardIDs has equal titles, refusals about terms, and a plan that is required and never proposed.
const awkwardIDs = `format: 2
capitals: {north: {}, south: {policy: {needs: [{aqzq: true}]}}, isle: {}}
terms: {aqzq: {flag: true, title: Aid}, bqzq: {flag: true, title: Aid}, cqzq: {flag: true, title: Corridor}}
procedure: {rule: majority, veto: north, window: 5d}
plans:
  pqzq: {title: Draft, terms: {bqzq: true}, requires: [{plan: rqzq, is: adopted}, {step: sqzq, is: done}]}
  oqzq: {title: Draft, terms: {aqzq: true, bqzq: true}, steps: {tqzq: {title: Leave, by: north, within: 1d}}}
  rqzq: {title: Reserve, steps: {sqzq: {title: Pay, by: north}}}
script:
  - {at: 0h, propose: pqzq, by: isle}
  - {at: 1h, propose: oqzq, by: isle}
  - {at: 2h, amend: pqzq, drop: cqzq, by: north}
  - {at: 3h, unpledge: cqzq, by: north}
  - {at: 4h, pledge: cqzq, by: north, if: {pledged: aqzq, by: isle}}
  - {at: 5h, pledge: aqzq, by: isle}
  - {at: 6h, do: tqzq, by: north, waits: false}
  - {at: 7h, do: sqzq, by: north, waits: false}
  - {at: 8h, consent: rqzq, by: north, waits: false}
  - {at: 2d, consent: pqzq, by: north}
  - {at: 2d, consent: oqzq, by: north}
  - {at: 7d, report: oqzq, of: cqzq, against: north, by: isle}
`

func TestAMoveHasOneWording(t *testing.T) {
	check := func(name, src string) {
		t.Run(name, func(t *testing.T) {
			run := playUntraced(t, src)
			checkWording(t, run)
			if run.Scenario.ChangesMembers() { // such a scenario has no redacted copy
				return
			}
			version, err := (&Run{Run: run.Run, For: run.Scenario.Charter.Capitals[1].ID}).shown()
			if err != nil {
				t.Fatal(err)
			}
			story := version.forReport()
			story.Verbose = true
			all := checkWording(t, version) + reportOf(t, story)
			if i := strings.Index(all, secret); i >= 0 {
				t.Errorf("a party gets an id: %s", all[max(0, i-120):i+len(secret)])
			}
		})
	}
	check("awkward", awkwardIDs)
	for _, id := range depth.Share(t, scenarios.All()) {
		_, src, _ := scenarios.Open(id)
		check(id, withSecrets(t, string(src)))
	}
	for seed := range depth.Cases(uint64(200)) {
		src := grown.Overlapping(seed)
		if seed%2 == 0 {
			src = titled.Replace(src)
		}
		check(fmt.Sprint("seed ", seed), src)
	}
}

// playUntraced saves the time of the messages, which have no words of moves.
func playUntraced(t *testing.T, src string) *Run {
	s, err := scenarios.Parse("talks.yaml", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return &Run{Run: &trace.Run{Text: []byte(src), Scenario: s, Seed: s.Seed, Report: r}}
}

var betweenCells = regexp.MustCompile(`\(automatic\)|result unknown|[→·;]|\.$`)

func reportOf(t *testing.T, run *report.Run) string {
	var b strings.Builder
	if err := report.Text(&b, run, report.Options{Width: 900}); err != nil {
		t.Fatal(err)
	}
	return wording.Clean(b.String())
}

// checkWording compares the page of a run with its rows, and returns all that both hold.
func checkWording(t *testing.T, run *Run) string {
	f, table := filmOf(run), reportOf(t, run.forReport())
	data, _ := json.Marshal(f)
	namesAlike := run.For != "" || run.Scenario.Plans[0].Draft.Title == "" // the author's rows have ids
	isFolded := strings.Contains(table, " capitals ") || strings.Contains(table, "to see them")
	told := map[int]filmStep{}
	for _, s := range f.Steps {
		told[s.ID] = s
		if s.item.Move == nil || len(s.Who) == 0 || !namesAlike || isFolded {
			continue
		}
		words := strings.TrimPrefix(strings.TrimPrefix(s.Text, f.Capitals[s.Who[0]].Name), "'s")
		for _, part := range betweenCells.Split(words, -1) {
			if !strings.Contains(table, strings.TrimSpace(part)) {
				t.Fatalf("no row has %q of %q", part, s.Text)
			}
		}
	}
	for _, m := range f.Course.Marks {
		if s := told[m.Told]; m.Lane >= 0 && m.Kind != markFault {
			checkLabels(t, &m, &s)
		}
	}
	return table + string(data)
}

// checkLabels wants the verb and the fate of a move in each of its short forms.
func checkLabels(t *testing.T, m *mark, s *filmStep) {
	fates := map[string]bool{
		`, (too late|refused|refused: old version)$`: m.Refused,
		`, unverified$`: strings.Contains(s.Text, "violation without confirmation"),
		` (waits.*|lost|not made|result unknown)$`: m.Kind == markWaiting || m.Kind == markDropped,
	}
	if len(m.Words) == 0 {
		t.Errorf("%q has no label", s.Text)
	}
	for _, label := range m.Words {
		if !strings.Contains(strings.ToLower(s.Text), label[:3]) && !strings.HasPrefix(label, nounOf(s.item.Move.Verb)) {
			t.Errorf("%q lacks the verb of %q", label, s.Text)
		}
		for fate, want := range fates {
			if has, _ := regexp.MatchString(fate, label); has != want {
				t.Errorf("%q has another fate than %q", label, s.Text)
			}
		}
	}
}

func TestAHeldVetoSaysWhatItWaitsFor(t *testing.T) {
	f := filmOf(playUntraced(t, `format: 2
capitals: [north, south, isle]
procedure: {stages: [{members: [south], rule: unanimous, window: 9d}, {members: [north], rule: unanimous, window: 9d}]}
plans: {truce: {lasts: 60d}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, isolate: south, for: 12d}
  - {at: day 3, consent: truce, by: south}
  - {at: day 4, veto: truce, by: north}
`))
	isHeld := func(m mark) bool { return m.Words[0] == "veto waits for South's consent" }
	hasCure := func(w report.Warning) bool { return strings.Contains(w.Cure, "waits:") }
	if !slices.ContainsFunc(f.Course.Marks, isHeld) || !slices.ContainsFunc(f.Ending.Warnings, hasCure) {
		t.Errorf("got %+v and %+v", f.Course.Marks, f.Ending.Warnings)
	}
}
