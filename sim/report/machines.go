package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Machines returns what the machines of a run did. Nothing in it is a decision of the parties.
func Machines(run *Run) []wording.Line {
	run = run.complete()
	r, w := run.Report, wording.WordsIn(run.Scenario).InFileTimes(run.Report)
	w.Book.Know(run.known())
	var lines []wording.Line
	say := func(format string, args ...any) {
		lines = append(lines, wording.Line{Text: fmt.Sprintf(format, args...), Machine: true})
	}
	hasLate := slices.ContainsFunc(r.Timeline, func(it sim.Item) bool { return it.Move != nil && it.Move.Late })
	logged := terse.Only(r.Moves.Refused > 0 && !hasLate, " logged as") // the log also keeps the moves that the rules refuse
	moves := fmt.Sprintf("%s recorded, %d%s refused", text.Count(r.Moves.Recorded, "move"), r.Moves.Refused, logged)
	if r.On == string(sim.Direct) {
		say("This run applied the rules directly, without nodes. %s.", moves)
		return append(lines, nodeNotes(run)...)
	}
	leader := "there is no Raft leader"
	if r.Raft.Leader != "" {
		leader = w.Whose(r.Raft.Leader) + " node is the Raft leader"
	}
	messages := ", " + text.Count(r.Raft.Messages, "message")
	if r.On == string(sim.Cluster) {
		messages = "" // they are not counted
	}
	if r.Moves.Unknown > 0 {
		moves += fmt.Sprintf(", %d never recorded", r.Moves.Unknown)
	}
	if r.RelayedMoves > 0 {
		moves += fmt.Sprintf(". %s reached the leader through another node", text.Count(r.RelayedMoves, "move"))
	}
	all := len(run.Scenario.Charter.Capitals)
	nodes := text.Count(all, "node") + terse.Only(r.Raft.Voters < all, fmt.Sprintf(" (%s)", text.Count(r.Raft.Voters, "Raft voter")))
	say("%s, %s%s in %.1f s of Raft time. At the end, %s.",
		nodes, text.Count(r.Raft.Elections, "election"), messages, r.RaftTime.Seconds(), leader)
	say("%s.", moves)
	if slowest := slowest(w, r); slowest != nil {
		say("Slowest: %s.", strings.Join(slowest, ", "))
	}
	for _, x := range r.Waits {
		if line := w.Waited(&x); line != "" {
			say("%s", line)
		}
	}
	return append(lines, nodeNotes(run)...)
}

// nodeNotes returns what a reader must know about the nodes of a run, and no row says.
func nodeNotes(run *Run) (lines []wording.Line) {
	r, w := run.Report, wording.WordsIn(run.Scenario).InFileTimes(run.Report)
	say := func(format string, args ...any) {
		lines = append(lines, wording.Line{Text: fmt.Sprintf(format, args...), Machine: true})
	}
	if r.NotPlayed > 0 {
		say("Skipped %s because this run has no nodes. To inject faults, omit --on direct.", text.Count(r.NotPlayed, "fault"))
	}
	isTimeout := func(it sim.Item) bool { return isPlayedFault(&it, model.FaultTimeout) }
	if r.On == string(sim.Cluster) && slices.ContainsFunc(r.Timeline, isTimeout) {
		say("On real processes, a timeout is played as a leadership transfer, which first brings the node up to date.")
	}
	if r.Live != nil {
		say("Not checked, because the nodes of %s keep their disks locked: %s.",
			text.OneLine(r.Live.Directory), text.Join(r.Live.OmittedChecks, "and"))
		for _, sentence := range r.Live.Differences {
			say("%s", text.OneLine(sentence))
		}
	}
	if r.Unseeded {
		say("Raft could not be seeded, so elections may differ between replays. To fix this, set GODEBUG=randseednop=0.")
	}
	if r.Unsettled > 0 {
		say("Parley timed out %s waiting for Raft to settle, and continued with the script.", text.Count(r.Unsettled, "time"))
	}
	if moves := waitingMoves(w, r, ranOutOfTries); moves != "" {
		say("Parley gave up on %s after repeated message losses. Another seed may give a different result.", moves)
	}
	if r.NoQuorum || len(r.Voteless) > 0 {
		say("%s", noQuorum(w, r))
	}
	if p := run.Replays; p != nil {
		say("With the same seed: %s.", p)
		if p.RecordHashes > 1 {
			say("The replays produced different records. The seed does not control real-time events or a program's responses.")
		}
	}
	return lines
}

// noQuorum says why nothing could be recorded at the end of a run.
func noQuorum(w wording.Words, r *sim.Report) string {
	const technical = " This is a technical failure, not a political decision."
	if len(r.Voteless) > 0 {
		return "The run ended with too few Raft voters, so no more moves could be committed. Nodes still waiting to become voters: " +
			w.ListAll(r.Voteless) + "." + technical
	}
	if r.CannotCommit {
		return "A quorum was connected when the run ended, but it could not commit any more moves." + technical
	}
	return "The run ended without a quorum, so no more moves could be committed." + technical
}

// ranOutOfTries reports whether a move was late or lost because its retries on lossy links ran out.
func ranOutOfTries(m *sim.Played) bool {
	return m.OutOfTries && (!m.Fate.HasEnded() || m.Fate.Ended > m.Fate.Made)
}

// waitingMoves names the moves that were not recorded at once, and that pass a test.
func waitingMoves(w wording.Words, r *sim.Report, passes func(*sim.Played) bool) string {
	var moves []string
	for _, it := range r.Timeline {
		if m := it.Move; it.Kind == sim.ItemWaiting && passes(m) {
			move := w.WhoseAmid(m.Capital) + " " + wording.MoveNoun(&m.Move)
			if len(r.Plans) > 1 && m.Plan != "" {
				move += " (" + w.ListedPlan(m.Plan) + ")"
			}
			moves = append(moves, move)
		}
	}
	if len(moves) > wording.MostNamed {
		return text.Count(len(moves), "move")
	}
	return text.Join(moves, "and")
}
