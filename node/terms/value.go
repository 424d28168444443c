package terms

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Kind is the kind of value that a term has.
type Kind string

// The kinds of term.
const (
	KindFlag     Kind = "flag"     // yes or no
	KindChoice   Kind = "choice"   // one of several options
	KindQuantity Kind = "quantity" // a number with a unit
	KindDuration Kind = "duration" // an amount of scenario time
	KindSet      Kind = "set"      // a set of capitals
)

// Value is the value of a term. If Kind is KindChoice, the value is in the field Choice, and so on.
// The fields of the other kinds are zero.
type Value struct {
	Kind     Kind     `json:"kind"`
	Flag     bool     `json:"flag,omitempty"`
	Choice   string   `json:"choice,omitempty"`
	Quantity Number   `json:"quantity,omitzero"`
	Duration Duration `json:"duration,omitzero"`
	Set      []string `json:"set,omitempty"` // capital ids, sorted, each once
}

// Flag, Choice, Quantity, Span and Set return values of the five kinds. Span is for a duration. Set
// sorts the capitals, and keeps each only once.
func Flag(v bool) Value       { return Value{Kind: KindFlag, Flag: v} }
func Choice(v string) Value   { return Value{Kind: KindChoice, Choice: v} }
func Quantity(v Number) Value { return Value{Kind: KindQuantity, Quantity: v} }
func Span(v Duration) Value   { return Value{Kind: KindDuration, Duration: v} }
func Set(v ...string) Value {
	s := slices.Clone(v)
	slices.Sort(s)
	return Value{Kind: KindSet, Set: slices.Compact(s)}
}

// Equal reports whether two values are the same.
func (v Value) Equal(w Value) bool {
	return v.Kind == w.Kind && v.Flag == w.Flag && v.Choice == w.Choice && v.Quantity == w.Quantity &&
		v.Duration == w.Duration && slices.Equal(v.Set, w.Set)
}

// String returns the value as in a scenario file. Examples of the five kinds: "true", "un",
// "10000", "30d" and "[london, paris]".
func (v Value) String() string {
	switch v.Kind {
	case KindFlag:
		return fmt.Sprint(v.Flag)
	case KindChoice:
		return v.Choice
	case KindQuantity:
		return v.Quantity.String()
	case KindDuration:
		return v.Duration.String()
	case KindSet:
		return "[" + strings.Join(v.Set, ", ") + "]"
	}
	return "?"
}

// Setting is one line of a plan's text: a term and its value.
type Setting struct {
	Term  string `json:"term"` // the term's id
	Value Value  `json:"value"`
}

// Term is something that the text of a plan can settle, such as the duration of a truce.
type Term struct {
	ID    string `json:"id"`
	Title string `json:"title,omitempty"` // for people; if it is "", they see the id
	Kind  Kind   `json:"kind"`

	Options   []string   `json:"options,omitempty"`   // for a choice: the possible values; before edition 4, two or more
	Titles    []string   `json:"titles,omitempty"`    // for a choice: a title for each option, or no titles: see Label
	Min       Number     `json:"min,omitzero"`        // for a quantity: the least value
	Max       Number     `json:"max,omitzero"`        // for a quantity: the greatest value
	Step      Number     `json:"step,omitzero"`       // for a quantity: only Min, Min+Step, Min+2*Step and so on are allowed; 0: any value
	Unit      string     `json:"unit,omitempty"`      // for a quantity: what is counted, such as "troops"
	Durations []Duration `json:"durations,omitempty"` // for a duration: the allowed values; none: any value
	Members   []string   `json:"members,omitempty"`   // for a set: the allowed capitals; none: any capital

	ReservedTo []string `json:"reserved_to,omitempty"` // these capitals must consent to every plan that sets the term, whatever the rules of the plan's stages say
}

// Name returns the title, or the id if there is no title.
func (t *Term) Name() string { return cmp.Or(t.Title, t.ID) }

// Label returns the title of a value or, if it has no title, the value as in a scenario file.
func (t *Term) Label(v Value) string {
	if i := slices.Index(t.Options, v.Choice); i >= 0 && i < len(t.Titles) && t.Titles[i] != "" {
		return t.Titles[i]
	}
	return v.String()
}

// Fault returns "" if the term can have the value. Otherwise it returns a sentence that says what
// is wrong with the value. It does not check that the capitals in a set exist.
func (t *Term) Fault(v Value) string {
	if v.Kind != t.Kind {
		return fmt.Sprintf("the value of %s must be of kind %q, not %.64q", t.ID, t.Kind, v.Kind)
	}
	var own Value // v without fields that other kinds use
	switch t.Kind {
	case KindFlag:
		own = Flag(v.Flag)
	case KindChoice:
		if own = Choice(v.Choice); !slices.Contains(t.Options, v.Choice) {
			return fmt.Sprintf("%s must be one of %s, not %q", t.ID, strings.Join(t.Options, ", "), v.Choice)
		}
	case KindQuantity:
		if own = Quantity(v.Quantity); v.Quantity < t.Min || v.Quantity > t.Max {
			return fmt.Sprintf("%s must be between %s and %s, not %s", t.ID, t.Min, t.Max, v.Quantity)
		}
		if t.Step > 0 && (v.Quantity-t.Min)%t.Step != 0 {
			return fmt.Sprintf("%s starts at %s and increases in steps of %s, so it cannot be %s", t.ID, t.Min, t.Step, v.Quantity)
		}
	case KindDuration:
		if own = Span(v.Duration); !v.Duration.isValid() {
			return fmt.Sprintf("%s must be a duration from 0h to %s, not %s", t.ID, maxDuration, v.Duration)
		}
		if len(t.Durations) > 0 && !slices.Contains(t.Durations, v.Duration) {
			return fmt.Sprintf("%s must be one of %s, not %s", t.ID, joinStrings(t.Durations, ", "), v.Duration)
		}
	case KindSet:
		if own = Set(v.Set...); !slices.Equal(own.Set, v.Set) {
			return fmt.Sprintf("the capitals in the value of %s must be in alphabetical order, with no duplicates", t.ID)
		}
		if i := slices.IndexFunc(v.Set, func(c string) bool { return !slices.Contains(t.Members, c) }); i >= 0 && len(t.Members) > 0 {
			return fmt.Sprintf("%s cannot contain %s (allowed capitals: %s)", t.ID, v.Set[i], strings.Join(t.Members, ", "))
		}
	}
	if !own.Equal(v) {
		return fmt.Sprintf(`the value of %s has a field that does not match its kind; only "kind" and %q are allowed`, t.ID, t.Kind)
	}
	return ""
}

func joinStrings[T fmt.Stringer](items []T, separator string) string {
	words := make([]string, len(items))
	for i, it := range items {
		words[i] = it.String()
	}
	return strings.Join(words, separator)
}

// Op is the comparison of a [Test].
type Op string

// The comparisons. OpIn holds if the term has one of the test's values. A set of capitals also
// passes if it contains all capitals of one of these values: [london, paris, rome] passes a test
// for [london, paris].
const (
	OpIn      Op = "in" // the term has one of the test's values
	OpLess    Op = "<"
	OpAtMost  Op = "<="
	OpMore    Op = ">"
	OpAtLeast Op = ">="
	OpNot     Op = "not-in" // OpIn does not hold
	OpSet     Op = "set"    // the text sets the term, to any value
	OpUnset   Op = "unset"  // the text does not set the term
)

// Test is a question about one term of a text, for example: is the truce at least 30 days long? The
// red lines and needs in a scenario consist of tests. A condition can have a test, too.
type Test struct {
	Term   string  `json:"term"` // the term's id
	Op     Op      `json:"op"`
	Values []Value `json:"values,omitempty"` // what the term is compared with: one or more for OpIn and OpNot, none for OpSet and OpUnset, otherwise one
}

// Holds reports whether the text passes the test.
func (t Test) Holds(text []Setting) bool {
	v, set := setting(text, t.Term)
	switch {
	case !set:
		return t.Op == OpUnset || t.Op == OpNot
	case t.Op == OpSet || t.Op == OpUnset:
		return t.Op == OpSet
	case t.Op == OpIn || t.Op == OpNot:
		return t.among(v) == (t.Op == OpIn)
	case len(t.Values) != 1 || v.Kind != t.Values[0].Kind || v.Kind != KindQuantity && v.Kind != KindDuration:
		return false
	}
	limit := &t.Values[0]
	// Both values are quantities, or both are durations. Quantities have the Duration 0, and
	// durations have the Quantity 0. So only one of the two comparisons can differ from 0.
	order := cmp.Or(cmp.Compare(v.Quantity, limit.Quantity), cmp.Compare(v.Duration.Nominal(), limit.Duration.Nominal()))
	return t.Op == OpLess && order < 0 || t.Op == OpAtMost && order <= 0 || t.Op == OpMore && order > 0 || t.Op == OpAtLeast && order >= 0
}

// among reports whether OpIn holds for v: v is one of the test's values, or v is a set that
// contains all capitals of one of them.
func (t Test) among(v Value) bool {
	return slices.ContainsFunc(t.Values, func(w Value) bool {
		missing := func(capital string) bool { return !slices.Contains(v.Set, capital) }
		v.Duration, w.Duration = v.Duration.Nominal(), w.Duration.Nominal()
		return v.Equal(w) || v.Kind == KindSet && w.Kind == KindSet && !slices.ContainsFunc(w.Set, missing)
	})
}
