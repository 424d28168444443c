package workbook

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// format is the code of a number format, such as #,##0 "km". It shows only what tells the meaning of a
// cell: a unit, padded digits, a fraction, the name of a month. Package grid never takes the rounded digits.
type format struct {
	sections          [][]token // for positive numbers, negative ones and zero
	isDate, isPercent bool
	isHours           bool // [h]:mm
	isPlain           bool // it has conditions, an exponent or months in another language, which are not shown
}

// token is a text that is shown as it is, or a run of one sign of the code, such as 00 or mmm.
type token struct {
	text    string
	literal bool
}

func (t token) is(signs string) bool { return !t.literal && strings.Contains(signs, t.text[:1]) }

func parseFormat(code string) *format {
	f := &format{sections: [][]token{nil}}
	add := func(text string, literal bool) {
		last := &f.sections[len(f.sections)-1]
		*last = append(*last, token{text, literal})
	}
	for rest := []rune(code); len(rest) > 0; {
		sign, n := unicode.ToLower(rest[0]), 1
		switch {
		case sign == '"':
			text, _, _ := strings.Cut(string(rest[1:]), `"`)
			add(text, true)
			n = len([]rune(text)) + 2
		case sign == '[':
			text, _, _ := strings.Cut(string(rest[1:]), "]")
			add(f.bracket(text), true)
			n = len([]rune(text)) + 2
		case sign == '\\' && len(rest) > 1:
			add(string(rest[1]), true)
			n = 2
		case sign == '_', sign == '*': // padding
			n = 2
		case sign == ';':
			f.sections = append(f.sections, nil)
		case strings.EqualFold(string(rest[:min(7, len(rest))]), "general"):
			add("#", false)
			n = 7
		case sign == 'e' && len(rest) > 1 && (rest[1] == '+' || rest[1] == '-'):
			f.isPlain = true
		case strings.ContainsRune("0#?.,/%ymdhs", sign):
			for n < len(rest) && unicode.ToLower(rest[n]) == sign {
				n++
			}
			add(strings.ToLower(string(rest[:n])), false)
			f.isDate = f.isDate || unicode.IsLetter(sign)
			f.isPercent = f.isPercent || sign == '%'
		case sign != '@':
			add(string(rest[0]), true)
		}
		rest = rest[min(n, len(rest)):]
	}
	f.isDate = f.isDate && !f.isHours
	return f
}

// bracket reads a colour, a condition, elapsed hours, or a currency with its language, such as $€-407.
// It returns what is shown.
func (f *format) bracket(text string) string {
	switch {
	case strings.HasPrefix(text, "$"):
		currency, language, _ := strings.Cut(strings.TrimPrefix(text, "$"), "-")
		language = strings.ToLower(language)
		isEnglish := strings.HasSuffix(language, "09") || strings.HasPrefix(language, "en") || language == "f800" || language == "x-sysdate"
		f.isPlain = f.isPlain || currency == "" && !isEnglish
		return currency
	case strings.IndexAny(text, "<>=") == 0:
		f.isPlain = true
	case strings.IndexAny(text, "hH") == 0:
		f.isHours = true
	}
	return ""
}

// show returns a number as the format shows it, without its sign, or "". A percentage is given in per cent.
func (f *format) show(n float64) string {
	if len(f.sections) == 0 || f.isPlain || math.Abs(n) > 1e15 {
		return ""
	}
	tokens := f.sections[0]
	if n < 0 && len(f.sections) > 1 {
		tokens = f.sections[1]
	}
	switch {
	case f.isDate:
		return showDate(n, tokens)
	case f.isHours && n >= 0:
		minutes := int64(math.Round(n * 24 * 60))
		return fmt.Sprintf("%d:%02d", minutes/60, minutes%60)
	}
	return showNumber(n, tokens)
}

func showDate(days float64, tokens []token) string {
	at := time.Date(1899, 12, 30+int(days), 0, 0, 0, 0, time.UTC)
	layouts := map[string]string{"yy": "06", "yyyy": "2006", "m": "1", "mm": "01", "mmm": "Jan", "mmmm": "January", "d": "2", "dd": "02", "ddd": "Mon", "dddd": "Monday"}
	var shown strings.Builder
	for _, t := range tokens {
		switch {
		case !t.is("ymdhs"):
			shown.WriteString(t.text)
		case layouts[t.text] == "": // a time of day
			return ""
		default:
			shown.WriteString(at.Format(layouts[t.text]))
		}
	}
	return shown.String()
}

func showNumber(n float64, tokens []token) string {
	first := slices.IndexFunc(tokens, func(t token) bool { return t.is("0#?") })
	if first < 0 {
		return ""
	}
	end := len(tokens)
	for !tokens[end-1].is("0#?,") {
		end--
	}
	digits := joined(tokens[first:end])
	if strings.Contains(joined(tokens[first:]), "?/") {
		return showFraction(n)
	}
	unscaled := strings.TrimRight(digits, ",")
	n /= math.Pow(1000, float64(len(digits)-len(unscaled))) // each comma at the end divides by a thousand
	whole, decimals, _ := strings.Cut(unscaled, ".")
	number := strconv.FormatFloat(math.Abs(n), 'f', strings.Count(decimals, "0"), 64)
	before, _, _ := strings.Cut(number, ".")
	padding := strings.Repeat("0", max(0, strings.Count(whole, "0")-len(before)))
	return joined(tokens[:first]) + padding + number + joined(tokens[end:])
}

// showFraction writes 2/3 or 1 1/2. It returns "" for a number that is no such fraction.
func showFraction(n float64) string {
	whole, part := math.Modf(n)
	for below := 2.0; n > 0 && part > 0 && below < 100; below++ {
		above := math.Round(part * below)
		if math.Abs(above/below-part) < 1e-9 {
			return strings.TrimPrefix(fmt.Sprintf("%.0f %.0f/%.0f", whole, above, below), "0 ")
		}
	}
	return ""
}

func joined(tokens []token) string {
	var all strings.Builder
	for _, t := range tokens {
		all.WriteString(t.text)
	}
	return all.String()
}
