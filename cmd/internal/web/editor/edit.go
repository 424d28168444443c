package editor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// Change is one change of the file: a capital proposes a plan, a term gets another value, a party
// gets a position, a machine or the line between two machines gets a fault, or somebody has filled in
// a sheet of the form. Outside an exercise, the values of Term and Set go into a private draft.
type Change struct {
	Propose bool `json:"propose"` // propose Plan or the first plan of the file, or a new one if the file has none
	Draft   bool `json:"draft"`   // add a working text that is based on Plan, and propose it
	Table   bool `json:"table"`   // make a paper of the working text Plan
	Discard bool `json:"discard"` // remove the working text Plan

	Plan  string `json:"plan"`  // the id of the plan that the change is about
	Term  string `json:"term"`  // the id of the term that gets another value
	Value string `json:"value"` // the new value, as the file writes it

	Set map[string]string `json:"set"` // instead of Term and Value: new values by the ids of their terms; "" leaves a term out

	Version int `json:"version"` // the version of Plan that the page shows, from 1; 0: the last

	Party    string `json:"party"`    // with Term and Value: the id of the capital whose position on this value changes
	Position string `json:"position"` // "unknown", "accepts", "refuses", "needs" or "unsure"

	File string `json:"file"` // the text of a [Way]; it is taken as it is, since only that text was tested

	Fault    string   `json:"fault"`    // of a machine: "crash" or "restart"; of a line: "cut", "heal", "slow" or "drop" (it loses messages)
	Capitals []string `json:"capitals"` // the id of the capital whose machine has the fault, or the ids of the two capitals that the line connects
	At       int64    `json:"at"`       // the time of the fault, in seconds since the start of the scenario

	Sheet  string              `json:"sheet"`  // the id of the sheet that was filled in; "" if the change does not come from the form
	Fields map[string][]string `json:"fields"` // the values of the sheet's fields, by the ids of the fields
	Remove bool                `json:"remove"` // remove the party or the term that the sheet is about
}

// answerEdit makes the change that a question asks for. It returns the new text of the file under the key
// "text" and, if the page should show another plan then, its id under "plan".
func (e *Engine) answerEdit(ctx context.Context, q *question, progress func(any)) (map[string]string, error) {
	c := q.Change
	if c == nil {
		return nil, errors.New(`missing key "change" in the "edit" request`)
	}
	var err error
	f, plan := q.file(), ""
	switch c.Plan, q.paper = strings.CutPrefix(c.Plan, paperTab); {
	case c.File != "":
		f.replace(c.File)
	case c.Sheet != "":
		err = changeForm(q.s, f, c)
	case c.Propose:
		propose(q.s, f, c.Plan)
	case c.Fault != "":
		addFault(q.s, f, c)
	default:
		f, plan, err = e.editPlan(ctx, q, progress)
	}
	edited := q.s
	if err == nil && (f.text != q.Text || f.err != nil) {
		edited, err = f.parse()
	}
	if err != nil {
		return nil, err
	} else if !q.allows(f.text) {
		return nil, q.notAllowed()
	}
	answer := map[string]string{"text": f.text}
	if plan != "" && plan != c.Plan {
		answer["plan"] = plan
	}
	if note := strings.TrimSpace(writtenOutNote(q.s, edited) + " " + f.note); note != "" {
		answer["note"] = note
	}
	return answer, nil
}

// editPlan makes a change that depends on how a plan has fared. It also returns the plan to show.
func (e *Engine) editPlan(ctx context.Context, q *question, progress func(any)) (f *sourceFile, plan string, err error) {
	c := q.Change
	if q.s.Plan(c.Plan) == nil {
		return nil, "", fmt.Errorf("unknown plan %q", c.Plan)
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, "", err
	}
	values := c.Set
	if f = q.file(); values == nil {
		values = map[string]string{c.Term: cmp.Or(c.Value, `""`)}
	}
	switch {
	case c.Draft:
		plan, err = e.addDraft(ctx, q, f, nil)
	case c.Table:
		err = table(end, f, c.Plan)
	case c.Discard:
		plan, err = discard(end, f, c.Plan)
	case c.Party != "":
		err = setPosition(end, f, c)
	case q.lesson != nil:
		f, err = q.pressInExercise(ctx, end, c.Plan, values)
	default:
		if len(q.Text) > longFile && !q.s.HasFaults() && c.Version == 0 {
			foresee(end, ctx, c.Plan, values, progress)
		}
		plan, err = e.press(ctx, q, end, f, values)
	}
	return f, plan, err
}

// longFile is the size in bytes from which a browser needs a noticeable time to edit and parse a file.
const longFile = 15_000

// verdict is how a plan fares after a press, and the rows that the press changes.
type verdict struct {
	Frame frame  `json:"frame"`
	Lines []line `json:"lines"`
}

// foresee gives the function progress the verdict on a press before the file is changed.
func foresee(c *recap.Conference, ctx context.Context, plan string, values map[string]string, progress func(any)) {
	settings, words := saidText(c, plan), scenarios.NewWords(&c.Scenario.Charter, c.Scenario.Plans)
	for term, value := range values {
		v, err := words.Value("this value", term, value)
		if err != nil || c.Scenario.Bargains() { // the edit reports the mistake; bargainers can change every row
			return
		}
		settings = feasible.With(settings, term, &v)
	}
	s, plan := pressed(c, plan, settings, slices.Collect(maps.Keys(values))...)
	end, err := play(ctx, s)
	if err != nil {
		return
	}
	end.OnBoard = true
	d := draftsOf(s, end, plan, []string{plan})
	v := verdict{Frame: frameOf(end, d, true)}
	d.Articles = slices.DeleteFunc(d.Articles, func(a *matrix.Article) bool { return values[a.ID] == "" })
	v.Lines = d.lines(textOf(end, plan), d.Parties)
	progress(v)
}

// propose adds a step to the script, in which the first capital that is not an observer proposes
// the wanted plan, or the first. If the file has no plan, propose also adds one, with the terms and the procedure
// that it needs.
func propose(s *model.Scenario, f *sourceFile, wanted string) {
	plan := "text"
	if len(s.Plans) > 0 {
		plan = cmp.Or(s.Plan(wanted), &s.Plans[0]).ID
	} else {
		values, lasts := []string{}, "forever"
		for i := range s.Charter.Terms {
			if t := &s.Charter.Terms[i]; len(recap.Options(s, t, nil)) > 0 {
				values = append(values, t.ID+": "+scenarios.WriteValue(recap.Options(s, t, nil)[0]))
				if t.Kind == terms.KindDuration {
					lasts = t.ID
				}
			}
		}
		if len(s.Charter.Terms) == 0 {
			f.set("{ceasefire: {flag: true, title: A ceasefire}, length: {duration: [30d, 90d, 180d], title: Duration}}", "terms")
			values, lasts = []string{"ceasefire: true", "length: 90d"}, "length"
		}
		if len(s.Charter.Procedures) == 0 {
			f.set("{signing: {stages: [{rule: unanimous}]}}", "procedures")
		}
		procedure := ""
		if len(s.Charter.Procedures) > 1 {
			procedure = "procedure: " + s.Charter.Procedures[0].Name + ", "
		}
		f.set("{"+plan+": {title: First draft, "+procedure+"terms: {"+strings.Join(values, ", ")+"}, lasts: "+lasts+"}}", "plans")
	}
	delegates := capitalsThat(&s.Charter, func(id string) bool { return s.Charter.Capital(id).Role != terms.Observer })
	f.set("{at: 0h, propose: "+plan+", by: "+delegates[0]+"}", "script", strconv.Itoa(len(s.Script)))
}

// readValue checks a value that a user has chosen or typed, and returns it as the file writes it.
func readValue(s *model.Scenario, term, typed string) (string, error) {
	if typed == "" {
		return "", nil
	}
	if err := checkLasting(s, term, strings.Trim(typed, `"' `)); err != nil {
		return "", err
	}
	words, doubtful := scenarios.NewWords(&s.Charter, s.Plans), false
	words.Doubt = func(string) { doubtful = true }
	v, err := words.Value("this value", term, typed)
	if doubtful { // 5.000 stays as it was typed, so that the file's warning shows
		return scenarios.WriteText(strings.Trim(typed, `"' `)), err
	}
	return scenarios.WriteValue(v), err
}

// checkLasting applies [scenarios.CheckLasting] to what is typed for a term. The parser sees only its rewritten form.
func checkLasting(s *model.Scenario, term string, typed ...string) error {
	for i := range s.Plans {
		for _, value := range typed {
			if err := scenarios.CheckLasting(&s.Plans[i].Draft, term, value); err != nil {
				return err
			}
		}
	}
	return nil
}

// setValues writes other values for terms of a plan where the file has them. No other plan changes:
// one that is based on this plan keeps what it had.
func setValues(c *recap.Conference, f *sourceFile, plan string, values map[string]string) error {
	before := *f
	if err := writeValues(c, f, plan, values); err != nil || before.has("terms") {
		return err
	}
	if s, _ := f.parse(); !losesValues(&c.Scenario.Charter, &s.Charter) {
		return nil
	}
	declared, err := before.places().Declared() // only this place had the old value
	if err != nil {
		return err
	}
	f.replace(declared)
	return writeValues(c, f, plan, values)
}

// losesValues reports whether a term can no longer have one of its values.
func losesValues(before, after *terms.Charter) bool {
	return slices.ContainsFunc(before.Terms, func(old terms.Term) bool {
		now := after.Term(old.ID)
		return now != nil && slices.ContainsFunc(feasible.Values(&old, nil), func(v terms.Value) bool { return now.Fault(v) != "" })
	})
}

func writeValues(c *recap.Conference, f *sourceFile, plan string, values map[string]string) error {
	var heirs []string
	for i := range c.Scenario.Plans {
		if id := c.Scenario.Plans[i].ID; baseOf(f, id) == plan {
			heirs = append(heirs, id)
		}
	}
	for _, term := range slices.Sorted(maps.Keys(values)) {
		value, err := readValue(c.Scenario, term, values[term])
		if err != nil {
			return err
		}
		path := pathOf(c, plan, term)
		for _, id := range heirs {
			if path[0] == "plans" && !f.has("plans", id, "terms", term) {
				setOwn(c, f, id, term, written(feasible.ValueIn(c.Scenario.Plan(id).Draft.Terms, term)))
			}
		}
		switch {
		case path[0] == "plans":
			setOwn(c, f, plan, term, value)
		case value == "":
			f.remove(path...)
		default:
			f.set(value, path...)
		}
	}
	s, err := f.parse()
	if err != nil {
		return err
	}
	for i := range s.Plans {
		if id := s.Plans[i].ID; id != plan && !reflect.DeepEqual(s.Plans[i].Draft.Terms, c.Scenario.Plan(id).Draft.Terms) {
			return fmt.Errorf("this edit would also change %s, which shares these terms. "+
				"To give it its own terms, click YAML and edit the file", c.Wording.Plan(id))
		}
	}
	return nil
}

// setOwn gives a term a value in a plan itself or, for "", leaves it out, whatever the plan is based on.
func setOwn(c *recap.Conference, f *sourceFile, plan, term, value string) {
	if value != "" {
		f.set(value, "plans", plan, "terms", term)
		return
	}
	if f.remove("plans", plan, "terms", term); baseOf(f, plan) == "" {
		return
	}
	without := []string{scenarios.WriteText(term)}
	for i := 0; f.has("plans", plan, "without", strconv.Itoa(i)); i++ {
		if _, other := f.find("plans", plan, "without", strconv.Itoa(i)); other != without[0] && other != "[]" {
			without = append(without, other)
		}
	}
	f.set("["+strings.Join(without, ", ")+"]", "plans", plan, "without")
}

// idsOf returns the ids that a new capital, term or plan must not have.
func idsOf(s *model.Scenario) positions.IDs {
	ids := positions.IDs{}
	for i := range s.Parties {
		ids[s.Parties[i].Capital] = true
	}
	for i := range s.Charter.Terms {
		ids[s.Charter.Terms[i].ID] = true
	}
	for i := range s.Plans {
		ids[s.Plans[i].ID] = true
		for _, step := range s.Plans[i].Draft.Steps {
			ids[step.ID] = true
		}
	}
	return ids
}

// addFault adds a fault at the end of the script.
func addFault(s *model.Scenario, f *sourceFile, c *Change) {
	who := strings.Join(c.Capitals, ", ")
	if len(c.Capitals) != 1 {
		who = "[" + who + "]"
	}
	more := map[string]string{"slow": ", by: 500ms", "drop": ", rate: 30%"}[c.Fault]
	f.set(fmt.Sprintf("{at: %s, %s: %s%s}", s.WriteTime(terms.Duration(c.At)), c.Fault, who, more), "script", strconv.Itoa(len(s.Script)))
}
