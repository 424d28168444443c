package sim_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestAMoveWithoutRetryGivesUp(t *testing.T) {
	for fault, want := range map[string]int{
		"crash: lake": 0, "crash: south": 1, "isolate: south": 1, "crash: [isle, lake]": 1, "drop: south, rate: 100%": 1,
	} {
		s, err := scenarios.Parse("dam.yaml", []byte(`capitals: [isle, lake, south]
procedure: {members: [south], rule: unanimous, window: 5d, silence: consent}
plans: {dam: {}}
script:
  - {at: 0h, propose: dam, by: isle}
  - {at: 1d, `+fault+`, for: 1d}
  - {at: 1d, veto: dam, by: south, retry: false}
  - {at: 1d, say: this one waits, by: south}`))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if isAdopted := r.Plans[0].Agreement != nil; r.Moves.Unknown != want || r.Moves.Recorded != 3-want || isAdopted != (want == 1) {
			t.Errorf("%s: %+v, and the plan is %s; want %d lost", fault, r.Moves, r.Plans[0].Outcome, want)
		}
		p, _ := sim.Compile(s)
		if fast, err := p.PlayFaults(1); err == nil && fast.Moves != r.Moves {
			t.Errorf("%s: the fast model has %+v, and Raft %+v", fault, fast.Moves, r.Moves)
		}
	}
}

// drawLosses returns a story in which faults hit moves with "retry: false": first proposals, and then votes.
// In between, on day 5, the plan is proposed again without a fault.
func drawLosses(seed int) string {
	r := rand.New(rand.NewPCG(uint64(seed), 16))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	anyone := func() string { return pick("north", "south", "isle") }
	text := fmt.Sprintf(`format: 2
seed: %d
capitals: [north, south, isle]
procedure: {rule: unanimous, window: %s}
plans: {truce: {terms: {buffer: 10 km}}}
script:
`, seed+1, pick("3d", "9d"))
	add := func(day int, step string) { text += fmt.Sprintf("  - {at: day %d, %s}\n", day, step) }
	hit := func(day int, move string) {
		const entries = "cut: {from: north, to: [south, isle]}, only: entries"
		add(day, "chair: north")
		add(day, pick(entries, entries, entries, "crash: [south, isle]", "isolate: "+anyone())+", for: 12h")
		if r.IntN(4) == 0 {
			add(day, "say: Wait, settle: false, by: "+anyone())
		}
		add(day, move+", retry: false"+pick("", "", ", settle: false"))
		if r.IntN(3) > 0 {
			add(day, pick("crash", "isolate")+": north, for: "+pick("18h", "30h"))
		}
	}
	for i := range r.IntN(3) {
		hit(1+2*i, "propose: truce, by: "+anyone())
	}
	add(5, "propose: truce, by: "+anyone())
	add(5, "consent: truce, by: north")
	hit(6, "consent: truce, by: "+pick("south", "[south, isle]", "[south, isle, north]"))
	if r.IntN(2) == 0 {
		add(7, "say: Hello, by: "+anyone())
	}
	return text
}

func TestALostMoveIsNeverSentAgainAndBlocksNothing(t *testing.T) {
	const count = 200
	lost := 0
	for _, seed := range depth.Seeds(count) {
		file := drawLosses(seed)
		s := parseText(t, file)
		now, appended := s.Start, map[uint64]terms.Instant{} // when a leader last made an entry with each index
		watch := func(e sim.Event) {
			switch e.Kind {
			case sim.EventTime:
				now = e.Time
			case sim.EventEntry:
				appended[e.Index] = now
			}
		}
		r, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: watch})
		if err != nil || !r.ChecksHeld() {
			t.Fatalf("story %d fails a check, or has the error %v\n%s", seed, err, file)
		}
		lines := strings.Split(file, "\n")
		isProposed := false
		for _, it := range r.Timeline {
			m := it.Move
			if m == nil {
				continue
			}
			step := lines[m.Pos.Line-1]
			if strings.Contains(step, "retry: false") && m.Index > 0 && appended[m.Index] != m.Fate.Made {
				t.Errorf("story %d: the move in line %d was sent after its step\n%s", seed, m.Pos.Line, file)
			}
			isSecondAttempt := strings.Contains(step, "day 5")
			if isSecondAttempt && !isProposed && (m.Fate.Is != sim.FateCounted || m.Fate.Ended != m.Fate.Due) {
				t.Errorf("story %d: the move in line %d has the fate %+v\n%s", seed, m.Pos.Line, m.Fate, file)
			}
			isProposed = isProposed || !isSecondAttempt && m.Verb == terms.VerbPropose && m.Index > 0
			if m.GivenUp && m.Index == 0 {
				lost++
			}
		}
	}
	if lost < depth.Floor(count/2) {
		t.Errorf("only %d moves were lost", lost)
	}
}

func TestADeadlineRevivesNoLostMove(t *testing.T) {
	checkExpectations(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
plans: {truce: {terms: {buffer: 10 km}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, cut: {from: north, to: [south, isle]}, only: entries, for: 1d}
  - {at: day 2, consent: truce, by: [south, isle], retry: false}
  - {at: day 2, crash: north}
expect: [{at: day 5, plan: truce, outcome: open}, {plan: truce, outcome: lapsed}]`)
}

func TestASecondAttemptAtTheSameInstantIsNotTakenForTheFirst(t *testing.T) {
	r := playText(t, `format: 2
capitals: [north, south, isle]
plans: {truce: {}}
script:
  - {at: 1h, cut: {from: north, to: [south, isle]}, only: entries}
  - {at: 1h, propose: truce, by: north, retry: false}
  - {at: 1h, isolate: north}
  - {at: 1h, heal: everything}
  - {at: 1h, propose: truce, by: north}`)
	fates := map[int]sim.Fate{} // by line
	for _, it := range r.Timeline {
		if it.Move != nil {
			fates[it.Move.Pos.Line] = it.Move.Fate
		}
	}
	if fates[6].Is != sim.FateLost || fates[9].Is != sim.FateCounted {
		t.Errorf("got %+v, want the first lost and the second counted", fates)
	}
}

func TestARunWaitsOnlyOnceForALineThatIsTooSlow(t *testing.T) {
	text := `scenario: slow
capitals: [london, kyiv, moscow]
script:
  - {at: 0h, chair: london}
  - {at: 1h, slow: [moscow, everyone], by: 1s}
  - {at: 2h, say: Hello, by: moscow}
` + strings.Repeat("  - {at: 3h, say: Hello, by: kyiv}\n", 40) + "  - {at: 4h, heal: everything}\n"
	s, err := scenarios.Parse("slow.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.PlayVariant(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Unsettled != 1 || r.Moves.Recorded != 41 || !r.ChecksHeld() {
		t.Errorf("waited in vain %d times, and recorded %d moves; want once, and all 41. Checks: %+v", r.Unsettled, r.Moves.Recorded, r.Checks)
	}
}
