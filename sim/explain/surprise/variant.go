package surprise

import (
	"context"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// playLike plays a variant with the seed of a run, and with its faults if that has played them.
func playLike(ctx context.Context, r *sim.Report, variant *model.Scenario, o replay.Options) (*sim.Report, error) {
	if r.On == string(sim.Direct) {
		return replay.Faultless(ctx, variant, r)
	}
	player, err := replay.New(ctx, r.Scenario, r, o)
	if err != nil {
		return nil, err
	}
	if player, err = player.Under(variant); err != nil {
		return nil, err
	}
	return player.Play(ctx, variant)
}
