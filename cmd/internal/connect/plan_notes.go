package connect

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// faultNotes returns, by capital, the moves on a plan that were lost, and what is wrong with the node of a capital whose
// vote is missing. A cluster cannot know how its network was during a vote that has closed, so that is in the present tense.
func faultNotes(words report.Words, v *terms.PlanView, lost []*terms.Move, network func() *host.Network) map[string][]string {
	notes := map[string][]string{}
	add := func(id, note string) {
		if note != "" && !slices.Contains(notes[id], note) {
			notes[id] = append(notes[id], note)
		}
	}
	for _, m := range lost {
		add(m.Capital, report.MoveNoun(m)+" not recorded")
	}
	for _, stage := range words.Book().Plan(v).Stages {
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
	isSlow := func(f api.Fault) bool { return f.Do == api.FaultSlow }
	switch {
	case slices.Contains(n.Expelled, id):
		return "now expelled"
	case slices.Contains(n.Down, id):
		return "its node is not responding"
	case !n.CutOff(id):
		return ""
	case slices.ContainsFunc(n.Impaired(id), isSlow):
		return "its node is timing out on a slow link"
	}
	return "its node is now partitioned"
}

// retryText says how to retry each capital's last lost vote on an open plan.
func (s *Session) retryText(words report.Words, v *terms.PlanView, lost []*terms.Move, network func() *host.Network,
	o text.Options) string {
	page, lastRepair := text.NewPage(o), ""
	for i, m := range lost {
		isLaterVote := func(x *terms.Move) bool { return x.Capital == m.Capital && x.IsAnswer() }
		if v.Outcome != terms.Open || !m.IsAnswer() || slices.ContainsFunc(lost[i+1:], isLaterVote) {
			continue
		}
		if slices.Contains(network().Expelled, m.Capital) {
			continue
		}
		retry := "To retry " + words.Whose(m.Capital) + " " + report.MoveNoun(m)
		if repair := s.repairFor(network(), m.Capital); repair != "" {
			if repair != lastRepair {
				page.Para(text.Plain, "", "", repair+".")
			}
			retry, lastRepair = retry+" after that", repair
		}
		if m.If != nil { // a command without the condition would promise more
			page.Para(text.Plain, "", "", retry+", repeat its command with --if.")
			continue
		}
		page.Para(text.Plain, "", "", retry+":")
		page.Line("  " + text.Clean(voteCommand(m, v.Version)+DataFlag(NotesFolder(s.Config))))
	}
	return page.String()
}

// repairFor returns the next step for a capital whose node cannot record moves, and otherwise "".
func (s *Session) repairFor(n *host.Network, id string) string {
	isDown := slices.Contains(n.Down, id)
	switch {
	case !isDown && n.CanRecord(id):
		return ""
	case !isDown && len(BrokenLines(n)) > 0:
		return s.LineAdvice(n)
	case len(n.Down) > 0:
		return s.DownAdvice(n.Down...)
	}
	return ""
}

// voteCommand returns the command that casts a vote on the version that is shown.
func voteCommand(m *terms.Move, version int) string {
	command := fmt.Sprintf("parley %s %s --as %s", m.Verb, child.Quote(m.Plan), child.Quote(m.Capital))
	if version > 1 || m.Version != 0 {
		command += fmt.Sprint(" --version ", version)
	}
	for _, term := range m.Citing {
		command += " --citing " + child.Quote(term)
	}
	if m.Text != "" {
		command += " --saying " + child.Quote(m.Text)
	}
	return command
}
