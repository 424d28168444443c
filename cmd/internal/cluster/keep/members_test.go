package keep

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func newMemberTypist(t testing.TB) *typist {
	s := parsed(t, `format: 2
capitals: [a, b, c, d]
procedure: {rule: majority, veto: c, window: 9d}
plans: {p0: {terms: {x: 1}}, p1: {terms: {x: 2}}, p2: {terms: {x: 3}}, p3: {terms: {x: 4}}}`)
	y := &typist{s: s, state: terms.New(terms.Options{NoHashes: true}), now: s.Start}
	y.do(terms.Move{Verb: terms.VerbCharter, Charter: &s.Charter})
	return y
}

// byAll lets each member but the subject make a move.
func (y *typist) byAll(m terms.Move) {
	for _, c := range y.state.Members() {
		if m.Capital = c.ID; c.ID != m.Subject() {
			y.do(m)
		}
	}
}

func (y *typist) admission(id, votesLike string) terms.Move {
	entry := y.s.Charter.Capital(id)
	if entry == nil {
		entry = &terms.Capital{ID: id, Name: strings.ToUpper(id), Role: terms.Guarantor}
	}
	return terms.Move{Verb: terms.VerbAdmit, Admit: entry, Seating: &terms.Seating{Seats: y.s.Charter.SeatsOf(votesLike)}}
}

// changeMembers admits or expels a capital, with or without a change of the voters. Some capitals disagree at first.
func (y *typist) changeMembers(r *rand.Rand) {
	id := []string{"c", "d", "m", "n"}[r.IntN(4)]
	m := y.admission(id, map[string]string{"c": "c", "d": "d", "m": "a", "n": "c"}[id])
	if y.state.IsMember(id) != (r.IntN(4) == 0) {
		m = terms.Move{Verb: terms.VerbExpel, Against: id, Seating: &terms.Seating{}}
	}
	dissent := m
	dissent.Capital = "a"
	switch r.IntN(6) {
	case 0:
		m.Seating = nil
	case 1:
		dissent.Seating = nil
		y.do(dissent)
	case 2:
		if m.Admit != nil && y.s.Charter.Capital(id) == nil {
			dissent.Admit = &terms.Capital{ID: id, Role: terms.Observer}
			dissent.Capital, dissent.Seating = "b", nil
			y.do(dissent)
		}
	}
	y.byAll(m)
}

// membersAfter describes the members and the voters after a record.
func membersAfter(record []terms.Entry) string {
	state, _ := replay(record)
	var ids []string
	for _, c := range state.Members() {
		ids = append(ids, c.ID)
	}
	return fmt.Sprint(ids, state.Voting())
}

func TestChangesOfMembersAreWrittenBack(t *testing.T) {
	for _, seed := range depth.Seeds(uint64(150)) {
		r, y := rand.New(rand.NewPCG(seed, 0)), newMemberTypist(t)
		for range 25 {
			y.now = y.now.Add(terms.Duration(r.IntN(2)) * terms.Hour)
			members := y.state.Members()
			verbs := []terms.Verb{terms.VerbPropose, terms.VerbPropose, terms.VerbConsent, terms.VerbConsent, terms.VerbConsent, terms.VerbObject}
			if r.IntN(4) == 0 {
				y.changeMembers(r)
			} else {
				y.do(terms.Move{Verb: verbs[r.IntN(len(verbs))], Capital: members[r.IntN(len(members))].ID, Plan: fmt.Sprint("p", r.IntN(4))})
			}
		}
		typed := kept(t, y.record)
		text := typed.Text(false)
		again := played(t, parsed(t, text), sim.Direct)
		if got, want := membersAfter(again.Record), membersAfter(y.record); got != want || typed.Inexpressible != nil {
			t.Fatalf("seed %d: the file ends with\n%s\nand the cluster with\n%s\n%s", seed, got, want, text)
		}
		for _, v := range y.state.Plans() {
			isSame := func(x terms.PlanView) bool {
				return x.ID == v.ID && x.Outcome == v.Outcome && reflect.DeepEqual(x.Tally, v.Tally)
			}
			if !slices.ContainsFunc(again.Plans, isSame) {
				t.Fatalf("seed %d: %s does not end as %s with %v\n%s", seed, v.ID, v.Outcome, v.Tally, text)
			}
		}
	}
}

func TestWhatNoFileCanExpressIsNamed(t *testing.T) {
	for want, last := range map[string]func(*typist) terms.Move{
		"further votes that M got by --votes-like": func(y *typist) terms.Move { return y.admission("m", "c") },
		`the admission of "No Id"`:                 func(y *typist) terms.Move { return y.admission("No Id", "a") },
		"the readmission of M with another role": func(y *typist) terms.Move {
			y.byAll(terms.Move{Verb: terms.VerbExpel, Against: "m"})
			m := y.admission("m", "a")
			m.Admit.Role = terms.Belligerent
			return m
		},
	} {
		y := newMemberTypist(t)
		y.byAll(y.admission("m", "a"))
		y.byAll(last(y))
		typed := kept(t, y.record)
		parsed(t, typed.Text(false))
		if len(typed.Inexpressible) != 1 || !strings.Contains(typed.Inexpressible[0], want) {
			t.Errorf("got %q, want %q", typed.Inexpressible, want)
		}
	}
}
