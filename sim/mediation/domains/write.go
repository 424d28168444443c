package domains

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"github.com/parley-sim/parley/scenarios"
)

// Scenario is the scenario file that is made from a [Domain].
type Scenario struct {
	ID     string
	Text   []byte // the text of the file
	Names  []Name // the names that had to change
	Factor string // number of points for a utility of 1

	// Notes has the lines that say what is lost, changed and renamed. The file begins with them, as comments.
	Notes []string
}

// term has what the scenario file says about an issue.
type term struct {
	ID, Title string
	Def       string   // its kind and values, such as "{choice: [a, b]"; the template adds the title and "}"
	values    []string // the values as YAML
	Best      string   // the value that the first party likes best
}

// capital has what the scenario file says about a party.
type capital struct {
	ID, Name string
	Scores   []string // a line of the score sheet for each issue
	WalkAway string   // the lowest score that it accepts; "" means 0
}

// scenarioFile is the template of a scenario file. It has three functions: word writes an id, quote
// writes a text in quotes, and line writes a text on one line.
var scenarioFile = template.Must(template.New("").Funcs(template.FuncMap{"word": scenarios.WriteText, "line": oneLine, "quote": quoted}).Parse(
	`# Imported by parley import from {{line .Files}}.
{{- range .Notes}}
#{{if .}} {{.}}{{end}}{{end}}

format: 2
scenario: {{word .ID}}
title: {{quote .Title}}
about: >-
  Points are the utilities times {{.Factor}}. {{line (index .Capitals 0).Name}} proposes the deal that it likes best.
  {{if .Bargain}}Then all bargain: they say which term they dislike most, and take turns to offer a new text.
  {{else}}The others answer by their score sheets. {{end}}At first they accept only a deal with their highest score.
  Then they accept less and less, but never less than their walk_away.
sources:
  - {{quote .Files}}

capitals:{{range .Capitals}}
  {{word .ID}}:
    name: {{quote .Name}}
    policy: {replies_in: 6h..24h, {{if $.Bargain}}bargains: true{{else}}concession: {linear: true}{{end}}}
    scores:{{range .Scores}}
      {{.}}{{end}}{{if .WalkAway}}
    walk_away: {{.WalkAway}}{{end}}{{end}}

terms:{{range .Terms}}
  {{word .ID}}: {{.Def}}, title: {{quote .Title}}}{{end}}

procedures:
  agreement:{{if .Bargain}}
    on_amendment: stay{{end}}
    stages:
      - {name: agreement, members: [{{range $i, $c := .Capitals}}{{if $i}}, {{end}}{{word $c.ID}}{{end}}], rule: {unanimous: true}, window: 30d}

plans:
  deal:
    title: The opening offer
    procedure: agreement
    terms:{{range .Terms}}
      {{word .ID}}: {{.Best}}{{end}}

script:
  - {at: 0h, propose: deal, by: {{word (index .Capitals 0).ID}}}
`))

// Scenario writes the domain as a scenario. The first party proposes the deal that it likes best,
// and the others answer according to their scores. If the parameter "id" is empty, the scenario
// gets an id that is made from the domain's name.
func (d *Domain) Scenario(id string) (*Scenario, error) { return d.scenario(id, false) }

// Bargaining is like [Domain.Scenario], but the parties bargain: they also make offers of their own.
func (d *Domain) Bargaining(id string) (*Scenario, error) { return d.scenario(id, true) }

func (d *Domain) scenario(id string, bargain bool) (*Scenario, error) {
	id = (&names{taken: map[string]bool{}}).id("scenario", cmp.Or(id, d.Name))
	n := &names{taken: map[string]bool{}}
	var list []term
	for i := range d.Issues {
		list = append(list, d.term(i, n))
	}
	factor, points := d.scale()
	capitals := make([]capital, len(d.Profiles))
	for i := range capitals {
		c, name := &capitals[i], d.Profiles[i].Name
		c.ID, c.Name, c.WalkAway = n.id("party", name), name, strings.Join(points[i][len(list)], "")
		for j, t := range list {
			scores := make([]string, len(t.values))
			for k, value := range t.values {
				scores[k] = value + ": " + points[i][j][k]
			}
			c.Scores = append(c.Scores, scenarios.WriteText(t.ID)+": {"+strings.Join(scores, ", ")+"}")
		}
	}
	notes := notesOn(d.Lost, n.changed, bargain)
	var b strings.Builder
	err := scenarioFile.Execute(&b, map[string]any{"Files": d.Format.Title() + ": " + strings.Join(d.Files, ", "), "Notes": notes,
		"ID": id, "Title": d.Name, "Factor": decimal(factor), "Capitals": capitals, "Terms": list, "Bargain": bargain})
	if err == nil {
		_, err = scenarios.Parse(id+".yaml", []byte(b.String()))
	}
	if err != nil {
		return nil, fmt.Errorf("the domain cannot be written as a scenario: %w", err)
	}
	return &Scenario{id, []byte(b.String()), n.changed, decimal(factor), notes}, nil
}

// notesOn returns [Scenario.Notes]. Each paragraph begins with an empty line.
func notesOn(lost []Loss, renamed []Name, bargain bool) (lines []string) {
	if len(lost) > 0 {
		lines = append(lines, "", "Lost or changed:")
	}
	for _, x := range lost {
		lines = append(lines, "  - "+oneLine(x.Where)+": "+oneLine(x.Text))
	}
	if len(renamed) > 0 {
		lines = append(lines, "", "Renamed:")
	}
	for _, x := range renamed {
		lines = append(lines, "  - "+oneLine(x.What)+" "+quoted(x.From)+" is now "+oneLine(x.To))
	}
	if !bargain {
		lines = append(lines, "",
			"The capitals only vote on the first offer, and make none of their own. To let them bargain, import with --bargain.")
	}
	return lines
}

// term turns the i-th issue into a term: a quantity if the values are numbers that rise in equal
// steps, and otherwise a choice. An issue with only one value becomes a quantity that is always 0.
func (d *Domain) term(i int, n *names) term {
	is, likes := &d.Issues[i], d.Profiles[0].Utility[i]
	t := term{ID: n.id("issue", is.Name), Title: is.Name}
	switch all := is.Numbers; {
	case len(is.Values) == 1:
		t.Def, t.values = "{quantity: 0..0, step: 1", []string{"0"} // a choice must have two options or more
		t.Title += ": " + is.Values[0]
		d.addLoss(is.Name, "the issue has only one value, %.60q. In the scenario, the number 0 stands for this value", is.Values[0])
	case all != nil:
		t.Def = fmt.Sprintf("{quantity: %s..%s, step: %s", all[0], all[len(all)-1], all[1]-all[0])
		for _, x := range all {
			t.values = append(t.values, x.String())
		}
	default:
		for _, v := range is.Values {
			t.values = append(t.values, scenarios.WriteText(n.option(t.ID, v)))
		}
		t.Def = "{choice: [" + strings.Join(t.values, ", ") + "]"
	}
	t.Best = t.values[slices.Index(likes, slices.MaxFunc(likes, (*big.Rat).Cmp))]
	return t
}

// oneLine writes the beginning of a text on one line, without control characters.
func oneLine(s string) string { return fmt.Sprintf("%.200s", printable(s)) }

// quoted writes the beginning of a text on one line, in quotes.
func quoted(s string) string { return strconv.Quote(oneLine(s)) }
