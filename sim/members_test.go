package sim_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// storyOfMembers returns a scenario with random admissions, expulsions, plans and amendments. Its faults are all
// repaired before the last step. Many of them begin while a change is under way.
func storyOfMembers(seed uint64, hasFaults bool) string {
	r := rand.New(rand.NewPCG(seed, 248))
	pick := func(from ...string) string { return from[r.IntN(len(from))] }
	all, members := []string{"a", "b", "c", "d", "e", "f"}, []string{"a", "b", "c", "d"}
	var b strings.Builder
	fmt.Fprintf(&b, "format: 2\nseed: %d\ncapitals: [a, b, c, d, {e: {founder: false}}, {f: {founder: false, voter: %s}}]\n", seed, pick("true", "true", "false"))
	fmt.Fprintf(&b, "terms: {buffer: {quantity: 1..99}}\nprocedure: {rule: %s, window: 4d}\nscript:\n", pick("unanimous", "majority"))
	day, plans := 0, 0
	step := func(format string, args ...any) {
		fmt.Fprintf(&b, "  - {at: day %d, %s}\n", day, fmt.Sprintf(format, args...))
	}
	fault := func(subject string) {
		if !hasFaults {
			return
		}
		target := pick(subject, pick(all...), "leader")
		other := pick(slices.DeleteFunc(slices.Clone(all), func(id string) bool { return id == subject })...)
		link := fmt.Sprintf("[%s, %s]", subject, other)
		what := pick("crash: "+target, "crash: "+target, "isolate: "+target, "pause: "+target, "cut: "+link, "hold: "+link,
			fmt.Sprintf("slow: %s, by: %dms", link, 30+r.IntN(150)))
		step("%s, for: %dd", what, 1+r.IntN(3))
	}
	for day = 1; day <= 14; day++ {
		switch id := pick(all...); r.IntN(6) {
		case 0:
			plans++
			step("propose: p%d, terms: {buffer: %d}, by: %s", plans, day, pick(members...))
		case 1:
			if plans > 0 {
				step("amend: p%d, set: {buffer: %d}, by: %s", plans, 20+day, pick(all...))
				step("consent: p%d, by: everyone", 1+r.IntN(plans))
			}
		case 2:
			fault(id)
		default:
			verb := "admit"
			if !slices.Contains(members, id) {
				members = append(members, id)
			} else if verb = "expel"; len(members) > 3 {
				members = slices.DeleteFunc(members, func(x string) bool { return x == id })
			} else {
				continue
			}
			isRace := hasFaults && r.IntN(2) == 0
			step("%s: %s, by: everyone, change_voters: %s, settle: %t", verb, id, pick("true", "true", "true", "false"), !isRace)
			if isRace {
				fault(id)
			}
		}
	}
	day = 25
	step("propose: last, terms: {buffer: 99}, by: everyone")
	return b.String()
}

// membersAtEnd replays the record of a run.
func membersAtEnd(r *sim.Report) []terms.Capital {
	state := terms.New(terms.Options{})
	for i := range r.Record {
		state.Apply(&r.Record[i].Move)
	}
	return state.Members()
}

// The checks in play find a committed move that is lost.
func TestRaftsVotersFollowTheMembers(t *testing.T) {
	changes := 0
	for _, seed := range depth.Seeds(uint64(100)) {
		hasFaults := seed%4 != 0
		story := storyOfMembers(seed, hasFaults)
		s, err := scenarios.Parse("members.yaml", []byte(story))
		if err != nil {
			t.Fatalf("%v\n%s", err, story)
		}
		r := play(t, s, sim.Options{})
		if again := play(t, s, sim.Options{}); again.TraceHash != r.TraceHash || again.RecordHash != r.RecordHash {
			t.Errorf("seed %d: a second run has another trace or record", seed)
		}
		var members, voters []string
		for _, c := range membersAtEnd(r) {
			if members = append(members, c.ID); c.VotesInRaft() {
				voters = append(voters, c.ID)
			}
		}
		slices.Sort(members)
		if slices.Sort(voters); !slices.Equal(r.VotersAt(r.EndedAt), voters) {
			t.Errorf("seed %d: Raft's voters end as %v, want %v", seed, r.VotersAt(r.EndedAt), voters)
		}
		if !slices.Equal(r.Logs.Latest, members) || r.NoQuorum {
			t.Errorf("seed %d: the logs end as %+v (no quorum: %t), want the same on %v", seed, r.Logs, r.NoQuorum, members)
		}
		if !hasFaults && (r.Unsettled > 0 || r.RecordHash != play(t, s, sim.Options{On: sim.Direct}).RecordHash) {
			t.Errorf("seed %d: the record differs from that without nodes, or the run waited in vain (%d times)", seed, r.Unsettled)
		}
		if t.Failed() {
			t.Fatal(story)
		}
		changes += len(slices.DeleteFunc(r.Timeline, func(it sim.Item) bool { return it.Kind != sim.ItemVoters }))
	}
	if changes == 0 {
		t.Error("Raft's voters never changed")
	}
}

// A heartbeat is then under way when the leader removes the node.
func TestAnExpulsionOverASlowLinkRepeats(t *testing.T) {
	const story = "format: 2\ncapitals: [a, b, c, d]\nscript: [{slow: [a, c], by: 100ms, for: 2d}, {at: day 2, expel: c, by: everyone}, {at: day 4, say: hi, by: b}]"
	s, err := scenarios.Parse("members.yaml", []byte(story))
	if err != nil {
		t.Fatal(err)
	}
	first := play(t, s, sim.Options{})
	for range 12 {
		if play(t, s, sim.Options{}).TraceHash != first.TraceHash {
			t.Fatal("another run has another trace")
		}
	}
}

func TestAnExpelledLeaderHandsOverWithoutAFailover(t *testing.T) {
	s, err := scenarios.Parse("members.yaml", []byte("format: 2\ncapitals: [a, b, c]\nscript: [{expel: a, by: [b, c]}, {say: Hello, by: b}]"))
	if err != nil {
		t.Fatal(err)
	}
	if r := play(t, s, sim.Options{}); r.Raft.Elections != 2 || len(r.Failovers) > 0 {
		t.Errorf("got %d elections and the failovers %+v, want 2 and none", r.Raft.Elections, r.Failovers)
	}
}

func TestRaftsOwnChangesAreNoSteps(t *testing.T) {
	for key, move := range map[string]string{"join": "admit", "add": "admit", "promote": "admit", "remove": "expel"} {
		_, err := scenarios.Parse("members.yaml", []byte("format: 2\ncapitals: [a, b, c]\nscript: [{"+key+": c}]"))
		if want := "{" + move + ": c"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", key, err, want)
		}
	}
}
