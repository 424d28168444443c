package scenarios

import "github.com/parley-sim/parley/node/terms"

// HasEnd reports whether the step is a fault that ends by itself.
func (s *Step) HasEnd() bool { return s.For != nil || s.Until != nil }

// FaultEnd returns when the fault of a step ends, given when it begins. Both times count from the start.
// The step must have an end: see [Step.HasEnd].
func (s *Scenario) FaultEnd(step *Step, begins terms.Duration) terms.Duration {
	if step.Until != nil {
		return *step.Until
	}
	return s.Charter.Zone.Add(s.Start.Add(begins), *step.For).Sub(s.Start)
}

// endKey returns the key that gives a step its end: "until" or "for".
func (p *parser) endKey(step value) string {
	if !step.has("until") {
		return "for"
	}
	if step.has("for") {
		p.reject(step.at("until").atKey(), `"for" and "until" cannot be used together; remove one of them`)
	}
	return "until"
}

// faultEnd reads when a fault ends. Call it when s has its time.
func (p *parser) faultEnd(s *Step, step value) {
	key := p.endKey(step)
	v, given := step.get(key)
	switch {
	case !given, key == "for" && v.is(forever):
	case key == "for" && NotationOf(v.text) == AsOffset:
		s.For = new(p.length(v))
		if s.At != nil {
			p.lastUntil(p.scenario.FaultEnd(s, s.At.Max))
		}
	default:
		p.checkBareNumber(v)
		end := p.timeLimit(v)
		if end <= 0 || s.At != nil && end <= s.At.Min {
			p.reject(v, `a fault must end after it starts; use a later end time, or a duration such as "for: 2d"`)
		}
		s.Until = &end
		p.lastUntil(end)
	}
}

// extension reads the new end, or the extra time, that a move asks for.
func (p *parser) extension(move value) terms.Moment {
	key := p.endKey(move)
	end := readKey(move, key, p.endMoment)
	if key == "for" || end.After == 0 {
		return end
	}
	if p.whole.node == nil {
		p.reject(move.at(key), `outside a scenario file, "until" requires a date; for a duration, use "for: %s"`, end.After)
	}
	return terms.MomentAt(p.scenario.Start.Add(p.sinceStart(end.After)))
}
