package report

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/text"
)

// howToBeInTime is the remedy for a move that came after its vote had closed.
func (w warner) howToBeInTime(x *surprise.Surprise) string {
	longer := w.howToKeepOpen(x)
	if x.Kind == surprise.ClosedEarly && longer != "" {
		return "to keep the vote open, " + longer
	}
	when := "at " + w.ScriptTime(model.MillisOf(x.Ended.Sub(w.Scenario.Start)))
	if w.InRows {
		when = "on " + w.Since(x.Ended)
	}
	earlier := "schedule this step before the vote closes " + when
	if x.IsAdopted && x.Move.Verb == terms.VerbAmend {
		replace := `, or propose a new plan with "replaces: ` + scenarios.WriteText(x.Plan) + `"`
		return earlier + replace
	}
	return earlier + terse.Only(longer != "", ", or "+longer)
}

// howToKeepOpen says what to write so that a vote is still open for a move. It returns "" if nothing would help.
func (w warner) howToKeepOpen(x *surprise.Surprise) string {
	stage := x.VotingStage()
	isBeforeDeadline := x.Kind == surprise.ClosedEarly && hasDeadline(x)
	if stage == nil || x.Needed == 0 && !isBeforeDeadline {
		return ""
	}
	window := "window: " + x.Needed.String()
	closesEarly := x.AllHadVoted && stage.Decides == terms.AtClose
	switch {
	case w.hasVoteFlags && !closesEarly:
		return "use " + toCopy("--window "+x.Needed.String())
	case w.hasDefaultVote():
		return "add " + toCopy("procedure: {"+window+"}") + " at the top of the file"
	}
	var keys []string
	if x.Needed != 0 {
		keys = append(keys, toCopy(window))
	}
	if closesEarly {
		keys = append(keys, toCopy(fmt.Sprint("decides: ", terms.FailsAtDeadline)))
	}
	return "set " + strings.Join(keys, " and ") + " " + w.besideRule(x)
}

// toCopy quotes something that the reader is to write, and keeps it on one line.
func toCopy(line string) string { return text.Unbroken(`"` + line + `"`) }

func hasDeadline(x *surprise.Surprise) bool {
	stage := x.VotingStage()
	return stage != nil && (stage.Window != 0 || stage.Closes != 0)
}

// hasDefaultVote reports whether the file leaves out its procedure.
func (w warner) hasDefaultVote() bool { return w.implies("procedure") }

// writes reports whether the text of the file has a top-level key.
func (w warner) writes(key string) bool {
	_, found := w.places().Literal().At(key)
	return found
}

// implies reports whether only the long form of the file has a top-level key.
func (w warner) implies(key string) bool {
	_, found := w.places().At(key)
	return found && !w.writes(key)
}
