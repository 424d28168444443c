package scenarios

import (
	"slices"
	"strings"
)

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
	n := l.root
	for _, key := range l.writtenPath(path) {
		i := n.index(key)
		if i < 0 {
			return Written{}, false
		}
		e := n.entries[i]
		n = e.value
		isRepeated := n.named && slices.ContainsFunc(*l.all, func(a alias) bool { return a.value == n })
		w.Shared = w.Shared || e.merged || isRepeated
	}
	w.Word, w.YAML = n.text, n.yaml()
	w.Shared = w.Shared || n.named && n.kind == scalar
	n.each(func(part *node) { w.HasAnchor = w.HasAnchor || part.named })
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
	l.root.each(func(n *node) {
		for _, e := range n.entries {
			if e.value.kind != scalar || e.alias || !strings.Contains(e.value.text, "#") {
				continue
			}
			is = is || l.offset(e.value.pos) < at && at < l.offset(e.to)
		}
	})
	return is
}
