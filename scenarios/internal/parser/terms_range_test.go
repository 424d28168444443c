package parser_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestTheFirstMessageShowsHowARangeIsWritten(t *testing.T) {
	for _, term := range []string{"0-90", "90", "number", "[0, 90]", "{min: 0, max: 90}", "{range: [0, 90]}", "{type: number}", "{unit: days}",
		"{quantity: 90}", "{quantity: [0, 90]}", "{quantity: {min: 0, max: 90}}", "{quantity: }", "{quantity: true}", "{quantity: any}", "{quantity: days}"} {
		_, err := scenarios.Parse("-", []byte("scenario: a\ncapitals: [north, south]\nterms:\n  length: "+term+"\n"))
		var all *model.Errors
		if !errors.As(err, &all) {
			t.Fatalf("%s: got the error %v, want mistakes", term, err)
		}
		if first := all.Problems[0]; !strings.Contains(first.Text+first.Hint, "0..90") {
			t.Errorf("%s: the first message lacks 0..90: %s", term, first)
		}
	}
}
