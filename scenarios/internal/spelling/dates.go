package spelling

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

const (
	monthName = `(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)([a-z]*)\.?`
	dayNumber = `(\d\d?)(?:st|nd|rd|th|\.)?`
)

var (
	weekday    = lazy.Compile(`^(mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? `)
	yearFirst  = lazy.Compile(`^(\d{4})[-/.年] ?(\d\d?)[-/.月] ?(\d\d?)[.日]?`)
	yearLast   = lazy.Compile(`^(\d\d?)([-/.]) ?(\d\d?)[-/.] ?(\d{4})\.?`)
	dayFirst   = lazy.Compile(`^` + dayNumber + `(?: of |[ /-]?)` + monthName + `,?[ /-]?(\d{4})`)
	monthFirst = lazy.Compile(`^` + monthName + ` ?` + dayNumber + `,? (\d{4})`)
	clock      = lazy.Compile(`^(?:t|,? at |,? )(\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,]\d+)?)?)? ?(?:([ap])\.?m\b\.?)? ?(.*)$`)
	dateLike   = lazy.Compile(`^\d+[-/]\d+[-/]\d|^\d\d?\. ?\d\d?\. ?\d|^\d{4}[.年] ?\d\d?[.月] ?\d|(^|[^a-z])` + monthName + `.*\d|\d ?` + monthName)

	// anyMonth matches a day with the name of a month in any language.
	anyMonth = lazy.Compile(`^(?:\d\d?(?:er|\.)? (?:de )?[\pL\pM]+\.? (?:de )?|[\pL\pM]+\.? \d\d?,? )\d{4}(?:$|,| at | \d)`)

	// fromTo matches the end of "10:00-12:00", which is also how an offset is written.
	fromTo = lazy.Compile(`(?: |^)(\d\d?):(\d\d) ?(?:[ap]\.?m\.?)? ?- ?(\d\d?)(?::(\d\d))?$`)
)

// IsDate reports whether a text is meant as a date, and not as a length. It may still be wrong.
func IsDate(s string) bool {
	if len(s) <= 4 {
		return false
	}
	t := tidy(s[:min(len(s), maxBytes)])
	return dateLike().MatchString(t) || anyMonth().MatchString(t)
}

// FromTo reports whether a date ends with what can be the hours of a meeting, as "10:00–12:00"
// does. [Date] reads the second time as an offset from UTC.
func FromTo(s string) bool {
	m := fromTo().FindStringSubmatch(tidy(s[:min(len(s), maxBytes)]))
	if m == nil {
		return false
	}
	var n [4]int
	for i := range n {
		n[i], _ = strconv.Atoi(m[i+1]) // 0 for what is left out
	}
	return n[2]*60+n[3] > n[0]*60+n[1] || strings.ContainsAny(s, "–—")
}

// Date reads a day, or a day with a time: "2025-03-01", "1 March 2025", "01.03.2025",
// "2025-03-02 15:00". A text without an offset is read in the zone. For a day alone, the result is
// its beginning, and isDay is true.
func Date(s string, zone terms.Zone) (at terms.Instant, isDay bool, err error) {
	wrong := func(why string) error { return fmt.Errorf("invalid date %s%s", quote(s), why) }
	const example = "; use a date such as 2025-03-02, 2 March 2025 or 2025-03-02 15:00"
	if len(s) > maxBytes {
		return 0, false, wrong(example)
	}
	if _, err := time.Parse(time.RFC3339, s); err == nil {
		at, err = terms.ParseInstant(s)
		return at, false, err
	}
	t := tidy(s)
	named := weekday().FindStringSubmatch(t)
	if named != nil {
		t = t[len(named[0]):]
	}
	days, rest, found := calendarDays(t)
	switch {
	case len(days) == 0 && anyMonth().MatchString(t) && !slices.ContainsFunc(strings.Fields(strings.ReplaceAll(t, ".", " ")), isMonth):
		return 0, false, wrong(": month names must be in English" + example)
	case !found:
		return 0, false, wrong(example)
	case len(days) == 0:
		return 0, false, wrong(": that day does not exist")
	case len(days) > 1:
		e := &Ambiguous{Written: s}
		for i, day := range days {
			e.Readings[i] = Reading{day.Format(time.DateOnly) + strings.ToUpper(rest), day.Format("2 January")}
		}
		return 0, false, e
	case named != nil && !strings.EqualFold(named[1], days[0].Format("Mon")):
		return 0, false, wrong(days[0].Format(": 2 January 2006 is a Monday"))
	}
	after, offset, ok := timeOfDay(rest)
	if !ok {
		return 0, false, wrong(example)
	}
	if offset != "" {
		if zone, err = terms.ParseZone(strings.Trim(offset, "()")); err != nil && FromTo(s) {
			return 0, false, wrong(": expected a single time, not a range")
		} else if err != nil {
			return 0, false, wrong(": time zone names are ambiguous; use UTC or an offset such as +02:00")
		}
	}
	at, err = terms.ParseInstant(days[0].Add(after).Format(time.RFC3339))
	return zone.Instant(at), rest == "", err
}

// calendarDays returns the days that the beginning of a text can mean, and the rest of the text.
func calendarDays(t string) (days []time.Time, rest string, found bool) {
	add := func(year, month, day string) {
		if d, err := time.Parse("2006 1 2", year+" "+month+" "+day); err == nil && (len(days) == 0 || !d.Equal(days[0])) {
			days = append(days, d)
		}
	}
	var m []string
	if m = yearFirst().FindStringSubmatch(t); m != nil {
		add(m[1], m[2], m[3])
	} else if m = yearLast().FindStringSubmatch(t); m != nil {
		if add(m[4], m[3], m[1]); m[2] != "." { // who writes points puts the day first
			add(m[4], m[1], m[3])
		}
	} else if m = dayFirst().FindStringSubmatch(t); m != nil {
		add(m[4], monthNumber(m[2]+m[3]), m[1])
	} else if m = monthFirst().FindStringSubmatch(t); m != nil {
		add(m[4], monthNumber(m[1]+m[2]), m[3])
	} else {
		return nil, "", false
	}
	return days, t[len(m[0]):], true
}

func isMonth(word string) bool { return len(word) >= 3 && monthNumber(word) != "" }

// monthNumber returns the number of the month whose English name begins with a word, or "".
func monthNumber(word string) string {
	for m := time.January; m <= time.December; m++ {
		if strings.HasPrefix(strings.ToLower(m.String()), word) {
			return strconv.Itoa(int(m))
		}
	}
	return ""
}

// timeOfDay reads what follows a day: nothing, or a time such as "15:00" or "3 pm". It returns the
// time since midnight, and the text after it.
func timeOfDay(t string) (after time.Duration, offset string, ok bool) {
	m := clock().FindStringSubmatch(t)
	if m == nil || m[2]+m[4] == "" {
		return 0, "", t == ""
	}
	var n [3]time.Duration
	for i := range n {
		x, _ := strconv.Atoi(m[i+1]) // 0 for what is left out
		n[i] = time.Duration(x)
	}
	if m[4] != "" {
		if n[0] == 0 || n[0] > 12 {
			return 0, "", false
		}
		if n[0] %= 12; m[4] == "p" {
			n[0] += 12
		}
	}
	after = n[0]*time.Hour + n[1]*time.Minute + n[2]*time.Second
	return after, m[5], n[1] < 60 && n[2] < 60 && after <= 24*time.Hour
}
