package lesson

import (
	"fmt"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/sim/text"
)

// teaching has what only a teacher reads about each puzzle. The minutes and mistakes are estimates.
var teaching = map[string]struct {
	minutes           int
	solution, mistake string
}{
	"p-elect": {5,
		"Time out Kyiv. Click Next until it has won and committed its no-op.",
		"Students stop when Kyiv is elected. To commit, it still needs a follower's response to its no-op."},
	"p-depose": {10,
		"Reconnect Kyiv, time it out, and deliver its two requests.",
		"Students let Kyiv catch up before its timeout. Its log is then up-to-date, and it gets the votes."},
	"p-split": {10,
		"Time out Paris, Kyiv and Moscow. Deliver Paris's request to London, and Kyiv's to Washington.",
		"Students click Next, so both voters hear from the same candidate first. Counting its own vote, it then has three."},
	"p-three": {10,
		"Cut London off, and elect Paris. Cut Paris off, and elect Kyiv.",
		"Students leave the old leader connected. It steps down as soon as it sees the later term."},
	"p-stored": {10,
		"Deliver London's four requests, and lose the four responses.",
		"Students let two responses arrive. London counts its own copy too, so it then knows of a majority."},
	"p-save": {15,
		"Elect Washington, and keep going until the veto is committed and Paris has caught up. Then elect Paris.",
		"Students elect Paris first, and expect it to fetch the veto. Paris's entry 4 replaces the veto."},
	"p-shorter": {15,
		"Elect Paris, and keep going until Kyiv has its no-op. Cut Paris off, heal the link between London and Kyiv, " +
			"and elect Kyiv.",
		"Students ask for London's vote while all logs end in term 2. London then refuses, because its log is longer."},
	"p-stale": {20,
		"Submit the amendment at London. Deliver the entry to Paris, and the response to London. Elect Paris with Kyiv's vote, " +
			"before it hears from London again.",
		"Students depose London before it has committed the amendment, so its client is never told “recorded”."},
	"p-twice": {20,
		"Submit the amendment at London, deliver the entry to Paris, and crash London. Elect Paris, and keep going. Restart London, " +
			"let it catch up, retry, and keep going.",
		"Students crash London after it has responded, so its client already knows the result."},
	"p-erase": {40,
		"Give only Paris the veto, and cut London off. Elect Washington, and cut it off immediately. Elect Paris, " +
			"let its entries reach only Kyiv, and lose its message to London. Crash Paris and Kyiv. " +
			"Crash and restart Washington, reconnect it and London, time it out twice, and keep going.",
		"Students let London itself put the veto into three logs. That commits it (§5.3), even if London gets no response. " +
			"The third copy must come from a later leader."},
	"p-forget": {15,
		"Time out Paris and Kyiv. Let Paris win with London's vote. Crash and restart London, " +
			"and deliver Kyiv's request and the response.",
		"Students let Paris's no-op reach London first. London then refuses Kyiv, whose log is less up-to-date."},
	"p-shrink": {15,
		"Remove Washington and then Moscow, and let each removal commit. Crash both and Kyiv. Veto at London, and keep going.",
		"Students crash three nodes first. The first removal then needs three of four members, so it cannot be committed."},
	"p-undo": {20,
		"Remove Washington, and deliver that entry only to Paris. Cut London and Paris off, and elect Kyiv. " +
			"Reconnect both, and keep going.",
		"Students let London put the removal into three logs. That is a majority of the four members, so no later leader lacks it."},
	"p-unseen": {10,
		"Cut Kyiv off, veto at London, and let the veto commit. Take a snapshot at London, reconnect Kyiv, and keep going.",
		"Students take the snapshot before London has applied the veto. The veto then stays in the log, and is sent as an entry."},
	"p-empty": {15,
		"Cut Kyiv off, veto at London, and keep going until Paris has applied the veto. Take a snapshot at Paris. " +
			"Cut London off, heal the link between Paris and Kyiv, and elect Paris.",
		"Students take the snapshot before Paris knows that the veto is committed, so that entry stays in its log."},
	"p-behind": {10,
		"Cut Kyiv off, veto at London, and let the veto commit. Heal the link between Paris and Kyiv, and elect Kyiv.",
		"Students reconnect Kyiv and click Next before they time it out. Kyiv then catches up, so its election breaks nothing."},
	"p-mismatch": {20,
		"Cut London off, and veto there. Elect Paris, and keep going until Kyiv has its no-op. Elect Kyiv, reconnect London, " +
			"and let Kyiv's entry 5 reach it.",
		"Students reconnect London after only one election. Paris then sends its entry 4, which replaces the veto as usual. " +
			"The conflict must be at prevLogIndex, so it takes a second election."},
	"p-unsaved": {15,
		"Cut Kyiv off, veto at London, and stop as soon as London commits the veto. Crash and restart Paris. " +
			"Heal the link between Paris and Kyiv, and elect Kyiv.",
		"Students crash Paris after it has learned that the veto is committed. Paris has then saved the entry, and refuses Kyiv."},
}

// PuzzleNotes returns the teacher's notes on the puzzle that [FindPuzzle] finds for a word, or "".
func PuzzleNotes(word string, o text.Options) string {
	l := FindPuzzle(word)
	if l == nil {
		return ""
	}
	p, notes, page := stage.PuzzleNamed(l.ID), teaching[l.ID], text.NewPage(o)
	section := func(heading, body string) {
		page.Gap()
		page.Para(text.Bold, "", "", heading)
		page.Para(text.Plain, "  ", "  ", body)
	}
	section(fmt.Sprintf("Puzzle %s: %s", shortName(l), p.Title), p.Task)
	page.Line("  #stage=" + p.ID)
	section("Raft paper, "+p.Paper, p.Remark)
	section("Time", fmt.Sprintf("About %d minutes.", notes.minutes))
	section("A solution", notes.solution)
	page.Line("  #stage=" + p.Solution)
	section("Common mistake", notes.mistake)
	section("Question and answer", p.Ask)
	for _, option := range p.Options {
		verdict := "Wrong"
		if option.Is == p.Answer {
			verdict = "Right"
		}
		page.Para(text.Plain, "  - ", "    ", fmt.Sprintf("%s (%s): “%s” %s", verdict, option.Is, option.Says, option.Why))
	}
	return page.String()
}
