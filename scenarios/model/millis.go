package model

import (
	"fmt"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// Millis is an amount of scenario time in milliseconds. Steps, faults and expectations have this precision.
// Deadlines and recorded moves have whole seconds.
type Millis int64

// Second is a second of scenario time.
const Second Millis = 1000

// MillisOf converts whole seconds. [Millis.Whole] gives them back, also if they stand for months.
func MillisOf(d terms.Duration) Millis { return Millis(d) * Second }

// Whole returns the whole seconds.
func (m Millis) Whole() terms.Duration { return terms.Duration(m / Second) }

// Fraction returns what [Millis.Whole] leaves out.
func (m Millis) Fraction() Millis { return m % Second }

// RoundedUp returns the whole seconds that are enough to reach m.
func (m Millis) RoundedUp() terms.Duration { return (m + Second - 1).Whole() }

// Duration converts an amount of at most 290 years.
func (m Millis) Duration() time.Duration { return time.Duration(m) * time.Millisecond }

// String writes the amount as a file can: "2d", "1500ms" or "1h2s500ms".
func (m Millis) String() string {
	switch {
	case m.Fraction() == 0:
		return m.Whole().String()
	case m.Whole() < terms.Minute:
		return fmt.Sprintf("%dms", int64(m))
	}
	return fmt.Sprintf("%s%dms", m.Whole(), int64(m.Fraction()))
}

// YAML is like String, but leaves no doubt between minutes and months.
func (m Millis) YAML() string {
	if m.Fraction() == 0 {
		return spelling.WriteValue(terms.Span(m.Whole()))
	}
	return m.String()
}

// SpanOf returns the span between two times, which can be equal.
func SpanOf(least, most Millis) Span {
	return Span{Min: least.Whole(), Max: most.Whole(), MinFraction: least.Fraction(), MaxFraction: most.Fraction()}
}

// Least returns Min with its fraction.
func (s Span) Least() Millis { return MillisOf(s.Min) + s.MinFraction }

// Most returns Max with its fraction.
func (s Span) Most() Millis { return MillisOf(s.Max) + s.MaxFraction }

// IsRange reports whether the ends of the span differ.
func (s Span) IsRange() bool { return s.Least() != s.Most() }

// HasFraction reports whether an end of the span is not a whole second.
func (s Span) HasFraction() bool { return s.MinFraction != 0 || s.MaxFraction != 0 }

// HasFraction reports whether a time or a length of the step is not a whole second.
func (s *Step) HasFraction() bool {
	return s.At != nil && s.At.HasFraction() || s.After.HasFraction() || s.EndFraction != 0
}

// WriteExactTime is like [Scenario.WriteTime], for a time that can have a fraction of a second.
func (s *Scenario) WriteExactTime(since Millis) string { return s.WriteExactTimeAs(s.Notation, since) }

// WriteExactTimeAs is like [Scenario.WriteExactTime], in any notation.
func (s *Scenario) WriteExactTimeAs(n Notation, since Millis) string {
	switch {
	case since.Fraction() == 0:
		return s.WriteTimeAs(n, since.Whole())
	case n == AsOffset:
		return since.String()
	}
	day, clock := s.dayAndClock(n, since.Whole())
	return fmt.Sprintf("%s %s.%03d", day, clock, int64(since.Fraction()))
}
