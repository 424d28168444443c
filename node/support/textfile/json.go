package textfile

import (
	"encoding/json"
	"errors"
	"regexp"
	"sort"
	"strings"
	"unicode/utf8"
)

// JSON reads a file that must be one JSON value, and returns it for package json. It decodes as
// [Decode] does, and applies [Plain] outside of strings. The error is an [*Error]: for a mistake of
// syntax, it has the line, and says what to do.
func JSON(src []byte) ([]byte, error) {
	f, err := Decode(src)
	if err != nil {
		return nil, err
	}
	if json.Valid([]byte(f.Text)) {
		return []byte(f.Text), nil
	}
	text := stringOrOdd.ReplaceAllStringFunc(f.Text, func(s string) string {
		if s[0] == '"' {
			return s
		}
		return Plain(s)
	})
	var syntax *json.SyntaxError
	switch err := json.Unmarshal([]byte(text), new(json.RawMessage)); {
	case !errors.As(err, &syntax):
		return []byte(text), nil
	case strings.TrimSpace(text) == "":
		return nil, &Error{Text: "the file is empty"}
	}
	first := json.NewDecoder(strings.NewReader(text))
	if first.Decode(new(json.RawMessage)) == nil {
		rest := strings.TrimLeft(text[first.InputOffset():], " \t\r\n")
		return nil, errorAt(text, len(text)-len(rest), "unexpected text after the JSON value")
	}
	// syntax.Offset differs between versions of Go, so search for the first byte that cannot stand.
	at := sort.Search(len(text), func(i int) bool { return !canBeginJSON(text[:i+1]) })
	if at == len(text) {
		return nil, &Error{Text: "unexpected end of JSON"}
	}
	return nil, errorAt(text, at, "invalid JSON: %s", jsonMistake(text[:at], text[at:], syntax))
}

// canBeginJSON reports whether a text lacks at most its end to be JSON.
func canBeginJSON(text string) bool {
	err := json.NewDecoder(strings.NewReader(text)).Decode(new(json.RawMessage))
	return !errors.As(err, new(*json.SyntaxError))
}

// stringOrOdd matches a JSON string, or a character beyond ASCII outside of one.
var stringOrOdd = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|[^\x00-\x7f]`)

var (
	openEscape   = regexp.MustCompile(`\\(u[[:xdigit:]]{0,3})?$`)
	decimalComma = regexp.MustCompile(`\d,$`)
)

// jsonMistake says what is wrong where the text "rest" begins.
func jsonMistake(before, rest string, err error) string {
	r, _ := utf8.DecodeRuneInString(rest)
	last := before[max(0, len(before)-5):]
	switch {
	case openEscape.MatchString(last):
		return `a backslash starts an escape sequence; use \\ or / in paths`
	case decimalComma.MatchString(last) && r >= '0' && r <= '9':
		return "numbers cannot contain commas; use a decimal point (0.6) and no thousands separators"
	case strings.HasSuffix(strings.TrimSpace(before), ",") && (r == '}' || r == ']'):
		return "remove the trailing comma before the closing bracket"
	case strings.ContainsRune("“”„‘’«»'", r):
		return `strings need straight double quotes ("), not ` + string(r)
	case r == '#' || r == '/':
		return "comments are not allowed; remove this one"
	case r == '`':
		return "remove the Markdown code fences (lines with three backticks)"
	}
	return err.Error()
}
