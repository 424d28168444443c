package domains

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/lazy"
	"github.com/parley-sim/parley/scenarios/model"
)

// element is an XML element.
type element struct {
	XMLName  xml.Name
	Attrs    []xml.Attr `xml:",any,attr"`
	Elements []element  `xml:",any"`
}

// lessThan matches an attribute that contains one "<" and no ">". XML does not allow such
// attributes, but they are in files of Genius, a program that simulates negotiations.
var lessThan = lazy.Compile(`="[^"<>]*<[^"<>]*"`)

var (
	declaration = lazy.Compile(`^\s*<\?xml[^>]*encoding\s*=\s*["']([\w-]+)`)
	defaultName = lazy.Compile(`(?i)^utf|ascii$`) // programs write these names whatever the encoding is
)

// fromDeclaredEncoding converts an XML file to UTF-8 from the encoding that it declares. Other files stay as they are,
// and so does one that is UTF-8 already: a text editor saves it without changing the declaration.
func fromDeclaredEncoding(src []byte) []byte {
	m := declaration().FindSubmatch(src)
	if m == nil || defaultName().Match(m[1]) || utf8.Valid(src) {
		return src
	}
	declared, err := htmlindex.Get(string(m[1]))
	if err != nil {
		return src
	}
	text, _ := declared.NewDecoder().Bytes(src) // never fails: an invalid byte becomes U+FFFD
	if bytes.ContainsRune(text, utf8.RuneError) {
		return src
	}
	return text
}

// readXML reads an XML file. If the file defines an entity of its own, such as &north;, the entity
// is not replaced by its text.
func readXML(src []byte) (*element, error) {
	src = lessThan().ReplaceAllFunc(src, func(p []byte) []byte { return bytes.ReplaceAll(p, []byte("<"), []byte("&lt;")) })
	d, root := xml.NewDecoder(bytes.NewReader(src)), &element{}
	d.Strict = false                                                                     // Genius also writes "&" instead of "&amp;"
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // the text is UTF-8 already
	if err := d.Decode(root); errors.Is(err, io.EOF) {
		return nil, errors.New("the file has no XML elements")
	} else if err != nil {
		return nil, fmt.Errorf("invalid XML: %w", err)
	}
	return root, nil
}

// attr returns the text of an attribute, or "".
func (e *element) attr(name string) string {
	for _, a := range e.Attrs {
		if strings.EqualFold(a.Name.Local, name) {
			return a.Value
		}
	}
	return ""
}

// children returns the elements directly inside of e that have the given name.
func (e *element) children(name string) []*element {
	var found []*element
	for i := range e.Elements {
		if strings.EqualFold(e.Elements[i].XMLName.Local, name) {
			found = append(found, &e.Elements[i])
		}
	}
	return found
}

// all returns the elements inside of e, at any depth, that have the given name.
func (e *element) all(name string) []*element {
	found := e.children(name)
	for i := range e.Elements {
		found = append(found, e.Elements[i].all(name)...)
	}
	return found
}

// node is a value of a JSON or YAML file. Its kind is "" if the file does not have the value.
type node model.Document

// readYAML reads a YAML or JSON file. JSON is also valid YAML if tabs become spaces, because YAML
// does not allow tabs at the beginning of a line.
func readYAML(file string, src []byte) (*node, error) {
	if extension(file) == ".json" {
		src = bytes.ReplaceAll(src, []byte("\t"), []byte(" "))
	}
	d, err := scenarios.ReadDocument(file, src)
	if wrong := (*model.Errors)(nil); errors.As(err, &wrong) {
		if _, notJSON := textfile.JSON(src); notJSON != nil && extension(file) == ".json" {
			return nil, notJSON
		}
		first := wrong.Problems[0]
		return nil, fmt.Errorf("line %d:%d: %s", first.Pos.Line, first.Pos.Column, strings.TrimSuffix(first.Text+"; "+first.Hint, "; "))
	}
	if key, number := splitNumber(d); number != "" {
		return nil, fmt.Errorf("%q: %s is not a number in JSON or YAML, where a comma ends a value; use a decimal point, "+
			"as in 0.6, and no thousands separators", key, number)
	}
	return (*node)(d), nil
}

// splitNumber finds a number with a comma, as in {days: 0,6}. YAML reads the 6 as a key without a
// value. The result is the key before it, and the number; "" if there is none.
func splitNumber(d *model.Document) (key, number string) {
	isDigits := func(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
	for i, x := range d.Items {
		if i > 0 && d.Keys != nil && x.Kind == model.DocumentEmpty && isDigits(d.Keys[i]) && isDigits(strings.TrimPrefix(d.Items[i-1].Text, "-")) {
			return d.Keys[i-1], d.Items[i-1].Text + "," + d.Keys[i]
		}
		if key, number = splitNumber(x); number != "" {
			break
		}
	}
	return key, number
}

// get returns the value under a path of keys, or an empty node if there is none.
func (n *node) get(path ...string) *node {
	for _, key := range path {
		i := slices.Index(n.Keys, key)
		if i < 0 {
			return &node{}
		}
		n = (*node)(n.Items[i])
	}
	return n
}

// exists reports whether the file has this value.
func (n *node) exists() bool { return n.Kind != "" }

// or returns n if it exists, and otherwise the other value.
func (n *node) or(other *node) *node {
	if n.exists() {
		return n
	}
	return other
}

// text returns the text under a key, or "".
func (n *node) text(key string) string { return n.get(key).Text }

// texts returns the texts of values, such as the items of a list.
func texts(values []*model.Document) ([]string, error) {
	all := make([]string, len(values))
	for i, x := range values {
		switch all[i] = x.Text; x.Kind {
		case model.DocumentWord:
		case model.DocumentEmpty:
			return nil, errors.New("empty value; expected a string or a number")
		default:
			return nil, fmt.Errorf("expected a string or a number, got %s", x.Kind)
		}
	}
	return all, nil
}
