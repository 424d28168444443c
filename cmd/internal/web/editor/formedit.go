package editor

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/text"
)

// formEditor writes into the scenario's file what a user has filled into one sheet of the form. A
// sheet is a small form for one part, such as a party or a term: see [Sheet].
type formEditor struct {
	*outline           // the scenario before the changes
	*sourceFile        // the file with the changes so far
	sheet       *Sheet // the sheet that was filled in
}

// changeForm writes into the file what a user has filled into a sheet of the form. It can also
// remove the party or the term that the sheet is about.
func changeForm(s *model.Scenario, f *sourceFile, c *Change) error {
	o, err := outlineOf(s, c.Plan)
	if err != nil {
		return err
	}
	e := &formEditor{o, f, o.sheets[c.Sheet]}
	if e.sheet == nil || c.Remove && !e.sheet.Remove {
		return errors.New("the file has changed, and this part of the form no longer exists. Click Close to see the current form")
	}
	kind, id, _ := strings.Cut(c.Sheet, ":")
	switch {
	case c.Remove && kind == "party":
		e.removeUnread(func(u model.Unread) bool { return u.Party == id })
		return e.makeGesture(faultfile.Gesture{Do: faultfile.Dismiss, Nodes: []string{id}})
	case c.Remove:
		e.removeTerm(id)
		return nil
	}
	for i := range e.sheet.Fields {
		if err := e.fill(&e.sheet.Fields[i], c.Fields); err != nil {
			return err
		}
	}
	switch {
	case c.Sheet == "party":
		return e.addParty()
	case kind == "party":
		return cmp.Or(e.rename(id), e.writeRefusals(id))
	case kind == "term":
		return e.writeTerm(id)
	case kind == "window":
		e.extendScenario()
	}
	return nil
}

// fill stores the new value of a field. If the field stands for one value of the file, fill also
// changes this value in the file.
func (e *formEditor) fill(f *Field, values map[string][]string) error {
	now, given := values[f.ID]
	if now = filled(now); !given || slices.Equal(now, f.Value) {
		return nil
	}
	if f.Kind == "number" && len(now) > 0 {
		n, err := scenarios.ReadNumber(now[0], f.units...)
		if err != nil {
			return fmt.Errorf("%s: %w", text.Quoted(f.Label), err)
		}
		now = []string{scenarios.WriteNumber(n)}
	}
	f.Value, f.changed = now, true
	switch {
	case f.path == nil:
	case len(now) == 0:
		e.remove(f.path...)
	case f.Kind == "text":
		e.set(scenarios.WriteText(text.OneLine(now[0])), f.path...)
	default:
		e.set(now[0]+f.suffix, f.path...)
	}
	return nil
}

// field returns the value of a field, and whether the user has changed it.
func (e *formEditor) field(id string) (value string, changed bool) {
	for _, f := range e.sheet.Fields {
		if f.ID == id {
			return strings.TrimSpace(strings.Join(f.Value, "\n")), f.changed
		}
	}
	return "", false
}

// extendScenario is called after the user has filled in how many days the vote lasts. It makes the
// scenario longer if the scenario would end before the vote ends, or at the same time.
func (e *formEditor) extendScenario() {
	value, changed := e.field("window")
	days, _ := strconv.Atoi(value) // the value can be empty, for no deadline; if it is not a whole number, edit reports the mistake later
	deadline := cmp.Or(e.proposed, &e.s.Start).Add(terms.Duration(days) * terms.Day)
	if changed && deadline >= e.s.Start.Add(e.s.Longest()) {
		e.set(fmt.Sprintf("%dd", deadline.Sub(e.s.Start)/terms.Day+5), "horizon")
	}
}

// addParty adds a party to the file, and to the lists of the parties that must accept.
func (e *formEditor) addParty() error {
	name, _ := e.field("name")
	if name == "" {
		return errors.New("enter a name for the new party")
	}
	id := idsOf(e.s).New(name, "party")
	join := faultfile.Gesture{Do: faultfile.Join, Nodes: []string{id}, Typed: text.OneLine(name), Plan: e.plan.ID, Stage: e.stage.Name}
	if err := e.makeGesture(join); err != nil {
		return err
	}
	e.set("{replies_in: 1d}", "capitals", id, "policy") // the form has no script, so a party answers by its limits
	return nil
}

func (e *formEditor) rename(id string) error {
	name, changed := e.field("name")
	if !changed {
		return nil
	}
	return e.makeGesture(faultfile.Gesture{Do: faultfile.Rename, Nodes: []string{id}, Typed: text.OneLine(name)})
}

// makeGesture makes a gesture of the tab Run, so that both change a capital alike.
func (e *formEditor) makeGesture(g faultfile.Gesture) error {
	s, err := e.parse()
	if err != nil {
		return err
	}
	changed, err := faultfile.Steps{File: &faultfile.File{Text: e.text, Scenario: s}, Places: e.places()}.Apply(g)
	if err != nil {
		return errors.New(refusalOf(err))
	}
	e.replace(changed.Text)
	return nil
}

// changeMembers changes two lists of each stage: the members, and the capitals of a rule such as
// {consent_of: [kyiv, moscow]}. It does not add a missing list, and it keeps the word "everyone".
func (e *formEditor) changeMembers(change func(ids []string) []string) {
	for i, stage := range e.procedure.Stages {
		write := func(ids []string, path ...string) {
			path = append([]string{"procedures", e.procedure.Name, "stages", strconv.Itoa(i)}, path...)
			if at, word := e.find(path...); at != nil && word != model.Everyone {
				e.set("["+strings.Join(change(slices.Clone(ids)), ", ")+"]", path...)
			}
		}
		write(stage.Members, "members")
		write(stage.Rule.Capitals, "rule", "consent_of")
	}
}

// writeRefusals writes into the file which values a party refuses, as the user has chosen in the
// form. If a field about a term has changed, the red lines and needs that the field has shown are
// removed: see [limitsOf]. If the field is not empty, a red line such as {patrols: "< 3"} is added.
func (e *formEditor) writeRefusals(id string) error {
	p := feasible.PartyOf(e.s, id)
	var old []limit
	var redLines []string
	for _, f := range e.sheet.Fields {
		kind, term, _ := strings.Cut(f.ID, ":")
		if !f.changed || term == "" {
			continue
		}
		old = append(old, limitsOf(p, f.ID)...)
		switch {
		case len(f.Value) == 0: // an empty field needs no red line
		case len(f.Value) == len(f.Options):
			return fmt.Errorf("%s: the party must accept at least one value; deselect one under \"cannot accept\"",
				recap.TitleOf(&e.s.Charter, term))
		case kind == "refuses":
			redLines = append(redLines, "{"+term+": ["+strings.Join(f.Value, ", ")+"]}")
		default:
			redLines = append(redLines, fmt.Sprintf("{%s: %q}", term, map[string]string{"less": "< ", "more": "> "}[kind]+f.Value[0]))
		}
	}
	e.removeLimits(id, old)
	for _, line := range redLines {
		e.addLimit(id, "red_lines", line)
	}
	s, err := e.parse()
	if err != nil {
		return err
	}
	for i := range s.Parties {
		if now := &s.Parties[i]; now.Capital != id && !reflect.DeepEqual(now, feasible.PartyOf(e.s, now.Capital)) {
			return errors.New("this edit would also change another party that shares these settings. " +
				"To change only one, edit the YAML under File")
		}
	}
	return nil
}

// writeTerm writes the title and the values of a term. For a new term, the id is "".
func (e *formEditor) writeTerm(id string) error {
	title, _ := e.field("title")
	values, changed := e.field("values")
	old := cmp.Or(e.s.Charter.Term(id), &terms.Term{})
	switch {
	case id != "" && !changed:
		return nil
	case title == "":
		return errors.New("the term has no name; fill in the “Name” field")
	}
	a, err := readValues(values, old)
	if err := cmp.Or(checkLasting(e.s, id, betweenItems.Split(values, -1)...), err); err != nil {
		return err
	}
	first := cmp.Or(a.Rows[0].Value, scenarios.WriteNumber(a.Min))
	if a.Title = title; id == "" {
		id = idsOf(e.s).New(title, "article")
		e.set(a.Definition(), "terms", id)
		e.set(first, "plans", e.plan.ID, "terms", id)
		return nil
	}
	e.redefine(id, a)
	if _, err := e.parse(); err != nil { // perhaps a plan has a value that is no longer possible
		for i := range e.s.Plans {
			if p := &e.s.Plans[i]; feasible.ValueIn(p.Draft.Terms, id) != nil {
				e.set(first, "plans", p.ID, "terms", id)
			}
		}
	}
	return nil
}

// redefine gives a term other values. Its other keys stay.
func (f *sourceFile) redefine(id string, a *positions.Article) {
	stale := []string{"flag", "choice", "quantity", "duration", "set", "step", "unit"}
	for _, x := range a.Keys() {
		f.set(x[1], "terms", id, x[0])
		stale = slices.DeleteFunc(stale, func(key string) bool { return key == x[0] })
	}
	for _, key := range stale {
		f.remove("terms", id, key)
	}
}

// removeTerm removes a term from the file, with its values in the plans, its points in the score
// sheets, and the red lines and needs that are only about this term.
func (e *formEditor) removeTerm(id string) {
	e.removeUnread(func(u model.Unread) bool { return u.Term == id })
	for i := range e.s.Parties {
		p := &e.s.Parties[i]
		for _, key := range []string{"scores", "written", "refers"} {
			e.remove("capitals", p.Capital, key, id)
		}
		stale := limitsOf(p, ":"+id)
		if p.Policy != nil {
			for at, tests := range p.Policy.Accepts {
				if len(tests) == 1 && tests[0].Term == id {
					stale = append(stale, limit{list: "accepts", at: at})
				}
			}
		}
		e.removeLimits(p.Capital, stale)
	}
	for i := range e.s.Plans {
		p := &e.s.Plans[i]
		if p.Draft.LastsTerm == id {
			e.remove("plans", p.ID, "lasts")
		}
		e.remove("plans", p.ID, "terms", id)
	}
	e.remove("terms", id)
}
