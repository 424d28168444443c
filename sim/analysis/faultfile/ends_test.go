package faultfile

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
)

func TestHowTheFirstStepEnds(t *testing.T) {
	const day = 86400 * model.Second
	never := Ending{Step: -1}
	own := func(step int) Ending { return Ending{Comes: true, At: 4 * day, Step: step, IsOwn: true} }
	for _, c := range []struct {
		steps string
		want  Ending
	}{
		{consent, never},
		{endless, never},
		{"at: 1d..2d, crash: a, for: 1d", never},
		{"at: 0h, crash: a, for: 1 month", Ending{Comes: true, At: 31 * day, Step: -1}},
		{timed + "; at: 4d, restart: a", Ending{Comes: true, At: 4 * day, Step: -1}},
		{restarted + "; at: 5d, restart: a", own(1)},
		{endless + "; at: 5d, restart: a; at: 4d, restart: a", own(2)},
		{endless + "; at: 3d, restart: b; at: 4d, restart: a", own(2)},
		{endless + "; at: 1d, restart: a", never},
		{endless + "; at: 4d, heal: everything", never},
		{"at: 4d, crash: a; at: 4d, restart: a", own(1)},
		{"at: 2d, wipe: a; at: 4d, restart: a", own(1)},
		{"at: 2d, crash: [a, b]; at: 4d, restart: a", never},
		{"at: 2d, crash: [a, b]; at: 3d, restart: a; at: 4d, restart: everything", never},
		{"at: 2d, hold: [a, b]; at: 4d, release: [a, b]", own(1)},
		{"at: 2d, cut: [a, b]; at: 4d, release: [a, b]", never},
		{"at: 2d, cut: [a, b]; at: 3d, heal: c; at: 4d, heal: a", own(2)},
		{endless + shared, Ending{Comes: true, At: 6 * day, Step: 2, Latest: 6 * day}},
		{timed + shared, Ending{Comes: true, At: 4 * day, Step: -1, Latest: 6 * day}},
		{restarted + "; at: 3d..9d, crash: a", Ending{Comes: true, At: 4 * day, Step: 1, Latest: 4 * day}},
	} {
		if got := stepsOf(t, scripted(c.steps)).EndOf(0); got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.steps, got, c.want)
		}
	}
}
