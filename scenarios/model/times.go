package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// String writes the span as a file would: "6h" or "1d..2d".
func (s Span) String() string {
	if !s.IsRange() {
		return s.Least().String()
	}
	return s.Least().String() + ".." + s.Most().String()
}

// Notation is a way to write a point in time.
type Notation int

// The notations.
const (
	AsOffset Notation = iota // 2d12h
	AsDay                    // day 3 12:00
	AsDate                   // 2025-03-02 12:00
)

// WriteTime writes a time since the start for the key "at", as the script writes its times.
func (s *Scenario) WriteTime(since terms.Duration) string { return s.WriteTimeAs(s.Notation, since) }

// WriteTimeAs is like [Scenario.WriteTime], in any notation.
func (s *Scenario) WriteTimeAs(n Notation, since terms.Duration) string {
	if n == AsOffset {
		return spelling.WriteValue(terms.Span(since))
	}
	day, clock := s.dayAndClock(n, since)
	if clock == "00:00:00" {
		return day
	}
	return day + " " + strings.TrimSuffix(clock, ":00")
}

// dayAndClock writes the two parts of a time as a day or a date.
func (s *Scenario) dayAndClock(n Notation, since terms.Duration) (day, clock string) {
	zone, at := s.Charter.Zone, s.Start.Add(since)
	local := zone.Time(at)
	day = local.Format(time.DateOnly)
	if n == AsDay {
		day = fmt.Sprintf("day %d", int64(at.Sub(zone.Midnight(s.Start))/terms.Day)+1)
	}
	return day, local.Format(time.TimeOnly)
}

// DefaultHorizon is how long a run lasts if its file names no later time.
const DefaultHorizon = 30 * terms.Day

// AutoHorizon returns the Horizon that "horizon: auto" gives a scenario without faults.
func (s *Scenario) AutoHorizon() terms.Duration {
	horizon := max(DefaultHorizon, s.LeastHorizon)
	for i := range s.Script {
		if at := s.Script[i].At; at != nil {
			horizon = max(horizon, at.Most().RoundedUp())
		}
	}
	for _, e := range slices.Concat(s.Expect, (&Expectation{All: s.Expect}).Leaves()) {
		if e.At != nil {
			horizon = max(horizon, e.At.Most().RoundedUp())
		}
		if e.Within != nil {
			horizon = max(horizon, *e.Within)
		}
	}
	return horizon
}

// Longest returns how long a run can last: its Horizon or, if it runs on, ten years.
func (s *Scenario) Longest() terms.Duration {
	if !s.RunsOn {
		return s.Horizon
	}
	return max(s.Horizon, s.Charter.Zone.Add(s.Start, terms.Months(120)).Sub(s.Start))
}

// NonZero returns an instant for a field in which 0 means none. Like the rules, it moves 0 by a second.
func NonZero(at terms.Instant) terms.Instant { return cmp.Or(at, 1) }
