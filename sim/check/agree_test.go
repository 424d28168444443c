package check

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

var (
	conferences = flag.Int("conferences", 1000, "number of random conferences in TestAgree; each has about 50 moves")
	from        = flag.Int("from", 0, "the number of the first random conference")
)

// TestAgree plays random conferences. After every move, it checks that the state machine and the
// second evaluation of the rules (the type world) have the same result. "make agree" plays a
// million moves.
func TestAgree(t *testing.T) {
	counts := map[string]int{}
	if testing.Short() {
		*conferences = min(*conferences, 200)
	}
	for seed := *from; seed < *from+*conferences; seed++ {
		random := rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8), byte(seed >> 16)})
		data := make([]byte, 8000)
		_, _ = random.Read(data)
		if fault := playRandom(data, counts); fault != "" {
			t.Fatalf("conference %d: %s", seed, fault)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Log(counts[name], name)
	}
	for _, name := range []string{"periods kept", "periods missed", "deadlines moved", "parts of a duty that do not count", "reports denied",
		"events admitted", "events expelled", "events seated", "plans adopted by other voters"} {
		if *conferences >= 1000 && counts[name] == 0 {
			t.Errorf("the random conferences have no %s", name)
		}
	}
	for _, verb := range terms.Verbs() {
		if *conferences >= 200 && counts["accepted "+string(verb)] == 0 {
			t.Errorf("the random conferences have no accepted move with the verb %s: add it to generator.move", verb)
		}
	}
}

// FuzzAgree is TestAgree with conferences that the fuzzer makes.
func FuzzAgree(f *testing.F) {
	f.Fuzz(func(t *testing.T, data []byte) {
		if fault := playRandom(data, map[string]int{}); fault != "" {
			t.Fatal(fault)
		}
	})
}

// playRandom makes a conference from random data, and plays it. If the two evaluations differ, it
// returns the difference, and a list of moves that lead to it. Otherwise it returns "", and adds to
// counts how often each result occurred.
func playRandom(data []byte, counts map[string]int) string {
	g := &generator{data: data}
	c := g.charter()
	p, refusal := newPair(c)
	if refusal != "" {
		counts["charter refused: "+refusal]++
		return ""
	}
	var moves []terms.Move
	for range 10 + g.upTo(90) {
		if len(p.world.plans) == len(planIDs) && !slices.ContainsFunc(p.world.plans, (*plan).isUnfinished) {
			break
		}
		next := []terms.Move{g.move(p.world.charter, p.world)}
		if g.changesMembers && g.chance(15) {
			next = g.motion(p.world)
		}
		for _, m := range next {
			moves = append(moves, m)
			if fault := p.play(m); fault != "" {
				return cmp.Or(shrink(c, moves), fault+"\n"+p.transcript(c, len(moves)-1))
			}
		}
	}
	p.addCounts(counts)
	p.addMemberCounts(counts)
	return ""
}

// pair is a conference that the second evaluation (world) and the state machine (state) both play.
type pair struct {
	world   *world
	state   *terms.State
	moves   []terms.Move
	results []terms.Result
}

func newPair(c *terms.Charter) (p *pair, refusal string) {
	p = &pair{world: newWorld(c), state: terms.New(terms.Options{})}
	r := p.state.Apply(&terms.Move{Verb: terms.VerbCharter, Conference: c.Conference, Time: c.Start, Charter: c})
	return p, r.Reason
}

// play applies a move in both evaluations, and returns the first difference, or "". The move gets
// the next number of its capital.
func (p *pair) play(m terms.Move) string {
	m.Number += p.world.numbers[m.Capital] + 1
	r := p.state.Apply(&m)
	p.moves, p.results = append(p.moves, m), append(p.results, r)
	if fault := p.world.applyEntry(&terms.Entry{Index: uint64(len(p.moves) + 1), RaftTerm: 1, Move: m, Result: r}); fault != "" {
		return fault
	}
	voters := ""
	if m.Verb == terms.VerbAdmit || m.Verb == terms.VerbExpel {
		voters = difference("new plans", reflect.ValueOf(p.world.seats.voting), reflect.ValueOf(p.state.Voting()))
	}
	return cmp.Or(voters, p.world.compare(p.state.Plans()))
}

// shrink removes moves, and fields of moves, while the two evaluations still differ. It returns the
// difference and the moves that are left. It returns "" if these moves include a malformed one.
func shrink(c *terms.Charter, moves []terms.Move) string {
	findDifference := func(moves []terms.Move) string {
		p, _ := newPair(c)
		for i, m := range moves {
			fault := p.play(m)
			if p.results[i].Code == terms.RefusedMalformed {
				return ""
			}
			if fault != "" {
				return fmt.Sprintf("%s\n%s", fault, p.transcript(c, i))
			}
		}
		return ""
	}
	smallest := findDifference(moves)
	try := func(smaller []terms.Move) bool {
		fault := findDifference(smaller)
		if fault != "" {
			moves, smallest = smaller, fault
		}
		return fault != ""
	}
	for again := true; again; {
		again = false
		for i := len(moves) - 1; i >= 0; i-- {
			if i < len(moves) && try(slices.Delete(slices.Clone(moves), i, i+1)) {
				again = true
			}
		}
		for i := range moves {
			for f := range reflect.TypeFor[terms.Move]().NumField() {
				again = tryWithout(moves, i, f, func(m *terms.Move) reflect.Value { return reflect.ValueOf(m).Elem() }, try) || again
			}
			for f := range reflect.TypeFor[terms.Draft]().NumField() {
				again = moves[i].Draft != nil && tryWithout(moves, i, f, func(m *terms.Move) reflect.Value {
					draft := *m.Draft
					m.Draft = &draft
					return reflect.ValueOf(m.Draft).Elem()
				}, try) || again
			}
		}
	}
	return smallest
}

// tryWithout calls try with the moves, after it has set one field of move i to its zero value. The
// function structOf returns the struct with this field: the move, or its draft. Strings and times
// are not changed.
func tryWithout(moves []terms.Move, i, field int, structOf func(*terms.Move) reflect.Value, try func([]terms.Move) bool) bool {
	smaller := slices.Clone(moves)
	v := structOf(&smaller[i]).Field(field)
	if v.IsZero() || v.Kind() == reflect.String || v.Type() == reflect.TypeFor[terms.Instant]() {
		return false
	}
	v.SetZero()
	return try(smaller)
}

// transcript describes the charter and the moves as text, up to p.moves[last].
func (p *pair) transcript(c *terms.Charter, last int) string {
	var s strings.Builder
	capitals, _ := json.Marshal(c.Capitals)
	procedures, _ := json.Marshal(c.Procedures)
	fmt.Fprintf(&s, "%s\n%s\n", capitals, procedures)
	for i, m := range p.moves[:last+1] {
		at := m.Time.Sub(c.Start)
		m.Conference, m.Time, m.Number = "", 0, 0
		b, _ := json.Marshal(m)
		fmt.Fprintf(&s, "%s %s\n    -> %s %s\n", at, b, describe(p.results[i]), p.results[i].Reason)
	}
	return s.String()
}

// addCounts adds to the counts how often each move, result and outcome occurred.
func (p *pair) addCounts(counts map[string]int) {
	counts["moves"] += len(p.moves)
	for i, m := range p.moves {
		counts[string(m.Verb)+": "+describe(p.results[i])]++
		if !p.results[i].Refused {
			counts["accepted "+string(m.Verb)]++
		}
	}
	for _, v := range p.state.Plans() {
		counts["plans "+string(v.Outcome)]++
		a := v.Agreement
		if a == nil {
			continue
		}
		counts["agreements "+string(a.Status)]++
		counts["extensions"] += a.Extensions
		counts["violations"] += len(a.Violations)
		for _, s := range a.Steps {
			counts["steps "+string(s.Is)]++
			counts["periods kept"] += s.Kept
			counts["periods missed"] += s.Missed
			counts["periods with an open claim"] += s.Unanswered
			if s.Moved != 0 {
				counts["deadlines moved"]++
			}
			if s.Exempt {
				counts["parts of a duty that do not count"]++
			}
		}
		for _, e := range a.Out {
			counts["exits: "+e.Reason]++
		}
		for _, r := range a.Reports {
			if counts["reports "+string(r.Is)]++; r.Denied != 0 {
				counts["reports denied"]++
			}
		}
	}
}
