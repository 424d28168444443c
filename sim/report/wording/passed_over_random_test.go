package wording_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

var vetoCapitals = []string{"oslo", "rome", "bern", "riga"}

// randomVetoTalks writes a vote with two stages, in which few consents are enough. No move falls on a deadline.
func randomVetoTalks(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	src := `format: 2
capitals: [oslo, rome, bern, riga]
horizon: 20d
terms: {zone: {choice: [near, far, wide]}, port: {flag: true, reserved_to: riga}}
plans: {truce: {terms: {zone: near}}}
procedure:
  on_amendment: ` + one("stay", "restart") + "\n"
	if seed%2 == 0 {
		src += "  callers: [oslo, rome, bern, riga]\n"
	}
	src += "  stages:\n"
	for _, name := range []string{"first", "second"} {
		rule := one("{yes: 1}, veto: [rome]", "{yes: 1}, veto: [rome, bern]", "{yes: 2}, veto: [bern]", "consensus",
			"{yes: 2, no_objection_from: [rome]}, decides: when-won", "{yes: 1, consent_of: [rome]}", "{yes: 2}")
		src += fmt.Sprintf("    - {name: %s, rule: %s, window: 541min%s}\n", name, rule, one("", "", ", silence: consent"))
	}
	src += "script:\n  - {at: 0h, propose: truce, by: oslo}\n"
	for hour := 1; hour < 18; hour++ {
		who := one(vetoCapitals...)
		move := one("consent: truce", "consent: truce", "consent: truce", "consent: truce", "abstain: truce",
			"consent: truce, if: {consented: "+one(vetoCapitals...)+"}", "veto: truce"+one("", ", citing: zone"),
			"amend: truce, set: {"+one("zone: near", "zone: far", "zone: wide", "port: true")+"}",
			one("call: truce", "lift: truce"), one("leave: true", "return: true", "object: truce", "propose: truce"))
		if r.IntN(12) == 0 {
			src += fmt.Sprintf("  - {at: %dh, %s: %s, for: 8h}\n", hour, one("isolate", "crash"), who)
		} else {
			src += fmt.Sprintf("  - {at: %dh, %s, by: %s}\n", hour, move, who)
		}
	}
	return src
}

func playWithFaults(t *testing.T, src string) *report.Run {
	t.Helper()
	return playParsed(t, reporttest.Parse(t, src))
}

func playParsed(t *testing.T, s *model.Scenario) *report.Run {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return &report.Run{Scenario: s, Seed: s.Seed, On: string(sim.Virtual), Report: r}
}

type missedVote struct{ Capital, Stage, Closed, Caller string }

// vetoOracle finds the missing votes of veto holders from the state machine alone.
type vetoOracle struct {
	state            *terms.State
	mayVeto, hasSaid map[string]bool // in the open stage
	missed           map[string][]missedVote
}

func (o *vetoOracle) ask(state *terms.State) {
	for _, id := range vetoCapitals {
		o.mayVeto[id] = state.MayVeto("truce", id)
		_, o.hasSaid[id] = state.PositionOf("truce", id)
	}
}

func (o *vetoOracle) take(e *terms.Entry) {
	deadlines, events := e.SplitEvents()
	if e.Move.Verb == terms.VerbClock {
		deadlines, events = e.Result.Events, nil
	}
	later := o.state.Clone()
	for _, event := range deadlines { // after an outage, one entry can close both stages
		if event.Kind == terms.EventStagePassed {
			o.ask(later)
			o.close(event, &e.Move)
			later.Apply(&terms.Move{Verb: terms.VerbClock, Conference: e.Move.Conference, History: e.Move.History,
				Capital: e.Move.Capital, Number: later.LastNumber(e.Move.Capital) + 1, Time: event.Time})
		}
	}
	o.ask(later)
	if e.Move.Verb == terms.VerbPropose || e.Move.Verb == terms.VerbAmend { // the new text can pass at once
		o.askWithoutConsent(e.Move)
	}
	o.hasSaid[e.Move.Capital] = true
	for _, event := range events {
		if event.Kind == terms.EventStagePassed {
			o.close(event, &e.Move)
		}
	}
	o.state.Apply(&e.Move)
}

func (o *vetoOracle) askWithoutConsent(m terms.Move) {
	state := o.state.Clone()
	m.NoConsent = true
	state.Apply(&m)
	o.ask(state)
}

func (o *vetoOracle) close(e terms.Event, m *terms.Move) {
	o.missed[e.Stage] = nil
	for _, id := range vetoCapitals {
		hasAgreed := o.hasSaid[id] && slices.Contains(slices.Concat(e.Tally.Consent, e.Tally.Abstain), id)
		if !o.mayVeto[id] || hasAgreed {
			continue
		}
		x := missedVote{Capital: id, Stage: e.Stage, Closed: e.Detail}
		if e.Detail == string(terms.ClosedByCall) {
			x.Caller = m.Capital
		}
		o.missed[e.Stage] = append(o.missed[e.Stage], x)
	}
}

func missedVotesIn(record []terms.Entry) []missedVote {
	state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	o := vetoOracle{state, map[string]bool{}, map[string]bool{}, map[string][]missedVote{}}
	for i := range record {
		o.take(&record[i])
	}
	if v, _ := state.Plan("truce"); v.Outcome != terms.Adopted {
		return nil
	}
	return slices.Concat(o.missed["first"], o.missed["second"])
}

// adoptedWithout decodes that key of the last plan of a run.
func adoptedWithout[T any](t *testing.T, run *report.Run) T {
	t.Helper()
	var plan struct {
		Without T `json:"adopted_without"`
	}
	plans := run.Report.Plans
	data, err := json.Marshal(report.PlanJSON(wording.WordsFor(run.Report), &plans[len(plans)-1]))
	if err == nil {
		err = json.Unmarshal(data, &plan)
	}
	if err != nil {
		t.Fatal(err)
	}
	return plan.Without
}

// labelled returns the lines of a report that have one of some labels, as one line.
func labelled(out string, labels ...string) string {
	var words []string
	label := ""
	for line := range strings.Lines(out) {
		first, rest, _ := strings.Cut(line, " ")
		if first != "" {
			label = first
		}
		if slices.Contains(labels, label) {
			words = append(words, strings.Fields(rest)...)
		}
	}
	return strings.Join(words, " ")
}

func TestTheResultNamesExactlyTheVetoHoldersThatWerePassedOver(t *testing.T) {
	closings := map[string]int{}
	for _, seed := range depth.Seeds[uint64](1000, 522) {
		src := randomVetoTalks(seed)
		run := playWithFaults(t, src)
		want := missedVotesIn(run.Report.Record)
		redacted, err := run.For(model.Everyone)
		if err != nil {
			t.Fatal(err)
		}
		for _, version := range []*report.Run{run, redacted} {
			out := reporttest.Text(t, version, reporttest.WideRows)
			if got := adoptedWithout[[]missedVote](t, version); !slices.Equal(got, want) {
				t.Fatalf("seed %d: got %v, want %v\n%s\n%s", seed, got, want, src, out)
			}
			for _, id := range vetoCapitals {
				name := run.Scenario.Charter.Name(id)
				isMissed := slices.ContainsFunc(want, func(x missedVote) bool { return x.Capital == id })
				isCaller := slices.ContainsFunc(want, func(x missedVote) bool { return x.Caller == id })
				if isMissed && !strings.Contains(labelled(out, "Veto", "Why", "Faults", "Note"), name) {
					t.Fatalf("seed %d: the result omits %s\n%s", seed, name, out)
				}
				holders := strings.ReplaceAll(labelled(out, "Veto"), name+"'s", "") // its node or its move can be a cause
				if !isMissed && !isCaller && strings.Contains(holders, name) {
					t.Fatalf("seed %d: %s was not passed over\n%s", seed, name, out)
				}
			}
		}
		for _, x := range want {
			closings[x.Closed]++
		}
	}
	if len(closings) < 3 {
		t.Errorf("the votes closed in too few ways: %v", closings)
	}
}
