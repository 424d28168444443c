package scenarios

import (
	"cmp"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// auto is the value of the key "horizon" for a run that lasts as long as its script and its votes need.
const auto = "auto"

// readHorizon reads the key "horizon", after the start.
func (p *parser) readHorizon(f value) {
	s := p.scenario
	v, given := f.get("horizon")
	s.Horizon = defaultHorizon
	_, isLeast := leastHorizon(v)
	s.RunsOn = v.is(auto) || isLeast || p.format2 && !given
	p.hasHorizon = given && !s.RunsOn
	if p.hasHorizon {
		s.Horizon = cmp.Or(p.horizon(v), defaultHorizon)
	}
}

// leastHorizon returns the time in "at least 60d".
func leastHorizon(v value) (least value, found bool) {
	op, length := spelling.Comparison(v.text)
	return v.withText(length, v.pos), op == terms.OpAtLeast
}

// readLeastHorizon lengthens the run as a step at that time would. It follows the policies, which keep their pace.
func (p *parser) readLeastHorizon(f value) {
	if least, found := leastHorizon(f.at("horizon")); found {
		p.lastUntil(p.horizon(least))
	}
}

// Longest returns how long a run can last: its Horizon or, if it runs on, ten years.
func (s *Scenario) Longest() terms.Duration {
	if !s.RunsOn {
		return s.Horizon
	}
	return max(s.Horizon, s.Charter.Zone.Add(s.Start, terms.Months(120)).Sub(s.Start))
}

// lastUntil lets a run without a fixed horizon reach a time that its file names. A replay that lacks
// the step with this time then lasts as long, so the two can be compared.
func (p *parser) lastUntil(since terms.Duration) {
	if s := p.scenario; s.RunsOn && since > s.Horizon {
		s.Horizon = min(since, s.Longest())
	}
}
