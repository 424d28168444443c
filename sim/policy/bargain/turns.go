package bargain

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// maxVersions ends talks in which each amendment starts the time anew.
const maxVersions = 200

// turnDue returns when it is the capital's turn to draft. Nobody calls on it: all drafters work out
// the same time, and each waits a moment longer than the one before it. So if one has no draft, or
// its machine is down or cut off, the next finds the text unchanged and drafts.
func (c *Capital) turnDue(r *round) (terms.Instant, bool) {
	order := c.table.drafters(r)
	rank := slices.Index(order, c.id)
	if rank < 0 || len(r.Versions) >= maxVersions || slices.ContainsFunc(r.Impasses, func(x Impasse) bool { return x.By == c.id || len(x.Terms) > 0 }) {
		return 0, false
	}
	heard, ok := c.table.answered(r)
	if !ok {
		return 0, false
	}
	at := heard.Add(policy.Draw(c.table.seed, c.table.repliesIn[order[0]], "draft", r.Plan, strconv.Itoa(r.Last().Number), r.stage.Name))
	at = max(at, r.Last().At.Add(r.least)).Add(terms.Duration(rank) * moment(r.reply))
	if tried, ok := c.tried[r.Plan]; ok && tried >= at {
		// It had no draft. Only a lower demand, the last text or a move of somebody can change that.
		if tried >= r.lowest() && tried >= r.state.Now() {
			return 0, false
		}
		at = at.Add((tried.Sub(at)/r.reply + 1) * r.reply)
	}
	return at, !r.tooLate(at)
}

// moment returns how long a drafter waits for the one before it, if replies take this long.
func moment(reply terms.Duration) terms.Duration {
	if reply < terms.Hour {
		return 2 // seconds
	}
	return terms.Minute
}

// tooLate reports whether a text that is offered at this time would do more harm than good.
func (r *round) tooLate(at terms.Instant) bool {
	switch {
	case r.procedure.OnAmendment != terms.Stay:
		return false
	case r.spoken: // a new proposal must not get round a deadline that amendments keep
		first := r.periods[len(r.periods)-1].to
		return first != 0 && at > first
	}
	// Those who have no time to answer would be blamed for it, or silence would consent for them.
	return r.closes != 0 && at.Add(r.reply) > r.closes
}

// drafters returns the bargainers that may draft, in the order of their turns: mediators, who have
// no vote; then objectors; then the others. Among equals, the oldest last offer comes first.
func (t *Table) drafters(r *round) []string {
	order := make([]string, 0, len(t.bargainers))
	for _, id := range t.bargainers {
		if allows(r.procedure.Amenders, id) && (!r.spoken || allows(r.procedure.Proposers, id)) && !r.isAway(id) {
			order = append(order, id)
		}
	}
	if r.firstAnswerOf(""); len(r.first) == r.orderedAt && slices.Equal(order, r.unordered) { // most moves change nothing here
		return r.order
	}
	r.orderedAt, r.unordered, r.order = len(r.first), slices.Clone(order), order
	place := make(map[string]int, len(order))
	for _, v := range r.Versions {
		place[v.By] = v.Number
	}
	for _, id := range order {
		switch {
		case !r.voters[id]:
		case r.firstStanceOf(id).Against():
			place[id] += len(r.Versions) + 1
		default:
			place[id] += 2 * (len(r.Versions) + 1)
		}
	}
	slices.SortStableFunc(order, func(a, b string) int { return cmp.Compare(place[a], place[b]) })
	return order
}

// firstAnswerOf returns a capital's first answer since the stage was asked, or nil.
func (r *round) firstAnswerOf(id string) *Answer {
	all := r.Last().Answers
	for ; r.listed < len(all); r.listed++ {
		if _, has := r.first[all[r.listed].By]; !has && all[r.listed].At >= r.asked {
			r.first[all[r.listed].By] = r.listed
		}
	}
	if i, has := r.first[id]; has {
		return &all[i]
	}
	return nil
}

// awaitsAnswer reports whether somebody who is asked, and present, has not said anything yet.
func (r *round) awaitsAnswer() bool {
	voters := r.ballot.Voters()
	for r.spoke < len(voters) && r.firstAnswerOf(voters[r.spoke].ID) != nil {
		r.spoke++
	}
	return !r.spoken && slices.ContainsFunc(voters[r.spoke:], func(v terms.Voter) bool {
		if r.firstAnswerOf(v.ID) != nil {
			return false
		}
		_, vetoes := r.state.PositionOf(r.Plan, v.ID)
		return !vetoes && !r.isAway(v.ID)
	})
}

// firstStanceOf returns the stance of that answer. A consent after "not yet" does not change the
// order of the turns, so that nobody's turn is suddenly in the past.
func (r *round) firstStanceOf(id string) Stance {
	if a := r.firstAnswerOf(id); a != nil {
		return a.Stance
	}
	return ""
}

// answered returns when all have answered the present text, or have been waited for long enough. ok
// is false if no new text is called for: nobody stands against this one, or it will pass anyway.
func (t *Table) answered(r *round) (at terms.Instant, ok bool) {
	var firstNo terms.Instant
	for _, v := range r.ballot.Voters() {
		a := r.firstAnswerOf(v.ID)
		position, has := r.state.PositionOf(r.Plan, v.ID)
		switch {
		case a != nil && (r.spoken || a.At <= r.asked.Add(r.wait)):
			at = max(at, a.At)
		case r.isAway(v.ID) || a == nil && has: // a veto against an earlier version still stands
		case r.wasSilent(v.ID) || t.knowsSpeed(v.ID):
			at = max(at, r.asked.Add(r.reply))
		default:
			at = max(at, r.asked.Add(r.wait))
		}
		if position == terms.Object || position == terms.Abstain || !has && r.Last().StanceOf(v.ID).Against() {
			since := r.asked
			if a != nil {
				since = a.At
			}
			if !ok || since < firstNo {
				firstNo, ok = since, true
			}
		}
	}
	at = max(at, firstNo, r.asked)
	return at, r.spoken || ok && !r.wins(func(id string) terms.Position {
		position, has := r.state.PositionOf(r.Plan, id)
		if !has && r.stage.Silence == terms.SilenceConsent || has && position == terms.Absent { // or a consent with a condition
			return terms.Consent
		}
		return position
	})
}

// knowsSpeed reports whether a policy answers for a capital, so that the longest reply covers it.
func (t *Table) knowsSpeed(id string) bool {
	_, known := t.repliesIn[id]
	return known
}

// wasSilent reports whether a capital left the version before the present one unanswered.
func (r *round) wasSilent(id string) bool {
	return len(r.Versions) > 1 && r.Versions[len(r.Versions)-2].StanceOf(id) == ""
}

// openingDuty returns the duty to propose the first plan, if the capital may: mediators first, then
// the parties, beginning with one that the seed chooses.
func (c *Capital) openingDuty() []duty {
	t := c.table
	plan := &t.plans[0]
	procedure := t.charter.Procedure(plan.Draft.Procedure)
	var mediators, parties []string
	for _, id := range t.bargainers {
		switch {
		case !allows(procedure.Proposers, id):
		case !slices.ContainsFunc(procedure.Stages, func(s terms.Stage) bool { return slices.Contains(s.Members, id) }) && allows(procedure.Amenders, id):
			mediators = append(mediators, id)
		default:
			parties = append(parties, id)
		}
	}
	first := int(policy.Hash(t.seed, "opens") % uint64(max(1, len(parties))))
	rank := slices.Index(slices.Concat(mediators, parties[first:], parties[:first]), c.id)
	if _, tried := c.tried[""]; tried || rank < 0 {
		return nil
	}
	return []duty{{t.start.Add(terms.Duration(rank) * terms.Minute), func(now terms.Instant) *terms.Move {
		c.tried[""] = now
		return c.opening(plan)
	}}}
}
