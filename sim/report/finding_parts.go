package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/text"
)

// Trigger writes what a step with "when" waits for, as a clause.
func (w Words) Trigger(step *scenarios.Step) string {
	if step.Trigger != nil {
		return w.expected(step.Trigger)
	}
	return w.Condition(*step.When)
}

// expectedParts writes "any", "all" or "node".
func (w Words) expectedParts(e *scenarios.Expectation) string {
	parts := each(e.Parts(), func(x scenarios.Expectation) string {
		isCompound := x.Not || len(x.Parts()) > 0 || x.Condition != nil && len(x.Condition.Any) > 0
		return bracketed(w.expected(&x), isCompound && len(e.Parts()) > 1)
	})
	switch {
	case len(e.Nodes) > 0:
		return w.onNodes(e.Nodes) + ", " + parts[0]
	case len(e.Any) > 0:
		return bracketed(strings.Join(parts, ", or "), e.Not)
	}
	return bracketed(strings.Join(parts, ", and "), e.Not)
}

func (w Words) onNodes(ids []string) string {
	switch len(ids) {
	case 1:
		return "on " + w.WhoseAmid(ids[0]) + " node"
	case len(w.charter.Capitals):
		return "on every node"
	}
	return "on " + text.Join(each(ids, w.WhoseAmid), "and") + " nodes"
}

// foundParts writes what the deciding parts or nodes have found. Those that found the same stand together.
func (w Words) foundParts(e *scenarios.Expectation, parts []sim.FoundPart, at terms.Instant) string {
	var found []string
	where := map[string][]string{}
	for _, p := range parts {
		name := fmt.Sprint(p.Index + 1)
		if p.Node != "" {
			name, at = p.Node, w.charter.Start // a vote that is open in an old copy need not be overdue
		}
		part := &e.Parts()[p.Index]
		clause := bracketed(w.found(part, &p.FindingFacts, at), p.Node == "" && len(p.Parts) > 1 && len(parts) > 1)
		if where[clause] == nil {
			found = append(found, clause)
		}
		where[clause] = append(where[clause], name)
	}
	return strings.Join(each(found, func(clause string) string {
		names := where[clause]
		switch {
		case len(e.Nodes) > 0:
			return w.onNodes(names) + ", " + clause
		case len(names) == len(e.Parts()):
			return clause
		}
		return "part" + only(len(names) > 1, "s") + " " + text.Join(names, "and") + ": " + clause
	}), " · ")
}

// foundConsents says whose consent to the present text counts, and which of the wanted ones do not.
func (w Words) foundConsents(wanted []string, f *sim.FindingFacts) string {
	version := fmt.Sprintf("version %d of %s has ", f.Plan.Version, w.Plan(f.Plan.ID))
	if len(f.Consents) == 0 {
		return version + "no valid consents"
	}
	missing := without(wanted, f.Consents)
	hasStages := len(w.charter.Procedure(f.Plan.Procedure).Stages) > 1
	return only(hasStages, "across all stages, ") + version + "consent from " + w.ListAll(f.Consents) +
		only(len(missing) > 0, ", but not from "+text.Join(w.names(missing), "or"))
}

// foundTexts says what the texts that a test has read say about its term.
func (w Words) foundTexts(c *terms.Condition, texts []terms.PlanView) string {
	if len(texts) == 0 {
		return "no plan has been adopted"
	}
	tested := &scenarios.Expectation{Terms: []terms.Test{*c.Test}}
	return strings.Join(each(texts, func(v terms.PlanView) string {
		return fmt.Sprintf("%s, version %d", w.Plan(v.ID), v.Version) + w.foundInText(tested, &sim.FindingFacts{Plan: &v})
	}), "; ")
}

// countedMoves says how many moves each capital of an expectation with "times" has made.
func (w Words) countedMoves(e *scenarios.Expectation, moves []sim.FoundMove) string {
	if len(e.By) < 2 {
		return text.Count(len(moves), "matching move")
	}
	return text.Join(each(e.By, func(id string) string {
		own := slices.DeleteFunc(slices.Clone(moves), func(m sim.FoundMove) bool { return m.Capital != id })
		return text.Count(len(own), "matching move") + " by " + w.Name(id)
	}), "and")
}
