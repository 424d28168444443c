package sim

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/hold"
	"github.com/parley-sim/parley/sim/policy"
)

// A script gives each answer a time, not the thing that it answers. If a fault delays that thing, the
// answer comes too early. A rehearsal without faults shows what the author meant: how far the plan
// has come when each move is made. That is the move's cue. Answers in one vote have the same cue, so
// they do not wait for each other: a capital that is down keeps nobody else from voting.

// rehearsal knows the cue of each move of the script. At the first fault it plays the script without faults, on a
// second runner, whose own rehearsal notes the cues. It decides nothing about the present run.
type rehearsal struct {
	*env
	topology *topology

	cues *cues      // what the moves of the script answer; nil if that is not needed, or not yet
	cued []scripted // with Options.Pause: the moves that have come due since the first fault, and can wait

	losers []scripted // the moves that have lost a race in this run, or were given up and repeated: see rehearsal_races.go
}

// cues is what a rehearsal has shown.
type cues struct {
	of     map[scripted]cue
	stages map[policy.Matter]terms.Instant // when each stage opened
	texts  map[string][]*Played            // the move that made each version of a plan
	record []terms.Entry                   // of the rehearsal

	learning bool // the rehearsal is under way
}

// scripted is one capital's move in a step.
type scripted struct {
	move    *terms.Move
	capital string
}

// cue is what a move of the script answers.
type cue struct {
	hold.Cue
	text      []terms.Setting // of the plan
	author    *Played         // the move that made that text; can be nil
	forbidden bool            // the rules refused it, since no stage lets its capital make it
}

// useCues takes the cues of an earlier rehearsal, which can be nil.
func (rh *rehearsal) useCues(known *cues) { rh.cues = known }

// prepareCues is called before each fault. Until the first, a run is its own rehearsal. It returns the cues if they
// apply from now on, and otherwise nil.
func (rh *rehearsal) prepareCues() *cues {
	onlyCounts := !rh.hasNodes && !rh.scenario.AnswersWait
	if rh.topology.faulted || onlyCounts {
		return nil
	}
	rh.takeCues()
	return rh.cues
}

// takeCues rehearses the script, unless that has been done.
func (rh *rehearsal) takeCues() {
	if rh.cues == nil {
		p, err := CompileBrief(rh.scenario)
		if err != nil { // never: this run has founded the same conference
			return
		}
		rh.cues = p.rehearse(rh.seed)
		rh.leaveOutLosers()
	}
}

// noteDue notes a move of the script that has come due, if a new rehearsal can replace its cue.
func (rh *rehearsal) noteDue(c *capital, p *pending) {
	if rh.options.Pause != nil && rh.cues != nil && !p.step.NoWait {
		rh.cued = append(rh.cued, scripted{p.step.Move, c.id})
	}
}

// rehearseAgain replaces the cues, if there are any, after the script has changed. It reports whether the run
// so far could have gone otherwise with the new ones.
func (rh *rehearsal) rehearseAgain() (hasOtherPast bool) {
	old := rh.cues
	if old == nil {
		return false
	}
	rh.cues = nil
	rh.takeCues()
	return rh.hasFollowedOtherCues(old)
}

// hasFollowedOtherCues reports whether the run so far has used a part of an old rehearsal in which the new one
// differs. Faults can bring a step or a stage sooner than the rehearsal has it.
func (rh *rehearsal) hasFollowedOtherCues(old *cues) bool {
	for stage := range stagesOf(rh.report.Timeline) {
		if old.stages[stage] != rh.cues.stages[stage] {
			return true
		}
	}
	return slices.ContainsFunc(rh.cued, func(key scripted) bool {
		before, now := old.of[key], rh.cues.of[key]
		before.author, now.author = nil, nil
		return !reflect.DeepEqual(before, now)
	})
}

// isRehearsed reports whether a capital has made a move of the script in the rehearsal. There must have been one.
func (rh *rehearsal) isRehearsed(m *terms.Move, capital string) bool {
	_, found := rh.cues.of[scripted{m, capital}]
	return found
}

// rehearse plays the scenario without faults, and returns the cues of its moves.
func (p *Program) rehearse(seed int64) *cues {
	s := *p.scenario
	s.Expect = nil
	r := p.With(&s).runner(seed, Options{On: Direct})
	r.rehearsal.beginLearning()
	_ = r.play() // as in Program.Play
	return r.rehearsal.endLearning()
}

// beginLearning makes the run a rehearsal.
func (rh *rehearsal) beginLearning() {
	rh.cues = &cues{of: map[scripted]cue{}, texts: map[string][]*Played{}, learning: true}
}

// isLearning reports whether the run is a rehearsal.
func (rh *rehearsal) isLearning() bool { return rh.cues != nil && rh.cues.learning }

// endLearning returns the cues, after the rehearsal has been played.
func (rh *rehearsal) endLearning() *cues {
	for key, x := range rh.cues.of {
		if !x.Accepted && key.move.Plan != "" && rh.state.Version(key.move.Plan) == 0 {
			rh.cues.of[key] = cue{Cue: hold.Cue{Reached: true, Idle: true, AfterVote: true}}
		}
	}
	rh.cues.learning, rh.cues.stages = false, stagesOf(rh.report.Timeline)
	rh.cues.record = rh.report.Record
	return rh.cues
}

// cueNow returns what a move answers that is about to be made in the rehearsal.
func (rh *rehearsal) cueNow(c *capital, p *pending) cue {
	m := p.step.Move
	x := cue{Cue: hold.Cue{Progress: rh.progressOf(m.Plan), Reached: true, Overdue: rh.isOverdue(m.Plan)}}
	if x.Phase > hold.Unproposed {
		x.text = rh.state.Outline(m.Plan).Terms
	}
	if x.Phase > hold.Unproposed && isVote(m.Verb) && !rh.state.IsAsked(m.Plan, c.id) { // a late answer to an earlier stage
		stages := rh.procedureOf(rh.state.Outline(m.Plan)).Stages
		for x.Stage > 0 && !slices.Contains(stages[x.Stage].Members, c.id) {
			x.Stage--
		}
	}
	return x
}

// learnCue completes the result of cueNow, once the move is made, and notes it.
func (rh *rehearsal) learnCue(c *capital, p *pending, x cue) {
	m := p.step.Move
	x.Accepted = p.played.Code == ""
	x.forbidden = p.played.Code == terms.RefusedNotAllowed && x.Phase == hold.Voting && rh.stageOf(&p.played.Move) < 0
	x.Idle = !x.Accepted && x.Phase == hold.Over && !slices.Contains(rh.adopted, m.Plan)
	isOfExtension := x.Accepted && m.Verb != terms.VerbConsent && x.Phase > hold.Voting && rh.canBeExtended(m.Plan)
	x.AfterVote = x.Idle || m.IsAnswer() && x.Phase > hold.Voting && !isOfExtension
	if m.Version != 0 && m.Version < x.Version {
		x.Version, x.Stage = m.Version, max(0, rh.stageOf(&p.played.Move))
	}
	if texts := rh.cues.texts[m.Plan]; x.Version > 0 && x.Version <= len(texts) {
		x.author = texts[x.Version-1]
	}
	if !x.Accepted || m.Verb == terms.VerbConsent { // it came after the vote, but can count if a fault makes the vote last
		x.Phase = min(x.Phase, hold.Voting)
	}
	rh.cues.of[scripted{m, c.id}] = x
}

// learnText notes a move that has counted, if it made a text of a rehearsal.
func (rh *rehearsal) learnText(m *Played) {
	if rh.isLearning() && makesText(&m.Move) {
		rh.cues.texts[m.Plan] = append(rh.cues.texts[m.Plan], m)
	}
}

// stagesOf returns when each stage in a timeline opened.
func stagesOf(timeline []Item) map[policy.Matter]terms.Instant {
	stages := map[policy.Matter]terms.Instant{}
	for _, it := range timeline {
		for _, e := range it.Events {
			if e.Kind == terms.EventStageOpened {
				stages[policy.Matter{Plan: e.Plan, Version: e.Version, Stage: e.Stage}] = e.Time
			}
		}
	}
	return stages
}
