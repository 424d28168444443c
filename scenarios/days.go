package scenarios

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// Notation is a way to write a point in time.
type Notation int

// The notations.
const (
	AsOffset Notation = iota // 2d12h
	AsDay                    // day 3 12:00
	AsDate                   // 2025-03-02 12:00
)

// NotationOf returns the notation in which a time is meant.
func NotationOf(written string) Notation {
	switch {
	case spelling.IsDay(written):
		return AsDay
	case IsDate(written):
		return AsDate
	}
	return AsOffset
}

// WriteTime writes a time since the start for the key "at", as the script writes its times.
func (s *Scenario) WriteTime(since terms.Duration) string { return s.WriteTimeAs(s.Notation, since) }

// WriteTimeAs is like [Scenario.WriteTime], in any notation.
func (s *Scenario) WriteTimeAs(n Notation, since terms.Duration) string {
	if n == AsOffset {
		return WriteValue(terms.Span(since))
	}
	zone, at := s.Charter.Zone, s.Start.Add(since)
	local := zone.Time(at)
	day := local.Format(time.DateOnly)
	if n == AsDay {
		day = fmt.Sprintf("day %d", int64(at.Sub(zone.Midnight(s.Start))/terms.Day)+1)
	}
	if at == zone.Midnight(at) {
		return day
	}
	return day + " " + strings.TrimSuffix(local.Format(time.TimeOnly), ":00")
}

// point reads a date or a day of the run. Without a time of day, it gives the midnight with which that begins.
func (p *parser) point(v value) (at terms.Instant, isWholeDay bool) {
	s := p.scenario
	if !spelling.IsDay(v.text) {
		s.Dating = Dates
		return p.date(v)
	}
	since, isWholeDay, err := spelling.Day(v.text)
	if err != nil {
		p.reject(v, "%v", err)
		return s.Start, false
	}
	return s.Charter.Zone.Midnight(s.Start).Add(since), isWholeDay
}

// pointInRun reads a date or a day as the time since the start. The first day begins with the run.
func (p *parser) pointInRun(v value) terms.Duration {
	start := p.scenario.Start
	at, isWholeDay := p.point(v)
	if isWholeDay && at == p.scenario.Charter.Zone.Midnight(start) {
		return 0
	}
	if at < start {
		p.rejectOnce("start", v, `%s is before the scenario starts (%s); use a later time or an earlier "start"`,
			p.local(at), p.local(start))
	}
	return at.Sub(start)
}

// dayRange returns the ends of "day 2..day 4", "day 2..4" or a range of dates. One day is both ends.
func dayRange(written string) (from, to string) {
	from, to, isRange := strings.Cut(written, "..")
	if !isRange {
		return from, from
	}
	if to = strings.TrimSpace(to); spelling.IsDay(from) && NotationOf(to) == AsOffset {
		to = "day " + to
	}
	return strings.TrimSpace(from), to
}

// checkBareNumber refuses a time such as 4, because day 4 and 4d are a day apart.
func (p *parser) checkBareNumber(v value) {
	if n, err := strconv.ParseUint(v.text, 10, 12); err == nil && n > 0 {
		p.reject(v, `%d has no unit; use "day %[1]d", or a time since the start such as %[1]dh or %[1]dd (%[1]dd falls on day %d)`,
			n, n+1)
	}
}

// timeLimit reads how long after the start something ends: a length, or its last day.
func (p *parser) timeLimit(v value) terms.Duration {
	if NotationOf(v.text) == AsOffset {
		return p.sinceStart(p.length(v))
	}
	return p.moment(v, true).At.Sub(p.scenario.Start)
}

// startByFirstDate moves the default start back to the first date of a script, if that is earlier.
func (p *parser) startByFirstDate(script value) {
	s := p.scenario
	for _, step := range script.entries {
		for _, e := range step.value.entries {
			if !strings.EqualFold(e.key, "at") || len(e.value.text) < len("1.3.2015") || spelling.IsDay(e.value.text) {
				continue
			}
			first, _ := dayRange(e.value.text)
			if at, err := ReadInstantIn(first, s.Charter.Zone); err == nil && at < s.Start {
				s.Start = s.Charter.Zone.Midnight(at)
			}
		}
	}
}
