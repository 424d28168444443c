package raftsteps

import (
	"cmp"
	"fmt"

	"github.com/hashicorp/raft"
)

// End is the last entry of a log.
type End struct{ Index, Term uint64 }

// Reason says why a machine has granted or refused a vote. Traces store these words.
type Reason string

// The reasons, in the order in which a voter looks at them. Only the last one grants the vote.
const (
	NotYet    Reason = "no-vote-yet"
	HasLeader Reason = "has-leader"
	OldTerm   Reason = "old-term"
	NoVoter   Reason = "no-voter"
	Given     Reason = "given"
	LogBehind Reason = "log-behind"
	LogFits   Reason = "log-fits"
)

// Request is a request for a vote, with what its voter holds after the answer.
type Request struct {
	Asker           string // the id of the candidate
	Pre             bool
	Term, VoterTerm uint64
	AskerEnd        End
	VoterEnd        End
	Leader          string           // the id of the leader to which the voter keeps; "" if it has none, or must not mind it
	LacksVote       bool             // in the voter's configuration, the asker has no vote
	Disk            raft.StableStore // the voter's
}

// Reason returns the reason for the answer and, for HasLeader and Given, the id of the other machine.
// hashicorp/raft does not report it, so this follows its methods requestVote and requestPreVote.
func (r *Request) Reason() (reason Reason, other string) {
	chosen := VotedFor(r.Disk, r.Term)
	switch {
	case r.Leader != "" && r.Leader != r.Asker:
		return HasLeader, r.Leader
	case r.Term < r.VoterTerm:
		return OldTerm, ""
	case r.LacksVote:
		return NoVoter, ""
	case !r.Pre && chosen != "" && chosen != r.Asker:
		return Given, chosen
	case cmp.Or(cmp.Compare(r.AskerEnd.Term, r.VoterEnd.Term), cmp.Compare(r.AskerEnd.Index, r.VoterEnd.Index)) < 0:
		return LogBehind, ""
	}
	return LogFits, ""
}

// VotedFor returns the id of the machine that has got a vote in a Raft term, or "". The keys are those
// of hashicorp/raft.
func VotedFor(disk raft.StableStore, term uint64) string {
	if last, _ := disk.GetUint64([]byte("LastVoteTerm")); last != term { // an error means that it has never voted
		return ""
	}
	id, _ := disk.Get([]byte("LastVoteCand"))
	return string(id)
}

// AsksForPreVotes is the step of a machine that has heard from no leader, and has pre-votes.
func (n Names) AsksForPreVotes(who int, term uint64) Step {
	return Step{Head: fmt.Sprintf("%s requests pre-votes to find out whether the others would vote for it in term %d", n[who], term),
		Why: "it has not heard from a leader in time"}
}

// Cause says why a machine has become a candidate.
type Cause int

// The causes.
const (
	HasPreVotes Cause = iota
	WasTold
	TimedOut
)

// Stands is the step of a machine that begins a term as a candidate.
func (n Names) Stands(who int, term uint64, cause Cause) Step {
	why := [...]string{
		HasPreVotes: "it has won pre-votes from a majority",
		WasTold:     "it was told to start an election, so it skips the pre-vote",
		TimedOut:    "its election timer has run out",
	}
	return Step{Head: fmt.Sprintf("%s starts term %d as a candidate and votes for itself", n[who], term), Why: why[cause]}
}

// Vote is the answer to a request for a vote or a pre-vote.
type Vote struct {
	Voter, Asker       int
	Pre, Granted       bool
	Reason             Reason // "" if it is not known
	Other              int    // for HasLeader and Given
	Term, VoterTerm    uint64
	AskerEnd, VoterEnd End
}

// Votes is the step of a voter.
func (n Names) Votes(v Vote) Step {
	yes, no, kind := "votes", "does not vote", "vote"
	if v.Pre {
		yes, no, kind = "would vote", "would not vote", "pre-vote"
	}
	does, label := no, kind+": no"
	if v.Granted {
		does, label = yes, kind+": yes"
	}
	return Step{Head: fmt.Sprintf("%s %s for %s", n[v.Voter], does, n[v.Asker]), Why: n.reasonOf(v),
		Arrows: []Arrow{{From: v.Voter, To: v.Asker, Label: label, Refuses: !v.Granted}}}
}

func (n Names) reasonOf(v Vote) string {
	switch v.Reason {
	case NotYet:
		return "its node has just started, and cannot vote in elections until its copy of the record is confirmed"
	case OldTerm:
		return fmt.Sprintf("the request is for term %d, but it is already in term %d", v.Term, v.VoterTerm)
	case NoVoter:
		return fmt.Sprintf("%s is not a voter in its copy of the configuration", n[v.Asker])
	case LogBehind, LogFits:
		return compareLogs(n[v.Asker], v.AskerEnd, v.VoterEnd)
	}
	switch {
	case v.Other == Nobody:
	case v.Reason == HasLeader && v.Other == v.Voter:
		return "it is the leader itself"
	case v.Reason == HasLeader:
		return fmt.Sprintf("it still believes %s is the leader", n[v.Other])
	case v.Reason == Given && v.Other == v.Voter:
		return fmt.Sprintf("it has already voted for itself in term %d", v.Term)
	case v.Reason == Given:
		return fmt.Sprintf("it has already voted for %s in term %d", n[v.Other], v.Term)
	}
	return ""
}

// compareLogs compares as §5.4.1 of the Raft paper does: first the terms of the last entries, then
// their indexes.
func compareLogs(asker string, theirs, own End) string {
	age, length := "older", "shorter"
	if theirs.Term > own.Term {
		age = "newer"
	}
	if theirs.Index > own.Index {
		length = "longer"
	}
	switch {
	case theirs.Term != own.Term:
		return fmt.Sprintf("%s's last entry (term %d) is %s than its own (term %d)", asker, theirs.Term, age, own.Term)
	case theirs.Index == own.Index:
		return fmt.Sprintf("both logs end with the same entry (index %d, term %d)", own.Index, own.Term)
	}
	return fmt.Sprintf("both logs end in term %d, and %s's (up to index %d) is %s than its own (up to index %d)",
		own.Term, asker, theirs.Index, length, own.Index)
}
