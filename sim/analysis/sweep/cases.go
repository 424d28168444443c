package sweep

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/sim/policy"
)

// conditions are the inputs other than the seed and random faults. A case is one combination of their values.
// Cases are numbered from 0, and the last input changes fastest.
type conditions []*input

func (in *input) isChance() bool { return in.isSeed() || in.faults != nil }

// isRange reports whether the input has more values than --vary has listed.
func (in *input) isRange() bool { return in.count > uint64(strings.Count(in.values, ",")+1) }

// label writes value number x for a table.
func (in *input) label(x uint64) string {
	if in.shown != nil {
		return in.shown(x)
	}
	return in.text(x)
}

// nameIn returns the key that a value of --vary uses, or the input's full key if that value gives several inputs.
func (in *input) nameIn(spec string, inputs int) string {
	if inputs > 1 {
		return in.keys[0]
	}
	key, _, _ := strings.Cut(spec, "=")
	return strings.TrimSpace(key)
}

func (w *Sweep) conditions() conditions {
	return slices.DeleteFunc(slices.Clone(w.inputs), (*input).isChance)
}

// OnlyChanceVaries reports whether the runs differ from the file in nothing but the seed and random faults.
func (w *Sweep) OnlyChanceVaries() bool { return len(w.conditions()) == 0 }

// cases returns the number of cases. Several ranges can have more cases than an integer holds.
func (c conditions) cases() float64 {
	n := 1.0
	for _, in := range c {
		n *= float64(in.count)
	}
	return n
}

// caseOf returns the number of a run's case. The number of cases must fit an int.
func (c conditions) caseOf(run int) (number int) {
	for _, in := range c {
		number = number*int(in.count) + int(in.draw(run))
	}
	return number
}

// hashOf identifies the values that some inputs have in a run.
func hashOf(inputs []*input, run int) (hash uint64) {
	for _, in := range inputs {
		hash = policy.Mix(hash ^ in.draw(run) + golden)
	}
	return hash
}

// values returns the values of a case, as a table shows them.
func (c conditions) values(number int) []string {
	all := make([]string, len(c))
	for i, in := range slices.Backward(c) {
		all[i] = in.label(uint64(number) % in.count)
		number /= int(in.count)
	}
	return all
}

// maxRemembered is the highest number of cases for which [Sweep.WithoutRepeats] keeps the results in memory.
const maxRemembered = 1 << 16

// WithoutRepeats returns a player that plays runs with equal inputs and the same seed only once.
// The results of such runs share their maps, so the caller must not change them.
func (w *Sweep) WithoutRepeats(play Player) Player {
	c := w.conditions()
	if w.seedVaries() || c.cases() > maxRemembered {
		return play
	}
	played := make([]struct {
		sync.Mutex
		result *Result
	}, int(c.cases()))
	return func(ctx context.Context, run int) (*Result, error) {
		if len(w.faultsOf(run)) > 0 {
			return play(ctx, run)
		}
		first := &played[c.caseOf(run)]
		first.Lock()
		defer first.Unlock()
		if first.result == nil {
			r, err := play(ctx, run)
			if err != nil || r.Technical == Unfinished { // the next attempt may succeed
				return r, err
			}
			first.result = r
		}
		repeated := *first.result
		repeated.Run = run
		return &repeated, nil
	}
}
