package lesson

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file tells whether a script does only what the task allows. It compares acts, and never lines.

// checkSteps returns a mistake if the student's script does something that no rule of the exercise allows,
// does it too often, or no longer does something that must stay.
func checkSteps(s *submission, given *model.Scenario) *mistake {
	if len(s.lesson.StepRules) == 0 {
		return nil
	}
	c := compare(given, s.mine, s.lesson.StepRules)
	only := " In this exercise you may only change " + s.lesson.Change + "."
	wrong, words := c.forbidden(), "This step is not allowed: {step}."
	if wrong == nil {
		wrong, words = c.surplus(), "Your script has too many steps of this kind: {step}."
	}
	if wrong != nil {
		m := s.mistake(cmp.Or(s.lesson.Feedback["other-steps"], words+only), nil, "step", s.describe(wrong))
		return &mistake{"other-steps", m.text, nil}
	}
	if step := c.missing(); step != nil {
		lost := `You changed or removed the step "` + s.asGiven(step, given) + `" in the script. Undo that edit, and keep the steps in order.`
		return &mistake{"other-steps", lost + only, nil}
	}
	return nil
}

// scripts has the acts of the student's script and of the original.
type scripts struct {
	scenario    *model.Scenario // the student's
	rules       []exercises.StepRule
	mine, given []act
	fixed       []act // those of the original that no rule frees
}

func compare(given, mine *model.Scenario, rules []exercises.StepRule) *scripts {
	c := &scripts{scenario: mine, rules: rules, mine: actsOf(mine.Script, mine), given: actsOf(given.Script, mine)}
	c.fixed = terse.Filter(c.given, func(a act) bool {
		return !slices.ContainsFunc(rules, func(r exercises.StepRule) bool { return c.fits(&r, &a.step) })
	})
	return c
}

// doTheSame reports whether two scripts without rules differ only in their spelling.
func (c *scripts) doTheSame() bool {
	hasSameMoves := slices.EqualFunc(terse.Filter(c.mine, act.isMove), terse.Filter(c.given, act.isMove), act.is)
	return hasSameMoves && c.forbidden() == nil && c.missing() == nil
}

// counts reports whether an act of the student is judged. "heal: everything" means only the links that are cut.
// But a step that does nothing at all counts, since it could undo a fault that a check adds.
func (c *scripts) counts(a act) bool {
	return !a.isIdle || !slices.ContainsFunc(c.mine, func(b act) bool { return b.index == a.index && !b.isIdle })
}

// forbidden returns the new acts that no rule allows.
func (c *scripts) forbidden() []act {
	return terse.Filter(c.mine, func(a act) bool {
		allows := func(r exercises.StepRule) bool { return c.describes(&r, a) }
		return !slices.ContainsFunc(c.fixed, a.is) && c.counts(a) && !slices.ContainsFunc(c.rules, allows)
	})
}

// surplus returns the first acts beyond the limit of a rule. Faults of one kind and time count as one.
func (c *scripts) surplus() []act {
	exempt := slices.Concat(c.fixed, terse.Filter(c.given, func(a act) bool { return a.isEnd }))
	for _, r := range c.rules {
		if r.Most == 0 {
			continue
		}
		acts := terse.Filter(c.mine, func(a act) bool { return c.describes(&r, a) && !slices.ContainsFunc(exempt, a.is) })
		n := 0
		for i, a := range acts {
			if a.isMove() || !slices.ContainsFunc(acts[:i], a.isLike) {
				n++
			}
			if n > r.Most {
				return acts[i:]
			}
		}
	}
	return nil
}

// missing returns a step of the original that must stay, and that the student's script does not carry out.
func (c *scripts) missing() *model.Step {
	for i, a := range c.fixed {
		mine := slices.IndexFunc(c.mine, a.is)
		if mine < 0 && c.wouldMatter(a) {
			return &a.step
		}
		isFirst := slices.IndexFunc(c.fixed, a.is) == i
		if mine < 0 || !isFirst {
			continue
		}
		hitsOtherMoves := !a.isMove() && c.movesBefore(c.mine, mine) != c.movesBefore(c.fixed, i)
		if hitsOtherMoves || !c.settlesAlike(a, c.mine[mine]) {
			return &a.step
		}
	}
	return nil
}

// wouldMatter reports whether an act of the original would make a difference in the student's run.
func (c *scripts) wouldMatter(a act) bool {
	if !a.kind.Repairs() || !isForeseeable(append([]act{a}, c.mine...), c.scenario) {
		return true
	}
	earlier, state := c.given[:slices.IndexFunc(c.given, a.is)], broken{}
	for _, b := range c.mine {
		if b.target == a.target && (b.time() < a.time() || slices.ContainsFunc(earlier, b.is)) {
			state.apply(b)
		}
	}
	a.isEnd = false // its fault can have another index here
	return state.apply(a)
}

// movesBefore counts the fixed moves that have the time of an act, and come before it.
func (c *scripts) movesBefore(acts []act, i int) int {
	return len(terse.Filter(acts[:i], func(a act) bool {
		return a.isMove() && a.hasTimeOf(acts[i]) && slices.ContainsFunc(c.fixed, a.is)
	}))
}

// settlesAlike reports whether the student has kept the "settle" of an act. Of several lines that could be one,
// the last decides. An end has no such key.
func (c *scripts) settlesAlike(given, mine act) bool {
	if !given.isEnd && !mine.isEnd && given.step.SettleFor != mine.step.SettleFor {
		return false
	}
	if given.isEnd || mine.isEnd || given.step.NoSettle == mine.step.NoSettle {
		return true
	}
	return settles(c.given, given) == settles(c.mine, mine)
}

// settles reports whether the nodes can react after an act, or after one like it that follows directly.
func settles(acts []act, a act) bool {
	for _, b := range acts[slices.IndexFunc(acts, a.is):] {
		if !b.isLike(a) {
			break
		}
		if !b.step.NoSettle {
			return true
		}
	}
	return false
}

// describes reports whether a rule describes an act of the student, in any way in which she could write it.
func (c *scripts) describes(r *exercises.StepRule, a act) bool {
	if asWritten := c.fits(r, &a.step); asWritten || a.kind != model.FaultCut {
		return asWritten
	}
	from, to := []string{a.target.From}, []string{a.target.To}
	isNotMade := func(b act) bool { return !slices.ContainsFunc(c.mine, b.is) }
	for _, a.step.Fault = range []*model.Fault{
		{Kind: model.FaultCut, Links: []model.Link{a.target}},
		{Kind: model.FaultPartition, Sides: [][]string{from, to}},
		{Kind: model.FaultIsolate, Capitals: from},
		{Kind: model.FaultIsolate, Capitals: to},
	} {
		if c.fits(r, &a.step) && !slices.ContainsFunc(split(a.step, idsOf(c.scenario)), isNotMade) {
			return true
		}
	}
	return false
}

// does reports whether the student's script does something that a rule describes.
func (s *submission) does(r *exercises.StepRule) bool {
	c := compare(s.given, s.mine, nil)
	return slices.ContainsFunc(c.mine, func(a act) bool { return c.describes(r, a) })
}

// fits reports whether a rule describes a step.
func (c *scripts) fits(r *exercises.StepRule, step *model.Step) bool {
	verb, by, move := "", step.By, terms.Move{}
	if step.Move != nil {
		verb, move = string(step.Move.Verb), *step.Move
	} else {
		verb, by = string(step.Fault.Kind), step.Fault.Capitals
	}
	among := func(allowed exercises.Words, words ...string) bool {
		return len(allowed) == 0 || len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(allowed, w) })
	}
	atTime := func(word string) bool {
		at, err := ReadStepTime(c.scenario, word)
		return err == nil && step.When == nil && *step.At == model.Span{Min: at, Max: at}
	}
	return among(r.Do, verb) && among(r.By, by...) && among(r.Plan, move.Plan) && (len(r.At) == 0 || slices.ContainsFunc(r.At, atTime)) &&
		(r.If == nil || *r.If == (move.If != nil)) && (r.When == nil || *r.When == (step.When != nil))
}

// asGiven quotes a step as the exercise's file writes it. Step.Text has "at 3d" where the file has "day 4".
func (s *submission) asGiven(step *model.Step, given *model.Scenario) string {
	i := slices.IndexFunc(given.Script, func(x model.Step) bool { return x.Pos == step.Pos })
	if i < 0 {
		return step.Text
	}
	name := s.lesson.Edit
	written, _ := edit.Locate(name, s.lesson.Files[name]).Written("script", strconv.Itoa(i))
	return cmp.Or(written.YAML, step.Text)
}
