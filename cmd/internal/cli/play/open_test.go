package play

import (
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

const scriptedTalks = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: 20 km, Air patrols: UN, amnesty: true}, lasts: 60d}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: day 4, isolate: south, for: 2d}
  - {at: day 5, consent: truce, by: [north, south]}
`

// offerer types offers, and moves that name their terms.
type offerer struct {
	typist
	grown int // steps that changed the file's terms
}

func (p *offerer) Turn() error {
	one := func(all ...string) string { return all[p.IntN(len(all))] }
	if p.left == 0 || p.IntN(2) == 0 {
		p.game.Next()
		return nil
	}
	p.left--
	size := func() (n int) {
		for _, t := range p.game.Script.Played.Charter.Terms {
			n += 1 + len(t.Options)
		}
		return n
	}
	before := size()
	move := one("amend: truce, set: {buffer: "+one("5 km", "15 km", "5 KM")+"}", "amend: truce, set: {Air patrols: EU}",
		"amend: truce, set: {aid: food}", "pledge: troops, value: "+one("500", "900"),
		one("object: truce, citing: aid", "unpledge: troops", "amend: truce, drop: aid"))
	_ = p.game.Type(Step{Keys: move + ", waits: false, by: " + one("north", "south", "isle")})
	if size() != before {
		p.grown++
	}
	return nil
}

func TestNewWordsKeepTheNodesAndTheRecord(t *testing.T) {
	bubble.EnableSeed()
	var grown, restarts int
	for seed := range depth.Cases(int64(200)) {
		text, p := []byte(scriptedTalks), &offerer{}
		p.Rand, p.left = rand.New(rand.NewPCG(uint64(seed), 1)), int(seed%7)
		p.game = &Game{Script: must(NewScript(must(scenarios.Parse("s.yaml", text)), text, seed, "kept.yaml")), Player: p}
		played := must(p.game.Play(t.Context(), sim.Options{}))
		kept := must(scenarios.Parse("kept.yaml", []byte(p.game.Script.Kept)))
		if must(sim.PlayVariant(t.Context(), kept, sim.Options{})).RecordHash != played.RecordHash || !played.ChecksHeld() {
			t.Fatalf("seed %d: another record, or a failed check, for %q:\n%s", seed, p.game.Script.Steps, &p.out)
		}
		grown, restarts = grown+p.grown, restarts+p.begun-1
	}
	if t.Logf("%d new offers, %d restarts", grown, restarts); restarts*4 > grown {
		t.Error("too many restarts")
	}
}
