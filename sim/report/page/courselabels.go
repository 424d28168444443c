package page

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
)

// wordsOfVote returns the labels of a vote that opens, the longest first.
func wordsOfVote(e *terms.Event, isAgain bool) []string {
	stage := report.Clean(e.Stage)
	if strings.Trim(stage, "0123456789") == "" { // a stage without a name has its number
		stage = "stage " + stage
	}
	forms := []string{"open: " + stage, stage}
	switch {
	case isAgain:
		forms = []string{"open again"}
	case e.Stage == "1":
		forms = []string{"open"}
	}
	return slices.Compact(append(forms, "open"))
}
