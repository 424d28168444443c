package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/bargain"
	"github.com/parley-sim/parley/sim/internal/core/veto"
	"github.com/parley-sim/parley/sim/policy"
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
	w, isModel := r.machines.world.(*direct)
	if isModel && !w.playsFaults() {
		return w.leader.id
	}
	leader := r.machines.leader()
	isGuess := isModel && !w.certain && leader != ""
	if isGuess && r.waits && !e.NoLeader {
		w.fail("a step waits for a leader, which depends on an election")
	}
	return leader
}

// examine reports whether an expectation holds now, and what was found.
func (r *runner) examine(e *scenarios.Expectation) Finding {
	facts := &r.unreadFacts
	if *facts = (FindingFacts{}); !r.brief {
		facts = &FindingFacts{}
	}
	held, found := judge{runner: r, state: r.state, brief: r.brief}.compare(e, facts)
	if facts.needsNodes {
		return Finding{Text: e.Text, Found: "nothing, because this run has no nodes. To check this, run without --on direct",
			Pos: e.Pos, Unjudged: true}
	}
	if facts.isInDoubt(held) {
		return Finding{Text: e.Text, Found: "nothing, because there are too many deals to rule out a better one. " +
			"Expect points instead", Pos: e.Pos, Unjudged: true}
	}
	if e.Not {
		held = !held
	}
	if r.brief {
		return Finding{Text: e.Text, Held: held, Pos: e.Pos}
	}
	return Finding{Text: e.Text, Held: held, Found: found, Pos: e.Pos, Facts: facts}
}

// compare compares an expectation with the run so far. It ignores the field Not of the expectation.
// It returns whether the expectation is met, and what really happened, such as "truce is open".
// That line, with its ids, is for JSON. For people, it fills in the facts.
func (r judge) compare(e *scenarios.Expectation, facts *FindingFacts) (held bool, found string) {
	lacksNodes := r.options.On == Direct && !r.waits // a step must go on, as it would without faults
	switch {
	case r.waits && r.takenAsMet[e]: // see triggers.go
		return true, ""
	case lacksNodes && (len(e.Nodes) > 0 || len(e.Parts()) == 0 && e.AboutNodes()):
		facts.needsNodes = true
		return false, ""
	case len(e.Parts()) > 0:
		return r.compareParts(e, facts)
	case e.Refused != "", e.Recorded != "":
		return r.compareMoves(e, facts)
	case e.Condition != nil:
		return r.compareCondition(e, facts)
	case e.Leader != "", e.NoLeader:
		facts.Leader = r.leaderFor(e)
		return facts.Leader == e.Leader, "the Raft leader: " + cmp.Or(facts.Leader, "none")
	case e.Elections != nil:
		n := r.report.Raft.Elections
		facts.Elections = n
		return n >= e.Elections.Min && n <= e.Elections.Max, count(n, "election")
	}
	return r.comparePlan(e, facts)
}

// comparePlan compares a plan with everything that an expectation says about the plan. It returns
// whether all of this is true, and a text with the present state of the plan.
func (r judge) comparePlan(e *scenarios.Expectation, facts *FindingFacts) (bool, string) {
	p := r.state.Outline(e.Plan)
	if p == nil {
		facts.Plan = &terms.PlanView{ID: e.Plan}
		return false, e.Plan + " was not proposed"
	}
	if r.brief && e.Version != 0 && e.Version != p.Version { // a long haggle asks this of each step after each move
		return false, ""
	}
	if !r.brief || len(e.BlockedBy) > 0 || e.Agreement != "" || e.Tally != nil {
		whole, _ := r.state.Plan(e.Plan)
		p, facts.Plan = &whole, &whole
	}
	held := true
	var found []string
	note := func(ok bool, format string, args ...any) {
		if held = held && ok; !r.brief {
			found = append(found, fmt.Sprintf(format, args...))
		}
	}
	decided := p.DecidedAt.Sub(r.scenario.Start)
	switch {
	case r.brief:
		held = r.hasOutcome(e, p)
	case p.Outcome == terms.Open:
		note(e.Outcome == "" || e.Outcome == terms.Open, "%s is open", p.ID)
	default:
		note(r.hasOutcome(e, p), "%s is %s after %s", p.ID, p.Outcome, decided)
	}
	if e.Within != nil && (e.Outcome != "" || e.Agreement == "") {
		held = held && (p.Outcome == terms.Open && e.Outcome == terms.Open || p.Outcome != terms.Open && decided <= *e.Within)
	}
	if e.Version != 0 {
		note(e.Version == p.Version, "at version %d", p.Version)
	}
	if e.Stage != "" {
		note(e.Stage == p.Stage, "in stage %s", p.Stage)
	}
	if len(e.BlockedBy) > 0 {
		blockers := blockedBy(p)
		facts.Blockers = blockers
		ok := p.Outcome != terms.Adopted
		for _, id := range e.BlockedBy {
			ok = ok && slices.Contains(blockers, id)
		}
		note(ok, "blocked by %s", cmp.Or(strings.Join(blockers, ", "), "nobody"))
	}
	if e.Tally != nil {
		note(e.Tally.Fits(&p.Tally), "with a tally of %s", scenarios.TallyOf(&p.Tally))
	}
	if e.Agreement != "" {
		status, when := "none", ""
		ok := false
		if p.Agreement != nil {
			status = string(p.Agreement.Status)
			after := statusSince(p).Sub(r.scenario.Start)
			ok = p.Agreement.Status == e.Agreement && (e.Within == nil || after <= *e.Within)
			if e.Within != nil {
				when = " after " + after.String()
			}
		}
		note(ok, "agreement: %s%s", status, when)
	}
	r.compareText(e, p, facts, note)
	return held, strings.Join(found, ", ")
}

// hasOutcome reports whether a plan has the outcome that a claim names. An expectation takes a plan that a veto
// got rejected as vetoed, like the report. Under "when", that would change the records of existing files.
func (r judge) hasOutcome(e *scenarios.Expectation, p *terms.PlanView) bool {
	if e.Allows(p.Outcome) {
		return true
	}
	return !r.waits && e.Outcome == terms.Vetoed && veto.By(r.state.Charter(), p) != nil
}

// compareText compares the latest text of a plan with what an expectation says about its content. It
// calls note for each part.
func (r judge) compareText(e *scenarios.Expectation, p *terms.PlanView, facts *FindingFacts, note func(ok bool, format string, args ...any)) {
	for _, t := range e.Terms {
		if v := bargain.ValueIn(p.Terms, t.Term); v.Kind == "" {
			note(t.Holds(p.Terms), "%s is not set", t.Term)
		} else {
			note(t.Holds(p.Terms), "%s is %s", t.Term, v)
		}
	}
	points := func(id string, text []terms.Setting) terms.Number { return policy.Assess(r.scenario, id, text).Points }
	for _, t := range e.Points {
		n := points(t.Term, p.Terms)
		facts.Points = append(facts.Points, Worth{t.Term, n})
		note(t.Holds([]terms.Setting{{Term: t.Term, Value: terms.Quantity(n)}}), "worth %s to %s", n, t.Term)
	}
	if !e.NoBetterText {
		return
	}
	voters := bargain.Voters(r.scenario, p.Procedure, p.Terms)
	better, sure := bargain.BetterText(r.scenario, voters, p.Terms)
	if facts.tooMany = !sure; better == nil {
		note(true, "no better deal was found")
		return
	}
	facts.Better = &BetterText{Terms: better}
	var gains []string
	for _, v := range voters {
		if len(v.Scores) > 0 {
			now, then := points(v.Capital, p.Terms), points(v.Capital, better)
			facts.Better.Now, facts.Better.Points = append(facts.Better.Now, Worth{v.Capital, now}), append(facts.Better.Points, Worth{v.Capital, then})
			gains = append(gains, fmt.Sprintf("%s to %s (not %s)", then, v.Capital, now))
		}
	}
	note(false, "another deal is worth %s", strings.Join(gains, " and "))
}

// Worth is what a text is worth to a capital, by its score sheet.
type Worth struct {
	Capital string
	Points  terms.Number
}

// BetterText is a text that gives one of those who vote more points than a plan's, and none fewer.
type BetterText struct {
	Terms       []terms.Setting
	Points, Now []Worth // of this text and of the plan's, for each of them who has a score sheet
}

// compareCondition checks an expectation about consents, a term, pledges, a step of an agreement, who is
// bound, or violations. It returns whether the expectation is met, and a text with the
// present state.
func (r judge) compareCondition(e *scenarios.Expectation, facts *FindingFacts) (bool, string) {
	c, held := e.Condition, r.state.Holds(*e.Condition)
	if r.brief && e.Within == nil {
		return held, ""
	}
	if c.Test != nil && c.To == "" {
		return held, r.testedTexts(c, facts)
	}
	if len(c.Any) > 0 { // the step must have one of several states: all these conditions name the same step
		c = &c.Any[0]
	} else if len(c.All) > 0 { // all these conditions are about pledges
		var found []string
		for _, part := range c.All {
			found = append(found, r.pledgesTo(part.Pledged, facts))
		}
		return held, strings.Join(slices.Compact(found), "; ")
	}
	if c.Pledged != "" {
		return held, r.pledgesTo(c.Pledged, facts)
	}
	id := c.To + c.Violated // at most one of them is set
	if c.Step != "" {
		id = r.scenario.PlanOfStep(c.Step)
	}
	p, _ := r.state.Plan(id)
	p.ID, facts.Plan = id, &p
	switch {
	case len(c.Consented) > 0:
		return held, r.consentsTo(id, facts)
	case c.Test != nil && p.Version == 0:
		return held, id + " was not proposed"
	case c.Test != nil:
		return held, r.testedTexts(c, facts)
	case p.Agreement == nil:
		return held, id + " is not adopted"
	}
	if c.Step != "" {
		is, since := p.Agreement.StepIs(c.Step)
		if is == "" {
			return held, c.Step + " is not an obligation in " + id
		}
		after := since.Sub(r.scenario.Start)
		return held && (e.Within == nil || after <= *e.Within), fmt.Sprintf("%s is %s (since %s after the start)",
			c.Step, is, after)
	}
	if len(c.Bound) > 0 {
		return held, id + " binds " + cmp.Or(strings.Join(p.Agreement.Bound, ", "), "nobody")
	}
	var by []string
	for _, v := range p.Agreement.Violations {
		by = append(by, v.By)
	}
	found := id + " has " + count(len(by), "violation")
	if len(by) > 20 { // a daily duty can be missed thousands of times
		by = slices.Compact(slices.Sorted(slices.Values(by)))
	}
	if len(by) > 0 {
		found += ", by " + strings.Join(by, ", ")
	}
	return held, found
}

// statusSince returns when the agreement of an adopted plan got its present status.
func statusSince(p *terms.PlanView) terms.Instant {
	switch p.Agreement.Status {
	case terms.InForce:
		return p.Agreement.Since
	case terms.Expired, terms.Collapsed:
		return p.Agreement.Until
	}
	return p.DecidedAt
}

// blockedBy lists the capitals that prevent a plan from passing, or that made it fail: those that
// veto or object, and those whose consent is missing.
func blockedBy(p *terms.PlanView) []string {
	var ids []string
	for _, why := range p.Because {
		switch why.Kind {
		case terms.ReasonVeto, terms.ReasonObjection, terms.ReasonMissing:
			for _, id := range why.Capitals {
				if !slices.Contains(ids, id) {
					ids = append(ids, id)
				}
			}
		}
	}
	return ids
}

// consentsTo says whose consent to the present text of a plan counts.
func (r judge) consentsTo(plan string, facts *FindingFacts) string {
	for _, c := range r.capitals {
		if r.state.Holds(terms.Condition{Consented: []string{c.id}, To: plan}) {
			facts.Consents = append(facts.Consents, c.id)
		}
	}
	return plan + " has consent from " + cmp.Or(strings.Join(facts.Consents, ", "), "nobody")
}

// testedTexts says what a term is in the plan that a test names or, if it names none, in the adopted plans.
func (r judge) testedTexts(c *terms.Condition, facts *FindingFacts) string {
	var found []string
	for _, p := range r.state.Plans() {
		if p.ID != c.To && (c.To != "" || p.Outcome != terms.Adopted) {
			continue
		}
		value := "not set"
		if v := bargain.ValueIn(p.Terms, c.Test.Term); v.Kind != "" {
			value = v.String()
		}
		facts.Texts = append(facts.Texts, p)
		found = append(found, fmt.Sprintf("%s is %s in %s", c.Test.Term, value, p.ID))
	}
	return cmp.Or(strings.Join(found, "; "), "no plan is adopted")
}

// pledgesTo says how many capitals have pledged a term, and names them if there are at most eight.
// It ignores a pledge while its condition is false.
func (r judge) pledgesTo(term string, facts *FindingFacts) string {
	var by []string
	for _, p := range r.state.Pledges() {
		if p.Term == term && !slices.Contains(facts.Pledges, p) {
			facts.Pledges = append(facts.Pledges, p)
		}
		if p.Term == term && p.Counts {
			by = append(by, p.Capital)
		}
	}
	found := fmt.Sprintf("%s is pledged by %s", term, count(len(by), "capital"))
	if len(by) > 0 && len(by) <= 8 {
		found += ": " + strings.Join(by, ", ")
	}
	return found
}

// count writes a number with its noun: "1 election", "2 elections".
func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// This section judges "recorded" and "refused".

// moveCounter counts the moves that fit a claim. A step that waits keeps it, and so reads each move once.
type moveCounter struct {
	read    int    // items of the timeline
	applied uint64 // moves in the state when it last counted
	counts  []int  // for each capital under "by" or, without any, for all together

	lastNeeded *Played // the last move that was counted while there were too few
}

// counted is a claim about the record, or about the copy of a node.
type counted struct {
	claim *scenarios.Expectation
	node  *capital
}

func (r judge) counterFor(e *scenarios.Expectation) *moveCounter {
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
func (r judge) compareMoves(e *scenarios.Expectation, facts *FindingFacts) (bool, string) {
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
			if slices.Min(c.counts) < max(1, e.Times) {
				c.lastNeeded = it.Move
			}
			c.counts[max(0, slices.Index(e.By, it.Move.Capital))]++
		}
		if r.brief {
			continue
		}
		facts.Moves = append(facts.Moves, FoundMove{it.Move.Capital, it.At})
		if isInTime {
			inTime = append(inTime, it)
		}
	}
	held := slices.Min(c.counts) >= max(1, e.Times)
	facts.hasMoves = held
	if r.brief {
		return held, ""
	}
	return held, r.lineOfMoves(e, inTime, len(facts.Moves) > len(inTime))
}

func (r judge) fits(e *scenarios.Expectation, m *Played) bool {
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

func (r judge) lineOfMoves(e *scenarios.Expectation, moves []*Item, hasLater bool) string {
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
	missing := slices.Clone(e.By)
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
