package stage

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/internal/core/raftsteps"
)

// Rule is the id of a rule of figure 2 that can be switched off. Links hold these ids.
//
// The library stays as it is: a node gets a copy of a request that passes the check, or a disk that has lost something.
// Frames show each request as it was sent.
type Rule string

const (
	restriction  Rule = "restriction" // a voter compares logs
	consistency  Rule = "consistency" // a follower compares prevLogTerm
	entryStorage Rule = "storage"     // a node saves entries before it acknowledges them
	voteStorage  Rule = "vote"        // a node saves its vote before it responds
)

// Switch is a rule in the menu of free play.
type Switch struct {
	ID    Rule   `json:"id"`
	Label string `json:"label"`
	About string `json:"about"` // what the nodes do without the rule
}

var switches = []Switch{
	{restriction, "No election restriction", "Voters do not compare a candidate's log with their own."},
	{consistency, "No check of prevLogTerm", "Followers ignore prevLogTerm, but still refuse a request if they have no entry at prevLogIndex."},
	{entryStorage, "Entries are not saved first", "A crash loses the entries that the node never knew to be committed."},
	{voteStorage, "Votes are not saved", "A crash loses the node's vote, but not its log or term."},
}

// without joins free play and its missing rule in an address, as in "free3-without-storage".
const without = "-without-"

// switchIn splits the first part of an address. The switch is the zero value if the address names none.
func switchIn(scene string) (rest string, off Switch) {
	rest, id, _ := strings.Cut(scene, without)
	if i := slices.IndexFunc(switches, func(x Switch) bool { return x.ID == Rule(id) }); i >= 0 {
		return rest, switches[i]
	}
	return scene, Switch{}
}

// switchOff takes a rule from nodes that are at rest.
func (s *Stage) switchOff(r Rule) {
	s.off, s.safety = r, &safety{}
	s.noteHistory()
}

// seenByVoter returns the request that the library gets, which reads these two fields only to compare logs.
func (s *Stage) seenByVoter(r *raft.RequestVoteRequest) *raft.RequestVoteRequest {
	if s.off != restriction {
		return r
	}
	seen := *r
	seen.LastLogTerm, seen.LastLogIndex = math.MaxUint64, math.MaxUint64
	return &seen
}

// withMissingRule corrects the step of a granted vote, and reports whether the missing rule would have refused the vote.
func (s *Stage) withMissingRule(step raftsteps.Step, vote ballot, reason raftsteps.Reason) (_ raftsteps.Step, isWaived bool) {
	switch s.off {
	case restriction:
		if isWaived = reason == raftsteps.LogBehind; isWaived {
			step = step.And("With the election restriction, it would have refused: %s.", step.Why)
		}
		step.Why = "it has not voted for another node in this term, and does not compare logs"
	case voteStorage:
		forgotten := s.those(func(c int) bool { return c != vote.candidate && s.safety.hasVoted(vote.term, vote.voter, c) })
		if isWaived = len(forgotten) > 0; isWaived {
			step.Why = "its disk has no other vote for this term, and the candidate's log is at least as up-to-date as its own"
			step = step.And("With its vote saved, it would have refused: it voted for %s in term %d.", s.names.List(forgotten), vote.term)
		}
	}
	return step, isWaived
}

// waivesCheck reports whether a node will accept a request only because it does not compare prevLogTerm.
// A missing entry is still refused: the library would leave a gap in its log, and panic when it applies that.
func (s *Stage) waivesCheck(c int, r *raft.AppendEntriesRequest) bool {
	has := s.shown[c].termAt(r.PrevLogEntry)
	return s.off == consistency && r.Term >= s.shown[c].term && has != 0 && has != r.PrevLogTerm
}

// seenByFollower returns the request that the library gets.
func (s *Stage) seenByFollower(c int, r *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	if !s.waivesCheck(c, r) {
		return r
	}
	seen := *r
	seen.PrevLogTerm = s.shown[c].termAt(r.PrevLogEntry)
	return &seen
}

// whyAccepted says why a follower accepts a request, given the index up to which the full check would vouch for its log.
func (s *Stage) whyAccepted(m *message, r *raft.AppendEntriesRequest, matched uint64) string {
	if s.off == consistency && r.PrevLogEntry > 0 {
		return fmt.Sprintf("it has an entry %d, and does not check that entry's term", r.PrevLogEntry)
	}
	return fmt.Sprintf("its log matches %s's up to entry %d", s.names[m.from], matched)
}

// crashDisk takes from a crashed node's disk what the missing rule would have saved.
// It says what the disk has left, and reports whether anything is lost.
func (s *Stage) crashDisk(c int) (kept string, isLost bool) {
	n, before := s.nodes[c], s.shown[c]
	n.saved = max(n.saved, before.commit)
	switch {
	case s.off == voteStorage:
		must(n.disk.SetUint64([]byte("LastVoteTerm"), 0)) // hashicorp/raft's key for the term of its vote
		return "Its faulty disk keeps its log and term, but loses its vote.", before.vote != raftsteps.Nobody
	case s.off == entryStorage && n.saved < before.last():
		must(n.disk.DeleteRange(n.saved+1, before.last()))
		lost := raftsteps.Entries(n.saved+1, before.last())
		return fmt.Sprintf("It loses %s, since it saves only entries that it knows to be committed. "+
			"With all rules, it would have kept its whole log.", lost), true
	case before.snapshot.Index > 0:
		return "Its snapshot, log, term and vote are saved on disk.", false
	}
	return "Its log, term and vote are saved on disk.", false
}
