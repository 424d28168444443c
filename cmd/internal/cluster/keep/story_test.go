package keep

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestASavedSessionHasOnlyFaultsThatHappened(t *testing.T) {
	for seed := range uint64(100) {
		random, y := rand.New(rand.NewPCG(seed, 2)), newTypist(t)
		y.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		var noted []notes.Note
		var down, happened []string
		lost, refused := 0, 0
		for range 20 {
			y.now += terms.Instant(random.IntN(3))
			id := string("abc"[random.IntN(3)])
			n := notes.Note{Time: y.now, Length: uint64(len(y.record))}
			vote := &terms.Move{Capital: id, Verb: terms.VerbAbstain, Plan: "dam"}
			switch isFault, i := random.IntN(2) == 0, slices.Index(down, id); {
			case isFault && i >= 0:
				n.Fault, down = &model.Fault{Kind: model.FaultRestart, Capitals: []string{id}}, slices.Delete(down, i, i+1)
			case isFault:
				n.Fault, down = &model.Fault{Kind: model.FaultCrash, Capitals: []string{id}}, append(down, id)
			case i >= 0:
				n.Move = vote
				lost++
			default:
				if n.Move, n.Unseen = vote, random.IntN(2) == 0; !n.Unseen {
					n.Refused = terms.RefusedTime
				}
				refused++
			}
			if n.Fault != nil {
				happened = append(happened, Fault(n.Fault))
			}
			n.Down = slices.Clone(down)
			noted = append(noted, n)
		}
		typed := kept(t, y.record, noted...)
		if saved := savedFaults(t, typed); !slices.Equal(saved, happened) {
			t.Fatalf("seed %d: the saved faults are\n%q, want\n%q", seed, saved, happened)
		}
		if typed.Lost != lost || len(typed.LeftOut) != refused {
			t.Fatalf("seed %d: %d moves are lost and %d left out, want %d and %d", seed, typed.Lost, len(typed.LeftOut), lost, refused)
		}
	}
}

// session enters commands on a cluster of a, b and c, and notes them as the commands do.
type session struct {
	*typist
	noted    []notes.Note
	down     []string
	crashed  []string
	happened []string        // the faults and repairs
	lost     int             // the votes that a crash has kept from counting
	hasLost  map[string]bool // by capital: its last vote is one of these
}

// note takes a note that began while some nodes were down.
func (s *session) note(n notes.Note, downBefore int) {
	n.Time, n.Down = s.now, slices.Clone(s.down)
	if downBefore < 3 {
		n.Length = uint64(len(s.record))
	}
	s.noted = append(s.noted, n)
}

func (s *session) crash(id string) {
	if slices.Contains(s.down, id) {
		return
	}
	f := &model.Fault{Kind: model.FaultCrash, Capitals: []string{id}}
	s.down, s.crashed, s.happened = append(s.down, id), append(s.crashed, id), append(s.happened, Fault(f))
	s.note(notes.Note{Fault: f}, len(s.down)-1)
}

func (s *session) restart(id string) {
	f, before := &model.Fault{Kind: model.FaultRestart, Capitals: []string{id}}, len(s.down)
	if slices.Contains(s.crashed, id) {
		s.happened = append(s.happened, Fault(f))
	}
	isIt := func(x string) bool { return x == id }
	s.down, s.crashed = slices.DeleteFunc(s.down, isIt), slices.DeleteFunc(s.crashed, isIt)
	s.note(notes.Note{Fault: f}, before)
}

func (s *session) vote(id string, verb terms.Verb) {
	plan, _ := s.state.Plan("dam")
	m := terms.Move{Capital: id, Verb: verb, Plan: "dam"}
	isDown := slices.Contains(s.down, id)
	if plan.Outcome != terms.Open {
		return
	}
	if !isDown && len(s.down) < 2 {
		s.do(m)
		s.hasLost[id] = false
		return
	}
	s.note(notes.Note{Move: &m}, len(s.down))
	counted := map[terms.Verb][]string{terms.VerbConsent: plan.Tally.Consent, terms.VerbAbstain: plan.Tally.Abstain}
	isRepeat := slices.Contains(counted[verb], id)
	isByCrash := slices.Contains(s.crashed, id) || !isDown && len(s.crashed) == len(s.down)
	if isByCrash && (!isRepeat || s.hasLost[id]) { // a return to the recorded vote is no repeat
		s.lost++
		s.hasLost[id] = !isRepeat
	}
}

func TestStopsAndFailedRepeatsAreNotSavedAsFaultsOrLosses(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 3))
		s := &session{typist: newTypist(t), hasLost: map[string]bool{}}
		s.do(terms.Move{Capital: "a", Verb: terms.VerbPropose, Plan: "dam"})
		for range 30 {
			s.now += 2
			switch id, draw := string("abc"[random.IntN(3)]), random.IntN(16); {
			case draw == 0:
				s.down = []string{"a", "b", "c"}
			case draw < 3:
				s.crash(id)
			case draw < 9:
				s.restart(id)
			case draw < 11:
				s.vote(id, terms.VerbAbstain)
			default:
				s.vote(id, terms.VerbConsent)
			}
		}
		typed := kept(t, s.record, s.noted...)
		if saved := savedFaults(t, typed); !slices.Equal(saved, s.happened) {
			t.Fatalf("seed %d: the saved faults are\n%q, want\n%q", seed, saved, s.happened)
		}
		if typed.Lost != s.lost {
			t.Fatalf("seed %d: %d moves are lost, want %d:\n%s", seed, typed.Lost, s.lost, typed.Text(false))
		}
	}
}

func savedFaults(t *testing.T, typed *Typed) (saved []string) {
	for _, step := range parsed(t, typed.Text(false)).Script {
		if step.Fault != nil {
			saved = append(saved, Fault(step.Fault))
		}
	}
	return saved
}

func TestAMoveThatLackedStoppedVotersIsLeftOut(t *testing.T) {
	cut := &model.Fault{Kind: model.FaultCut, Links: []model.Link{{From: "b", To: "a"}}}
	for name, test := range map[string]struct {
		stopped []string
		faults  []notes.Note
	}{
		"observers run": {stopped: []string{"b", "c"}},
		"a link is cut": {[]string{"c"}, []notes.Note{{Length: 1, Fault: cut}}},
	} {
		s := parsed(t, "capitals: {a: {}, b: {}, c: {}, d: {role: observer}, e: {role: observer}}")
		record := []terms.Entry{{Move: terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter}}}
		move := &terms.Move{Capital: "a", Verb: terms.VerbSay}
		failed := notes.Note{Length: 1, Move: move, Down: test.stopped, Stopped: test.stopped}
		if got := storyOf(record, append(test.faults, failed)); len(got.stopped) != 1 {
			t.Errorf("%s: the failed move is kept, and the scenario would commit it", name)
		}
	}
}
