package edit

import (
	"slices"
	"strings"
	"sync"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Places is the text of a scenario file, with the position of each part.
// It also has the times, plans and defaults that the file implies, at the position of what implies them.
type Places struct {
	text  string          // with "\n" as its line end
	saved *textfile.File  // how the file was saved
	root  *syntax.Node    // nil if the file could not be read
	all   *[]parser.Alias // the aliases in the text; a pointer, so that Places stays comparable

	parsed *func() *parser.Parser // reads the scenario, for what its short forms stand for

	implied    *func() *impliedParts // nil if the file is read literally
	keepsLines bool                  // what an edit writes out must not move the lines below it
}

// Locate finds the position of each part of a scenario file. If the file cannot be read, the result
// has no positions.
func Locate(file string, src []byte) *Places {
	p := parser.NewParser(file)
	places := &Places{}
	_ = p.Catch(func() { places = readPlaces(p, src) })
	places.implied = new(sync.OnceValue(places.readShort))
	return places
}

// relocated returns the places of an edited text.
func (l *Places) relocated(text string) *Places {
	edited := Locate("", []byte(text))
	edited.keepsLines = l.keepsLines
	return edited
}

// At returns the position of the value at a path of keys. A number is an index in a list, from 0:
// ("procedures", "plan", "stages", "0", "rule"). A value that is not a list counts as a list with
// one item. If the path does not exist, At returns false, and the position of the last part of the
// path that exists. The path of a long form also leads to a short form that stands for it.
func (l *Places) At(path ...string) (at model.Position, found bool) {
	if l == nil || l.root == nil {
		return model.Position{}, false
	}
	l = l.long()
	n := l.root
	at = n.Pos
	for _, key := range l.writtenPath(path) {
		next := n.Child(key)
		if next == nil {
			return at, false
		}
		n, at = next, next.Pos
	}
	return at, true
}

// Keys returns the keys of the mapping at a path, or the indexes of a list.
func (l *Places) Keys(path ...string) []string {
	if _, found := l.Written(path...); !found {
		return nil
	}
	l = l.long()
	return syntax.NamesOf(l.node(l.writtenPath(path)...).Entries, func(e *syntax.Entry) string { return e.Key })
}

// Written says how a file writes a value.
type Written struct {
	Word string // its text without quotes, if it is a single word or text
	YAML string // the value on one line

	// Shared says that the value has an anchor or is an alias, or is part of a value that an alias repeats.
	// A change of it could thus change other places.
	Shared bool

	// HasAnchor says that the value or a part of it has an anchor, which would be removed with it.
	HasAnchor bool
}

// Written returns how the file writes the value at a path: see [Places.At].
func (l *Places) Written(path ...string) (w Written, found bool) {
	if l == nil || l.root == nil {
		return w, false
	}
	l = l.long()
	n := l.root
	for _, key := range l.writtenPath(path) {
		i := n.Index(key)
		if i < 0 {
			return Written{}, false
		}
		e := n.Entries[i]
		n = e.Value
		isRepeated := n.Named && slices.ContainsFunc(*l.all, func(a parser.Alias) bool { return a.Value.Pos == n.Pos })
		w.Shared = w.Shared || e.Merged || isRepeated
	}
	w.Word, w.YAML = n.Text, n.YAML()
	w.Shared = w.Shared || n.Named && n.Kind == syntax.Scalar
	n.Each(func(part *syntax.Node) { w.HasAnchor = w.HasAnchor || part.Named })
	return w, true
}

// commentsOf returns the insertion that saves the comments which a replacement would remove, if there are any.
func (l *Places) commentsOf(s splice) []splice {
	comments := l.commentsIn(s.from, s.to)
	if len(comments) == 0 {
		return nil
	}
	lineStart := strings.LastIndexByte(l.text[:s.from], '\n') + 1
	if before := l.text[lineStart:s.from]; strings.TrimSpace(before) == "" {
		gap := "\n" + before
		return []splice{{s.from, s.from, strings.Join(comments, gap) + gap}}
	}
	line, _, _ := strings.Cut(l.text[lineStart:], "\n")
	gap := "\n" + strings.TrimSuffix(line, strings.TrimLeft(line, " \t"))
	rest, _, _ := strings.Cut(l.text[s.to:], "\n")
	lineEnd := s.to + len(rest)
	return []splice{{lineEnd, lineEnd, gap + strings.Join(comments, gap)}}
}

// commentsIn returns the comments that begin in a part of the text.
func (l *Places) commentsIn(from, to int) (comments []string) {
	for at := from; at < to; at++ {
		beginsWord := at == 0 || strings.IndexByte(" \t\n", l.text[at-1]) >= 0
		if l.text[at] != '#' || !beginsWord || l.isInText(at) {
			continue
		}
		comment, _, _ := strings.Cut(l.text[at:], "\n")
		comments = append(comments, comment)
		at += len(comment)
	}
	return comments
}

// isInText reports whether an index of the text is inside a value such as "item #2".
func (l *Places) isInText(at int) (is bool) {
	l.root.Each(func(n *syntax.Node) {
		for _, e := range n.Entries {
			if e.Value.Kind != syntax.Scalar || e.Alias || !strings.Contains(e.Value.Text, "#") {
				continue
			}
			is = is || l.offset(e.Value.Pos) < at && at < l.offset(e.To)
		}
	})
	return is
}

// readPlaces reads a YAML text for editing.
func readPlaces(p *parser.Parser, src []byte) *Places {
	root, aliases, saved := p.Source(src)
	text := saved.Text
	parsed := sync.OnceValue(func() *parser.Parser {
		read, _ := parser.ReadRespelled("", []byte(text), (*parser.Parser).Read) // a file with mistakes can be edited, too
		return read
	})
	return &Places{text: text, saved: saved, root: root, all: &aliases, parsed: &parsed}
}
