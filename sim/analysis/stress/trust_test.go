package stress_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/stress"
	"github.com/parley-sim/parley/sim/text"
)

func surviving(t *testing.T, file string, length terms.Duration) *stress.Result {
	t.Helper()
	return must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: quickly, Survives: length, NoLonger: true}))
}

func shortText(r *stress.Result) string {
	var b strings.Builder
	if err := r.WriteText(&b, text.Options{Width: 1000}, ""); err != nil {
		panic(err)
	}
	return strings.ReplaceAll(b.String(), "\u00a0", " ")
}

func TestWhenAnAgreementHoldsIsAnOutcome(t *testing.T) {
	const head = "scenario: a\nanswers_wait: true\ncapitals: [doha, kyiv, moscow]\nprocedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous}]}}\n"
	const adopted = "script:\n  - {at: 0h, propose: truce, by: doha}\n  - {at: 0h, consent: truce, by: [kyiv, moscow]}\n"
	for _, c := range []struct {
		file, want string
		effect     stress.Effect
	}{
		{"plans: {truce: {collapses_after: 1, steps: {hostages: {by: moscow, within: 2d}}}}\n" + adopted +
			"  - {at: 1d23h, do: hostages, by: moscow}\n  - {at: 28d, denounce: truce, by: kyiv}\n", "then COLLAPSED on day 3\n", stress.Loses},
		{"plans: {truce: {lasts: 10d, extended_by: {members: [kyiv, moscow], rule: consensus, silence: consent}}}\n" + adopted +
			"  - {at: 9d23h, object: truce, by: moscow}\n", "then IN FORCE", stress.Alters},
		{"start: 2025-04-19\nplans: {truce: {starts: 2025-04-19T18:00, lasts: 2025-04-20}}\n" + adopted, "never in force", stress.Loses},
	} {
		r := surviving(t, head+c.file, 3*terms.Day)
		wantText(t, shortText(r), c.want)
		for _, f := range r.Findings {
			checkFinding(t, f, quickly)
			if f.Effect != c.effect && !f.OnlyHorizon {
				t.Errorf("the effect is %s, want %s: %s", f.Effect, c.effect, r.Sentence(f))
			}
		}
	}
}

func TestAPassNamesWhatItAssumes(t *testing.T) {
	for _, c := range []struct{ file, want string }{
		{talks + waiting, ""},
		{talks, ""},
		{talks + "expect: [{plan: truce, outcome: vetoed}]\n", "expectation on line 9 fails"},
		{talks + "  - {at: 3d, crash: [london, paris, kyiv]}\n", "cannot commit at the end"},
		{strings.Replace(talks, "propose: truce", "say: hello", 1), "No plan is proposed"},
		{strings.Replace(talks, "at: 1d,", "at: 20h..22h,", 1), "the times picked by seed 1"},
		{strings.Replace(talks, "paris,", "{paris: {policy: {replies_in: 1h..2h}}},", 1), "reply at random times"},
	} {
		r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(c.file)), stress.Options{Seed: 1, Play: onRaft, Survives: 6 * terms.Hour, NoLonger: true}))
		got := strings.Join(r.Warnings(), "\n")
		if len(r.Findings) > 0 || !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("got %d findings and the warnings %q, want none and %q:\n%s", len(r.Findings), got, c.want, c.file)
		}
	}
}

func TestTheAnswerHoldsForTheFileAsItIsWritten(t *testing.T) {
	// London's proposal has 10 hours to spare, and Paris's amendment 2.
	file := "scenario: a\ncapitals: [london, paris, kyiv, moscow]\nterms: {x: {choice: [a, b]}}\n" + procedure + `plans: {truce: {terms: {x: a}}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 10h, amend: truce, set: {x: b}, by: paris}
  - {at: 12h, consent: truce, by: [kyiv, moscow]}
`
	for _, hours := range []terms.Duration{11, 72} {
		r := surviving(t, file, hours*terms.Hour)
		wantText(t, shortText(r), "for 2 hours and 1 minute, starting on day 1, 10:00.", "Paris's amendment comes after the vote has closed")
		if lost := r.LostAnswer; lost == nil || lost.For.String() != "2h1m" {
			t.Errorf("the lost answer is %+v", lost)
		}
	}
}

func TestAFaultCanProlongOneOfTheFile(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	// Moscow's consent is made 12 hours before the deadline, and recorded 2 hours before it.
	for _, own := range []string{"{at: 1d, isolate: moscow, for: 22h}", "{at: 1d, crash: moscow}\n  - {at: 1d22h, restart: moscow}",
		"{at: 1d, hold: moscow}\n  - {at: 1d22h, release: moscow}"} {
		r := surviving(t, talks+"  - "+own+"\n"+waiting, 3*terms.Hour)
		wantText(t, shortText(r), "for 2 hours and 2 minutes, starting on day 2, 21:59.", "day 2 22:00, delayed by")
	}
}

func TestEquallyShortFaultsAreAllListed(t *testing.T) {
	r := surviving(t, strings.Replace(talks, "at: 1d,", "at: 1d12h,", 1)+waiting, terms.Day)
	wantText(t, shortText(r), "Kyiv's node is down for 12 hours and 1 minute", "Moscow down  day 2 12:00  12h1m",
		"the consents from Kyiv and Moscow miss the deadline")
}

func TestTheReasonBeginsWithTheDelayedMove(t *testing.T) {
	// A later adoption shifts the periods, and the last has no delivery. Hill only waits for one.
	r := surviving(t, `scenario: weekly
answers_wait: true
capitals: [isle, north, south, hill]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 3d}]}}
plans: {truce: {lasts: 6d, collapses_after: 1, verified_by: hill, steps: {aid: {by: south, every: 2d}}}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 1h, consent: truce, by: [north, south]}
  - {at: 2h, do: aid, by: south}
  - {at: 3h, confirm: aid, by: hill}
  - {at: 2d3h, do: aid, by: south}
  - {at: 2d4h, confirm: aid, by: hill}
  - {at: 4d3h, do: aid, by: south}
  - {at: 4d4h, confirm: aid, by: hill}
`, 2*terms.Hour)
	wantText(t, r.Shortest().Reason, "North's consent is delayed")
}

func TestSurvivingTriesWhomARuleNames(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: 150 capitals")
	}
	var capitals []string
	for i := range 150 {
		capitals = append(capitals, fmt.Sprint("c", i))
	}
	named := capitals[len(capitals)-12:]
	r := surviving(t, fmt.Sprintf("scenario: forum\nanswers_wait: true\ncapitals: [%s]\nplans: {budget: {}}\n"+
		"procedures: {p: {stages: [{rule: {yes: 1, no_objection_from: [%s]}, decides: when-won, window: 1d}]}}\nscript: [{at: 0h, propose: budget, by: c0}]\n",
		strings.Join(capitals, ", "), strings.Join(named, ", ")), terms.Hour)
	left := r.NotTried.Capitals
	if len(left) == 0 || slices.ContainsFunc(named, func(id string) bool { return slices.Contains(left, id) }) {
		t.Errorf("left out: %v; want some, but none of %v", left, named)
	}
	wantText(t, strings.Join(r.Warnings(), "\n"), fmt.Sprintf("no faults on %d capitals", len(left)))
}

func TestAFindingNeedsRealRaft(t *testing.T) {
	// This Raft is not hindered by any fault, unlike the runs without messages.
	unhindered := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		faultless := *s
		faultless.Script = slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool { return x.Fault != nil })
		return quickly(ctx, &faultless)
	}
	if len(surviving(t, talks+waiting, terms.Day).Findings) == 0 {
		t.Fatal("the file has no finding to confirm")
	}
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(talks+waiting)), stress.Options{Seed: 1, Play: unhindered, Survives: terms.Day, NoLonger: true}))
	for _, f := range r.Findings {
		t.Errorf("Raft does not confirm: %s", r.Sentence(f))
	}
}

func TestAnInterruptedSearchKeepsItsFindings(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return quickly(ctx, s)
	}
	file := strings.Replace(talks, "at: 1d,", "at: 1h,", 1)
	r, err := stress.Test(ctx, edit.WithEarlierFormat([]byte(file)), stress.Options{Seed: 1, Play: play, Progress: func(done, all int) {
		if done >= all-all/10 { // all targets are searched, in whatever order, and the run with answers_wait is still to come
			stop()
		}
	}})
	if !errors.Is(err, context.Canceled) || r == nil || !r.NotTried.Interrupted {
		t.Fatalf("got the result %v and the error %v", r, err)
	}
	wantText(t, shortText(r), "The search was interrupted", "London's node is down")
}

func TestAFindingNamesTheFaultOfTheScriptThatItNeeds(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	r := must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(`scenario: first
capitals: [london, kyiv, moscow]
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 5d, silence: consent}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1d, crash: leader}
  - {at: 2d, veto: truce, by: moscow}
`)), stress.Options{Seed: 1, Play: onRaft, Survives: 4 * terms.Day, NoLonger: true}))
	wantText(t, shortText(r), "the scripted “crash: leader” hits Moscow.")
	if !slices.ContainsFunc(r.Findings, func(f *stress.Finding) bool {
		return f.Reason == "the scripted “crash: leader” hits Moscow; Moscow's veto is never committed"
	}) {
		t.Error("no reason says whom the crash hits")
	}
	for _, f := range r.Findings {
		checkFinding(t, f, onRaft)
		for _, id := range f.Elected {
			if !strings.Contains(strings.Join(f.Steps, " "), "timeout: "+id) {
				t.Errorf("%s needs %s to win, but its steps are %v", f.Name, id, f.Steps)
			}
		}
	}
}

func TestAnAnchorChangesNoFinding(t *testing.T) {
	const file = "scenario: twice\ncapitals: [london, kyiv, moscow]\n" + `plans: {truce: {}}
procedure: {members: [kyiv, moscow], rule: unanimous, window: 2d, silence: consent}
script:
  - {at: 0h, propose: truce, by: london}
  - %s{at: 1d, object: truce, by: moscow}
  - {at: 3d, propose: truce, by: london}
  - %s
`
	plain := shortText(surviving(t, fmt.Sprintf(file, "", "{at: 4d, object: truce, by: moscow}"), 2*terms.Day))
	anchored := shortText(surviving(t, fmt.Sprintf(file, "&no ", "{<<: *no, at: 4d}"), 2*terms.Day))
	if wantText(t, plain, "Shortest fault"); plain != anchored {
		t.Errorf("with an anchor:\n%s\nwithout:\n%s", anchored, plain)
	}
}

// The plan needs no single one of the three consents. But one more crash leaves their side without a quorum.
func TestAFaultCanCostASideItsQuorum(t *testing.T) {
	r := surviving(t, `scenario: sides
capitals: [oslo, rome, bern, riga, baku]
procedures: {talks: {stages: [{members: [rome, bern, riga, baku], rule: {yes: 3}, window: 4d}]}}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: rome}
  - {at: 1d, partition: [[oslo, rome], [bern, riga, baku]], for: 5d}
  - {at: 2d, consent: truce, by: [bern, riga, baku]}
`, 3*terms.Day)
	i := slices.IndexFunc(r.Findings, func(f *stress.Finding) bool { return f.Kind == stress.Crash && f.Capital == "baku" })
	if i < 0 {
		t.Fatalf("no crash of Baku is found:\n%s", shortText(r))
	}
	wantText(t, r.Findings[i].Reason, "the consents from Bern and Riga miss the deadline")
}

// The script's fault keeps out an objection. One more can delay the vote until that arrives, or prevent the vote.
func TestAMoveThatIsCalledInTimeHasCounted(t *testing.T) {
	inTime := 0
	for seed := range 12 {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		r := surviving(t, fmt.Sprintf(`scenario: saved
horizon: 12d
capitals: [oslo, rome, bern, riga, baku]
procedures:
  talks:
    stages:
      - {name: a, members: riga, rule: unanimous, window: 2d}
      - {name: b, members: [rome, bern], rule: unanimous, window: 2d, silence: consent}
plans: {truce: {lasts: 30d}}
script:
  - {at: 0h, propose: truce, by: oslo}
  - {at: %dh, consent: truce, by: riga}
  - {at: 1d, crash: bern, for: %dh}
  - {at: %dh, object: truce, by: bern}
`, 1+random.IntN(20), 50+random.IntN(60), 25+random.IntN(20)), terms.Day)
		for _, f := range r.Findings {
			if !strings.Contains(f.Reason, "objection meets the deadline") {
				continue
			}
			inTime++
			if v := must(onRaft(t.Context(), parse(t, f.Text))).Plans[0]; !slices.Contains(v.Tally.Object, "bern") {
				t.Errorf("seed %d: the vote has no objection, but %s", seed, f.Reason)
			}
		}
	}
	if inTime == 0 {
		t.Error("no objection is called in time")
	}
}
