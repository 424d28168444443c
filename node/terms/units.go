package terms

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Number is an exact decimal with six digits after the point, stored in millionths. This package
// uses no floating point, so that all machines get the same results.
type Number int64

// One is the Number 1.
const One Number = 1_000_000

// maxNumber is the largest Number that Parley accepts: 3,999,999,999,999.999999.
const maxNumber = 4_000_000_000_000*One - 1

// Int returns n as a Number.
func Int(n int64) Number { return Number(n) * One }

// ParseNumber reads a decimal such as "38", "-0.5" or "10_000", with at most six digits after the
// point. The number must be more than -4,000,000,000,000 and less than 4,000,000,000,000.
func ParseNumber(s string) (Number, error) {
	text, negative := strings.CutPrefix(strings.ReplaceAll(s, "_", ""), "-")
	whole, places, point := strings.Cut(text, ".")
	if strings.Trim(whole+places, "0123456789") != "" || whole == "" || point && places == "" {
		return 0, fmt.Errorf("%q is not a number", s)
	}
	if len(places) > 6 {
		return 0, fmt.Errorf("%q has more than six decimal places", s)
	}
	n, err := strconv.ParseInt(whole+(places + "000000")[:6], 10, 64)
	if err != nil || Number(n) > maxNumber {
		return 0, fmt.Errorf("%q is out of range: a number must be greater than -4_000_000_000_000 and less than 4_000_000_000_000",
			s)
	}
	if negative {
		n = -n
	}
	return Number(n), nil
}

// String writes the shortest exact decimal, such as "38" or "0.55".
func (n Number) String() string {
	sign, size := "", uint64(n)
	if n < 0 {
		sign, size = "-", -size
	}
	s := fmt.Sprintf("%s%d.%06d", sign, size/uint64(One), size%uint64(One))
	return strings.TrimSuffix(strings.TrimRight(s, "0"), ".")
}

// MarshalText and UnmarshalText write and read a decimal as String and ParseNumber do.
func (n Number) MarshalText() ([]byte, error) { return []byte(n.String()), nil }
func (n *Number) UnmarshalText(b []byte) (err error) {
	*n, err = ParseNumber(string(b))
	return err
}

// Duration is an amount of scenario time in whole seconds, or a number of calendar months: see
// [Months]. Call [Duration.Nominal] before you compare a duration or calculate with it.
type Duration int64

// Units of time, in seconds.
const (
	Minute Duration = 60
	Hour            = 60 * Minute
	Day             = 24 * Hour
	Week            = 7 * Day
)

// maxDuration is the longest duration that is allowed: a thousand years.
const maxDuration = 365_250 * Day

// ParseDuration reads "90m", "6h", "2d", "4w", "30s" and sums such as "1d12h". It also reads months
// and years, such as "6mo" and "2y", but not in a sum.
func ParseDuration(s string) (Duration, error) {
	if d, isMonths, err := parseMonths(s); isMonths {
		return d, err
	}
	units := map[byte]Duration{'s': 1, 'm': Minute, 'h': Hour, 'd': Day, 'w': Week}
	var total Duration
	for rest := s; rest != "" || s == ""; {
		digits := max(0, strings.IndexAny(rest, "smhdw"))
		// If the number does not fit in 40 bits, n is 2^40-1, which is too long in every unit.
		n, err := strconv.ParseUint(rest[:digits], 10, 40)
		if err != nil && !errors.Is(err, strconv.ErrRange) {
			return 0, fmt.Errorf("invalid duration %q; use a value such as 90m, 6h, 2d, 4w or 1d12h", s)
		}
		if total += Duration(n) * units[rest[digits]]; total > maxDuration {
			return 0, fmt.Errorf("%q is too long (limit: 1000 years)", s)
		}
		rest = rest[digits+1:]
	}
	return total, nil
}

// split passes the days, hours, minutes and seconds of the duration to a function, except those
// that are 0.
func (d Duration) split(each func(n int, unit string)) {
	for _, u := range [...]struct {
		size Duration
		name string
	}{{Day, "day"}, {Hour, "hour"}, {Minute, "minute"}, {1, "second"}} {
		if n := d / u.size; n > 0 {
			each(int(n), u.name)
		}
		d %= u.size
	}
}

// String writes the duration in days, hours, minutes and seconds, such as "1d12h"; zero is "0h".
// Months are written as "6mo" or "2y".
func (d Duration) String() string {
	if n, unit, _ := monthsOrYears(d.Months()); n > 0 {
		return strconv.Itoa(n) + unit
	}
	if d < 0 {
		return "-" + (-d).String()
	}
	text := ""
	d.split(func(n int, unit string) { text += strconv.Itoa(n) + unit[:1] })
	return cmp.Or(text, "0h")
}

// Words writes the duration for people: "1 day and 12 hours".
func (d Duration) Words() string {
	if n, _, unit := monthsOrYears(d.Months()); n > 0 {
		return count(n, unit)
	}
	var parts []string
	d.split(func(n int, unit string) { parts = append(parts, count(n, unit)) })
	return cmp.Or(andList(parts), "0 hours")
}

// MarshalText and UnmarshalText write and read a duration as String and ParseDuration do.
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }
func (d *Duration) UnmarshalText(b []byte) (err error) {
	*d, err = ParseDuration(string(b))
	return err
}

// Instant is a point of scenario time: seconds since 1970-01-01T00:00:00Z.
type Instant int64

// The earliest and latest instants that are allowed: the beginning of the year 0001, and the end of
// the year 9999.
const (
	minInstant Instant = -62_135_596_800
	maxInstant Instant = 253_402_300_799
)

// ParseInstant reads RFC 3339, such as 2025-03-02T15:00:00Z. It drops fractions of a second.
func ParseInstant(s string) (Instant, error) {
	t, err := time.Parse(time.RFC3339, s)
	if err != nil {
		return 0, fmt.Errorf("invalid date %q; use a value such as 2025-03-02T15:00:00Z", s)
	}
	i := Instant(t.Unix())
	if i < minInstant || i > maxInstant {
		return 0, fmt.Errorf("%q is outside the years 0001 to 9999", s)
	}
	return i, nil
}

// Add returns the instant that is d later than i. If that is after the year 9999, Add returns the
// end of that year. It counts months in UTC: see [Zone.Add]. Sub returns the time that passes from
// j to i. Time returns i as a time.Time in UTC.
func (i Instant) Add(d Duration) Instant { return Zone(0).Add(i, d) }
func (i Instant) Sub(j Instant) Duration { return Duration(i - j) }
func (i Instant) Time() time.Time        { return time.Unix(int64(i), 0).UTC() }

// deadline is like Add, but never returns 0, because 0 means that there is no deadline.
func (i Instant) deadline(d Duration) Instant { return cmp.Or(i.Add(d), 1) }

// String and MarshalText write RFC 3339 in UTC, and UnmarshalText reads RFC 3339.
func (i Instant) String() string               { return i.Time().Format(time.RFC3339) }
func (i Instant) MarshalText() ([]byte, error) { return []byte(i.String()), nil }
func (i *Instant) UnmarshalText(b []byte) (err error) {
	*i, err = ParseInstant(string(b))
	return err
}

// Moment is a point in time: a date, or the end of a duration. The duration begins at an event,
// such as the adoption of a plan. At most one of the two fields is set. If no moment is given, both
// are zero.
type Moment struct {
	After Duration // the time from the event to this moment; 0 if At is set
	At    Instant  // the date; 0 if there is none
}

// MomentAt returns a Moment that is a date, not a duration.
func MomentAt(at Instant) Moment { return Moment{At: at.deadline(0)} }

// String writes a duration or an instant.
func (m Moment) String() string {
	if m.At == 0 {
		return m.After.String()
	}
	return m.At.String()
}

// MarshalText and UnmarshalText write and read a duration, such as 72h, or an instant.
func (m Moment) MarshalText() ([]byte, error) { return []byte(m.String()), nil }
func (m *Moment) UnmarshalText(b []byte) error {
	if at, err := ParseInstant(string(b)); err == nil {
		*m = MomentAt(at)
		return nil
	}
	after, err := ParseDuration(string(b))
	if err != nil {
		return fmt.Errorf("invalid time %q; use a duration such as 72h, or a date such as 2025-03-02T15:00:00Z", b)
	}
	*m = Moment{After: after}
	return nil
}
