package account_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// The oracle in this file reads only scripts and records. It does not use package account.

// cutOff is a fault of one node, in hours.
type cutOff struct {
	kind, capital string
	from, until   int
}

// amendedTalks is a script without faults, and the faults to add.
type amendedTalks struct {
	text   string
	faults []cutOff
}

// newAmendedTalks returns talks on two plans, with amendments and one or two stages. Moves and deadlines are at even
// hours and faults at odd hours. The capitals a, b and c always have a quorum.
func newAmendedTalks(seed uint64) (x amendedTalks) {
	r := rand.New(rand.NewPCG(seed, 0))
	one := func(all ...string) string { return all[r.IntN(len(all))] }
	var stages []string
	for i := range 1 + r.IntN(2) {
		rule := one("majority, veto: [d]", "majority, veto: [d, e]", "{yes: 2}, veto: [e]", "{yes: 4}", "{yes: 3}")
		silence := one("", "", ", silence: consent")
		stages = append(stages, fmt.Sprintf("{name: s%d, rule: %s, window: 40h, decides: fails-at-deadline%s}", i, rule, silence))
	}
	x.text = "format: 2\ncapitals: [a, b, c, d, e]\nhorizon: 12d\n"
	x.text += fmt.Sprintf("procedure: {stages: [%s], on_amendment: %s}\nscript:\n", strings.Join(stages, ", "), one("restart", "restart", "stay"))
	for _, plan := range []string{"truce", "border"} {
		add := func(hour int, verb, by, rest string) {
			x.text += fmt.Sprintf("  - {at: %dh, %s: %s, by: %s%s}\n", hour, verb, plan, by, rest)
		}
		votes := func(hour int, chance float64) {
			for _, id := range []string{"a", "b", "c"} {
				if r.IntN(8) > 0 {
					add(hour, "consent", id, "")
				}
			}
			for _, id := range []string{"d", "e"} {
				if r.Float64() < chance {
					verb := one("consent", "consent", "object", "veto")
					add(hour+2, verb, id, map[string]string{"veto": ", citing: " + one("zone", "guards")}[verb])
				}
			}
		}
		add(0, "propose", "a", ", terms: {zone: 20, guards: 5}")
		hour := 0
		for version := range r.IntN(3) {
			votes(hour+2, 0.7)
			hour += 10
			add(hour, "amend", "b", fmt.Sprintf(", set: {zone: %d}", 19-version))
		}
		for stage := range stages {
			votes(hour+2+40*stage, 0.4)
		}
	}
	for _, id := range []string{"d", "e"}[r.IntN(2):] {
		from := 1 + 2*r.IntN([]int{8, 30}[r.IntN(2)])
		x.faults = append(x.faults, cutOff{one("crash", "isolate", "pause"), id, from, from + []int{12, 50, 200, 200}[r.IntN(4)]})
	}
	return x
}

// withDependentMoves adds a conditional consent or a reaction to each plan.
func (x amendedTalks) withDependentMoves(seed uint64) amendedTalks {
	r := rand.New(rand.NewPCG(seed, 1))
	for _, plan := range []string{"truce", "border"} {
		by, other := []string{"b", "c"}[r.IntN(2)], []string{"d", "e"}[r.IntN(2)]
		steps := []string{
			fmt.Sprintf("at: %dh, if: {consented: [%s]}", 24+2*r.IntN(4), other),
			fmt.Sprintf("when: {consented: [%s], to: %s}", other, plan),
			fmt.Sprintf("when: {recorded: consent, plan: %s, times: %d}", plan, 3+r.IntN(6)),
		}
		x.text += fmt.Sprintf("  - {%s, consent: %s, by: %s}\n", steps[r.IntN(len(steps))], plan, by)
	}
	return x
}

func (x amendedTalks) withFaults() string {
	text := x.text
	for _, f := range x.faults {
		text += fmt.Sprintf("  - {at: %dh, %s: %s, for: %dh}\n", f.from, f.kind, f.capital, f.until-f.from)
	}
	return text
}

func playDirect(t *testing.T, text string) *sim.Report {
	t.Helper()
	s, err := scenarios.Parse("s.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: sim.Direct})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// withoutChance lists who had no chance to vote on a plan. It reads the votes from the record, and the rest from the script.
func (x amendedTalks) withoutChance(r *sim.Report, plan string) (all []account.NoChance) {
	opened, answered, vetoes := 0, map[string]bool{}, map[string]bool{}
	take := func(events []terms.Event) {
		for _, e := range events {
			hour := int(e.Time.Sub(r.Scenario.Start) / terms.Hour)
			switch {
			case e.Plan != plan:
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				opened, answered = hour, map[string]bool{}
			case e.Kind == terms.EventVetoCleared:
				delete(vetoes, e.Capitals[0])
			case e.Kind == terms.EventStagePassed, e.Kind == terms.EventDecided && e.Detail != string(terms.Adopted):
				for _, f := range x.faults {
					matters := e.Kind == terms.EventDecided || slices.Contains(e.Tally.Consent, f.capital)
					if matters && f.from < hour && hour < f.until && !answered[f.capital] && !vetoes[f.capital] {
						all = append(all, account.NoChance{Capital: f.capital, Version: e.Version, Stage: e.Stage, Why: f.inability(opened)})
					}
				}
			}
		}
	}
	for _, e := range r.Record {
		deadlines, events := e.SplitEvents()
		take(deadlines)
		if e.Move.Plan == plan && e.Move.Verb == terms.VerbPropose && !e.Result.Refused {
			clear(vetoes)
		}
		if m := e.Move; m.Plan == plan && m.IsAnswer() && e.Result.Code != terms.RefusedVersion {
			answered[m.Capital] = true
			if !e.Result.Refused && m.Verb != terms.VerbObject {
				vetoes[m.Capital] = m.Verb == terms.VerbVeto
			}
		}
		take(events)
	}
	return all
}

func (f cutOff) inability(opened int) sim.Inability {
	switch {
	case f.kind == "crash":
		return sim.NodeDown
	case f.kind == "pause":
		return sim.NodePaused
	case f.from < opened:
		return sim.NodeUnaware
	}
	return sim.NodeCutOff
}

func TestNoChanceExactlyIfTheOwnNodeCouldNotVoteAtTheClose(t *testing.T) {
	seen := map[sim.Inability]int{}
	for _, seed := range depth.Seeds(uint64(200)) {
		x := newAmendedTalks(seed)
		x.text += "  - {at: 150h, propose: truce, by: a}\n"
		r := playText(t, x.withFaults())
		for _, p := range account.Of(r) {
			if want := x.withoutChance(r, p.View.ID); !slices.Equal(p.NoChance, want) {
				t.Errorf("seed %d: %s has %v, want %v:\n%s", seed, p.View.ID, p.NoChance, want, x.withFaults())
			}
			for _, x := range p.NoChance {
				seen[x.Why]++
			}
		}
	}
	if len(seen) < depth.Floor(4) {
		t.Errorf("a kind is missing: %v", seen)
	}
}
