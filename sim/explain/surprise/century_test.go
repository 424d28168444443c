package surprise_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

const century = 36525 * terms.Day

// playFrom plays a story from a start. It returns nil if only Raft can.
func playFrom(t *testing.T, story string, start terms.Instant) *sim.Report {
	s, err := scenarios.Parse("talks.yaml", fmt.Appendf(nil, "start: %s\n%s", start, story))
	if err != nil {
		t.Fatal(err)
	}
	p, err := sim.Compile(s)
	if err != nil {
		t.Fatal(err)
	}
	r, err := p.PlayFaults(1)
	if errors.Is(err, sim.ErrNeedsRaft) {
		return nil
	}
	var proposed []terms.PlanView
	for _, v := range r.Plans {
		if v.Version > 0 {
			proposed = append(proposed, v)
		}
	}
	if c := check.Outcomes(r.Record, proposed); !c.Held {
		t.Fatalf("from %s: %+v\n%s", start, c, story)
	}
	return r
}

// faring lists what became of all moves and plans, and whom the account blames.
func faring(r *sim.Report) string {
	var b strings.Builder
	minute := func(at terms.Instant) int { return int(at.Sub(r.Scenario.Start) / terms.Minute) }
	for _, it := range r.Timeline {
		if m := it.Move; m != nil {
			fmt.Fprintln(&b, minute(it.At), it.Kind, m.Capital, m.Verb, m.Code, m.Fate.Is, m.Fate.IsKeptOut())
		}
	}
	plans := account.Of(r)
	for _, p := range plans {
		fmt.Fprintln(&b, p.View.ID, p.View.Outcome, p.Cause, len(p.Deciding))
		for _, h := range p.Hindrances {
			fmt.Fprintln(&b, h.Is, h.Move.Capital, h.Pending, len(h.By), h.IsOnlyDelay())
		}
	}
	for _, x := range surprise.Find(r.Scenario, r, func() []*account.Plan { return plans }) {
		fmt.Fprintln(&b, "step", x.Step, x.Kind, x.Expected)
	}
	return fmt.Sprint(&b, minute(r.EndedAt))
}

func wantSameACenturyLater(t *testing.T, story string, start terms.Instant) {
	t.Helper()
	early, later := playFrom(t, story, start), playFrom(t, story, start.Add(century))
	if early == nil || later == nil {
		return
	}
	if got, want := faring(early), faring(later); got != want {
		t.Errorf("from %s:\n%s\na century later:\n%s\nstory:\n%s", start, got, want, story)
	}
}

func TestAStoryFaresTheSameBefore1970(t *testing.T) {
	const start = terms.Instant(-century / 2)
	for seed := range uint64(100) {
		wantSameACenturyLater(t, grown.Overlapping(seed), start)
	}
	const withoutWindow = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous}
plans: {truce: {lasts: 2y}, peace: {}}
script: [{at: 0h, propose: truce, by: everyone}, {at: 1d, propose: peace, by: a}]
`
	wantSameACenturyLater(t, withoutWindow, start)
}

func TestALateAnswerCountsInNoLaterStageBefore1970(t *testing.T) {
	const story = `format: 2
capitals: [a, b, c]
procedure: {stages: [{rule: majority, window: 3d, decides: at-close}, {rule: consensus, silence: consent, window: 5d}]}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: [a, b]}
  - {at: 12h, crash: c, for: 4d}
  - {at: 1d, object: truce, by: c}
`
	if got := playFrom(t, story, terms.Instant(-century)).Plans[0].Outcome; got != terms.Adopted {
		t.Errorf("the truce is %s", got)
	}
}

// Each event of a story in turn falls on the instant 0.
func TestAStoryFaresTheSameOnTheFirstOfJanuary1970(t *testing.T) {
	for seed := range depth.Cases(uint64(25)) {
		story := grown.Overlapping(seed)
		r := playFrom(t, story, terms.Instant(century))
		if r == nil {
			continue
		}
		starts := map[terms.Instant]bool{}
		for _, it := range r.Timeline {
			starts[r.Scenario.Start-it.At] = true
		}
		for _, it := range r.Timeline {
			if it.Move != nil && it.Move.Verb == terms.VerbDo { // the rules take a claim at that instant for none
				delete(starts, r.Scenario.Start-it.At)
			}
		}
		for start := range starts {
			wantSameACenturyLater(t, story, start)
		}
	}
}
