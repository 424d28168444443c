package stage

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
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
	s.off, s.safety = r, newSafety()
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
			s.safety.blindVotes = append(s.safety.blindVotes, vote)
			step = step.And("With the election restriction, it would have refused: %s.", step.Why)
		}
		step.Why = "it has not voted for another node in this term, and does not compare logs"
	case voteStorage:
		first := slices.IndexFunc(s.safety.ballots, func(b ballot) bool { return b.term == vote.term && b.voter == vote.voter })
		if isWaived = first >= 0; isWaived {
			step = step.And("With its vote saved, it would have refused: it has already voted for %s in term %d.",
				s.nameChosen(vote.voter, s.safety.ballots[first].candidate), vote.term)
		}
	}
	return step, isWaived
}

// hasForgottenVote reports whether a node has voted in its term, and no longer knows that.
func (s *Stage) hasForgottenVote(c int) bool {
	n := s.shown[c]
	isOwn := func(b ballot) bool { return b.term == n.term && b.voter == c }
	return s.off == voteStorage && n.vote == raftsteps.Nobody && slices.ContainsFunc(s.safety.ballots, isOwn)
}

func (s *Stage) nameChosen(voter, candidate int) string {
	if voter == candidate {
		return "itself"
	}
	return s.names[candidate]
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
	case s.off == voteStorage && before.vote == raftsteps.Nobody:
		return "Its faulty disk keeps its log and term, and has no vote to lose.", false
	case s.off == voteStorage:
		must(n.disk.SetUint64([]byte("LastVoteTerm"), 0)) // hashicorp/raft's key for the term of its vote
		return "Its faulty disk keeps its log and term, but loses its vote.", true
	case s.off == entryStorage && n.saved < before.last():
		must(n.disk.DeleteRange(n.saved+1, before.last()))
		s.safety.lapses = append(s.safety.lapses, lapse{c, before, n.saved + 1, before.last()})
		lost := raftsteps.Entries(n.saved+1, before.last())
		return fmt.Sprintf("It loses %s, since it saves only entries that it knows to be committed. "+
			"With all rules, it would have kept its whole log.", lost), true
	case before.snapshot.Index > 0:
		return "Its snapshot, log, term and vote are saved on disk.", false
	}
	return "Its log, term and vote are saved on disk.", false
}

// withRestoredLog adds what a restarted node finds on its disk.
func (s *Stage) withRestoredLog(step raftsteps.Step, now state) raftsteps.Step {
	if s.off != entryStorage {
		return withRecovery(step, now)
	}
	return step.And("Its faulty disk has saved %s. Its commit index starts again at 0.", raftsteps.Entries(1, now.last()))
}
