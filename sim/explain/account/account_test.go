package account_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/explain/account"
)

func init() { bubble.EnableSeed() }

// play plays talks in which Lake proposes a plan at the start.
func play(t *testing.T, south, stages, plan string, script ...string) *sim.Report {
	t.Helper()
	text := fmt.Sprintf(`scenario: s
horizon: 20d
capitals: {lake: {}, north: {}, south: %s}
terms: {troops: {choice: [many, none]}}
procedures: {talks: {stages: [%s]}}
plans: {truce: {terms: {troops: many}%s}}
script:
  - {at: 0h, propose: truce, by: lake}
`, south, stages, plan)
	for _, step := range script {
		text += "  - {" + step + "}\n"
	}
	return playText(t, text)
}

func playText(t *testing.T, text string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// brief writes an account in a line.
func brief(p *account.Plan) string {
	parts := []string{string(p.View.Outcome) + " by " + string(p.Cause)}
	for _, a := range p.Answers {
		part := fmt.Sprint(a.Capital, " ", a.Is, " ", a.By)
		if a.Fault != nil {
			part += fmt.Sprint(" ", a.Fault.Is, " ", a.Fault.Move.Verb)
		}
		parts = append(parts, strings.Join(strings.Fields(part), " "))
	}
	return strings.Join(parts, ", ")
}

func TestAccountOfARun(t *testing.T) {
	const (
		both    = "{members: [north, south], rule: unanimous, window: 3d}"
		silence = "{members: [north, south], rule: unanimous, window: 3d, silence: consent}"
		one     = "{members: [north, south], rule: {yes: 1}, window: 3d, decides: at-close}"
		two     = "{name: a, members: [lake, north], rule: unanimous, window: 3d, silence: consent}, {name: b, members: [north, south], rule: unanimous, window: 3d}"
		vetoes  = "{policy: {red_lines: [{troops: many}], replies_in: 60h}}"
		north   = "at: 2h, consent: truce, by: north"
	)
	for _, c := range []struct {
		name, south, stages, plan string
		script                    []string
		want                      string
	}{
		{"silence is no consent", "{}", silence, "", []string{north}, "adopted by parties, north consented, south silent"},
		{"a policy's veto is a veto", vetoes, both, "", nil, "rejected by parties, north none, south vetoed policy"},
		{"an objection does not end a veto", "{}", both, "", []string{"at: 1h, veto: truce, by: south", "at: 2h, object: truce, by: south"}, "rejected by parties, north none, south vetoed"},
		{"a lifted veto leaves silence", "{}", silence, "", []string{"at: 1h, veto: truce, by: south", "at: 2h, lift: truce, by: south"}, "adopted by parties, north silent, south silent"},
		{"an amendment undoes a consent", "{}", silence, "", []string{north, "at: 3h, amend: truce, set: {troops: none}, by: lake"}, "adopted by parties, north silent, south silent"},
		{"a condition", "{}", both, "", []string{"at: 1h, consent: truce, by: south, if: {consented: north}"}, "lapsed by parties, north none, south on-condition"},
		{"two stages", "{}", two, "", []string{"at: 4d, abstain: truce, by: north"}, "rejected by parties, lake consented, north abstained, south none"},
		{"a lost veto", "{}", silence, "", []string{"at: 1h, isolate: south", "at: 1d, veto: truce, by: south", "at: 5d, heal: everything"},
			"adopted by fault, north silent, south kept-out not-recorded veto"},
		{"a lost change of mind", "{}", silence, "", []string{"at: 1h, consent: truce, by: south", "at: 2h, isolate: south", "at: 1d, veto: truce, by: south"},
			"adopted by fault, north silent, south consented not-recorded veto"},
		{"two different lost answers", "{}", both, "", []string{"at: 1h, isolate: south", north, "at: 1d, consent: truce, by: south", "at: 2d, veto: truce, by: south"},
			"lapsed by fault, north consented, south kept-out not-recorded"},
		{"a dropped veto", vetoes, silence, "", []string{"at: 59h55m, crash: south", "at: 60h2m, restart: south"}, "adopted by fault, north silent, south kept-out dropped veto"},
		{"a lost objection that changes nothing", "{}", one, "", []string{"at: 1h, crash: south", north, "at: 1d, object: truce, by: south"},
			"adopted by parties, north consented, south kept-out not-recorded object"},
		{"a scripted party that is down", "{}", both, "", []string{"at: 1h, crash: south", north}, "lapsed by parties, north consented, south none down"},
		{"a scripted party that is down, and not needed", "{}", one, "", []string{"at: 1h, crash: south", north},
			"adopted by parties, north consented, south none down"},
		{"a crash that is over in time", vetoes, silence, "", []string{"at: 1h, crash: south", "at: 2h, restart: south"}, "rejected by parties, north silent, south vetoed policy"},
		{"a lost amendment", "{}", silence, "", []string{"at: 1h, isolate: south", "at: 1d, amend: truce, set: {troops: none}, by: south"},
			"adopted by fault, north silent, south silent not-recorded amend"},
		{"a lost extension", "{}", both, ", lasts: 5d", []string{"at: 1h, consent: truce, by: [north, south]", "at: 2d, isolate: south", "at: 3d, extend: truce, by: [north, south]"},
			"adopted by fault, north consented, south consented not-recorded extend"},
		{"another's veto stops it anyway", "{}", "{members: [north, south], rule: {yes: 1, no_objection_from: north}, window: 3d, silence: consent}", "",
			[]string{"at: 1h, crash: south", "at: 2h, veto: truce, by: north"}, "vetoed by parties, north vetoed, south silent down"},
		{"a lost quorum", "{}", silence, "", []string{"at: 1h, crash: [lake, south]", "at: 1d, veto: truce, by: south"},
			"open by fault, north none no-quorum, south kept-out not-recorded veto"},
		{"a late step", "{}", both, ", collapses_after: 1, steps: {law: {by: south, within: 2d}}",
			[]string{"at: 1h, consent: truce, by: [north, south]", "at: 5h, crash: south", "at: 1d, do: law, by: south", "at: 4d, restart: south"},
			"adopted by fault, north consented, south consented not-recorded do"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := brief(account.Of(play(t, c.south, c.stages, c.plan, c.script...))[0]); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestWithoutTheRecordNoSilenceIsTakenForConsent(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d, silence: consent}", "")
	if p := account.New(&r.Scenario.Charter).Plan(&r.Plans[0]); len(p.Answers) > 0 {
		t.Errorf("got %s, want no answer", brief(p))
	}
}

// follow returns a book that knows a run, and has taken its record up to an hour.
func follow(r *sim.Report, hours terms.Duration) (*account.Book, *terms.PlanView) {
	return followUntil(r, hours*terms.Hour)
}

func followUntil(r *sim.Report, after terms.Duration) (*account.Book, *terms.PlanView) {
	b, state := account.New(&r.Scenario.Charter), terms.New(terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }})
	b.Know(account.RunOf(r.Scenario, r))
	now := r.Scenario.Start.Add(after)
	for i := range r.Record {
		if e := &r.Record[i]; e.Move.Time <= now {
			state.Apply(&e.Move)
			b.Take(e)
		}
	}
	b.Reach(now)
	v, _ := state.Plan("truce")
	return b, &v
}

func TestAMomentKnowsNothingLater(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d, silence: consent}", ", lasts: 5d",
		"at: 2h, consent: truce, by: north", "at: 4h, isolate: south", "at: 1d, consent: truce, by: south", "at: 4d, extend: truce, by: [north, south]")
	for hours, want := range map[terms.Duration]string{
		1:   "open by unknown, north none, south none awaited=[north south]",
		5:   "open by unknown, north consented, south none awaited=[south] struck=1",
		25:  "open by unknown, north consented, south none not-recorded consent awaited=[south] struck=1 hindered",
		80:  "adopted by parties, north consented, south kept-out not-recorded consent decided struck=1 hindered",
		200: "adopted by fault, north consented, south kept-out not-recorded consent decided struck=1 hindered lost-extension",
	} {
		b, v := follow(r, hours)
		p := b.Plan(v)
		got := brief(p) + facts("awaited", b.Awaited(p), "decided", b.IsDecided("truce"), "struck", len(b.Struck()),
			"hindered", b.WasHindered("south"), "lost-extension", b.LostExtension("south"))
		if got != want {
			t.Errorf("after %d hours:\ngot  %s\nwant %s", hours, got, want)
		}
	}
}

func TestHoldingBackIsAnAttempt(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d}", "", "at: 1h, consent: truce, by: north, if: {consented: south}")
	b, v := follow(r, 2)
	attempt := func() account.Attempt { return b.Absent("truce", []string{"south"})[0].Attempt() }
	if b.HoldBack("truce", 2, &terms.Move{Capital: "south"}); attempt() != account.NoAttempt {
		t.Errorf("a statement on another version counts as %q", attempt())
	}
	if b.HoldBack("truce", 1, &terms.Move{Capital: "south"}); attempt() != account.AttemptHeldBack {
		t.Errorf("got the attempt %q", attempt())
	}
	if got := b.Plan(v).With(account.OnCondition); !slices.Equal(got, []string{"north"}) {
		t.Errorf("got a condition of %v", got)
	}
}

func TestAReaderWithoutNodesGetsNoFailure(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d}", "", "at: 1h, crash: south")
	known := account.RunOf(r.Scenario, r)
	if unnamed := known.Unnamed().Failures(); len(unnamed) != 0 || len(known.Failures()) != 1 {
		t.Errorf("got %d failures, and %d without nodes", len(known.Failures()), len(unnamed))
	}
	if r.On = ""; account.RunOf(r.Scenario, r).Failures() != nil {
		t.Error("the version for a party names a failure")
	}
}

func TestATallyAloneTellsVetoesAndConditions(t *testing.T) {
	r := play(t, "{}", "{members: [lake, north, south], rule: unanimous, window: 3d, silence: consent}", "",
		"at: 1h, consent: truce, by: north, if: {consented: south}", "at: 2h, veto: truce, by: south")
	_, v := follow(r, 3)
	want := "open by unknown, lake consented, north on-condition, south vetoed"
	if got := brief(account.New(&r.Scenario.Charter).Plan(v)); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestAClassTellsTheBookOfALostMove(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d}", "", "at: 1h, consent: truce, by: north")
	for verb, want := range map[terms.Verb]string{
		terms.VerbConsent: "lapsed by unknown, north consented, south kept-out not-recorded consent",
		terms.VerbObject:  "lapsed by unknown, north consented, south kept-out not-recorded object",
	} {
		b := account.New(&r.Scenario.Charter)
		for i := range r.Record {
			b.Take(&r.Record[i])
		}
		b.Lose(&terms.Move{Capital: "south", Verb: verb, Plan: "truce"}, r.Scenario.Start)
		if got := brief(b.Plan(&r.Plans[0])); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAnExpulsionEndsAVetoUnderEarlierRules(t *testing.T) {
	r := play(t, "{}", "{members: [north, south], rule: unanimous, window: 3d}", "", "at: 1h, veto: truce, by: south")
	r.Scenario.Charter.Edition = 4
	b, _ := follow(r, 2)
	events := []terms.Event{{Kind: terms.EventVetoCleared, Plan: "truce", Capitals: []string{"south"}}, {Kind: terms.EventExpelled, Capitals: []string{"south"}}}
	b.Take(&terms.Entry{Move: terms.Move{Verb: terms.VerbExpel}, Result: terms.Result{Events: events}})
	p := b.Plan(&terms.PlanView{ID: "truce", Version: 1, Stage: r.Plans[0].Stage, Outcome: terms.Open, Tally: terms.Tally{Absent: []string{"north"}}})
	if got, want := brief(p), "open by parties, north none"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if a := b.Absent("truce", []string{"south"})[0]; a.Away != account.Expelled || a.IsIdle() {
		t.Errorf("got %+v for a party that is expelled", a)
	}
}
