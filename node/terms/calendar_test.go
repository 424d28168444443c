package terms

import (
	"strings"
	"testing"
)

func TestMonthsAreReadAndWritten(t *testing.T) {
	for text, want := range map[string]struct {
		short, words string
		days         Duration
	}{
		"1mo": {"1mo", "1 month", 30}, "6mo": {"6mo", "6 months", 180}, "12mo": {"1y", "1 year", 365},
		"14mo": {"14mo", "14 months", 425}, "2y": {"2y", "2 years", 730}, "0mo": {"0h", "0 hours", 0}, "1440m": {"1d", "1 day", 1},
	} {
		d := must(ParseDuration(text))
		if d.String() != want.short || d.Words() != want.words || d.Nominal() != want.days*Day {
			t.Errorf("%s: got %s, %s, %s; want %+v", text, d, d.Words(), d.Nominal(), want)
		}
	}
	for text, want := range map[string]string{"1y6mo": "cannot be combined", "1mo2d": "cannot be combined", "2d1mo": "cannot be combined",
		"1001y": "1000 years", "99999999999mo": "1000 years", "mo": "invalid duration", "-1mo": "invalid duration", "1day": "invalid duration"} {
		if _, err := ParseDuration(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want one with %q", text, err, want)
		}
	}
}

func TestMonthsCountOnTheCalendarOfTheZone(t *testing.T) {
	for _, tt := range [][4]string{
		{"UTC", "2024-01-31T12:00:00Z", "1mo", "2024-02-29T12:00:00Z"},
		{"UTC", "2024-01-31T12:00:00Z", "13mo", "2025-02-28T12:00:00Z"},
		{"UTC", "2024-02-29T00:00:00Z", "4y", "2028-02-29T00:00:00Z"},
		{"UTC", "1953-08-31T01:00:00Z", "1mo", "1953-09-30T01:00:00Z"},
		{"UTC", "9999-06-01T00:00:00Z", "1y", "9999-12-31T23:59:59Z"},
		{"+03:00", "2025-02-28T21:00:00Z", "1mo", "2025-04-01T00:00:00+03:00"}, // in the zone, it is 1 March already
		{"-05:00", "2025-03-01T02:00:00Z", "1mo", "2025-03-28T21:00:00-05:00"},
		{"+03:00", "2025-02-28T21:00:00Z", "30d", "2025-03-31T00:00:00+03:00"},
	} {
		z := must(ParseZone(tt[0]))
		if got := z.Format(z.Add(must(ParseInstant(tt[1])), must(ParseDuration(tt[2])))); got != tt[3] {
			t.Errorf("%s: %s and %s: got %s, want %s", z, tt[1], tt[2], got, tt[3])
		}
	}
}

func TestZones(t *testing.T) {
	for text, want := range map[string]string{"+02:00": "UTC+02:00", "-0530": "UTC-05:30", "+3": "UTC+03:00", "UTC+3": "UTC+03:00",
		"gmt −4:30": "UTC-04:30", "+14": "UTC+14:00", "utc": "UTC", "Z": "UTC", "+00:00": "UTC"} {
		if z, err := ParseZone(text); err != nil || z.String() != want {
			t.Errorf("%q: got %s, %v; want %s", text, z, err, want)
		}
	}
	for _, text := range []string{"", "Beirut", "Asia/Beirut", "2", "02:00", "+15:00", "-13", "+02:75", "+2.5"} {
		if z, err := ParseZone(text); err == nil {
			t.Errorf("%q is read as %s, want an error", text, z)
		}
	}
	z := must(ParseZone("+09:00"))
	if got := z.Format(z.Midnight(must(ParseInstant("1953-07-26T16:00:00Z")))); got != "1953-07-27T00:00:00+09:00" {
		t.Errorf("the day began at %s, want 1953-07-27T00:00:00+09:00", got)
	}
}
