package faultfile

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// The actions on the capital with the id Gesture.Nodes[0]. Gesture.Typed is its name.
const (
	Join    Action = "join" // it is new, and a member of the gesture's vote, if there is one
	Rename  Action = "rename"
	Dismiss Action = "dismiss" // it goes from the file
)

func (s Steps) changeCapital(g Gesture) (*Changed, error) {
	charter := &s.Scenario.Charter
	if len(g.Nodes) != 1 || g.Do != Join && charter.Capital(g.Nodes[0]) == nil {
		return nil, errors.New("no such capital in this scenario")
	}
	id := g.Nodes[0]
	isTaken := func(c terms.Capital) bool { return c.ID != id && strings.EqualFold(c.Name, g.Typed) }
	switch {
	case g.Do == Dismiss:
		return s.dismiss(id)
	case g.Typed == "" || slices.ContainsFunc(charter.Capitals, isTaken):
		return nil, errors.New("the capital's name is empty or already in use; choose a unique name")
	case g.Do == Rename:
		return s.changed(0, Set(scenarios.WriteText(g.Typed), "capitals", id, "name"))
	}
	return s.join(g)
}

// join adds a capital. Its node would connect the sides of a partition, so it is put on the largest.
func (s Steps) join(g Gesture) (*Changed, error) {
	id := g.Nodes[0]
	edits := []edit.Edit{Set("{}", "capitals", id)}
	joined, err := s.changed(0, edits...)
	if err != nil {
		return nil, err
	}
	if name := joined.Scenario.Charter.Capital(id).Name; name != g.Typed && strings.ToLower(name) != g.Typed {
		edits[0].Values = []string{"{name: " + scenarios.WriteText(g.Typed) + "}"}
	}
	if v, err := joined.voteOf(g); err == nil && !slices.Contains(v.Members, id) {
		edits = append(edits, v.set("members", bracketed(s.names(toggled(v.Members, id)))))
	}
	if v, err := joined.voteOf(g); err == nil && v.Rule.Kind == terms.RuleConsentOf && !slices.Contains(v.Rule.Capitals, id) {
		edits = append(edits, v.set("rule", "{consent_of: "+bracketed(s.names(toggled(v.Rule.Capitals, id)))+"}"))
	}
	for i, step := range joined.Scenario.Script {
		if step.Fault == nil || step.Fault.Sides == nil || slices.Contains(slices.Concat(step.Fault.Sides...), id) {
			continue
		}
		sides := step.Fault.Sides
		largest := slices.MaxFunc(sides, func(a, b []string) int { return len(a) - len(b) })
		var written []string
		for _, side := range sides {
			if slices.Equal(side, largest) {
				side = toggled(side, id)
			}
			written = append(written, bracketed(s.names(side)))
		}
		edits = append(edits, setKey(i, "partition", "["+strings.Join(written, ", ")+"]"))
	}
	return s.changed(0, edits...)
}

// dismiss takes a capital out of the lists that name it. It removes no step, since that would be lost unseen.
func (s Steps) dismiss(id string) (*Changed, error) {
	var edits []edit.Edit
	unlist := func(path ...string) {
		for i := 0; s.has(slices.Concat(path, []string{strconv.Itoa(i)})...); i++ {
			item := slices.Concat(path, []string{strconv.Itoa(i)})
			if written, _ := s.Places.Written(item...); scenarios.MatchID(written.Word, s.capitals()) == id {
				edits = append(edits, Set("", item...))
			}
		}
	}
	for i := range s.Scenario.Script {
		step := &s.Scenario.Script[i]
		if needs(step, id) {
			return nil, fmt.Errorf("the %q step on line %d refers to %s; remove or change that step first", VerbOf(step),
				step.Pos.Line, s.Scenario.Charter.Name(id))
		}
		if step.Move != nil {
			unlist(pathOf(i, "by")...)
			continue
		}
		unlist(pathOf(i, VerbOf(step))...)
		for side := range step.Fault.Sides {
			unlist(pathOf(i, VerbOf(step), strconv.Itoa(side))...)
		}
	}
	for _, p := range s.Scenario.Charter.Procedures {
		for i := range p.Stages {
			v := Vote{&p.Stages[i], p.Name, i}
			if slices.Contains(v.Holders(), id) {
				edits = append(edits, s.withHolders(v, toggled(v.Holders(), id)))
			}
			unlist(v.Path("members")...)
			unlist(v.Path("rule", "consent_of")...)
		}
	}
	return s.changed(0, append(edits, Set("", "capitals", id))...)
}

// needs reports whether a step would have nobody left in some place without a capital.
func needs(step *model.Step, id string) bool {
	isAlone := func(ids []string) bool { return slices.Equal(ids, []string{id}) }
	if step.Fault == nil {
		return isAlone(step.By)
	}
	f := step.Fault
	isEndOfLink := len(f.Links) > 0 && slices.Contains(NodesOf(step), id)
	return isAlone(f.Capitals) || slices.ContainsFunc(f.Sides, isAlone) || isEndOfLink
}
