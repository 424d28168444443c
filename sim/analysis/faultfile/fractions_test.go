package faultfile

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestGesturesKeepTheFractionsThatTheyDoNotMove(t *testing.T) {
	for seed := range depth.Cases(uint64(60)) {
		random := rand.New(rand.NewPCG(seed, 0))
		after := func(second terms.Duration) model.Millis {
			return model.MillisOf(second) + 1 + random.N(model.Second-1)
		}
		move, from, to, typed := after(1), after(4), after(6), after(2)
		s := stepsOf(t, scripted("")).Scenario
		time := func(at model.Millis) string { return s.WriteExactTimeAs(model.Notation(seed%3), at) }
		fault := []string{", for: " + (to - from).YAML(), ", until: " + time(to), "; at: " + time(to) + ", restart: b"}[seed/3%3]
		text := scripted(fmt.Sprintf("at: %s, propose: deal, by: a; at: %s, crash: b%s", time(move), time(from), fault))
		endAfterTyping := func(at model.Millis) model.Millis {
			if strings.Contains(fault, "until") { // the form has a field of its own for that
				return to
			}
			return at + to - from
		}
		for _, c := range []struct {
			Gesture
			from, to model.Millis
		}{
			{Gesture{Do: Move, At: 3}, 3000, 3000 + to - from},
			{Gesture{Do: Move, At: 4}, 4000, 4000 + to - from},
			{Gesture{Do: Start, At: 3}, 3000, to},
			{Gesture{Do: End, At: 6}, from, 6000},
			{Gesture{Do: TypeAt, Typed: typed.String()}, typed, endAfterTyping(typed)},
			{Gesture{Do: TypeAt, Typed: "2.5s"}, 2500, endAfterTyping(2500)},
			{Gesture{Do: TypeFor, Typed: "300ms"}, from, from + 300},
			{Gesture{Do: Turn, Verb: "isolate", Nodes: []string{"c"}}, from, to},
			{Gesture{Do: Add, Verb: "pause", Nodes: []string{"d"}, Typed: "9.5s", TypedFor: "1.5s"}, 9500, 11000},
		} {
			c.Step = 1
			got, err := stepsOf(t, text).Apply(c.Gesture)
			if err != nil {
				t.Fatalf("%s%+v: %v", text, c, err)
			}
			script := got.Scenario.Script
			if script[0].At.Least() != move || script[got.Step].At.Least() != c.from || got.EndOf(got.Step).At != c.to {
				t.Fatalf("%s%+v gives\n%s", text, c, got.Text)
			}
		}
	}
}
