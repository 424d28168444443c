package terms

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A Duration of n months is stored as monthBase + n, which is far above maxDuration. So months fit
// into every field that has a Duration, and stored durations keep their meaning.
const (
	monthBase Duration = 1 << 48
	maxMonths          = 12_000
)

// Months returns a duration of n calendar months, for n from 0 to 12000. It has no fixed number of
// seconds: [Zone.Add] counts it on the calendar, and [Duration.Nominal] makes it comparable.
func Months(n int) Duration {
	if n == 0 {
		return 0
	}
	return monthBase + Duration(n)
}

// Months returns the number of months of a duration that [Months] made, and otherwise 0.
func (d Duration) Months() int {
	if d <= monthBase || d > monthBase+maxMonths {
		return 0
	}
	return int(d - monthBase)
}

// Nominal returns the duration in seconds, for comparisons and arithmetic. Each full year counts as
// 365 days, and each other month as 30.
func (d Duration) Nominal() Duration {
	if n := Duration(d.Months()); n > 0 {
		return (n/12*365 + n%12*30) * Day
	}
	return d
}

// times returns n times the duration. Months stay months.
func (d Duration) times(n int) Duration {
	if months := d.Months(); months > 0 {
		return Months(min(months*n, maxMonths))
	}
	return d * Duration(n)
}

// isValid reports whether the duration is from 0 to a thousand years.
func (d Duration) isValid() bool { return d >= 0 && d.Nominal() <= maxDuration }

// parseMonths reads "6mo" and "2y". The result isMonths is false if the text has neither unit.
func parseMonths(s string) (d Duration, isMonths bool, err error) {
	digits, size := "", uint64(1)
	if digits, isMonths = strings.CutSuffix(s, "mo"); !isMonths {
		digits, isMonths = strings.CutSuffix(s, "y")
		size = 12
	}
	n, err := strconv.ParseUint(digits, 10, 32)
	switch {
	case isMonths && (errors.Is(err, strconv.ErrRange) || err == nil && n*size > maxMonths):
		return 0, true, fmt.Errorf("%q is too long (limit: 1000 years)", s)
	case isMonths && err == nil:
		return Months(int(n * size)), true, nil
	case hasMonthsInSum(s):
		return 0, true, fmt.Errorf("invalid duration %q: months and years cannot be combined with other units; use one unit, "+
			"such as 18mo or 45d", s)
	}
	return 0, false, nil
}

// hasMonthsInSum reports whether a text consists of numbers with units, of which one is mo or y.
func hasMonthsInSum(s string) bool {
	units := strings.FieldsFunc(s, func(r rune) bool { return '0' <= r && r <= '9' })
	found := false
	for _, unit := range units {
		if unit == "mo" || unit == "y" {
			found = true
		} else if len(unit) != 1 || !strings.Contains("smhdw", unit) {
			return false
		}
	}
	return found && len(units) > 1
}

// monthsOrYears returns the number and the unit in which a number of months is written.
func monthsOrYears(months int) (n int, short, word string) {
	if months%12 == 0 {
		return months / 12, "y", "year"
	}
	return months, "mo", "month"
}

// Zone is a fixed offset from UTC, in seconds to the east. The zero Zone is UTC. Days begin, and
// months are counted, in the zone of the [Charter].
type Zone int

// The offsets that are in use somewhere.
const (
	minZone = Zone(-12 * Hour)
	maxZone = Zone(14 * Hour)
)

// ParseZone reads an offset such as "+02:00", "-0530", "+3" or "UTC+3", or "UTC" itself.
func ParseZone(s string) (Zone, error) {
	offset := strings.NewReplacer(" ", "", "−", "-").Replace(strings.ToUpper(s))
	if offset == "UTC" || offset == "GMT" || offset == "Z" {
		return 0, nil
	}
	offset = strings.TrimPrefix(strings.TrimPrefix(offset, "UTC"), "GMT")
	if len(offset) == len("+3") || len(offset) == len("+3:00") && offset[2] == ':' {
		offset = offset[:1] + "0" + offset[1:]
	}
	for _, layout := range []string{"-07:00", "-0700", "-07"} {
		if t, err := time.Parse(layout, offset); err == nil {
			_, seconds := t.Zone()
			if z := Zone(seconds); z >= minZone && z <= maxZone {
				return z, nil
			}
			return 0, fmt.Errorf(`invalid UTC offset %.64q; expected "-12:00" to "+14:00"`, s)
		}
	}
	return 0, fmt.Errorf(`invalid UTC offset %.64q; use a value such as "+02:00" (ahead of UTC) or "-05:00" (behind UTC)`, s)
}

// Offset writes the zone as in a scenario file: "+02:00". String names it for people: "UTC+02:00",
// or "UTC".
func (z Zone) Offset() string { return z.Time(0).Format("-07:00") }
func (z Zone) String() string {
	if z == 0 {
		return "UTC"
	}
	return "UTC" + z.Offset()
}

// MarshalText and UnmarshalText write and read a zone as Offset and ParseZone do.
func (z Zone) MarshalText() ([]byte, error) { return []byte(z.Offset()), nil }
func (z *Zone) UnmarshalText(b []byte) (err error) {
	*z, err = ParseZone(string(b))
	return err
}

// Time returns an instant as the clocks of the zone show it.
func (z Zone) Time(at Instant) time.Time {
	if z == 0 {
		return at.Time()
	}
	return at.Time().In(time.FixedZone("", int(z)))
}

// Format writes an instant in RFC 3339, with the offset of the zone.
func (z Zone) Format(at Instant) string { return z.Time(at).Format(time.RFC3339) }

// Instant returns when the clocks of the zone show the date and time that clocks in UTC show at the
// instant local.
func (z Zone) Instant(local Instant) Instant {
	return max(minInstant, min(local-Instant(z), maxInstant))
}

// Midnight returns when the day of an instant began in the zone.
func (z Zone) Midnight(at Instant) Instant {
	const day = Instant(Day)
	return at - ((at+Instant(z))%day+day)%day
}

// Add returns the instant that is d later than at, as [Instant.Add] does. Months end on the same day
// and at the same time in the zone, or on the last day of the month if this month is shorter.
func (z Zone) Add(at Instant, d Duration) Instant {
	months := d.Months()
	if months == 0 {
		return min(at+Instant(d), maxInstant)
	}
	local := (at + Instant(z)).Time()
	later := local.AddDate(0, months, 0)
	if later.Day() != local.Day() { // AddDate went on into the next month
		later = later.AddDate(0, 0, -later.Day())
	}
	return z.Instant(Instant(later.Unix()))
}

// From is like [Moment.From], but counts months in the zone.
func (z Zone) From(start Instant, m Moment) Instant {
	if m.At != 0 {
		return max(m.At, start)
	}
	return z.Add(start, m.After).deadline(0)
}
