package feasible

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Vote is the vote on a plan through all its stages, once every party has answered.
type Vote struct {
	s         *model.Scenario
	procedure *terms.Procedure
	callers   []string // those that end the vote in the script, so that it closes even without a deadline
	author    int      // a party without a policy whose only answer is its proposal; or nobody

	calledEarly []bool // by stage: see earlyCalls

	usual    []terms.Position // by party: its answer to a text that breaks none of its limits
	scripted []bool           // by party: it has no policy, so this is its answer to every text

	all       bool // the question is not whether the rule is met, but whether all who are asked consent
	objecting bool // an objection can be better for a text than silence: it counts for a quorum, or lets a vote close
	fewerThan int  // unless 0: a text wins only if fewer of those who are asked do not consent

	byReserved map[string][]ballot
}

// NewVote returns the vote on a plan, which can be "", by a procedure. The calls are those of that plan in a run.
func NewVote(s *model.Scenario, plan string, procedure *terms.Procedure, calls []Call) *Vote {
	v := &Vote{s: s, procedure: procedure, author: nobody, byReserved: map[string][]ballot{}}
	said, author := map[string]terms.Position{}, ""
	for _, step := range s.Script {
		if m := step.Move; m != nil && m.Plan == plan && plan != "" && m.Step+m.Incident == "" && len(step.By) > 0 {
			position, answers := positionsByVerb[m.Verb]
			for _, id := range step.By { // a consent to one version is supposed for the others: see Deal.Grounds
				if answers && !m.NoConsent && said[id] != terms.Consent {
					said[id] = position
				}
			}
			if m.Verb == terms.VerbCall {
				v.callers = append(v.callers, step.By...)
			}
			if m.Verb == terms.VerbPropose && !m.NoConsent {
				author = step.By[0]
			}
		}
	}
	for i, p := range s.Parties {
		position, answers := said[p.Capital]
		switch {
		case p.Policy == nil && !answers && p.Capital == author:
			position, v.author = terms.Consent, i
		case p.Policy == nil:
		case policy.IsScored(&p):
			position = terms.Consent
		default:
			position = positionsByAnswer[p.Policy.Otherwise]
		}
		v.usual, v.scripted = append(v.usual, position), append(v.scripted, p.Policy == nil)
	}
	for _, stage := range procedure.Stages {
		v.objecting = v.objecting || hasQuorum(stage.Rule) || stage.Decides.WaitsForAll() && !hasDeadline(&stage)
	}
	v.calledEarly = v.earlyCalls(calls)
	return v
}

var (
	positionsByVerb = map[terms.Verb]terms.Position{terms.VerbConsent: terms.Consent, terms.VerbObject: terms.Object, terms.VerbVeto: terms.Object,
		terms.VerbAbstain: terms.Abstain, terms.VerbLift: terms.Absent, terms.VerbAmend: terms.Consent}
	positionsByAnswer = map[model.Answer]terms.Position{"": terms.Consent, model.AnswerConsent: terms.Consent, model.AnswerObject: terms.Object,
		model.AnswerAbstain: terms.Abstain, model.AnswerSilence: terms.Absent}
)

func hasQuorum(r terms.Rule) bool {
	return r.Kind == terms.RuleQuorum || slices.ContainsFunc(r.Rules, hasQuorum)
}

func hasDeadline(s *terms.Stage) bool { return s.Window > 0 || s.Closes != 0 }

// stances is a set of the stances of package policy.
type stances uint8

const (
	accepts stances = 1 << iota
	holdsBack
	refuses
)

// position returns the answer of a party with one stance.
func (v *Vote) position(party int, stance stances) terms.Position {
	switch {
	case stance == accepts || v.scripted[party]:
		return v.usual[party]
	case stance == holdsBack:
		return terms.Absent
	}
	return terms.Object
}

// serves reports whether one answer is at least as good for a text as another, whatever the others say.
func (v *Vote) serves(a, b terms.Position) bool {
	return a == b || a == terms.Consent || b == terms.Object && (a == terms.Abstain || !v.objecting)
}

// hope returns an answer that is at least as good as that of each of some stances.
func (v *Vote) hope(party int, may stances) terms.Position {
	best := v.position(party, may&-may)
	for ; may != 0; may &= may - 1 {
		if p := v.position(party, may&-may); v.serves(p, best) {
			best = p
		} else if !v.serves(best, p) {
			return terms.Consent
		}
	}
	return best
}

// ballot is the ballot of a stage, with the number of each voter among the parties.
type ballot struct {
	*terms.Ballot
	parties   []int
	positions []terms.Position // room for one count
}

// ballots returns the ballot of each stage for a text that sets some reserved terms, or nil if a
// rule cannot be met.
func (v *Vote) ballots(reserved []string) (all []ballot) {
	key := strings.Join(reserved, " ")
	if all, known := v.byReserved[key]; known {
		return all
	}
	defer func() { v.byReserved[key] = all }()
	var text []terms.Setting
	for _, id := range reserved {
		text = append(text, terms.Setting{Term: id})
	}
	for i := range v.procedure.Stages {
		b, err := v.s.Charter.StageBallot(v.procedure, i, text)
		if err != nil {
			return nil
		}
		var parties []int
		for _, voter := range b.Voters() {
			parties = append(parties, slices.IndexFunc(v.s.Parties, func(p model.Party) bool { return p.Capital == voter.ID }))
		}
		all = append(all, ballot{b, parties, make([]terms.Position, len(parties))})
	}
	return all
}

// Passes reports whether a text wins every stage, given the reserved terms that it sets and the
// stance of each party. Parties are numbered as in the file.
func (v *Vote) Passes(reserved []string, stance func(party int) policy.Stance) bool {
	answers := make([]terms.Position, len(v.usual))
	for party := range answers {
		switch stance(party) {
		case policy.Accepts:
			answers[party] = v.position(party, accepts)
		case policy.HoldsBack:
			answers[party] = v.position(party, holdsBack)
		default:
			answers[party] = v.position(party, refuses)
		}
	}
	return v.wins(v.ballots(reserved), answers)
}

// wins reports whether the answers of the parties win every stage.
func (v *Vote) wins(ballots []ballot, answers []terms.Position) bool {
	for n := range ballots {
		if !v.winsStage(&ballots[n], n, answers) {
			return false
		}
	}
	return ballots != nil && (v.fewerThan == 0 || v.dissent(ballots, answers) < v.fewerThan)
}

// winsStage reports whether the answers of the parties win the ballot of stage n.
func (v *Vote) winsStage(b *ballot, n int, answers []terms.Position) bool {
	stage := &v.procedure.Stages[n]
	for i, party := range b.parties {
		b.positions[i] = v.counted(b, n, i, answers[party])
	}
	switch {
	case v.all:
		return !slices.ContainsFunc(b.positions, func(p terms.Position) bool { return p != terms.Consent })
	case hasDeadline(stage) || v.isCalled(b):
		return b.Wins(b.positions)
	case stage.Decides.WaitsForAll():
		return !slices.Contains(b.positions, terms.Absent) && b.Wins(b.positions)
	}
	return b.Verdict(b.positions, stage.Silence == terms.SilenceConsent) == terms.Won
}

// isCalled reports whether the rules let a scripted call pass a ballot, as it was last counted.
func (v *Vote) isCalled(b *ballot) bool {
	if len(v.callers) == 0 || len(v.procedure.Callers) > 0 || !v.s.Charter.Rules().HoldsVetoes() {
		return len(v.callers) > 0
	}
	var awaited []string
	for i, voter := range b.Voters() {
		if b.positions[i] == terms.Absent && b.Vetoes(i) {
			awaited = append(awaited, voter.ID)
		}
	}
	return len(awaited) == 0 || len(awaited) == 1 && slices.Contains(v.callers, awaited[0])
}

// dissent counts the parties that are asked, answer by their limits, and do not consent.
func (v *Vote) dissent(ballots []ballot, answers []terms.Position) (n int) {
	for party, answer := range answers {
		if answer != terms.Consent && !v.scripted[party] && isAsked(ballots, party) {
			n++
		}
	}
	return n
}

func isAsked(ballots []ballot, party int) bool {
	return slices.ContainsFunc(ballots, func(b ballot) bool { return slices.Contains(b.parties, party) })
}

// ofAll returns the vote that a text wins if nobody who is asked has anything against it. A party
// without a policy goes by its score sheet, unless the script has it object or abstain.
func (v *Vote) ofAll() *Vote {
	w := v.With(func(party int) bool {
		return v.scripted[party] && (v.usual[party] == terms.Absent || v.usual[party] == terms.Consent)
	})
	w.all = true
	return w
}

// With returns the vote in which some parties consent to each text that breaks none of their limits.
func (v *Vote) With(willing func(party int) bool) *Vote {
	w := *v
	w.usual, w.scripted = slices.Clone(v.usual), slices.Clone(v.scripted)
	for party := range w.usual {
		if willing(party) {
			if w.usual[party], w.scripted[party] = terms.Consent, false; party == w.author {
				w.author = nobody
			}
		}
	}
	return &w
}

// isAskedLater reports whether a party is a member of a stage after the first.
func (v *Vote) isAskedLater(party int) bool {
	return slices.ContainsFunc(v.procedure.Stages[1:], func(s terms.Stage) bool { return slices.Contains(s.Members, v.s.Parties[party].Capital) })
}

// hasScripted reports whether a party without a policy can be asked.
func (v *Vote) hasScripted() bool {
	for party, p := range v.s.Parties {
		if v.scripted[party] && (slices.Contains(v.procedure.Stages[0].Members, p.Capital) || v.isAskedLater(party) ||
			slices.ContainsFunc(v.s.Charter.Terms, func(t terms.Term) bool { return slices.Contains(t.ReservedTo, p.Capital) })) {
			return true
		}
	}
	return false
}
