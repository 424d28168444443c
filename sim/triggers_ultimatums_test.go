package sim_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

func TestAnUltimatumWaitsForItsLimit(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 6d, silence: consent}
plans: {truce: {lasts: 5d}}
script:
  - {at: day 1, propose: truce, by: north}
  - {when: %s, say: time is up, by: isle}
  - {at: %s, consent: truce, by: south}
`
	const (
		inTime    = "{recorded: consent, by: south, within: 3d}"
		notInTime = "{recorded: consent, by: south, within: 3d, not: true}"
		never     = -1
	)
	for _, c := range []struct {
		when, consent string
		afterDays     terms.Duration
	}{
		{notInTime, "1d", never},
		{notInTime, "3d", never},
		{notInTime, "3d, settle: false", never},
		{notInTime, "4d", 3},
		{notInTime + ", after: 2d", "4d", 5},
		{inTime, "1d", 1},
		{"{all: [{recorded: propose}, " + notInTime + "]}", "4d", 3},
		{"{any: [{recorded: veto}, " + notInTime + "]}", "4d", 3},
		{"{any: [{recorded: propose}, " + notInTime + "]}", "4d", 0},
		{"{not: true, any: [" + inTime + "]}", "4d", 3},
		{"{not: true, any: [" + notInTime + "]}", "1d", 1},
		{"{recorded: consent, within: 3d, not: true, node: isle}", "4d", 3},
		{"{recorded: consent, within: 3d, not: true, node: isle}", "2d", never},
		{"{plan: truce, outcome: adopted, within: 6d, not: true}", "9d", never},    // adopted at the deadline
		{"{plan: truce, agreement: in-force, within: 3d, not: true}", "1d", never}, // it expires later
		{"{recorded: veto, within: 200d, not: true}", "1d", 200},
	} {
		s := parseText(t, fmt.Sprintf(file, c.when, c.consent))
		got := never * terms.Day
		for _, it := range play(t, s, sim.Options{}).Timeline {
			if it.Kind == sim.ItemMove && it.Move.Verb == terms.VerbSay {
				got = it.At.Sub(s.Start)
			}
		}
		if want := c.afterDays * terms.Day; got != want {
			t.Errorf("when: %s, with a consent at %s: the step runs after %s, want %s", c.when, c.consent, got, want)
		}
	}
}
