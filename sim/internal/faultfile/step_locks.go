package faultfile

import (
	"slices"

	"github.com/parley-sim/parley/scenarios"
)

// Lock is the reason why a gesture cannot change a step.
type Lock int

// The locks.
const (
	Free       Lock = iota
	Repeated        // the step has an anchor that is used, or is an alias
	SharedTime      // one of its times is an anchor or an alias
	Waiting         // a condition says when it happens
	Drawn           // its time is a range
	Anchored        // an anchor would be removed
	Instant         // it has no length
)

func (l Lock) Error() string {
	return [...]string{
		Free:       "nothing keeps this step from being changed",
		Repeated:   "an alias repeats this step, so a change would reach several steps: change it in the file",
		SharedTime: "this time is an anchor or an alias, so other places can depend on it: change it in the file",
		Waiting:    "this step waits for a condition, so the run decides when it happens",
		Drawn:      "the seed draws this time from a range: write one time to drag it",
		Anchored:   "this step has an anchor, which would be lost: change it in the file",
		Instant:    "this step has no length",
	}[l]
}

// lasting has the kinds of fault that can have a length.
var lasting = []scenarios.FaultKind{scenarios.FaultCut, scenarios.FaultIsolate, scenarios.FaultPartition, scenarios.FaultSlow,
	scenarios.FaultDrop, scenarios.FaultHold, scenarios.FaultCrash, scenarios.FaultWipe}

// LockOf says whether the way in which the file writes a step forbids an action.
func (s Steps) LockOf(index int, action Action) Lock {
	step := &s.Scenario.Script[index]
	written := func(keys ...string) scenarios.Written {
		w, _ := s.Places.Written(pathOf(index, keys...)...)
		return w
	}
	verb := written(VerbOf(step))
	isDrag := action == Move || action == Start || action == End
	changesAt := action == Move || action == Start || action == TypeAt
	needsLength := action == End || action == TypeFor
	changesFor := needsLength || action == Start
	switch {
	case written().Shared:
		return Repeated
	case action == Remove && written().HasAnchor, action == Turn && (verb.HasAnchor || verb.Shared):
		return Anchored
	case changesAt && written("at").Shared, changesFor && written("for").Shared:
		return SharedTime
	case needsLength && (step.Fault == nil || !slices.Contains(lasting, step.Fault.Kind)):
		return Instant
	case isDrag && step.When != nil:
		return Waiting
	case isDrag && step.IsDrawn():
		return Drawn
	}
	return Free
}

// Word returns how the file writes the value of a step's key, or "" if the step has no such key.
func (s Steps) Word(step int, key string) string {
	w, _ := s.Places.Written(pathOf(step, key)...)
	return w.Word
}

// VerbOf returns the key that says what a step does.
func VerbOf(step *scenarios.Step) string {
	if step.Move != nil {
		return string(step.Move.Verb)
	}
	return string(step.Fault.Kind)
}

// NodeOf returns the one capital whose node a fault is about, or "". Of a link, it is the end that is written first.
func NodeOf(step *scenarios.Step) string {
	f := step.Fault
	switch {
	case f == nil:
	case len(f.Capitals) == 1:
		return f.Capitals[0]
	case len(f.Links) == 2 && f.Links[0].From == f.Links[1].To && f.Links[0].To == f.Links[1].From:
		return f.Links[0].From
	}
	return ""
}

// VerbsFor returns the verbs into which a step can turn, with its own. It returns none if there is no choice.
func (s Steps) VerbsFor(index int) []string {
	step := &s.Scenario.Script[index]
	verb := VerbOf(step)
	switch {
	case step.Move != nil && step.Move.Plan != "" && slices.Contains(Answers, verb):
		return Answers
	case step.Move != nil || !slices.Contains(NodeFaults, verb):
		return nil
	case NodeOf(step) != "":
		return NodeFaults
	case step.Fault.Kind != scenarios.FaultCut:
		return NodeFaults[:2] // several nodes are no link
	}
	return nil
}
