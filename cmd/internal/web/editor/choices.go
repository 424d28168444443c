package editor

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// choice is something that a form on Run offers.
type choice struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type planChoice struct {
	choice
	Votes []voteHandle `json:"votes"` // one for each stage
	Terms []string     `json:"terms"` // the ids of those in its first version
	Kind  string       `json:"kind"`  // rivals must have the same procedure, and be both private or both public
}

type termChoice struct {
	choice
	Values []choice `json:"values"` // some that it can have, as they are typed
}

// voteHandle is a stage as its form shows it.
type voteHandle struct {
	Stage   string        `json:"stage"`
	Line    int           `json:"line"`
	Members []string      `json:"members"`
	Vetoes  []string      `json:"vetoes,omitempty"` // who has one beside the rule
	Rule    string        `json:"rule"`             // its name; "" if it has none
	Says    string        `json:"says"`             // the whole rule, as a sentence
	Window  string        `json:"window"`
	Silence terms.Silence `json:"silence"`
	Locked  string        `json:"locked,omitempty"`  // why its deadline cannot be dragged
	IsFixed bool          `json:"isFixed,omitempty"` // an exercise lets nothing of it change
}

func (q *question) planChoices() []planChoice {
	words, all := wording.WordsIn(q.s).NamingRounds(), []planChoice{}
	byProcedure := map[string][]voteHandle{}
	for _, plan := range q.s.Plans {
		procedure := plan.Draft.Procedure
		if byProcedure[procedure] == nil {
			byProcedure[procedure] = q.voteHandles(plan.ID, words)
		}
		ids := []string{}
		for _, x := range plan.Draft.Terms {
			ids = append(ids, x.Term)
		}
		all = append(all, planChoice{choice{plan.ID, words.Title(plan.ID)}, byProcedure[procedure], ids, fmt.Sprint(procedure, " ", plan.Working)})
	}
	return all
}

func (q *question) voteHandles(plan string, words wording.Words) (all []voteHandle) {
	steps := q.steps()
	for _, v := range steps.VotesOn(plan) {
		at, _ := steps.Places.At(v.Path()...)
		window, _ := steps.Places.Written(v.Path("window")...)
		h := voteHandle{
			Stage: v.Name, Line: at.Line, Members: v.Members, Vetoes: v.Holders(), Window: window.Word,
			Rule: steps.RuleOf(v), Says: "Voting rule: " + words.Rule(v.Rule) + ".", Silence: cmp.Or(v.Silence, terms.SilenceAbsent),
		}
		if !q.allowsOneOf(faultfile.Gesture{Do: faultfile.Window, Plan: plan, Stage: v.Name, Typed: "1d1min"}) {
			h.Locked, h.IsFixed = q.taskLock(), q.taskFixesVotes()
		}
		all = append(all, h)
	}
	return all
}

func (q *question) taskLock() string {
	return "This exercise only lets you change: " + q.lesson.Change + "."
}

func (q *question) termChoices() []termChoice {
	words, all := wording.WordsOf(&q.s.Charter), []termChoice{}
	for i := range q.s.Charter.Terms {
		t := &q.s.Charter.Terms[i]
		x := termChoice{choice{t.ID, recap.TitleOf(&q.s.Charter, t.ID)}, []choice{}}
		for _, v := range feasible.Values(t, nil) {
			x.Values = append(x.Values, choice{typedValue(t, v), words.Value(t.ID, v)})
		}
		all = append(all, x)
	}
	return all
}

// typedValue writes a value as somebody types it into a field.
func typedValue(t *terms.Term, v terms.Value) string {
	if v.Kind == terms.KindChoice {
		return v.Choice
	}
	return strings.TrimSpace(scenarios.WriteValue(v) + " " + t.Unit)
}
