package grid

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"
)

// Pattern returns a regular expression that is compiled when it is first used: most commands read no sheet.
func Pattern(expression string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expression) })
}

var (
	formulaError = Pattern(`^#(REF!|DIV/0!|VALUE!|NAME\?|NUM!|NULL!)$`)
	shownNumber  = Pattern(`^(\D*?)(\d(?:[\d.,'\x{a0}\x{202f} ]*\d)?)(\D*)$`)
	shownDecimal = Pattern(`^\d+\.\d+$|^\d+$`)
	shownInParts = Pattern(`\d[/:.-]\d+[/:.-]?`)
	shownYear    = Pattern(`\b\d{4}\b`)
)

// SetNumber makes the cell a number. Its text keeps what the format adds, as in 1.10 and 30 km, but
// has all digits that are stored, and no signs between thousands.
func (c *Cell) SetNumber(stored float64, shown string) {
	shown = strings.TrimSpace(shown)
	c.Kind, c.Stored = Number, stored
	exact := strings.TrimSuffix(strings.TrimRight(strconv.FormatFloat(math.Abs(stored), 'f', 6, 64), "0"), ".")
	sign := ""
	if stored < 0 {
		sign = "-"
	}
	m := shownNumber().FindStringSubmatch(shown)
	switch {
	case m == nil && shownInParts().MatchString(shown) && !strings.ContainsAny(shown, "Ee"): // 2/3, or 10:30
		c.Text = shown
	case m == nil:
		c.Text = sign + exact
	case isScaled(m[2], stored): // the k of 600k is no unit of 600000
		c.Text = strings.TrimLeft(m[1], "(-− ") + sign + exact
	default:
		if n, _ := strconv.ParseFloat(m[2], 64); shownDecimal().MatchString(m[2]) && n == math.Abs(stored) {
			exact = m[2]
		}
		c.Text = strings.TrimLeft(m[1], "(-− ") + sign + exact + strings.TrimRight(m[3], ") ")
	}
}

// isScaled reports whether the digits that are shown count thousands or millions of the stored number.
func isScaled(shown string, stored float64) bool {
	groups := strings.FieldsFunc(shown, func(r rune) bool { return r < '0' || r > '9' })
	for _, whole := range [][]string{groups, groups[:max(1, len(groups)-1)]} { // the last group can be decimals
		n, _ := strconv.ParseFloat(strings.Join(whole, ""), 64)
		if math.Abs(n-math.Abs(stored)) <= 1 {
			return false
		}
	}
	return true
}

// SetDate makes the cell a date. Spreadsheets count days from the end of 1899. The text stays as it
// is shown only if that has one meaning, as 1 March 2025 has.
func (c *Cell) SetDate(days float64, shown string) {
	if days < 0 || days >= 2958466 { // after the year 9999
		c.SetNumber(days, "")
		return
	}
	whole, part := math.Modf(days)
	at := time.Date(1899, 12, 30+int(whole), 0, 0, int(math.Round(part*86400)), 0, time.UTC)
	switch {
	case shownYear().MatchString(shown) && strings.ContainsFunc(shown, unicode.IsLetter) && !strings.Contains(shown, ":"):
		c.Text = shown
	case whole == 0:
		c.Text = at.Format("15:04")
	case part == 0:
		c.Text = at.Format(time.DateOnly)
	default:
		c.Text = at.Format("2006-01-02 15:04")
	}
}
