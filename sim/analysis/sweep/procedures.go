package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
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
// with the same name keeps its key. Rivals must share a procedure, so the first of them has the inputs for all.
func procedureInputs(s *model.Scenario, i int) []*input {
	group := withRivals(s, i)
	if group[0] != i {
		return nil
	}
	var names []string
	for _, p := range s.Charter.Procedures {
		names = append(names, p.Name)
	}
	newInput := func(key, example string) *input {
		names := terse.Each(group, func(k int) string { return s.Plans[k].ID + "." + key })
		return &input{keys: slices.Insert(slices.Clone(names), 1, key), replaces: names, example: example}
	}
	procedure, window := newInput(procedureKey, strings.Join(names, ",")), newInput(windowKey, "10d..60d")
	procedure.plans = terse.Each(group, func(k int) string { return s.Plans[k].ID })
	procedure.read = func(values string) error {
		return procedure.readValues(s, &terms.Term{ID: procedureKey, Kind: terms.KindChoice, Options: names}, values,
			func(v *model.Scenario, x terms.Value) { setProcedure(v, group, x.Choice) })
	}
	window.last, window.read = true, func(values string) error {
		t := &terms.Term{ID: windowKey, Kind: terms.KindDuration, Step: terms.Number(terms.Day)}
		if err := window.readValues(s, t, values, func(v *model.Scenario, x terms.Value) { setWindow(v, s.Horizon, group, x.Duration) }); err != nil {
			return err
		}
		if window.text(0) == terms.Duration(0).String() {
			return fmt.Errorf("a window must be greater than 0; use a range such as %s", window.example)
		}
		return nil
	}
	return slices.DeleteFunc([]*input{procedure, window}, func(in *input) bool { return s.Charter.Term(in.keys[1]) != nil })
}

// withRivals returns the sorted indexes of the i-th plan, its rivals, their rivals, and so on.
func withRivals(s *model.Scenario, i int) []int {
	group := []int{i}
	for n := 0; n < len(group); n++ { // the list can grow
		for _, id := range s.Rivals(s.Plans[group[n]].ID) {
			if k := slices.IndexFunc(s.Plans, func(p model.Plan) bool { return p.ID == id }); !slices.Contains(group, k) {
				group = append(group, k)
			}
		}
	}
	slices.Sort(group)
	return group
}

func setProcedure(s *model.Scenario, plans []int, name string) {
	for _, i := range plans {
		s.Plans[i].Draft.Procedure = name
	}
}

// setWindow gives a window to each stage of some plans that share a procedure. Other plans keep theirs. If the stages now
// take longer, the horizon of the file grows by as much, so that the run does not cut them short.
func setWindow(s *model.Scenario, horizon terms.Duration, plans []int, window terms.Duration) {
	i := plans[0]
	draft := &s.Plans[i].Draft
	all := slices.Clone(s.Charter.Procedures)
	at := slices.IndexFunc(all, func(p terms.Procedure) bool { return p.Name == draft.Procedure })
	if users := terse.Filter(s.Plans, func(p model.Plan) bool { return p.Draft.Procedure == draft.Procedure }); len(users) > len(plans) {
		all, at = append(all, all[at]), len(all)
		for s.Charter.Procedure(all[at].Name) != nil {
			all[at].Name += fmt.Sprintf("-%d", i+1)
		}
		setProcedure(s, plans, all[at].Name)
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
		return slices.IndexFunc(inputs, func(in *input) bool { return slices.Contains(in.replaces, plan+"."+key) })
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
