package wording_test

import "github.com/parley-sim/parley/sim/bubble"

func init() { bubble.EnableSeed() } // as the command does
