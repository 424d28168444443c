package textfile

import (
	"cmp"
	"encoding"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// inputOptions accept what encoding/json does, such as names in any letter case, unless it has to guess.
var inputOptions = json.JoinOptions(jsonv1.DefaultOptionsV1(), jsonv1.ReportErrorsWithLegacySemantics(false),
	jsontext.AllowDuplicateNames(false), jsontext.AllowInvalidUTF8(false))

// Unmarshal decodes one JSON value that a person or a program has written. It refuses a name that is given twice, and
// text that is not valid Unicode. The error is an [*Error], and names the place.
func Unmarshal(src []byte, v any, options ...json.Options) error {
	err := json.Unmarshal(src, v, inputOptions, json.JoinOptions(options...))
	if syntax, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return syntaxError(string(src), syntax)
	}
	if wrong, ok := errors.AsType[*json.SemanticError](err); ok {
		return errorAt(string(src), int(wrong.ByteOffset), "%s", valueMistake(wrong))
	}
	return err
}

// placeOf returns a place such as "draft.terms.0", with the quotes.
func placeOf(p jsontext.Pointer) string {
	if p == "" {
		return "the top level"
	}
	return fmt.Sprintf("%.200q", strings.Join(slices.Collect(p.Tokens()), "."))
}

// valueMistake says why valid JSON does not fit its Go type.
func valueMistake(e *json.SemanticError) string {
	if errors.Is(e.Err, json.ErrUnknownName) { // released clients look for these words at the end
		return fmt.Sprintf("in %s: unknown field %.200q", placeOf(e.JSONPointer.Parent()), e.JSONPointer.LastToken())
	}
	kinds := map[jsontext.Kind]string{'"': "a string", '0': "a number", 't': "true or false", 'f': "true or false", '[': "a list", '{': "an object"}
	found := kinds[e.JSONKind]
	if found == "" || e.GoType == nil || found == jsonType(e.GoType) {
		return fmt.Sprintf("in %s: %v", placeOf(e.JSONPointer), e.Err)
	}
	if e.JSONKind == '0' {
		found = cmp.Or(string(e.JSONValue), found) // such as 1.5
	}
	return fmt.Sprintf("%s has %.40s where %s is expected", placeOf(e.JSONPointer), found, jsonType(e.GoType))
}

// jsonType describes in words the JSON for a Go type: for []string, "a list of strings".
func jsonType(t reflect.Type) string {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	switch kind := t.Kind(); {
	case reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()), kind == reflect.String,
		kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8: // bytes are written in base64
		return "a string"
	case kind == reflect.Slice && jsonType(t.Elem()) == "a string":
		return "a list of strings"
	case kind == reflect.Slice:
		return "a list of objects"
	case kind == reflect.Struct, kind == reflect.Map:
		return "an object"
	case kind == reflect.Bool:
		return "true or false"
	case kind == reflect.Float64:
		return "a number"
	case kind >= reflect.Uint && kind <= reflect.Uint64:
		return "a whole number of 0 or more"
	}
	return "a whole number"
}
