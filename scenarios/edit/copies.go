package edit

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// This file writes the keys of a new plan that is based on another.

// Setting writes a term and its value as a plan of the file would, such as "Buffer zone: 15 km".
func (l *Places) Setting(term, value string) string {
	if t := l.inference().Find(term); t != nil {
		term, value = t.Name(), withUnitOf(t, Edit{Values: []string{value}}).Values[0]
	}
	return spelling.WriteText(term) + ": " + value
}

// Obligations returns the keys that "based_on" cannot give to the copy of a plan: its obligations, and the conditions
// that name them or the plan. The parameter "names" has the ids that all these get in the copy.
func (l *Places) Obligations(plan string, names map[string]string) (keys []string) {
	plans := l.long().node("plans")
	own := plans.Child(plan)
	if own == nil {
		return nil
	}
	for _, key := range []string{"requires", "lasts"} {
		from := own
		for !from.HasField(key) && from.HasField("based_on") {
			from = plans.Child(from.Field("based_on").Text)
		}
		if c := from.Field(key); c != nil && renamedIn(c, names).AsTyped() != c.AsTyped() {
			keys = append(keys, key+": "+renamedIn(c, names).AsTyped())
		}
	}
	if len(own.Field("steps").Pairs()) == 0 {
		return keys
	}
	steps := own.Field("steps").Copied()
	for i, e := range steps.Entries {
		step := e.Value
		if c := step.Field("requires"); c != nil {
			step = step.With("requires", renamedIn(c, names))
		}
		if !step.HasField("title") {
			step = step.With("title", syntax.WordAt(e.Key, e.Pos))
		}
		steps.Entries[i].Key, steps.Entries[i].Value = renamed(e.Key, names), step
	}
	return append(keys, "steps: "+steps.AsTyped())
}

// keysWithNames are those under which a condition can name a plan or an obligation.
var keysWithNames = []string{"all", "any", "plan", "step", "to", "in", "violated"}

// renamedIn returns a condition with other names for some plans and obligations.
func renamedIn(condition *syntax.Node, names map[string]string) *syntax.Node {
	c := condition.Copied()
	c.Text = renamed(c.Text, names)
	for i, e := range c.Entries {
		if c.Kind == syntax.List || slices.Contains(keysWithNames, spelling.Key(e.Key)) {
			c.Entries[i].Value = renamedIn(e.Value, names)
		}
	}
	return c
}

func renamed(name string, names map[string]string) string {
	if now, found := names[name]; found {
		return now
	}
	for old, now := range names {
		if spelling.Key(syntax.IDFromName(name)) == spelling.Key(old) {
			return now
		}
	}
	return name
}
