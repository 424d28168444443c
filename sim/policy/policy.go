// Package policy decides how a capital answers a text if the script has no answer, and what the
// capital pledges. A text is one version of a plan: its terms and their values. A policy sees only
// the state of its own capital's machine. Its random numbers come only from the run's seed. So the
// same seed gives the same answers in every replay. The runner in package sim makes the moves.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package policy

import (
	"hash/fnv"
	"iter"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// View is the state of a capital's own machine, as the capital's policy sees it.
type View interface {
	OpenPlans() []terms.PlanView                                              // all open plans, with their terms
	Pledges() []terms.PledgeView                                              // all pledges, also those whose condition does not hold
	IsAsked(plan, capital string) bool                                        // whether the plan's present stage asks the capital
	MayVeto(plan, capital string) bool                                        // whether the plan's present stage gives the capital the right to veto
	PositionOf(plan, capital string) (position terms.Position, answered bool) // the capital's answer in the present stage
	Holds(c terms.Condition) bool                                             // whether the condition holds now
}

// Task is something that a capital wants to do after a delay.
type Task struct {
	Matter Matter      // what the task is about; if [Policy.Tasks] returns a task again, its matter is the same
	pledge *model.Join // the pledge to make; nil if the task is to answer a text
}

// Matter is the subject of a task: a text at one stage, or a pledge that the capital could make.
type Matter struct {
	Plan    string        // the id of the plan that the capital must answer
	Version int           // the version of the plan's text
	Stage   string        // the name of the plan's present stage
	Opened  terms.Instant // when this stage began
	Pledge  string        // for a pledge: the id of the term, and the other fields are empty; "" for a text
}

// Reply is the result of [Policy.Do]. The capital makes a move now, or asks its policy again later,
// or does nothing.
type Reply struct {
	Move  *terms.Move   // has no capital, number, time and signature yet; nil if the capital does nothing now
	Again terms.Instant // when to ask the policy again; 0 means never
}

// Policy decides what a capital answers to texts, and what it pledges.
type Policy struct {
	party   *model.Party
	start   terms.Instant  // when the scenario starts
	horizon terms.Duration // how long it lasts at most
	seed    int64          // for the random delay before each task

	openings []terms.Event // see [model.Scenario.Openings]; the last one for a stage counts

	// OldStages says when stages opened in another run. In these stages, the random delays are the
	// same as in that run. Its keys have no Opened. It can be nil.
	OldStages map[Matter]terms.Instant
}

// New returns the policy of a party. The field party.Policy must not be nil.
func New(s *model.Scenario, party *model.Party, seed int64) *Policy {
	return &Policy{party: party, start: s.Start, horizon: s.Horizon, seed: seed, openings: s.Openings}
}

// Tasks returns the capital's present tasks: one for each text that the capital must answer, and
// one for each pledge that it wants to make.
func (p *Policy) Tasks(v View) []Task {
	var tasks []Task
	for plan := range p.unanswered(v) {
		tasks = append(tasks, Task{Matter: Matter{Plan: plan.ID, Version: plan.Version, Stage: plan.Stage, Opened: plan.Opened}})
	}
	for i := range p.party.Policy.Joins {
		if j := &p.party.Policy.Joins[i]; p.wouldJoin(v, j) {
			tasks = append(tasks, Task{Matter: Matter{Pledge: j.Term}, pledge: j})
		}
	}
	return tasks
}

// unanswered returns the plans that the capital is asked about and has not answered. A policy looks
// for them after every move, so it lets a state find them without copying all open plans.
func (p *Policy) unanswered(v View) iter.Seq[*terms.PlanView] {
	if s, ok := v.(*terms.State); ok {
		return s.Unanswered(p.party.Capital)
	}
	return func(yield func(*terms.PlanView) bool) {
		for _, plan := range v.OpenPlans() {
			if _, answered := v.PositionOf(plan.ID, p.party.Capital); !answered && v.IsAsked(plan.ID, p.party.Capital) && !yield(&plan) {
				return
			}
		}
	}
}

// Delay returns how long the capital waits before it does a task, in scenario time.
func (p *Policy) Delay(t Task) terms.Duration {
	m, opened := &t.Matter, t.Matter.Opened
	if old, found := p.OldStages[Matter{Plan: m.Plan, Version: m.Version, Stage: m.Stage}]; found {
		opened = old
	}
	for _, e := range p.openings {
		if e.Plan == m.Plan && e.Version == m.Version && e.Stage == m.Stage {
			opened = e.Time
		}
	}
	what := "join " + m.Pledge
	if m.Pledge == "" {
		what = m.Plan + " v" + strconv.Itoa(m.Version) + " " + m.Stage + " " + strconv.FormatInt(int64(opened), 10)
	}
	return Draw(p.seed, p.party.Policy.RepliesIn, p.party.Capital, what)
}

// Do returns what the capital does about a task now.
func (p *Policy) Do(v View, t Task, now terms.Instant) Reply {
	if t.pledge != nil {
		if !p.wouldJoin(v, t.pledge) {
			return Reply{}
		}
		return Reply{Move: &terms.Move{Verb: terms.VerbPledge, Term: t.pledge.Term, Value: t.pledge.Value}}
	}
	for plan := range p.unanswered(v) {
		if plan.ID == t.Matter.Plan {
			return p.answer(v, plan, now)
		}
	}
	return Reply{}
}

// answer decides on a text: by the red lines first, then by the needs, then by the score sheet. The
// score sheet counts only if the capital has a walk-away or a concession. If a need is not met, the
// capital only says what is missing. If nothing else decides, the capital gives the answer that the
// scenario file sets with the key "otherwise". Without this key, it consents.
func (p *Policy) answer(v View, plan *terms.PlanView, now terms.Instant) Reply {
	g := Grounds{plan.ID, plan.Version, assess(p.party, p.horizon, plan.Terms)}
	switch g.Stance() {
	case Refuses:
		m := terms.Move{Verb: terms.VerbObject, Text: g.Comment()}
		if len(g.RedLines) > 0 && v.MayVeto(plan.ID, p.party.Capital) {
			m.Verb = terms.VerbVeto
			for _, t := range g.RedLines[0] { // only the first: an amendment to a cited term removes the veto
				m.Citing = append(m.Citing, t.Term)
			}
		}
		return p.replyWith(plan, m)
	case HoldsBack:
		return Reply{Move: &terms.Move{Verb: terms.VerbSay, Text: g.Comment()}}
	}
	if !g.Scored {
		return p.replyWith(plan, moveFor(p.party.Policy.Otherwise))
	}
	if at := p.start.Add(g.Wait); g.Wait > 0 && at > now {
		return Reply{Again: at}
	}
	return p.replyWith(plan, terms.Move{Verb: terms.VerbConsent})
}

// replyWith returns a reply with the move m on a plan, in the version that the capital knows. If m
// has no verb, the capital does nothing.
func (p *Policy) replyWith(plan *terms.PlanView, m terms.Move) Reply {
	if m.Verb == "" {
		return Reply{}
	}
	m.Plan, m.Version = plan.ID, plan.Version
	return Reply{Move: &m}
}

// moveFor returns the move for an answer. For silence it returns an empty move.
func moveFor(a model.Answer) terms.Move {
	switch a {
	case model.AnswerObject:
		return terms.Move{Verb: terms.VerbObject}
	case model.AnswerAbstain:
		return terms.Move{Verb: terms.VerbAbstain}
	case model.AnswerSilence:
		return terms.Move{}
	}
	return terms.Move{Verb: terms.VerbConsent}
}

// wouldJoin reports whether the capital now wants to make a pledge: it has no pledge to the term
// yet, enough other capitals have one that counts, and the conditions in the scenario hold.
func (p *Policy) wouldJoin(v View, j *model.Join) bool {
	others := 0
	for _, pl := range v.Pledges() {
		if pl.Term != j.Term {
			continue
		}
		if pl.Capital == p.party.Capital {
			return false
		}
		if pl.Counts {
			others++
		}
	}
	return others >= j.Others && !slices.ContainsFunc(j.Requires, func(c terms.Condition) bool { return !v.Holds(c) })
}

// Draw returns a random duration between span.Min and span.Max, in steps of a minute from span.Min.
// If span.Min and span.Max are less than an hour apart, each step is a second. The duration depends
// only on the span, the seed and the purpose (see Hash), and not on earlier calls.
func Draw(seed int64, span model.Span, purpose ...string) terms.Duration {
	if span.Max <= span.Min {
		return span.Min
	}
	unit := terms.Minute
	if span.Max-span.Min < terms.Hour {
		unit = 1
	}
	steps := uint64((span.Max-span.Min)/unit) + 1
	return span.Min + terms.Duration(Hash(seed, purpose...)%steps)*unit
}

// DrawStep returns the times that a seed gives to a step with some index in its script. Without At, at is 0.
func DrawStep(seed int64, step *model.Step, index int) (at, after model.Millis) {
	key := step.KeyAt(index)
	if step.At != nil {
		at = drawExact(seed, *step.At, "at", strconv.Itoa(key.Index))
	}
	place := key.Index
	if step.DrawsByLine {
		place = key.Line
	}
	return at, drawExact(seed, step.After, "after", strconv.Itoa(place))
}

// drawExact is like [Draw], but draws in steps of a millisecond if an end of the span has a fraction of a second.
func drawExact(seed int64, span model.Span, purpose ...string) model.Millis {
	if !span.HasFraction() {
		return model.MillisOf(Draw(seed, span, purpose...))
	}
	steps := uint64(max(0, span.Most()-span.Least())) + 1
	return span.Least() + model.Millis(Hash(seed, purpose...)%steps)
}

// Hash returns a random number that depends only on the seed and the purpose: words that say what
// the number is for.
func Hash(seed int64, purpose ...string) uint64 {
	b := strconv.AppendInt(make([]byte, 0, 128), seed, 10)
	for _, s := range purpose {
		b = append(append(b, 0), s...)
	}
	h := fnv.New64a()
	_, _ = h.Write(b) // a hash returns no error
	return Mix(h.Sum64())
}

// Mix returns a number in which each bit depends on all bits of x (the finaliser of SplitMix64:
// Steele, Lea and Flood, "Fast splittable pseudorandom number generators", 2014).
func Mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
