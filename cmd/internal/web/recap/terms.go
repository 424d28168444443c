package recap

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
)

// Row is one term of a text.
type Row struct {
	Term   string  `json:"term"` // the id of the term
	Title  string  `json:"title"`
	Now    string  `json:"now"`              // its present value, as the file writes it; "" if the text does not set the term
	Says   string  `json:"says,omitempty"`   // the same value in words; only for package class
	Values []Value `json:"values,omitempty"` // the values that can be chosen
	Range  *Range  `json:"range,omitempty"`  // for a number with many possible values: its limits, instead of Values
}

// Value is one of several values to choose from.
type Value struct {
	Value  string      `json:"value"`            // as the file writes it
	Label  string      `json:"label"`            // as the page shows it, such as "30 days"
	Says   string      `json:"says,omitempty"`   // what it means; only for an exercise
	Points json.Number `json:"points,omitempty"` // what it is worth to the reader's own capital; only for package class
}

// Range says which numbers a term can have as its value.
type Range struct {
	Min  json.Number `json:"min"`
	Max  json.Number `json:"max"`
	Step json.Number `json:"step"` // from one possible number to the next; 0 if every number from Min to Max is possible
	Unit string      `json:"unit"` // what is counted, such as "troops"; can be empty
}

// Rows returns a row for each term that a text can set, in the file's order. The parameter
// "settings" has the present values.
func Rows(s *model.Scenario, settings []terms.Setting) []Row {
	return rowsWhere(s, settings, func(string) bool { return true })
}

func rowsWhere(s *model.Scenario, settings []terms.Setting, isWanted func(term string) bool) []Row {
	rows, tests, w := []Row{}, feasible.TestsByTerm(s), wording.WordsOf(&s.Charter)
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		if !isWanted(t.ID) {
			continue
		}
		row := Row{Term: t.ID, Title: TitleOf(&s.Charter, t.ID)}
		now := feasible.ValueIn(settings, t.ID)
		if now != nil {
			row.Now = scenarios.WriteValue(*now)
		}
		if feasible.IsRange(t) {
			row.Range = &Range{json.Number(t.Min.String()), json.Number(t.Max.String()), json.Number(t.Step.String()), wording.Clean(t.Unit)}
		} else {
			row.Values = Labels(w, t, OptionsBy(tests, t, now))
		}
		rows = append(rows, row)
	}
	return rows
}

// Options returns the values that a user can choose for a term: see [feasible.Values]. inText is the
// value that the text has now, or nil.
func Options(s *model.Scenario, t *terms.Term, inText *terms.Value) []terms.Value {
	return OptionsBy(feasible.TestsByTerm(s), t, inText)
}

func OptionsBy(tests map[string][]terms.Test, t *terms.Term, inText *terms.Value) []terms.Value {
	named := feasible.Named(tests[t.ID])
	if inText != nil {
		named = append(named, *inText)
	}
	return feasible.Values(t, named)
}

// Alternatives returns the values from options, except the term's present value. Those nearest to
// the present value come first. It returns none if the text does not set the term.
func Alternatives(s *model.Scenario, term string, settings []terms.Setting) []terms.Value {
	now := feasible.ValueIn(settings, term)
	if now == nil {
		return nil
	}
	others := slices.DeleteFunc(Options(s, s.Charter.Term(term), now), now.Equal)
	distance := func(v terms.Value) float64 {
		return math.Abs(float64(v.Quantity-now.Quantity) + float64(v.Duration.Nominal()-now.Duration.Nominal()))
	}
	slices.SortStableFunc(others, func(a, b terms.Value) int { return cmp.Compare(distance(a), distance(b)) })
	return others
}

// Labels returns values with their labels for buttons. Of numbers and days, only the first label
// has the unit: "30 days", "60", "90". If the first is "0 hours", all have their units.
func Labels(w wording.Words, t *terms.Term, all []terms.Value) []Value {
	days := t.Kind == terms.KindDuration && !slices.ContainsFunc(all, func(v terms.Value) bool {
		return v.Duration == 0 || v.Duration.Months() != 0 || v.Duration%terms.Day != 0
	})
	values := []Value{}
	for i, v := range all {
		label := w.Value(t.ID, v)
		if i > 0 && days {
			label = fmt.Sprint(int64(v.Duration / terms.Day))
		} else if i > 0 {
			label = w.Amount(t.ID, v)
		}
		values = append(values, Value{Value: scenarios.WriteValue(v), Label: wording.Clean(label)})
	}
	return values
}
