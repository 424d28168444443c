package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/policy"
)

// input is a part of the scenario that can vary from run to run. Its values are numbered: in the
// functions below, the parameter x is the number of a value.
type input struct {
	doubts []string // see Sweep.Warnings
	file   string   // the text of the scenario

	keys     []string                  // its names in --vary, such as kyiv.needs and needs; reports use the first
	replaces []string                  // the parts of the scenario that it sets, such as "force in plan truce"; two inputs must not set the same part
	example  string                    // values that --vary could give, such as 6h..48h; for error messages
	read     func(values string) error // reads the values that --vary gives, and sets fields such as count, text and apply; for the seed, it sets none

	spec   string                            // the whole value of --vary, such as window=6h..48h
	values string                            // the text after "=" in --vary, such as 6h..48h; "any" for the seed
	random uint64                            // seed from which its values are drawn
	count  uint64                            // number of values, all equally likely; 0 for random faults, where x is the number of the run
	text   func(x uint64) string             // writes value number x for reports and results files; for faults, it writes how many there are
	shown  func(x uint64) string             // writes a value for a table; nil: like text
	isJSON bool                              // whether text returns a number, "true" or "false": JSON writes these without quotes
	apply  func(s *model.Scenario, x uint64) // sets value number x in a scenario
	last   bool                              // it is applied after the other inputs, since it builds on them
	perRun float64                           // for random faults: how many a run has on average
	faults func(x uint64) []faultfile.Fault  // for random faults: those of value number x; otherwise nil

	value func(x uint64) terms.Value // returns value number x; nil unless readValues has read the input
	term  string                     // the id of the term that the input sets, or ""
	plans []string                   // for a procedure: the ids of the plans that get it
	lasts model.Span                 // for random faults: how long each lasts

	assigned map[int]uint64 // by run: the values that are not left to chance; see Sweep.cover
	stride   int            // how many runs in a row share a value; 0 unless the sweep is balanced: see Sweep.balance

	untried string // a sentence about values, nodes or links that no run has, although the input seems to cover them; or ""

	labels  []string           // names of the classes in which values are counted, at most maxClasses; none for the seed
	classOf func(x uint64) int // returns the class of value number x, or of x faults, as an index of labels; 0 for the seed
}

func (in *input) isSeed() bool { return slices.Equal(in.replaces, []string{"seed"}) }

// draw chooses the value of the input for a run, and returns the number of this value. Runs
// are counted from 1. The value does not depend on other runs, so the runs can be played in any
// order.
func (in *input) draw(run int) uint64 {
	if in.count == 0 {
		return uint64(run)
	}
	if in.stride > 0 && !in.isChance() {
		return uint64((run-1)/in.stride) % in.count
	}
	if x, found := in.assigned[run]; found {
		return x
	}
	// This maps u evenly to 0..count-1 (Lemire, "Fast random integer generation in an interval",
	// 2019).
	high, _ := bits.Mul64(in.randomOf(run), in.count)
	return high
}

// randomOf returns the input's random number for a run.
func (in *input) randomOf(run int) uint64 {
	round := (run-1)/max(in.stride, 1) + 1
	return policy.Mix(in.random + uint64(round)*golden)
}

// golden makes the random numbers of the runs differ: the method randomOf multiplies the number of the
// round by golden. The value is 2^64 divided by the golden ratio, as in the generator SplitMix64.
const golden = 0x9e3779b97f4a7c15

// classify puts the values of the input into classes, such as "6h to 12h". If there are at most
// maxClasses values, each has its own class. Otherwise there are rangeClasses classes of about the
// same size.
func (in *input) classify() { in.classifyIn(rangeClasses) }

const rangeClasses = 8

// classifyIn is classify with n classes for many values.
func (in *input) classifyIn(n uint64) {
	if in.labels = nil; in.count <= maxClasses {
		n = in.count
	}
	in.classOf = func(x uint64) int { return int(x * n / in.count) }
	for b := range n {
		first, last := (b*in.count+n-1)/n, ((b+1)*in.count+n-1)/n-1
		label := in.text(first)
		if last > first {
			label += " to " + in.text(last)
		}
		in.labels = append(in.labels, label)
	}
}

// parseVary reads a value of --vary, such as "needs=on,off". It returns all inputs that have the
// name before "=": here, the needs of each capital.
func (w *Sweep) parseVary(spec string) ([]*input, error) {
	key, values, _ := strings.Cut(spec, "=")
	key, values = strings.TrimSpace(key), strings.TrimSpace(values)
	all := w.possibleInputs()
	key = w.keyCalled(all, key)
	found := slices.DeleteFunc(slices.Clone(all), func(in *input) bool { return !slices.Contains(in.keys, key) })
	switch {
	case len(found) == 0:
		return nil, cmp.Or(w.missingPolicy(key), w.unknownKey(all, key))
	case values == "" && key != "seed":
		return nil, fmt.Errorf("missing values for %s; for example, use %s=%s", key, key, found[0].example)
	}
	for _, in := range found {
		in.values = cmp.Or(values, "any")
		in.spec, in.file = spec, w.Text
		if err := in.read(values); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// unknownKey returns the error for a key that does not exist. It suggests a similar key, or lists
// some known ones.
func (w *Sweep) unknownKey(all []*input, key string) error {
	var known, near []string // near: keys with the same part before the first dot, such as a capital, or with the given key at their end
	owner, _, _ := strings.Cut(key, ".")
	for _, in := range all {
		for _, k := range in.keys {
			known = append(known, k)
			if strings.HasPrefix(k, owner+".") || strings.HasSuffix(k, "."+key) {
				near = append(near, k)
			}
		}
	}
	if len(near) > 0 {
		known = near
	}
	if hint := scenarios.Nearest(key, known); hint != "" {
		return fmt.Errorf("unknown input %.80q; did you mean %q?", key, hint)
	}
	var examples []string
	for _, k := range known {
		isGeneral := !strings.Contains(k, ".")  // such as needs, which stands for the needs of each capital
		isPossible := !w.Direct || !isFaults(k) // without machines, there are no faults
		if (isGeneral || len(near) > 0) && isPossible && len(examples) < 12 && !slices.Contains(examples, k) {
			examples = append(examples, k)
		}
	}
	return fmt.Errorf("unknown input %.80q (examples: %s)", key, strings.Join(examples, ", "))
}

// possibleInputs returns all that can vary in the scenario.
func (w *Sweep) possibleInputs() []*input {
	s := w.Base
	seed := &input{keys: []string{"seed"}, replaces: []string{"seed"}, count: 1 << 53, isJSON: true,
		text:    func(x uint64) string { return strconv.FormatUint(x, 10) },
		apply:   func(s *model.Scenario, x uint64) { s.Seed = int64(x) },
		classOf: func(uint64) int { return 0 },
		read: func(values string) error {
			if values != "" {
				return errors.New("seed takes no values, since each run gets its own seed; use --vary seed")
			}
			return nil
		}}
	all := []*input{seed, w.faultInput(crashes), w.faultInput(cuts)}
	if s.Charter.Term(partitions) == nil { // a term keeps its key
		all = append(all, w.faultInput(partitions))
	}
	for i := range s.Parties {
		if s.Parties[i].Policy != nil {
			all = append(all, policyInputs(s, i)...)
		}
	}
	for i := range s.Plans {
		all = append(all, procedureInputs(s, i)...)
	}
	all = append(all, w.voteInputs()...)
	for _, t := range s.Charter.Terms {
		var plans []int // the indexes of the plans that set the term
		for i := range s.Plans {
			all = append(all, termInput(s, s.Plans[i].ID+"."+t.ID, t, i))
			if slices.ContainsFunc(s.Plans[i].Draft.Terms, func(x terms.Setting) bool { return x.Term == t.ID }) {
				plans = append(plans, i)
			}
		}
		if len(plans) > 0 {
			all = append(all, termInput(s, t.ID, t, plans...))
		}
	}
	return all
}

// termInput returns the input that sets a term in the texts of some plans. The key is its name in
// --vary: "truce.duration" for one plan, or "duration" for all plans that set this term. The plans
// are given by their indexes.
func termInput(s *model.Scenario, key string, t terms.Term, plans ...int) *input {
	var durations []string // those that the term allows; none if it allows any duration
	for _, d := range t.Durations {
		durations = append(durations, d.String())
	}
	members := t.Members // none if the term allows any capital
	if len(members) == 0 {
		for _, c := range s.Charter.Capitals {
			members = append(members, c.ID)
		}
	}
	in := &input{keys: []string{key}, term: t.ID, example: map[terms.Kind]string{terms.KindFlag: "true,false",
		terms.KindDuration: cmp.Or(strings.Join(durations, ","), "14d,30d"), terms.KindSet: "[" + strings.Join(members[:min(len(members), 2)], "],[") + "]",
		terms.KindQuantity: t.Min.String() + ".." + t.Max.String(), terms.KindChoice: strings.Join(t.Options, ",")}[t.Kind]}
	for _, i := range plans {
		in.replaces = append(in.replaces, termInPlan(t.ID, s.Plans[i].ID))
	}
	in.read = func(values string) error {
		return in.readValues(s, &t, values, func(v *model.Scenario, x terms.Value) {
			for _, i := range plans {
				d := &v.Plans[i].Draft
				at, found := slices.BinarySearchFunc(d.Terms, t.ID, func(x terms.Setting, id string) int { return strings.Compare(x.Term, id) })
				if !found {
					d.Terms = slices.Insert(d.Terms, at, terms.Setting{Term: t.ID})
				}
				d.Terms[at].Value = x
			}
		})
	}
	return in
}

// termInPlan returns how [input.replaces] names a term of a plan, such as "force in plan truce".
func termInPlan(term, plan string) string { return term + " in plan " + plan }

// readValues reads the values that --vary gives for an input: a range of numbers or durations, or a
// list. The term t says which values are allowed. The function setValue writes one of these values
// into a scenario.
func (in *input) readValues(s *model.Scenario, t *terms.Term, values string, setValue func(*model.Scenario, terms.Value)) error {
	from, to, isRange, err := scenarios.SplitRange(values, t.Kind)
	isRange = isRange && (t.Kind == terms.KindQuantity || t.Kind == terms.KindDuration)
	items := []string{from, to}
	if !isRange {
		items, err = splitList(values, t.Options)
	} else if slices.Contains(items, "") {
		err = errors.New(`a value is missing before or after ".."`)
	}
	all := make([]terms.Value, len(items))
	for i, item := range items {
		if err == nil {
			all[i], err = in.valueOf(s, t, item)
		}
	}
	if err != nil {
		return err
	}
	number := func(v terms.Value) int64 { return int64(v.Quantity) + int64(v.Duration.Nominal()) } // 0 for a value of another kind
	value := func(x uint64) terms.Value { return all[x] }
	if isRange {
		low, high := number(all[0]), number(all[1])
		switch {
		case len(t.Durations) > 0:
			return fmt.Errorf("%s allows only specific durations; use a list such as %s, not a range", t.ID, in.example)
		case low > high:
			return fmt.Errorf("%s is greater than %s; put the smaller value first", from, to)
		}
		step := stepOf(t, low, high)
		if t.Kind == terms.KindDuration && (high-low)%step != 0 && !s.Origin.IsEarlier() {
			step = 1 // whole minutes would miss the end
		}
		in.count = uint64((high-low)/step) + 1
		if t.Kind == terms.KindDuration && step > int64(terms.Minute) && low < high {
			in.untried = fmt.Sprintf("The range %s was tried only in steps of %s.", values, terms.Duration(step))
		}
		value = func(x uint64) terms.Value {
			if t.Kind == terms.KindDuration {
				return terms.Span(terms.Duration(low + int64(x)*step))
			}
			return terms.Quantity(terms.Number(low + int64(x)*step))
		}
	} else {
		in.count = uint64(len(all))
		for i, v := range all {
			if slices.ContainsFunc(all[:i], v.Equal) {
				return fmt.Errorf("%s is listed twice; remove the duplicate (values cannot be weighted)", items[i])
			}
		}
		slices.SortStableFunc(all, func(a, b terms.Value) int { return cmp.Compare(number(a), number(b)) })
	}
	in.isJSON = t.Kind == terms.KindQuantity || t.Kind == terms.KindFlag
	in.value = value
	in.text = func(x uint64) string { return value(x).String() }
	in.apply = func(s *model.Scenario, x uint64) { setValue(s, value(x)) }
	in.classify()
	return nil
}

// stepOf returns the difference between neighbouring values of a range. For durations, this is a
// minute, or the term's step if both ends are multiples of it. For quantities, it is the step of the term. If the term has no step, it is 1 or, if an
// end of the range is not a whole number, 0.001.
func stepOf(t *terms.Term, low, high int64) int64 {
	one := int64(terms.One)
	switch {
	case t.Kind == terms.KindDuration && (t.Step == 0 || low%int64(t.Step) != 0 || high%int64(t.Step) != 0):
		return int64(terms.Minute)
	case t.Step > 0:
		return int64(t.Step)
	case low%one == 0 && high%one == 0:
		return one
	}
	return one / 1000
}

// valueOf reads one of the values that --vary gives. They are written as in a scenario file, but an
// option of a choice never needs quotes.
func (in *input) valueOf(s *model.Scenario, t *terms.Term, item string) (terms.Value, error) {
	if slices.Contains(t.Options, item) {
		return terms.Choice(item), nil
	}
	charter := s.Charter
	isSetting := !reflect.DeepEqual(charter.Term(t.ID), t)
	if isSetting { // a setting, such as a window, is read like a term
		charter.Terms = []terms.Term{*t}
	}
	words := scenarios.NewWords(&charter, s.Plans)
	words.Doubt = func(warning string) { in.doubts = append(in.doubts, "--vary "+in.keys[0]+": "+warning) }
	if !isSetting { // with the file, an error advises declaring the value under "terms"
		words.File = func() []byte { return []byte(in.file) }
	}
	for i := range s.Plans { // a results file keeps its reading
		if err := scenarios.CheckLasting(&s.Plans[i].Draft, t.ID, item); err != nil && !isSetting && s.Origin == model.OwnFile {
			return terms.Value{}, err
		}
	}
	value, err := words.Value("", t.ID, item)
	if err != nil && isSetting && t.ID == procedureKey {
		err = fmt.Errorf("%w\n%s", err, procedureHint)
	}
	return value, err
}

// Warnings names the values of --vary that may be read otherwise than they were meant, as 5.000 is.
func (w *Sweep) Warnings() (all []string) {
	for _, in := range w.inputs {
		all = append(all, in.doubts...)
	}
	return all
}

// maxList is how many values --vary may list for an input. For example, force=un,coalition lists
// two.
const maxList = 200

// sets matches each set in a list, such as "[a,b]".
var sets = regexp.MustCompile(`\[[^\]]*\]`)

// quotedValue matches one value in quotes.
var quotedValue = regexp.MustCompile(`^("[^"]*"|'[^']*')$`)

// splitList splits a list into its values, which are separated by commas. A comma within a set or quotes, or
// within an option of a choice, separates nothing: "[a,b],[a]" has two values.
func splitList(values string, options []string) ([]string, error) {
	if strings.Count(sets.ReplaceAllString(values, ""), ",") >= maxList {
		return nil, fmt.Errorf("the list has more than %d values; remove some or, for numbers and durations, "+
			"use a range such as 40..80", maxList)
	}
	var items []string
	for parts := strings.Split(values, ","); len(parts) > 0; {
		n := 1
		for i := range parts { // a value can contain commas, so find the longest text that is one value
			item := strings.TrimSpace(strings.Join(parts[:i+1], ","))
			isSet := strings.HasPrefix(item, "[") && strings.Index(item, "]") == len(item)-1
			if isSet || quotedValue.MatchString(item) || slices.Contains(options, strings.Trim(item, `"'`)) {
				n = i + 1
			}
			if isSet && len(options) == 0 {
				break // a longer text would be more than one set
			}
		}
		item := strings.TrimSpace(strings.Join(parts[:n], ","))
		if item == "" {
			return nil, errors.New("the list has an empty value; remove the extra comma")
		}
		items, parts = append(items, item), parts[n:]
	}
	return items, nil
}
