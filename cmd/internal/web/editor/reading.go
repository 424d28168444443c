package editor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/trace"
)

// reading is what is known about one text of a file. The page asks several questions about each
// text, and to parse it takes longer than to answer them.
type reading struct {
	text     string
	scenario *model.Scenario // nil if it has mistakes; it is shared, and must not be changed
	problems []model.Problem // the mistakes
	places   func() *edit.Places
	played   atomic.Pointer[sim.Report] // without machines

	whole       *model.Scenario // with its expectations and programs
	hasPrograms bool

	refusal atomic.Pointer[[]model.Problem] // see Engine.checkRuns; nil until that is known

	playing sync.Mutex // protects run, so that two questions share one
	run     *trace.Run // on nodes: see Engine.onNodes
}

// readings keeps the last few readings.
type readings struct {
	origin model.Origin

	mu   sync.Mutex
	last []*reading
}

func (all *readings) of(text string) *reading {
	const kept = 3
	all.mu.Lock()
	defer all.mu.Unlock()
	if i := slices.IndexFunc(all.last, func(r *reading) bool { return r.text == text }); i >= 0 {
		r := all.last[i]
		all.last = append(slices.Delete(all.last, i, i+1), r) // each position of a drag starts from the same text
		return r
	}
	r := &reading{text: text, places: locate(text)}
	r.whole, r.problems = parseWhole(all.origin, text)
	r.scenario = withoutExtras(r.whole)
	r.hasPrograms = r.whole != nil && len(sim.Programs(r.whole)) > 0
	if text != "" {
		all.last = append(slices.Delete(all.last, 0, max(0, len(all.last)+1-kept)), r)
	}
	return r
}

// locate finds the places of a text when they are first needed.
func locate(text string) func() *edit.Places {
	return sync.OnceValue(func() *edit.Places { return edit.Locate("-", []byte(text)) })
}

// read gives a question the scenario in its text.
func (q *question) read(all *readings) {
	q.readings, q.reading, q.leftTask = all, all.of(q.Text), nil
	if q.mistakes = q.reading.problems; q.reading.scenario != nil {
		q.s = new(*q.reading.scenario)
	}
}

// checkRuns treats a file as one with a mistake if [sim.CheckFormat] or [sim.CheckVetoes] refuses it.
func (e *Engine) checkRuns(ctx context.Context, q *question) {
	r := q.reading
	if r.whole == nil {
		return
	}
	if r.refusal.Load() == nil {
		onNodes := func(s *model.Scenario) (*sim.Report, error) {
			text := []byte(r.text)
			if s == r.whole.Format1 {
				text = edit.WithFormat(text, 1)
			} else if r.whole.Format1 != nil {
				text = edit.WithFormat(text, 2)
			}
			run, err := e.player(ctx, s, text)
			if err != nil {
				return nil, err
			}
			return run.Report, nil
		}
		err := sim.CheckFormat(ctx, r.whole, onNodes)
		if err == nil {
			err = sim.CheckVetoes(ctx, r.whole, onNodes)
		}
		var problems []model.Problem
		if wrong, ok := errors.AsType[*model.Errors](err); ok {
			problems = wrong.Problems
		} else if err != nil { // the question was stopped
			return
		}
		r.refusal.Store(&problems)
	}
	if problems := *r.refusal.Load(); problems != nil {
		q.s, q.mistakes = nil, problems
	}
}

// withFormat answers with the text that has the chosen "format" line.
func withFormat(q *question) (map[string]string, error) {
	format, err := strconv.Atoi(q.Format)
	if err != nil {
		return nil, fmt.Errorf("invalid format %q; use 1 or 2", q.Format)
	}
	return map[string]string{"text": string(edit.WithFormat([]byte(q.Text), format))}, nil
}

// file returns the text of a question, to be changed.
func (q *question) file() *sourceFile {
	return &sourceFile{text: q.Text, places: q.reading.places, readings: q.readings}
}

// end returns the conference at the end of the question's scenario, played without machines.
func (q *question) end(ctx context.Context) (*recap.Conference, error) {
	r := q.reading.played.Load()
	if r == nil {
		var err error
		if r, err = sim.PlayVariant(ctx, q.reading.scenario, sim.Options{On: sim.Direct}); err != nil {
			return nil, err
		}
		q.reading.played.Store(r)
	}
	return after(q.s, r), nil
}
