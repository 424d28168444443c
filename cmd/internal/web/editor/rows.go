package editor

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// drafts is a plan and its rivals at the end of a conference, as articles by parties.
type drafts struct {
	*matrix.Table
	s      *model.Scenario
	end    *recap.Conference
	w      wording.Words
	plan   string
	rivals []string // the plans of the same articles, with this one, in the order of their proposals
	rule   string   // who must accept, without a full stop
}

func newDrafts(s *model.Scenario, end *recap.Conference, plan string) *drafts {
	own := textOf(end, plan)
	rivals := slices.DeleteFunc(plans(end), func(id string) bool { return id != plan && !matrix.AreAlternatives(own, textOf(end, id)) })
	return draftsOf(s, end, plan, rivals)
}

func draftsOf(s *model.Scenario, end *recap.Conference, plan string, rivals []string) *drafts {
	var texts [][]terms.Setting
	for _, id := range rivals {
		texts = append(texts, textOf(end, id))
	}
	p := s.Charter.Procedure(s.Plan(plan).Draft.Procedure)
	if v, isProposed := end.State.Plan(plan); isProposed && s.ChangesMembers() {
		s = new(*s)
		s.Charter.Procedures = []terms.Procedure{*end.State.Charter().ProcedureOf(&v)}
	}
	d := &drafts{Table: matrix.New(s, p.Name, texts...), s: s, end: end, w: end.Wording, plan: plan, rivals: rivals}
	d.Known = feasible.Know(s, &end.Book.Said)
	d.rule = briefing.Rule(d.w, &s.Charter, p.Name, textOf(end, plan))
	return d
}

// heading names an article.
type heading struct {
	Term   string `json:"term"`
	Number string `json:"number,omitempty"`
	Title  string `json:"title"`
}

// line is an article of one text.
type line struct {
	heading
	Now   string          `json:"now"`   // as the file writes it; "" if the text leaves the article out
	Chips []chip          `json:"chips"` // the values; of a range, only the present one
	Rail  *rail           `json:"rail,omitempty"`
	Cells map[string]cell `json:"cells,omitempty"` // by party: what it makes of the present value
}

// chip is a value.
type chip struct {
	Value string `json:"value"`
	Label string `json:"label"`
	By    string `json:"by,omitempty"`  // all whose limits rule it out, given the rest of the text
	Not   string `json:"not,omitempty"` // why the rest of the text forbids it
}

// rail is the slider of a range.
type rail struct {
	Min     json.Number      `json:"min"`
	Max     json.Number      `json:"max"`
	Step    json.Number      `json:"step"`
	Low     string           `json:"low"`
	High    string           `json:"high"`
	Refused [][2]json.Number `json:"refused,omitempty"` // the stretches to hatch
	Notes   []string         `json:"notes,omitempty"`   // who refuses them: "Kyiv below 800,000"
}

// cell is what is assumed of a party about one value. If nothing is known, a line has no cell.
type cell struct {
	Kind     string `json:"kind"` // "refuses", "suits" or "points"
	Text     string `json:"text"`
	Position string `json:"position,omitempty"` // the item of its menu that is chosen; "" for unknown
}

func (d *drafts) cell(party string, scores []model.Score, settings []terms.Setting, a *matrix.Article) (c cell) {
	term := a.ID
	position, refused := positionOf(feasible.PartyOf(d.s, party).Policy, settings, term)
	if position != unknown {
		c.Position = position
	}
	now, needed := feasible.ValueIn(settings, term), position == needs || position == unsure
	var alone matrix.Position // whatever the rest of the text says
	if refused || needed {
		alone = d.Position(party, a, now)
	}
	switch {
	case refused && now == nil:
		c.Kind, c.Text = "refuses", "needs this term"
	case refused && alone.OnlyWith != nil:
		c.Kind, c.Text = "refuses", alone.Condition(d.w)
	case refused && d.isDoubted(party, term, settings):
		c.Kind, c.Text = "refuses", "may refuse"
	case refused:
		c.Kind, c.Text = "refuses", "refuses"
	case len(scores) > 0 && alone.Sole:
		c.Kind, c.Text = "points", "needs this · "+policy.ScoreOf(scores, settings).String()
	case len(scores) > 0:
		c.Kind, c.Text = "points", policy.ScoreOf(scores, settings).String()
	case alone.Sole:
		c.Kind, c.Text = "suits", "needs this"
	case needed:
		c.Kind, c.Text = "suits", "suits"
	case position == accepts:
		c.Kind, c.Text = "suits", "accepts"
	case now != nil:
		switch d.end.Book.Said.Suits(feasible.PartyOf(d.s, party), term, *now) {
		case feasible.InItsPaper:
			c.Kind, c.Text = "suits", "proposed this"
		case feasible.Consented:
			c.Kind, c.Text = "suits", "consented"
		case feasible.InItsPosition:
			c.Kind, c.Text = "suits", "assumed position"
		}
	}
	return c
}

// isDoubted reports whether only unsure limits of a party stand against the value of a term in a text.
func (d *drafts) isDoubted(party, term string, settings []terms.Setting) bool {
	position, refused := positionOf(feasible.PartyOf(d.s, party).Policy, settings, term)
	return refused && position == unsure && !d.Known.Objected(party, term, feasible.ValueIn(settings, term))
}

// refuser names a party that refuses a value.
func (d *drafts) refuser(party string, doubted bool) string {
	if doubted {
		return d.w.Name(party) + " (unsure)"
	}
	return d.w.Name(party)
}

// chip describes a value of an article in a text. nil leaves the article out.
func (d *drafts) chip(a *matrix.Article, settings []terms.Setting, v *terms.Value) chip {
	refuse, _ := a.Judge(settings, v)
	var names []string
	for _, id := range refuse {
		names = append(names, d.refuser(id, d.isDoubted(id, a.ID, feasible.With(settings, a.ID, v))))
	}
	c := chip{Label: a.Label(d.w, v), By: strings.Join(names, ", ")}
	if v != nil {
		c.Value = scenarios.WriteValue(*v)
	}
	return c
}

// lines returns the matrix of a text, with cells for some parties.
func (d *drafts) lines(settings []terms.Setting, columns []string) []line {
	scores := map[string]map[string][]model.Score{}
	for _, id := range columns {
		scores[id] = recap.ScoresByTerm(d.s, id)
	}
	all := make([]line, len(d.Articles))
	for i, a := range d.Articles {
		now := feasible.ValueIn(settings, a.ID)
		present := d.chip(a, settings, now)
		l := line{heading: heading{a.ID, a.Number, a.Heading}, Now: present.Value, Chips: []chip{present}, Cells: map[string]cell{}}
		if feasible.IsRange(a.Term) {
			l.Rail = d.rail(a, settings)
		} else {
			l.Chips = d.chips(a, settings)
		}
		for _, id := range columns {
			if c := d.cell(id, scores[id][a.ID], settings, a); c.Kind != "" {
				l.Cells[id] = c
			}
		}
		all[i] = l
	}
	return all
}

// chips returns the listed values of an article.
func (d *drafts) chips(a *matrix.Article, settings []terms.Setting) []chip {
	values := make([]terms.Value, len(a.Choices))
	for i, c := range a.Choices {
		values[i] = c.Low
	}
	if now := feasible.ValueIn(settings, a.ID); now != nil && !slices.ContainsFunc(values, now.Equal) {
		values = append(values, *now)
	}
	all := make([]chip, len(values))
	for i, short := range recap.Labels(d.w, a.Term, values) {
		all[i] = d.chip(a, settings, &values[i])
		all[i].Label = short.Label
		if slices.ContainsFunc(d.s.Requirements, func(r model.Requirement) bool {
			return slices.ContainsFunc(slices.Concat(r.If, r.Then), func(t terms.Test) bool { return t.Term == a.ID })
		}) {
			all[i].Not = recap.Forbidden(d.s, feasible.With(settings, a.ID, &values[i]))
		}
	}
	return all
}

func (d *drafts) rail(a *matrix.Article, settings []terms.Setting) *rail {
	number := func(n terms.Number) json.Number { return json.Number(n.String()) }
	step := cmp.Or(a.Step, terms.One)
	for a.Step == 0 && step > 1 && (a.Max-a.Min)/step < 10 {
		step /= 10
	}
	r := &rail{Min: number(a.Min), Max: number(a.Max), Step: number(step), Low: d.w.Amount(a.ID, terms.Quantity(a.Min)), High: d.w.Amount(a.ID, terms.Quantity(a.Max))}
	refused, firmly := map[string][]feasible.Choice{}, map[string]bool{}
	for _, c := range a.Choices {
		refuse, _ := a.Judge(settings, &c.Low)
		for _, id := range refuse {
			refused[id] = append(refused[id], c)
			firmly[id] = firmly[id] || !d.isDoubted(id, a.ID, feasible.With(settings, a.ID, &c.Low))
		}
		if len(refuse) > 0 {
			r.Refused = append(r.Refused, [2]json.Number{number(max(a.Min, c.Low.Quantity-a.Step/2)), number(min(a.Max, c.High.Quantity+a.Step/2))})
		}
	}
	for _, id := range d.Parties {
		if len(refused[id]) > 0 {
			r.Notes = append(r.Notes, d.refuser(id, !firmly[id])+" "+a.Bare().Either(d.w, refused[id]))
		}
	}
	return r
}

// group is some rows of a long text.
type group struct {
	ID     string   `json:"id"`
	Title  string   `json:"title"`
	Note   string   `json:"note"`
	Terms  []string `json:"terms"`
	Folded bool     `json:"folded,omitempty"`
}

// groupsOf groups the articles of a long text, and names the other order.
func groupsOf(t *matrix.Table, drafts int) (all []group, order string) {
	const short = 8
	if len(t.Articles) <= short {
		return nil, ""
	}
	kinds := [...]group{
		matrix.Stuck:     {ID: "stuck", Title: "Limits clash", Note: ": someone must concede"},
		matrix.Disputed:  {ID: "disputed", Title: "Disputed", Note: ": each term has an option that nobody is known to oppose"},
		matrix.Different: {ID: "different", Title: "Different in the " + recap.Number(drafts) + " drafts", Note: " with no known objection"},
		matrix.Same: {ID: "same", Title: [...]string{"Other terms", "Same in both drafts",
			"Same in all drafts"}[min(drafts, 3)-1], Note: " with no known objection"},
	}
	for i, articles := range t.Groups() {
		g := kinds[i]
		for _, a := range articles {
			g.Terms = append(g.Terms, a.ID)
		}
		if g.Note, g.Folded = text.Count(len(articles), "term")+g.Note,
			matrix.Group(i) > matrix.Disputed && len(all) > 0; len(articles) > 0 {
			all = append(all, g)
		}
	}
	if first, last := t.Articles[0].Number, t.Articles[len(t.Articles)-1].Number; first != "" && last != "" {
		return all, first + " to " + last
	}
	return all, "In order"
}
