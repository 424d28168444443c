package sweep

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// The keys of the inputs that change the vote, as the flags of "parley run" do.
const (
	ruleKey = "rule"
	vetoKey = "veto"
)

// votes has the scenario under each combination of the rules and vetoes that vary.
// A new vote is an edit of the file's text, which is too slow to make in every run.
type votes struct {
	rule, veto *input // nil if it does not vary

	own     *model.Scenario // under the file's vote
	text    []byte
	changed map[[2]uint64]*edit.ChangedVote // by the numbers of the rule and the veto
}

// voteInputs returns the inputs for the rule and the veto. A term with the same name keeps its key.
func (w *Sweep) voteInputs() (all []*input) {
	examples := map[string]string{ruleKey: "majority,2/3,unanimous", vetoKey: w.Base.Charter.Capitals[0].ID + ",none"}
	for _, key := range []string{ruleKey, vetoKey} {
		if w.Base.Charter.Term(key) != nil {
			continue
		}
		in := &input{keys: []string{key}, replaces: []string{key}, example: examples[key], last: true}
		in.apply = func(*model.Scenario, uint64) {} // the variant starts from the changed scenario: see baseOf
		in.read = func(values string) error { return w.readVotes(in, values) }
		all = append(all, in)
	}
	return all
}

// readVotes reads the values of the rule or the veto. They are checked later, in their combinations.
func (w *Sweep) readVotes(in *input, values string) error {
	items, err := splitList(values, nil)
	if err != nil {
		return err
	}
	in.count = uint64(len(items))
	in.text = func(x uint64) string { return items[x] }
	in.classify()
	if w.votes == nil {
		w.votes = &votes{own: w.Base, text: []byte(w.Text)}
	}
	if in.keys[0] == ruleKey {
		w.votes.rule = in
	} else {
		w.votes.veto = in
		in.shown = func(x uint64) string { return w.holderNames(items[x]) }
	}
	return nil
}

// holdersOf returns the names in a value of the veto: "a" or "[a,b]".
func holdersOf(value string) []string {
	if strings.HasPrefix(value, "[") && strings.HasSuffix(value, "]") {
		value = value[1 : len(value)-1]
	}
	names := strings.Split(value, ",")
	for i := range names {
		names[i] = strings.TrimSpace(names[i])
	}
	return names
}

// holderNames writes a value of the veto with the names of the capitals.
func (w *Sweep) holderNames(value string) string {
	var ids []string
	for _, c := range w.Base.Charter.Capitals {
		ids = append(ids, c.ID)
	}
	names := holdersOf(value)
	for i, typed := range names {
		if c := w.Base.Charter.Capital(scenarios.MatchID(typed, ids)); c != nil {
			names[i] = w.Base.Charter.Name(c.ID)
		}
	}
	return strings.Join(names, ", ")
}

// voteRemarks says what follows from a varied rule or veto, in runs that have lost the given vetoes.
func (w *Sweep) voteRemarks(lost *LostVetoes) []string {
	remarks := lost.notes(w.Base)
	if w.votes != nil && len(w.Base.Expect) > 0 {
		remarks = append(remarks, "The file's expectations are skipped, because the rule or the veto varies.")
	}
	return remarks
}

// prepare edits the file for each combination. It does nothing if v is nil.
func (v *votes) prepare() error {
	if v == nil {
		return nil
	}
	rules, vetoes := valuesOrOne(v.rule), valuesOrOne(v.veto)
	if rules*vetoes > maxList {
		return fmt.Errorf("--vary gives %d combinations of a rule and a veto, but at most %d are allowed; "+
			"remove some values", rules*vetoes, maxList)
	}
	v.changed = map[[2]uint64]*edit.ChangedVote{}
	for rule := range rules {
		for veto := range vetoes {
			if err := v.add(rule, veto); err != nil {
				return fmt.Errorf("%s: %w", v.flagsOf(rule, veto), err)
			}
		}
	}
	return nil
}

func valuesOrOne(in *input) uint64 {
	if in == nil {
		return 1
	}
	return in.count
}

// flagsOf names a combination in an error.
func (v *votes) flagsOf(rule, veto uint64) string {
	var flags []string
	if v.rule != nil {
		flags = append(flags, fmt.Sprintf("--vary rule=%.80s", v.rule.text(rule)))
	}
	if v.veto != nil {
		flags = append(flags, fmt.Sprintf("--vary veto=%.80s", v.veto.text(veto)))
	}
	return strings.Join(flags, " ")
}

func (v *votes) add(rule, veto uint64) error {
	var vote edit.Vote
	if v.rule != nil {
		vote.Rule = new(v.rule.text(rule))
	}
	if v.veto != nil {
		vote.Veto = holdersOf(v.veto.text(veto))
	}
	changed, err := v.under(vote)
	if err != nil {
		return err
	}
	for _, other := range v.changed {
		if slices.EqualFunc(other.Changes, changed.Changes, strings.EqualFold) {
			return errors.New("a value is listed twice; remove the duplicate (values cannot be weighted)")
		}
	}
	v.changed[[2]uint64{rule, veto}] = changed
	return nil
}

// under returns the scenario under a vote. The values of other inputs must still fit their terms,
// so the terms are declared if they were inferred from an expectation.
func (v *votes) under(vote edit.Vote) (*edit.ChangedVote, error) {
	changed, err := edit.WithVote(v.own, v.text, "--with", vote)
	if err != nil || reflect.DeepEqual(changed.Scenario.Charter.Terms, v.own.Charter.Terms) {
		return changed, err
	}
	declared, err := edit.Locate(v.own.File, v.text).Declared()
	if err != nil {
		return nil, err
	}
	return edit.WithVote(v.own, []byte(declared), "--with", vote)
}

// of returns the vote of a run.
func (v *votes) of(run int) *edit.ChangedVote {
	var key [2]uint64
	for i, in := range []*input{v.rule, v.veto} {
		if in != nil {
			key[i] = in.draw(run)
		}
	}
	return v.changed[key]
}

// baseOf returns the scenario to which the other inputs of a run are applied.
func (w *Sweep) baseOf(run int) *model.Scenario {
	if changed := w.changedIn(run); changed != nil {
		return changed.Scenario
	}
	return w.Base
}

// changedIn returns the edited file of a run, or nil if the run starts from the file itself.
func (w *Sweep) changedIn(run int) *edit.ChangedVote {
	if w.votes != nil { // the file then has only one procedure
		return w.votes.of(run)
	}
	return w.objectionsIn(run)
}
