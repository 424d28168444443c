package faultfile

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// The actions on the vote in Gesture.Stage of Gesture.Plan. All but the first take Gesture.Typed.
const (
	Deadline Action = "deadline" // it closes at Gesture.At
	Window   Action = "window"
	Rule     Action = "rule" // who has a veto keeps it
	Silence  Action = "silence"
	Member   Action = "member" // a capital becomes a member, or ceases to be one
	Veto     Action = "veto"   // a member gets a veto, or loses it
)

var actionsOnVotes = []Action{Deadline, Window, Rule, Silence, Member, Veto}

// Vote is a stage, and its place in the file.
type Vote struct {
	*terms.Stage
	Procedure string
	Index     int
}

// Path leads to the stage, or to one of its keys.
func (v Vote) Path(keys ...string) []string {
	return append([]string{"procedures", v.Procedure, "stages", strconv.Itoa(v.Index)}, keys...)
}

func (v Vote) set(key, value string) edit.Edit { return Set(value, v.Path(key)...) }

// VotesOn returns the stages of a plan, or none if there is no such plan.
func (f *File) VotesOn(plan string) (all []Vote) {
	p := f.Scenario.Plan(plan)
	if p == nil {
		return nil
	}
	procedure := f.Scenario.Charter.Procedure(p.Draft.Procedure)
	for i := range procedure.Stages {
		all = append(all, Vote{&procedure.Stages[i], procedure.Name, i})
	}
	return all
}

func (f *File) voteOf(g Gesture) (Vote, error) {
	for _, v := range f.VotesOn(g.Plan) {
		if v.Name == g.Stage {
			return v, nil
		}
	}
	return Vote{}, fmt.Errorf("plan %q has no stage %q", g.Plan, g.Stage)
}

var errClosesFirst = errors.New("a vote must close after it opens")

func (s Steps) changeVote(g Gesture) (*Changed, error) {
	v, err := s.voteOf(g)
	if err != nil {
		return nil, err
	}
	key, value := string(g.Do), textOrNone(g.Typed)
	switch g.Do {
	case Deadline:
		if g.At <= g.Opened {
			return nil, errClosesFirst
		}
		key, value = "window", Duration(g.At-g.Opened)
		if v.Closes != 0 {
			value = s.closing(v, g.At)
		}
	case Member:
		key, value = "members", bracketed(s.names(toggled(v.Members, g.Typed)))
	case Veto:
		return s.changed(0, s.withHolders(v, toggled(v.Holders(), g.Typed)))
	case Rule:
		if g.Typed == s.RuleOf(v) {
			return s.changed(0)
		}
		value = s.ruleWithVetoes(v, g.Typed)
	}
	return s.changed(0, v.set(key, value))
}

func toggled(ids []string, id string) []string {
	ids = slices.Clone(ids)
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return append(ids, id)
}

// withDeadline returns the scenario in which a vote has another window.
func (s Steps) withDeadline(g Gesture) (*model.Scenario, error) {
	v, err := s.voteOf(g)
	if err != nil {
		return nil, err
	}
	if g.At <= g.Opened {
		return nil, errClosesFirst
	}
	variant := *s.Scenario
	variant.Charter.Procedures = slices.Clone(variant.Charter.Procedures)
	procedure := variant.Charter.Procedure(v.Procedure)
	procedure.Stages = slices.Clone(procedure.Stages)
	if v.Closes != 0 {
		procedure.Stages[v.Index].Closes = variant.Start.Add(g.At)
	} else {
		procedure.Stages[v.Index].Window = g.At - g.Opened
	}
	return &variant, nil
}

// namedRules has the rules that a form offers, each also in a spelling that no rule of the file can take over.
var namedRules = []struct {
	name, long string
	terms.Rule
}{
	{"unanimous", "{unanimous: true}", terms.Rule{Kind: terms.RuleUnanimous}},
	{"majority", `{share: "> 50%"}`, terms.Rule{Kind: terms.RuleShare, Of: terms.Members, Number: terms.One / 2, Strict: true}},
	{"2/3", "{share: 2/3}", terms.Rule{Kind: terms.RuleShare, Of: terms.Members, Number: 2 * terms.One, Over: 3 * terms.One}},
}

// withoutVetoes splits a rule of two clauses whose second gives vetoes.
func withoutVetoes(r terms.Rule) (rest terms.Rule, holders []string) {
	if r.Kind == terms.RuleAll && len(r.Rules) == 2 && r.Rules[1].Kind == terms.RuleNoObjectionFrom {
		return r.Rules[0], r.Rules[1].Capitals
	}
	return r, nil
}

// RuleOf returns the name of a vote's rule, apart from its vetoes, or "" if it has none.
func (s Steps) RuleOf(v Vote) string {
	rule, _ := withoutVetoes(v.Rule)
	written, _ := s.Places.Written(v.Path("rule")...)
	name := written.Word
	for _, named := range namedRules {
		if reflect.DeepEqual(rule, named.Rule) {
			return named.name
		}
		if name == named.name { // the file's own rule, which asks for something else
			name = ""
		}
	}
	return name
}

func (s Steps) ruleWithVetoes(v Vote, name string) string {
	rule := scenarios.WriteText(name)
	_, isOwn := s.Places.At("rules", name)
	for _, named := range namedRules {
		if isOwn && named.name == name {
			rule = named.long
		}
	}
	if _, holders := withoutVetoes(v.Rule); holders != nil {
		return withVetoes(rule, s.names(holders))
	}
	return rule
}

// Holders returns who has a veto beside the rule.
func (v Vote) Holders() []string {
	_, holders := withoutVetoes(v.Rule)
	return holders
}

// withHolders returns the edit that gives the veto to other capitals.
func (s Steps) withHolders(v Vote, holders []string) edit.Edit {
	holders = s.names(holders)
	rest, before := withoutVetoes(v.Rule)
	isInRule := before != nil && !s.has(v.Path("veto")...)
	switch {
	case isInRule && len(holders) == 0:
		return v.set("rule", scenarios.WriteRule(rest))
	case isInRule:
		return v.set("rule", withVetoes(scenarios.WriteRule(rest), holders))
	case len(holders) == 0:
		return v.set("veto", "")
	}
	return v.set("veto", bracketed(holders))
}

func withVetoes(rule string, holders []string) string {
	return "{all: [" + rule + ", {no_objection_from: " + bracketed(holders) + "}]}"
}
