package page

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/explain/overview"
)

func TestLongListsOfPlansHaveRanges(t *testing.T) {
	for names, want := range map[string]string{
		"p1 p2 p3 p4 p5 p6":                      "p1, p2, p3, p4, p5 and p6",
		"p7 p8 p9 p10 p11 p12 p13":               "p7 to p13",
		"truce p1 p2 p4 p5 p6 p8":                "truce, p1, p2, p4 to p6 and p8",
		"a-1 b-1 a-2 b-2 a-3 b-3 a-4":            "a-1 to a-4 and b-1 to b-3",
		"x2-08 x2-09 x2-10 x3-11 (p1) (p2) (p3)": "x2-08 to x2-10, x3-11 and (p1) to (p3)",
		"p3 p4 p5 p1 p2 q q":                     "p3 to p5, p1, p2, q and q",
	} {
		if got := overview.List(strings.Fields(names)); got != want {
			t.Errorf("%s: got %q, want %q", names, got, want)
		}
	}
}
