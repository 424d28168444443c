package sweep

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// objections has the file with objections in place of the vetoes that varied procedures take away.
type objections struct {
	inputs []*input // the procedures of which some value takes a veto away

	mu    sync.Mutex
	files map[string]*edit.ChangedVote // by the values of the inputs; an edit is too slow to make in every run
}

// prepareObjections finds the inputs that can take a veto away. Results that 0.21.0 or an earlier release
// has stored had such vetoes refused, and their runs are replayed as they were.
func (w *Sweep) prepareObjections() error {
	if w.Base.Origin >= model.StoredBy21 {
		return nil
	}
	isVeto := func(x model.Step) bool { return x.Move != nil && x.Move.Verb == terms.VerbVeto }
	if !slices.ContainsFunc(w.Base.Script, isVeto) {
		return nil
	}
	w.objections.files = map[string]*edit.ChangedVote{}
	for _, in := range w.inputs {
		for x := uint64(0); in.plans != nil && x < in.count; x++ {
			changed, err := edit.WithObjections(w.Base, []byte(w.Text), "--with", in.procedures(x))
			if err != nil {
				return fmt.Errorf("--vary %.80s: %w", in.spec, err)
			}
			if changed != nil {
				w.objections.inputs = append(w.objections.inputs, in)
				break
			}
		}
	}
	return nil
}

// procedures returns, by plan, the procedure that value number x gives it.
func (in *input) procedures(x uint64) map[string]string {
	all := map[string]string{}
	for _, id := range in.plans {
		all[id] = in.value(x).Choice
	}
	return all
}

// objectionsIn returns nil unless the procedures of a run take a veto away.
func (w *Sweep) objectionsIn(run int) *edit.ChangedVote {
	o := &w.objections
	if o.inputs == nil {
		return nil
	}
	procedures := map[string]string{}
	for _, in := range o.inputs {
		maps.Copy(procedures, in.procedures(in.draw(run)))
	}
	key := fmt.Sprint(procedures)
	o.mu.Lock()
	defer o.mu.Unlock()
	changed, isKnown := o.files[key]
	if !isKnown {
		// Each input has been tried alone. If they fail together, the summary reports the refused vetoes.
		changed, _ = edit.WithObjections(w.Base, []byte(w.Text), "--with", procedures)
		if len(o.files) < maxList {
			o.files[key] = changed
		}
	}
	return changed
}
