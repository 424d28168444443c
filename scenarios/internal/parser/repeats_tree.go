package parser

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// A step with "repeat" and "every" stands for its rounds, written out. This file adds the rounds to a copy of the
// tree, before anything else is implied. Their times need the start, so they follow in repeats.go.

// maxRounds limits the value of "repeat".
const maxRounds = 1000

// maxKeysToCopy is more than any valid step has. A larger step is refused after its first round, so it needs no copies.
const maxKeysToCopy = 50

// roundsOf returns how many rounds a step has, or 0 if it does not repeat, or not in a valid way.
func roundsOf(step *syntax.Node) int {
	isComplete := step.HasField("repeat") && step.HasField("every") && step.HasField("at")
	if !isComplete || step.HasField("when", "until") {
		return 0
	}
	n, err := strconv.Atoi(step.Field("repeat").Text)
	switch {
	case err != nil, n < 1, n > maxRounds:
		return 0
	case len(step.Entries) > maxKeysToCopy:
		return 1
	}
	return n
}

// IsRepeated reports whether a step of a file stands for its rounds.
func IsRepeated(step *syntax.Node) bool { return roundsOf(step) > 0 }

func hasRepeatedStep(root *syntax.Node) bool {
	return slices.ContainsFunc(root.Steps(), func(e syntax.Entry) bool { return IsRepeated(e.Value) })
}

// A stream is the plans of a repeated proposal: aid-1, aid-2 and so on.
type stream struct {
	name  string // as the file spells it where it defines the plan
	plans int
}

// planOfRound returns the name of the plan that a round proposes. Rounds count from 0, and plans from 1.
func planOfRound(name string, round int) string { return fmt.Sprint(name, "-", round+1) }

// StreamOf returns the [PlanKey] of the stream that a round's plan is named after.
func StreamOf(plan string) string { return PlanKey(plan[:max(0, strings.LastIndexByte(plan, '-'))]) }

// NamesAnyPlan reports whether a step is about one of some plans or streams, which are given by [PlanKey].
func NamesAnyPlan(step *syntax.Node, keys map[string]bool) bool {
	return slices.ContainsFunc(step.Entries, func(e syntax.Entry) bool {
		return syntax.IsAmong(e.Key, planKeysOfMoves) && keys[PlanKey(e.Value.Text)]
	})
}

// streamsOf returns the streams of a file, by the [PlanKey] of their names.
func streamsOf(root *syntax.Node) map[string]stream {
	streams := map[string]stream{}
	for _, e := range root.Steps() {
		name := e.Value.Field("propose")
		if name == nil || name.Text == "" || !IsRepeated(e.Value) {
			continue
		}
		key := PlanKey(name.Text)
		streams[key] = stream{cmp.Or(streams[key].name, name.Text), max(streams[key].plans, roundsOf(e.Value))}
	}
	for _, e := range root.Field("plans").Pairs() {
		if s, isStream := streams[PlanKey(e.Key)]; isStream {
			streams[PlanKey(e.Key)] = stream{e.Key, s.plans}
		}
	}
	return streams
}

// excessOfRounds returns the first repeated step with which a file has too many steps or plans, and the problem.
// It returns nil if the rounds fit. It only counts, since a short file can stand for millions of steps.
func excessOfRounds(root *syntax.Node) (step *syntax.Node, problem string) {
	streams, plans, steps := streamsOf(root), map[string]bool{}, len(root.Steps())
	for _, e := range LongFormOf(root).Root.Field("plans").Pairs() {
		if _, isStream := streams[PlanKey(e.Key)]; !isStream {
			plans[PlanKey(e.Key)] = true
		}
	}
	const tooMany = "with the rounds of this step, the scenario has %d %s; at most %d are allowed"
	for _, e := range root.Steps() {
		rounds := roundsOf(e.Value)
		if rounds == 0 {
			continue
		}
		steps += rounds - 1
		if name := e.Value.Field("propose"); name != nil {
			for round := range rounds {
				plans[PlanKey(planOfRound(name.Text, round))] = true
			}
		}
		if steps > maxSteps {
			return e.Value, fmt.Sprintf(tooMany, steps, "steps", maxSteps)
		}
		if len(plans) > maxPlans {
			return e.Value, fmt.Sprintf(tooMany, len(plans), "plans", maxPlans)
		}
	}
	return nil, ""
}

// WithRounds returns a file whose repeated steps are written out, except for their times. It returns the same node
// if the file has no such step, or if the rounds are too many. Each round keeps the list key of its step, so the
// paths of problems count the steps as the author does.
func WithRounds(root *syntax.Node) *syntax.Node {
	if !hasRepeatedStep(root) {
		return root
	}
	if step, _ := excessOfRounds(root); step != nil {
		return root
	}
	streams, script := streamsOf(root), root.Field("script").Copied()
	script.Entries = nil
	defining := slices.Collect(maps.Values(definingSteps(root)))
	for i, e := range root.Steps() {
		written := e.Value
		if !IsRepeated(written) {
			script.Entries = append(script.Entries, e)
			continue
		}
		definesPlan := slices.Contains(defining, i)
		for round := range roundsOf(written) {
			e.Value = roundOf(written, round, streams, definesPlan)
			script.Entries = append(script.Entries, e)
		}
	}
	return withPlanPerRound(root, streams).With("script", script)
}

// planKeysOfMoves are the keys of a step whose value can name a plan. A pledge names a term, and "say" has a text.
var planKeysOfMoves = append(syntax.AsStrings([]terms.Verb{
	terms.VerbPropose, terms.VerbAmend, terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto, terms.VerbLift,
	terms.VerbCall, terms.VerbWithdraw, terms.VerbReport, terms.VerbDenounce, terms.VerbExtend,
}), "of")

// roundOf returns one round of a step, in which the name of a stream has become the plan of this round.
func roundOf(written *syntax.Node, round int, streams map[string]stream, definesPlan bool) *syntax.Node {
	step := written.Copied()
	step.Pos.Round, step.Named = round, false
	step.Entries = slices.DeleteFunc(step.Entries, func(e syntax.Entry) bool { return syntax.IsAmong(e.Key, syntax.RepeatKeys) })
	for i, e := range step.Entries {
		if !syntax.IsAmong(e.Key, planKeysOfMoves) {
			continue
		}
		s, isStream := streams[PlanKey(e.Value.Text)]
		if !isStream {
			continue
		}
		plan := planOfRound(s.name, round)
		if !definesPlan { // a step needs the exact id, because no word of the file could be respelled to it
			plan = cmp.Or(syntax.DerivedID(plan), plan)
		}
		step.Entries[i].Value = syntax.WordAt(plan, e.Value.Pos)
	}
	return step
}

// withPlanPerRound replaces each stream that is defined under "plans" by a copy for each round.
func withPlanPerRound(root *syntax.Node, streams map[string]stream) *syntax.Node {
	written := root.Field("plans").Pairs()
	if len(written) == 0 {
		return root
	}
	plans := root.Field("plans").Copied()
	plans.Entries = nil
	for _, e := range written {
		s, isStream := streams[PlanKey(e.Key)]
		if !isStream {
			plans.Entries = append(plans.Entries, e)
		}
		for round := range s.plans {
			e.Key, e.Name = planOfRound(s.name, round), ""
			plans.Entries = append(plans.Entries, e)
		}
	}
	return root.With("plans", plans)
}
