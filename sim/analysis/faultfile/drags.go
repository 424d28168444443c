package faultfile

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// timing is the time and the length that a drag gives to a step.
type timing struct {
	step   int
	at     model.Millis
	length *model.Millis // nil: it has none
}

// applyTo returns a step with this timing. An end that is a time stays a time.
func (t timing) applyTo(step model.Step) model.Step {
	step.At = new(model.SpanOf(t.at, t.at))
	switch {
	case t.length == nil:
		step.For, step.Until, step.EndFraction = nil, nil, 0
	case step.Until != nil:
		end := t.at + *t.length
		step.Until, step.EndFraction = new(end.Whole()), end.Fraction()
	default:
		step.For, step.EndFraction = new(t.length.Whole()), t.length.Fraction()
	}
	return step
}

// lengthOf returns the value of a step's "for", or nil.
func lengthOf(step *model.Step) *model.Millis {
	if step.For == nil {
		return nil
	}
	return new(model.MillisOf(*step.For) + step.EndFraction)
}

// exactTime returns the time to which a gesture takes something. Only a typed time can have a fraction.
func (g Gesture) exactTime() model.Millis { return model.MillisOf(g.At) + g.fraction }

// typedDrag returns the drag that has the effect of a typed time.
func typedDrag(do Action, step int, at model.Millis) Gesture {
	return Gesture{Do: do, Step: step, At: at.Whole(), fraction: at.Fraction()}
}

var errTooShort = errors.New("a fault must end after it starts")

// timings returns what a drag does. Both the edit and the strip follow it, so they cannot disagree.
func (s Steps) timings(g Gesture) ([]timing, error) {
	if g.Do != Move && g.Do != Start && g.Do != End {
		return nil, fmt.Errorf("unknown gesture %q", g.Do)
	}
	step, end := &s.Scenario.Script[g.Step], s.EndOf(g.Step)
	from, to := g.exactTime(), end.At
	switch g.Do {
	case Move:
		to += from - step.At.Least()
	case End:
		from, to = step.At.Least(), g.exactTime()
	}
	keepsLength := g.Do == Move && end.Step < 0 && step.Until == nil || g.Do == Start && !step.HasEnd()
	switch {
	case g.Do != End && !end.Comes:
		return []timing{{g.Step, from, nil}}, nil
	case from == step.At.Least() && to == end.At && end.Comes:
		return nil, nil
	case to <= from && g.Do != Move:
		return nil, errTooShort
	case end.IsOwn:
		return []timing{{g.Step, from, nil}, {end.Step, to, nil}}, nil
	case end.Latest > 0 && to > end.Latest && from < end.Latest:
		return nil, errors.New("this fault would be cut short by a step that also ends other faults; edit that step in the file")
	case keepsLength:
		return []timing{{g.Step, from, lengthOf(step)}}, nil
	}
	return []timing{{g.Step, from, new(to - from)}}, nil
}

func (s Steps) drag(g Gesture) (*Changed, error) {
	timings, err := s.timings(g)
	if err != nil {
		return nil, err
	}
	var edits []edit.Edit
	for _, t := range timings {
		edits = append(edits, s.setAt(t.step, t.at)...)
		old := s.Scenario.Script[t.step]
		endOf := func(x model.Step) []any { return []any{x.For, x.Until, x.EndFraction} }
		if !reflect.DeepEqual(endOf(t.applyTo(old)), endOf(old)) {
			edits = append(edits, s.setEnd(t))
		}
	}
	return s.changed(g.Step, edits...)
}

// Dragged returns the scenario that a drag gives, without writing and reading its text.
func (s Steps) Dragged(g Gesture) (*model.Scenario, error) {
	if g.Do == Deadline {
		return s.withDeadline(g)
	}
	if err := s.check(g); err != nil {
		return nil, err
	}
	timings, err := s.timings(g)
	variant := *s.Scenario
	variant.Script = replay.Keyed(variant.Script)
	for _, t := range timings {
		if t.at.RoundedUp() > variant.Longest() {
			return nil, errors.New("that time is after the end of the run")
		}
		variant.Script[t.step] = t.applyTo(variant.Script[t.step])
	}
	return &variant, err
}

// setAt gives a step another time. A date stays a date, and a day a day.
func (s Steps) setAt(step int, at model.Millis) []edit.Edit {
	if at == s.Scenario.Script[step].At.Least() {
		return nil
	}
	notation := scenarios.NotationOf(s.Word(step, "at"))
	return []edit.Edit{setKey(step, "at", s.Scenario.WriteExactTimeAs(notation, at))}
}

// endKey returns the key under which a step has its end, or would get one.
func (s Steps) endKey(step int) string {
	if _, has := s.Places.Written(pathOf(step, "until")...); has {
		return "until"
	}
	return "for"
}

// setEnd gives a fault the end of a timing, with the key and the notation that its step has.
func (s Steps) setEnd(t timing) edit.Edit {
	key, value := s.endKey(t.step), ""
	if now := t.applyTo(s.Scenario.Script[t.step]); now.Until != nil {
		value = s.ending(scenarios.NotationOf(s.Word(t.step, key)), s.ownEnd(&now))
	} else if now.For != nil {
		value = lengthOf(&now).YAML()
	}
	return setKey(t.step, key, value)
}

// typedForUntil gives a typed length to a fault with "until". That key stays if the length gives a fixed end.
func (s Steps) typedForUntil(g Gesture) (*Changed, error) {
	edit := setKey(g.Step, "until", textOrNone(g.Typed))
	if g.Typed != "" && scenarios.NotationOf(g.Typed) == model.AsOffset {
		edit.Key = "for"
	}
	c, err := s.changed(g.Step, edit)
	if err != nil {
		return nil, err
	}
	if now := &c.Scenario.Script[g.Step]; isFixed(now) && now.HasEnd() {
		return s.Apply(typedDrag(End, g.Step, s.ownEnd(now)))
	}
	return c, nil
}

// typed gives a step a time or a length in the words of the gesture. If another step ends it, that is a drag.
func (s Steps) typed(g Gesture) (*Changed, error) {
	key, end := "at", s.EndOf(g.Step)
	switch g.Do {
	case TypeFor:
		key = "for"
	case TypeAfter:
		key = "after"
	}
	if g.Do == TypeFor && g.Typed == "" && end.IsOwn {
		return s.changed(g.Step, removal(end.Step))
	}
	if g.Do == TypeFor && s.endKey(g.Step) == "until" {
		return s.typedForUntil(g)
	}
	if g.Typed == s.Word(g.Step, key) {
		return s.changed(g.Step)
	}
	c, err := s.changed(g.Step, setKey(g.Step, key, textOrNone(g.Typed)))
	if err != nil || end.Step < 0 {
		return c, err
	}
	switch now := &c.Scenario.Script[g.Step]; {
	case g.Do == TypeAt && !now.IsDrawn():
		return s.Apply(typedDrag(Move, g.Step, now.At.Least()))
	case g.Do == TypeFor && now.HasEnd():
		return s.Apply(typedDrag(End, g.Step, s.ownEnd(now)))
	}
	return c, nil
}

func textOrNone(typed string) string {
	if typed == "" {
		return ""
	}
	return scenarios.WriteText(typed)
}
