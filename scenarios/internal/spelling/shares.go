package spelling

import (
	"fmt"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

var (
	percentage = lazy.Compile(`^(?:(.+?) ?(?:%|percent|per cent|pct)|% ?(.+))$`)
	fraction   = lazy.Compile(`^(.*?)(?: ?/ ?| out of | of | in )(.*?)(?:rds?|ths?)?$`)
	namedParts = lazy.Compile(`^(?:(\w+)[ -])?([a-z]+?)s?$`)
	parts      = map[string]int64{"half": 2, "third": 3, "quarter": 4, "fourth": 4, "fifth": 5, "sixth": 6, "seventh": 7, "eighth": 8, "ninth": 9, "tenth": 10}
)

// Share reads a share. It returns a part and a whole: 0.55 and 1 for "55 %", and 2 and 3 for "2/3",
// "⅔" or "two thirds". Only a fraction is checked to be from 0 to 1.
func Share(s string) (part, whole terms.Number, err error) {
	t := tidy(s[:min(len(s), maxBytes+1)])
	if strings.ContainsAny(t, "¼½¾⅓⅔⅕⅖⅗⅘⅙⅚⅛⅜⅝⅞") && len([]rune(t)) == 1 {
		t = tidy(norm.NFKC.String(t))
	}
	if m := percentage().FindStringSubmatch(t); m != nil {
		n, err := Number(strings.Replace(m[1]+m[2], ",", ".", 1)) // no share has thousands
		if err == nil && n%100 != 0 {
			return 0, 0, fmt.Errorf("%s has more than four decimal places", quote(s))
		}
		return n / 100, terms.One, err
	}
	if m := namedParts().FindStringSubmatch(t); m != nil && parts[m[2]] > 0 {
		if m[1] == "" || m[1] == "a" || m[1] == "an" {
			m[1] = "1"
		}
		t = fmt.Sprintf("%s/%d", m[1], parts[m[2]])
	}
	m := fraction().FindStringSubmatch(t)
	if m == nil {
		part, err = Number(s)
		return part, terms.One, err
	}
	if part, err = Number(m[1]); err != nil {
		return 0, 0, err
	}
	if whole, err = Number(m[2]); err != nil {
		return 0, 0, err
	}
	if part < 0 || part > whole || whole <= 0 || whole > 1_000_000*terms.One || part%terms.One != 0 || whole%terms.One != 0 {
		return 0, 0, fmt.Errorf("invalid fraction %s: must be between 0 and 1, using whole numbers up to 1000000", quote(s))
	}
	return part, whole, nil
}
