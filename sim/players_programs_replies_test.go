package sim

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnAmbiguousReplyIsRefused(t *testing.T) {
	for line, want := range map[string]string{
		`{"MOVES": [], "note": 1}`:                        "<nil>",
		`{"moves": [{"veto": "a"}], "Moves": []}`:         `"Moves" is given twice`,
		`{"moves": [], "wake": "1h", "wake": "9d"}`:       `"wake" is given twice`,
		`{"moves": [{"consent": "a", "consent": "b"}]}`:   `"moves.0.consent" is given twice`,
		`{"moves": [{"say": "cut \ud83d"}]}`:              `in "moves.0.say"`,
		"{\"moves\": [{\"say\": \"not \xff in UTF-8\"}]}": `in "moves.0.say"`,
	} {
		if _, err := (&program{protocol: protocol2}).read([]byte(line)); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %s", line, err, want)
		}
	}
	if _, err := readHello([]byte(`{"type": "hello", "protocol": 1, "Protocol": 2}`)); err == nil {
		t.Error("a greeting with two versions is accepted")
	}
}
