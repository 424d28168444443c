package edit

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// The rules refuse the veto of a capital that has none, and the capital then counts as silent, or even as consenting.
// So if a new vote takes a veto away, this file turns that capital's scripted vetoes into objections.

// stepPart is a step of the new script. A veto by several capitals has several parts if only some of them object.
type stepPart struct {
	step    int // its index in the old script
	by      []string
	objects bool
}

// WithObjections returns the scenario with the text src, with objections in place of the vetoes that are lost if some
// plans get other procedures. It changes nothing else, so the caller must give them those. origin is as for [WithVote].
// It returns nil if no veto is lost.
func WithObjections(own *model.Scenario, src []byte, origin string, procedures map[string]string) (*ChangedVote, error) {
	parts := partsOfScript(own, func(plan string, text []terms.Setting) (had, have []string) {
		old := own.Plan(plan).Draft.Procedure
		return holdersUnder(&own.Charter, old, text), holdersUnder(&own.Charter, cmp.Or(procedures[plan], old), text)
	})
	if objectorsOf(parts) == nil {
		return nil, nil
	}
	v := &variant{origin: own.Origin, file: own.File}
	v.read(string(src))
	if v.writeObjections(parts); v.err != nil {
		return nil, v.err
	}
	v.keepOrigins(own, parts, origin)
	if own.Added != nil { // it no longer has the expectations of its text
		v.Expect, v.Horizon = nil, own.Horizon
	}
	return &ChangedVote{Scenario: v.Scenario, Text: []byte(v.text), Objectors: objectorsOf(parts)}, nil
}

// holdersUnder returns the capitals that can veto a text in some stage of a procedure.
func holdersUnder(c *terms.Charter, procedure string, text []terms.Setting) (holders []string) {
	p := c.Procedure(procedure)
	for i := range p.Stages {
		if ballot, err := c.StageBallot(p, i, text); err == nil {
			holders = append(holders, ballot.VetoHolders()...)
		}
	}
	return holders
}

// partsOfScript returns the new script of a scenario. holders says who could veto a text of a plan, and who still can.
func partsOfScript(s *model.Scenario, holders func(plan string, text []terms.Setting) (had, have []string)) (parts []stepPart) {
	texts := map[string][]terms.Setting{} // a term that is reserved to a capital gives that capital a veto
	for _, plan := range s.Plans {
		texts[plan.ID] = plan.Draft.Terms
	}
	keepsVetoes := slices.ContainsFunc(s.Script, reactsToRefusedVeto)
	for i, step := range s.Script {
		m := step.Move
		if m != nil && m.Verb == terms.VerbAmend {
			texts[m.Plan] = terms.Amended(texts[m.Plan], m.Set, m.Drop)
		}
		if m == nil || m.Verb != terms.VerbVeto || keepsVetoes {
			parts = append(parts, stepPart{step: i, by: step.By})
			continue
		}
		had, have := holders(m.Plan, texts[m.Plan])
		for n, id := range step.By {
			objects := slices.Contains(had, id) && !slices.Contains(have, id)
			if n == 0 || parts[len(parts)-1].objects != objects {
				parts = append(parts, stepPart{step: i, objects: objects})
			}
			last := &parts[len(parts)-1]
			last.by = append(last.by, id)
		}
	}
	return parts
}

// reactsToRefusedVeto reports whether the author has said in a step what follows a refused veto.
func reactsToRefusedVeto(step model.Step) bool {
	return slices.ContainsFunc(step.Trigger.Leaves(), func(e model.Expectation) bool { return e.Refused == terms.VerbVeto })
}

func objectorsOf(parts []stepPart) (ids []string) {
	for _, part := range parts {
		if part.objects {
			ids = append(ids, part.by...)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// writeObjections gives the text the new script. Replacing the verbs is usually enough, and keeps the comments.
func (v *variant) writeObjections(parts []stepPart) {
	if v.err != nil || objectorsOf(parts) == nil {
		return
	}
	before := *v
	v.edit(v.verbEdits(parts)...)
	if v.hasParts(before.Scenario, parts) {
		return
	}
	*v = before
	v.set(v.scriptInBrackets(parts), "script")
	if !v.hasParts(before.Scenario, parts) {
		v.err = errors.New("cannot turn a veto into an objection without affecting other steps\n" +
			"Give each capital's veto a step of its own, without anchors")
	}
}

func (v *variant) verbEdits(parts []stepPart) (edits []Edit) {
	for _, part := range parts {
		if part.objects {
			path := []string{"script", strconv.Itoa(part.step), string(terms.VerbVeto)}
			plan, _ := v.places.Written(path...)
			edits = append(edits, Edit{Path: path, Key: string(terms.VerbObject), Values: []string{plan.YAML}, Alone: true})
		}
	}
	return edits
}

// scriptInBrackets writes the new script as a flow list. Only there can the parts of a step share its line,
// so that the steps below keep theirs.
func (v *variant) scriptInBrackets(parts []stepPart) string {
	root := v.places.root
	line := root.Entries[root.Index("script")].Pos.Line
	steps, written := v.places.long().root.Steps(), root.Steps()
	var b strings.Builder
	for _, part := range parts {
		for ; line < written[part.step].Pos.Line; line++ {
			b.WriteString("\n")
		}
		step := steps[part.step].Value
		text := step.YAML()
		if step.HasField(string(terms.VerbVeto)) {
			text = part.write(step)
		}
		b.WriteString("    " + text + ",")
	}
	return "[" + strings.TrimSuffix(b.String(), ",") + "]"
}

// write returns the part of a veto on one line.
func (p stepPart) write(veto *syntax.Node) string {
	pairs := syntax.NamesOf(veto.Entries, func(e *syntax.Entry) string {
		key := parser.MatchKey(e.Key)
		switch {
		case key == "by":
			return "by: " + spelling.WriteList(p.by, spelling.WriteText)
		case key == string(terms.VerbVeto) && p.objects:
			return "object: " + e.Value.YAML()
		}
		return spelling.WriteText(e.Key) + ": " + e.Value.YAML()
	})
	return "{" + strings.Join(pairs, ", ") + "}"
}

// hasParts reports whether the edited script differs from the old one exactly as the parts say.
func (v *variant) hasParts(old *model.Scenario, parts []stepPart) bool {
	return v.err == nil && slices.EqualFunc(v.Script, parts, func(got model.Step, part stepPart) bool {
		want := old.Script[part.step]
		if part.objects {
			want.Move = new(*want.Move)
			want.Move.Verb = terms.VerbObject
		}
		isSameMove := reflect.DeepEqual(got.Move, want.Move) && slices.Equal(got.By, part.by)
		return isSameMove && reflect.DeepEqual(got.At, want.At)
	})
}

// keepOrigins gives the steps what a text cannot hold: their random times, and whether they were added to the file.
func (v *variant) keepOrigins(own *model.Scenario, parts []stepPart, origin string) {
	for i, part := range parts {
		step, key := &v.Script[i], own.Script[part.step].KeyAt(part.step)
		if step.IsDrawn() && step.KeyAt(i) != key {
			step.Key = &key
		}
	}
	for _, added := range own.Added {
		added.Index = slices.IndexFunc(parts, func(p stepPart) bool { return p.step == added.Index })
		if added.Line != 0 && added.Index >= 0 {
			added.Line = v.Script[added.Index].Pos.Line
		}
		v.Added = append(v.Added, added)
	}
	v.Warnings = (&adder{origin: origin}).relocated(v.Warnings, v.places, v.Added)
}
