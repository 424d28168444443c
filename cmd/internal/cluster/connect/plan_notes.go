package connect

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// faultNotes returns, by capital, the moves on a plan that were lost, and what is wrong with the node of a capital whose
// vote is missing. A cluster cannot know how its network was during a vote that has closed, so that is in the present tense.
func faultNotes(words wording.Words, v *terms.PlanView, lost []lostMove, network func() *host.Network) map[string][]string {
	notes := map[string][]string{}
	add := func(id, note string) {
		if note != "" && !slices.Contains(notes[id], note) {
			notes[id] = append(notes[id], note)
		}
	}
	told := words.Book.Plan(v)
	for _, m := range lost {
		a := told.Answer(m.Capital)
		switch noun := wording.MoveNoun(m.Move); {
		case m.isUnknown && m.isOnExtension:
			add(m.Capital, noun+" on the extension not confirmed")
		case m.isUnknown && v.Outcome == terms.Open:
			add(m.Capital, noun+" not confirmed")
		case m.isOnExtension:
			add(m.Capital, noun+" on the extension not recorded")
		case a != nil && a.IsOnlyLate() && a.Refused.Move.Verb == m.Verb: // the table has a note on that retry too
			add(m.Capital, "an earlier "+noun+" was not recorded")
		default:
			add(m.Capital, noun+" not recorded")
		}
	}
	for _, stage := range told.Stages {
		isUnmet := !stage.Passed && (v.Outcome == terms.Open || v.Outcome == terms.Lapsed)
		for _, a := range stage.Answers {
			isMissed := isUnmet || a.BySilence() || stage.Passed && !stage.Early
			if isMissed && !a.IsMove() && !a.IsExpelled() { // the table says that already
				add(a.Capital, nodeNote(network(), a.Capital))
			}
		}
	}
	return notes
}

func nodeNote(n *host.Network, id string) string {
	switch {
	case slices.Contains(n.Expelled, id):
		return "now expelled"
	case slices.Contains(n.Down, id):
		return "its node is not responding"
	case n.TimesOut(id) && !n.ReachesQuorum(id):
		return "its node is timing out on a slow link"
	case !n.CutOff(id):
		return ""
	}
	return "its node is now partitioned"
}

// retryText says how to retry each capital's last lost vote on an open plan, or on its extension.
func (s *Session) retryText(words wording.Words, v *terms.PlanView, lost []lostMove, network func() *host.Network,
	o text.Options) string {
	page := text.NewPage(o)
	for i, m := range lost {
		isLaterVote := func(x lostMove) bool { return x.Capital == m.Capital && x.IsAnswer() }
		canCount := v.Outcome == terms.Open || m.isOnExtension && isOnOpenExtension(v, m.Move)
		if !canCount || !m.IsAnswer() || slices.ContainsFunc(lost[i+1:], isLaterVote) {
			continue
		}
		if slices.Contains(network().Expelled, m.Capital) {
			continue
		}
		retry := "To retry " + words.Whose(m.Capital) + " " + wording.MoveNoun(m.Move)
		if repair, isNeeded := s.repairFor(network(), m.Capital); isNeeded {
			page.Para(text.Plain, "", "", Paragraph(repair))
			retry += " after that"
		}
		if m.If != nil { // a command without the condition would promise more
			page.Para(text.Plain, "", "", retry+", repeat its command with --if.")
			continue
		}
		page.Para(text.Plain, "", "", retry+":")
		page.Line("  " + s.voteCommand(m.Move, v.Version))
	}
	return page.String()
}

// isOnOpenExtension reports whether a move would be an answer in a vote on extending an agreement.
func isOnOpenExtension(v *terms.PlanView, m *terms.Move) bool {
	return v.Agreement != nil && v.Agreement.Extension != nil && mayAnswerExtension(m)
}

// mayAnswerExtension is false for a consent, by which a capital joins the agreement.
func mayAnswerExtension(m *terms.Move) bool {
	return m.Verb == terms.VerbLift || m.IsAnswer() && m.Verb != terms.VerbConsent
}

// repairFor reports whether a capital's node needs a repair before it can record moves, and returns the next step.
// That is "" if the command has advised it already.
func (s *Session) repairFor(n *host.Network, id string) (step string, isNeeded bool) {
	isDown := slices.Contains(n.Down, id)
	switch {
	case !isDown && n.CanRecord(id):
		return "", false
	case !isDown && len(BrokenLines(n)) > 0:
		return s.LineAdvice(n), true
	case len(n.Down) > 0:
		return s.DownAdviceOnce(n.Down...), true
	}
	return "", false
}

// voteCommand returns the command that casts a vote on the version that is shown.
func (s *Session) voteCommand(m *terms.Move, version int) string {
	flags := advice.Flag("as", m.Capital)
	if version > 1 || m.Version != 0 {
		flags = append(flags, "--version", strconv.Itoa(version))
	}
	for _, term := range m.Citing {
		flags = append(flags, advice.Flag("citing", term)...)
	}
	if m.Text != "" {
		flags = append(flags, advice.Flag("saying", m.Text)...)
	}
	if s.CanActAs(m.Capital) {
		flags = append(flags, s.flagsFor(m.Capital)...)
	} else {
		flags = append(flags, s.DataFlag()...)
	}
	return advice.LineOn(string(m.Verb), m.Plan, flags...)
}
