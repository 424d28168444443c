package faultfile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/replay"
)

// Action is what a gesture does to a step.
type Action string

// The actions. Each changes, adds or removes one step of the script.
const (
	Move    Action = "move"    // the step happens at Gesture.At; a fault keeps its length
	Start   Action = "start"   // the fault begins at Gesture.At, and keeps its end
	End     Action = "end"     // the fault ends at Gesture.At
	Add     Action = "add"     // a new step with Gesture.Verb at Gesture.At
	Remove  Action = "remove"  // the step goes
	Turn    Action = "turn"    // the step gets Gesture.Verb
	TypeAt  Action = "type-at" // its key "at" gets Gesture.Typed
	TypeFor Action = "type-for"
)

// Gesture is a change of one step of a script, as somebody makes it on the timeline.
type Gesture struct {
	Do   Action         `json:"do"`
	Step int            `json:"step"` // its index in the script; not for Add
	At   terms.Duration `json:"-"`    // since the start
	For  terms.Duration `json:"-"`    // for Add: the length of a fault; 0: it lasts

	Verb    string `json:"verb"`    // one of [Answers] or [NodeFaults]
	Capital string `json:"capital"` // for Add: who answers, or whose node fails
	Other   string `json:"other"`   // for a cut: the other end of the link
	Plan    string `json:"plan"`    // for Add: what is answered
	Typed   string `json:"typed"`   // a time as the file would write it; "" takes a fault's length away
}

// The verbs that a gesture can give to a step. One of a list can turn into another of the same list.
var (
	Answers    = []string{"veto", "object", "consent", "abstain"}
	NodeFaults = []string{"crash", "isolate", "cut"}
)

// Steps is the script of a file, with how each step is written.
type Steps struct {
	*File
	Places *scenarios.Places
}

// Apply returns the file after a gesture. All that is not its step stays as it is, also comments and anchors.
func (s Steps) Apply(g Gesture) (*File, error) {
	if g.Do == Add {
		return s.add(g)
	}
	if g.Step < 0 || g.Step >= len(s.Scenario.Script) {
		return nil, fmt.Errorf("the script has no step %d", g.Step+1)
	}
	if lock := s.LockOf(g.Step, g.Do); lock != Free {
		return nil, lock
	}
	others := slices.Delete(slices.Clone(s.Scenario.Script), g.Step, g.Step+1)
	if g.Do == Remove {
		return s.remove(g.Step, others)
	}
	edits, err := s.editsOf(g)
	if err != nil {
		return nil, err
	}
	return s.editedBeside(others, g.Step, edits...)
}

var errTooShort = errors.New("a fault must end after it begins")

// editsOf returns the edits for a gesture that changes a step.
func (s Steps) editsOf(g Gesture) ([]scenarios.Edit, error) {
	step := &s.Scenario.Script[g.Step]
	switch g.Do {
	case Move:
		return s.setAt(g.Step, g.At), nil
	case Start:
		if step.For == nil || g.At == step.At.Min {
			return s.setAt(g.Step, g.At), nil
		}
		length, err := s.setFor(g.Step, g.At, s.endOf(step))
		return append(s.setAt(g.Step, g.At), length...), err
	case End:
		if step.For != nil && g.At == s.endOf(step) {
			return nil, nil
		}
		return s.setFor(g.Step, step.At.Min, g.At)
	case Turn:
		return s.turn(g)
	case TypeAt:
		return s.typed(g.Step, "at", g.Typed), nil
	case TypeFor:
		return s.typed(g.Step, "for", g.Typed), nil
	}
	return nil, fmt.Errorf("there is no gesture %q", g.Do)
}

// endOf returns when a fault with a length ends. Months count on the calendar.
func (s Steps) endOf(step *scenarios.Step) terms.Duration {
	start := s.Scenario.Start
	return s.Scenario.Charter.Zone.Add(start.Add(step.At.Min), *step.For).Sub(start)
}

func pathOf(step int, keys ...string) []string {
	return append([]string{"script", strconv.Itoa(step)}, keys...)
}

// setKey returns the edit that gives a key of a step a value, or removes it if the value is "".
func setKey(step int, key, value string) scenarios.Edit {
	e := Set(value, pathOf(step, key)...)
	e.Alone, e.KeepComments = false, true // what is shared is locked, and never copied
	return e
}

// setAt gives a step another time. A date stays a date.
func (s Steps) setAt(step int, at terms.Duration) []scenarios.Edit {
	if at == s.Scenario.Script[step].At.Min {
		return nil
	}
	if scenarios.IsDate(s.Word(step, "at")) {
		return []scenarios.Edit{setKey(step, "at", s.date(at))}
	}
	return []scenarios.Edit{setKey(step, "at", Duration(at))}
}

func (s Steps) date(at terms.Duration) string {
	t := s.Scenario.Charter.Zone.Time(s.Scenario.Start.Add(at))
	switch hour, minute, second := t.Clock(); {
	case second > 0:
		return t.Format("2006-01-02 15:04:05")
	case hour+minute > 0:
		return t.Format("2006-01-02 15:04")
	}
	return t.Format("2006-01-02")
}

func (s Steps) setFor(step int, from, to terms.Duration) ([]scenarios.Edit, error) {
	if to <= from {
		return nil, errTooShort
	}
	return []scenarios.Edit{setKey(step, "for", Duration(to-from))}, nil
}

func (s Steps) typed(step int, key, typed string) []scenarios.Edit {
	switch typed {
	case s.Word(step, key):
		return nil
	case "":
		return []scenarios.Edit{setKey(step, key, "")}
	}
	return []scenarios.Edit{setKey(step, key, scenarios.WriteText(typed))}
}

// turn gives a step another verb.
func (s Steps) turn(g Gesture) ([]scenarios.Edit, error) {
	step := &s.Scenario.Script[g.Step]
	if !slices.Contains(s.VerbsFor(g.Step), g.Verb) {
		return nil, fmt.Errorf("this step cannot become %q", g.Verb)
	}
	old, _ := s.Places.Written(pathOf(g.Step, VerbOf(step))...)
	value := old.YAML
	switch {
	case g.Verb == string(scenarios.FaultCut):
		value = link(NodeOf(step), g.Other)
	case step.Fault != nil && step.Fault.Kind == scenarios.FaultCut:
		value = scenarios.WriteText(NodeOf(step))
	}
	e := setKey(g.Step, VerbOf(step), value)
	e.Key = g.Verb
	return []scenarios.Edit{e}, nil
}

func link(a, b string) string {
	return "[" + scenarios.WriteText(a) + ", " + scenarios.WriteText(b) + "]"
}

func (s Steps) remove(step int, others []scenarios.Step) (*File, error) {
	e := scenarios.Edit{Path: pathOf(step), KeepComments: true}
	if len(others) == 0 {
		e.Path, e.Values = []string{"script"}, []string{"[]"}
	}
	return s.editedTo(others, e)
}

// add writes a new step where a reader looks for it.
func (s Steps) add(g Gesture) (*File, error) {
	line, err := g.line()
	if err != nil {
		return nil, err
	}
	place := s.PlaceOf(g)
	e := scenarios.Edit{Path: pathOf(place), Values: []string{line}, Before: place < len(s.Scenario.Script)}
	return s.editedBeside(s.Scenario.Script, place, e)
}

// line writes the step that a gesture adds.
func (g Gesture) line() (string, error) {
	at, capital := Duration(g.At), scenarios.WriteText(g.Capital)
	switch {
	case slices.Contains(Answers, g.Verb):
		return fmt.Sprintf("{at: %s, %s: %s, by: %s}", at, g.Verb, scenarios.WriteText(g.Plan), capital), nil
	case !slices.Contains(NodeFaults, g.Verb):
		return "", fmt.Errorf("a step with %q cannot be added here", g.Verb)
	case g.Verb == string(scenarios.FaultCut):
		capital = link(g.Capital, g.Other)
	}
	if g.For > 0 {
		return fmt.Sprintf("{at: %s, %s: %s, for: %s}", at, g.Verb, capital, Duration(g.For)), nil
	}
	return fmt.Sprintf("{at: %s, %s: %s}", at, g.Verb, capital), nil
}

// PlaceOf returns the index that the step of a gesture has afterwards.
func (s Steps) PlaceOf(g Gesture) int {
	if g.Do != Add {
		return g.Step
	}
	added := scenarios.Step{At: &scenarios.Span{Min: g.At, Max: g.At}}
	if slices.Contains(NodeFaults, g.Verb) {
		added.Fault = &scenarios.Fault{Kind: scenarios.FaultKind(g.Verb)}
	}
	return replay.Place(s.Scenario.Script, &added)
}

// editedBeside makes edits that are meant to leave the other steps, and one more at an index.
func (s Steps) editedBeside(others []scenarios.Step, index int, edits ...scenarios.Edit) (*File, error) {
	edited, err := s.Edited(edits...)
	if err != nil {
		return nil, err
	}
	script := edited.Scenario.Script
	if len(script) != len(others)+1 {
		return nil, errOtherScript
	}
	if !slices.EqualFunc(slices.Concat(script[:index], script[index+1:]), others, sameStep) {
		return nil, errOtherScript
	}
	return edited, nil
}
