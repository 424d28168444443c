package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
)

// TestMostPlansAndTerms checks that one plan or term too many is the only problem that is reported.
func TestMostPlansAndTerms(t *testing.T) {
	for _, c := range []struct {
		key, entry string
		most       int
	}{{"plans", "{}", 1000}, {"terms", "{flag: true}", 2000}} {
		var b strings.Builder
		b.WriteString("scenario: x\ncapitals: {a: }\nprocedures: {p: {stages: [{rule: unanimous}]}}\n" + c.key + ":\n")
		for i := range c.most {
			fmt.Fprintf(&b, "  x%d: %s\n", i, c.entry)
		}
		if _, err := scenarios.Parse("-", []byte(b.String())); err != nil {
			t.Errorf("%d %s: %v", c.most, c.key, err)
		}
		_, err := scenarios.Parse("-", []byte(b.String()+"  more: "+c.entry+"\nscript: [{at: 0h, propose: nothing, by: a}]"))
		want := fmt.Sprintf("-:4:1: too many %s (%d); at most %d are allowed", c.key, c.most+1, c.most)
		if err == nil || !strings.HasPrefix(err.Error(), want) || strings.Contains(err.Error(), "nothing") {
			t.Errorf("got the error %v, want only %q", err, want)
		}
	}
}
