package scenarios

import (
	"cmp"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// scenarioID reads the key "scenario", or makes an id of the file's name.
func (p *parser) scenarioID(f value) string {
	if !f.has("scenario") {
		return idOfFile(p.file)
	}
	v := p.need(f, "scenario", "the scenario id (the file name without .yaml)")
	id := p.id(v)
	base := strings.TrimSuffix(filepath.Base(p.file), filepath.Ext(p.file))
	if spelling.Word(id) != spelling.Word(base) && p.file != "-" && p.file != "" {
		p.warn(v, "the scenario id does not match the file name %q; rename one of them", base)
	}
	return id
}

// definitions has the entries of the key "groups", or those of the key "rules". Entries can name
// each other in any order, so each one is read when it is first needed.
type definitions[T any] struct {
	unread  map[string]value // the entries that nothing has needed yet
	reading []string         // the entries that are being read: each one names the next one
	done    map[string]T     // the entries that have been read
	read    func(value) T    // reads one entry
}

// add reads a mapping and adds its entries to d. If v is not a mapping, the error message shows the
// parameter "example", such as {belligerents: [kyiv, moscow]}.
func (d *definitions[T]) add(p *parser, v value, example string) {
	entries := p.named(v, example, nil)
	for _, e := range entries {
		d.unread[e.key] = v.valueOf(e)
	}
	for _, e := range entries {
		d.find(p, v.keyOf(e))
	}
}

// find returns the entry that a word names, and whether there is such an entry. If an entry refers
// to itself, find adds a problem.
func (d *definitions[T]) find(p *parser, v value) (x T, known bool) {
	if i := slices.Index(d.reading, v.text); i >= 0 {
		p.reject(v, "%s refers to itself: %s; remove one of these references", v.text, strings.Join(append(d.reading[i:], v.text), " > "))
		return x, true
	}
	if of, unread := d.unread[v.text]; unread {
		delete(d.unread, v.text)
		d.reading = append(d.reading, v.text)
		d.done[v.text] = d.read(of)
		d.reading = d.reading[:len(d.reading)-1]
	}
	x, known = d.done[v.text]
	return x, known
}

// names lists all entries, also those that have not been read yet.
func (d *definitions[T]) names() iter.Seq[string] {
	return slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(d.done)), maps.Keys(d.unread)))
}

// idOfFile returns the id of a scenario that has none of its own.
func idOfFile(file string) string {
	return cmp.Or(idFrom(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))), "untitled")
}

// idFrom makes an id of any words: "Free all prisoners!" gives free-all-prisoners. An id stays as
// it is. The result is "" if there is no letter or digit.
func idFrom(words string) string {
	if words = spelling.Word(words); isID(words) {
		return words
	}
	isGap := func(r rune) bool { return !idRune(r) || strings.ContainsRune("-_.", r) }
	id := []rune(strings.Join(strings.FieldsFunc(strings.ToLower(words), isGap), "-"))
	const roomForNumber = len("-2000")
	id = id[:min(len(id), maxID-roomForNumber)]
	isBadStart := func(r rune) bool { return r == '-' || markRune(r) }
	return strings.TrimRight(strings.TrimLeftFunc(string(id), isBadStart), "-")
}

// WithID returns the text of a valid file so that it has its id under any name. No line moves.
func WithID(src []byte, id string) []byte {
	places := Locate("", src)
	if _, has := places.At("scenario"); has {
		return src
	}
	text, err := places.Edited(Edit{Path: []string{"scenario"}, Values: []string{WriteText(id)}, Last: true})
	if err != nil {
		return src
	}
	return []byte(text)
}

// IDFrom returns the id that a file gives to a term with this name, or "" if the name has no letter or digit.
func IDFrom(name string) string { return idFrom(name) }
