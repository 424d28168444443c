// Package manual tests that the commands, links and tables in the manual are right.
package manual

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/browser"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestMain(m *testing.M) {
	harness.Main(func() int { return browser.Run(m) })
}
