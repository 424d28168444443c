// Package reports tests that what the commands report is true of the record, and the same in every output.
package reports

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestMain(m *testing.M) {
	harness.Main(m.Run)
}
