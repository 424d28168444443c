package keep

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func parsed(t testing.TB, text string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("typed.yaml", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return s
}

func played(t testing.TB, s *model.Scenario, on sim.Backend) *sim.Report {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{On: on})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func kept(t testing.TB, record []terms.Entry, noted ...notes.Note) *Typed {
	t.Helper()
	typed, err := Cluster(record, noted, nil)
	if err != nil {
		t.Fatal(err)
	}
	return typed
}

// movesIn returns what the moves that counted have said.
func movesIn(record []terms.Entry) (all []terms.Move) {
	for _, e := range record[1:] {
		if m := e.Move; m.Verb != terms.VerbClock && !e.Result.Refused {
			m.Conference, m.Time, m.Number, m.Version = "", 0, 0, 0
			all = append(all, m)
		}
	}
	return all
}

func TestEveryRecordIsWrittenBack(t *testing.T) {
	var files []string
	for _, pattern := range []string{
		"scenarios/exercises/*/*", "scenarios/*/*", "scenarios/*/*/*", "sim/testdata/*", "sim/testdata/*/*",
		"scenarios/internal/parser/testdata/*", "scenarios/internal/parser/testdata/*/*",
	} {
		found, _ := filepath.Glob("../../../../" + pattern + ".yaml")
		files = append(files, found...)
	}
	tried := 0
	for _, file := range files {
		text, _ := os.ReadFile(file)
		s, err := scenarios.Parse(file, text)
		if err != nil || len(sim.Programs(s)) > 0 {
			continue
		}
		tried++
		t.Run(s.ID, func(t *testing.T) {
			wantSamePlans(t, s, text)
			record := played(t, s, sim.Direct).Record
			typed, err := Cluster(record, nil, s.Plans)
			if err != nil {
				t.Fatal(err)
			}
			again := parsed(t, typed.Text(false))
			again.Charter.Conference = s.Charter.Conference
			if !reflect.DeepEqual(again.Charter, s.Charter) {
				t.Errorf("the charter is\n%+v, want\n%+v", again.Charter, s.Charter)
			}
			r := played(t, again, sim.Direct)
			if got, want := movesIn(r.Record), movesIn(record); !reflect.DeepEqual(got, want) {
				t.Errorf("%s has other moves: %d, want %d", file, len(got), len(want))
			}
			if d := typed.Difference(r.Plans); d != "" {
				t.Error(d)
			}
		})
	}
	if tried < 50 {
		t.Errorf("only %d files were found", tried)
	}
}

// typist makes a record as a cluster does.
type typist struct {
	s      *model.Scenario
	state  *terms.State
	record []terms.Entry
	now    terms.Instant
}

func newTypist(t testing.TB) *typist {
	s := parsed(t, `capitals: [a, b, c]
terms: {flow: {quantity: 1..9}}
procedure: {stages: [{members: [a, b], rule: unanimous, window: 1d, silence: consent}, {rule: majority, window: 1d, silence: consent}]}
plans: {dam: {terms: {flow: 5}, lasts: 2d}, road: {}}`)
	y := &typist{s: s, state: terms.New(terms.Options{NoHashes: true}), now: s.Start}
	y.do(terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter})
	return y
}

func (y *typist) do(m terms.Move) {
	m.Conference, m.Time = y.s.ID, y.now
	if m.Capital != "" {
		m.Number = y.state.LastNumber(m.Capital) + 1
	}
	if m.Verb == terms.VerbPropose && m.Draft == nil {
		m.Draft = &y.s.Plan(m.Plan).Draft
	}
	y.record = append(y.record, terms.Entry{Move: m, Result: y.state.Apply(&m)})
}

func (y *typist) skip() {
	if next, isDue := y.state.NextDeadline(); isDue {
		y.now = max(y.now, next)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbClock})
	}
}

func TestStepsKeepTheirOrderWithinASecond(t *testing.T) {
	verbs := []terms.Verb{terms.VerbPropose, terms.VerbConsent, terms.VerbConsent, terms.VerbObject, terms.VerbVeto, terms.VerbAbstain}
	for seed := range uint64(300) {
		random, y := rand.New(rand.NewPCG(seed, 1)), newTypist(t)
		for range 20 {
			y.now += terms.Instant(random.IntN(8) / 7)
			if random.IntN(3) == 0 {
				y.skip()
			}
			y.do(terms.Move{Capital: string("abc"[random.IntN(3)]), Verb: verbs[random.IntN(len(verbs))], Plan: y.s.Plans[random.IntN(2)].ID})
		}
		y.now += 60 // no script can end between a move and a deadline of the same second
		y.do(terms.Move{Capital: "a", Verb: terms.VerbClock})
		typed := kept(t, y.record)
		if d := typed.Difference(played(t, parsed(t, typed.Text(false)), sim.Direct).Plans); d != "" {
			t.Errorf("seed %d: %s", seed, d)
		}
	}
}

func TestASavedOpenVoteGetsNoAdviceAndSurvivesALongerRun(t *testing.T) {
	for seed := range uint64(24) {
		random, y := rand.New(rand.NewPCG(seed, 1)), newTypist(t)
		y.now += terms.Instant(random.IntN(2) * random.IntN(200_000))
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		for range random.IntN(3) {
			y.skip()
		}
		y.now += terms.Instant(random.IntN(3))
		y.do(terms.Move{Capital: "b", Verb: terms.VerbPropose, Plan: "road"})
		var noted []notes.Note
		if crashed := []string{"a", "b", "c"}[:random.IntN(4)]; len(crashed) > 0 {
			crash := &model.Fault{Kind: model.FaultCrash, Capitals: crashed}
			noted = append(noted, notes.Note{Length: uint64(len(y.record)), Time: y.now, Fault: crash})
		}
		text := kept(t, y.record, noted...).Text(false)
		s, longer := parsed(t, text), parsed(t, text)
		longer.Horizon += 10 * terms.Day
		r := played(t, s, sim.Virtual)
		warnings, _ := report.Warnings(&report.Run{Scenario: s, Report: r}, []byte(text))
		if advice := fmt.Sprint(warnings, s.Warnings); strings.Contains(advice, "horizon") {
			t.Fatalf("seed %d: got %s for\n%s", seed, advice, text)
		}
		for _, found := range slices.Concat(r.Findings, played(t, longer, sim.Virtual).Findings) {
			if !found.Held {
				t.Fatalf("seed %d: %+v fails in\n%s", seed, found, text)
			}
		}
	}
}

func TestEveryFaultIsWrittenBack(t *testing.T) {
	const head = "capitals: [a, b, c]\ngroups: {two: [a, b]}\nscript: "
	ids := []string{"a", "b", "c"}
	for _, step := range []string{"crash: two", "restart: a", "isolate: c", "partition: [[a], [b, c]]", "cut: [a, b]",
		"cut: {from: a, to: two}", "slow: a, by: 1500ms", "drop: [a, c], rate: 7%", "heal: everything", "heal: a", "heal: two", "heal: [a, b]"} {
		meaning := func(step string) (*model.Fault, string) {
			f := parsed(t, head+"["+step+"]").Script[0].Fault
			var links []string
			for _, l := range f.AffectedLinks(ids) {
				links = append(links, l.From+l.To)
			}
			slices.Sort(links)
			return f, fmt.Sprint(f.Kind, f.By, f.Rate, slices.Compact(links), terse.Only(f.Kind != model.FaultHeal, words(f.Capitals)))
		}
		f, want := meaning("{at: 0h, " + step + "}")
		if _, got := meaning(fault(f, 0).String()); got != want {
			t.Errorf("%s comes back as %s, want %s", step, got, want)
		}
	}
}

func TestWhatAScriptCannotExpressIsLeftOut(t *testing.T) {
	for _, m := range []terms.Move{
		{Verb: terms.VerbVeto, Plan: "dma"},
		{Verb: terms.VerbSay},
	} {
		y := newTypist(t)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		m.Capital = "a"
		y.do(m)
		typed := kept(t, y.record)
		if steps := parsed(t, typed.Text(false)).Script; len(steps) != 1 || len(typed.LeftOut) != 1 {
			t.Errorf("%s: %d moves are kept and %d left out, want one each", m.Verb, len(steps), len(typed.LeftOut))
		}
	}
}

func TestALostMoveKeepsItsVersion(t *testing.T) {
	for _, verb := range []terms.Verb{terms.VerbAmend, terms.VerbConsent, terms.VerbVeto} {
		y := newTypist(t)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		y.do(terms.Move{Capital: "a", Verb: terms.VerbAmend, Plan: "dam", Version: 1, Drop: []string{"flow"}})
		m := &terms.Move{Capital: "b", Verb: verb, Plan: "dam", Version: 2}
		if verb == terms.VerbAmend {
			m.Set = y.s.Plan("dam").Draft.Terms
		}
		lost := notes.Note{Length: uint64(len(y.record)), Time: y.now, Move: m, Down: []string{"b"}}
		text := kept(t, y.record, lost).Text(false)
		parsed(t, text)
		if !strings.Contains(text, "version: 2, retry: false") {
			t.Errorf("%s has lost its version:\n%s", verb, text)
		}
	}
}

func TestTheFirstDifferenceIsNamed(t *testing.T) {
	for want, lost := range map[string]notes.Note{
		"": {Move: &terms.Move{Verb: terms.VerbVeto}, Down: []string{"b"}},
		"on the cluster, dam has the outcome adopted; in the simulator, it has the outcome rejected": {Move: &terms.Move{Verb: terms.VerbVeto}},
		"on the cluster, dam has the terms {flow: 5}; in the simulator, it has the terms {}":         {Move: &terms.Move{Verb: terms.VerbAmend, Drop: []string{"flow"}}},
		"on the cluster, dam binds [a, b, c]; in the simulator, it binds [a, b]":                     {Move: &terms.Move{Verb: terms.VerbObject}},
	} {
		y := newTypist(t)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		y.skip()
		y.skip()
		lost.Length, lost.Move.Capital, lost.Move.Plan = 2, "b", "dam"
		if lost.Move.Verb == terms.VerbObject { // in the second stage
			lost.Length, lost.Move.Capital = 3, "c"
		}
		typed := kept(t, y.record, lost)
		if got := typed.Difference(played(t, parsed(t, typed.Text(false)), sim.Virtual).Plans); got != want {
			t.Errorf("the difference is %q, want %q", got, want)
		}
	}
}

// BenchmarkKeep writes a record as a scenario, reads that, and plays it on Raft.
func BenchmarkKeep(b *testing.B) {
	for _, moves := range []int{1000, 10_000} {
		y := newTypist(b)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		for i := range moves / 2 {
			y.now++
			y.do(terms.Move{Capital: "b", Verb: terms.VerbAbstain, Plan: "dam"})
			y.do(terms.Move{Capital: "c", Verb: terms.VerbSay, Text: fmt.Sprint("word ", i)})
		}
		b.Run(fmt.Sprint(moves), func(b *testing.B) {
			for b.Loop() {
				typed := kept(b, y.record)
				if d := typed.Difference(played(b, parsed(b, typed.Text(false)), sim.Virtual).Plans); d != "" {
					b.Fatal(d)
				}
			}
		})
	}
}

func TestAKeptRecordHasTheFormatOfItsFile(t *testing.T) {
	source := parsed(t, strings.Replace(scenarios.Starter, "monitors: UN", `begins: 0600 hours, troops: "5,000", aid: yes`, 1))
	text := kept(t, played(t, source, sim.Direct).Record).Text(false)
	again := parsed(t, text)
	if !strings.Contains(text, "\nformat: 2\n") || !reflect.DeepEqual(again.Plans[0].Draft, source.Plans[0].Draft) {
		t.Errorf("got the plan %+v from\n%s", again.Plans[0].Draft, text)
	}
}

func TestAKeptFileGetsNoWarningAboutItsHorizon(t *testing.T) {
	const file = `format: 2
horizon: 2d
capitals: [a, b]
procedure: {rule: unanimous, window: %s}
script: [{propose: truce, terms: {zone: 5 km}, lasts: %s, by: [a, b]}]
`
	for _, window := range []string{"5d", "90d", "6mo"} {
		for _, lasts := range []string{"3d", "60d", "forever"} {
			text := kept(t, played(t, parsed(t, fmt.Sprintf(file, window, lasts)), sim.Direct).Record).Text(false)
			s := parsed(t, text)
			r := played(t, s, sim.Direct)
			warnings, _ := report.Warnings(&report.Run{Scenario: s, Report: r}, []byte(text))
			if advice := fmt.Sprint(warnings, s.Warnings); strings.Contains(advice, "horizon") || !r.Findings[0].Held {
				t.Errorf("got %s and %+v for\n%s", advice, r.Findings, text)
			}
		}
	}
}

func TestACallOverAVetoHolderIsKeptWithCallers(t *testing.T) {
	const text = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 5d}
script:
  - {at: day 1, propose: truce, terms: {buffer: wide}, by: north}
  - {at: day 2, consent: truce, by: isle}
  - {at: day 3, call: truce, by: north}
  - {at: day 4, veto: truce, by: south}
`
	for origin, want := range map[model.Origin]terms.Outcome{model.StoredUpTo20: terms.Adopted, model.OwnFile: terms.Vetoed} {
		s, err := scenarios.ParseFrom(origin, "typed.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		run := played(t, s, sim.Options{}.On)
		file := kept(t, run.Record).Text(false)
		again := played(t, parsed(t, file), sim.Options{}.On)
		if run.Plans[0].Outcome != want || again.Plans[0].Outcome != want || strings.Contains(file, "callers") != origin.IsEarlier() {
			t.Errorf("want %s, got %s and then %s, from\n%s", want, run.Plans[0].Outcome, again.Plans[0].Outcome, file)
		}
	}
}

func TestRivalsAndMovedDeadlinesAreKept(t *testing.T) {
	s := parsed(t, `format: 2
capitals: [a, b, c]
terms: {flow: {quantity: 1..9}}
procedures: {slow: {rule: majority, window: 1d}, other: {rule: majority, window: 2d}}`)
	plans := []string{"dam", "the road", "mill"}
	verbs := []terms.Verb{terms.VerbPropose, terms.VerbPropose, terms.VerbConsent, terms.VerbExtend, terms.VerbExtend, terms.VerbWithdraw}
	lost, moved := 0, 0
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 3))
		y := &typist{s: s, state: terms.New(terms.Options{NoHashes: true}), now: s.Start}
		y.do(terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter})
		for range 30 {
			y.now += terms.Instant(7 + 30_000*(random.IntN(5)/4))
			m := terms.Move{Capital: string("abc"[random.IntN(3)]), Verb: verbs[random.IntN(len(verbs))], Plan: plans[random.IntN(3)]}
			switch m.Verb {
			case terms.VerbPropose:
				m.Draft = &terms.Draft{Procedure: []string{"slow", "other"}[random.IntN(6)/5], Lasts: 2 * terms.Day,
					RivalOf: terse.Filter(plans, func(id string) bool { return id != m.Plan && y.state.Version(id) > 0 && random.IntN(2) == 0 })}
			case terms.VerbExtend:
				m.For, m.Version = terms.Day, y.state.Version(m.Plan)
			}
			y.do(m)
			for _, e := range y.record[len(y.record)-1].Result.Events {
				if e.Kind == terms.EventVoteExtended {
					moved++
				}
			}
		}
		y.now += 60
		y.do(terms.Move{Capital: "a", Verb: terms.VerbClock})
		typed := kept(t, y.record)
		text := typed.Text(false)
		r := played(t, parsed(t, text), sim.Direct)
		if d := typed.Difference(r.Plans); d != "" {
			t.Fatalf("seed %d: %s\n%s", seed, d, text)
		}
		for _, want := range typed.ends {
			got := r.Plans[slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == want.ID })]
			if got.Closes != want.Closes || got.Agreement != nil && got.Agreement.Until != want.Agreement.Until {
				t.Fatalf("seed %d: %s has another deadline or end in\n%s", seed, want.ID, text)
			}
			if want.LostTo() != "" {
				lost++
			}
		}
	}
	if lost < 20 || moved < 20 {
		t.Errorf("only %d plans have lost to a rival, and %d deadlines have moved", lost, moved)
	}
}
