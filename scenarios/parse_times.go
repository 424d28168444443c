package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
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
		p.doubtNotation(v, `"m" means minutes, so %dm is read as %s; use %[1]dmin if that is intended, or %[1]dmo for months`, n, d.Words())
	}
	if !isClassTime(v) {
		p.noteSeconds(d.Nominal())
	}
	return d
}

// noteSeconds sets [Scenario.UsesSeconds] if an amount of scenario time is not a whole number of minutes.
func (p *parser) noteSeconds(d terms.Duration) {
	if d%terms.Minute != 0 {
		p.scenario.UsesSeconds = true
	}
}

// isClassTime reports whether a duration is measured on the clock of a class, and not in scenario time.
func isClassTime(v value) bool { return v.path == "talk" || strings.HasPrefix(v.path, "news") }

// couldBeMonths reports whether n months would make sense at this place of the file.
func (p *parser) couldBeMonths(v value, n int) bool {
	key := v.path[strings.LastIndexByte(v.path, '.')+1:]
	switch {
	case n > 120, isClassTime(v):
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
		p.doubtNotation(v, `the end of %s is read as a UTC offset, giving %s; `+
			`use a single time instead of a range, or put "UTC" before the offset`, quote(v.text), p.local(at))
	}
	p.noteSeconds(terms.Duration(at.Time().Second()))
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
	if s.Min > horizon && notation == AsDate && p.lacksStart() {
		p.rejectOnce("horizon", v, "this date is %s after the default start (%s), beyond the run's horizon (%s); %s",
			s.Min, defaultStart, horizon, p.offerStart())
	} else if s.Min > horizon {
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
		at, isWholeDay = p.date(v)
		p.noteDate(v, at)
		return at, isWholeDay
	}
	since, isWholeDay, err := spelling.Day(v.text)
	if err != nil {
		p.reject(v, "%v", err)
		return s.Start, false
	}
	p.noteSeconds(since)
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
