package sim_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const storyCount = 2000

// story is a drawn script with reactions, and with steps after the decision. Lake and Hill only run nodes.
type story struct {
	procedure, steps string
	faults           string // they hit the parties, and leave a quorum
	idleCrash        string // it ends before the next step, or hits a node that makes no move
}

func drawStory(seed int) (s story) {
	r := rand.New(rand.NewPCG(uint64(seed), 13))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	party := func() string { return pick("north", "south", "isle") }
	width := 20
	amend := func() string {
		width++
		return fmt.Sprintf("amend: truce, set: {%s: %d km}", pick("buffer", "zone"), width)
	}
	vote := func() string { return pick("consent", "consent", "veto", "veto", "object", "abstain") + ": truce" }
	add := func(when, what, who string) { s.steps += fmt.Sprintf("  - {%s, %s, by: %s}\n", when, what, who) }

	window := "window: " + pick("4d", "6d", "9d") + pick("", ", silence: consent")
	all := "members: [north, south, isle], rule: " + pick("unanimous", "unanimous", "majority, veto: [south]") + ", " + window
	draft := "{name: draft, members: [north, isle], rule: unanimous, " + window + "}"
	s.procedure = pick(all, all, "stages: ["+draft+", {name: signing, "+all+"}]")

	add("at: 0h", "propose: truce", "isle")
	hour := 0
	for range 3 + r.IntN(5) {
		hour += 12 * r.IntN(4)
		switch at := fmt.Sprintf("at: %dh", hour); r.IntN(5) {
		case 0:
			add(at, amend(), party())
		case 1, 2:
			add(at, "consent: truce", pick("[north, south]", "[north, south, isle]"))
		default:
			add(at, vote(), party())
		}
	}
	for range r.IntN(3) {
		after := pick("", "", ", after: 1d")
		// A late veto is recorded only if the agreement has an end. So a consent that reacted to it would depend on
		// "lasts" even without faults.
		if r.IntN(3) == 0 {
			add("when: {recorded: veto}"+after, amend(), party())
			continue
		}
		when := pick("recorded: amend", "recorded: consent, by: "+party(), "plan: truce, version: 2")
		add("when: {"+when+"}"+after, vote(), party())
	}
	for _, i := range r.Perm(3)[:1+r.IntN(2)] {
		who := []string{"north", "south", "isle"}[i]
		s.faults += fmt.Sprintf("  - {at: %dh, %s: %s, for: %dd}\n", 1+12*r.IntN(5), pick("crash", "isolate"), who, 1+r.IntN(4))
	}
	s.idleCrash = fmt.Sprintf("  - {at: %dh, crash: %s}\n", 1+12*r.IntN(3), pick("hill, for: 9d", party()+", for: 2h"))
	return s
}

func (s story) file(lasts, faults string) string {
	const form = `format: 2
horizon: 50d
capitals: [lake, north, south, isle, hill]
procedure: {%s}
plans: {truce: {terms: {buffer: 20 km, zone: 20 km}, lasts: %s}}
script:
%s%s`
	return fmt.Sprintf(form, s.procedure, lasts, s.steps, faults)
}

// playStory plays a file without Raft's messages.
func playStory(t *testing.T, file string) *sim.Report {
	t.Helper()
	program, err := sim.Compile(parseText(t, file))
	if err != nil {
		t.Fatal(err)
	}
	r, err := program.PlayFaults(1)
	if err != nil {
		t.Fatalf("%v\n%s", err, file)
	}
	return r
}

func TestTheLengthOfAnAgreementChangesNoAdoption(t *testing.T) {
	adoption := func(file string) string {
		v := playStory(t, file).Plans[0]
		if v.Outcome != terms.Adopted {
			return ""
		}
		return fmt.Sprint("version ", v.Version, v.Terms, " binds ", v.Agreement.Bound)
	}
	adopted := 0
	for _, seed := range depth.Seeds(storyCount) {
		s := drawStory(seed)
		file := s.file("60d", s.faults)
		got, want := adoption(file), adoption(s.file("forever", s.faults))
		if got != want {
			t.Errorf("story %d: %q, but with lasts: forever, %q\n%s", seed, got, want, file)
		}
		if got != "" {
			adopted++
		}
	}
	if adopted < depth.Floor(storyCount/4) {
		t.Errorf("only %d plans were adopted", adopted)
	}
}

// votedOn is what an answer has counted for.
type votedOn struct {
	text, stage  string
	opened, made terms.Instant // the stage and the answer
}

// timedAnswers returns each timed answer that has counted in an open vote.
func timedAnswers(t *testing.T, file string) map[string]votedOn {
	t.Helper()
	r := playStory(t, file)
	state := terms.New(terms.Options{NoHashes: true, Verify: func(*terms.Submission, []byte) bool { return true }})
	met := map[uint64]votedOn{}
	for _, e := range r.Record {
		if v := state.Outline("truce"); v != nil && v.Outcome == terms.Open {
			met[e.Index] = votedOn{text: fmt.Sprint(v.Terms), stage: v.Stage, opened: v.Opened}
		}
		state.Apply(&e.Move)
	}
	lines, answers := strings.Split(file, "\n"), map[string]votedOn{}
	for _, it := range r.Timeline {
		m := it.Move
		hasCounted := it.Kind == sim.ItemMove && m.IsAnswer() && m.Fate.Is == sim.FateCounted && !m.Fate.AfterVote
		if hasCounted && strings.Contains(lines[m.Pos.Line-1], "{at:") {
			x := met[m.Index]
			x.made = m.Fate.Made
			answers[fmt.Sprint(m.Capital, " in line ", m.Pos.Line)] = x
		}
	}
	return answers
}

func TestATimedAnswerKeepsItsTextAndStage(t *testing.T) {
	compared := 0
	for _, seed := range depth.Seeds(storyCount, 252, 583, 767, 1903) {
		s := drawStory(seed)
		file := s.file("60d", s.faults)
		faultless := timedAnswers(t, s.file("60d", ""))
		for who, got := range timedAnswers(t, file) {
			want, countsInBoth := faultless[who]
			if !countsInBoth {
				continue
			}
			compared++
			// If a fault delays a no, a stage can pass sooner. No waiting brings it back, so an answer that is made
			// after that counts in the vote that is open.
			hadPassed := want.stage == "draft" && got.stage == "signing" && got.opened <= got.made
			if got.text != want.text || got.stage != want.stage && !hadPassed {
				t.Errorf("story %d: %s answers %v, but without faults %v\n%s", seed, who, got, want, file)
			}
		}
	}
	if compared < depth.Cases(storyCount) {
		t.Errorf("only %d answers were compared", compared)
	}
}

func TestACrashThatHindersNobodyChangesNoRecord(t *testing.T) {
	record := func(file string) (lines []string) {
		for _, e := range playStory(t, file).Record {
			if m := &e.Move; m.Verb != terms.VerbClock { // any node can record the time
				lines = append(lines, fmt.Sprintln(m.Time, m.Capital, m.Verb, m.Version, e.Result.Code))
			}
			for _, event := range e.Result.Events {
				lines = append(lines, fmt.Sprintln(event.Time, event.Kind, event.Version, event.Detail))
			}
		}
		return lines
	}
	for _, seed := range depth.Seeds(storyCount) {
		s := drawStory(seed)
		file := s.file("60d", s.idleCrash)
		if got, want := record(file), record(s.file("60d", "")); !slices.Equal(got, want) {
			t.Errorf("story %d: the record is\n%sbut without the crash\n%s\n%s", seed, got, want, file)
		}
	}
}
