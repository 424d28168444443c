package sim

import (
	"errors"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Pause is a run that stands between two instants of scenario time, while its nodes run on. It is valid until
// Options.Pause returns. It serves the parley command.
type Pause struct {
	Now      terms.Instant
	Next     terms.Instant  // when something is due; after End if nothing is
	Deadline *terms.Instant // the next one that can be recorded, or nil
	End      terms.Instant
	Report   *Report // only its Timeline and its Record are up to date

	r *runner
}

// pause calls Options.Pause if the present instant is over. After "settle: false", the next event must meet the nodes at work.
func (r *runner) pause() error {
	if r.options.Pause == nil || r.options.On == Direct || r.unsettled {
		return nil
	}
	end := r.end()
	p := &Pause{Now: r.now, Next: end + 1, End: end, Report: r.report, r: r}
	if deadline, isDue := r.state.NextDeadline(); isDue && !r.stalled {
		p.Next, p.Deadline = deadline, &deadline
	}
	if len(r.agenda) > 0 {
		p.Next = min(p.Next, r.agenda[0].at)
	}
	if p.Next <= r.now {
		return nil
	}
	if err := r.ctx.Err(); err != nil { // all nodes would seem to be down
		return err
	}
	if err := r.world.Err(); err != nil {
		return err
	}
	return r.options.Pause(p)
}

// Err returns the error that will end the run, such as the death of a process. Any goroutine can call it.
func (p *Pause) Err() error { return p.r.world.Err() }

// Leader returns the capital whose node leads, or "".
func (p *Pause) Leader() string { return p.r.leader() }

// Out returns the capitals whose nodes are down, and those whose nodes run without a quorum.
func (p *Pause) Out() (down, noQuorum []string) {
	for _, c := range p.r.capitals {
		if c.machine == nil {
			down = append(down, c.id)
		} else if !p.r.canRecord(c) {
			noQuorum = append(noQuorum, c.id)
		}
	}
	return down, noQuorum
}

// FreeAfter returns the first second after a time at which nothing is planned. A step with this time has the same
// place in a replay, whereas within one instant the script overtakes policies, and faults overtake moves.
func (p *Pause) FreeAfter(at terms.Instant) terms.Instant {
	at = max(at, p.Now) + 1
	for _, a := range p.r.agenda {
		if a.at == at {
			at++
		}
	}
	return at
}

// ErrOtherPast says that a scenario need not give the run so far. Return it from Options.Pause, and play that scenario.
var ErrOtherPast = errors.New("with this step, the run must begin again")

// Add goes on with a scenario that has no expectations and one more step: its last, at a time of FreeAfter.
// The error is nil or [ErrOtherPast].
func (p *Pause) Add(with *scenarios.Scenario) error {
	r, s := p.r, *p.r.scenario
	if !onlyAddsStep(&s, with) {
		return ErrOtherPast
	}
	step := &with.Script[len(s.Script)]
	s.Script = append(slices.Clip(s.Script), *step) // the old steps stay, since cues know their moves by address
	s.Horizon, s.Expect = with.Horizon, nil
	r.scenario, r.report.Scenario, r.report.Findings = &s, with, nil
	r.agenda = slices.DeleteFunc(r.agenda, func(a action) bool { return a.priority == priorityExpectation })
	r.scheduleStep(s.Start.Add(step.At.Min), step)
	if old := r.cues; old != nil {
		r.cues = nil
		r.takeCues()
		if r.hasFollowedOtherCues(old) {
			return ErrOtherPast
		}
	}
	return nil
}

func onlyAddsStep(s, with *scenarios.Scenario) bool {
	isSame := func(a, b scenarios.Step) bool {
		a.Key, b.Key = nil, nil // a step that keeps its place keeps its draws
		return reflect.DeepEqual(a, b)
	}
	hasPolicy := func(p scenarios.Party) bool { return p.Policy != nil }
	if s.Horizon != with.Horizon && slices.ContainsFunc(s.Parties, hasPolicy) { // a policy concedes towards the horizon
		return false
	}
	setting := func(x *scenarios.Scenario) []any { return []any{x.Charter, x.Plans, x.Parties} }
	return reflect.DeepEqual(setting(s), setting(with)) && slices.EqualFunc(s.Script, with.Script[:len(s.Script)], isSame)
}

// hasFollowedOtherCues reports whether the run so far has used a part of an old rehearsal in which the new one
// differs. Faults can bring a step or a stage sooner than the rehearsal has it.
func (r *runner) hasFollowedOtherCues(old *cues) bool {
	for stage := range stagesOf(r.report.Timeline) {
		if old.stages[stage] != r.cues.stages[stage] {
			return true
		}
	}
	return slices.ContainsFunc(r.cued, func(key scripted) bool {
		before, now := old.of[key], r.cues.of[key]
		before.author, now.author = nil, nil
		return !reflect.DeepEqual(before, now)
	})
}
