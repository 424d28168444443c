package sweep

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// FailedExample returns a scenario file with the inputs, seed, faults and expectations of a failed run, and a name
// for the file. It plays both the run and the file, and returns an error unless they fail the same expectations.
func (w *Sweep) FailedExample(ctx context.Context, run int,
	play func(context.Context, *model.Scenario) (*sim.Report, error)) (name, text string, err error) {
	if w.first && !w.onlySeedVaries() {
		return "", "", errors.New("an early version of parley played it, which drew its inputs differently")
	}
	id := faultfile.Names{}.New("failed-run", strconv.Itoa(run), w.Scenario)
	file, err := w.wholeFileOf(run, id)
	if err != nil {
		return "", "", err
	}
	original, err := play(ctx, w.Variant(run))
	if err != nil {
		return "", "", err
	}
	saved, err := play(ctx, file.Scenario)
	if err != nil {
		return "", "", err
	}
	sameResult := func(a, b sim.Finding) bool { return a.Held == b.Held && a.Unjudged == b.Unjudged }
	if saved.Status() != sim.StatusFailed || !slices.EqualFunc(original.Findings, saved.Findings, sameResult) {
		return "", "", errors.New("when replayed from a file, it does not fail the same expectation")
	}
	return id + ".yaml", file.Text, nil
}

// wholeFileOf is fileOf with the run's random faults, the scenario's expectations, and a new id.
func (w *Sweep) wholeFileOf(run int, id string) (*faultfile.File, error) {
	file, err := w.fileOf(run)
	if err == nil {
		file, err = file.With(w.faultsOf(run)...)
	}
	if err != nil {
		return nil, err
	}
	places := edit.Locate("", []byte(w.Text))
	var expect []string
	for i := range w.Base.Expect {
		if written, ok := places.Written("expect", strconv.Itoa(i)); ok {
			expect = append(expect, written.YAML)
		}
	}
	return file.Finished(id, fmt.Sprintf("Run %d of a sweep of %s, in which an expectation failed.", run, w.Scenario), expect)
}
