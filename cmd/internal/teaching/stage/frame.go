package stage

import (
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// Columns is how many indexes of the logs a frame has. So its size does not grow with the logs.
// A puzzle that starts with a longer log has more.
const Columns = 5

// Frame is a step, with the whole picture after it.
type Frame struct {
	Head   string            `json:"head"` // what happened
	Rest   string            `json:"rest"` // what follows the head, beginning with its punctuation
	Arrows []raftsteps.Arrow `json:"arrows,omitempty"`
	Aside  string            `json:"aside,omitempty"` // why the picture seems to contradict the step

	Nodes []Node   `json:"nodes"`
	First uint64   `json:"first"`         // the index of the first column
	Cut   [][2]int `json:"cut,omitempty"` // the links that are cut
	Plan  string   `json:"plan"`          // open, stopped or adopted

	Flying   []Flight  `json:"flying,omitempty"`   // the messages on their way, the oldest first, then the held ones; Lost: it cannot arrive now
	Ended    []Flight  `json:"ended,omitempty"`    // those that have arrived or were lost in the step's click
	Messages []Message `json:"messages,omitempty"` // the content of those that no earlier step has shown

	Clock   *Clock `json:"clock,omitempty"`   // while time runs
	Columns uint64 `json:"columns,omitempty"` // in the scene of an exercise, which has more than the usual ones

	Members *Members `json:"members,omitempty"` // except in a puzzle whose members are fixed

	Snapshots []Compaction `json:"snapshots,omitempty"` // by node, except in a puzzle without snapshots

	Goal *Verdict `json:"goal,omitempty"` // in a puzzle; the last step of a click has the new one

	Without  Rule   `json:"without,omitempty"`  // the rule that is switched off
	Waived   bool   `json:"waived,omitempty"`   // that rule would have acted in this step
	Violates string `json:"violates,omitempty"` // the property of figure 3 with whose violation play ends at this step
	End      string `json:"end,omitempty"`      // the sentence that says how

	Violation *Violation `json:"violation,omitempty"` // with Violates

	Timer  string `json:"timer,omitempty"`  // the node whose election timer the next click on Next lets run out
	Own    bool   `json:"own,omitempty"`    // it is the first step of a click other than Next
	Midway bool   `json:"midway,omitempty"` // its click has more steps, which the nodes have already made

	Remark    bool   `json:"remark,omitempty"`    // a scene explains something, and the nodes do nothing
	Decided   bool   `json:"decided,omitempty"`   // the step elects a leader or commits an entry
	Scene     string `json:"scene,omitempty"`     // the scene to which it belongs
	SceneEnds bool   `json:"sceneEnds,omitempty"` // it is the last step of that scene
}

// Violation is what the page says and marks when play ends.
type Violation struct {
	Head  string `json:"head"` // with Rest, the two parts of Frame.End
	Rest  string `json:"rest"`
	Nodes []int  `json:"nodes"`           // all that the text names
	Index uint64 `json:"index,omitempty"` // the first offending one, which is among the frame's columns
}

// Node is a capital and its Raft node.
type Node struct {
	Name     string     `json:"name"`
	Role     string     `json:"role"` // follower, candidate, leader or down
	Term     uint64     `json:"term"`
	VotedFor string     `json:"votedFor,omitempty"` // in that term
	Votes    int        `json:"votes,omitempty"`    // of a candidate: those that have reached it, with its own
	Commit   uint64     `json:"commit"`
	Applied  uint64     `json:"applied"`
	Last     uint64     `json:"last"`               // the index at which its log ends
	Entries  []Entry    `json:"entries"`            // those in the frame's columns, even if a snapshot has replaced them
	GoneFrom uint64     `json:"goneFrom,omitempty"` // the step deletes its entries from this index on
	Answer   terms.Verb `json:"answer,omitempty"`   // its committed answer to the plan

	ForgotVote bool `json:"forgotVote,omitempty"` // a crash has wiped its vote in its present term

	// A leader has its nextIndex and matchIndex for each node. Its own place holds 0, as does a non-member's.
	Next  []uint64 `json:"next,omitempty"`
	Match []uint64 `json:"match,omitempty"`

	// Presses has those that are possible now: consent, abstain, veto, lift, timeout, isolate, reconnect,
	// crash, restart, amend, retry and read.
	Presses []string `json:"presses"`

	Local
}

// Entry is an entry of a log.
type Entry struct {
	Term uint64 `json:"term"`
	What string `json:"what"`         // the move, an amendment's buffer, "repeat", "no-op", "config", "+Kyiv" or "−Kyiv"
	By   string `json:"by,omitempty"` // the capital of a move
}

// tell adds a step to those of the present click. The caller may complete its frame until the next call.
func (s *Stage) tell(step raftsteps.Step) *Frame {
	s.resting = false
	f := Frame{Head: step.Head, Rest: step.Rest(), Arrows: step.Arrows, Plan: s.plan.standing(), Scene: s.scene}
	f.Goal, f.Clock, f.Members = s.verdict, s.readClock(), s.readMembers()
	f.Snapshots, f.Without = s.readSnapshots(), s.off
	if s.puzzle == nil && s.columns != Columns {
		f.Columns = s.columns
	}
	f.Nodes = make([]Node, len(s.nodes))
	for c, n := range s.shown {
		role := strings.ToLower(n.role.String())
		if n.role == raft.Shutdown {
			role = "down"
		}
		f.Nodes[c] = Node{Name: s.names[c], Role: role, Term: n.term, Commit: n.commit, Applied: n.applied, Last: n.last(),
			Answer: s.plan.answerOf(c), Presses: s.pressesOn(c), Local: n.Local, ForgotVote: s.hasForgottenVote(c)}
		if n.vote != raftsteps.Nobody {
			f.Nodes[c].VotedFor = s.names[n.vote]
		}
		if n.role == raft.Candidate {
			f.Nodes[c].Votes = s.nodes[c].votes
		}
		if n.role == raft.Leader {
			f.Nodes[c].Next, f.Nodes[c].Match = slices.Clone(s.nodes[c].next[:len(s.nodes)]), slices.Clone(s.nodes[c].acked[:len(s.nodes)])
		}
		for other := range c {
			if s.cut[other][c] {
				f.Cut = append(f.Cut, [2]int{other, c})
			}
		}
	}
	s.addMessages(&f)
	f.show(s, s.longestLog())
	s.frames = append(s.frames, f)
	return &s.frames[len(s.frames)-1]
}

func (s *Stage) longestLog() (last uint64) {
	for _, n := range s.shown {
		last = max(last, n.last())
	}
	return last
}

// show fills the columns with the end of the logs, or with earlier indexes if the step is about one.
func (f *Frame) show(s *Stage, index uint64) {
	f.showFrom(s, max(min(max(s.longestLog(), s.columns)-s.columns+1, index), 1))
}

func (f *Frame) showFrom(s *Stage, first uint64) {
	f.First = first
	for c, n := range s.shown {
		f.Nodes[c].Entries = []Entry{}
		for i := f.First; i < f.First+s.columns && i <= n.last(); i++ {
			f.Nodes[c].Entries = append(f.Nodes[c].Entries, s.describe(n.log[i-1]))
		}
	}
}

func (s *Stage) describe(e entry) Entry {
	switch e.kind {
	case raft.LogCommand:
		if e.isRepeat {
			return Entry{e.term, "repeat", s.names[e.move.By]}
		}
		if l := e.move.StandsFor; l.What != "" {
			return Entry{Term: e.term, What: l.What, By: l.By}
		}
		if e.move.Verb == terms.VerbAmend {
			return Entry{e.term, "to " + e.move.Buffer, s.names[e.move.By]}
		}
		if e.move.Verb == terms.VerbAbstain { // its noun is wider than a column
			return Entry{e.term, string(e.move.Verb), s.names[e.move.By]}
		}
		return Entry{e.term, nouns[e.move.Verb], s.names[e.move.By]}
	case raft.LogNoop:
		return Entry{Term: e.term, What: "no-op"}
	}
	return Entry{Term: e.term, What: e.members.label(s.names)}
}
