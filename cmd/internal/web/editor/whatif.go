package editor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// gesture is a [faultfile.Gesture] as the page sends it, with times in seconds since the start.
type gesture struct {
	faultfile.Gesture
	At     int64 `json:"at"`
	For    int64 `json:"for"`
	Opened int64 `json:"opened"`

	Capital string `json:"capital"` // in place of Nodes
	Other   string `json:"other"`   // for a cut: the other end of the link
}

// gesture returns the gesture of a question.
func (q *question) gesture() faultfile.Gesture {
	sent, g := q.Gesture, q.Gesture.Gesture
	g.At, g.For, g.Opened = terms.Duration(sent.At), terms.Duration(sent.For), terms.Duration(sent.Opened)
	switch {
	case g.Do == faultfile.Join:
		g.Nodes = []string{idsOf(q.s).New(g.Typed, "capital")}
	case g.Nodes != nil:
	case g.Do == faultfile.Add:
		g.Nodes = withOther([]string{sent.Capital}, g.Verb, sent.Other)
	case g.Do == faultfile.Turn && g.Step >= 0 && g.Step < len(q.s.Script):
		g.Nodes = withOther(faultfile.NodesOf(&q.s.Script[g.Step]), g.Verb, sent.Other)
	}
	return g
}

// withOther returns the ends of a link if the verb is that of a cut, and otherwise the nodes.
func withOther(nodes []string, verb, other string) []string {
	if verb != string(model.FaultCut) || len(nodes) == 0 {
		return nodes
	}
	return []string{nodes[0], other}
}

// whatIf is the answer to "play": a file, its run on nodes, and what can be changed on its timeline.
type whatIf struct {
	Text    string     `json:"text"` // the file after the gesture
	Step    int        `json:"step"` // the index that the gesture's step has in it
	Film    recap.Film `json:"film"`
	Horizon int64      `json:"horizon"`        // the latest time that a step can have
	Note    string     `json:"note,omitempty"` // what the run leaves out, or what else the gesture has changed

	Notation model.Notation `json:"notation"` // in which the script writes its times

	Steps []handle `json:"steps,omitzero"` // one for each step of the script
	Lanes []lane   `json:"lanes,omitzero"` // one for each capital

	Plans  []planChoice `json:"plans,omitzero"`
	Terms  []termChoice `json:"terms,omitzero"`
	IsTask bool         `json:"isTask,omitempty"` // the file is that of an exercise
}

const timesAreFixed = "Time ranges in later steps were replaced with exact times, " +
	"so that this edit does not reschedule those steps."

// whatIf answers the question "play". With a gesture, it changes the file first.
func (e *Engine) whatIf(ctx context.Context, q *question) (*whatIf, error) {
	e.gestures.Add(1)
	defer e.gestures.Add(-1)
	answer := &whatIf{IsTask: q.lesson != nil}
	if q.Gesture != nil {
		if err := e.makeGesture(ctx, q, answer); err != nil {
			return nil, errors.New(refusalOf(err))
		}
	}
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	if err := account.Prepare(ctx, run.Report, nil); err != nil {
		return nil, err
	}
	answer.Text, answer.Film, answer.Horizon = q.Text, e.film(run), int64(run.Report.Horizon())
	answer.Notation = q.s.Notation
	if !q.Preview {
		answer.Steps, answer.Lanes = q.handles(), q.lanes()
		for i := range answer.Steps {
			if makers := faultfile.MakersOf(&q.s.Script[i], run.Report); len(makers) > 0 {
				answer.Steps[i].Nodes = makers
			}
		}
		answer.Plans, answer.Terms = q.planChoices(), q.termChoices()
	}
	if q.reading.hasPrograms {
		answer.Note = "This page does not run programs. Capitals that use one make only their scripted moves, " +
			"and expectations are not checked."
	}
	return answer, nil
}

// makeGesture gives the question the text after its gesture.
func (e *Engine) makeGesture(ctx context.Context, q *question, answer *whatIf) error {
	g, before := q.gesture(), q.s
	room, err := q.makeRoom(&g)
	if err != nil {
		return err
	}
	newPlan, err := e.givePlan(ctx, q, &g)
	if err != nil {
		return err
	}
	changed, err := q.apply(g)
	if err != nil {
		return err
	}
	if takesTermAway := g.Term != "" && g.Value == ""; takesTermAway && !q.file().has("terms") && changed.Has("terms") {
		return errors.New("this term or its value is still used elsewhere in the file, such as in a veto, an amendment or a " +
			"limit; remove those references first")
	}
	kept, err := changed.KeepTimes(*cmp.Or(q.Seed, &q.s.Seed))
	if err != nil {
		return err
	}
	answer.Step, answer.Note = changed.Step, cmp.Or(strings.TrimSpace(newPlan+" "+room), q.alsoChanged(g))
	if kept != changed.File && q.allows(kept.Text) {
		changed.File, answer.Note = kept, timesAreFixed
	}
	q.Text = changed.Text
	q.read(q.readings)
	answer.Note = strings.TrimSpace(writtenOutNote(before, changed.Scenario) + " " + answer.Note)
	return nil
}

// repeatedSteps counts the steps of a file that stand for several rounds.
func repeatedSteps(s *model.Scenario) (n int) {
	for i := range s.Script {
		if s.Script[i].Pos.Round == 1 {
			n++
		}
	}
	return n
}

// writtenOutNote says that an edit has replaced some repeated steps by their rounds, or returns "".
func writtenOutNote(before, after *model.Scenario) string {
	steps := repeatedSteps(before) - repeatedSteps(after)
	switch {
	case steps < 1:
		return ""
	case steps == 1:
		return "A repeated step was written out, so each round now has its own step."
	}
	return fmt.Sprintf("%d repeated steps were written out, so each round now has its own step.", steps)
}

// alsoChanged names what a gesture on a vote changes beside that vote, or returns "".
func (q *question) alsoChanged(g faultfile.Gesture) string {
	isPartition := func(step model.Step) bool { return step.Fault != nil && step.Fault.Sides != nil }
	if g.Do == faultfile.Join && slices.ContainsFunc(q.s.Script, isPartition) {
		return "The new capital was also added to one side of each network partition."
	}
	plan := q.s.Plan(g.Plan)
	isHeir := func(p model.Plan) bool { return baseOf(q.file(), p.ID) == g.Plan }
	if g.Verb == string(terms.VerbPropose) && g.Term != "" && plan != nil && slices.ContainsFunc(q.s.Plans, isHeir) {
		return "Plans based on this one keep their previous terms."
	}
	sharesIt := func(p model.Plan) bool { return p.ID != plan.ID && p.Draft.Procedure == plan.Draft.Procedure }
	if g.Stage != "" && plan != nil && slices.ContainsFunc(q.s.Plans, sharesIt) {
		return "This applies to all plans that use this procedure."
	}
	if g.Do == faultfile.Deadline {
		return "This voting window applies to every version of a plan in this stage."
	}
	return ""
}

// steps returns the script of the question's file, to be changed.
func (q *question) steps() faultfile.Steps {
	return faultfile.Steps{File: &faultfile.File{Text: q.Text, Scenario: q.s}, Places: q.reading.places()}
}

// apply makes a gesture in the first of its forms that is allowed.
func (q *question) apply(g faultfile.Gesture) (*faultfile.Changed, error) {
	for _, form := range q.formsOf(g) {
		changed, err := q.steps().Apply(form)
		if err != nil {
			return nil, err
		}
		if q.allows(changed.Text) {
			return changed, nil
		}
	}
	return nil, q.notAllowed()
}

// formsOf returns a gesture, and what can stand for it in an exercise: a new fault without an end, or a change
// that leaves the step which ends the fault.
func (q *question) formsOf(g faultfile.Gesture) []faultfile.Gesture {
	other := g
	switch {
	case q.lesson == nil:
	case g.Do == faultfile.Add && !slices.Contains(faultfile.Moves, g.Verb):
		other.For, other.TypedFor = 0, ""
		return []faultfile.Gesture{g, other}
	case g.Do == faultfile.Turn, g.Do == faultfile.Remove:
		other.Alone = true
		if q.taskSetsTimes() { // then who stops and who starts are two answers
			return []faultfile.Gesture{other, g}
		}
		return []faultfile.Gesture{g, other}
	}
	return []faultfile.Gesture{g}
}

// refusalOf says why a gesture is not made.
func refusalOf(err error) string {
	words := err.Error()
	if wrong, ok := errors.AsType[*model.Errors](err); ok {
		words = fmt.Sprintf("not saved: %s", wrong.Problems[0].Text)
	}
	return text.UpperFirst(strings.TrimSuffix(words, ".")) + "."
}
