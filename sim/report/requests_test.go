package report_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// talksWithRequests writes a script with rivals, requests and changes of members. The first seed gives the script, and
// the second only the order of the names in each extend, admit and expel.
func talksWithRequests(seed, order uint64) string {
	r, shuffler := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, order+1))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	anyone := func() string { return pick("arda", "brel", "cova", "dorn", "fell") }
	several := func(except ...string) string {
		names := wording.Without([]string{"arda", "brel", "cova", "dorn"}, except)
		r.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		names = names[:1+r.IntN(len(names))]
		shuffler.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		return "[" + strings.Join(names, ", ") + "]"
	}
	file := fmt.Sprintf(`format: 2
capitals: [arda, brel, cova, dorn, {fell: {founder: false}}, {gorm: {founder: false}}]
procedure: {rule: %s, window: 6d}
plans:
  pact: {terms: {zone: wide}, lasts: 12d, steps: {pullback: {by: arda, within: 9d}}}
  deal: {terms: {zone: narrow}, rival_of: pact}
script:
  - {at: day 1, propose: pact, by: %s}
  - {at: day 1, propose: deal, by: brel}
`, pick("majority", "{yes: 2}", "majority, veto: [cova]"), pick("arda", "arda", "[arda, cova, dorn]"))
	for day := 2; day < 14; day++ {
		plan, length, member := pick("pact", "pact", "deal"), pick("3d", "3d", "2d"), pick("dorn", "cova")
		file += fmt.Sprintf("  - {at: day %d, %s}\n", day, pick(
			"extend: "+plan+", for: "+length+", by: "+several(),
			"extend: pact, for: 3d, by: "+several(),
			"extend: pact, for: 3d, by: "+several(),
			"extend: pullback, for: "+length+", by: "+several(),
			"admit: "+pick("fell", "fell", "gorm")+", by: "+several(),
			"expel: "+member+", by: "+several(member),
			"consent: "+plan+", by: "+anyone(),
			"consent: "+plan+", by: "+anyone(),
			pick("object", "veto", "withdraw")+": "+plan+", by: "+anyone(),
		))
	}
	return file
}

// stateAfter replays the record of a run, and returns the plans whose votes ended with a request for more time.
func stateAfter(r *sim.Report) (s *terms.State, hadRequest map[string]bool) {
	s, hadRequest = terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }}), map[string]bool{}
	for _, e := range r.Record {
		s.Apply(&e.Move)
		for _, v := range s.OpenPlans() {
			hadRequest[v.ID] = v.MoreTime != nil
		}
	}
	return s, hadRequest
}

func outcomeOf(r *sim.Report) (all []string) {
	s, _ := stateAfter(r)
	for _, v := range s.Plans() {
		all = append(all, fmt.Sprint(v.ID, v.Outcome, v.DecidedAt, v.Closes, v.Tally))
		if a := v.Agreement; a != nil {
			all = append(all, fmt.Sprint(a.Status, a.Until, a.Extensions, a.Bound, a.Steps[:min(1, len(a.Steps))]))
		}
	}
	for _, c := range s.Members() {
		all = append(all, c.ID)
	}
	return all
}

func TestRefusalsAndRequestsAreTold(t *testing.T) {
	t.Parallel()
	seen := map[string]int{}
	for _, seed := range depth.Seeds(uint64(300)) {
		file := talksWithRequests(seed, 0)
		run := reporttest.RunOfText(t, file, sim.Direct)
		run.Source = file
		whole := reporttest.Text(t, run, report.Options{Width: 1000})
		rows, result, _ := strings.Cut(whole, "\nResult")
		fail := func(format string, args ...any) {
			t.Helper()
			t.Fatalf("seed %d: %s\n%s\n%s", seed, fmt.Sprintf(format, args...), file, whole)
		}

		words := wording.WordsFor(run.Report)
		words.Ids, words.InRows = true, true
		for _, e := range run.Report.Record {
			if e.Result.Refused {
				seen["refusal"]++
				if want := words.Refusal(&e.Result); !strings.Contains(rows, "REFUSED: "+want) {
					fail("no row has the refusal %q", want)
				}
			}
		}
		s, hadRequest := stateAfter(run.Report)
		pending := 0
		wantLine := func(kind, pattern string) {
			t.Helper()
			seen[kind]++
			if pending++; !regexp.MustCompile(pattern).MatchString(result) {
				fail("the result lacks a line like %q", pattern)
			}
		}
		for _, v := range s.Plans() {
			if v.Outcome != terms.Adopted && strings.Contains(whole, "denounce: "+v.ID) {
				fail("the advice is to denounce %s, which was never adopted", v.ID)
			}
			if hadRequest[v.ID] {
				wantLine("vote", "to extend the vote")
			}
			if a := v.Agreement; a != nil {
				if a.Extension != nil && len(a.Extension.Tally.Consent) > 0 {
					wantLine("extension", "exten(sion|ded)")
				}
				if len(a.Delays) > 0 {
					wantLine("step", "to move the deadline")
				}
			}
		}
		for _, o := range s.Motions() {
			if len(o.By) > 0 {
				wantLine(string(o.Verb), fmt.Sprintf("(?i)to %s %s", o.Verb, o.Capital))
			}
		}
		var asJSON struct{ Requests []any }
		if err := json.Unmarshal([]byte(reporttest.JSONText(t, run)), &asJSON); err != nil || len(asJSON.Requests) != pending {
			fail("the JSON has %d requests, want %d (%v)", len(asJSON.Requests), pending, err)
		}

		other := talksWithRequests(seed, 1)
		if got, want := outcomeOf(reporttest.RunOfText(t, other, sim.Direct).Report), outcomeOf(run.Report); !slices.Equal(got, want) {
			fail("another order of names gives\n%q, and not\n%q:\n%s", got, want, other)
		}
	}
	if depth.IsFull() && len(seen) < 6 || seen["refusal"] == 0 {
		t.Errorf("the scripts had only %v", seen)
	}
}

func TestAResultGivesItsRealCause(t *testing.T) {
	t.Parallel()
	const (
		three     = "capitals: [arda, brel, cova]\n"
		newcomers = "capitals: [arda, brel, {fell: {founder: false}}, {gorm: {founder: false}}]\nprocedure: {rule: unanimous, window: 5d}\n"
		majority  = three + "procedure: {rule: majority, window: 5d}\n"
		withVeto  = three + "procedure: {rule: majority, veto: [cova], window: 5d}\n"
		pact      = "at: day 1, propose: pact, terms: {zone: wide}, by: arda"
		adopted   = "at: day 1, propose: pact, terms: {zone: wide}, by: [arda, brel]"
		vetoed    = "at: day 2, veto: pact, citing: zone, by: cova"
	)
	twice := func(second string, fault ...string) []string {
		return slices.Concat([]string{pact}, fault, []string{"at: day 2, extend: pact, for: 3d, by: [arda, brel]",
			"at: day 4, extend: pact, for: 3d, by: " + second, "at: day 10, consent: pact, by: cova"})
	}
	for name, c := range map[string]struct {
		head        string
		steps, want []string
	}{
		"extend after a lapse": {majority, []string{pact, "at: day 7, extend: pact, for: 5d, by: arda"},
			[]string{"REFUSED: pact is no longer open: its outcome is “lapsed”"}},
		"a lapse with a request": {withVeto, []string{pact, "at: day 2, extend: pact, for: 5d, by: [arda, brel]"},
			[]string{"Arda and Brel wanted to extend the vote by 5 days. The request was not granted: it still needed Cova."}},
		"a second request":                {majority, twice("[brel, cova]"), []string{"pact v1 is IN FORCE"}},
		"a second request, reversed":      {majority, twice("[cova, brel]"), []string{"pact v1 is IN FORCE"}},
		"a second request behind a fault": {majority, twice("[cova, brel]", "at: day 3, crash: brel, for: 2d"), []string{"pact v1 is IN FORCE"}},
		"a newcomer joins": {"capitals: [arda, brel, cova, {fell: {founder: false}}]\nprocedure: {rule: majority, window: 5d}\n",
			[]string{adopted, "at: day 2, admit: fell, by: everyone", "at: day 3, consent: pact, by: [fell, cova]"},
			[]string{"REFUSED: Fell cannot join pact: it had no vote on the plan, which was proposed before its admission", "!at-close", "!schedule this"}},
		"two admissions": {newcomers,
			[]string{"at: day 1, admit: gorm, by: arda", "at: day 1, admit: fell, by: [arda, brel]", "at: day 2, admit: gorm, by: brel"},
			[]string{"Arda and Brel want to admit Gorm. The request still needs Fell."}},
		"a waiting vote loses to a rival": {majority, []string{pact, "at: day 2, crash: cova, for: 2d",
			"at: day 2, propose: deal, terms: {zone: narrow}, rival_of: pact, by: cova", "at: day 2, consent: pact, by: cova",
			"at: day 3, consent: deal, by: brel"}, []string{"REFUSED: deal is no longer open: its rival pact was adopted"}},
		"a slow refusal": {majority, []string{adopted, "at: day 2, slow: everything, by: 200ms", "at: day 3, amend: pact, set: {zone: narrow}, by: cova"},
			[]string{"REFUSED", "!Slowest"}},
		"a veto on a rival": {newcomers, []string{pact, "at: day 2, admit: fell, by: everyone",
			"at: day 2, propose: deal, terms: {zone: narrow}, rival_of: pact, by: arda", "at: day 3, veto: deal, citing: zone, by: fell",
			"at: day 3, amend: pact, set: {zone: narrow}, by: [arda, brel]"},
			[]string{"Fell vetoed deal v1, which had the same zone, but pact v2 was adopted without its consent."}},
		"a holder was expelled": {withVeto, []string{pact, vetoed, "at: day 3, expel: cova, by: everyone",
			"at: day 3, amend: pact, set: {zone: wider}, by: arda", "at: day 5 23:59, admit: cova, by: everyone", "at: day 5 23:59, consent: pact, by: brel"},
			[]string{"Cova was expelled for part of the vote."}},
		"a holder had the text for longer": {three + "procedure: {rule: majority, veto: [cova], window: 5d, on_amendment: stay, callers: [arda]}\n",
			[]string{pact, vetoed, "at: day 5, amend: pact, set: {zone: wider}, by: [arda, brel]", "at: day 5, extend: pact, for: 20d, by: arda"},
			[]string{"could not pass without its vote", "!full window"}},
		"a withdrawal after a rival has won": {majority,
			[]string{pact, "at: day 1, propose: deal, terms: {zone: narrow}, rival_of: pact, by: [brel, cova]", "at: day 2, withdraw: pact, by: arda"},
			[]string{"its rival deal was adopted", "!denounce"}},
		"a withdrawal after the adoption": {majority, []string{adopted, "at: day 2, withdraw: pact, by: arda"}, []string{"denounce: pact"}},
	} {
		t.Run(name, func(t *testing.T) {
			file := "format: 2\n" + c.head + "script:\n  - {" + strings.Join(c.steps, "}\n  - {") + "}\n"
			run := reporttest.RunOfText(t, file, sim.Virtual)
			run.Source = file
			reporttest.CheckText(t, reporttest.Text(t, run, report.Options{Width: 1000}), c.want...)
		})
	}
}
