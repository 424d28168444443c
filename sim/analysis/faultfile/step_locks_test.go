package faultfile

import (
	"slices"
	"strings"
	"testing"
)

func TestLocksOfTheSecondStep(t *testing.T) {
	const first = "{at: &t 1d, isolate: &n b}"
	all := []Action{Move, Start, End, Remove, Turn, TypeAt, TypeFor}
	for _, c := range []struct {
		steps  string
		lock   Lock
		locked []Action // the others are free
	}{
		{"{at: 2d, crash: a}", Free, nil},
		{"&s {at: 2d, crash: a}, *s", Repeated, all},
		{"{at: *t, crash: a}", SharedTime, []Action{Move, Start, TypeAt}},
		{"{at: 2d, crash: a, for: *t}", SharedTime, []Action{Start, End, TypeFor}},
		{"{at: 2d, crash: &m a}, {at: 3d, isolate: *m}", Anchored, []Action{Remove, Turn}},
		{"{at: 2d, crash: *n}", Anchored, []Action{Turn}},
		{"{at: 2d, consent: deal, by: a}", Instant, []Action{End, TypeFor}},
		{"{when: {plan: deal, is: open}, crash: a}", Waiting, []Action{Move, Start, End}},
		{"{at: 1d..2d, crash: a}", Drawn, []Action{Move, Start, End}},
		{"{at: 0h, crash: a}, {at: *t, restart: a}", SharedTime, []Action{Move, End, TypeAt}},
		{"{at: 0h, crash: a}, {at: 2d, restart: &m a}, {at: 3d, isolate: *m}", Anchored, []Action{Remove, Turn, TypeFor}},
	} {
		s := stepsOf(t, talks+"script: ["+first+", "+c.steps+"]\n")
		for _, action := range all {
			want := Free
			if slices.Contains(c.locked, action) {
				want = c.lock
			}
			if got := s.LockOf(1, action); got != want {
				t.Errorf("%s, %s: got %q, want %q", c.steps, action, got, want)
			}
		}
	}
}

func TestNodesAndVerbsOfAStep(t *testing.T) {
	for _, c := range []struct {
		step, nodes string
		verbs       []string
	}{
		{"consent: deal, by: [a, b]", "a b", Moves},
		{"say: hello, by: a", "a", nil},
		{"crash: [a, b]", "a b", NodeFaults},
		{"wipe: a", "a", []string{"wipe", "crash", "pause", "isolate", "partition", "cut"}},
		{"restart: a", "a", []string{"restart"}},
		{"restart: everything", "", nil},
		{"heal: a", "a", nil},
		{"partition: [[a], [b, c, d]]", "a", NodeFaults},
		{"partition: [[a, b], [c, d]]", "c d", NodeFaults},
		{"partition: [[a], [b], [c, d]]", "", nil},
		{"cut: [a, b]", "a b", NodeFaults},
		{"cut: {from: b, to: [a, c]}", "b a c", NodeFaults},
		{"cut: {from: [a, b], to: c}", "", nil},
		{"hold: {from: b, to: a}", "b a", NodeFaults},
		{"hold: {from: b, to: [a, c]}", "", nil},
	} {
		s := stepsOf(t, scripted("at: 1d, "+c.step))
		nodes, verbs := strings.Join(NodesOf(&s.Scenario.Script[0]), " "), s.VerbsFor(0)
		if nodes != c.nodes || !slices.Equal(verbs, c.verbs) {
			t.Errorf("%s: got %q and %v, want %q and %v", c.step, nodes, verbs, c.nodes, c.verbs)
		}
	}
}
