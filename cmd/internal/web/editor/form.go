package editor

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Form is a scenario for people who do not want to read its file: a sentence with parts that can be
// changed, the parties, and the terms.
type Form struct {
	Sentence []Part  `json:"sentence"`
	Groups   []Group `json:"groups"`
	Only     string  `json:"only,omitempty"` // a sentence about parts of the file that the form does not show, such as other plans; can be empty
}

// Part is a part of the sentence in a [Form], or a row for a party or a term.
type Part struct {
	Title string `json:"title,omitempty"` // only for a row: the name of the party, or the title of the term
	Text  string `json:"text"`            // some words of the sentence; for a row: what the party refuses, or the values of the term
	Sheet *Sheet `json:"sheet,omitempty"` // the small form in which a user changes this part; nil if the part cannot be changed
}

// Group is a list of parties or of terms.
type Group struct {
	Title string `json:"title"`
	Rows  []Part `json:"rows"`
	Add   *Sheet `json:"add,omitempty"` // the small form for a new party or term; nil if none can be added
}

// Sheet is a small form with one or more fields that are changed together. When somebody has filled
// it in, the page sends a [Change] with the id of the sheet.
type Sheet struct {
	ID     string  `json:"id"` // "title", "rule", "window" or "start"; "party:ID" or "term:ID"; for a new party or term: "party" or "term"
	Title  string  `json:"title"`
	Fields []Field `json:"fields"`
	Remove bool    `json:"remove,omitempty"` // the party or the term can be removed
}

// Field is one input of a sheet, such as the name of a party. Only fields of the kinds "some" and
// "lines" can have several values.
type Field struct {
	ID      string        `json:"id"`                // its key in Change.Fields; if a sheet has only one field, this can be the id of the sheet
	Label   string        `json:"label"`             // the name of the field on the page, such as "Days"
	Kind    string        `json:"kind"`              // "text", "lines", "number", "date", "one" (choose one option) or "some" (choose any number of options)
	Value   []string      `json:"value"`             // at most one, except for the kinds "some" and "lines"
	Options []recap.Value `json:"options,omitempty"` // only for the kinds "one" and "some"
	Help    string        `json:"help,omitempty"`    // how to fill it in, such as "Leave this empty for no deadline."; can be empty

	path    []string // where the file has the value; nil if the field does not stand for one value of the file
	suffix  string   // what the file writes after the value, such as "d" for a number of days
	units   []string // the words that may follow a number
	changed bool     // a user has given the field another value
}

// outline is the part of a scenario that the form shows: one text, and the vote about it. The JSON
// of an outline is only its Form.
type outline struct {
	*Form

	s         *model.Scenario
	w         wording.Words           // writes names, terms and values for people
	tests     map[string][]terms.Test // by term
	plan      *model.Plan             // the one text
	procedure *terms.Procedure        // how the parties decide on the plan
	stage     *terms.Stage            // the only stage; nil if there are several
	asked     []string                // the capitals that vote, in the order of the file; for a rule "consent_of", only those that it names
	proposed  *terms.Instant          // the latest time of the step that proposes the plan; nil if this is not known
	dated     bool                    // the plan is certainly proposed at this time
	sheets    map[string]*Sheet       // all sheets of the form, by id
}

// outlineOf returns the outline for a plan of the file or, if the file has no such plan, for its
// first plan.
func outlineOf(s *model.Scenario, plan string) (*outline, error) {
	if len(s.Plans) == 0 {
		return nil, errors.New("this file has no plan to show in the form. Click “Add a plan” to create one")
	}
	o := &outline{s: s, w: wording.WordsIn(s), tests: feasible.TestsByTerm(s), plan: cmp.Or(s.Plan(plan), &s.Plans[0]), sheets: map[string]*Sheet{}}
	o.procedure = s.Charter.Procedure(o.plan.Draft.Procedure)
	if len(o.procedure.Stages) == 1 {
		o.stage = &o.procedure.Stages[0]
	}
	o.asked = capitalsThat(&s.Charter, func(id string) bool {
		return slices.ContainsFunc(o.procedure.Stages, func(stage terms.Stage) bool {
			return slices.Contains(stage.Members, id) && (stage.Rule.Kind != terms.RuleConsentOf || slices.Contains(stage.Rule.Capitals, id))
		})
	})
	i := slices.IndexFunc(s.Script, func(step model.Step) bool {
		return step.Move != nil && step.Move.Verb == terms.VerbPropose && step.Move.Plan == o.plan.ID && step.At != nil
	})
	if i >= 0 {
		at := s.Script[i].At
		o.proposed, o.dated = new(s.Start.Add(at.Max)), at.Min == at.Max
	}
	o.Form = o.form()
	return o, nil
}

// form makes the form that people see instead of the file. It stores the sheets of the form in
// o.sheets.
func (o *outline) form() *Form {
	parties := Group{Title: "Parties and what they cannot accept", Rows: []Part{}}
	if o.stage != nil {
		parties.Add = o.addSheet("party", "Add a party", Field{ID: "name", Label: "Name", Kind: "text"})
	}
	for _, id := range feasible.Alphabetical(&o.s.Charter, o.asked) {
		parties.Rows = append(parties.Rows, Part{o.w.Name(id), o.refusedBy(id), o.partySheet(id)})
	}
	about := Group{"Terms under negotiation", []Part{}, o.termSheet(nil)}
	for i := range o.s.Charter.Terms {
		t := &o.s.Charter.Terms[i]
		about.Rows = append(about.Rows, Part{recap.TitleOf(&o.s.Charter, t.ID), valuesText(o.w, t), o.termSheet(t)})
	}
	return &Form{o.sentence(), []Group{parties, about}, o.onlyInFile()}
}

// addSheet adds a new [Sheet], such as "Add a party", to o.sheets, and returns it.
func (o *outline) addSheet(id, title string, fields ...Field) *Sheet {
	for i := range fields {
		fields[i].ID, fields[i].Value = cmp.Or(fields[i].ID, id), filled(fields[i].Value)
	}
	o.sheets[id] = &Sheet{ID: id, Title: title, Fields: fields}
	return o.sheets[id]
}

// filled returns the values that are not empty.
func filled(values []string) []string {
	return slices.DeleteFunc(append([]string{}, values...), func(s string) bool { return strings.TrimSpace(s) == "" })
}

// sentence returns the parts of the form's sentence, such as "All three must accept the truce
// within 5 days of the proposal."
func (o *outline) sentence() []Part {
	all := o.whoMustAccept()
	if o.stage != nil && o.stage.Silence == terms.SilenceConsent {
		all = append(all, Part{Text: " Silence counts as consent."})
	}
	return all
}

func (o *outline) whoMustAccept() []Part {
	title := o.w.Title(o.plan.ID)
	what := Part{Text: title, Sheet: o.addSheet("title", "Plan", Field{Label: "Title", Kind: "text", Value: []string{title},
		path: []string{"plans", o.plan.ID, "title"}})}
	if o.stage == nil {
		return []Part{{Text: "The parties must accept "}, what, {Text: " in several consecutive stages."}}
	}
	all := []Part{o.who(), {Text: " must accept "}, what}
	if o.stage.Closes != 0 {
		return append(all, Part{Text: " by " + o.w.Date(o.stage.Closes) + "."})
	}
	days := Field{Label: "Days", Kind: "number", Help: "Leave this empty for no deadline.", path: o.stagePath("window"), suffix: "d", units: []string{"day", "days", "d"}}
	if o.stage.Window.Months() == 0 && o.stage.Window%terms.Day == 0 && o.stage.Window > 0 {
		days.Value = []string{fmt.Sprint(int64(o.stage.Window / terms.Day))}
	}
	window := o.addSheet("window", "Voting window", days)
	if o.stage.Window == 0 {
		return append(all, Part{Text: " "}, Part{Text: "without a deadline", Sheet: window}, Part{Text: "."})
	}
	all = append(all, Part{Text: " within "}, Part{Text: wording.Span(o.stage.Window), Sheet: window})
	switch {
	case !o.dated:
		return append(all, Part{Text: " of the proposal."})
	case o.s.Dating == model.DayNumbers || *o.proposed != o.s.Start:
		return append(all, Part{Text: " of " + o.w.Date(*o.proposed) + "."})
	}
	start := o.s.Charter.Zone.Time(o.s.Start)
	date := Field{Label: "Date", Kind: "date", Value: []string{start.Format(time.DateOnly)}, path: []string{"start"}}
	if start.Format(time.TimeOnly) != "00:00:00" {
		date.suffix = start.Format("T15:04:05Z07:00")
	}
	return append(all, Part{Text: " of "}, Part{Text: o.w.Date(o.s.Start), Sheet: o.addSheet("start", "Proposal date", date)},
		Part{Text: "."})
}

// stagePath returns the path of a value in the only stage of the procedure. For "rule" in the
// procedure "signing", this is "procedures", "signing", "stages", "0", "rule".
func (o *outline) stagePath(more ...string) []string {
	return append([]string{"procedures", o.procedure.Name, "stages", "0"}, more...)
}

// who returns the part of the sentence that says how many parties must accept: "All three" or
// "Two of the three". The user can change this part only for some kinds of rules.
func (o *outline) who() Part {
	n, rule, everybody := len(o.asked), o.stage.Rule, "Both"
	if n == 1 {
		everybody = o.w.Name(o.asked[0])
	} else if n > 2 {
		everybody = "All " + recap.Number(n)
	}
	yes := n
	switch {
	case rule.Kind == terms.RuleYes:
		yes = min(rule.N, n)
	case rule.Kind == terms.RuleConsentOf && n != len(o.stage.Members):
		return Part{Text: everybody}
	case rule.Kind != terms.RuleUnanimous && rule.Kind != terms.RuleConsentOf:
		return Part{Text: "As many parties as the rule requires"}
	}
	options := []recap.Value{{Value: "unanimous", Label: everybody}}
	for k := n - 1; k > 0; k-- {
		options = append(options, recap.Value{Value: fmt.Sprintf("{yes: %d}", k), Label: text.UpperFirst(recap.Number(k)) + " of the " + recap.Number(n)})
	}
	now := options[n-yes]
	return Part{Text: now.Label, Sheet: o.addSheet("rule", "Consents required",
		Field{Label: "Who", Kind: "one", Value: []string{now.Value}, Options: options, path: o.stagePath("rule")})}
}

// refusedBy says what a party cannot accept, such as "less than 40 points", or that the party gives
// only the answers in the file.
func (o *outline) refusedBy(id string) string {
	p := feasible.PartyOf(o.s, id)
	var all []string
	if p.WalkAway != nil {
		all = append(all, "less than "+text.Points(*p.WalkAway))
	}
	switch {
	case p.Policy == nil && len(all) == 0:
		return "votes only as scripted"
	case p.Policy == nil:
		return all[0]
	case p.Policy.Otherwise != model.AnswerConsent:
		return "everything: accepts no plan"
	}
	for _, line := range p.Policy.RedLines {
		all = append(all, o.w.Limit(line))
	}
	for _, need := range p.Policy.Needs {
		all = append(all, "a plan without "+o.w.Limit(need))
	}
	switch {
	case len(all) > 0:
		return strings.Join(all, "; ")
	case p.Policy.AcceptsAll:
		return "nothing: accepts any plan"
	}
	return "nothing is known"
}

// partySheet returns the sheet for a party: its name, the smallest number of points that it accepts
// (if the file has one), and the values of terms that it refuses.
func (o *outline) partySheet(id string) *Sheet {
	p, name := feasible.PartyOf(o.s, id), o.w.Name(id)
	fields := []Field{{ID: "name", Label: "Name", Kind: "text", Value: []string{name}}}
	if p.WalkAway != nil {
		fields = append(fields, Field{ID: "points", Label: "Minimum acceptable points", Kind: "number",
			Value: []string{scenarios.WriteNumber(*p.WalkAway)},
			units: []string{"point", "points"}, path: []string{"capitals", id, "walk_away"}})
	}
	for i := range o.s.Charter.Terms {
		t := &o.s.Charter.Terms[i]
		title, all := recap.TitleOf(&o.s.Charter, t.ID), recap.OptionsBy(o.tests, t, nil)
		switch {
		case feasible.IsRange(t):
			for _, kind := range []string{"less", "more"} {
				f := Field{ID: kind + ":" + t.ID, Label: title + ": cannot accept " + kind + " than", Kind: "number", units: []string{t.ID, cmp.Or(t.Unit, t.ID)}}
				for _, l := range limitsOf(p, f.ID) {
					f.Value = []string{scenarios.WriteValue(l.Values[0])}
				}
				fields = append(fields, f)
			}
		case len(all) > 0 && t.Kind != terms.KindSet:
			f := Field{ID: "refuses:" + t.ID, Label: title + ": cannot accept", Kind: "some", Options: recap.Labels(o.w, t, all)}
			for _, v := range all {
				settings := []terms.Setting{{Term: t.ID, Value: v}}
				if slices.ContainsFunc(limitsOf(p, f.ID), func(l limit) bool { return l.Holds(settings) == (l.list == "red_lines") }) {
					f.Value = append(f.Value, scenarios.WriteValue(v))
				}
			}
			fields = append(fields, f)
		}
	}
	s := o.addSheet("party:"+id, name, fields...)
	s.Remove = len(o.asked) > 1
	return s
}

// limitsOf returns the red lines and needs that one field of a party's sheet shows. For example,
// the field "less:patrols" shows the red line "< 3" or the need ">= 3". Each of them means that the
// party refuses fewer than 3 patrols. For ":patrols", limitsOf returns all limits of this term.
func limitsOf(p *model.Party, field string) (all []limit) {
	if p.Policy == nil {
		return nil
	}
	kind, term, _ := strings.Cut(field, ":")
	add := func(list string, items [][]terms.Test, ops map[string]terms.Op) {
		for i, tests := range items {
			if (len(tests) == 1 || kind == "" && positions.IsAbout(tests, term)) && tests[0].Term == term && (ops[kind] == "" || ops[kind] == tests[0].Op) {
				all = append(all, limitAt(p.Policy, list, tests, i))
			}
		}
	}
	add("red_lines", p.Policy.RedLines, map[string]terms.Op{"less": terms.OpLess, "more": terms.OpMore})
	add("needs", p.Policy.Needs, map[string]terms.Op{"less": terms.OpAtLeast, "more": terms.OpAtMost})
	return all
}

// onlyInFile returns a sentence which lists some parts of the file that the form does not show,
// such as other plans. If the file has none of these parts, onlyInFile returns "".
func (o *outline) onlyInFile() string {
	has := func(is func(p model.Party) bool) bool { return slices.ContainsFunc(o.s.Parties, is) }
	rest := o.plan.Draft
	rest.Title, rest.Procedure, rest.Terms, rest.LastsTerm, rest.RivalOf = "", "", nil, "", nil
	var all []string
	for _, x := range []struct {
		is   bool
		what string
	}{
		{len(o.s.Plans) > 1, "other plans"},
		{o.stage == nil, "the stages and their rules"},
		{o.stage != nil && o.who().Sheet == nil, "the voting rule"},
		{has(func(p model.Party) bool { return len(p.Scores) > 0 }), "what each value is worth to the parties"},
		{has(func(p model.Party) bool {
			return p.Policy != nil && (p.Policy.Concession != nil || len(p.Policy.Joins) > 0)
		}), "what parties would concede or pledge"},
		{!reflect.DeepEqual(rest, terms.Draft{}), "the rules that apply after adoption"},
		{len(o.s.Script) > 1, "the rest of the script"},
		{o.s.Machines != (model.Machines{}), "the node settings"},
	} {
		if x.is {
			all = append(all, x.what)
		}
	}
	for _, r := range o.s.Requirements {
		all = append(all, "the rule that "+o.w.Limit(r.If)+" needs "+o.w.Limit(r.Then))
	}
	if len(all) == 0 {
		return ""
	}
	return "The form does not show these parts of the file: " + strings.Join(all, "; ") + "."
}
