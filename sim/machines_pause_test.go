package sim_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// nodeSteps returns steps that pause nodes, read from them or make them take snapshots.
func (d drawnFile) nodeSteps() []string {
	a, b := d.ids[d.IntN(len(d.ids))], d.ids[d.IntN(3)]
	amend := fmt.Sprintf("amend: truce, set: {line: %s}, by: c1", []string{"front", "river"}[d.IntN(2)])
	choices := [][]string{
		{"pause: leader, for: 1d", "say: Hello, by: " + b},
		{"pause: " + a, amend, "resume: everything, settle: false", "read: " + a + ", local: true, settle: false", "read: " + a},
		{"pause: leader", "say: Hello, by: [c0, c1, c2]", "resume: everything, settle: false", "read: everything"},
		{"pause: " + a + ", for: 12h"},
		{"pause: everything, for: 6h"},
		{"resume: everything"},
		{"say: Once, retry: false, settle: false, by: " + b, "read: " + a + ", local: true, settle: false", "pause: " + b + ", for: 6h"},
		{"read: everything"},
		{"read: everything, local: true"},
		{"read: leader"},
		{"snapshot: leader"},
		{"snapshot: everything"},
		{"isolate: " + a + ", for: 12h", amend, "say: Hello, by: " + b, "snapshot: leader"},
		{"slow: everything, by: 0ms..120ms, for: 1d"},
		{"propose: aid" + fmt.Sprint(d.IntN(1000)) + ", terms: {line: front}, by: " + b},
	}
	return choices[d.IntN(len(choices))]
}

// drawWithNodeSteps returns a file of three to five capitals, in which half of the steps are [drawnFile.nodeSteps].
func drawWithNodeSteps(seed int) string {
	d := drawnFile{Rand: rand.New(rand.NewPCG(uint64(seed), 1))}
	d.ids = []string{"c0", "c1", "c2", "c3", "c4"}[:3+d.IntN(3)]
	var text strings.Builder
	fmt.Fprintf(&text, "seed: %d\nhorizon: 12d\nmachines: {settle_within: 5s, pre_vote: %t}\n", seed, d.IntN(4) > 0)
	fmt.Fprintf(&text, "capitals: [%s]\nterms: {line: {choice: [front, river, border]}}\n", strings.Join(d.ids, ", "))
	text.WriteString("procedure: {rule: unanimous, window: 10d}\nscript:\n  - {at: 0h, propose: truce, terms: {line: border}, by: c1}\n")
	hour := 1
	for range 4 + d.IntN(5) {
		hour += 12 * d.IntN(3)
		steps := d.nodeSteps
		if d.IntN(2) == 0 {
			steps = d.steps
		}
		for _, step := range steps() {
			if !strings.Contains(step, "settle") && d.IntN(6) == 0 {
				step += ", settle: false"
			}
			fmt.Fprintf(&text, "  - {at: %dh, %s}\n", hour, step)
		}
	}
	return text.String()
}

// linesAboutNodes returns what a run says of its reads, snapshots and resumed leaders.
func linesAboutNodes(r *sim.Report) (all []string) {
	for _, it := range r.Timeline {
		line := fmt.Sprint(it.Kind, it.RaftAt, it.Capital, it.Failed, it.Snapshot)
		if it.Read != nil {
			line += it.Read.Result
		}
		all = append(all, line)
	}
	return all
}

func TestNodeStepsAmongFaultsGiveOneRunAndNoStaleRead(t *testing.T) {
	shake(t)
	seen := map[string]int{}
	for _, seed := range depth.Seeds(300) {
		text := drawWithNodeSteps(seed)
		r, again := playText(t, text), playText(t, text)
		if r.TraceHash != again.TraceHash || !slices.Equal(linesAboutNodes(r), linesAboutNodes(again)) {
			t.Errorf("one seed gave two runs of\n%s", text)
		}
		if !r.ChecksHeld() {
			t.Errorf("a check failed: %+v\n%s", r.Checks, text)
		}
		for _, it := range r.Timeline {
			seen[string(it.Kind)]++
			if it.Read == nil {
				continue
			}
			seen[it.Read.Result]++
			if it.Read.Result == model.ReadStale && !it.Read.Local {
				t.Errorf("a linearizable read from %s is stale in\n%s", it.Capital, text)
			}
		}
	}
	for _, what := range []string{model.ReadFresh, model.ReadStale, model.ReadFailed, string(sim.ItemInstalled), string(sim.ItemStillLeads)} {
		if seen[what] == 0 {
			t.Errorf("no run had %q", what)
		}
	}
}

// why, stress and sweep play pauses without nodes, if they can.
func TestThePauseOfTheDirectWorldEqualsRafts(t *testing.T) {
	compared, seeds := 0, depth.Seeds(400)
	for _, seed := range seeds {
		r := rand.New(rand.NewPCG(uint64(seed), 2))
		ids := []string{"a", "b", "c", "d", "e"}[:3+r.IntN(3)]
		anyone := func() string { return ids[r.IntN(len(ids))] }
		text := "format: 2\nhorizon: 14d\ncapitals: {" + strings.Join(ids, ": {}, ") + ": {policy: consent}}\n" +
			"procedure: {rule: majority, window: 3d}\nscript:\n  - {at: 0h, propose: truce, terms: {buffer: 1 km}, by: a}\n"
		for i := range 10 {
			steps := []string{
				"pause: " + anyone() + ", for: 30h", "pause: " + anyone(), "pause: leader, for: 2d", "resume: everything",
				"crash: " + anyone() + ", for: 20h", "isolate: " + anyone() + ", for: 40h", "snapshot: everything", "read: " + anyone(),
				"consent: truce, by: " + anyone(), "object: truce, by: " + anyone(),
				fmt.Sprintf("amend: truce, set: {buffer: %d km}, by: %s", i+2, anyone()),
				fmt.Sprintf("propose: aid%d, terms: {buffer: 1 km}, by: %s", i, anyone()),
			}
			text += fmt.Sprintf("  - {at: %dh, %s}\n", 1+9*i, steps[r.IntN(len(steps))])
		}
		if _, ok := compareWithFaults(t, parseText(t, text), int64(seed)); ok {
			compared++
		}
		if t.Failed() {
			t.Fatal(text)
		}
	}
	if compared < len(seeds)/2 {
		t.Errorf("only %d of %d files could be played without nodes", compared, len(seeds))
	}
}

func storyAboutRaft(t *testing.T, name string) string {
	text, err := os.ReadFile("testdata/raft/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestEachStoryAboutRaftNeedsItsEvent(t *testing.T) {
	const idle = "heal: everything"
	for _, x := range [][3]string{ // a story, its event, and what stands there instead
		{"jitter", "10ms..200ms", "10ms"}, {"jitter", "10ms..200ms", "200ms"},
		{"lost-reply", "cut: {from: [a, c], to: b}, for: 1d", idle},
		{"pause-follower", "pause: d, for: 3d", idle}, {"pause-follower", "pause: d", "isolate: d"},
		{"pause-leader", "pause: leader", idle}, {"pause-leader", "pause: leader", "isolate: leader"},
		{"pre-vote-off", "pre_vote: false", "pre_vote: true"},
		{"read-isolated", "isolate: c, for: 2d", idle}, {"read-isolated", "read: c, local: true", "read: c"},
		{"snapshot-catch-up", "snapshot: leader", idle},
		{"snapshot-over-conflict", "snapshot: leader", idle},
	} {
		story := storyAboutRaft(t, x[0])
		if r := playText(t, story); r.Status() != 0 {
			t.Errorf("%s fails: %+v %+v", x[0], r.Findings, r.Checks)
		}
		if r := playText(t, strings.Replace(story, x[1], x[2], 1)); r.Status() == 0 {
			t.Errorf("%s passes with %q in place of %q", x[0], x[2], x[1])
		}
	}
}

func TestRepeatedInstallsShareAnItem(t *testing.T) {
	r := playText(t, `format: 2
capitals: [a, b, c]
machines: {snapshot_threshold: 2, trailing_logs: 0, settle_within: 3s}
script:
  - {at: 0s, drop: [a, c], rate: 60%}
  - {at: 1s, say: Hello, by: a, repeat: 30, every: 1s}
`)
	installs := slices.DeleteFunc(r.Timeline, func(it sim.Item) bool { return it.Kind != sim.ItemInstalled || it.Capital != "c" })
	if len(installs) != 1 || installs[0].Snapshot.Installed < 2 {
		t.Errorf("want one item for several installs, got %q", linesAboutNodes(&sim.Report{Timeline: installs}))
	}
}

func TestOnlyARunWithLinearizableReadsChecksThem(t *testing.T) {
	for step, want := range map[string]bool{"read: b": true, "read: b, local: true": false} {
		checks := playText(t, "format: 2\ncapitals: [a, b, c]\nscript: [{"+step+"}]").Checks
		if got := checks[len(checks)-1].Name == check.LinearizableReads; got != want {
			t.Errorf("%s: the checks are %+v", step, checks)
		}
	}
}

func TestAPauseMeetsAMoveUnderWay(t *testing.T) {
	const top = "procedure: {rule: majority, window: 10d}\nscript:\n" +
		"  - {at: day 1, say: Hello, by: [a, c]}\n  - {at: day 1, propose: truce, by: b}\n"
	for _, x := range [][3]string{ // the capitals, more steps, and the outcome
		// A move that was given up does not leave with the next one.
		{"[a, b, c]", `{at: day 2, slow: everything, by: 100ms}; {at: day 2, consent: truce, by: c, settle: false, retry: false};` +
			`{at: day 2, read: b, local: true, settle: false}; {at: day 2, pause: everything, for: 2d}; {at: day 6, say: Back, by: c}`, "lapsed"},
		// A paused node commits nothing, although it needs no other.
		{"{a: {}, b: {voter: false}, c: {voter: false}}", `{at: day 2, consent: truce, by: a, settle: false}; {at: day 2, pause: a, for: 20d}`, "lapsed"},
		// What a node has sent before its pause still arrives.
		{"[a, b, c]", `{at: day 2, hold: c}; {at: day 2, consent: truce, by: c}; {at: day 3, pause: c}; {at: day 4, release: everything}`, "adopted"},
	} {
		steps := "  - " + strings.ReplaceAll(x[1], ";", "\n  - ")
		checkExpectations(t, "format: 2\ncapitals: "+x[0]+"\n"+top+steps+"\nexpect: [{plan: truce, outcome: "+x[2]+"}]\n")
	}
}

func TestATransferIsUnderWayOnlyIfTheScriptDoesNotWait(t *testing.T) {
	for settle, want := range map[string]bool{"true": false, "false": true} {
		r := playText(t, "format: 2\ncapitals: [a, b, c]\nscript: [{at: 2h, chair: b, settle: "+settle+"}, {at: 2h, pause: b}]")
		if got := slices.ContainsFunc(r.Timeline, func(it sim.Item) bool { return it.UnderWay }); got != want {
			t.Errorf("settle: %s: a transfer is under way: %t", settle, got)
		}
	}
}

func TestAStaleReadCountsOnlyTheMovesOfCapitals(t *testing.T) {
	r := playText(t, `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 1d}
script: [{wipe: c}, {isolate: c}, {restart: c}, {propose: truce, by: a}, {at: day 5, read: c, local: true}]
`)
	read := r.Timeline[slices.IndexFunc(r.Timeline, func(it sim.Item) bool { return it.Read != nil })].Read
	if read.Result != model.ReadStale || read.Missed != 1 || read.Example.Capital != "a" {
		t.Errorf("the node lacks the charter, a proposal and a deadline, and its read is %+v", read)
	}
}
