package parser

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// A file can leave out what is obvious. This file adds the plans and the procedure that it implies to a
// copy of its tree, so that the parser reads the long form. New nodes have the position of what implies them.
// Times need the start, and expectations need the terms, so they follow in untimed.go and short_expect.go.

// The vote of "parley up".
const (
	defaultRule   = "unanimous"
	defaultWindow = 5 * terms.Day
)

// LongForm is a file with what it implies.
type LongForm struct {
	Root *syntax.Node // shares all unchanged nodes with the written tree; that tree itself if nothing is implied

	DefinedAt      map[string]int // by planKey: the step that defines a plan
	hasDefaultVote bool
}

// LongFormOf adds to the tree of a file what the file implies.
func LongFormOf(written *syntax.Node) *LongForm {
	f := &LongForm{Root: written}
	if written.Kind != syntax.Mapping {
		return f
	}
	f.addPlans()
	f.addRules()
	f.addProcedure()
	return f
}

// PlanKey is the same for all spellings of a plan's name and id.
func PlanKey(name string) string { return spelling.Key(cmp.Or(syntax.DerivedID(name), name)) }

// definingSteps returns the proposals that define a plan, by planKey.
func definingSteps(root *syntax.Node) map[string]int {
	steps, found := root.Steps(), map[string]int{}
	hasTerms := func(i int) bool { return steps[i].Value.HasField("terms", "set") }
	nameIsEnough := !root.HasField("plans", "terms") // otherwise it is more likely a misspelling
	for i, e := range steps {
		name := e.Value.Field("propose")
		if name == nil || name.Kind != syntax.Scalar || !nameIsEnough && !hasTerms(i) {
			continue
		}
		key := PlanKey(name.Text)
		if first, seen := found[key]; !seen || hasTerms(i) && !hasTerms(first) {
			found[key] = i
		}
	}
	if len(found) > 0 {
		for _, e := range root.Field("plans").Pairs() {
			delete(found, PlanKey(e.Key))
		}
	}
	return found
}

// proposesByNameAlone reports whether a proposal without terms defines a plan, which it cannot do once the file declares its terms.
func (p *Parser) proposesByNameAlone() bool {
	if p.written == nil {
		return false
	}
	withTerms := p.written.With("terms", &syntax.Node{Kind: syntax.Mapping, Pos: p.written.Pos})
	return len(definingSteps(withTerms)) < len(definingSteps(p.written))
}

// addPlans moves the plans that proposals define to the end of "plans".
func (f *LongForm) addPlans() {
	written := cmp.Or(f.Root.Field("plans"), &syntax.Node{Pos: f.Root.Pos})
	if written.Kind != syntax.Mapping && written.Kind != syntax.Null {
		return
	}
	if f.DefinedAt = definingSteps(f.Root); len(f.DefinedAt) == 0 {
		return
	}
	plans, script := written.Copied(), f.Root.Field("script").Copied()
	plans.Kind = syntax.Mapping
	for _, i := range slices.Sorted(maps.Values(f.DefinedAt)) {
		step, plan := splitProposal(script.Entries[i].Value)
		name := step.Field("propose")
		if id := syntax.DerivedID(name.Text); id != "" { // a respelling would take the name from the next pass
			step = step.With("propose", syntax.WordAt(id, name.Pos))
		}
		script.Entries[i].Value = step
		plans.Entries = append(plans.Entries, syntax.Entry{Key: name.Text, Pos: name.Pos, Value: plan})
	}
	f.Root = f.Root.With("script", script).With("plans", plans)
}

// splitProposal separates a proposal from the plan that it defines.
func splitProposal(written *syntax.Node) (step, plan *syntax.Node) {
	step, plan = written.Copied(), &syntax.Node{Kind: syntax.Mapping, Pos: written.Field("propose").Pos, Flow: written.Flow}
	step.Entries = nil
	isOfPlan := false
	for _, e := range written.Entries {
		key := KeyInPlan(strings.ReplaceAll(spelling.Key(e.Key), "-", "_"))
		isOfPlan = slices.Contains(syntax.ProposalKeys, key) || isOfPlan && e.Bare // the rest of a title with a comma
		if !isOfPlan || plan.HasField(key) {
			step.Entries = append(step.Entries, e)
			continue
		}
		if !e.Bare {
			e.Key = key
		}
		plan.Entries = append(plan.Entries, e)
	}
	return step, plan
}

// KeyInPlan returns the key under which a plan has one of the [syntax.ProposalKeys].
func KeyInPlan(key string) string {
	if key == "set" {
		return "terms"
	}
	return key
}

// addRules makes the written procedures without a rule unanimous.
func (f *LongForm) addRules() {
	if one := f.Root.Field("procedure"); takesDefaultRule(one) {
		f.Root = f.Root.With("procedure", one.With("rule", syntax.WordAt(defaultRule, one.Pos)))
	}
	named := f.Root.Field("procedures")
	if !slices.ContainsFunc(named.Pairs(), func(e syntax.Entry) bool { return takesDefaultRule(e.Value) }) {
		return
	}
	named = named.Copied()
	for i, e := range named.Entries {
		if takesDefaultRule(e.Value) {
			named.Entries[i].Value = e.Value.With("rule", syntax.WordAt(defaultRule, e.Value.Pos))
		}
	}
	f.Root = f.Root.With("procedures", named)
}

// takesDefaultRule reports whether nothing in a procedure, not even an unknown key, can be meant as its rule.
func takesDefaultRule(procedure *syntax.Node) bool {
	if procedure == nil || procedure.Kind != syntax.Mapping || procedure.HasField("rule", "stages", "veto") {
		return false
	}
	return syntax.Every(procedure.Entries, func(e syntax.Entry) bool { return syntax.IsAmong(e.Key, syntax.KeysOf["procedure"]) })
}

// addProcedure gives the default vote to a file that has plans, and says nothing on how they are decided.
func (f *LongForm) addProcedure() {
	describesVote := func(n *syntax.Node) bool { return n.HasField("members", "rule", "window", "silence", "veto") }
	hasOwnVote := func(plan syntax.Entry) bool {
		named := plan.Value.Field("procedure")
		return describesVote(plan.Value) || named != nil && named.Text != OnlyProcedure
	}
	plans := f.Root.Field("plans")
	if plans == nil || len(plans.Entries) == 0 || f.Root.HasField("procedure", "procedures") {
		return
	}
	if describesVote(f.Root) || slices.ContainsFunc(plans.Entries, hasOwnVote) {
		return
	}
	at := plans.Entries[0].Pos
	vote := &syntax.Node{Kind: syntax.Mapping, Pos: at}
	vote = vote.With("rule", syntax.WordAt(defaultRule, at)).With("window", syntax.WordAt(defaultWindow.String(), at))
	f.Root, f.hasDefaultVote = f.Root.With("procedure", vote), true
}

// repeatsDefinition reports whether a key of a proposal has the value that its plan has already.
func (p *Parser) repeatsDefinition(plan *model.Plan, e syntax.Entry) bool {
	for _, written := range p.whole.Field("plans").Pairs() {
		if defined := written.Value.Field(KeyInPlan(e.Key)); defined != nil && PlanKey(written.Key) == PlanKey(plan.ID) {
			return defined.SaysSame(e.Value)
		}
	}
	return false
}

// checkRedefinition refuses the keys of a plan that are left in a proposal, because the plan is defined elsewhere.
func (p *Parser) checkRedefinition(step syntax.Value) {
	plan := p.Scenario.Plan(step.At("propose").Text)
	for _, e := range step.Entries {
		if plan == nil || !slices.Contains(syntax.ProposalKeys, e.Key) {
			continue
		}
		hint := "move it into that definition: " + e.Pair()
		if p.repeatsDefinition(plan, e) {
			hint = fmt.Sprintf("remove %q from this step, since that definition says the same", e.Key)
		} else if e.Key == "set" || e.Key == "terms" {
			hint = fmt.Sprintf("move the terms into that definition, or change them in a later step: {amend: %s, set: %s, by: %s}",
				spelling.WriteText(plan.ID), e.Value.AsTyped(), step.At("by").AsTyped())
		}
		p.Problem(e.Pos, syntax.ChildPath(step.Path, e.Key), hint, "plan %q is already defined on line %d, so its proposal cannot have %q",
			plan.ID, plan.Pos.Line, e.Key)
	}
}
