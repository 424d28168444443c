package spelling

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

var numberedDay = lazy.Compile(`^day ?(\d{1,5})(?: ·)?($|[ ,].*)`)

// IsDay reports whether a text is meant as a day of a run, such as "day 3". It may still be wrong.
func IsDay(s string) bool {
	if len(s) < len("day3") || !strings.EqualFold(s[:3], "day") {
		return false
	}
	rest := strings.TrimSpace(s[3:])
	return rest != "" && '0' <= rest[0] && rest[0] <= '9'
}

// Day reads "day 3" or "day 3 12:00" as the time since the midnight with which day 1 begins.
func Day(s string) (since terms.Duration, isWholeDay bool, err error) {
	if m := numberedDay().FindStringSubmatch(tidy(s[:min(len(s), maxBytes)])); m != nil {
		n, _ := strconv.Atoi(m[1]) // only digits
		if n == 0 {
			return 0, false, fmt.Errorf("invalid day %s: a run starts on day 1", quote(s))
		}
		if after, offset, ok := timeOfDay(m[2]); ok && offset == "" {
			return terms.Duration(n-1)*terms.Day + terms.Duration(after/time.Second), m[2] == "", nil
		}
	}
	return 0, false, fmt.Errorf(`invalid day %s; use a form such as "day 3" or "day 3 12:00"`, quote(s))
}

var fractionOfClock = lazy.Compile(`:\d\d:\d\d[.,](\d{1,3})`)

// ClockMillis returns the milliseconds of a day or a date with a time such as 12:00:01.5, which [Day] and [Date] leave out.
func ClockMillis(s string) int64 {
	if strings.Count(s, ":") < 2 { // the usual time needs no regular expression
		return 0
	}
	m := fractionOfClock().FindStringSubmatch(s)
	if m == nil {
		return 0
	}
	n, _ := strconv.ParseInt((m[1] + "00")[:3], 10, 64) // only digits
	return n
}
