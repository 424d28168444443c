package sim_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// endless stands for the length of a failover or commit that waited for a repair, or never ended.
const endless = time.Duration(math.MaxInt64)

// drawOutages returns a file with random faults and statements. Each statement is the first event of its instant,
// so its node gets it at the Raft time at which that instant begins. No repair shares an instant with a step.
func drawOutages(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 1))
	ids := strings.Split("abcde", "")[:3+2*r.IntN(2)]
	text := fmt.Sprintf("format: 2\nseed: %d\nmachines: {settle_within: 10s}\ncapitals: [%s]\nscript:\n", seed, strings.Join(ids, ", "))
	for i := range 1 + r.IntN(5) {
		one, length := ids[r.IntN(len(ids))], []string{", for: 1h", ", for: 1h", ", for: 6h", ""}[r.IntN(4)]
		say := fmt.Sprintf("say: No. %d, by: %s", i, ids[r.IntN(len(ids))])
		choices := [][]string{
			{say},
			{say},
			{say + ", settle: false", "crash: leader" + length},
			{"crash: leader" + length},
			{"isolate: leader" + length},
			{"crash: " + one + length},
			{"isolate: " + one + length},
			{"crash: [a, b, c]" + length},
			{"cut: [a, b]" + length},
			{fmt.Sprintf("slow: everything, by: %dms", 20+r.IntN(100))},
			{"slow: everything, by: 400ms, for: 1h"},
			{"drop: everything, rate: 30%, for: 1h"},
		}
		for _, step := range choices[r.IntN(len(choices))] {
			text += fmt.Sprintf("  - {at: %dh, %s}\n", 4*(i+1), step)
		}
	}
	return text
}

// failoversIn computes the length of each failover from the events of the nodes.
func failoversIn(events []sim.Event, ids []string) (all []time.Duration) {
	var now, lostOn terms.Instant
	var lostAt time.Duration
	leader, isLost, couldLead := "", false, ids
	for _, e := range events {
		switch {
		case e.Kind == sim.EventTime:
			now = e.Time
		case e.Kind == sim.EventReach:
			couldLead = e.Majority
		case e.Kind == sim.EventRole && e.Role == "Leader":
			if isLost && now == lostOn {
				all[len(all)-1] = e.At - lostAt
			}
			leader, isLost = e.Capital, false
		}
		hasGivenUp := e.Capital == leader && (e.Kind == sim.EventDown || e.Kind == sim.EventRole && e.Role != "Leader")
		if leader != "" && (hasGivenUp || !slices.Contains(couldLead, leader)) {
			leader, isLost, lostOn, lostAt = "", true, now, e.At
			all = append(all, endless)
		}
	}
	return all
}

// commitsIn computes how long each statement of the script took, from the start of its instant until a node applied it.
func commitsIn(events []sim.Event, r *sim.Report) (all []time.Duration) {
	for _, step := range r.Scenario.Script {
		if step.Move == nil {
			continue
		}
		due := r.Scenario.Start.Add(step.At.Min)
		first := slices.IndexFunc(events, func(e sim.Event) bool { return e.Kind == sim.EventTime && e.Time == due })
		entry := slices.IndexFunc(r.Record, func(e terms.Entry) bool { return e.Move.Text == step.Move.Text })
		took := endless
		for _, e := range events[first+1:] {
			if e.Kind == sim.EventTime || entry < 0 {
				break
			}
			if e.Kind == sim.EventApplied && e.Index == r.Record[entry].Index {
				took = e.At - events[first].At
				break
			}
		}
		all = append(all, took)
	}
	return all
}

func lengthsOf(timings []sim.Timing) (all []time.Duration) {
	for _, x := range timings {
		if !x.IsPrompt() {
			x.Took = endless
		}
		all = append(all, x.Took)
	}
	return all
}

func TestALimitHoldsExactlyIfEachFailoverOrCommitIsFaster(t *testing.T) {
	seen := map[string]int{}
	for _, seed := range depth.Seeds(300) {
		text := drawOutages(seed)
		s := parseText(t, text)
		var events []sim.Event
		plain, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: func(e sim.Event) { events = append(events, e) }})
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		want := map[string][]time.Duration{
			model.Failover: failoversIn(events, strings.Split("abcde", "")),
			model.Commit:   commitsIn(events, plain),
		}
		var holds []bool
		limit := func(of string, under time.Duration, shouldHold bool) {
			claim := &model.RaftClaim{Slowest: of, Under: under}
			s.Expect, holds = append(s.Expect, model.Expectation{Text: claim.String(), Raft: claim}), append(holds, shouldHold)
		}
		for _, of := range model.Timed() {
			switch {
			case want[of] == nil:
				seen["no "+of]++
				limit(of, time.Hour, false)
			case slices.Max(want[of]) == endless:
				seen["endless "+of]++
				limit(of, time.Hour, false)
			default:
				seen["prompt "+of]++
				limit(of, slices.Max(want[of])+1, true)
				limit(of, slices.Max(want[of]), false)
			}
		}
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		if r.RecordHash != plain.RecordHash || r.TraceHash != plain.TraceHash {
			t.Fatalf("the limits have changed the run\n%s", text)
		}
		for of, got := range map[string][]sim.Timing{model.Failover: r.Failovers, model.Commit: r.Commits} {
			if !slices.Equal(lengthsOf(got), want[of]) {
				t.Errorf("each %s: got %v, want %v\n%s", of, lengthsOf(got), want[of], text)
			}
		}
		for i, f := range r.Findings {
			if f.Held != holds[i] || f.Unjudged {
				t.Errorf("%s: held is %t, found %s\n%s", f.Text, f.Held, f.Found, text)
			}
		}
	}
	for _, kind := range []string{"no ", "endless ", "prompt "} {
		for _, of := range model.Timed() {
			if seen[kind+of] < depth.Floor(15) {
				t.Errorf("only %d runs with %s", seen[kind+of], kind+of)
			}
		}
	}
}

func limitedFile(steps, limit string) string {
	return "format: 2\ncapitals: [a, b, c]\nseed: 1\nscript: [" + steps + "]\nexpect: [{" + limit + "}]\n"
}

func TestWhatCountsAsAFailover(t *testing.T) {
	const crash, hurried = "{at: day 2, crash: leader}", "{at: day 2, crash: leader, settle: false}"
	const none, waits, open = "none", "waits", "open"
	for _, x := range []struct{ steps, want string }{ // "want" has a word for each failover: a limit that it meets, or why it meets none
		{crash, "4s"},
		{"{at: day 2, crash: a, for: 3d}", "4s"},
		{"{at: day 2, isolate: leader}", "4s"},
		{"{at: day 2, crash: [a, b]}", open},
		{"{at: day 2, slow: everything, by: 400ms}", open},
		{"{at: day 2, crash: [a, b], for: 3d}", waits},
		{"{at: day 2, crash: [a, b]}, {at: day 2, restart: everything}", waits},
		{"{at: day 2, crash: c}", none},
		{"{at: day 2, chair: c}", none},
		{"{at: day 2, timeout: c}", none},
		{"{at: day 2, isolate: a, settle: false}, {at: day 2, heal: everything}", none},
		{"{at: day 2, chair: c}, {at: day 3, crash: c}", "4s"},
		{"{at: day 2, isolate: a}, {at: day 2, crash: leader}", "4s " + open},
		{"{at: day 2, isolate: a, settle: false}, {at: day 2, crash: a}", "4s"},
		{hurried + ", {at: day 9, say: Hello, by: c}", "4s"},
		{hurried, "4s"},
		{crash + ", {at: day 2, timeout: b}", "20ms"},
	} {
		r := playText(t, limitedFile(x.steps, "slowest: failover, under: 60s"))
		want := slices.DeleteFunc(strings.Fields(x.want), func(word string) bool { return word == none })
		status := sim.StatusHeld
		if !strings.HasSuffix(x.want, "s") || strings.Contains(x.want, waits) {
			status = sim.StatusFailed
		}
		fits := func(got sim.Timing, word string) bool {
			limit, _ := time.ParseDuration(word)
			return got.Open == (word == open) && got.Waited == (word == waits) && (!got.IsPrompt() || got.Took < limit)
		}
		if !slices.EqualFunc(r.Failovers, want, fits) || r.Status() != status {
			t.Errorf("%s: got status %d and %+v, want status %d and %s", x.steps, r.Status(), r.Failovers, status, x.want)
		}
	}
}

func TestLimitsOnRaftTime(t *testing.T) {
	const slow, crash = "{slow: everything, by: 200ms}, {say: Hello, by: c}", "{at: day 2, crash: leader}"
	const race = "{at: day 2, crash: leader, settle: false}, {at: day 2, say: Hello, by: c}"
	for _, x := range []struct {
		steps, limit string
		holds        bool
	}{
		{slow, "slowest: commit, under: 5s", true},
		{slow, "slowest: commit, under: 600ms", false}, // a follower's move needs three one-way delays
		{"{slow: c, by: 200ms}, {say: Hello, by: a}", "slowest: commit, under: 50ms", true},
		{"{isolate: c, for: 3d}, {say: Hello, by: c}", "slowest: commit, under: 60s", false},
		{"{isolate: c}, {say: Hello, by: c}", "slowest: commit, under: 60s", false},
		{"{at: 1h, isolate: c}, {at: 1h, say: Hello, by: c}, {at: 1h, heal: everything}", "slowest: commit, under: 60s", false},
		{"{at: 1h, isolate: c}, {at: 1h, heal: everything}, {at: 1h, say: Hello, by: c}", "slowest: commit, under: 60s", true},
		{race, "slowest: commit, under: 900ms", false},
		{race, "slowest: commit, under: 5s", true},
		{crash + ", {at: day 2, say: Hello, by: c}", "slowest: commit, under: 50ms", true},
		{crash, "slowest: commit, under: 60s", false},
		{crash, "at: day 1, slowest: failover, under: 30s", false},
		{crash + ", {at: day 4, crash: leader}", "at: day 3, slowest: failover, under: 30s", true},
		{crash, "slowest: failover, under: 900ms, not: true", true},
		{crash, "any: [{slowest: commit, under: 1s}, {slowest: failover, under: 30s}]", true},
	} {
		want := map[bool]sim.Status{true: sim.StatusHeld, false: sim.StatusFailed}[x.holds]
		if r := playText(t, limitedFile(x.steps, x.limit)); r.Status() != want {
			t.Errorf("%s with %s: got status %d (%s), want %d", x.steps, x.limit, r.Status(), r.Findings[0].Found, want)
		}
	}
}

func TestAnElectionCountsFromTheFaultOrRepairBeforeIt(t *testing.T) {
	steps := "{at: day 2, isolate: leader, for: 1d}, {at: day 4, chair: a}, {at: day 5, crash: [a, b], for: 3d}"
	var got, sinceFault []time.Duration
	var faultAt time.Duration
	for _, it := range playText(t, limitedFile(steps, "elections: 4")).Timeline {
		switch it.Kind {
		case sim.ItemFault:
			faultAt = it.RaftAt
		case sim.ItemElection:
			got, sinceFault = append(got, it.After), append(sinceFault, it.RaftAt-faultAt)
		}
	}
	if len(got) != 4 || !slices.Equal(got, []time.Duration{0, sinceFault[1], 0, sinceFault[3]}) {
		t.Errorf("got %v, want the second and fourth of %v, and 0 for the first election and the transfer", got, sinceFault)
	}
}

func TestALimitNeedsNodes(t *testing.T) {
	for _, not := range []string{"false", "true"} {
		s := parseText(t, limitedFile("{crash: leader}, {say: Hello, by: c}", "slowest: commit, under: 60s, not: "+not))
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		if r.Status() != sim.StatusUnknown || r.AllSlowest() != nil {
			t.Errorf("not: %s: got status %d and the times %v", not, r.Status(), r.AllSlowest())
		}
	}
}

func TestAFailoverIsTimedOnTheWallClock(t *testing.T) {
	if testing.Short() {
		t.Skip("it waits for an election in real time")
	}
	s := parseText(t, limitedFile("{crash: leader}, {say: Hello, by: c}",
		"slowest: failover, under: 60s}, {slowest: commit, under: 60s}, {slowest: failover, under: 200ms, not: true"))
	r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Wall})
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() {
		t.Errorf("got %+v", r.Findings)
	}
}
