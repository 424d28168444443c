package account_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/outages"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

func TestEachMoveHasOneFateAndEachFaultOneEnd(t *testing.T) {
	seen := map[sim.FateKind]int{}
	for seed := range depth.Cases(uint64(500)) {
		file := grown.Overlapping(seed)
		if seed%10 == 9 {
			file = grown.Several(seed)
		}
		s, err := scenarios.Parse("talks.yaml", edit.WithEarlierFormat([]byte(file)))
		if err != nil {
			t.Fatal(err)
		}
		var events []sim.Event
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatal(err)
		}
		moves := checkFates(t, r)
		for _, m := range moves {
			seen[m.Fate.Is]++
		}
		for _, p := range account.WithoutReplays(r) {
			checkAccount(t, p, moves)
		}
		checkFaults(t, r, events)
		if t.Failed() {
			t.Fatalf("seed %d:\n%s", seed, file)
		}
	}
	if len(seen) != 5 && depth.IsFull() {
		t.Errorf("the files have these fates: %v", seen)
	}
}

// checkFates compares the fates of a run with its script and its record, and returns its moves.
func checkFates(t *testing.T, r *sim.Report) (all []*sim.Played) {
	for _, it := range r.Timeline {
		if it.Move != nil && !slices.Contains(all, it.Move) {
			all = append(all, it.Move)
		}
	}
	ofStep, logged := map[model.Position]int{}, map[uint64]*sim.Played{}
	for _, m := range all {
		f := &m.Fate
		ofStep[m.Pos]++
		logged[f.Index] = m
		hasResult := f.Is == sim.FateCounted || f.Is == sim.FateVoid
		isSound := hasResult == (m.Outcome != "unknown") && (f.Is != sim.FateCounted || f.Index > 0)
		if !isSound || f.Is == sim.FateNotMade && f.Awaited == nil || f.Missed != nil && !f.Stalled {
			t.Errorf("line %d is %s, and has the fate %+v", m.Pos.Line, m.Outcome, f)
		}
	}
	for _, step := range r.Scenario.Script {
		if n := ofStep[step.Pos]; n != len(step.By) && (step.When == nil || n > 0) {
			t.Errorf("line %d has %d fates", step.Pos.Line, n)
		}
	}
	for _, e := range r.Record {
		if e.Move.Verb.HasNoCapital() || e.Move.Verb == terms.VerbClock {
			continue
		}
		m := logged[e.Index]
		if m == nil || m.Fate.Code != e.Result.Code || !m.Fate.AfterVote && e.Result.Refused != (m.Fate.Is == sim.FateVoid) {
			t.Errorf("entry %d has the move %+v", e.Index, m)
		}
	}
	return all
}

// checkAccount looks for the move behind each word that blames a fault or a party's timing.
func checkAccount(t *testing.T, p *account.Plan, moves []*sim.Played) {
	has := func(like *terms.Move, test func(*sim.Played) bool) bool {
		return slices.ContainsFunc(moves, func(m *sim.Played) bool {
			return m.Capital == like.Capital && m.Plan == like.Plan && (like.Verb == "" || m.Verb == like.Verb) && test(m)
		})
	}
	isLost := func(m *sim.Played) bool { return m.Fate.Is != sim.FateCounted && (m.Fate.Stalled || m.Stale) }
	hindrances := slices.Concat(p.Hindrances, p.Deciding)
	for _, a := range p.Answers {
		if a.Fault != nil {
			hindrances = append(hindrances, *a.Fault)
		}
		if a.Is == account.KeptOut && !has(&a.Fault.Move, isLost) {
			t.Errorf("%s is kept out of %s", a.Capital, p.View.ID)
		}
		isWithheld := func(m *sim.Played) bool { return m.Index == a.Refused.Index && m.Fate.IsWithheld() }
		if a.Late && has(&a.Refused.Move, isWithheld) {
			t.Errorf("%s is late for %s", a.Capital, p.View.ID)
		}
	}
	for _, h := range hindrances {
		if h.Is == account.Lost && !has(&h.Move, isLost) {
			t.Errorf("the %s of %s is called lost", h.Move.Verb, h.Move.Capital)
		}
	}
}

// checkFaults compares the account with what the runner did to its nodes and links, at the end of each instant.
func checkFaults(t *testing.T, r *sim.Report, events []sim.Event) {
	run, now := account.RunOf(r.Scenario, r), r.Scenario.Start
	links, down := outages.Links{}, map[string]bool{}
	var able []string
	for _, e := range append(events[1:], sim.Event{Kind: sim.EventTime}) {
		switch e.Kind {
		case sim.EventUp, sim.EventDown:
			down[e.Capital] = e.Kind == sim.EventDown
		case sim.EventLine:
			links[model.Link{From: e.From, To: e.To}] = *e.Line
		case sim.EventReach:
			able = e.CanRecord
		case sim.EventTime:
			maps.DeleteFunc(links, func(_ model.Link, f network.Faults) bool { return f == network.Faults{} })
			ledger := run.Standing(now)
			if !maps.Equal(links, ledger.Links(now)) || !slices.Equal(able, run.CanRecord(now)) {
				t.Errorf("at %s, the runner has %v and %v, the account %v and %v", now, links, able, ledger.Links(now), run.CanRecord(now))
			}
			for id, isDown := range down {
				if ledger.IsDown(id, now) != isDown {
					t.Errorf("at %s, the node of %s is down: %t", now, id, isDown)
				}
			}
			now = e.Time
		}
	}
}

// The log takes a try with the time of its last entry, and no older one.
func TestATryIsUnknownWhileItCanBeCommitted(t *testing.T) {
	for later, want := range map[string]sim.FateKind{"1h": sim.FateUnknown, "2h": sim.FateLost} {
		r := playText(t, `capitals: [north, south, isle]
script:
  - {at: 1h, cut: [north, everyone], only: entries}
  - {at: 1h, say: Hello, by: north}
  - {at: 1h, crash: north}
  - {at: `+later+`, say: Goodbye, by: south}
`)
		if f := r.Waits[0].Fate; f.Is != want || f.LastTry != r.Scenario.Start.Add(terms.Hour) {
			t.Errorf("with an entry at %s: got %+v, want %s", later, f, want)
		}
	}
}

func TestAReportWithoutFatesGetsThem(t *testing.T) {
	for seed := range uint64(30) {
		r := playText(t, grown.Overlapping(seed))
		want := map[*sim.Played]sim.Fate{}
		for i := range r.Timeline {
			if it := &r.Timeline[i]; it.Kind == sim.ItemMove {
				it.Move = new(*it.Move)
				want[it.Move], it.Move.Fate = it.Move.Fate, sim.Fate{}
			}
		}
		account.AddFates(r)
		for m, f := range want {
			losesBlame := f.IsKeptOut() && f.Awaited == nil && !m.Fate.IsKeptOut()
			if m.Fate.Made != f.Made || m.Fate.Ended != f.Ended || m.Fate.Stalled != f.Stalled || losesBlame {
				t.Errorf("seed %d, line %d: got %+v, want %+v", seed, m.Pos.Line, m.Fate, f)
			}
		}
	}
}
