package editor_test

import "github.com/parley-sim/parley/sim/bubble"

func init() { bubble.EnableSeed() } // so that a run can be repeated
