package api

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/support/textfile"
)

// request is a client's request. If its route allows the query ?wait=5s, the request's context ends
// after the time in the query or, if the client gives no time, after Limits.Wait.
type request struct {
	*http.Request
	client string     // id of the capital that the client's certificate names, even if the certificate is refused; "" without a certificate
	query  url.Values // the parameters in the URL; nil if the route ignores them
	err    error      // the first error in the parameters; nil if none was found yet
}

// readQuery reads the query of the URL. It allows only parameters with these names, and each at
// most once. For any other query, it sets r.err.
func (r *request) readQuery(names []string) {
	var err error
	if r.query, err = url.ParseQuery(r.URL.RawQuery); err != nil {
		r.refuse("cannot read the query: %v", err)
	}
	for name, values := range r.query {
		if !slices.Contains(names, name) {
			r.refuse("unknown parameter %.64q for %s (available: %s)", name, r.URL.Path, cmp.Or(strings.Join(names, ", "), "none"))
		} else if len(values) > 1 {
			r.refuse("duplicate parameter %s", name)
		}
	}
}

// refuse sets r.err for a wrong parameter. If r.err is already set, the first error stays.
func (r *request) refuse(format string, args ...any) {
	if r.err == nil {
		r.err = problem(http.StatusBadRequest, CodeMalformed, format, args...)
	}
}

// consistency returns the consistency that a read must have. The default is linearizable.
func (r *request) consistency() node.Consistency {
	switch v := r.query.Get("consistency"); v {
	case "", nameOf(node.Linearizable):
	case nameOf(node.Local):
		return node.Local
	default:
		r.refuse(`invalid consistency %.64q; expected "linearizable" or "local"`, v)
	}
	return node.Linearizable
}

// nameOf returns the name of a consistency in queries and answers.
func nameOf(c node.Consistency) string {
	if c == node.Local {
		return "local"
	}
	return "linearizable"
}

// wait returns how long the request may wait for a leader.
func (r *request) wait(l *Limits) time.Duration {
	v := r.query.Get("wait")
	if v == "" {
		return l.Wait
	}
	d, err := time.ParseDuration(v)
	if err != nil || d <= 0 || d > l.MaxWait {
		r.refuse("invalid wait %.64q; expected a positive duration of at most %v, such as 5s",
			v, textfile.Duration(l.MaxWait))
	}
	return d
}

// number reads a whole number from the query, such as 50 from ?limit=50. It refuses numbers that
// are less than 1 or greater than maximum. If the query does not have the number, the result is
// defaultValue.
func (r *request) number(name string, defaultValue, maximum uint64) uint64 {
	v := r.query.Get(name)
	if v == "" {
		return defaultValue
	}
	n, err := strconv.ParseUint(v, 10, 64)
	if err != nil || n < 1 || n > maximum {
		r.refuse("invalid %s %.64q; expected a whole number from 1 to %d", name, v, maximum)
	}
	return n
}

// readBody reads the JSON in the request's body into v.
func (r *request) readBody(w http.ResponseWriter, v any) error {
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind != "application/json" {
		return problem(http.StatusUnsupportedMediaType, CodeMediaType,
			"the Content-Type header must be application/json, not %.64q",
			r.Header.Get("Content-Type"))
	}
	body, err := io.ReadAll(r.Body)
	var long *http.MaxBytesError
	if errors.As(err, &long) {
		return problem(http.StatusRequestEntityTooLarge, CodeTooLarge, "the body must not exceed %d bytes", long.Limit)
	}
	if err != nil {
		err = fmt.Errorf("incomplete request body: %w", err)
	} else {
		_ = http.NewResponseController(w).SetReadDeadline(time.Time{}) // the deadline was for the body; a request that waits for a leader may take longer
		err = decodeStrict(body, v)
	}
	if _, isMove := v.(*MoveRequest); isMove && err != nil {
		err = fmt.Errorf("%w%s", err, termsHint(body))
	}
	if err != nil {
		return problem(http.StatusBadRequest, CodeMalformed, "%s received an invalid request: %v", r.URL.Path, err)
	}
	return nil
}

// decodeStrict reads exactly one JSON value. If the value has an unknown field, the error names
// this field.
func decodeStrict(b []byte, v any) error {
	if !utf8.Valid(b) {
		return errors.New("the body is not UTF-8")
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	err := d.Decode(v)
	var kind *json.UnmarshalTypeError
	var syntax *json.SyntaxError
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("the body is empty or incomplete")
	case errors.As(err, &kind):
		field := "the body"
		if kind.Field != "" {
			field = strconv.Quote(strings.TrimPrefix(kind.Field, "Move.")) // MoveRequest embeds a Move
		}
		found := strings.TrimPrefix(kind.Value, "number ") // kind.Value can be "number 1.5"
		words := map[string]string{"string": "a string", "number": "a number", "bool": "true or false", "array": "a list", "object": "an object"}
		return fmt.Errorf("%s has %s where %s is expected", field, cmp.Or(words[found], found), jsonType(kind.Type))
	case errors.As(err, &syntax):
		return fmt.Errorf("the body is not valid JSON: %w", err)
	case err != nil:
		return errors.New(strings.TrimPrefix(err.Error(), "json: "))
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return errors.New("unexpected data after the JSON value")
	}
	return nil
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
	case kind == reflect.Struct:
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
