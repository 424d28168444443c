package parser

import (
	"cmp"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// scenarioID reads the key "scenario", or makes an id of the file's name.
func (p *Parser) scenarioID(f syntax.Value) string {
	if !f.Has("scenario") {
		p.Scenario.Unnamed = !p.Origin.IsEarlier()
		return idOfFile(p.File)
	}
	v := p.Need(f, "scenario", "the scenario id (the file name without .yaml)")
	id := p.ID(v)
	base := strings.TrimSuffix(filepath.Base(p.File), filepath.Ext(p.File))
	if spelling.Word(id) != spelling.Word(base) && p.File != "-" && p.File != "" {
		p.Warn(v, "the scenario id does not match the file name %q; rename one of them", base)
	}
	return id
}

// definitions has the entries of the key "groups", or those of the key "rules". Entries can name
// each other in any order, so each one is read when it is first needed.
type definitions[T any] struct {
	unread  map[string]syntax.Value // the entries that nothing has needed yet
	reading []string                // the entries that are being read: each one names the next one
	done    map[string]T            // the entries that have been read
	read    func(syntax.Value) T    // reads one entry
}

// add reads a mapping and adds its entries to d. If v is not a mapping, the error message shows the
// parameter "example", such as {belligerents: [kyiv, moscow]}.
func (d *definitions[T]) add(p *Parser, v syntax.Value, example string) {
	entries := p.Named(v, example, nil)
	for _, e := range entries {
		d.unread[e.Key] = v.ValueOf(e)
	}
	for _, e := range entries {
		d.find(p, v.KeyOf(e))
	}
}

// find returns the entry that a word names, and whether there is such an entry. If an entry refers
// to itself, find adds a problem.
func (d *definitions[T]) find(p *Parser, v syntax.Value) (x T, known bool) {
	if i := slices.Index(d.reading, v.Text); i >= 0 {
		p.Reject(v, "%s refers to itself: %s; remove one of these references", v.Text, strings.Join(append(d.reading[i:], v.Text), " > "))
		return x, true
	}
	if of, unread := d.unread[v.Text]; unread {
		delete(d.unread, v.Text)
		d.reading = append(d.reading, v.Text)
		d.done[v.Text] = d.read(of)
		d.reading = d.reading[:len(d.reading)-1]
	}
	x, known = d.done[v.Text]
	return x, known
}

// names lists all entries, also those that have not been read yet.
func (d *definitions[T]) names() iter.Seq[string] {
	return slices.Values(slices.AppendSeq(slices.Collect(maps.Keys(d.done)), maps.Keys(d.unread)))
}

// idOfFile returns the id of a scenario that has none of its own.
func idOfFile(file string) string {
	return cmp.Or(syntax.IDFromName(strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))), "untitled")
}

// IDFrom returns the id that a file gives to a term with this name, or "" if the name has no letter or digit.
func IDFrom(name string) string { return syntax.IDFromName(name) }
