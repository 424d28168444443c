package terms

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// stringFields says what each string in a move is. TestEveryFieldIsWalked fails for a field that is not listed.
var stringFields = map[string][]string{
	"term": {"Setting.Term", "Test.Term", "Condition.Pledged", "Draft.LastsTerm", "Lifetime.Term", "Step.AfterTerm", "Step.WithinTerm",
		"Move.Term", "Move.Drop", "Move.Citing", "Move.Of"},
	"plan": {"Condition.Plan", "Condition.To", "Condition.Violated", "Draft.Replaces", "Draft.RivalOf", "Move.Plan"},
	"step": {"Condition.Step"},
	"other": {"Condition.Consented", "Condition.By", "Condition.Is", "Condition.Bound", "Test.Op", "Draft.Title", "Draft.Procedure",
		"Step.ID", "Step.By", "Step.Title", "Body.Members", "Body.Silence", "Move.Conference", "Move.History", "Move.Capital", "Move.Verb",
		"Move.Against", "Move.Text", "Move.Step", "Move.Incident"},
}

// filler sets every string and every value of a move, and counts them.
type filler struct {
	t      *testing.T
	prefix string // of terms, plans and values
	counts map[string]int
}

// fill fills v, which is the given field, and lies in depth conditions.
func (f *filler) fill(v reflect.Value, field string, depth int) {
	switch v.Interface().(type) {
	case Rule, *Charter, *Capital, *Seating: // they are about capitals, or declare the terms
		return
	case Value:
		v.Set(reflect.ValueOf(Choice(f.prefix + "value")))
		return
	case Condition:
		depth++
	case []Condition:
		if depth == 2 {
			return
		}
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		f.fill(v.Elem(), field, depth)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		f.fill(v.Index(0), field, depth)
	case reflect.Struct:
		for i := range v.NumField() {
			f.fill(v.Field(i), v.Type().Name()+"."+v.Type().Field(i).Name, depth)
		}
	case reflect.String:
		v.SetString(f.text(field))
	}
}

func (f *filler) text(field string) string {
	for kind, fields := range stringFields {
		if !slices.Contains(fields, field) {
			continue
		}
		f.counts[kind]++
		if kind == "term" || kind == "plan" {
			return f.prefix + kind
		}
		return kind
	}
	f.t.Errorf("add %s to stringFields; if it names a term or a plan, also add it to walk.go", field)
	return ""
}

func filled[T any](t *testing.T, prefix string) (x T, counts map[string]int) {
	f := filler{t, prefix, map[string]int{}}
	f.fill(reflect.ValueOf(&x).Elem(), "", 0)
	return x, f.counts
}

func TestEveryFieldIsWalked(t *testing.T) {
	move, _ := filled[Move](t, "old ")
	before := jsonText(move)
	got := Rewriter{
		Term: func(id string) string { return strings.Replace(id, "old term", "new term", 1) },
		Plan: func(id string) string { return strings.Replace(id, "old plan", "new plan", 1) },
		Value: func(term string, v Value) Value {
			return Choice(strings.Replace(term+v.Choice, "old termold ", "new ", 1))
		},
	}.Move(move)
	if want, _ := filled[Move](t, "new "); !reflect.DeepEqual(*got, want) {
		t.Errorf("the rewritten move is\n%s\nwant\n%s", jsonText(got), jsonText(want))
	}
	if jsonText(move) != before {
		t.Error("the original has changed")
	}

	draft, counts := filled[Draft](t, "")
	listed := map[string]int{}
	for _, id := range draft.Plans(func(step string) string { return step }) {
		listed[id]++
	}
	if want := map[string]int{"plan": counts["plan"], "step": counts["step"]}; !maps.Equal(listed, want) {
		t.Errorf("Plans lists %v, want %v", listed, want)
	}
}
