//go:build js

package workbook

import (
	"errors"

	"github.com/parley-sim/parley/sim/internal/grid"
)

// Read cannot read a workbook in a browser.
func Read([]byte, string, func(*grid.Grid) bool) (*grid.Grid, error) {
	return nil, errors.New("this page cannot open a workbook. Copy its cells and paste them here, or save it as CSV")
}
