package sim_test

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

const completeTalks = `
format: 2
capitals: {a: {}, b: {}, c: {policy: {replies_in: 1h}}}
procedure: {rule: majority, window: 2d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: a}
  - {at: day 2, crash: b, for: 1h}
  - {at: day 3, cut: [a, b]}
expect: [{plan: truce, outcome: adopted}]
`

// playOrRefuse plays a scenario, and reports whether it was refused. A refusal must be one line that names Parse.
func playOrRefuse(t *testing.T, what string, s *model.Scenario, on sim.Backend) (isRefused bool) {
	t.Helper()
	defer func() {
		if reason := recover(); reason != nil {
			t.Errorf("%s, on %s: panic: %v", what, on, reason)
		}
	}()
	_, err := sim.Play(t.Context(), s, sim.Options{On: on})
	if err != nil && (!strings.Contains(err.Error(), "scenarios.Parse") || strings.Contains(err.Error(), "\n")) {
		t.Errorf("%s, on %s: got %.150q, want one line that names scenarios.Parse", what, on, err)
	}
	return err != nil
}

func TestAScenarioWithoutAnyOneFieldIsPlayedOrRefused(t *testing.T) {
	parts := map[string]func(*model.Scenario) any{
		"Scenario":    func(s *model.Scenario) any { return s },
		"Charter":     func(s *model.Scenario) any { return &s.Charter },
		"Capital":     func(s *model.Scenario) any { return &s.Charter.Capitals[0] },
		"Party":       func(s *model.Scenario) any { return &s.Parties[2] },
		"Plan":        func(s *model.Scenario) any { return &s.Plans[0] },
		"Step":        func(s *model.Scenario) any { return &s.Script[0] },
		"Move":        func(s *model.Scenario) any { return s.Script[0].Move },
		"FaultStep":   func(s *model.Scenario) any { return &s.Script[1] },
		"Crash":       func(s *model.Scenario) any { return s.Script[1].Fault },
		"Cut":         func(s *model.Scenario) any { return s.Script[2].Fault },
		"Link":        func(s *model.Scenario) any { return &s.Script[2].Fault.Links[0] },
		"Expectation": func(s *model.Scenario) any { return &s.Expect[0] },
	}
	for name, part := range parts {
		whole := reflect.ValueOf(part(parseText(t, completeTalks))).Elem()
		for i := range whole.NumField() {
			if whole.Field(i).IsZero() || !whole.Field(i).CanSet() {
				continue
			}
			for _, on := range []sim.Backend{sim.Direct, sim.Virtual} {
				s := parseText(t, completeTalks)
				reflect.ValueOf(part(s)).Elem().Field(i).SetZero()
				what := fmt.Sprintf("without %s.%s", name, whole.Type().Field(i).Name)
				playOrRefuse(t, what, s, on)
			}
		}
	}
}

func TestAnIncompleteScenarioIsRefused(t *testing.T) {
	stranger := parseText(t, completeTalks)
	stranger.Script[0].By = []string{"z"}
	all := map[string]*model.Scenario{
		"nil":              nil,
		"empty":            {},
		"only a charter":   {Charter: stranger.Charter},
		"an unknown mover": stranger,
	}
	for what, s := range all {
		for _, on := range []sim.Backend{sim.Direct, sim.Virtual} {
			if !playOrRefuse(t, what, s, on) {
				t.Errorf("%s, on %s: it was not refused", what, on)
			}
		}
	}
}

func TestALiteralWithWhatARunNeedsIsPlayed(t *testing.T) {
	parsed := parseText(t, completeTalks)
	for _, on := range []sim.Backend{sim.Direct, sim.Virtual} {
		s := &model.Scenario{Start: parsed.Start, Horizon: 5 * terms.Day, Charter: parsed.Charter,
			Parties: make([]model.Party, 3), Plans: parsed.Plans,
			Script: []model.Step{
				{At: &model.Span{}, Move: &terms.Move{Verb: terms.VerbPropose, Plan: "truce"}, By: []string{"a"}},
				{At: &model.Span{}, Move: &terms.Move{Verb: terms.VerbConsent, Plan: "truce"}, By: []string{"b"}},
				{At: &model.Span{Min: 9 * terms.Day, Max: 9 * terms.Day}, Move: &terms.Move{}, By: []string{"z"}}, // never played
			}}
		if got := play(t, s, sim.Options{On: on}).Plans[0].Outcome; got != terms.Adopted {
			t.Errorf("on %s: the plan is %s, want adopted", on, got)
		}
	}
}

func TestACallThatWaitsForAnotherEndsWithItsContext(t *testing.T) {
	s := parseText(t, completeTalks)
	began, goOn, first := make(chan struct{}), make(chan struct{}), make(chan error)
	block := sync.OnceFunc(func() {
		close(began)
		<-goOn
	})
	go func() {
		_, err := sim.Play(t.Context(), s, sim.Options{Progress: func(_, _ float64) { block() }})
		first <- err
	}()
	<-began
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if _, err := sim.Play(ctx, s, sim.Options{}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the second call returned %v, want the error of its context", err)
	}
	close(goOn)
	if err := <-first; err != nil {
		t.Errorf("the second call waited until the first one gave up: %.100s", err)
	}
	play(t, s, sim.Options{})
}

// hooked is a context that calls a function whenever it is asked for its error.
type hooked struct {
	context.Context
	asked func()
}

func (c hooked) Err() error {
	c.asked()
	return c.Context.Err()
}

func TestAFinishedCallDoesNotWaitForTheNext(t *testing.T) {
	s := parseText(t, completeTalks)
	began, goOn, second := make(chan struct{}), make(chan struct{}), make(chan error)
	block := sync.OnceFunc(func() {
		close(began)
		<-goOn
	})
	startSecond := sync.OnceFunc(func() { // a call asks its context only after its run
		go func() {
			_, err := sim.Play(t.Context(), s, sim.Options{Progress: func(_, _ float64) { block() }})
			second <- err
		}()
		<-began
	})
	if _, err := sim.PlayVariant(hooked{t.Context(), startSecond}, s, sim.Options{}); err != nil {
		t.Error(err)
	}
	close(goOn)
	if err := <-second; err != nil {
		t.Errorf("the first call waited until the second one gave up: %.100s", err)
	}
}
