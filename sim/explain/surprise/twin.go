package surprise

import (
	"context"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// Twin plays the file of a run with the line "format: 2" added. It returns nil if the file names its format, cannot be
// read with that line, or cannot be played again.
func Twin(ctx context.Context, r *sim.Report, file []byte) *sim.Report {
	s := r.Scenario
	places := edit.Locate(s.File, file)
	if !CanHaveTwin(s, places) {
		return nil
	}
	text, err := places.Edited(edit.Edit{Path: []string{"format"}, Values: []string{"2"}, Last: true})
	if err != nil {
		return nil
	}
	twin, err := scenarios.Parse(s.File, []byte(text))
	if err != nil {
		return nil
	}
	twin.SetAdded(s.Added)
	twin.Expect = nil
	played, _ := playLike(ctx, r, twin, replay.Options{Brief: true}) // the run itself stands without this advice
	return played
}

// CanHaveTwin reports whether a file does not name its format, and needs no program to be played.
func CanHaveTwin(s *model.Scenario, places *edit.Places) bool {
	_, hasLine := places.At("format")
	return !hasLine && len(sim.Programs(s)) == 0
}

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
