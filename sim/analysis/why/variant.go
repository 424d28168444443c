package why

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// variant is a parsed scenario with changes. To make one is much faster than to edit the text and
// parse it again. It shares with the original all parts that its methods have not handed out.
type variant struct {
	model.Scenario
	newCharter bool // the charter differs from that of the original
	invalid    bool // scenarios.Parse would refuse a file with these changes
}

// newVariant returns a variant without changes.
func newVariant(s *model.Scenario) *variant {
	v := &variant{Scenario: *s}
	v.Script = replay.Keyed(s.Script)
	return v
}

// draft returns the draft of a plan. Its fields may be set, but its lists must be copied first. The
// same is true of the results of move, party and stage.
func (v *variant) draft(plan string) *terms.Draft {
	v.Plans = slices.Clone(v.Plans)
	return &v.Plan(plan).Draft
}

// move returns the move of a step of the script.
func (v *variant) move(step int) *terms.Move {
	v.Script[step].Move = new(*v.Script[step].Move)
	return v.Script[step].Move
}

// party returns a party, with a policy of its own if it has one.
func (v *variant) party(capital string) *model.Party {
	v.Parties = slices.Clone(v.Parties)
	p := &v.Parties[slices.IndexFunc(v.Parties, func(p model.Party) bool { return p.Capital == capital })]
	if p.Policy != nil {
		p.Policy = new(*p.Policy)
	}
	return p
}

// stage returns a stage of a procedure.
func (v *variant) stage(procedure string, stage int) *terms.Stage {
	v.newCharter, v.Charter.Procedures = true, slices.Clone(v.Charter.Procedures)
	p := v.Charter.Procedure(procedure)
	p.Stages = slices.Clone(p.Stages)
	return &p.Stages[stage]
}

// extendHorizon lets the run last longer. Capitals still concede as fast as before, although by
// default they do so over the whole horizon.
func (v *variant) extendHorizon(by terms.Duration) {
	for _, p := range v.Parties {
		if p.Policy != nil && p.Policy.Concession != nil && p.Policy.Concession.Over == 0 {
			c := *p.Policy.Concession
			c.Over = v.Horizon
			v.party(p.Capital).Policy.Concession = &c
		}
	}
	v.Horizon += by
}

// apply makes edits in the variant, with the same effect as editedFile has on the text.
func (v *variant) apply(edits []sharedEdit) {
	removed, added := map[int]bool{}, map[int][]model.Step{}
	for i := range edits {
		e := &edits[i]
		switch step, isStep := e.step(); {
		case e.apply != nil:
			e.apply(v)
		case e.added != nil:
			s := *e.added
			s.By = e.capitals
			added[step] = append(added[step], s)
		case isStep && e.capital != "":
			v.Script[step].By = without(v.Script[step].By, e.capitals...)
			removed[step] = removed[step] || len(v.Script[step].By) == 0
		case isStep:
			removed[step] = true
		}
	}
	if len(removed)+len(added) == 0 {
		return
	}
	script := make([]model.Step, 0, len(v.Script)+len(edits))
	for i := range v.Script {
		if script = append(script, added[i]...); !removed[i] {
			script = append(script, v.Script[i])
		}
	}
	v.Script = append(script, added[len(v.Script)]...)
}

// keepingTimes returns the file with some changes, in which all other steps keep their random times.
func (f *changeFinder) keepingTimes(edited *faultfile.File, changes []*Change) (*faultfile.File, error) {
	if !slices.ContainsFunc(f.scenario.Script, func(x model.Step) bool { return x.IsDrawn() }) {
		return edited, nil
	}
	v := newVariant(f.scenario)
	v.apply(shareEdits(changes))
	return edited.Keeping(f.options.Seed, v.Script)
}

// canApply reports whether the edits of some changes have the same effect on a variant as on the
// text of the file.
func (f *changeFinder) canApply(changes []*Change) bool {
	if f.scenario.ChangesMembers() { // the parser decides whom a group means, and whether the founders can meet a rule
		return false
	}
	for _, c := range changes {
		for i := range c.edits {
			e := &c.edits[i]
			if _, isStep := e.step(); e.apply == nil && !isStep || f.aliased[e.Path[0]] && e.added == nil {
				return false
			}
		}
	}
	return true
}

// aliasedParts returns the keys at the top of a file, such as "plans", below which a YAML alias
// repeats a value. An edit there can change several things, and only the text shows which.
func (f *changeFinder) aliasedParts(text string) map[string]bool {
	parts, seen := map[string]bool{}, map[model.Position]string{}
	if !strings.Contains(text, "&") || !strings.Contains(text, "*") || f.document() == nil {
		return parts
	}
	var walk func(d *model.Document, path []string)
	walk = func(d *model.Document, path []string) {
		for i, key := range keysOf(d) {
			walk(d.Items[i], append(path, key))
		}
		if at, found := f.options.Places.Literal().At(path...); found && len(d.Items) == 0 && len(path) > 0 {
			if first, repeated := seen[at]; repeated {
				parts[first], parts[path[0]] = true, true
			}
			seen[at] = path[0]
		}
	}
	walk(f.document(), nil)
	if parts["script"] && f.options.Places.Literal() != f.options.Places { // its proposals can define plans
		parts["plans"] = true
	}
	return parts
}
