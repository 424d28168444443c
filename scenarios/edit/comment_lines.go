package edit

import (
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// This file adds and removes entries so that their neighbours keep their comments.

// spliceAmongComments is [Places.splice] for the entry with an index, or -1 for a new one, if comments are in the way.
func (l *Places) spliceAmongComments(parent *syntax.Node, i int, e *Edit, added string, followed bool) (s splice, ok bool) {
	isList, last := parent.Kind == syntax.List, parent.Entries[len(parent.Entries)-1]
	lastEnd, hasComma, isLastCommented := l.endOfComment(last)
	switch {
	case l.keepsLines && parent.Flow:
	case i < 0 && (isList || e.Last || len(e.Path) == 1):
		if !hasComma {
			s = splice{l.endOf(last, true), lastEnd, "," + l.text[l.endOf(last, true):lastEnd] + l.newLine(l.offset(last.Pos)) + added}
		} else {
			s = splice{lastEnd, lastEnd, l.newLine(l.offset(last.Pos)) + added + ","}
		}
		return s, parent.Flow && isLastCommented && l.hasBrackets(parent)
	case i < 0, len(e.Values) > 0 && e.Before && isList:
		next := parent.Entries[max(i, 0)]
		top, found := l.commentsAbove(parent, next)
		if parent.Flow {
			added += ","
			found = found || i > 0 && l.commentsIn(l.endOf(parent.Entries[i-1], true), top) != nil
		}
		return splice{top, top, l.text[l.lineStart(l.offset(next.Pos)):l.offset(next.Pos)] + added + "\n"}, found && (i <= 0 || parent.Flow)
	case len(e.Values) > 0:
		return l.replacedWithComments(parent, parent.Entries[i], e)
	case e.KeepComments, isList && i == 0 && !followed: // the latter is an error
	case parent.Flow:
		return l.removedFromBrackets(parent, i), l.hasBrackets(parent) && (isLastCommented || l.commentsIn(l.offset(parent.Pos), l.offset(last.To)) != nil)
	default:
		entry := parent.Entries[i]
		top, found := l.commentsAbove(parent, entry)
		if i == 0 && !followed {
			return splice{top, l.endOf(entry, false), l.text[l.lineStart(l.offset(entry.Pos)):l.offset(entry.Pos)] + "{}"}, found
		}
		if !followed {
			return splice{top - 1, l.endOf(entry, false), ""}, found
		}
		return splice{top, l.endOf(entry, false) + 1, ""}, found
	}
	return s, false
}

// hasBrackets tells {a: b} from the mapping in [a: b].
func (l *Places) hasBrackets(n *syntax.Node) bool { return n.Pos != n.Entries[0].Pos }

func (l *Places) lineStart(at int) int { return strings.LastIndexByte(l.text[:at], '\n') + 1 }

// commentsAbove returns where the comment lines directly above an entry begin, if it begins its line and has some.
// A comment above the first key of the file, or of an item, is about all of that.
func (l *Places) commentsAbove(parent *syntax.Node, e syntax.Entry) (top int, found bool) {
	start := l.offset(e.Pos)
	top = l.lineStart(start)
	before := strings.TrimSpace(l.text[top:start])
	if parent.Kind == syntax.List {
		_, size := utf8.DecodeRuneInString(before) // its own dash; a second one begins the list around it
		before = strings.TrimLeft(before[:size], dashes) + before[size:]
	}
	if before != "" || e.Pos == l.root.Entries[0].Pos {
		return top, false
	}
	for top > 0 {
		above := l.lineStart(top - 1)
		if !strings.HasPrefix(strings.TrimSpace(l.text[above:top]), "#") || l.commentsIn(above, top) == nil {
			break
		}
		top, found = above, true
	}
	return top, found
}

// endOfComment returns the end of the line in which an entry in brackets ends, if only a comma and a comment follow it.
func (l *Places) endOfComment(e syntax.Entry) (end int, hasComma, found bool) {
	end = l.endOf(e, false)
	rest, hasComma := strings.CutPrefix(strings.TrimSpace(l.text[l.endOf(e, true):end]), ",")
	return end, hasComma, strings.HasPrefix(strings.TrimSpace(rest), "#")
}

// removedFromBrackets returns the removal of an entry from brackets that contain comments. It takes its comma along,
// and its comments unless it shares its line with another entry.
func (l *Places) removedFromBrackets(parent *syntax.Node, i int) splice {
	e := parent.Entries[i]
	s := splice{from: l.offset(e.Pos), to: l.endOf(e, true)}
	if rest := strings.TrimLeft(l.text[s.to:], " "); strings.HasPrefix(rest, ",") {
		s.to = len(l.text) - len(strings.TrimLeft(rest[1:], " "))
	}
	sharesLine := i > 0 && parent.Entries[i-1].To.Line == e.Pos.Line
	if end, _, found := l.endOfComment(e); found && !sharesLine {
		s.to = end
	}
	if top, _ := l.commentsAbove(parent, e); strings.TrimSpace(l.text[l.lineStart(s.from):s.from]) == "" && l.text[s.to] == '\n' {
		s.from, s.to = top, s.to+1
	}
	return s
}
