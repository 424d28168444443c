package stage

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Scene is a short play. All begin alike: London leads, and its proposal is committed.
type Scene struct {
	ID     string `json:"id"`
	Title  string `json:"title"`
	Client int    `json:"client,omitempty"` // the capital that is selected when the scene opens
	about  string
	cues   []cue
}

// Scenes returns the scenes, in the order of a lecture.
func Scenes() []Scene {
	return []Scene{
		{"election", "Election", london, "The leader is about to crash. Who will replace it, and with whose votes?", []cue{
			press("crash", london), press("timeout", paris), settle}},
		{"split", "Split vote", london, "The leader is about to crash, and two followers will time out together.", []cue{
			press("crash", london), press("timeout", paris), press("timeout", moscow),
			arrive(paris, kyiv), arrive(moscow, washington), settle,
			remark("Real election timeouts are random", "Each node picks a new timeout for every election, "+
				"so one node usually starts well before the others, and repeated split votes are rare."),
			press("timeout", moscow), untilLeads(moscow)}},
		{timedScene, "Random timeouts", london,
			fmt.Sprintf("London is about to crash, with timeouts of %d to %d ms. Click Run. %s",
				shortestTimeout, narrowTimeout, whoseClock), narrowTimeouts()},
		{"parted", "Partitioned leader", london,
			"A network partition is about to cut the leader off from the majority, but it will still accept a write.", []cue{
				partition(london, paris), press("consent", london), settle, press("timeout", kyiv), settle, healAll, settle}},
		{"lost", "Lost message", london,
			"Paris is about to consent, but the message carrying that entry to Kyiv will be lost.", []cue{
				press("consent", paris), arrive(paris, london), lose(london, kyiv), settle}},
		{"veto", "Veto", london, "Two nodes are about to crash. Can the other three still commit a veto?", []cue{
			press("crash", kyiv), press("crash", washington), press("veto", moscow), settle}},
		{"rejoin", "Rejoining node", london,
			"Washington is about to be isolated, and will time out twice. What happens when it rejoins?",
			[]cue{
				press("isolate", washington), press("timeout", washington), settle, press("timeout", washington), settle,
				press("reconnect", washington), settle, press("timeout", washington), untilLeads(washington),
				remark("Washington's return has deposed a leader that had a majority all along",
					"Pre-votes prevent this: a node raises its term only if a majority would vote for it. "+
						"The visualizer turns them off to match the paper.")}},
		{"figure8", "Figure 8", london, "Can an entry that a majority has stored still be lost? " +
			"London through Washington correspond to S1 to S5 in figure 8 of the Raft paper.", figure8()},
		{"late", "Late message", london,
			"A message to Kyiv is about to be held back until later ones have overtaken it. Does it undo them?", lateMessage()},
		{"overlap", "Overlap", london,
			"London is about to commit an entry, then crash before any other node finds out. Can the entry be lost?", overlap()},
		{"revote", "Second vote", london,
			"Kyiv is about to vote, crash and restart. Can a second candidate get its vote in the same term?",
			secondVote()},
		{"stale", "Stale read", london,
			"London is about to be isolated, and the others will amend the buffer. What does its client read?",
			staleRead()},
		{"fate", "Unknown fate", london,
			"London is about to amend the buffer, then crash before it responds. Can its client safely retry?",
			unknownFate()},
		{"leave", "Leader leaves", london,
			"London is about to remove itself from the cluster. Who commits that entry?", leaderLeaves()},
		{"join", "Adding a crashed node", london,
			"The cluster is about to shrink to three members. Can adding a fourth do harm?",
			crashedNodeJoins()},
		{"snapshot", "Snapshot", london,
			"Paris is about to discard entries. How can it restart, or bring another node up to date?",
			slices.Concat(restartFromSnapshot(), catchUpBySnapshot())},
		{"compacted", "Compacted retry", kyiv,
			"Kyiv's client will retry a move whose entry was discarded. Does the move count twice?",
			compactedRetry()},
	}
}

// timedScene begins with running timers, whose longest timeout is narrowTimeout.
const (
	timedScene    = "timeouts"
	narrowTimeout = 155
)

func narrowTimeouts() []cue {
	return []cue{
		wait(func(s *Stage) bool { return s.clock.now > heartbeatPause }), press("crash", london),
		wait(func(s *Stage) bool { return s.shown[paris].term == 4 }),
		remark("Two terms have had no leader",
			"The timeouts are so close that each node votes for itself before a request arrives. "+
				"Now set Timeouts to 150–300 ms, and click Run."),
	}
}

func staleRead() []cue {
	return []cue{
		press("isolate", london), press("timeout", paris), settle, press("amend", paris), settle,
		remark("A local read at London is stale: it returns 20 km",
			"Paris's client has been told that 10 km is recorded. London cannot know this, and still believes it is the leader."),
		press("read", london), settle,
		remark("A read through the log hangs",
			"London cannot commit its entry, so its client gets no response rather than a stale one."),
		press("reconnect", london), settle, press("read", london), settle,
		remark("London's second read returns 10 km",
			"ReadIndex avoids this log entry: a leader that has committed in its term notes its commit index, "+
				"confirms its leadership with a majority, and responds once it has applied that index."),
	}
}

func unknownFate() []cue {
	return []cue{
		press("amend", london), arrive(london, paris), arrive(london, kyiv), arrive(london, moscow), arrive(london, washington),
		press("crash", london),
		remark("The client does not know whether its amendment to 10 km was committed",
			"The client would have seen the same result if no other node had received the entry."),
		press("timeout", paris), settle, press("amend", paris), settle, press("restart", london), settle,
		remark("The amendment took effect, and Paris has since set the buffer to 30 km",
			"London's client was never told. It will retry, with the same serial number."),
		press("retry", london), settle,
		remark("The amendment is in the log twice but applied once: the buffer stays at 30 km",
			"Each state machine recognizes the serial number and returns its original response. "+
				"Otherwise the retry would have undone Paris's amendment."),
	}
}

func leaderLeaves() []cue {
	return []cue{
		change("remove", london, london), settle,
		remark("London has committed an entry without counting itself",
			"A node uses the last configuration in its log, committed or not. So London needed three of the other four."),
		press("timeout", paris), untilLeads(paris),
		remark("The four remaining members have a new leader",
			"hashicorp/raft changes one member at a time, so an old and a new majority always share a node. "+
				"It does not use the joint consensus of §6 of the paper."),
	}
}

func crashedNodeJoins() []cue {
	return []cue{
		change("remove", london, washington), settle, change("remove", london, moscow), settle,
		press("crash", kyiv), press("crash", moscow),
		remark("London and Paris can still commit",
			"They are two of the three members. Next, London will add Moscow, which is down."),
		change("add", london, moscow), settle,
		remark("Adding a node has stopped all commits",
			"London now needs three of four members, and only two are running. "+
				"It cannot remove Moscow again until the addition is committed."),
		press("restart", moscow), settle,
		remark("Commits have resumed now that Moscow has caught up",
			"That is why a new node should catch up before it counts towards the majority (§6)."),
	}
}

func restartFromSnapshot() []cue {
	return []cue{
		press("amend", london), settle, press("snapshot", paris),
		remark("Paris has compacted its log without asking the leader",
			"A snapshot covers only committed entries, so no leader can contradict it (§7)."),
		press("amend", london), settle, press("crash", paris), press("restart", paris),
		remark("Paris has its snapshot's 10 km before any message arrives", "To get back to 30 km, it must replay only entry 5."),
		settle,
	}
}

func catchUpBySnapshot() []cue {
	return []cue{
		press("isolate", london), press("amend", london), press("amend", london), press("amend", london),
		press("timeout", paris), settle, press("amend", paris), settle, press("snapshot", paris),
		remark("London needs Paris's entries 6 and 7, which Paris has discarded",
			"London's own entries 6 to 8 are from term 2, and were never committed."),
		press("reconnect", london), settle,
		remark("London has Paris's state, without ever storing Paris's entries",
			"Its log conflicted with the snapshot at index 7, so even entry 8 had to go (figure 13)."),
	}
}

func compactedRetry() []cue {
	return []cue{
		press("amend", kyiv), arrive(kyiv, london), press("crash", kyiv), settle,
		press("amend", london), settle, press("snapshot", london), press("restart", kyiv), settle,
		remark("Neither London's log nor Kyiv's has the amendment to 10 km",
			"It took effect before London set 30 km, but Kyiv's client was never told. It will retry, with the same serial number."),
		press("retry", kyiv), settle,
		remark("The retry has changed nothing: the buffer stays at 30 km",
			"The clients' serial numbers are part of the state, so they were in the snapshot. "+
				"Without them, Kyiv would have gone back to 10 km."),
	}
}

func lateMessage() []cue {
	return []cue{
		press("consent", london), holdBack(london, kyiv), settle, press("consent", paris), settle,
		remark("The first message with entry 4 is still held back",
			"Kyiv has entries 4 and 5 by now, and knows that both are committed. The old message arrives next."),
		release, arrive(kyiv, london),
		remark("The late message has done no harm",
			"If Kyiv had truncated its log after the message's last entry, it would have lost committed entry 5. "+
				"That is why a follower truncates only where the terms conflict."),
	}
}

func overlap() []cue {
	return []cue{
		press("consent", london), lose(london, moscow, washington),
		arrive(london, paris), arrive(london, kyiv), arrive(paris, london), arrive(kyiv, london), press("crash", london),
		remark("Entry 4 is committed, and no running node knows it",
			"Paris and Kyiv have stored it. Moscow and Washington lack it, and Moscow will time out first."),
		press("timeout", moscow), settle,
		remark("Moscow cannot win: two majorities always share a node",
			"Any three voters include London, Paris or Kyiv, which have entry 4. "+
				"None of them votes for a candidate whose log is behind its own."),
		press("timeout", paris), until(func(s *Stage) bool { return s.shown[paris].commit >= 4 }),
		remark("Entry 4 has survived the leader's crash",
			"Paris never learned that London had committed it. But a leader keeps its whole log, "+
				"so Paris committed the entry along with its own entry 5."),
	}
}

func secondVote() []cue {
	return []cue{
		press("timeout", paris), press("timeout", moscow), arrive(moscow, washington), arrive(washington, moscow),
		arrive(paris, kyiv), arrive(kyiv, paris), arrive(paris, london), arrive(london, paris),
		remark("Paris has won with Kyiv's vote, and Moscow needs only one more",
			"Moscow's vote request is still on its way to Kyiv."),
		press("crash", kyiv), press("restart", kyiv), arrive(moscow, kyiv), arrive(kyiv, moscow),
		remark("Kyiv's saved vote has prevented a second leader",
			"A node stores currentTerm and votedFor before it responds. Had Kyiv forgotten its vote, "+
				"it would have given Moscow a third vote, and term 3 would have two leaders."),
	}
}

// figure8 follows the paper's figure, with index 4 in place of its index 2. A node that restarts learns the
// present term from a late message, which saves it an election that it would lose.
func figure8() []cue {
	return []cue{
		press("consent", london), arrive(london, paris), arrive(paris, london), lose(london, kyiv, moscow, washington),
		remark("Figure 8 (a): only London and Paris have entry 4 from term 2",
			"Two out of five is not a majority, so the entry is not committed."),

		press("crash", london), press("timeout", washington),
		arrive(washington, paris), arrive(washington, kyiv), arrive(washington, moscow),
		arrive(paris, washington), arrive(kyiv, washington), arrive(moscow, washington),
		lose(washington, london, paris, kyiv, moscow),
		remark("Figure 8 (b): Washington has a different entry 4, from term 3",
			"No other node has this entry. Washington's vote request is still on its way to London."),

		press("crash", washington), press("restart", london), arrive(washington, london), press("timeout", london), untilLeads(london),
		arrive(moscow, london), lose(london, paris, moscow), arrive(london, kyiv), arrive(kyiv, london), arrive(london, kyiv), arrive(kyiv, london),
		remark("Figure 8 (c): entry 4 from term 2 is in three logs, and is not committed",
			"hashicorp/raft sends its no-op (entry 5) with the old entry, so a node acknowledges both or neither. "+
				"London therefore knows of only two copies. Even if it knew of all three, it could not commit yet."),

		press("crash", london), press("restart", washington), arrive(london, washington), press("timeout", washington), untilLeads(washington),
		until(func(s *Stage) bool { return s.shown[washington].commit > 0 }),
		remark("Figure 8 (d): an entry that a majority had stored is replaced",
			"That is why a leader counts copies only for entries from its own term. Had London's entry 5 reached a majority, "+
				"as in (e), entry 4 would have been committed with it, and Washington could not have won."),
	}
}

// sceneOf returns a scene of the menu or of an exercise, or free play.
func sceneOf(id string) (scene Scene, found bool) {
	if i := slices.IndexFunc(Scenes(), func(x Scene) bool { return x.ID == id }); i >= 0 {
		return Scenes()[i], true
	}
	if exercise := taskOf(id); exercise != nil {
		return exercise.Scene, true
	}
	return Scene{about: "Click a node or a link, or choose a scene."}, id == "" || sizeIn(id) > 0
}

// HasScene reports whether an address can begin with a word.
func HasScene(id string) bool {
	_, found := sceneOf(id)
	return found || id == noScene || puzzleIn(id) != nil
}

// Open starts a stage, and returns its first frame. The scene can be "", a puzzle, or free play such as "free4"
// or "free3-without-storage". The caller must call Close.
func Open(scene string) (*Stage, Frame, error) {
	if p := puzzleIn(scene); p != nil {
		s, first := p.open(scene)
		return s, first, nil
	}
	chosen, found := sceneOf(scene)
	if !found {
		return nil, Frame{}, fmt.Errorf("unknown scene %.40q. Choose a scene from the menu, or a cluster of %d to %d nodes",
			scene, fewestNodes, mostNodes)
	}
	conference := conferences[cmp.Or(sizeIn(scene), capitals)]
	proposal := move{By: london, Verb: terms.VerbPropose}
	exercise := taskOf(scene)
	if exercise != nil {
		conference = taskConference
		proposal.StandsFor = label{What: "charter"}
	}
	s := newStage(conference())
	s.timeOut(london)
	for !settle.play(s) {
	}
	s.submit(proposal)
	for !settle.play(s) {
	}
	step := raftsteps.Step{Head: fmt.Sprintf("%s is leader in term %d, and its truce proposal is committed",
		s.names[london], s.shown[london].term)}
	if exercise != nil {
		exercise.prepare(s)
		step.Head = exercise.head
	}
	if scene == timedScene {
		s.setClock(narrowTimeout)
	}
	if _, off := switchIn(scene); off.ID != "" {
		s.switchOff(off.ID)
		chosen.about = "One rule is switched off. " + off.About
	}
	s.messages, s.ended = 0, nil // the lecture's messages are numbered from 1
	s.began, s.scene, s.cues, s.steps = scene, chosen.ID, chosen.cues, 1
	first := s.tell(step.And("%s", chosen.about))
	s.announceTimer(first)
	return s, *first, nil
}

// play makes the next step of the scene or, without one, of the nodes.
func (s *Stage) play() {
	if len(s.cues) == 0 {
		s.next()
		return
	}
	if done := s.cues[0].play(s); done {
		s.cues = s.cues[1:]
	}
	if len(s.cues) == 0 {
		s.frames[len(s.frames)-1].SceneEnds = true
		s.leaveScene()
	}
}

// leaveScene also serves a lecturer who does something else, after which the cues would not fit.
func (s *Stage) leaveScene() { s.scene, s.cues = "", nil }
