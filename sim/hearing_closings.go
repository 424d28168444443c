package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Unable says that a capital's node could not vote at the end of a vote. The capital may have voted earlier.
type Unable struct {
	Capital string
	Plan    string
	Version int
	Stage   string
	Closed  terms.Instant `json:",omitempty"` // 0 if the vote is open when the run ends
	Why     Inability
}

// Inability says why a node cannot vote. JSON has its values.
type Inability string

// The inabilities. Of several, the first one counts.
const (
	NodeDown    Inability = "down"
	NodePaused  Inability = "paused"
	NodeUnaware Inability = "unheard" // it has not applied the entry that opened the vote
	NodeCutOff  Inability = "no-quorum"
)

// IsStop reports whether the node does not run.
func (i Inability) IsStop() bool { return i == NodeDown || i == NodePaused }

// closings is how far [hearing] has looked for votes that have closed.
type closings struct {
	checked int                // entries of the record
	open    map[string]opening // by plan
}

// opening is the entry that opened a vote. It is zero for a vote on an extension, which has no text of its own.
type opening struct {
	index uint64
	at    terms.Instant
	known terms.Instant // when it was committed, which a fault can make much later
}

// inability says why a capital's node cannot record a move now, or returns "".
func (h *hearing) inability(c *capital) Inability {
	switch {
	case c.paused != nil:
		return NodePaused
	case c.machine == nil:
		return NodeDown
	case h.isMember(c.id) && !h.machines.canRecord(c):
		return NodeCutOff
	}
	return ""
}

// inabilityAt is like inability, for now or for the end of an earlier instant.
func (h *hearing) inabilityAt(c *capital, at terms.Instant) Inability {
	if at >= h.now {
		return h.inability(c)
	}
	for _, d := range slices.Backward(h.down) {
		if d.until <= at {
			break
		}
		if d.capital == c && d.from <= at {
			return d.why
		}
	}
	return ""
}

// noteClosings asks each node about the votes that have closed since the last event.
func (h *hearing) noteClosings() {
	if h.brief {
		return
	}
	if h.open == nil {
		h.open = map[string]opening{}
	}
	for ; h.checked < len(h.report.Record); h.checked++ {
		entry := &h.report.Record[h.checked]
		for _, e := range entry.Result.Events {
			vote, isOpen := h.open[e.Plan]
			closes := isOpen && (e.Kind == terms.EventStagePassed || e.Kind == terms.EventDecided)
			switch {
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				h.open[e.Plan] = opening{entry.Index, e.Time, h.now}
			case closes, e.Kind == terms.EventExtended:
				delete(h.open, e.Plan)
				isByMove := entry.Move.Verb != terms.VerbClock
				h.noteUnable(Unable{Plan: e.Plan, Version: e.Version, Stage: e.Stage, Closed: e.Time}, vote, e.Time, isByMove)
			}
		}
	}
}

// noteOpenVotes asks each node about the votes that are open at the end of the run.
func (h *hearing) noteOpenVotes() {
	if h.brief || !h.machines.faulted {
		return
	}
	for _, v := range h.state.Plans() {
		if v.Outcome == terms.Open {
			isOverdue, end := v.Closes != 0 && v.Closes <= h.now, h.now
			if isOverdue {
				end = v.Closes
			}
			h.noteUnable(Unable{Plan: v.ID, Version: v.Version, Stage: v.Stage}, h.open[v.ID], end, !isOverdue)
		}
	}
}

// noteUnable adds the nodes that could not vote at the end of a vote. A deadline ends it after its last second, so a
// fault that begins at the deadline costs nothing. Otherwise (endsNow), the order of this instant's steps matters.
func (h *hearing) noteUnable(x Unable, vote opening, end terms.Instant, endsNow bool) {
	if !h.machines.faulted {
		return
	}
	for _, c := range h.capitals {
		var why Inability
		if endsNow && end >= h.now {
			why = orUnaware(h.inability(c), h.machines.journal.appliedBy(c) < vote.index)
		}
		if hasClosed := x.Closed != 0 || !endsNow; why == "" && hasClosed && vote.at < end { // who is back only at the close had no time to answer
			isUnaware, _ := h.isUnaware(c, x.Plan, vote.at, end-1)
			why = orUnaware(h.inabilityAt(c, end-1), isUnaware || vote.index > 0 && vote.known > end)
		}
		if x.Capital, x.Why = c.id, why; why != "" {
			h.report.Unable = append(h.report.Unable, x)
		}
	}
}

func orUnaware(why Inability, isUnaware bool) Inability {
	if isUnaware && !why.IsStop() {
		return NodeUnaware
	}
	return why
}
