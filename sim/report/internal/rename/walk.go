package rename

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// fields lists the struct fields whose strings are ids. A name without a type applies to every struct.
// TestEveryStringIsClassified fails when a struct gets a string that is not known to be an id or text.
var fields = map[Kind][]string{
	Capital: {
		"Capital.ID", "Capital", "Capitals", "By", "Against", "Members", "Among", "ReservedTo", "Value.Set",
		"Proposers", "Amenders", "Callers", "Binds", "Consented", "Bound", "News.To",
		"Consent", "Object", "Abstain", "Absent", "Objected", "Abstained", "Silent", "Left", "With", "Caller", "Accuser",
		"Link.From", "Link.To", "Sides", "Leader", "Via", "UncommittedEntry.Nodes", "Item.Voters", "Newcomers", "IfMember",
	},
	Plan: {"Plan.ID", "Plan", "Condition.To", "Violated", "Replaces", "ReplacedBy", "RivalOf", "Rival"},
	Step: {"Step.ID", "Step"},
	Term: {
		"Term.ID", "Term", "Terms", "Drop", "Citing", "Move.Of", "Pledged", "LastsTerm", "AfterTerm", "WithinTerm",
		"Party.Written", "Party.Refers", "Unsure.Scores",
	},
	Option:    {"Options", "Choice"},
	Procedure: {"Procedure.Name", "Procedure"},
}

var kindByField = func() map[string]Kind {
	all := map[string]Kind{}
	for kind, names := range fields {
		for _, name := range names {
			all[name] = kind
		}
	}
	return all
}()

func kindOf(owner reflect.Type, field string) Kind {
	return cmp.Or(kindByField[owner.Name()+"."+field], kindByField[field])
}

// visitor is called with each id in a value, and returns its replacement.
type visitor func(ID) string

// copyOf returns a deep copy of a value, with its ids replaced.
func copyOf[T any](x T, visit visitor) T {
	visit.walk(reflect.ValueOf(&x).Elem(), "", "")
	return x
}

// walk replaces the ids in v, and first copies whatever v points to. kind is that of v's own strings,
// or of its keys if it is a map. term is the one to which an option would belong.
func (visit visitor) walk(v reflect.Value, kind Kind, term string) {
	if v.IsZero() {
		return
	}
	switch v.Kind() {
	case reflect.String:
		if kind == Option {
			v.SetString(visit(ID{Kind: kind, Name: v.String(), Term: term}))
		} else if kind != "" {
			v.SetString(visit(ID{Kind: kind, Name: v.String()}))
		}
	case reflect.Pointer:
		target := reflect.New(v.Type().Elem())
		target.Elem().Set(v.Elem())
		v.Set(target)
		visit.walk(v.Elem(), kind, term)
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			visit.walk(v.Index(i), kind, term)
		}
	case reflect.Map:
		renamed := reflect.MakeMap(v.Type())
		for key, value := range v.Seq2() {
			renamed.SetMapIndex(reflect.ValueOf(visit(ID{Kind: kind, Name: key.String()})), value)
		}
		v.Set(renamed)
	case reflect.Struct:
		visit.walkStruct(v, term)
	}
}

func (visit visitor) walkStruct(v reflect.Value, term string) {
	if x, isTerm := v.Addr().Interface().(*terms.Term); isTerm {
		term = x.ID
	} else if field := v.FieldByName("Term"); field.Kind() == reflect.String {
		term = field.String()
	}
	for i := range v.NumField() {
		if field := v.Field(i); field.CanSet() && !field.IsZero() {
			visit.walk(field, kindOf(v.Type(), v.Type().Field(i).Name), term)
		}
	}
	if x, isValue := v.Addr().Interface().(*terms.Value); isValue {
		slices.Sort(x.Set) // the rules refuse an unsorted set
	}
}
