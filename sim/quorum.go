package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/outages"
	"github.com/parley-sim/parley/sim/internal/core/quorum"
)

// topology has the nodes and links of a run as they are now, and asks the rule for a quorum about them.
type topology struct {
	*env

	faultless bool // no faults are played
	voters    int
	lines     outages.Links
	reach     *quorum.Reach // nil if it must be computed again
}

// quorum returns who reaches whom now.
func (t *topology) quorum() *quorum.Reach {
	if t.reach == nil {
		t.reach = t.quorumWithout(nil)
	}
	return t.reach
}

// quorumWithout is like quorum, but takes the nodes of some more capitals for down.
func (t *topology) quorumWithout(ids []string) *quorum.Reach {
	nodes := make([]quorum.Node, len(t.capitals))
	for i, c := range t.capitals {
		nodes[i] = quorum.Node{Votes: c.votes, Down: c.machine == nil || slices.Contains(ids, c.id)}
	}
	blocked := make([]quorum.Link, 0, len(t.lines))
	for l, faults := range t.lines {
		if faults.Blocks() {
			blocked = append(blocked, quorum.Link{From: t.byID[l.From].index, To: t.byID[l.To].index})
		}
	}
	return quorum.New(nodes, blocked)
}

func (t *topology) connected(a, b *capital) bool {
	return t.faultless || t.quorum().Connected(a.index, b.index)
}

func (t *topology) reaches(a, b *capital) bool {
	return t.faultless || t.quorum().Arrives(a.index, b.index)
}

// reachesMajority reports whether a capital could lead.
func (t *topology) reachesMajority(c *capital) bool {
	return c.machine != nil && c.votes && (t.faultless || t.quorum().CanLead(c.index))
}

func (t *topology) majorityConnected() bool { return t.faultless || t.quorum().Exists() }

func (t *topology) canRecord(c *capital) bool { return t.faultless || t.quorum().CanRecord(c.index) }

// missingVotes returns the capitals whose machines run but cannot vote yet, if no machine reaches
// a majority without them. Only a leader can give such a machine its vote, so none is ever elected.
func (t *topology) missingVotes() (ids []string) {
	for _, c := range t.capitals {
		if c.machine != nil && c.votes && c.machine.Status().NoVote != "" {
			ids = append(ids, c.id)
		}
	}
	if ids == nil || t.quorumWithout(ids).Exists() {
		return nil
	}
	return ids
}

// leader returns the capital that leads and reaches a majority, or "" if there is none.
func (t *topology) leader() string {
	for _, c := range t.capitals {
		if c.machine != nil && t.reachesMajority(c) && c.machine.Status().Leads {
			return c.id
		}
	}
	return ""
}

func (t *topology) isTooSlow(a, b *capital) bool { return t.lines.IsTooSlow(a.id, b.id) }

// hasLossyLink reports whether a link between running nodes loses some messages, but not all.
func (t *topology) hasLossyLink() bool {
	for l, faults := range t.lines {
		if faults.Drop > 0 && t.reaches(t.byID[l.From], t.byID[l.To]) {
			return true
		}
	}
	return false
}

// dependsOnChance reports whether a capital has all that it needs to record a move, but links are lossy.
func (t *topology) dependsOnChance(c *capital) bool {
	if !t.canRecord(c) || !t.hasLossyLink() || t.missingVotes() != nil {
		return false
	}
	leader := t.byID[t.leader()]
	return leader == nil || !t.isTooSlow(leader, c)
}

// isCutOff reports whether its links would keep a capital from a majority, even if all nodes ran.
func (t *topology) isCutOff(c *capital) bool {
	heard := 0
	for _, other := range t.capitals {
		if other.votes && !t.lines[scenarios.Link{From: other.id, To: c.id}].Blocks() {
			heard++
		}
	}
	return heard <= t.voters/2
}

// whyNotRecorded returns why a capital's moves are not recorded, or why it gets no answer.
func (t *topology) whyNotRecorded(c *capital) string {
	switch {
	case c.machine == nil:
		return c.downBecause
	case !t.majorityConnected():
		return "too few nodes are connected for a quorum"
	case t.dependsOnChance(c):
		return "no attempt got a response over the lossy links; further attempts may or may not have succeeded"
	case t.canRecord(c):
		return "no leader responded in time"
	case !t.quorum().CanSend(c.index):
		return "its node has no quorum"
	case slices.ContainsFunc(t.capitals, func(leader *capital) bool { return t.reachesMajority(leader) && t.reaches(leader, c) }):
		return "its node has no two-way link to any possible leader"
	}
	return "its node receives no messages from any possible leader"
}

// Connected nodes are not always a quorum: their links can be too slow, or lose the entries of the log, and a
// node that has lost its disk has no vote. This file judges the quorum by what the nodes can commit.

// judgeQuorum adds to the report whether the run ends without a quorum, and why.
func (r *runner) judgeQuorum() {
	rep := r.report
	rep.Raft.Leader = r.leader()
	if !r.majorityConnected() {
		rep.NoQuorum = true
		return
	}
	isStuck := r.hasMissedDeadline(r.agenda.end()) || r.hasWaitingMove() && r.failsToCommit()
	if isStuck || rep.Raft.Leader == "" {
		rep.Voteless = r.missingVotes()
	}
	rep.CannotCommit = isStuck && rep.Voteless == nil
	rep.NoQuorum = isStuck || rep.Voteless != nil
}

// hasWorkingQuorum reports whether the nodes have a leader, and can commit all that is due now.
func (r *runner) hasWorkingQuorum() bool {
	return r.leader() != "" && !r.hasMissedDeadline(r.now) && !r.failsToCommit()
}

// hasMissedDeadline reports whether a deadline up to some time has not taken effect, because no node could record it.
func (r *runner) hasMissedDeadline(until terms.Instant) bool {
	if !r.stalled {
		return false
	}
	deadline, isDue := r.state.NextDeadline() // stalled is also set if only the reply was lost
	return isDue && deadline <= until
}

func (r *runner) hasWaitingMove() bool {
	return slices.ContainsFunc(r.capitals, func(c *capital) bool { return r.waitingMove(c) != nil })
}

// waitingMove returns the first move of a capital that is left to commit, or nil. A move that was given up
// counts if its node was connected then, and the record has not moved on since.
func (r *runner) waitingMove(c *capital) *pending {
	for _, p := range c.givenUp {
		if p.wasConnected && !p.inTimeline && p.made() >= r.state.Now() {
			return p
		}
	}
	for _, p := range c.queue {
		if !p.inTimeline {
			return p
		}
	}
	return nil
}

// failsToCommit reports whether the nodes of a connected majority cannot commit a move now.
func (r *runner) failsToCommit() bool {
	mostLoss := r.hopelessLoss()
	carriesVotes := func(a, b *capital) bool { return r.isPrompt(a, b) && r.lossBetween(a, b) < mostLoss }
	carriesEntries := func(a, b *capital) bool {
		return carriesVotes(a, b) && !r.lines[scenarios.Link{From: a.id, To: b.id}].LosesEntries
	}
	hasRaftStalled := r.gaveUpSettling && !r.hasLossyLink() // with loss, leaders come and go, and still commit
	leader := r.byID[r.leader()]
	if leader != nil && r.hasMajority(leader, carriesVotes) { // it stays in office, even if its entries are lost
		s := leader.machine.Status()
		return !r.hasMajority(leader, carriesEntries) || hasRaftStalled && s.Applied < s.Last
	}
	couldCommit := func(c *capital) bool { return r.hasMajority(c, carriesEntries) }
	return hasRaftStalled || !slices.ContainsFunc(r.capitals, couldCommit)
}

// ruinousLoss is a rate of loss at which no election succeeds in practice: a leader and its first commit
// need six messages in a row, and one such series in a million arrives.
const ruinousLoss = 0.9

// hopelessLoss returns the rate of loss from which a link counts as cut. If a move has failed over links
// with less than ruinousLoss, this is the rate of the best of them.
func (r *runner) hopelessLoss() float64 {
	rate := ruinousLoss
	for _, c := range r.capitals {
		if p := r.waitingMove(c); p == nil || p.wait == nil || !r.canRecord(c) {
			continue
		}
		for _, other := range r.capitals {
			if loss := r.lossBetween(c, other); loss > 0 && r.isPrompt(c, other) {
				rate = min(rate, loss)
			}
		}
	}
	return rate
}

// isPrompt reports whether two running nodes are connected, and get each other's replies in time.
func (t *topology) isPrompt(a, b *capital) bool {
	return a.machine != nil && b.machine != nil && t.connected(a, b) && !t.isTooSlow(a, b)
}

// lossBetween returns the rate of loss between two nodes, in the worse direction.
func (t *topology) lossBetween(a, b *capital) float64 {
	return max(t.lines[scenarios.Link{From: a.id, To: b.id}].Drop, t.lines[scenarios.Link{From: b.id, To: a.id}].Drop)
}

// hasMajority reports whether a voter and the voters to which it has working links are a majority.
func (t *topology) hasMajority(leader *capital, works func(from, to *capital) bool) bool {
	hasVote := func(c *capital) bool { return c.votes && c.machine != nil && c.machine.Status().NoVote == "" }
	if !hasVote(leader) {
		return false
	}
	votes := 1
	for _, c := range t.capitals {
		if c != leader && hasVote(c) && works(leader, c) {
			votes++
		}
	}
	return votes > t.voters/2
}

// needsNoQuorum reports whether a finding has the same result, whatever the nodes have failed to commit.
// That includes all findings about the nodes themselves, which test just what the faults have done.
func needsNoQuorum(e *scenarios.Expectation, f *Finding) bool {
	switch {
	case f.Facts == nil:
		return false
	case len(e.Nodes) > 0:
		return true
	case len(f.Facts.Parts) == 0:
		return e.AboutNodes() || f.Facts.hasMoves || isFinal(e, f)
	}
	partsHeld, certain := f.Held != e.Not, 0
	for _, p := range f.Facts.Parts {
		if needsNoQuorum(&e.Parts()[p.Index], &Finding{Held: partsHeld, Facts: &p.FindingFacts}) {
			certain++
		}
	}
	isOneEnough := partsHeld == (len(e.Any) > 0)
	return certain == len(f.Facts.Parts) || isOneEnough && certain > 0
}
