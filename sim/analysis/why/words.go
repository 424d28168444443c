package why

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/wording"
	prose "github.com/parley-sim/parley/sim/text"
)

// words writes capitals, plans, terms and times as the run's report does. Its own methods write
// what only this package needs.
type words struct {
	wording.Words
	usesSeconds bool // see [model.Scenario.UsesSeconds]
}

func wordsIn(s *model.Scenario) words { return words{wording.WordsIn(s).NamingRounds(), s.UsesSeconds} }

// day writes "day 6". In a scenario that uses seconds, the day alone says too little, so it adds the time.
func (w words) day(at terms.Instant) string {
	if w.usesSeconds {
		return fmt.Sprintf("day %d %s", w.Day(at), w.Clock(at))
	}
	return fmt.Sprintf("day %d", w.Day(at))
}

// termName names a term by its title, or by its id if it has none.
func (w words) termName(id string) string { return w.Terms([]string{id}) }

// statusText writes the state of a plan at the end of a run: "EXPIRED on 1 December 2023, 05:00".
func statusText(w wording.Words, v *terms.PlanView) string {
	state, rest, _ := w.OwnState(v)
	if a := v.Agreement; a != nil && (a.Status == terms.Expired || a.Status == terms.Collapsed) {
		state = "ADOPTED, then " + state
	}
	return state + rest
}

// endingText writes an outcome: "adopted on day 2 in version 3, in force until day 30".
func (w words) endingText(e *Ending) string {
	text, until := string(e.Outcome), " on "
	if e.DecidedAt != nil {
		text += " on " + w.day(*e.DecidedAt)
	}
	if e.Version > 1 {
		text = fmt.Sprintf("version %d %s", e.Version, text)
	}
	switch e.Agreement {
	case "":
		return text
	case terms.Awaiting:
		return text + ", not yet in force"
	case terms.InForce:
		text, until = text+", in force", " until "
	default:
		if e.ReplacedBy != "" {
			text += ", replaced by " + w.Plan(e.ReplacedBy)
		} else {
			text += ", " + string(e.Agreement)
		}
	}
	if e.Until == nil {
		return text
	}
	last := *e.Until
	if e.Agreement == terms.InForce && !w.usesSeconds {
		last-- // what ends at midnight holds until the day before, as in the report
	}
	return text + until + w.day(last)
}

// inStage writes " in stage 1" or, if the file names the stage, " in the stage “parties”".
func inStage(name string) string {
	if strings.Trim(name, "0123456789") == "" {
		return " in stage " + name
	}
	return " in the stage " + prose.Quoted(name)
}
