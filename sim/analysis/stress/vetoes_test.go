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
