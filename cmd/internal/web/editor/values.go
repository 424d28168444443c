package editor

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// valuesHelp stands below the field for the values of a term.
const valuesHelp = "Enter one value per line (such as nobody, yes or 30 days), or a range (such as 0 to 500 soldiers by 50)."

// termSheet returns the small form in which a term is changed or, for nil, added. If the values of
// a term cannot be written as lines, the form has only the title.
func (o *outline) termSheet(t *terms.Term) *Sheet {
	title, values := Field{ID: "title", Label: "Name", Kind: "text"},
		Field{ID: "values", Label: "Possible values", Kind: "lines", Help: valuesHelp}
	if t == nil {
		return o.addSheet("term", "Add a term", title, values)
	}
	title.Value, title.path, values.Value = []string{recap.TitleOf(&o.s.Charter, t.ID)}, []string{"terms", t.ID, "title"}, valueLines(o.w, t)
	fields := []Field{title}
	if a, err := readValues(strings.Join(values.Value, "\n"), t); err == nil && a.Kind == t.Kind {
		fields = append(fields, values)
	}
	s := o.addSheet("term:"+t.ID, title.Value[0], fields...)
	s.Remove = true
	return s
}

// valueLines writes the values of a term as a user types them.
func valueLines(w wording.Words, t *terms.Term) (lines []string) {
	if t.Kind == terms.KindQuantity {
		s := text.OneLine(fmt.Sprintf("%s to %s %s", scenarios.WriteNumber(t.Min), scenarios.WriteNumber(t.Max), t.Unit))
		if t.Step > 0 {
			s += " in steps of " + scenarios.WriteNumber(t.Step)
		}
		return []string{s}
	}
	for _, v := range feasible.Values(t, nil) {
		lines = append(lines, text.OneLine(w.Value(t.ID, v)))
	}
	return lines
}

// valuesText describes the values that a term can have: "nobody · the UN".
func valuesText(w wording.Words, t *terms.Term) string {
	if t.Kind == terms.KindSet {
		return "some of the parties"
	}
	return cmp.Or(strings.Join(valueLines(w, t), " · "), "a duration")
}

var (
	length       = regexp.MustCompile(`^\d{1,5}( ?\pL+)?$`) // "30", "90 days" or "6mo"
	betweenItems = regexp.MustCompile(`,? or |, |\n`)
)

// readValues reads the values that a user has written for a term, one a line. A line is never
// split, unless it is "yes or no" or a list of lengths. Values that the term old has keep their ids.
func readValues(s string, old *terms.Term) (*positions.Article, error) {
	var lines []string
	for line := range strings.Lines(s) {
		if line = text.OneLine(line); slices.Contains(lines, line) {
			return nil, fmt.Errorf("duplicate value %s; list each value only once", text.Quoted(line))
		} else if line != "" {
			lines = append(lines, line)
		}
	}
	a, items := &positions.Article{}, lines
	isLabel := func(line, option string) bool { return line == text.OneLine(old.Label(terms.Choice(option))) }
	isAsItWas := old.Kind == terms.KindChoice && slices.EqualFunc(lines, old.Options, isLabel) // its words can look like any kind
	if len(lines) == 1 && !isAsItWas {
		if x, err := positions.ReadStretch(lines[0]); err != nil {
			return nil, err
		} else if x != nil {
			a.Kind, a.Min, a.Max, a.Step, a.Unit, a.Rows = terms.KindQuantity, x.From, x.To, x.Step, x.Unit, []positions.Row{{From: x.From, To: x.To}}
			return a, nil
		}
		items = betweenItems.Split(lines[0], -1)
	}
	switch lengths := readLengths(items); {
	case isAsItWas:
		a.Kind, a.Rows = terms.KindChoice, optionRows(lines, old)
	case len(items) == 2 && slices.Contains([]string{"yes no", "no yes"}, strings.ToLower(strings.Join(items, " "))):
		a.Kind, a.Rows = terms.KindFlag, []positions.Row{{Label: "yes", Value: "true"}, {Label: "no", Value: "false"}}
	case len(lengths) > 1:
		a.Kind, a.Rows = terms.KindDuration, lengths
	case len(lines) < 2:
		return nil, errors.New("expected at least two values, one per line, or a range such as 0 to 20 km")
	default:
		a.Kind, a.Rows = terms.KindChoice, optionRows(lines, old)
	}
	return a, nil
}

// optionRows returns lines as the options of a choice.
func optionRows(lines []string, old *terms.Term) (rows []positions.Row) {
	ids := positions.IDs{}
	for _, id := range old.Options {
		ids[id] = true
	}
	for _, line := range lines {
		row := positions.Row{Label: line}
		if i := slices.IndexFunc(old.Options, func(id string) bool { return text.OneLine(old.Label(terms.Choice(id))) == line }); i >= 0 {
			row.Value = scenarios.WriteText(old.Options[i])
		} else {
			row.Value = ids.New(line, "value")
		}
		rows = append(rows, row)
	}
	return rows
}

// readLengths reads "30", "60", "90 days". An item without a unit has that of the next one. The
// result is nil if an item is no length.
func readLengths(items []string) []positions.Row {
	rows, unit := make([]positions.Row, len(items)), ""
	for i, item := range slices.Backward(items) {
		m := length.FindStringSubmatch(item)
		if m == nil || cmp.Or(m[1], unit) == "" {
			return nil
		}
		unit = cmp.Or(m[1], unit)
		d, err := scenarios.ReadLength(strings.TrimSuffix(item, m[1]) + unit)
		if canBeMetres := unit == "m"; err != nil || canBeMetres {
			return nil
		}
		rows[i] = positions.Row{Label: d.Words(), Value: scenarios.WriteValue(terms.Span(d))}
	}
	return rows
}

// previewValues says how the form reads some lines, under the key "says".
func previewValues(lines []string) map[string]string {
	typed := strings.Join(lines, "\n")
	a, err := readValues(typed, &terms.Term{})
	says := ""
	switch {
	case strings.TrimSpace(typed) == "":
	case err != nil:
		says = text.UpperFirst(err.Error()) + "."
	case a.Kind == terms.KindQuantity:
		says = "Read as a number: " + valueLines(wording.Words{}, &a.Term)[0] + "."
	default:
		var all []string
		for _, row := range a.Rows {
			all = append(all, text.Quoted(row.Label))
		}
		noun := "values"
		if a.Kind == terms.KindDuration {
			noun = "durations"
		}
		says = "Read as " + recap.Number(len(all)) + " " + noun + ": " + text.Join(all, "and") + "."
	}
	return map[string]string{"says": says}
}
