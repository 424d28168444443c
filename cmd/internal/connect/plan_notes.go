package connect

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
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
			if isMissed := isUnmet || a.BySilence() || stage.Passed && !stage.Early; isMissed && !a.IsMove() {
				add(a.Capital, nodeNote(network(), a.Capital))
			}
		}
	}
	return notes
}

func nodeNote(n *host.Network, id string) string {
	isSlow := func(f api.Fault) bool { return f.Do == api.FaultSlow }
	switch {
	case slices.Contains(n.Down, id):
		return "its node is not responding"
	case !n.CutOff(id):
		return ""
	case slices.ContainsFunc(n.Impaired(id), isSlow):
		return "its node is now too slow for Raft"
	}
	return "its node is now partitioned"
}

// retryText says how to retry each capital's last lost vote on an open plan.
func retryText(c *cli.Context, words report.Words, v *terms.PlanView, lost []*terms.Move, network func() *host.Network) (told string) {
	for i, m := range lost {
		isLaterVote := func(x *terms.Move) bool { return x.Capital == m.Capital && x.IsAnswer() }
		if v.Outcome != terms.Open || !m.IsAnswer() || slices.ContainsFunc(lost[i+1:], isLaterVote) {
			continue
		}
		told += text.OneLine("To retry " + words.Whose(m.Capital) + " " + report.MoveNoun(m))
		then := ","
		if repair := repairFor(network(), m.Capital); repair != "" {
			then = `, run "parley ` + repair + text.Clean(dataAsTyped(c)) + `", then`
		}
		if m.If != nil { // a command without the condition would promise more
			told += then + " repeat its command, with --if.\n"
		} else {
			told += strings.TrimSuffix(then, ",") + ":\n  " + text.Clean(voteCommand(m, v.Version)+dataAsTyped(c)) + "\n"
		}
	}
	return told
}

// repairFor returns the command after which a capital's node can record moves again, or "" if it can now.
func repairFor(n *host.Network, id string) string {
	switch {
	case len(n.Running) == 0:
		return "up"
	case slices.Contains(n.Down, id):
		return "restart"
	case n.CanRecord(id):
		return ""
	case len(n.Impaired(id)) == 0 && len(n.Down) > 0:
		return "restart"
	case n.CutOff(id):
		return "heal"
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

// dataAsTyped returns the flag --data after a space, unless the next command finds the cluster without it.
func dataAsTyped(c *cli.Context) string {
	if data := console.ValueOf(c, "data"); data != "" && data != os.Getenv("PARLEY_DATA") {
		return " --data " + child.Quote(data)
	}
	return ""
}
