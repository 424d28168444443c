// Package scripts tests the command line as a shell uses it, mostly with the scripts in testdata/script.
package scripts

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestMain(m *testing.M) {
	harness.Main(m.Run)
}
