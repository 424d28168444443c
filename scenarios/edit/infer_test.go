package edit_test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestValuesGiveTheKind(t *testing.T) {
	for values, want := range map[string]string{
		"yes|false":                  "flag: true",
		"1|0":                        "quantity: 0..1",
		"1 ship|5 ships|3":           "quantity: 1..5, unit: ships",
		"7.5%|-2%":                   `quantity: -2..7.5, unit: "%"`,
		"6 months|0|2w|14 days":      "duration: [0h, 14d, 6mo]",
		"500m|800m":                  "choice: [500m, 800m]",
		"500 m":                      "choice: [500 m, None]",
		"5.000":                      "choice: [5.000, None]",
		"10 km|5 miles":              "choice: [10 km, 5 miles]",
		"38th parallel":              "choice: [38th parallel, None]",
		"yes|partly":                 `choice: ["yes", partly]`,
		`"1.10"|1.1`:                 "choice: [1.10, 1.1]",
		`"NO"`:                       `choice: ["NO", None]`,
		"0600":                       "choice: [0600, None]",
		"none":                       "choice: [none, Some]",
		"isle":                       "choice: [isle, None]",
		"[South, north]|isle|[]":     "set: [south, north, isle]",
		"[UN, OSCE]|[UN]|[north]|[]": `choice: ["UN, OSCE", UN, north, None]`,
	} {
		var texts []string
		for v := range strings.SplitSeq(values, "|") {
			texts = append(texts, "{x: "+v+"}")
		}
		file := testutil.FileWithPlans(texts...) + testutil.Format1
		s := testutil.ParseAfterHints(t, file)
		if got := spelling.WriteDeclaration(s.Charter.Terms); got != "{x: {"+want+"}}" {
			t.Errorf("%s: got %s, want %s", values, got, want)
		}
		declared, err := edit.Locate("", []byte(file)).EditedAfterDeclaration(nil)
		if long := testutil.ParseAfterHints(t, declared); err != nil || !reflect.DeepEqual([]any{long.Charter, long.Plans}, []any{s.Charter, s.Plans}) {
			t.Errorf("%s: the declaration has another meaning (%v):\n%s", values, err, declared)
		}
	}
}
