package spelling

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// readers gives each reader the same form: it writes what it has read.
var readers = map[string]func(string) (string, error){
	"number": func(s string) (string, error) { n, err := Number(s, "soldiers"); return n.String(), err },
	"money":  func(s string) (string, error) { n, err := Number(s, "million dollars"); return n.String(), err },
	"whole":  func(s string) (string, error) { n, err := Whole(s); return fmt.Sprint(n), err },
	"length": func(s string) (string, error) { d, err := Length(s); return d.String(), err },
	"flag":   func(s string) (string, error) { b, err := Flag(s); return fmt.Sprint(b), err },
	"share": func(s string) (string, error) {
		op, rest := Comparison(s)
		part, whole, err := Share(rest)
		return strings.TrimPrefix(fmt.Sprintf("%s %s/%s", op, part, whole), "in "), err
	},
	"date": func(s string) (string, error) {
		at, isDay, err := Date(s, 0)
		if err == nil && !IsDate(s) {
			return "", errors.New("read, but not recognised")
		} else if isDay {
			return at.String()[:10], err
		}
		return at.String(), err
	},
	"numbers": func(s string) (string, error) {
		from, to, _, err := NumberRange(s)
		a, err1 := Number(from)
		b, err2 := Number(to)
		return a.String() + ".." + b.String(), errors.Join(err, err1, err2)
	},
	"lengths": func(s string) (string, error) {
		from, to := LengthRange(s)
		a, err1 := Length(from)
		b, err2 := Length(to)
		if IsDate(s) {
			return "", errors.New("taken for a date")
		}
		return a.String() + ".." + b.String(), errors.Join(err1, err2)
	},
}

// cases has a line for each meaning: the reader, the meaning, and its spellings. "a or b" stands for
// two meanings, and "! words" for another error.
const cases = `
number  | 5000 | 5000 | 5_000 | 5 000 | 5'000 | 5’000 | 5k | 5 K | 5 thousand | five thousand | 5e3 | 5.00E+03 | +5000 | 5000. | 5,000.00 | 5.000,00 | 05000
number  | 5000 | ٥٠٠٠ | ٥٬٠٠٠ | ५००० | ๕๐๐๐ | ၅၀၀၀ | ５０００ | 5000 soldiers | 5k Soldiers | “5000”
number  | 12000000 | 12 million | 12M | 12 Mio. | 12,000,000 | 12.000.000 | 1,20,00,000 | 1.2 crore | 0.012bn | 1,2e7
number  | 2.5 | 2.5 | 2,5 | 2,50 | 2,5000 | ٢٫٥
number  | -0.5 | -.5 | −0,5 | –0.5 | -0,500
number  | 5 | 5.000
number  | 1.5 or 1500 | 1,500
number  | 2.125 or 2125 | 2,125
number  | 1500 or 1500000 | 1.500k
number  | 5000000 or 5 | 5m
number  | ! is not a number | 12 Millionen | 5 km | 1 2 | 1,50,0 | 1.2.3 | 0x10 | many | 5% | | 1e999 | twenty five
number  | ! six decimal places | 0.1234567 | 1e-7
money   | 12 | 12 million dollars
money   | ! is not a number | 12 million
whole   | 10 | 010 | ten | 10.0 | 1e1
whole   | ! is not a whole number | 2.5 | 0x10
whole   | 5 or 5000 | 5.000 | 5,000
length  | 14d | 2w | 2 weeks | 2 Weeks | two weeks | a fortnight | 14 d | 14D | 14-day | 336 hours | 2 wks | P14D | P2W | 1 week, 7 days | ١٤ days | +14d
length  | 1d12h | 1d 12h | 1 day and 12 hours | 1.5d | 1,5 days | P1DT12H | 36 hrs.
length  | 30m | 30m | 30min | 30 minutes | half an hour | PT30M | 0.5h
length  | 6mo | 6mo | 6 months | six months | half a year | P6M
length  | 1y | 1 year | 12 months | a year | 1yr
length  | 6m or 6mo | 6M | 6 m
length  | 1d12h or 1500d | 1,500 days
length  | ! invalid duration | soon | 14d, 30d | 5ms | 2 working days | d | 1d12 | P | twenty five days
length  | ! has no unit | 5
length  | ! cannot be combined | 1 month 2 days
length  | ! whole number of months | 1.5 months
length  | ! 1000 years | 2000 years | 99999999999999999999d
date    | 2025-03-01 | 2025-03-01 | 2025-3-1 | 2025/03/01 | 2025.03.01 | 01.03.2025 | 1. 3. 2025 | 1 March 2025 | 1 Mar 2025 | 1st of March, 2025 | 01-Mar-2025
date    | 2025-03-01 | March 1, 2025 | Mar. 1st 2025 | Saturday, 1 March 2025 | 2025–03–01 | 2025年3月1日 | ٢٠٢٥-٠٣-٠١
date    | 2025-03-15 | 15/03/2025 | 3/15/2025 | 15-03-2025
date    | 2025-03-03 | 03/03/2025
date    | 2025-03-02T15:00:00Z | 2025-03-02T15:00:00Z | 2025-03-02T15:00Z | 2025-03-02 15:00 | 2025-03-02T15:00:00 | 2025-03-02 15:00 UTC | 2025-03-02 15:00:00+00:00
date    | 2025-03-02T15:00:00Z | 2025-03-02T17:00:00+0200 | 2025-03-02 10:00 UTC-5 | 2 March 2025 at 3 pm | March 2, 2025, 3:00 P.M. | 2025-03-02 15:00:00.000 GMT
date    | 2025-03-02T00:00:00Z | 2025-03-01 24:00 | 2025-03-02 12:00 am
date    | 2025-03-02 or 2025-02-03 | 02/03/2025 | 2-3-2025
date    | 2025-03-02T15:00:00Z or 2025-02-03T15:00:00Z | 02/03/2025 15:00
date    | ! day does not exist | 2025-02-30 | 31.04.2025 | 13/13/2025 | 31 April 2025
date    | ! English | 1 Marble 2025 | 2 mars 2025 | 2 de marzo de 2025
date    | ! is a Saturday | Monday 1 March 2025
date    | ! time zone names | 2025-03-02 15:00 IST
date    | ! use a date such as | 01/03/25 | 1 March | March 2025 | 2025-03-011 | 2025-03-02 25:00 | 2025-03-02 15 | 2025-03-02 15:00 pm
share   | 2/3 | 2/3 | 2 / 3 | ⅔ | two thirds | Two-thirds | 2 thirds | 2 out of 3 | two of three | 2/3rds
share   | 1/2 | half | one half | a half | ½
share   | 0.65/1 | 65% | 65 % | 65 percent | 65 per cent | %65 | 0.65 | 0,65 | .65 | ٦٥٪
share   | 0.66667/1 | 66,667 % | 66.667%
share   | >= 0.65/1 | >= 65% | ≥ 65 % | at least 65% | 65% or more | =>65%
share   | > 1/2 | > 1/2 | More than half | “> ½”
share   | ! invalid fraction | 3/2 | five thirds
flag    | true | true | Yes | on | Y | 1 | TRUE
flag    | false | false | no | OFF | n | 0
flag    | ! true or false | maybe
numbers | 0..10000 | 0..10000 | 0 .. 10 000 | 0...10000 | 0…10000 | 0 to 10000 | from 0 to 10k | between 0 and 10000 | 0-10000 | 0 – 10000
numbers | -5..-1 | -5..-1 | -5 to -1
numbers | 0.001..0.001 | 1e-3
numbers | 500..2000 | 500 to 2k
numbers | 1..5000000 or 1000000..5000000 | 1 to 5 million | 1-5M
lengths | 1d..2d | 1d..2d | 1..2d | 1-2 days | 1 to 2 days | 24h–48h | 1 day - 2 days
lengths | 30d..30d | 30-day | 30 days
`

func TestCases(t *testing.T) {
	for line := range strings.Lines(strings.TrimSpace(cases)) {
		cells := strings.Split(line, "|")
		read, want := readers[strings.TrimSpace(cells[0])], strings.TrimSpace(cells[1])
		for _, cell := range cells[2:] {
			cell = strings.TrimSpace(cell)
			for _, s := range []string{cell, "\u200e" + strings.ReplaceAll(cell, " ", "\u00a0")} {
				got, err := read(s)
				if two := (*Ambiguous)(nil); errors.As(err, &two) {
					a, err1 := read(two.Readings[0].Write)
					b, err2 := read(two.Readings[1].Write)
					got, err = a+" or "+b, errors.Join(err1, err2)
				}
				if words, fails := strings.CutPrefix(want, "! "); fails && err != nil && strings.Contains(err.Error(), words) {
					continue
				}
				if (got != want || err != nil) && (s == cell || cell != "5.000") { // only the released spelling is read as 5
					t.Errorf("%s %q: got %s, %v; want %s", cells[0], s, got, err, want)
				}
			}
		}
	}
}

func TestDateInZone(t *testing.T) {
	for s, want := range map[string]string{"1 March 2025": "2025-02-28T22:00:00Z", "2025-03-01 15:00": "2025-03-01T13:00:00Z", "2025-03-01 15:00Z": "2025-03-01T15:00:00Z"} {
		if at, _, err := Date(s, terms.Zone(2*terms.Hour)); err != nil || at.String() != want {
			t.Errorf("%s: got %s, %v; want %s", s, at, err, want)
		}
	}
}

// TestNotations writes random numbers as several countries do. Each must be read as itself, or be
// one of the two meanings that the error names.
func TestNotations(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		whole, places := fmt.Sprint(random.Int64N(1<<random.IntN(40))), fmt.Sprint(1000 + random.IntN(1000))[1:1+random.IntN(4)]
		want, _ := terms.ParseNumber(whole + "." + places + "0")
		signs := [][2]string{{",", "."}, {".", ","}, {" ", ","}, {"'", "."}, {"", ","}}[random.IntN(5)]
		for i := len(whole) - 3; i > 0; i -= 3 {
			whole = whole[:i] + signs[0] + whole[i:]
		}
		s := strings.TrimSuffix(whole+signs[1]+places, signs[1])
		got, err := Number(s)
		other, _ := Thousands(s)
		if two := (*Ambiguous)(nil); errors.As(err, &two) {
			got, _ = Number(two.Readings[0].Write)
			other, err = Number(two.Readings[1].Write)
		}
		if err != nil || got != want && (other != want || other == 0) {
			t.Fatalf("%s: got %s or %s, %v; want %s", s, got, other, err, want)
		}
	}
}
