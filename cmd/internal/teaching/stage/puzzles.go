package stage

import "slices"

// The kinds of clicks that a puzzle can allow.
var (
	timers   = []string{"timeout"}
	crashes  = []string{"crash", "restart"}
	links    = []string{"cut", "heal", "isolate", "reconnect"}
	messages = []string{"deliver", "drop", "hold"}
)

func calm(size int) start {
	return start{size, "", "London is leader in term 2", "All logs are identical, and no messages are in flight."}
}

var vetoed = start{5, "v0", "London has stored its veto as entry 4", "The entry is on its way to all four followers."}

// Any way to a goal counts, so a question or remark must be true of each. Sections and figures are those of the
// extended Raft paper.
var puzzles = []*Puzzle{{
	ID: "p-elect", Number: 1, Group: "Elections", Title: "A first election", Paper: "§5.2",
	Task:     "Make Kyiv the leader, and let it commit an entry.",
	start:    start{3, "", "You control the timers and the network", "Click a node, then “Time out”, then “Next”."},
	Allowed:  timers,
	goal:     kyivCommits,
	Solution: "p-elect-solution.0.t2n7",
	Hints: []string{
		"A follower starts an election when its timer runs out.",
		"Click Kyiv, then “Time out”. Click “Next” until both goals are checked off.",
	},
	Ask: "Why did London stop being the leader of term 2?",
	Options: []Option{
		{"timer", "London's election timer ran out.",
			"A leader has no election timer. Only followers and candidates time out."},
		{"term", "London saw a later term in a message.",
			"Any node that sees a later term becomes a follower, even before the election is decided (§5.1)."},
		{"majority", "A majority voted to remove London.",
			"Raft has no vote to remove a leader. A single message from one node is enough."},
		{"log", "London's log was behind the candidate's.",
			"Logs are compared when a node votes. They never make a leader step down."},
	},
	Answer: "term",
	Remark: "London did nothing wrong: one early timeout can depose a healthy leader. " +
		"That is why election timeouts must far exceed message delays (§5.6).",
}, {
	ID: "p-depose", Number: 2, Group: "Elections", Title: "No vote, no leader", Paper: "§5.1, §5.4.1",
	Task:     "Kyiv lacks entry 4. Leave the cluster with no leader, without London or Paris casting a vote.",
	start:    start{3, "i2y0n6", "Kyiv is isolated and lacks entry 4", "London and Paris know that the entry is committed."},
	Allowed:  slices.Concat(timers, links, messages),
	goal:     deposedWithoutVotes,
	Solution: "p-depose-solution.0.r2t2d6d7",
	Hints: []string{
		"What happens to a node's term when it refuses a vote request?",
		"Reconnect Kyiv, and time it out before it gets entry 4. Deliver its two vote requests.",
	},
	Ask: "While Kyiv lacks entry 4, which nodes can win an election?",
	Options: []Option{
		{"kyiv", "Kyiv can win, once its term is high enough.",
			"A high term does not win votes. Voters compare the last entries in the logs."},
		{"london", "Only London, the previous leader, can win.",
			"A former leader has no advantage. Paris has entry 4 too."},
		{"either", "Either London or Paris can win.",
			"Both have entry 4, and refuse a candidate whose log is behind. Kyiv gets only its own vote (§5.4.1)."},
	},
	Answer: "either",
	Remark: "A node adopts a later term even from a request that it refuses, so a node that cannot win can still depose a leader.",
}, {
	ID: "p-split", Number: 3, Group: "Elections", Title: "All vote, nobody wins", Paper: "§5.2",
	Task:     "Split the vote between three candidates, with no crashes or cut links.",
	start:    calm(5),
	Allowed:  slices.Concat(timers, messages),
	goal:     splitInThree,
	Solution: "p-split-solution.0.t1t2t3d1d8",
	Hints: []string{
		"Several timers can run out before any message arrives.",
		"A node votes for whoever asks first. Use “Deliver” so that the two voters hear from different candidates first.",
	},
	Ask: "The vote is split 2–2–1. How does the cluster get a leader?",
	Options: []Option{
		{"timeout", "A node times out and starts a new election.",
			"Each node has one vote per term, and all five are cast. Nodes can vote again only in a new term (§5.2)."},
		{"switch", "The candidate in last place switches its vote to a rival.",
			"That candidate has already voted for itself, and no node votes for two candidates in one term."},
		{"rank", "The node with the lowest id breaks the tie.",
			"Raft does not rank nodes. A leader needs votes from a majority of the whole cluster."},
	},
	Answer: "timeout",
	Remark: "Some terms have no leader. Raft randomizes election timeouts, so repeated split votes are rare.",
}, {
	ID: "p-three", Number: 4, Group: "Elections", Title: "Three leaders", Paper: "§5.2",
	Task:     "Make three nodes leaders at the same time.",
	start:    calm(5),
	Allowed:  slices.Concat(timers, links, messages),
	goal:     threeLeaders,
	Solution: "p-three-solution.0.i0t1n6i1t2n7",
	Hints: []string{
		"A leader steps down when it hears of a later term. What if it hears nothing?",
		"Isolate the leader and elect another. How many times can you do that with five nodes?",
	},
	Ask: "Each of three leaders gets a new command. Which of them could commit it in its current term?",
	Options: []Option{
		{"all", "Any of the three could, once reconnected.",
			"A majority has voted in a later term, and refuses new entries from the two older leaders."},
		{"none", "No leader could until the other two step down.",
			"A leader needs only a majority. It does not wait for older leaders."},
		{"latest", "Only the leader with the highest term could.",
			"Every majority includes a node that voted for that leader, and so refuses requests from earlier terms (§5.1)."},
	},
	Answer: "latest",
	Remark: "Election Safety guarantees at most one leader per term, not one at a time (figure 3).",
}, {
	ID: "p-stored", Number: 5, Group: "Logs", Title: "Everybody has the veto", Paper: "§5.3",
	Task:     "Get London's veto into all five logs, while no node knows that it is committed.",
	start:    vetoed,
	Allowed:  messages,
	goal:     committedUnknown,
	deadEnd:  commitIsKnown,
	Solution: "p-stored-solution.0.d1d2d3d4m5m6m7m8",
	Hints: []string{
		"How does London learn that a follower has stored an entry?",
		"Deliver the requests, and drop the responses.",
	},
	Ask: "All five nodes have the veto, but London crashes before it finds out. Can the veto be lost?",
	Options: []Option{
		{"index", "Yes, since no node has marked the veto as committed.",
			"A commit index only reflects what a node knows. The logs determine whether an entry can be lost."},
		{"safe", "No, since every possible leader has the veto.",
			"A leader never deletes its own entries. The next one applies the veto when it has committed an entry" +
				" of its own term (§5.4.2)."},
		{"applied", "No, since the followers have applied the veto.",
			"The followers have only stored the veto. A node applies an entry once it knows the entry is committed."},
	},
	Answer: "safe",
	Remark: "Under §5.3, the veto was committed as soon as the leader that created it had replicated it on a majority. " +
		"But no node knew that, so none applied it.",
}, {
	ID: "p-save", Number: 6, Group: "Logs", Title: "Save the veto", Paper: "§5.4",
	Task:     "London is down, and its veto reached only Washington. Get the veto committed, and end with Paris as the leader.",
	start:    start{5, "v0d4m1m2m3m5c0", "London has crashed", "Its veto, entry 4, has reached only Washington."},
	Allowed:  slices.Concat(timers, links, messages),
	goal:     vetoSaved,
	deadEnd:  vetoIsReplaced,
	Solution: "p-save-solution.0.t4n23t1n6",
	Hints: []string{
		"Entries flow only from a leader to its followers. What would Paris put at index 4?",
		"Paris does not have to be the first new leader.",
		"Elect Washington, and use Autoplay until Paris has the veto. Then elect Paris.",
	},
	Ask: "Suppose that Paris times out first, and all messages between running nodes arrive. What becomes of the " +
		"veto?",
	Options: []Option{
		{"replaced", "Paris wins, and Washington deletes the veto.",
			"Kyiv and Moscow elect Paris. Paris's entry 4 conflicts with the veto, and a follower adopts the leader's log (§5.3)."},
		{"fetched", "Paris wins, and fetches the veto from Washington.",
			"Entries flow only from a leader to its followers (§5.4.1)."},
		{"blocked", "The veto survives, since Paris cannot win without it.",
			"Only Washington refuses to vote for Paris. Paris, Kyiv and Moscow still form a majority."},
	},
	Answer: "replaced",
	Remark: "Whether an uncommitted entry survives depends on who is elected next. Once it is committed, only a node " +
		"that has it can win a later term.",
}, {
	ID: "p-shorter", Number: 7, Group: "Logs", Title: "The shorter log wins", Paper: "§5.4.1",
	Task:     "London has six entries. Elect a node with a shorter log, using London's vote.",
	start:    start{3, "i0e0e0e0", "London is isolated and has stored three amendments", "No other node has these entries."},
	Allowed:  slices.Concat(timers, links, messages),
	goal:     shorterLogWins,
	Solution: "p-shorter-solution.0.t1n11i1h02t2n3",
	Hints: []string{
		"Log length is not the first thing that a voter compares.",
		"First give Kyiv an entry from term 3 while London is still isolated.",
		"Elect Paris, click Autoplay, and cut Paris off. Heal only the link between London and Kyiv, and time Kyiv out.",
	},
	Ask: "What could go wrong if the longest log always won?",
	Options: []Option{
		{"nothing", "Nothing, since the longest log contains all the others.",
			"Logs can differ at the same index. None of London's six entries was from a later term."},
		{"leaders", "One term could have two leaders.",
			"Each node votes only once per term, so a term cannot have two leaders, no matter how logs are compared."},
		{"overwrite", "A committed entry could be overwritten.",
			"London could win with its three amendments, and replace what the others had committed without it."},
	},
	Answer: "overwrite",
	Remark: "The log whose last entry has the later term is more up-to-date. Length only breaks a tie, " +
		"since an isolated leader can pile up entries.",
}, {
	ID: "p-stale", Number: 8, Group: "Clients", Title: "The newest leader is stale", Paper: "§8",
	Task:     "Get a client's amendment to a 10 km buffer confirmed while the newest leader still shows 20 km.",
	start:    calm(3),
	Allowed:  slices.Concat([]string{"amend"}, timers, messages),
	amenders: []int{london, paris, kyiv},
	goal:     newestLeaderIsStale,
	deadEnd:  noStaleRead,
	Solution: "p-stale-solution.0.e0d1d3t1d5d6",
	Hints: []string{
		"A follower learns of a commit only with the leader's next message.",
		"Submit the amendment at London, and commit it by replicating it only to Paris. Elect Paris before it hears from London again.",
	},
	Ask: "What must a new leader do before it serves a read from its own state?",
	Options: []Option{
		{"fetch", "Fetch any missing committed entries from its voters.",
			"A node can only be elected if it already has every committed entry (§5.4.1)."},
		{"commit", "Commit an entry in its term, and check that it is still leader.",
			"The no-op tells the leader which entries are committed. Heartbeats with a majority show that it has not been deposed " +
				"(§8)."},
		{"apply", "Apply its whole log at once, and check that it is still leader.",
			"The last entries in the leader's log may be uncommitted, and could still be replaced."},
		{"heartbeat", "Only check that it is still leader.",
			"Your leader was the newest one, but its state was still stale."},
	},
	Answer: "commit",
	Remark: "A new leader has every committed entry, but may not know which ones are committed. " +
		"Storing an entry is not the same as applying it.",
}, {
	ID: "p-twice", Number: 9, Group: "Clients", Title: "Logged twice, applied once", Paper: "§8",
	Task:     "Get London's amendment applied without its client knowing. Then let the client find out.",
	start:    calm(3),
	Allowed:  slices.Concat([]string{"amend", "retry"}, timers, crashes, messages),
	amenders: []int{london},
	goal:     settledByRetry,
	deadEnd:  answeredTooEarly,
	Solution: "p-twice-solution.0.e0d1c0t1n12s0n5g0n6",
	Hints: []string{
		"If a client's node crashes, the client gets no response, but its entry can survive.",
		"Get the amendment to Paris, crash London and elect Paris. Click Autoplay. Restart London, let it catch up, and " +
			"retry.",
	},
	Ask: "Paris sets the buffer to 30 km between the 10 km amendment and its retry. What is the buffer after all three entries?",
	Options: []Option{
		{"ten", "The buffer is 10 km, since the last entry wins.",
			"That would happen without serial numbers: the retry would undo Paris's amendment."},
		{"thirty", "The buffer is 30 km on every node.",
			"Each state machine has seen the serial number. It responds to the retry without executing it again (§8)."},
		{"differs", "The buffer is 10 km in London, and 30 km elsewhere.",
			"All nodes apply the same entries in the same order, so they reach the same state."},
	},
	Answer: "thirty",
	Remark: "A client that gets no response can only retry. Raft may then commit its command twice, " +
		"so the state machine must detect the duplicate.",
}, {
	ID: "p-erase", Number: 10, Group: "Advanced", Title: "Erase a majority's veto", Paper: "§5.4.2, figure 8",
	Task:     "Get the veto into three logs. Then commit a different entry in its place.",
	start:    vetoed,
	Allowed:  slices.Concat(timers, crashes, links, messages),
	goal:     vetoErased,
	deadEnd:  decidedTooEarly,
	Solution: "p-erase-solution.0.d1i0t4d8d9d7d10d11i4t1n10x13d24d27d28m23c1c2c4s4r0r4t4t4n23",
	Hints: []string{
		"A node whose own entry 4 has a later term can get votes from nodes whose logs end with the veto.",
		"Give only Paris the veto, and cut London off. Let Washington win term 3, and cut it off immediately. " +
			"Then elect Paris, and let it reach only Kyiv.",
		"Crash Paris and Kyiv. A message still arrives after its sender has crashed, " +
			"so drop any message that would spread Paris's entries.",
		"A leader has no timer, so crash and restart Washington. " +
			"Reconnect it and London, and time it out until it wins.",
	},
	Ask: "The veto was in three of five logs. What would have made it safe?",
	Options: []Option{
		{"answers", "All three nodes acknowledging only the veto.",
			"A leader never commits an entry from an earlier term by counting its replicas (§5.4.2)."},
		{"all", "Only storing the veto on all five nodes.",
			"Raft never needs all nodes. An entry from the leader's current term is safe once a majority stores it."},
		{"own", "A majority storing a later entry from the new leader.",
			"That majority would refuse any candidate without the new entry, so all earlier entries are committed too, " +
				"as in figure 8 (e)."},
	},
	Answer: "own",
	Remark: "A later leader copied the veto to a majority, but not an entry from its own term. " +
		"So the veto was never committed. " +
		"No client was told that it was recorded.",
}, {
	ID: "p-forget", Number: 11, Group: "Advanced", Title: "The disk that forgets", Paper: "figure 2",
	Task:     "In this puzzle, a crash erases a node's vote. Break Raft: elect two leaders in one term.",
	start:    start{3, "", "These three disks are faulty", "After a crash, a node keeps its log and term but loses its vote."},
	Allowed:  slices.Concat(timers, crashes, messages),
	Without:  voteStorage,
	Forgets:  true,
	goal:     twoWinners,
	Solution: "p-forget-solution.0.t1t2d1d5c0s0d3d8",
	Hints: []string{
		"In a three-node cluster, any two majorities share a node. That node would have to vote twice.",
		"Time out Paris and Kyiv. Let London vote for one, then crash and restart it.",
	},
	Ask: "Two leaders of one term send a follower different commands for the same index. " +
		"How does the follower handle the second command?",
	Options: []Option{
		{"confirms", "The follower keeps the first command, and reports success.",
			"Raft treats entries with the same index and term as identical (§5.3). So each leader counts a majority, " +
				"and they apply different commands."},
		{"refuses", "The follower refuses it, since it has another leader.",
			"AppendEntries checks the term and the preceding entry, not who sends it (figure 2)."},
		{"replaces", "The follower sees a conflict, and replaces the first command.",
			"Entries conflict if they have the same index but different terms. Commands are not compared."},
	},
	Answer: "confirms",
	Remark: "Without Election Safety, Log Matching fails too. " +
		"That is why votedFor must be on stable storage before a node responds.",
}, {
	ID: "p-shrink", Number: 12, Group: "Members", Title: "Two of five commit", Paper: "§6",
	Task:     "End with three of the five nodes down, and a committed veto that only two nodes have stored.",
	start:    calm(5),
	Allowed:  slices.Concat([]string{"remove", "veto", "lift"}, timers, crashes),
	goal:     twoCommit,
	Solution: "p-shrink-solution.0.o04n7o03n5c2c3c4v0n3",
	Hints: []string{
		"A leader needs a majority of the members in its log. In which clusters are two nodes a majority?",
		"Remove two followers, and let each removal commit. Crash both and one more follower. Then veto at London.",
	},
	Ask: "Suppose that three of the four followers crash first. Can the leader remove them and carry on?",
	Options: []Option{
		{"once", "Yes, since each removal takes effect once it is stored.",
			"The first removal does, but the leader must commit it before it starts the second."},
		{"stuck", "No, since it cannot commit the first removal.",
			"That entry needs three of the four remaining members, and only two are running."},
		{"agree", "No, since a node must acknowledge its own removal.",
			"A removed node no longer counts. A majority of the others can remove it while it is down."},
	},
	Answer: "stuck",
	Remark: "A removal needs a majority of the remaining members. " +
		"That changes only Raft's members: the plan still needs the consent of all five capitals.",
}, {
	ID: "p-undo", Number: 13, Group: "Members", Title: "Undo a removal", Paper: "§5.3, §6",
	Task:     "Get Washington's removal into two logs. Then make all nodes count it again, without adding it.",
	start:    calm(5),
	Allowed:  slices.Concat([]string{"remove"}, timers, links, messages),
	goal:     removalUndone,
	deadEnd:  removalIsCommitted,
	Solution: "p-undo-solution.0.o04d1i0i1t2n9r0r1n6",
	Hints: []string{
		"A removal is an entry in the log. What can happen to an entry that is not committed?",
		"Remove Washington, and deliver that entry only to Paris. Isolate London and Paris, elect Kyiv, and reconnect them.",
	},
	Ask: "Which configuration does a node use to count a majority?",
	Options: []Option{
		{"committed", "The last one that it knows to be committed.",
			"Two nodes stopped counting Washington, although its removal was never committed."},
		{"leader", "The one that the newest leader uses.",
			"A node knows only its own log, so nodes can disagree about the members."},
		{"stored", "The last one in its own log, committed or not.",
			"If that entry is deleted, the node falls back to the configuration before it (§6)."},
	},
	Answer: "stored",
	Remark: "A later leader can replace an uncommitted removal, like any other entry. " +
		"With one change at a time, an old and a new majority always share a node.",
}, {
	ID: "p-unseen", Number: 14, Group: "Snapshots", Title: "The unseen veto", Paper: "§7",
	Task:     "Make Kyiv apply a veto that was never in its log.",
	start:    calm(3),
	Allowed:  slices.Concat([]string{"snapshot", "veto"}, links, messages),
	goal:     vetoNeverStored,
	deadEnd:  vetoWasStored,
	Solution: "p-unseen-solution.0.i2v0n4z0r2n2",
	Hints: []string{
		"What does a leader send if it has discarded an entry that a follower needs?",
		"Isolate Kyiv, and commit a veto at London. Take a snapshot at London, and reconnect Kyiv.",
	},
	Ask: "Besides its last index and term, what must a snapshot contain?",
	Options: []Option{
		{"entries", "A copy of each entry that it replaces.",
			"That would save no space. A node needs only the result of applying those entries."},
		{"plan", "Only the plan and the capitals' votes on it.",
			"Kyiv would then miss a change of members, and could apply a client's retry a second time."},
		{"state", "The state, with clients' serial numbers, and the members.",
			"Kyiv never gets the entries, so it needs all that it would have learned from them (§7, §8)."},
	},
	Answer: "state",
	Remark: "A snapshot covers only committed entries, so it gives a follower the same state as applying them would.",
}, {
	ID: "p-empty", Number: 15, Group: "Snapshots", Title: "The empty log wins", Paper: "§5.4.1, §7",
	Task:     "Elect a node with no entries, using a lagging node's vote.",
	start:    calm(3),
	Allowed:  slices.Concat([]string{"snapshot", "veto", "lift"}, timers, links, messages),
	goal:     emptyLogWins,
	Solution: "p-empty-solution.0.i2v0n4z1i0h12t1n3",
	Hints: []string{
		"A node can discard only entries that it has applied. In hashicorp/raft, the last of them cannot be a no-op.",
		"Isolate Kyiv, veto at London, and let Paris apply the veto. Take a snapshot at Paris.",
		"Isolate London, heal the link between Paris and Kyiv, and time Paris out.",
	},
	Ask: "Why does a snapshot keep the index and term of its last entry?",
	Options: []Option{
		{"rebuild", "To rebuild the discarded entries.",
			"Those entries are gone. A follower that needs them gets the snapshot instead."},
		{"compare", "To stand in for that entry when logs are compared.",
			"Both RequestVote and the check in AppendEntries need that entry's index and term (§5.4.1, §7)."},
		{"term", "To restore currentTerm after a crash.",
			"A node stores currentTerm separately, and it can be later than the term of any entry."},
	},
	Answer: "compare",
	Remark: "Voters compare last terms and indexes, not numbers of entries. So a snapshot never makes a log less up-to-date.",
}, {
	ID: "p-behind", Number: 16, Group: "Missing rules", Title: "Any log can win", Paper: "§5.4.1, figure 3",
	Task:     "Voters do not compare logs. Break Raft: elect a leader that lacks a committed entry.",
	start:    start{3, "", "The election restriction is switched off", "A node votes for the first candidate that asks in a term."},
	Allowed:  slices.Concat([]string{"veto"}, timers, links, messages),
	Without:  restriction,
	goal:     breaksRaft("a node votes for a candidate that is behind"),
	Solution: "p-behind-solution.0.i2v0n3h12t2n3",
	Hints: []string{
		"An entry is committed once two of the three nodes have it. What could the third node do?",
		"Isolate Kyiv, and commit a veto at London. Heal the link between Paris and Kyiv, and time Kyiv out.",
	},
	Ask: "With the election restriction, why does a new leader have every committed entry?",
	Options: []Option{
		{"fetch", "Its voters send it the entries that it lacks.",
			"A vote carries no entries. Entries flow only from a leader to its followers (§5.4.1)."},
		{"overlap", "It needs a vote from a node that has the entry.",
			"Any two majorities share a node. That node refuses a candidate whose log is less up-to-date (§5.4.3)."},
		{"all", "An entry is committed only when all nodes have it.",
			"A majority is enough, so some nodes can lack a committed entry."},
	},
	Answer: "overlap",
	Remark: "A leader makes the other logs match its own. So a leader without a committed entry would erase that entry.",
}, {
	ID: "p-mismatch", Number: 17, Group: "Missing rules", Title: "Same end, different past", Paper: "§5.3, figure 3",
	Task:     "Followers ignore prevLogTerm. Break Raft: make two logs share an entry, but differ before it.",
	start:    start{3, "", "The check of prevLogTerm is switched off", "A follower still refuses a request if it has no entry at prevLogIndex."},
	Allowed:  slices.Concat([]string{"veto"}, timers, links, messages),
	Without:  consistency,
	goal:     breaksRaft("a follower accepts a wrong prevLogTerm"),
	Solution: "p-mismatch-solution.0.i0v0t1n7t2n3r0n",
	Hints: []string{
		"Give two nodes different entries 4. Which leader would send only entry 5?",
		"A new leader first sends only its no-op. So elect a node that already has an entry 4.",
		"Isolate London, and veto there. Elect Paris, and let Kyiv store its no-op. Then elect Kyiv, and reconnect London.",
	},
	Ask: "With the check, a follower compares the term of only one earlier entry. Why is that enough?",
	Options: []Option{
		{"induction", "That entry passed the same check when it was stored.",
			"By induction, two logs that share an entry are identical up to that entry (§5.3)."},
		{"committed", "All entries before that one are committed.",
			"A log can end with many uncommitted entries, and any of them can differ from the leader's."},
		{"resend", "The leader later sends its whole log anyway.",
			"A leader goes back only after a refusal. It never resends entries before those that a follower has accepted."},
	},
	Answer: "induction",
	Remark: "An index alone does not identify an entry, since leaders of different terms can fill the same index. " +
		"An index and a term do.",
}, {
	ID: "p-unsaved", Number: 18, Group: "Missing rules", Title: "Acknowledged, then lost", Paper: "figures 2 and 3",
	Task:     "Nodes save an entry only once they know that it is committed. Break Raft: elect a leader that lacks a committed entry.",
	start:    start{3, "", "Nodes acknowledge entries before saving them", "A crash loses the entries that the node never knew to be committed."},
	Allowed:  slices.Concat([]string{"veto"}, timers, crashes, links, messages),
	Without:  entryStorage,
	goal:     breaksRaft("a crash loses an entry"),
	Solution: "p-unsaved-solution.0.i2v0n3c1s1h12t2n3",
	Hints: []string{
		"A follower learns of a commit only with the leader's next message.",
		"Isolate Kyiv, and veto at London. As soon as London commits the veto, crash and restart Paris.",
		"Heal the link between Paris and Kyiv, and time Kyiv out.",
	},
	Ask: "When must a follower have an entry on stable storage?",
	Options: []Option{
		{"commit", "As soon as it learns that the entry is committed.",
			"These nodes did that. But the leader commits an entry before its followers know."},
		{"apply", "Just before it applies the entry.",
			"That is later still. By then, the leader may have told a client that the move is recorded."},
		{"respond", "Before it acknowledges the entry.",
			"The leader counts each acknowledgment as a copy that survives a crash (figure 2)."},
	},
	Answer: "respond",
	Remark: "The election restriction protects a committed entry only while a majority keeps it. " +
		"A voter that has lost the entry can help to elect a leader without it.",
}}
