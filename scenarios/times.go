package scenarios

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// ReadDuration reads a duration of scenario time as a file does: "30d", "1d12h", "2 weeks". A month
// counts as 30 days, and a year as 365. If the text has two meanings, the error names both.
func ReadDuration(t string) (terms.Duration, error) {
	d, err := spelling.Length(t)
	return d.Nominal(), err
}

// ReadLength is like [ReadDuration], but months stay months of the calendar: see [terms.Months].
func ReadLength(t string) (terms.Duration, error) { return spelling.Length(t) }

// ReadInstant reads a date, which means 00:00 UTC on this day, or a date with a time, as a file
// does: "2025-03-01", "1 March 2025", "2025-03-02 15:00". If the text has two meanings, as
// "02/03/2025" has, the error names both.
func ReadInstant(t string) (terms.Instant, error) { return ReadInstantIn(t, 0) }

// ReadInstantIn is like [ReadInstant], but reads a text without an offset in a zone.
func ReadInstantIn(t string, zone terms.Zone) (terms.Instant, error) {
	at, _, err := spelling.Date(t, zone)
	return at, err
}

// duration reads a duration of scenario time. A month counts as 30 days.
func (p *parser) duration(v value) terms.Duration { return p.length(v).Nominal() }

// length reads a duration in which months stay months: see [terms.Months].
func (p *parser) length(v value) terms.Duration {
	d := parseWord(p.reader, v, spelling.Length)
	if n := spelling.Minutes(v.text); n > 0 && p.couldBeMonths(v, n) {
		p.doubt(v, `"m" means minutes, so %dm is read as %s; use %[1]dmin if that is intended, or %[1]dmo for months`, n, d.Words())
	}
	return d
}

// couldBeMonths reports whether n months would make sense at this place of the file.
func (p *parser) couldBeMonths(v value, n int) bool {
	key := v.path[strings.LastIndexByte(v.path, '.')+1:]
	switch {
	case n > 120, v.path == "talk", strings.HasPrefix(v.path, "news"): // the clock of a class
		return false
	case slices.Contains([]string{"at", "after", "within", "replies_in"}, key) && !strings.HasPrefix(v.path, "plans"):
		return terms.Months(n).Nominal() < p.scenario.Horizon || n <= 12 && !p.hasHorizon
	}
	return true
}

// zone reads the offset from UTC in which the file's dates are meant.
func (p *parser) zone(v value) terms.Zone {
	z, err := terms.ParseZone(p.word(v))
	if err != nil {
		hint := ""
		if strings.ContainsFunc(v.text, unicode.IsLetter) && !strings.ContainsFunc(v.text, unicode.IsDigit) {
			hint = "named time zones and daylight saving time are not supported; use the UTC offset for the scenario's dates"
		}
		p.problem(v.pos, v.path, hint, "%v", err)
	}
	return z
}

// local writes an instant for a message, in the zone of the file.
func (p *parser) local(at terms.Instant) string { return p.scenario.Charter.Zone.Format(at) }

// sinceStart returns how long a length is if it begins at the start. Months count on the calendar.
func (p *parser) sinceStart(d terms.Duration) terms.Duration {
	if s := p.scenario; d.Months() > 0 {
		return s.Charter.Zone.Add(s.Start, d).Sub(s.Start)
	}
	return d
}

// horizon reads how long the run lasts at most: a length, or its last day.
func (p *parser) horizon(v value) terms.Duration {
	if NotationOf(v.text) == AsOffset {
		return p.sinceStart(p.someLength(v))
	}
	end := p.moment(v, true).At
	if end <= p.scenario.Start {
		p.reject(v, "the run would end before it starts (%s); use a later date or an earlier start", p.local(p.scenario.Start))
		return 0
	}
	return end.Sub(p.scenario.Start)
}

// date reads a day, which gives its beginning, or a day with a time.
func (p *parser) date(v value) (at terms.Instant, isDay bool) {
	at, isDay, err := spelling.Date(p.word(v), p.scenario.Charter.Zone)
	if err != nil {
		p.reject(v, "%v", err)
	} else if spelling.FromTo(v.text) {
		p.doubt(v, `the end of %s is read as a UTC offset, giving %s; `+
			`use a single time instead of a range, or put "UTC" before the offset`, quote(v.text), p.local(at))
	}
	return at, isDay
}

// instant reads a date, such as 2025-03-02, or a date with a time, such as 2025-03-02 15:00.
func (p *parser) instant(v value) terms.Instant {
	at, _ := p.date(v)
	return at
}

// someTime and someLength are like duration and length, but the result must not be 0.
func (p *parser) someTime(v value) terms.Duration { return p.someLength(v).Nominal() }
func (p *parser) someLength(v value) terms.Duration {
	d := p.length(v)
	if d == 0 {
		p.reject(v, "expected a positive duration, such as 7d")
	}
	return d
}

// IsDate reports whether a text looks like a date or an instant, and not like a duration. It also
// returns true for a date that does not exist, such as 2025-02-31.
func IsDate(t string) bool { return spelling.IsDate(t) }

// isLength reports whether a text can be read as a duration.
func isLength(t string) bool {
	_, err := spelling.Length(t)
	return err == nil
}

// span reads a duration, such as 6h, or a range of durations, such as 1d..2d.
func (p *parser) span(v value) (s Span) {
	from, to := spelling.LengthRange(p.word(v))
	s.Min, s.Max = readEnds(p, v, from, to, p.duration)
	return s
}

// calendarSpan is like span, but months stay months, unless they are the end of a range.
func (p *parser) calendarSpan(v value) Span {
	if d, err := spelling.Length(v.text); err == nil && d.Months() > 0 {
		return Span{d, d}
	}
	return p.span(v)
}

// String writes the span as a file would: "6h" or "1d..2d".
func (s Span) String() string {
	if s.Min == s.Max {
		return s.Min.String()
	}
	return s.Min.String() + ".." + s.Max.String()
}

// offset reads when something happens: a time after the start (6h), a range of such times (1d..2d),
// a day (day 3) or a date. The result is counted from the start.
func (p *parser) offset(v value) *Span {
	s, horizon := Span{}, p.scenario.Longest()
	notation := NotationOf(v.text)
	if strings.HasPrefix(v.path, "script") {
		p.scenario.Notation = max(p.scenario.Notation, notation)
	}
	switch notation {
	case AsDay, AsDate:
		from, to := dayRange(v.text)
		s.Min, s.Max = readEnds(p, v, from, to, p.pointInRun)
	default:
		p.checkBareNumber(v)
		s = p.calendarSpan(v)
		s.Min, s.Max = p.sinceStart(s.Min), p.sinceStart(s.Max)
	}
	if s.Min > horizon {
		days := max(p.daysOfScript(), int64(s.Max/terms.Day)) + int64(defaultHorizon/terms.Day)
		p.rejectOnce("horizon", v, "this time is %s after the start, beyond the run's horizon (%s); "+
			"use an earlier time, or set a longer horizon at the top level, such as horizon: %dd", s.Min, horizon, days)
	} else if s.Max > horizon {
		p.warn(v,
			"this time range ends %s after the start, beyond the run's horizon (%s); use an earlier time or a longer horizon",
			s.Max, horizon)
	}
	p.lastUntil(s.Max)
	return &s
}
