package page

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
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

// aboutMove says what a move is about, unless the rows of the terms do.
func aboutMove(m *sim.Played, w report.Words) (forms []string) {
	isRecorded := m.Outcome == "recorded"
	switch {
	case len(m.Set) > 0 && !isRecorded:
		forms = []string{": " + strings.Join(w.Articles(m.Set), "; ")}
	case m.If != nil:
		forms = []string{" if " + w.Condition(*m.If)}
	case len(m.Citing) > 0 && (m.Verb != terms.VerbVeto || !isRecorded): // a veto has its flag
		forms = []string{": " + w.Terms(m.Citing)}
	case m.Term != "":
		forms = []string{": " + w.Terms([]string{m.Term})}
	case m.Verb == terms.VerbReport:
		forms = []string{" " + w.Name(m.Against)}
	case len(m.Via) > 0:
		forms = []string{", relayed by " + w.List(m.Via), " via " + w.List(m.Via)}
	case m.Verb == terms.VerbSay && !m.Policy && len(m.Text) < 100:
		forms = []string{": " + text.Quoted(text.OneLine(m.Text))}
	}
	for i := range forms {
		forms[i] = text.Clean(forms[i])
	}
	return forms
}
