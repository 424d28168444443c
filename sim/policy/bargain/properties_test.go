package bargain_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

var procedures = []string{"parties", "m"}

// TestRedLines checks that capitals with red lines alone find a deal exactly when one exists, and
// otherwise say that none does.
func TestRedLines(t *testing.T) {
	count := map[bool]int{}
	for seed := range uint64(60) {
		s := parse(t, domain{parties: 3, terms: 4, values: 3, redLines: 3, amenders: procedures[seed%2]}.text(seed))
		r, exists := play(t, s, sim.Direct, int64(seed)), hasDeal(s)
		count[exists]++
		said := slices.ContainsFunc(bargain.Read(r.Record)[0].Impasses, func(x bargain.Impasse) bool { return len(x.Terms) > 0 })
		if adopted := r.Plans[0].Outcome == terms.Adopted; adopted != exists || said == exists {
			t.Errorf("%s: a deal exists: %t; adopted: %t; said that none exists: %t", s.ID, exists, adopted, said)
		}
	}
	if count[true] < 5 || count[false] < 5 {
		t.Errorf("%d scenarios have a deal and %d have none, want at least 5 of each", count[true], count[false])
	}
}

// TestPoints checks that capitals with points nearly always find a deal that exists, never say
// falsely that none does, and put no number into their moves.
func TestPoints(t *testing.T) {
	possible, adopted := 0, 0
	for seed := range uint64(60) {
		s := parse(t, domain{parties: 3 + int(seed%3), terms: 4, values: 4, points: true, redLines: 1, walkAway: 55, amenders: procedures[seed%2]}.text(seed))
		r := play(t, s, sim.Direct, int64(seed))
		for _, e := range r.Record {
			if e.Move.Verb != terms.VerbSay && strings.ContainsAny(e.Move.Text, "0123456789") || e.Result.Refused {
				t.Errorf("%s: the move %+v has a number, or was refused", s.ID, e.Move)
			}
		}
		if !hasDeal(s) {
			continue
		}
		if possible++; r.Plans[0].Outcome == terms.Adopted {
			adopted++
		}
		if said := bargain.Read(r.Record)[0].Impasses; len(said) > 0 {
			t.Errorf("%s has a deal, but a capital says that it has none: %+v", s.ID, said)
		}
	}
	if possible < 40 || adopted*100 < 95*possible {
		t.Errorf("%d of %d possible deals were found, want 95 %% of at least 40", adopted, possible)
	}
}

// TestDraftsKnowOnlyMoves replays a record to a capital in a scenario in which all others have other
// sheets and limits. It must make the same moves at the same times.
func TestDraftsKnowOnlyMoves(t *testing.T) {
	drafts := 0
	for seed := range uint64(20) {
		d := domain{parties: 3, terms: 5, values: 4, points: true, redLines: 1, walkAway: 60, amenders: procedures[seed%2]}
		s, other := parse(t, d.text(seed)), parse(t, d.text(seed+1000))
		record := play(t, s, sim.Direct, 7).Record
		for i, party := range s.Parties {
			changed := *s
			changed.Parties = slices.Clone(other.Parties)
			changed.Parties[i] = party
			c, state := bargain.NewTable(&changed, 7).Seat(&party), terms.New(terms.Options{NoHashes: true})
			for _, e := range record {
				if want := e.Move; want.Capital == party.Capital && want.Verb != terms.VerbPropose && want.Verb != terms.VerbClock {
					c.Hear(state, record)
					got := c.Move(state, want.Time)
					if want.Capital, want.Conference, want.Number, want.Time = "", "", 0, 0; !reflect.DeepEqual(got, &want) {
						t.Fatalf("%s: %s makes the move %+v, but %+v if the others have other sheets", s.ID, party.Capital, want, got)
					}
					if want.Verb == terms.VerbAmend {
						drafts++
					}
				}
				state.Apply(&e.Move)
			}
		}
	}
	if drafts < 100 {
		t.Errorf("%d drafts were compared, want at least 100", drafts)
	}
}

// TestAnotherSheet changes the sheet of one capital. The first difference in the record must be a
// move that this capital makes or no longer makes.
func TestAnotherSheet(t *testing.T) {
	for seed := range uint64(30) {
		d := domain{parties: 3, terms: 5, values: 4, points: true, walkAway: 60, amenders: procedures[seed%2]}
		s := parse(t, d.text(seed))
		changed := *s
		changed.Parties = slices.Clone(s.Parties)
		p := &changed.Parties[1+seed%3]
		p.Scores = slices.Clone(p.Scores)
		p.Scores[int(seed)%len(p.Scores)].Points += 300 * terms.One
		a, b := play(t, s, sim.Direct, 1).Record, play(t, &changed, sim.Direct, 1).Record
		for i := range min(len(a), len(b)) {
			if x, y := a[i].Move, b[i].Move; x.Digest() != y.Digest() || x.Time != y.Time {
				if x.Capital != p.Capital && y.Capital != p.Capital {
					t.Errorf("%s: only the sheet of %s has changed, but the first moves that differ are %+v and %+v", s.ID, p.Capital, x, y)
				}
				break
			}
		}
	}
}

// TestClassScenarios lets the capitals of the scenarios for a class bargain, with only the first
// proposal as a script, and with no script at all.
func TestClassScenarios(t *testing.T) {
	for _, id := range []string{"the-dam", "the-strait-exercise", "the-pass", "the-convoy", "the-council"} {
		_, text, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		s := parse(t, strings.ReplaceAll(string(text), "{replies_in:", "{bargains: true, replies_in:"))
		for _, s.Script = range [][]model.Step{s.Script[:1], nil} {
			for seed := range int64(10) {
				if p := play(t, s, sim.Direct, seed).Plans[0]; p.Outcome != terms.Adopted {
					t.Errorf("%s with %d steps, seed %d: the plan is %s in version %d, want adopted", id, len(s.Script), seed, p.Outcome, p.Version)
				}
			}
		}
	}
}

// TestLibrary lets every capital with a policy bargain, in scenarios that were not written for it:
// with several plans, reserved terms, conditions, pledges and scripted amendments.
func TestLibrary(t *testing.T) {
	for _, id := range scenarios.All() {
		_, text, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		s := parse(t, string(text))
		for _, p := range s.Parties {
			if p.Policy != nil {
				p.Policy.Bargains = true
			}
		}
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil || !r.ChecksHeld() {
			t.Fatalf("%s: the run has the error %v, or a check failed", id, err)
		}
		all := bargain.Read(r.Record)
		for _, it := range r.Timeline {
			if it.Kind != sim.ItemMove || !it.Move.Policy || it.Move.Plan == "" {
				continue
			}
			m := it.Move
			talks := all[slices.IndexFunc(all, func(x *bargain.Talks) bool { return x.Plan == m.Plan })]
			version := map[terms.Verb]int{terms.VerbConsent: m.Version, terms.VerbAmend: m.Version + 1}[m.Verb]
			if m.Code != "" || version > 0 && !accepts(s, m.Capital, talks.Versions[version-1].Text) {
				t.Errorf("%s: the move %+v was refused, or accepts what its capital must refuse", id, m)
			}
		}
		for _, talks := range all {
			i := slices.IndexFunc(r.Plans, func(p terms.PlanView) bool { return p.ID == talks.Plan })
			if p := r.Plans[i]; p.Version != talks.Last().Number || p.Outcome != talks.Outcome || len(bargain.Changed(p.Terms, talks.Last().Text)) > 0 {
				t.Errorf("%s: the state has version %d of %s as %s, but the talks have %+v", id, p.Version, p.ID, p.Outcome, talks)
			}
			if s.Bargains() {
				bargain.Compare(s, talks)
			}
		}
	}
}

// BenchmarkNegotiation plays talks of three parties over 4,096 deals without machines, as parley run
// --on direct does.
func BenchmarkNegotiation(b *testing.B) {
	for name, amenders := range map[string]string{"offers": "parties", "one-text": "m"} {
		b.Run(name, func(b *testing.B) {
			var all []*model.Scenario
			for seed := range uint64(12) {
				all = append(all, parse(b, domain{parties: 3, terms: 6, values: 4, points: true, walkAway: 30, amenders: amenders}.text(seed)))
			}
			seed, versions := int64(0), 0
			for ; b.Loop(); seed++ {
				r, err := sim.Play(b.Context(), all[seed%12], sim.Options{On: sim.Direct, Seed: &seed})
				if err != nil {
					b.Fatal(err)
				}
				versions += r.Plans[0].Version
			}
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "negotiations/s")
			b.ReportMetric(float64(versions)/float64(b.N), "versions")
		})
	}
}

// TestLastText checks that in the last three days, a mediator offers only texts that all could live
// with, if it has seen one.
func TestLastText(t *testing.T) {
	_, text, err := scenarios.Open("six-in-the-valley")
	if err != nil {
		t.Fatal(err)
	}
	s, returns := parse(t, string(text)), 0
	for seed := range int64(12) {
		var safe [][]terms.Setting
		for _, v := range bargain.Read(play(t, s, sim.Direct, seed).Record)[0].Versions {
			if v.At >= s.Start.Add(57*terms.Day) && len(safe) > 0 {
				if returns++; !slices.ContainsFunc(safe, func(x []terms.Setting) bool { return len(bargain.Changed(x, v.Text)) == 0 }) {
					t.Errorf("seed %d: version %d is none of the %d safe texts", seed, v.Number, len(safe))
				}
			}
			if !slices.ContainsFunc(s.Parties[:6], func(p model.Party) bool { return !accepts(s, p.Capital, v.Text) }) {
				safe = append(safe, v.Text)
			}
		}
	}
	if returns < 3 {
		t.Errorf("the mediator went back to a text %d times, want at least 3", returns)
	}
}
