package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// pace is the time from a step to one without a time. Steps at one instant would be one column of the timeline, and
// neither a policy nor a fault of "parley stress" could come between them.
const pace = terms.Minute

// impliedTime is the time of a step that has none in the file.
type impliedTime struct {
	step  int
	text  string         // the value of "at" in the long form
	since terms.Duration // the written time from which it is counted
}

// isUntimed reports whether a step says nothing about its time.
func isUntimed(step *node) bool { return step.kind == mapping && !step.hasField("at", "when", "after") }

// untimedSteps reads the steps from an index up to the next one with a time. The steps before it have been read.
func (p *parser) untimedSteps(steps []value, first int) {
	s := p.scenario
	var since terms.Duration
	notation, latest := AsDay, s.Longest()
	if first > 0 {
		since, notation = p.timeToFollow(steps[first-1], steps[first]), s.Notation
	}
	if next := p.nextTime(steps[first:]); next != nil && next.Max >= since {
		latest, notation = max(since, next.Min), s.Notation
	}
	at := since
	for i := first; i < len(steps) && isUntimed(steps[i].node); i++ {
		if i > 0 && !s.Script[i-1].NoSettle {
			at += pace
		}
		at = max(0, min(at, latest, s.Longest())) // a written time outside the run has its own error
		step, text := steps[i], s.WriteTimeAs(notation, at)
		step.node = step.with("at", wordAt(text, step.pos))
		p.times = append(p.times, impliedTime{i, text, since})
		s.Script = append(s.Script, p.step(step))
	}
}

// nextTime returns the first written time of some steps, or nil.
func (p *parser) nextTime(steps []value) *Span {
	i := slices.IndexFunc(steps, func(step value) bool { return step.has("at") })
	if i < 0 {
		return nil
	}
	before := len(p.warnings)
	at := p.offset(steps[i].at("at"))
	p.warnings = p.warnings[:before] // they come when that step is read
	return at
}

// timeToFollow returns the time of the last step that was read. The next one can follow only a fixed time.
func (p *parser) timeToFollow(above, next value) terms.Duration {
	s, path := p.scenario, child(next.path, "at")
	switch last := &s.Script[len(s.Script)-1]; {
	case above.has("when"):
		same := strings.Join(namesOf(above.only([]string{"at", "when", "after"}).entries, (*entry).pair), ", ")
		hint := `add a time, such as "at: day 3", or repeat the condition: ` + same + p.formatHintIfTimed(len(s.Script))
		p.problem(next.pos, path, hint, "the step needs a time, because the step above waits for a condition")
	case last.At == nil: // it has a mistake
	case last.IsDrawn():
		hint := "to run it after that step, add at: " + s.WriteTime(last.At.Max+pace) + p.formatHintIfTimed(len(s.Script))
		p.problem(next.pos, path, hint, "the step needs a time, because the step above has a random time")
	default:
		return last.At.Min
	}
	return 0
}

// withTimes returns a file in which some steps have their implied times.
func withTimes(root *node, times []impliedTime) *node {
	if len(times) == 0 || root.steps() == nil {
		return root
	}
	script := root.field("script").copied()
	for _, t := range times {
		step := script.entries[t.step].value
		script.entries[t.step].value = step.with("at", wordAt(t.text, step.pos))
	}
	return root.with("script", script)
}

// checkPace refuses the first step that only the implied minutes take to the end of a vote or a fault.
func (p *parser) checkPace() {
	if len(p.times) == 0 || len(p.problems) > 0 {
		return
	}
	s, ends := p.scenario, p.scheduledEnds()
	for _, t := range p.times {
		next, _ := slices.BinarySearch(ends, t.since+1)
		if step := &s.Script[t.step]; next < len(ends) && ends[next] <= step.At.Min {
			hint := fmt.Sprintf(`add "at: %s" to run it before that end, or a later time`, s.WriteTime(s.Script[t.step-1].At.Min))
			hint += p.formatHintIfTimed(t.step)
			p.problem(step.Pos, fmt.Sprintf("script[%d]", t.step), hint, `the step needs a time, because it would run `+
				`a minute after the step above, and a vote's "window" or a fault's "for" ends at %s`, s.WriteTime(ends[next]))
			return
		}
	}
}

// scheduledEnds returns the times at which the faults and votes of the timed steps can end, in order.
func (p *parser) scheduledEnds() (ends []terms.Duration) {
	s := p.scenario
	for i := range s.Script {
		switch step := &s.Script[i]; {
		case step.At == nil:
		case step.Until != nil, step.For != nil && *step.For != 0:
			ends = append(ends, s.FaultEnd(step, step.At.Min))
		case step.Move != nil:
			ends = append(ends, p.deadlinesAfter(step)...)
		}
	}
	slices.Sort(ends)
	return ends
}

// deadlinesAfter returns the deadlines of the stages that a timed move can open.
func (p *parser) deadlinesAfter(step *Step) (ends []terms.Duration) {
	s, verb := p.scenario, step.Move.Verb
	plan := s.Plan(step.Move.Plan)
	if plan == nil {
		return nil
	}
	stages := s.Charter.Procedure(plan.Draft.Procedure).Stages
	if verb != terms.VerbPropose && verb != terms.VerbAmend {
		stages = stages[1:]
	}
	p.addWork(step.Pos, len(stages))
	for _, stage := range stages {
		if stage.Window != 0 {
			ends = append(ends, s.Charter.Zone.Add(s.Start.Add(step.At.Min), stage.Window).Sub(s.Start))
		} else if stage.Closes != 0 {
			ends = append(ends, stage.Closes.Sub(s.Start))
		}
	}
	return ends
}
