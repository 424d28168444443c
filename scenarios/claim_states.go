package scenarios

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
)

// stateKeys are three names of one key.
var stateKeys = []string{"outcome", "agreement", "is"}

// planStates lists the states of any plan. The names of its stages are states, too.
func planStates() []string {
	return slices.Concat(words(terms.Outcomes()), []string{string(Failed)}, words(terms.Statuses()))
}

// stateChoices lists states for a message. The stages of a plan stand apart, because one can be called just 1.
func stateChoices(known, stages []string) string {
	var states, named []string
	for _, word := range known {
		if slices.Contains(stages, word) && !slices.Contains(planStates(), word) {
			named = append(named, word)
		} else {
			states = append(states, word)
		}
	}
	if named == nil {
		return joinWords(states, "or")
	}
	return joinWords(states, "or") + ", or a stage name (" + joinWords(named, "or") + ")"
}

// planState reads one of the known states of a plan, or returns "".
func (p *parser) planState(v value, known, stages []string) string {
	state := p.word(v)
	if !slices.Contains(known, state) {
		p.problem(v.pos, v.path, p.suggest(v, known), "unknown plan state %s; expected %s",
			quote(state), stateChoices(known, stages))
		return ""
	}
	return state
}

// readStates puts each state of a mapping into the field for its kind. Call it when e has all else.
func (p *parser) readStates(e *Expectation, plan *Plan, v value) {
	stages := p.stageNames(plan)
	for _, key := range stateKeys {
		known := planStates()
		for _, name := range stages {
			if key == "is" || len(stages) > 1 && len(sameWords(name, known)) == 0 {
				known = union(known, name)
			}
		}
		state := readKey(v, key, func(x value) string { return p.planState(x, known, stages) })
		isStage := slices.Contains(stages, state) && (key == "is" || !slices.Contains(planStates(), state))
		switch {
		case state == "":
		case isStage && slices.Contains(planStates(), state) && state != string(Failed): // a condition takes either meaning
			either := []Expectation{*e, *e}
			p.setState(&either[0], v.at(key), false)
			p.setState(&either[1], v.at(key), true)
			either[0].Text, either[1].Text = either[0].line(), either[1].line()
			*e = Expectation{Any: either}
		default:
			p.setState(e, v.at(key), isStage)
		}
	}
}

func (p *parser) setState(e *Expectation, state value, isStage bool) {
	isTaken := e.Outcome != ""
	switch {
	case isStage:
		isTaken = isTaken || e.Stage != ""
		e.Outcome, e.Stage = terms.Open, state.text
	case slices.Contains(terms.Statuses(), terms.Status(state.text)):
		isTaken = e.Agreement != ""
		e.Agreement = terms.Status(state.text)
	default:
		e.Outcome = terms.Outcome(state.text)
	}
	if isTaken {
		p.reject(state, "the plan's state is specified twice; remove one key, or list both states to accept either")
	}
}

// stageOf reads the name of a stage, or else its number, and returns the name.
func (p *parser) stageOf(plan *Plan, v value) string {
	names, word := p.stageNames(plan), p.word(v)
	n, _ := strconv.Atoi(word)
	switch {
	case slices.Contains(names, word):
	case 1 <= n && n <= len(names):
		return names[n-1]
	default:
		p.rejectUnknown(v, "stage", names)
	}
	return word
}
