package sim

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file judges "recorded" and "refused".

// moveCounter counts the moves that fit a claim. A step that waits keeps it, and so reads each move once.
type moveCounter struct {
	read    int    // items of the timeline
	applied uint64 // moves in the state when it last counted
	counts  []int  // for each capital under "by" or, without any, for all together

	lastNeeded *Played // the last move that was counted while there were too few
}

// counted is a claim about the record, or about the copy of a node.
type counted struct {
	claim *model.Expectation
	node  *capital
}

func (r judge) counterFor(e *model.Expectation) *moveCounter {
	key := counted{e, r.node}
	c := r.counters[key]
	if c != nil && c.applied <= r.state.Sequence() { // a node that restarts applies its log anew
		return c
	}
	c = &moveCounter{counts: make([]int, max(1, len(e.By)))}
	if r.waits {
		if r.counters == nil {
			r.counters = map[counted]*moveCounter{}
		}
		r.counters[key] = c
	}
	return c
}

// compareMoves reports whether each capital of e.By has made enough such moves. Without e.By, those of all count together.
func (r judge) compareMoves(e *model.Expectation, facts *FindingFacts) (bool, string) {
	c := r.counterFor(e)
	var inTime []*Item
	for c.applied = r.state.Sequence(); c.read < len(r.report.Timeline); c.read++ {
		it := &r.report.Timeline[c.read]
		if it.Kind != ItemMove || !r.fits(e, it.Move) {
			continue
		}
		if r.node != nil && it.Move.Index > r.lastIndex() { // so the node lacks all later ones, too
			break
		}
		isInTime := e.Within == nil || it.At.Sub(r.scenario.Start) <= *e.Within
		if isInTime {
			if r.fewest(e, c) < max(1, e.Times) {
				c.lastNeeded = it.Move
			}
			c.counts[max(0, slices.Index(e.By, it.Move.Capital))]++
			if i := slices.Index(e.By, it.Move.Subject()); i >= 0 && slices.Contains(r.ifMember, e.By[i]) { // a group leaves it out, as in a step
				c.counts[i] = max(1, e.Times)
			}
		}
		if r.brief {
			continue
		}
		facts.Moves = append(facts.Moves, FoundMove{it.Move.Capital, it.At})
		if isInTime {
			inTime = append(inTime, it)
		}
	}
	held := r.fewest(e, c) >= max(1, e.Times)
	facts.hasMoves = held
	if r.brief {
		return held, ""
	}
	return held, r.lineOfMoves(e, inTime, len(facts.Moves) > len(inTime))
}

// fewest returns how many moves each capital of e.By has made at least.
func (r judge) fewest(e *model.Expectation, c *moveCounter) int {
	if len(r.ifMember) == 0 || len(e.By) == 0 {
		return slices.Min(c.counts)
	}
	return slices.Min(terse.Each(r.outsiders().List(e.By), func(id string) int { return c.counts[slices.Index(e.By, id)] }))
}

func (r judge) fits(e *model.Expectation, m *Played) bool {
	hasResult := m.Verb == e.Recorded && m.Outcome == string(node.Recorded) ||
		m.Verb == e.Refused && m.Outcome == string(node.Refused)
	if !hasResult || r.node != nil && m.Index == 0 { // no node holds a move that was refused without an entry
		return false
	}
	return (e.Plan == "" || m.Plan == e.Plan) && (len(e.By) == 0 || slices.Contains(e.By, m.Capital))
}

// lastIndex returns the log index of the last move in the state, or 0.
func (r judge) lastIndex() uint64 {
	if n := r.state.Sequence(); n > 0 {
		return r.report.Record[n-1].Index
	}
	return 0
}

func (r judge) lineOfMoves(e *model.Expectation, moves []*Item, hasLater bool) string {
	verb, did, within := e.Recorded, node.Recorded, ""
	if e.Refused != "" {
		verb, did = e.Refused, node.Refused
	}
	if e.Within != nil {
		within = " within " + e.Within.String()
	}
	switch {
	case len(moves) == 0 && hasLater:
		return fmt.Sprintf("no such move was %s%s, only later", did, within)
	case len(moves) == 0:
		return fmt.Sprintf("no such move was %s", did)
	}
	var found []string
	missing := slices.Clone(r.outsiders().List(e.By))
	for _, it := range moves {
		what := fmt.Sprintf("%s by %s was %s %s after the start", verb, it.Move.Capital, did, it.At.Sub(r.scenario.Start))
		if it.Move.Reason != "" {
			what += ": " + it.Move.Reason
		}
		found = append(found, what)
		missing = slices.DeleteFunc(missing, func(id string) bool { return id == it.Move.Capital })
	}
	if len(found) > 3 {
		found = append(found[:3], fmt.Sprintf("%d more", len(found)-3))
	}
	if len(missing) > 0 {
		found = append(found, fmt.Sprintf("no %s by %s was %s%s", verb, strings.Join(missing, ", "), did, within))
	}
	return strings.Join(found, "; ")
}
