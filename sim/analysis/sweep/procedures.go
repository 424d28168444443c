package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/report/chart"
)

// The keys of the inputs that say how a plan is decided, after the plan's id and a dot.
const (
	procedureKey = "procedure"
	windowKey    = "window"
)

const procedureHint = `Each value must name one of the file's procedures. To compare voting rules,
use --vary rule=majority,unanimous. To compare whole procedures,
define them under "procedures" instead of "procedure", for example:
  procedures:
    majority: {rule: majority, window: 5d}
    unanimous: {rule: unanimous, window: 5d}
Then give each plan one of them, as in "procedure: majority".`

// procedureInputs returns the inputs for the procedure of the i-th plan, and for its window. A term
// with the same name keeps its key.
func procedureInputs(s *model.Scenario, i int) []*input {
	var names []string
	for _, p := range s.Charter.Procedures {
		names = append(names, p.Name)
	}
	newInput := func(key, example string) *input {
		name := s.Plans[i].ID + "." + key
		return &input{keys: []string{name, key}, replaces: []string{name}, example: example}
	}
	procedure, window := newInput(procedureKey, strings.Join(names, ",")), newInput(windowKey, "10d..60d")
	procedure.read = func(values string) error {
		return procedure.readValues(s, &terms.Term{ID: procedureKey, Kind: terms.KindChoice, Options: names}, values,
			func(v *model.Scenario, x terms.Value) { v.Plans[i].Draft.Procedure = x.Choice })
	}
	window.last, window.read = true, func(values string) error {
		t := &terms.Term{ID: windowKey, Kind: terms.KindDuration, Step: terms.Number(terms.Day)}
		if err := window.readValues(s, t, values, func(v *model.Scenario, x terms.Value) { setWindow(v, s.Horizon, i, x.Duration) }); err != nil {
			return err
		}
		if window.text(0) == terms.Duration(0).String() {
			return fmt.Errorf("a window must be greater than 0; use a range such as %s", window.example)
		}
		return nil
	}
	return slices.DeleteFunc([]*input{procedure, window}, func(in *input) bool { return s.Charter.Term(in.keys[1]) != nil })
}

// setWindow gives each stage of the i-th plan a window. Other plans keep theirs. If the stages now
// take longer, the horizon of the file grows by as much, so that the run does not cut them short.
func setWindow(s *model.Scenario, horizon terms.Duration, i int, window terms.Duration) {
	draft := &s.Plans[i].Draft
	all := slices.Clone(s.Charter.Procedures)
	at := slices.IndexFunc(all, func(p terms.Procedure) bool { return p.Name == draft.Procedure })
	if slices.ContainsFunc(s.Plans, func(p model.Plan) bool { return p.ID != s.Plans[i].ID && p.Draft.Procedure == draft.Procedure }) {
		all, at = append(all, all[at]), len(all)
		for s.Charter.Procedure(all[at].Name) != nil {
			all[at].Name += fmt.Sprintf("-%d", i+1)
		}
		draft.Procedure = all[at].Name
	}
	stages, needed := slices.Clone(all[at].Stages), horizon
	for k := range stages {
		old := cmp.Or(stages[k].Window.Nominal(), horizon/terms.Duration(len(stages)))
		if stages[k].Closes != 0 {
			old = min(old, stages[k].Closes.Sub(s.Start))
		}
		stages[k].Window, stages[k].Closes, needed = window, 0, needed+s.Charter.Zone.Add(s.Start, window).Sub(s.Start)-old
	}
	all[at].Stages, s.Charter.Procedures = stages, all
	if needed <= s.Horizon || s.RunsOn && !s.Bargains() { // those who bargain give in towards the horizon
		return
	}
	for _, p := range s.Parties {
		if p.Policy != nil && p.Policy.Concession != nil && p.Policy.Concession.Over == s.Horizon { // as if the file had this horizon
			p.Policy.Concession.Over = needed
		}
	}
	s.Horizon, s.RunsOn = needed, false
}

// ByProcedure says how often a plan was adopted under one procedure, for the different windows.
type ByProcedure struct {
	Procedure string     `json:"procedure"`
	Windows   []ByWindow `json:"windows"`
}

// ByWindow says how many of the runs with some windows, and with a known outcome, adopted a plan.
type ByWindow struct {
	Window string `json:"window"` // such as "10d to 16d"
	Share
}

// byProcedure returns the shares of the i-th plan, or nil unless both its procedure and its window vary.
func (m *Sum) byProcedure(i int) (all []ByProcedure) {
	inputs, plan := m.sweep.inputs, m.sweep.Base.Plans[i].ID
	find := func(key string) int {
		return slices.IndexFunc(inputs, func(in *input) bool { return in.replaces[0] == plan+"."+key })
	}
	procedure, window := find(procedureKey), find(windowKey)
	if procedure < 0 || window < 0 {
		return nil
	}
	g := m.gridOf(i, inputs[window], inputs[procedure])
	for column, name := range g.columns {
		p := ByProcedure{Procedure: name}
		for row, label := range g.rows {
			p.Windows = append(p.Windows, ByWindow{label, g.shares[row][column]})
		}
		all = append(all, p)
	}
	return all
}

// proceduresChart shows how often a plan was adopted: a row for each window, a column for each procedure.
func proceduresChart(all []ByProcedure) chart.Block {
	var g grid
	for _, x := range all[0].Windows {
		g.rows = append(g.rows, x.Window)
	}
	for column, p := range all {
		g.columns = append(g.columns, p.Procedure)
		for row, x := range p.Windows {
			g.shares[row][column] = x.Share
		}
	}
	return g.chart(windowKey, procedureKey)
}
