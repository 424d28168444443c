package parser_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

// mustParse parses a scenario. Sections that src leaves out, such as "capitals", come from
// defaultSections.
func mustParse(t *testing.T, src string) *model.Scenario {
	t.Helper()
	s, err := parser.Parse("-", []byte(withDefaults(src)))
	if err != nil {
		t.Fatalf("%v\nin\n%s", err, withDefaults(src))
	}
	return s
}
