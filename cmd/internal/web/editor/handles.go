package editor

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// handle says what the timeline can do with a step of the script.
type handle struct {
	Line    int     `json:"line"`
	Verb    string  `json:"verb"`
	IsFault bool    `json:"isFault,omitempty"`
	AtWord  string  `json:"atWord"`  // its times as the file writes them
	ForWord string  `json:"forWord"` //
	At      float64 `json:"at"`      // its earliest time, in seconds since the start

	IsUntil  bool              `json:"isUntil,omitempty"`  // ForWord is the time at which it ends, not a length
	IsOneWay bool              `json:"isOneWay,omitempty"` // see [faultfile.IsOneWay]
	Nodes    []string          `json:"nodes"`              // see [faultfile.NodesOf]
	Plan     string            `json:"plan,omitempty"`     // of a move
	Set      map[string]string `json:"set,omitempty"`      // by term: the values of a proposal or an amendment
	Dropped  []string          `json:"dropped,omitempty"`  // by an amendment
	Citing   []string          `json:"citing,omitempty"`

	Rivals []string `json:"rivals,omitempty"` // of the plan of a proposal

	Reaction *reaction `json:"reaction,omitempty"` // nil unless it waits for a condition

	Ender     int   `json:"ender"` // see [faultfile.Ending]
	LatestEnd int64 `json:"latestEnd,omitempty"`

	Verbs  []string                    `json:"verbs"`  // into which it can turn
	Locked map[faultfile.Action]string `json:"locked"` // what cannot be done to it, and why
}

// reaction says what a step waits for.
type reaction struct {
	AfterWord string     `json:"afterWord"`      // its delay as the file writes it
	Verb      terms.Verb `json:"verb,omitempty"` // of the move, if the condition is only that one move is recorded
}

func reactionOf(steps faultfile.Steps, i int) *reaction {
	step := &steps.Scenario.Script[i]
	if step.When == nil {
		return nil
	}
	r := &reaction{AfterWord: steps.Word(i, "after")}
	if e := step.Trigger; e != nil && !e.Not && max(e.Times, len(e.By)) <= 1 {
		r.Verb = e.Recorded
	}
	return r
}

// lane says what can be added for a capital.
type lane struct {
	Fault  bool `json:"fault"`
	Answer bool `json:"answer"`
	Line   int  `json:"line,omitempty"` // of its policy

	Faults  []string `json:"faults"`            // the verbs of a new step
	Moves   []string `json:"moves"`             //
	IsFixed bool     `json:"isFixed,omitempty"` // an exercise lets none of its steps change
}

var actionsOnSteps = []faultfile.Action{faultfile.Move, faultfile.Start, faultfile.End, faultfile.Remove, faultfile.Turn,
	faultfile.TypeAt, faultfile.TypeFor}

func (q *question) handles() []handle {
	steps := q.steps()
	all := make([]handle, len(q.s.Script))
	for i := range all {
		h := handleOf(steps, i)
		isFixed := q.taskFixes(i)
		actions := actionsOnSteps
		if h.Reaction != nil {
			actions = append(slices.Clip(actions), faultfile.TypeAfter)
		}
		for _, action := range actions {
			if lock := steps.LockOf(i, action); lock != faultfile.Free {
				h.Locked[action] = refusalOf(lock)
			} else if isFixed || !q.taskAllows(i, action) {
				h.Locked[action] = q.taskLock()
			}
		}
		for _, verb := range steps.VerbsFor(i) {
			turn := faultfile.Gesture{Do: faultfile.Turn, Step: i, Verb: verb}
			turn.Nodes = withOther(h.Nodes, verb, q.otherThan(h.Nodes[0]))
			if verb == h.Verb || !isFixed && q.taskNames(verb) && q.allowsOneOf(turn) {
				h.Verbs = append(h.Verbs, verb)
			}
		}
		all[i] = h
	}
	return all
}

// handleOf describes a step, without what can be done to it.
func handleOf(steps faultfile.Steps, i int) handle {
	step, end := &steps.Scenario.Script[i], steps.EndOf(i)
	h := handle{
		Line: step.Pos.Line, Verb: faultfile.VerbOf(step), IsFault: step.Fault != nil,
		AtWord: steps.Word(i, "at"), ForWord: steps.LengthWord(i), Ender: end.Step, LatestEnd: int64(end.Latest.Whole()),
		Nodes: append([]string{}, faultfile.NodesOf(step)...), Verbs: []string{}, Locked: map[faultfile.Action]string{},
	}
	h.IsOneWay = faultfile.IsOneWay(step)
	h.Reaction = reactionOf(steps, i)
	if step.At != nil {
		h.At = float64(step.At.Least()) / float64(model.Second)
	}
	if end.Step >= 0 {
		h.ForWord = (end.At - step.At.Least()).YAML()
	}
	h.IsUntil = step.Until != nil && scenarios.NotationOf(h.ForWord) >= model.AsDay
	if m := step.Move; m != nil {
		h.Plan, h.Set = m.Plan, map[string]string{}
		h.Dropped, h.Citing = m.Drop, m.Citing
		set := m.Set
		if plan := steps.Scenario.Plan(m.Plan); plan != nil && m.Verb == terms.VerbPropose {
			set, h.Rivals = plan.Draft.Terms, steps.Scenario.Rivals(plan.ID)
		}
		for _, x := range set {
			h.Set[x.Term] = typedValue(steps.Scenario.Charter.Term(x.Term), x.Value)
		}
	}
	return h
}

func (q *question) lanes() []lane {
	all := make([]lane, len(q.s.Charter.Capitals))
	for i, c := range q.s.Charter.Capitals {
		policy, _ := q.reading.places().At("capitals", c.ID, "policy")
		faults, moves := q.addableFaults(c.ID), q.addableMoves(c.ID)
		namesIt := func(r exercises.StepRule) bool { return len(r.By) == 0 || slices.Contains(r.By, c.ID) }
		all[i] = lane{
			Line: policy.Line, IsFixed: !q.taskHas(namesIt),
			Fault: len(faults) > 0, Faults: faults, Answer: len(moves) > 0, Moves: moves,
		}
	}
	return all
}

// otherThan returns the id of any other capital.
func (q *question) otherThan(id string) string {
	for _, c := range q.s.Charter.Capitals {
		if c.ID != id {
			return c.ID
		}
	}
	return ""
}
