package stress_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/stress"
)

func TestAFileWithAPowerlessVetoIsRefused(t *testing.T) {
	const text = `format: 2
capitals: [a, b, c]
procedure: {rule: {share: 2/3, of: cast}, window: 3d, decides: at-close}
script: [{propose: truce, terms: {zone: wide}, by: a}, {veto: truce, by: b}]
`
	if _, err := stress.Test(t.Context(), []byte(text), stress.Options{}); err == nil || !strings.Contains(err.Error(), "no veto") {
		t.Errorf("got the error %v", err)
	}
}

func TestAnErrorNamesTheFile(t *testing.T) {
	const text = "format: 2\ncapitals: [a, b, c]\nscript: [{propose: truce, terms: {zone: wide}, by: d}]\n"
	for want, o := range map[string]stress.Options{
		"scenario.yaml:3:": {},
		"talks.yaml:3:":    {ID: "talks"},
		"mine.yml:3:":      {ID: "talks", File: "mine.yml"},
	} {
		if _, err := stress.Test(t.Context(), []byte(text), o); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got the error %v, want it to begin with %s", err, want)
		}
	}
}
