package textfile

import (
	"fmt"
	"strings"
	"testing"
)

// TestAMistakeInJSONIsFoundAtEachPlace must pass under each version of Go, whose parsers differ.
func TestAMistakeInJSONIsFoundAtEachPlace(t *testing.T) {
	const whole = "{\n\"a\": [1.5e3,\ntrue,\nnull],\n\"b\": \"\\u00e9\\n\"\n}"
	for i := 1; i < len(whole); i++ {
		before := whole[:i]
		if _, err := JSON([]byte(before)); !strings.Contains(fmt.Sprint(err), "unexpected end of JSON") {
			t.Errorf("%q: got %v, want a missing end", before, err)
		}
		broken := before + `\q\q` + whole[i:]
		want := fmt.Sprintf("line %d: invalid JSON", 1+strings.Count(before, "\n"))
		if _, err := JSON([]byte(broken)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %q", broken, err, want)
		}
	}
}

func TestUnmarshalDoesNotGuess(t *testing.T) {
	for src, want := range map[string]string{
		`{"A_B": "x", "list": [{"N": 1}], "other": 1}`: "<nil>",
		"{\"a_b\": \"x\",\n\"a_b\": \"y\"}":            `line 2: "a_b" is given twice`,
		"{\"list\": [{\"n\": 1,\n\n\"N\": 2}]}":        `line 3: "list.0.N" is given twice`,
		`{"other": {"x": 1, "\u0078": 2}}`:             `"other.x" is given twice`,
		`{"a_b": "\ud83d"}`:                            `in "a_b": \ud83d is only half of a character`,
		`{"a_b": "\ude00 and more"}`:                   `in "a_b": \ude00 is only half of a character`,
		"{\"a_b\": \"\xff\"}":                          `in "a_b": invalid UTF-8`,
		`{"list": [{"n": 1.5}]}`:                       `"list.0.n" has 1.5 where a whole number is expected`,
		`{"a_b": true}`:                                `"a_b" has true or false where a string is expected`,
		`{"a_b": "x"}}`:                                "unexpected text after",
	} {
		var v struct {
			AB   string `json:"a_b"`
			List []struct{ N int }
		}
		err := Unmarshal([]byte(src), &v)
		if !strings.Contains(fmt.Sprint(err), want) || err == nil && (v.AB != "x" || v.List[0].N != 1) {
			t.Errorf("%q: got %+v, %v, want %s", src, v, err, want)
		}
	}
}
