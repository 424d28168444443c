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
