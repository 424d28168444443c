package sim_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// timedFile is a drawn script. Each of its times is a number of milliseconds in angle brackets.
type timedFile struct {
	text string
	last int // the time of its last step
}

var timeInBrackets = regexp.MustCompile(`<\d+>`)

// drawTimedFile draws a script whose times are multiples of a unit, in milliseconds.
func drawTimedFile(seed, unit int) timedFile {
	r := rand.New(rand.NewPCG(uint64(seed), 256))
	ids := []string{"a", "b", "c", "d", "e"}[:3+2*r.IntN(2)]
	length := func(most int) int { return unit * (1 + r.IntN(most)) }
	f := timedFile{text: fmt.Sprintf("format: 2\nscenario: timed\nseed: %d\ncapitals: [%s]\nmachines: {pre_vote: %t}\n", seed,
		strings.Join(ids, ", "), unit > 1 || r.IntN(4) > 0)}
	f.text += fmt.Sprintf("procedure: {rule: majority, window: %ds}\nscript:\n", max(1, length(6000/min(unit, 300))/1000))
	f.text += "  - {at: <0>, propose: truce, terms: {zone: wide}, by: a}\n"
	f.text += fmt.Sprintf("  - {when: {recorded: say}, after: <%d>, consent: truce, by: c}\n", length(500/min(unit, 100)))
	for range 3 + r.IntN(8) {
		if r.IntN(4) > 0 {
			f.last += length(1500 / min(unit, 300))
		}
		order := r.Perm(len(ids))
		x, y, lasts := ids[order[0]], ids[order[1]], fmt.Sprintf(", for: <%d>", length(2500/min(unit, 500)))
		steps := []string{
			"say: Hello, by: " + x, "say: Once, retry: false, by: " + x, "consent: truce, by: [b, c]", "read: " + x, "chair: " + x,
			"snapshot: " + x, "crash: leader" + lasts, "crash: " + x + lasts, "pause: " + x + lasts, "isolate: leader" + lasts,
			"isolate: " + x + lasts, fmt.Sprintf("cut: [%s, %s]%s", x, y, lasts), fmt.Sprintf("slow: [%s, %s], by: 150ms%s", x, y, lasts),
			"drop: everything, rate: 20%" + lasts,
		}
		f.text += fmt.Sprintf("  - {at: <%d>, %s}\n", f.last, steps[r.IntN(len(steps))])
	}
	return f
}

// spelled writes each time of the file with a function.
func (f timedFile) spelled(write func(ms int) string) string {
	return timeInBrackets.ReplaceAllStringFunc(f.text, func(s string) string {
		var ms int
		_, _ = fmt.Sscanf(s, "<%d>", &ms)
		return write(ms)
	})
}

func inMilliseconds(ms int) string { return fmt.Sprint(ms, "ms") }

func inSeconds(ms int) string { return fmt.Sprintf("%d.%03d0 seconds", ms/1000, ms%1000) }

func playWith(t *testing.T, s *model.Scenario, o sim.Options) *sim.Report {
	t.Helper()
	r, err := sim.PlayVariant(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestOneClock(t *testing.T) {
	for seed := range depth.Cases(400) {
		f := drawTimedFile(seed, 1)
		text := f.spelled(inMilliseconds)
		plain := playWith(t, parseText(t, text), sim.Options{})
		if !plain.ChecksHeld() {
			t.Errorf("a check failed: %+v\n%s", plain.Checks, text)
		}
		if problem := lateFault(plain); problem != "" {
			t.Errorf("%s\n%s", problem, text)
		}

		r := rand.New(rand.NewPCG(uint64(seed), 1))
		other := f.spelled(inSeconds) + "expect:\n"
		for range 12 {
			other += fmt.Sprintf("  - {at: %dms, node: a, role: leader}\n", r.IntN(f.last+6000))
		}
		watched := playWith(t, parseText(t, other), sim.Options{})
		if watched.TraceHash != plain.TraceHash || watched.RecordHash != plain.RecordHash {
			t.Errorf("other spellings, or expectations, have changed the run\n%s", other)
		}
	}
}

// lateFault compares the Raft time between two faults or repairs with the time that the script has between them.
// After three seconds the nodes can be quiet, and the rest of the time is then skipped.
func lateFault(r *sim.Report) string {
	faults := slices.DeleteFunc(slices.Clone(r.Timeline), func(it sim.Item) bool { return it.Kind != sim.ItemFault })
	// A fault waits for the moves that stand before it with the same time, and a reaction for the move that it follows.
	waited := make([]time.Duration, len(faults))
	for i := range faults {
		isBefore := func(it sim.Item) bool {
			isClose := it.RaftAt <= faults[i].RaftAt && faults[i].RaftAt-it.RaftAt < 100*time.Millisecond
			return it.Kind != sim.ItemFault && isClose
		}
		sharesTime := func(step model.Step) bool {
			return step.At != nil && step.Pos != faults[i].Pos && step.At.Least() == model.MillisOf(faults[i].At.Sub(r.Scenario.Start))+faults[i].Fraction
		}
		if slices.ContainsFunc(r.Timeline, isBefore) || slices.ContainsFunc(r.Scenario.Script, sharesTime) {
			waited[i] = 300 * time.Millisecond
		}
	}
	for i := 1; i < len(faults); i++ {
		a, b := &faults[i-1], &faults[i]
		want, got := (model.MillisOf(b.At.Sub(a.At)) + b.Fraction - a.Fraction).Duration(), b.RaftAt-a.RaftAt
		slack := time.Millisecond + max(waited[i-1], waited[i])
		if got > want+slack || got < min(want, 3*time.Second)-slack {
			return fmt.Sprintf("the nodes ran for %v between %q and %q, want %v", got, a.Text, b.Text, want)
		}
	}
	return ""
}

// The hashes are those of release 0.22.0. The moves of the first second take longer than that second.
func TestFileWithoutFaultsKeepsItsTrace(t *testing.T) {
	r := playWith(t, parseText(t, `format: 2
scenario: busy
capitals: [a, b, c, d, e]
procedure: {rule: unanimous, window: 2s}
script:
  - {at: 0s, propose: truce, terms: {zone: wide}, by: a}
`+strings.Repeat("  - {at: 0s, say: Hello, by: everyone}\n", 8)+`  - {at: 1s, consent: truce, by: [b, c, d]}
  - {at: 2s, consent: truce, by: e}
  - {at: 3s, say: Done, by: a, repeat: 5, every: 1s}
expect: [{at: 1s, recorded: consent, by: d}]
`), sim.Options{})
	if got, want := fmt.Sprintf("%016x %x", r.TraceHash, r.RecordHash[:4]), "75f03527fd7b1452 78d51eec"; got != want || !r.Held() {
		t.Errorf("got the hashes %s and %+v, want %s", got, r.Findings, want)
	}
}

func TestModelAgreesWithRaftWhereItAnswers(t *testing.T) {
	answered := 0
	for seed := range depth.Cases(600) {
		text := drawTimedFile(seed, []int{1, 1000, 20_000, 60_000, 60_000, 60_000}[seed%6]).spelled(inMilliseconds)
		s := parseText(t, text)
		program, err := sim.Compile(s)
		if err != nil {
			t.Fatal(err)
		}
		modelled, err := program.PlayFaults(s.Seed)
		if errors.Is(err, sim.ErrNeedsRaft) {
			continue
		}
		answered++
		if got, want := movesIn(modelled), movesIn(playWith(t, s, sim.Options{})); !slices.Equal(got, want) {
			t.Errorf("the model has recorded\n%q\nand Raft\n%q\n%s", got, want, text)
		}
	}
	if answered == 0 {
		t.Error("the model has answered for no script")
	}
}

func movesIn(r *sim.Report) (all []string) {
	for _, it := range r.Timeline {
		if it.Kind == sim.ItemMove {
			all = append(all, fmt.Sprint(it.At, it.Move.Capital, it.Move.Verb, it.Move.Code))
		}
	}
	return all
}

var (
	faultInStory = regexp.MustCompile(`(?m)^  - \{at: [^,]+, (crash|pause|isolate|cut|partition|slow): .*\n`)
	shortLength  = regexp.MustCompile(`for: \d+ms`)
)

// Each story must also fail without its event or, if it expects no election, with a fault of five seconds.
func TestStoriesOfTheClock(t *testing.T) {
	files, _ := filepath.Glob("testdata/clock/*.yaml")
	if len(files) == 0 {
		t.Fatal("no stories")
	}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		story := strings.ReplaceAll(string(raw), "\r", "")
		broken := faultInStory.ReplaceAllString(story, "  - {at: 1s, say: Nothing happens, by: birch}\n")
		if shortLength.MatchString(story) {
			broken = shortLength.ReplaceAllString(story, "for: 5s")
		}
		for seed := range int64(max(2, depth.Cases(10))) {
			o := sim.Options{Seed: new(seed + 1)}
			if r := playWith(t, parseText(t, story), o); !r.Held() {
				t.Errorf("%s with seed %d: got %+v", file, *o.Seed, r.Findings)
			}
			if playWith(t, parseText(t, broken), o).Held() {
				t.Errorf("%s with seed %d also holds as\n%s", file, *o.Seed, broken)
			}
		}
	}
}

// Each script once gave a wrong result, or a panic.
func TestEdgesOfTheClock(t *testing.T) {
	const proposal = "{at: 0s, propose: truce, terms: {zone: wide}, by: a}, "
	for name, rest := range map[string]string{
		"a paused leader's request to a crashed node": `
script: [{at: 1s, crash: c}, {at: 1100ms, pause: a, for: 100ms, repeat: 40, every: 201ms}]
expect: [{node: c, role: down}]`,
		"an expectation does not overtake the steps of an earlier time": `
script: [{at: 1min, crash: a}, {at: 1min, restart: a}]
expect: [{at: 1min, node: a, role: follower}, {at: 61s, node: a, role: follower}]`,
		"a second deadline during an election": `
procedure: {rule: majority, window: 3s}
script: [` + proposal + `{at: 1s, propose: aid, terms: {zone: narrow}, by: b}, {at: 2.9s, crash: a}, {at: 4.2s, consent: aid, by: c}]
expect: [{plan: aid, outcome: lapsed}]`,
		"the leader records a deadline, and not the first capital": `
procedure: {rule: majority, window: 5s}
script: [` + proposal + `{at: 1s, chair: b}, {at: 2s, slow: [a, b], by: 200ms}, {at: 2s, slow: [c, b], by: 150ms}, {at: 4.9s, consent: truce, by: c}]
expect: [{plan: truce, outcome: lapsed}]`,
		"a node is cut off while it records a deadline": `
procedure: {rule: unanimous, window: 3s}
script: [` + proposal + `{at: 1s, slow: everything, by: 100ms}, {at: 3.05s, isolate: a}]
expect: [{at: 20s, plan: truce, outcome: lapsed}]`,
		"a read from a deposed leader holds up no expectation": `
script: [{at: 2s, pause: a, for: 6s}, {at: 8s, read: a, local: true}, {at: 8s, read: a}]
expect: [{at: 8s, node: a, role: leader, raft_term: 2, reads: fresh}, {at: 9s, node: a, role: follower}]`,
		"a deadline at the horizon": `
horizon: 10s
procedure: {rule: unanimous, window: 10s}
script: [` + proposal + `{at: 1s, slow: everything, by: 50ms}]
expect: [{plan: truce, outcome: lapsed}]`,
		"a move does not count from a time at which nobody led": `
procedure: {rule: majority, window: 1h}
script: [` + proposal + `{at: 2s, crash: a}, {at: 2s, consent: truce, by: b}, {at: 2.1s, crash: c, for: 10s}]
expect: [{plan: truce, outcome: adopted}, {recorded: consent, within: 11s, not: true}]`,
	} {
		s := parseText(t, "format: 2\ncapitals: [a, b, c]"+rest)
		for seed := range int64(4) {
			if r := playWith(t, s, sim.Options{Seed: new(seed + 1)}); !r.Held() {
				t.Errorf("%s, with seed %d: got %+v", name, seed+1, r.Findings)
			}
		}
	}
}

// The model would let the consent decide the vote, and never reach the deadline that the election misses.
func TestModelGivesWayIfADeadlineFollowsAFaultClosely(t *testing.T) {
	program, err := sim.Compile(parseText(t, `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 121s}
script: [{at: 0s, propose: truce, terms: {zone: wide}, by: a}, {at: 2min, crash: a}, {at: 2min, consent: truce, by: b}]`))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := program.PlayFaults(1); !errors.Is(err, sim.ErrNeedsRaft) {
		t.Errorf("got %v, want %v", err, sim.ErrNeedsRaft)
	}
}
