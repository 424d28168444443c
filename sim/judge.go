package sim

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// judge evaluates "when" and "expect", in the committed record or in one node's copy of it.
type judge struct {
	*runner
	state *terms.State
	node  *capital // whose copy the state is; nil for the record
	brief bool     // nobody reads the facts and the line
	waits bool     // it judges a "when": again after each event, and the answer decides what happens
}

// compareParts evaluates "any", "all" and "node". The facts and the line have only the parts that decide the result.
func (r judge) compareParts(e *scenarios.Expectation, facts *FindingFacts) (bool, string) {
	type side struct {
		count    int
		hasMoves bool
		parts    []FoundPart
		lines    []string
	}
	var yes, no side
	var doubt *FindingFacts
	try := func(j judge, i int, node string) {
		part, found, to := &e.Parts()[i], FoundPart{Index: i, Node: node}, &no
		held, line := j.compare(part, &found.FindingFacts)
		if found.isInDoubt(held) {
			doubt = &FindingFacts{tooMany: found.tooMany, needsNodes: found.needsNodes}
			return
		}
		if held != part.Not {
			to = &yes
		}
		to.count++
		to.hasMoves = to.hasMoves || found.hasMoves
		if r.brief {
			return
		}
		if node != "" {
			line = "on " + node + "'s node: " + line
		}
		to.parts, to.lines = append(to.parts, found), append(to.lines, line)
	}
	for _, id := range e.Nodes {
		on := r
		on.node, on.state = r.byID[id], r.copyOf(r.byID[id])
		try(on, 0, id)
	}
	if len(e.Nodes) == 0 {
		for i := range e.Parts() {
			try(r, i, "")
		}
	}
	held, isDecided := no.count == 0, no.count > 0
	if len(e.Any) > 0 {
		held, isDecided = yes.count > 0, yes.count > 0
	}
	if doubt != nil && !isDecided {
		*facts = *doubt
		return true, ""
	}
	deciding := no
	if held {
		deciding = yes
	}
	facts.Parts, facts.hasMoves = deciding.parts, deciding.hasMoves
	return held, strings.Join(slices.Compact(deciding.lines), "; ")
}

// isInDoubt reports whether a comparison says nothing: the search for a better text gave up, or there are no nodes.
func (f *FindingFacts) isInDoubt(held bool) bool { return held && f.tooMany || f.needsNodes }

// copyOf returns what a node has applied. As in parley log, one that is down keeps what it had, unless its disk is lost.
func (r *runner) copyOf(c *capital) *terms.State {
	moves := c.keptMoves
	c.view(func(s *terms.State) { moves = s.Sequence() })
	if moves >= r.state.Sequence() {
		return r.state
	}
	if c.copy == nil || c.copy.Sequence() > moves {
		c.copy = terms.New(terms.Options{NoHashes: true, Verify: isTriedOrSigned})
	}
	for i := c.copy.Sequence(); i < moves; i++ {
		c.copy.Apply(&r.report.Record[i].Move)
	}
	return c.copy
}

// leaderFor returns who leads. In a run without nodes, the first leader stays.
func (r judge) leaderFor(e *scenarios.Expectation) string {
	w, isModel := r.world.(*direct)
	if isModel && !w.playsFaults() {
		return w.leader.id
	}
	leader := r.leader()
	isGuess := isModel && !w.certain && leader != ""
	if isGuess && r.waits && !e.NoLeader {
		w.fail("a step waits for a leader, which depends on an election")
	}
	return leader
}
