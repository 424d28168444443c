package bargain

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// round is the present state of the talks on a plan: who is asked, and how much time there is.
type round struct {
	*Talks
	question  question
	state     *terms.State
	own       policy.Assessment // of the present text, by the capital whose round this is
	procedure *terms.Procedure
	stage     *terms.Stage
	ballot    *terms.Ballot   // of the present stage
	ahead     []*terms.Ballot // of all stages that a new text must pass
	voters    map[string]bool // of these stages

	first  map[string]int // by capital: the index of its first answer; see firstAnswerOf
	listed int            // how many answers first covers
	spoke  int            // so many voters at the start of the ballot are known to have answered

	order, unordered []string // the last result of drafters, and the same in the charter's order
	orderedAt        int      // how many first answers there were then

	least  terms.Duration // the shortest time between two texts
	reply  terms.Duration // the longest reply of a policy, but not less than least
	wait   terms.Duration // how long a capital without a policy is waited for, but not less than reply
	yields []period       // demands fall to the walk-away within each of these; the one that has got furthest counts
}

// roundOf returns the round of talks whose plan is open, or can be proposed anew.
func (c *Capital) roundOf(s *terms.State, t *Talks) *round {
	r := c.rounds[t.Plan]
	if key := (question{len(t.Versions), t.stage, t.spoken}); r == nil || r.question != key {
		r = c.newRound(t)
		r.question, c.rounds[t.Plan] = key, r
	}
	r.state = s
	return r
}

// question is what a round depends on. Answers do not change it.
type question struct {
	version int
	stage   string
	spoken  bool
}

func (c *Capital) newRound(t *Talks) *round {
	table := c.table
	r := &round{Talks: t, procedure: table.charter.Procedure(t.draft.Procedure), own: c.assess(t.Last().Text)}
	stages := r.procedure.Stages
	index := func(name string) int {
		return max(0, slices.IndexFunc(stages, func(x terms.Stage) bool { return x.Name == name }))
	}
	present := index(t.stage)
	r.stage = &stages[present]
	unknown := false // somebody's speed is not known
	for i, b := range c.viewOf(t).ballots {
		if i == present {
			r.ballot = b
		}
		if i >= present || r.procedure.OnAmendment != terms.Stay || t.spoken {
			r.ahead = append(r.ahead, b)
		}
		for _, v := range b.Voters() {
			span, known := table.repliesIn[v.ID]
			r.reply, unknown = max(r.reply, span.Max), unknown || !known
		}
	}
	r.voters, r.first = votersOf(r.ahead), map[string]int{}
	for _, id := range table.bargainers {
		if allows(r.procedure.Amenders, id) {
			r.reply = max(r.reply, table.repliesIn[id].Max)
		}
	}
	for i, p := range t.periods {
		if i == 0 && table.FromStart {
			p.from = table.start
		}
		// A stage takes no more than its share of the time that the run has left.
		to := p.from.Add(table.end.Sub(p.from) / terms.Duration(len(stages)-index(p.stage)))
		if p.to != 0 && (p.to < to || r.procedure.OnAmendment == terms.Stay && p.to+terms.Instant(3*r.reply) < table.end) {
			to = p.to
		}
		r.yields = append(r.yields, period{from: p.from, to: to})
		r.least, r.wait = max(1, to.Sub(p.from)/terms.Duration(table.Rounds)), to.Sub(p.from)/10
	}
	r.reply = max(r.reply, r.least)
	if r.wait = max(r.wait, r.reply); !unknown {
		r.wait = r.reply
	}
	// After a text that is offered just before the demands are lowest, there must be time for its
	// answers, for the last text, and for the answers to that.
	for i := range r.yields {
		p := &r.yields[i]
		p.to = max(p.from, p.to-terms.Instant(r.wait+2*r.reply))
	}
	return r
}

// lowest returns the time from which all demands are at the walk-aways.
func (r *round) lowest() terms.Instant {
	at := r.yields[0].to
	for _, p := range r.yields {
		at = min(at, p.to)
	}
	return at
}

// votersOf returns the set of those who are asked in some of the ballots.
func votersOf(ballots []*terms.Ballot) map[string]bool {
	all := map[string]bool{}
	for _, b := range ballots {
		for _, v := range b.Voters() {
			all[v.ID] = true
		}
	}
	return all
}

// isAway reports whether a capital has left the conference or was expelled.
func (r *round) isAway(id string) bool { return r.state.HasLeft(id) || r.state.IsExpelled(id) }

// wins reports whether the present stage would pass at its close with these positions.
func (r *round) wins(positionOf func(id string) terms.Position) bool {
	positions := make([]terms.Position, len(r.ballot.Voters()))
	for i, v := range r.ballot.Voters() {
		if !r.isAway(v.ID) {
			positions[i] = positionOf(v.ID)
		}
	}
	return r.ballot.Wins(positions)
}

// allows reports whether a list such as the amenders allows a capital. An empty list allows all.
func allows(list []string, id string) bool { return len(list) == 0 || slices.Contains(list, id) }
