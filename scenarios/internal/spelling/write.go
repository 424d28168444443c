package spelling

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

// The functions of this file write YAML on one line, which can also stand inside brackets.

// WriteDeclaration writes inferred terms as the value of the key "terms".
func WriteDeclaration(all []terms.Term) string { return WriteDeclarationWith(all, WriteAllowedValues) }

// WriteDeclarationWith is like [WriteDeclaration], but lets the caller write the values that each term allows.
func WriteDeclarationWith(all []terms.Term, values func(*terms.Term) string) string {
	var entries []string
	for i := range all {
		t := &all[i]
		keys := string(cmp.Or(t.Kind, terms.KindFlag)) + ": " + values(t)
		if t.Unit != "" {
			keys += ", unit: " + WriteText(t.Unit)
		}
		if t.Title != "" {
			keys += ", title: " + WriteText(t.Title)
		}
		entries = append(entries, WriteText(t.ID)+": {"+keys+"}")
	}
	return "{" + strings.Join(entries, ", ") + "}"
}

// WriteAllowedValues writes the values that a term allows, as its declaration has them.
func WriteAllowedValues(t *terms.Term) string {
	switch t.Kind {
	case terms.KindChoice:
		return WriteList(t.Options, WriteText)
	case terms.KindQuantity:
		return WriteNumber(t.Min) + ".." + WriteNumber(t.Max)
	case terms.KindDuration:
		if len(t.Durations) == 0 {
			return AnyValue
		}
		return WriteList(t.Durations, func(d terms.Duration) string { return WriteValue(terms.Span(d)) })
	case terms.KindSet:
		return WriteList(t.Members, WriteText)
	}
	return "true"
}

// AnyValue is the word for a term that allows every value: {duration: any} or {set: any}.
const AnyValue = "any"

// comparisonSigns are the signs with which the test of a term can begin, as in {troops: ">= 5000"}. The
// sign ">=" must come before ">", because each text that begins with ">=" also begins with ">".
var comparisonSigns = []struct {
	sign string
	op   terms.Op
}{
	{">=", terms.OpAtLeast}, {"<=", terms.OpAtMost}, {"!=", terms.OpNot}, {">", terms.OpMore}, {"<", terms.OpLess},
	{"≥", terms.OpAtLeast}, {"≤", terms.OpAtMost}, {"≠", terms.OpNot},
}

// CutComparisonSign splits a text that begins with one of the comparisonSigns.
func CutComparisonSign(text string) (op terms.Op, operand string, found bool) {
	for _, c := range comparisonSigns {
		if operand, found := strings.CutPrefix(strings.TrimLeft(text, curly), c.sign); found {
			return c.op, strings.TrimSpace(operand), true
		}
	}
	return terms.OpIn, text, false
}

// PlainText matches a text that needs no quotes, unless it is one of yamlWords.
var PlainText = lazy.Compile(`^[\pL\d][\pL\pM\d_./%-]*( [\pL\pM\d_./%-]+)*$`)

// yamlWords are the words that Parley or another reader of YAML does not take for a text.
var yamlWords = []string{"null", "true", "false", "yes", "no", "on", "off"}

// WriteText writes an id, a key, an option or a title for a scenario file, in quotes if it would
// otherwise be read as something else.
func WriteText(s string) string {
	if PlainText().MatchString(s) && !slices.Contains(yamlWords, strings.ToLower(s)) {
		return s
	}
	return strconv.Quote(s)
}

// WriteValue writes the value of a term for a scenario file: un, "UN, then NATO", 30d, [london, paris].
func WriteValue(v terms.Value) string {
	switch v.Kind {
	case terms.KindChoice:
		return WriteText(v.Choice)
	case terms.KindQuantity:
		return WriteNumber(v.Quantity)
	case terms.KindSet:
		return WriteList(v.Set, WriteText)
	}
	s := v.String()
	if Minutes(s) > 0 { // 6m could be taken for months
		s += "in"
	}
	return s
}

// WriteTest writes what stands after the name of the term in a test: un, [un, nato], ">= 30d" or
// {set: true}. A file has no form for [terms.OpNot] with several values, or with a set.
func WriteTest(t terms.Test) string {
	switch {
	case t.Op == terms.OpSet || t.Op == terms.OpUnset:
		return "{set: " + strconv.FormatBool(t.Op == terms.OpSet) + "}"
	case t.Op == terms.OpIn && len(t.Values) == 1 && !looksCompared(t.Values[0]):
		return WriteValue(t.Values[0])
	case t.Op == terms.OpIn:
		return WriteList(t.Values, WriteValue)
	}
	sign, operand := string(t.Op), t.Values[0].Choice
	if t.Op == terms.OpNot {
		sign = "!="
	}
	if t.Values[0].Kind != terms.KindChoice {
		operand = WriteValue(t.Values[0])
	}
	return strconv.Quote(sign + " " + operand)
}

// WriteTests writes a red line or a need: {force: un, troops: ">= 5000"}.
func WriteTests(all []terms.Test) string {
	return "{" + joinWritten(all, func(t terms.Test) string { return WriteText(t.Term) + ": " + WriteTest(t) }) + "}"
}

// WriteRule writes a rule in the form of a scenario file, such as "{yes: 5}".
func WriteRule(r terms.Rule) string {
	share := r.Share()
	if r.Strict {
		share = `"> ` + share + `"`
	}
	among := ""
	if len(r.Among) > 0 {
		among = ", among: " + writeCapitals(r.Among)
	}
	switch r.Kind {
	case terms.RuleUnanimous, terms.RuleConsensus:
		return fmt.Sprintf("{%s: true}", r.Kind)
	case terms.RuleConsentOf, terms.RuleNoObjectionFrom:
		return fmt.Sprintf("{%s: %s}", r.Kind, writeCapitals(r.Capitals))
	case terms.RuleWeight:
		return fmt.Sprintf("{weight: %s, of: %s}", WriteNumber(r.Number), r.Of)
	case terms.RuleShare:
		return fmt.Sprintf("{share: %s, of: %s%s}", share, r.Of, among)
	case terms.RuleQuorum:
		if r.N == 0 {
			return "{quorum: " + share + among + "}"
		}
	case terms.RuleAll, terms.RuleAny:
		return fmt.Sprintf("{%s: %s}", r.Kind, WriteList(r.Rules, WriteRule))
	}
	return fmt.Sprintf("{%s: %d%s}", r.Kind, r.N, among)
}

func writeCapitals(ids []string) string {
	if len(ids) == 1 {
		return WriteText(ids[0])
	}
	return WriteList(ids, WriteText)
}

// looksCompared reports whether a test would misread a value that stands alone: an option such as
// "> 5 km", or a set without members.
func looksCompared(v terms.Value) bool {
	_, _, signed := CutComparisonSign(v.Choice)
	return signed || v.Kind == terms.KindSet && len(v.Set) == 0
}

// WriteList writes items in square brackets.
func WriteList[T any](items []T, write func(T) string) string {
	return "[" + joinWritten(items, write) + "]"
}

func joinWritten[T any](items []T, write func(T) string) string {
	written := make([]string, len(items))
	for i, item := range items {
		written[i] = write(item)
	}
	return strings.Join(written, ", ")
}

// WriteNumber writes a number so that it has one meaning in a file: 2.125 as "2.1250".
func WriteNumber(n terms.Number) string { return Unmistakable(n) }

// curly has the quotes that text editors write instead of straight ones. For YAML, they are a part
// of the word.
const curly = "“”„«»‘’‚`´"
