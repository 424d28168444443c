package workbench

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/faultfile"
)

// handle says what the timeline can do with a step of the script.
type handle struct {
	Line    int    `json:"line"`
	Verb    string `json:"verb"`
	IsFault bool   `json:"isFault,omitempty"`
	AtWord  string `json:"atWord"`  // its times as the file writes them
	ForWord string `json:"forWord"` //

	Nodes []string          `json:"nodes"`          // see [faultfile.NodesOf]
	Plan  string            `json:"plan,omitempty"` // of a move
	Set   map[string]string `json:"set,omitempty"`  // by term: the values of an amendment

	// Deprecated: Nodes has these: who makes a move, the one node of a fault, and the other end of its link.
	By    []string `json:"by"`
	Node  string   `json:"node,omitempty"`
	Other string   `json:"other,omitempty"`

	Ender     int   `json:"ender"` // see [faultfile.Ending]
	LatestEnd int64 `json:"latestEnd,omitempty"`

	Verbs  []string                    `json:"verbs"`  // into which it can turn
	Locked map[faultfile.Action]string `json:"locked"` // what cannot be done to it, and why
}

// lane says what can be added for a capital.
type lane struct {
	Fault  bool `json:"fault"`
	Answer bool `json:"answer"`
	Line   int  `json:"line,omitempty"` // of its policy
}

var actionsOnSteps = []faultfile.Action{faultfile.Move, faultfile.Start, faultfile.End, faultfile.Remove, faultfile.Turn,
	faultfile.TypeAt, faultfile.TypeFor}

func (q *question) handles() []handle {
	steps := q.steps()
	all := make([]handle, len(q.s.Script))
	for i := range all {
		h := handleOf(steps, i)
		isFixed := q.taskFixes(i)
		for _, action := range actionsOnSteps {
			if lock := steps.LockOf(i, action); lock != faultfile.Free {
				h.Locked[action] = refusalOf(lock)
			} else if isFixed || !q.taskAllows(i, action) {
				h.Locked[action] = q.taskLock()
			}
		}
		for _, verb := range steps.VerbsFor(i) {
			turn := faultfile.Gesture{Do: faultfile.Turn, Step: i, Verb: verb}
			turn.Nodes = withOther(h.Nodes, verb, q.otherThan(h.Nodes[0]))
			if verb == h.Verb || !isFixed && q.allowsOneOf(turn) {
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
		AtWord: steps.Word(i, "at"), ForWord: steps.Word(i, "for"), Ender: end.Step, LatestEnd: int64(end.Latest),
		Nodes: append([]string{}, faultfile.NodesOf(step)...), Verbs: []string{}, Locked: map[faultfile.Action]string{},
	}
	if end.Step >= 0 {
		h.ForWord = faultfile.Duration(end.At - step.At.Min)
	}
	switch {
	case step.Move != nil:
		h.By = h.Nodes
	case len(h.Nodes) == 2 && len(step.Fault.Links) == 2:
		h.Node, h.Other = h.Nodes[0], h.Nodes[1]
	case len(step.Fault.Capitals) == 1:
		h.Node = h.Nodes[0]
	}
	if m := step.Move; m != nil {
		h.Plan, h.Set = m.Plan, map[string]string{}
		for _, x := range m.Set {
			h.Set[x.Term] = typedValue(steps.Scenario.Charter.Term(x.Term), x.Value)
		}
	}
	return h
}

func (q *question) lanes() []lane {
	all := make([]lane, len(q.s.Charter.Capitals))
	for i, c := range q.s.Charter.Capitals {
		policy, _ := q.reading.places().At("capitals", c.ID, "policy")
		all[i].Line = policy.Line
		crash := faultfile.Gesture{Do: faultfile.Add, Verb: "crash", Nodes: []string{c.ID}, For: terms.Hour}
		all[i].Fault = q.allowsOneOf(q.atTaskTimes(crash, 0)...)
		for _, plan := range q.s.Plans {
			for _, verb := range faultfile.Answers {
				answer := faultfile.Gesture{Do: faultfile.Add, Verb: verb, Nodes: []string{c.ID}, Plan: plan.ID}
				all[i].Answer = all[i].Answer || q.allowsOneOf(q.atTaskTimes(answer, 0)...)
			}
		}
	}
	return all
}

// taskFixes reports whether an exercise wants a step to stay. Each change takes the step away as it was, so this one
// trial saves those of all other gestures.
func (q *question) taskFixes(step int) bool {
	if q.lesson == nil {
		return false
	}
	without, err := q.steps().Apply(faultfile.Gesture{Do: faultfile.Remove, Step: step})
	return err == nil && !q.allows(without.Text)
}

// taskAllows reports whether an exercise allows some gesture of a kind on a step. It tries them, so that the
// exercise's own check decides.
func (q *question) taskAllows(step int, action faultfile.Action) bool {
	g := faultfile.Gesture{Do: action, Step: step}
	at := q.s.Script[step].At
	switch {
	case q.lesson == nil || action == faultfile.Turn: // each verb is tried by itself
		return true
	case action == faultfile.Remove || at == nil:
		g.Do = faultfile.Remove
		return q.allowsOneOf(g)
	case action == faultfile.TypeAt:
		g.Do = faultfile.Move
	case action == faultfile.TypeFor:
		g.Do = faultfile.End
	}
	return q.allowsOneOf(q.atTaskTimes(g, at.Min)...)
}

// atTaskTimes returns a gesture for each time that the exercise names, and for one shortly after another time.
func (q *question) atTaskTimes(g faultfile.Gesture, other terms.Duration) []faultfile.Gesture {
	g.At = other + terms.Minute
	all := []faultfile.Gesture{g}
	if q.lesson == nil {
		return all
	}
	for _, rule := range q.lesson.StepRules {
		for _, word := range rule.At {
			if at, err := terms.ParseDuration(word); err == nil {
				g.At = at
				all = append(all, g)
			}
		}
	}
	return all
}

// allowsOneOf reports whether one of some gestures changes the file as an exercise allows. Outside of one, all are allowed.
func (q *question) allowsOneOf(gestures ...faultfile.Gesture) bool {
	return q.lesson == nil || slices.ContainsFunc(gestures, func(g faultfile.Gesture) bool {
		changed, err := q.apply(g)
		return err == nil && changed.Text != q.Text
	})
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
