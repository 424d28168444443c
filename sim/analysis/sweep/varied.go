package sweep

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// fileOf returns the scenario file with the inputs of a run, except for its random faults.
func (w *Sweep) fileOf(run int) (*faultfile.File, error) {
	want := w.Variant(run)
	file, err := w.baseFileOf(run)
	if err == nil {
		file, err = file.Fixed(want.Seed)
	}
	if err != nil {
		return nil, err
	}
	v := &varied{file: file}
	if want.Horizon != w.baseOf(run).Horizon {
		v.set(faultfile.Duration(want.Horizon), "horizon")
	}
	for i := range want.Charter.Procedures {
		v.procedure(&want.Charter.Procedures[i])
	}
	v.proceduresOf(want.Plans)
	for range 2 { // a plan can be based on a later one, and takes over what is changed there
		for i := range want.Plans {
			v.plan(i, &want.Plans[i])
		}
	}
	for i := range want.Parties {
		if want.Parties[i].Policy != nil {
			v.party(i, &want.Parties[i])
		}
	}
	return v.file, v.err
}

// baseFileOf returns the scenario file under the vote of a run.
func (w *Sweep) baseFileOf(run int) (*faultfile.File, error) {
	if w.votes != nil {
		changed := w.votes.of(run)
		file := &faultfile.File{Text: string(changed.Text), Scenario: changed.Scenario}
		about := "" // the note about the vote would be wrong in a saved file, which has its own expectations
		if w.votes.own.About != "" {
			about = strconv.Quote(w.votes.own.About)
		}
		return file.Edited(faultfile.Set(about, "about"))
	}
	if changed := w.objectionsIn(run); changed != nil {
		return &faultfile.File{Text: string(changed.Text), Scenario: changed.Scenario}, nil
	}
	file, err := faultfile.ReadFrom(w.Base.Origin, w.Text)
	if err == nil {
		file.Scenario.SetAdded(w.Added)
	}
	return file, err
}

// varied writes into a file what a variant has otherwise. After an error, it does nothing more.
type varied struct {
	file *faultfile.File
	err  error
}

func (v *varied) set(value string, path ...string) { v.edit(faultfile.Set(value, path...)) }

func (v *varied) edit(edits ...edit.Edit) {
	if v.err != nil {
		return
	}
	file, err := v.file.Edited(edits...)
	if v.err = err; err == nil {
		v.file = file
	}
}

// written returns how the file has the value at a path.
func (v *varied) written(path ...string) (edit.Written, bool) {
	return edit.Locate("", []byte(v.file.Text)).Written(path...)
}

func (v *varied) procedure(want *terms.Procedure) {
	// A plan with a window of its own gets a copy of its procedure: see setWindow.
	for name := want.Name; v.err == nil && v.file.Scenario.Charter.Procedure(want.Name) == nil; {
		name = name[:max(0, strings.LastIndexByte(name, '-'))]
		if original, found := v.written("procedures", name); found {
			v.name()
			v.set(original.YAML, "procedures", want.Name)
		} else if name == "" {
			v.err = fmt.Errorf("cannot write procedure %s to a file", want.Name)
		}
	}
	for i := 0; v.err == nil && i < len(want.Stages); i++ {
		if has := &v.file.Scenario.Charter.Procedure(want.Name).Stages[i]; has.Window != want.Stages[i].Window {
			v.set(faultfile.Duration(want.Stages[i].Window), "procedures", want.Name, "stages", strconv.Itoa(i), "window")
		}
	}
}

// name makes each plan name its procedure, as it must once there are two.
func (v *varied) name() {
	for _, p := range v.file.Scenario.Plans {
		v.set(scenarios.WriteText(p.Draft.Procedure), "plans", p.ID, "procedure")
	}
}

// proceduresOf gives plans their procedures. It changes all at once, since no file can have rivals with different ones.
func (v *varied) proceduresOf(want []model.Plan) {
	if v.err != nil {
		return
	}
	var edits []edit.Edit
	differs, places := false, edit.Locate("", []byte(v.file.Text))
	for i, p := range want {
		has := v.file.Scenario.Plans[i].Draft.Procedure
		differs = differs || has != p.Draft.Procedure
		if _, isHeir := places.Written("plans", p.ID, "based_on"); isHeir || has != p.Draft.Procedure {
			edits = append(edits, faultfile.Set(scenarios.WriteText(p.Draft.Procedure), "plans", p.ID, "procedure"))
		}
	}
	if differs {
		v.edit(edits...)
	}
}

func (v *varied) plan(i int, want *model.Plan) {
	has := v.file.Scenario.Plans[i].Draft
	for _, x := range want.Draft.Terms {
		if !slices.ContainsFunc(has.Terms, func(y terms.Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) }) {
			v.set(scenarios.WriteValue(x.Value), "plans", want.ID, "terms", x.Term)
		}
	}
}

func (v *varied) party(i int, want *model.Party) {
	has := v.file.Scenario.Parties[i]
	capital := []string{"capitals", want.Capital}
	if !reflect.DeepEqual(has.WalkAway, want.WalkAway) {
		v.set(scenarios.WriteNumber(*want.WalkAway), append(capital, "walk_away")...)
	}
	policy := slices.Clip(append(capital, "policy"))
	old, now := has.Policy, want.Policy
	setKey := func(differs bool, value string, key ...string) {
		if !differs {
			return
		}
		if w, _ := v.written(policy...); w.Word != "" { // "policy: consent" has no place for a key
			v.set("{otherwise: "+string(old.Otherwise)+"}", policy...)
		}
		v.set(value, append(policy, key...)...)
	}
	setKey(old.RepliesIn != now.RepliesIn, faultfile.Duration(now.RepliesIn.Min), "replies_in")
	setKey(old.Otherwise != now.Otherwise, string(now.Otherwise), "otherwise")
	setKey(old.Bargains != now.Bargains, strconv.FormatBool(now.Bargains), "bargains")
	if c := now.Concession; c != nil {
		number := func(x float64) string { return scenarios.WriteNumber(terms.Number(x*float64(terms.One) + 0.5)) }
		setKey(*c != *old.Concession, fmt.Sprintf("{exponent: %s, initial: %s, over: %s}", number(c.Exponent), number(c.Initial), faultfile.Duration(c.Over)), "concession")
	}
	setLimits := func(key string, old, now, unsure [][]terms.Test) {
		var written []string
		for _, limit := range now {
			written = append(written, scenarios.WriteTests(limit))
		}
		differs := len(old) != len(now)
		setKey(differs && len(unsure) > 0, "[]", "unsure", key) // a run counts them like the others
		setKey(differs, "["+strings.Join(written, ", ")+"]", key)
	}
	setLimits("red_lines", old.RedLines, now.RedLines, old.Unsure.RedLines)
	setLimits("needs", old.Needs, now.Needs, old.Unsure.Needs)
}
