package scenarios

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
)

// mustParse parses a scenario. Sections that src leaves out, such as "capitals", come from
// defaultSections.
func mustParse(t *testing.T, src string) *Scenario {
	t.Helper()
	s, err := Parse("-", []byte(withDefaults(src)))
	if err != nil {
		t.Fatalf("%v\nin\n%s", err, withDefaults(src))
	}
	return s
}

func checkEqual(t *testing.T, what string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		g, _ := json.Marshal(got) // JSON shows the values behind pointers, but %+v does not
		w, _ := json.Marshal(want)
		t.Errorf("%s:\ngot  %s\nwant %s", what, g, w)
	}
}

// withTexts returns a short file with a plan for each text.
func withTexts(texts ...string) string {
	file := "capitals: [north, south, isle]\n" + shortProcedure + "plans:\n"
	for i, text := range texts {
		file += fmt.Sprintf("  p%d: {terms: %s}\n", i, text)
	}
	return file
}
