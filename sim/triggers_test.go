package sim_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

func TestFilesThatReact(t *testing.T) {
	files, _ := filepath.Glob("testdata/react/*.yaml")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			r, _ := compareWithFaults(t, readScenario(t, file), 1)
			if !r.Held() {
				t.Errorf("%+v", r.Findings)
			}
		})
	}
}

func TestTheOrderOfAReaction(t *testing.T) {
	const file = `capitals: [a, b, c, none]
terms: {elections: {choice: [soon, late]}}
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {elections: soon}}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 0h, consent: truce, by: [b, c]}
  - {when: %s, say: now, by: a}
  - {at: 0h, veto: truce, by: c}
`
	for when, want := range map[string]string{
		"{recorded: propose}":                     "propose say consent consent veto",
		"{recorded: consent, by: b}":              "propose consent consent say veto",
		"{recorded: consent, times: 3}":           "propose consent consent veto",
		"{recorded: propose}, after: 1h":          "propose consent consent veto say",
		"{plan: truce, is: open}":                 "propose consent consent veto say",
		"{plan: truce, version: 1}":               "propose consent consent veto say",
		"{Elections: soon, in: truce}":            "propose consent consent veto say",
		"{recorded: veto, not: true}":             "propose consent consent veto say",
		"{any: [{consented: b}, {refused: say}]}": "propose consent consent veto say",
		"{recorded: propose, node: c}":            "propose say consent consent veto",
		"{leader: a}":                             "propose consent consent veto say",
	} {
		var got []string
		for _, it := range play(t, parseText(t, fmt.Sprintf(file, when)), sim.Options{On: sim.Direct}).Timeline {
			if it.Kind == sim.ItemMove {
				got = append(got, string(it.Move.Verb))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("when: %s gives %v, want %s", when, got, want)
		}
	}
	if e := parseText(t, fmt.Sprintf(file, "{leader: none}")).Script[2].Trigger; e.Leader != "none" {
		t.Errorf("a capital called none is read as %q", e.Text)
	}
}

func TestTheMoveThatSetsOffAStep(t *testing.T) {
	const file = `capitals: [a, b, c, d]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {}}
script:
  - {at: 0h, propose: truce, by: a}
  - {at: 1d, consent: truce, by: [b, c]}
  - {when: %s, say: now, by: a}
`
	const ultimatum = "{recorded: consent, by: d, within: 1d, not: true}"
	for _, c := range [][2]string{
		{"{recorded: propose}", "a propose [2]"},
		{"{plan: truce, is: open}", "a propose [2]"},
		{"{recorded: consent}, after: 1d", "b consent [2]"},
		{"{recorded: consent, times: 2}", "c consent [2]"},
		{"{recorded: consent, node: d}", "b consent [2]"},
		{"{consented: b}", "b consent [2]"},
		{"{recorded: consent}, at: 3d", ""},
		{"{plan: truce, is: lapsed}", ""},
		{"{recorded: veto, not: true}", ""},
		{"{leader: a}", ""},
		{ultimatum, ""},
		{"{all: [{recorded: consent}, " + ultimatum + "]}", ""},
	} {
		for _, on := range []sim.Backend{sim.Direct, sim.Virtual} {
			got := ""
			for _, it := range play(t, parseText(t, fmt.Sprintf(file, c[0])), sim.Options{On: on}).Timeline {
				if it.Kind == sim.ItemMove && it.Move.SetsOff != nil {
					got += fmt.Sprintf("%s %s %v", it.Capital, it.Move.Verb, it.Move.SetsOff)
				}
			}
			if got != c[1] {
				t.Errorf("on %s, when: %s is set off by %q, want %q", on, c[0], got, c[1])
			}
		}
	}
}

// BenchmarkChainedSteps compares 400 steps, each of which waits for the one before, with 100.
func BenchmarkChainedSteps(b *testing.B) {
	chain := func(steps int) *model.Scenario {
		text := "capitals: [a, b, c, d, e]\nscript:\n  - {at: 0h, say: first, by: a}\n"
		for i := 1; i < steps; i++ {
			text += fmt.Sprintf("  - {when: {recorded: say, times: %d}, say: next, by: b}\n", i)
		}
		return parseText(b, text)
	}
	chains, took := []*model.Scenario{chain(100), chain(400)}, [2]time.Duration{}
	for b.Loop() {
		for i, s := range chains {
			began := time.Now()
			r, err := sim.Play(b.Context(), s, sim.Options{})
			if err != nil || r.Moves.Recorded != len(s.Script) {
				b.Fatal("the chain has broken: ", err)
			}
			took[i] += time.Since(began)
		}
	}
	b.ReportMetric(float64(took[1])/float64(took[0]), "400/100")
}
