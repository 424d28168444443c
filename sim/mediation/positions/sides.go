package positions

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// This file reads marks for and against.

// side is a mark, as the word of ours that it stands for.
type side struct {
	stance
	kind sideKind
}

type sideKind int

const (
	noSide      sideKind = iota
	neutralSide          // such as "abstains"; "Neutral" can also be a value
	likelySide           // yes, no and 1, which can also be values
	plainSide            // a tick, "against", "refuses"
)

const degree = `(?:(?:strongly|fully|mostly|somewhat|tends? to) )?`

var (
	forMark = anyOf(`[✓✔☑✅√👍🟢]|\+|` + degree + `(?:for|in favou?r|pro|agrees?|supports?|supported|supportive|backs|approves?|yea|aye)|` +
		`dafür|stimme zu|zustimmung|pour|d'accord|a favor|favorevole|eens|voor|за`)
	againstMark = anyOf(`[✗✘✕✖×❌❎☒👎🔴🚫]|` + degree + `(?:against|contra|con|disagrees?|opposes?|opposed|not in favou?r|does not support|nay)|` +
		`dagegen|stimme nicht zu|ablehnung|contre|pas d'accord|en contra|contrario|oneens|tegen|против|проти`)
	neutralMark = anyOf(`[~±○◯⚪🟡➖o]|neutral|neutre|neither(?: agree nor disagree)?|abstains?|abstained|abstention|absent|did not vote|not voting|enthaltung|geen van beide`)
	yesMark     = anyOf(`yes|y|true|ja|oui|s[ií]|да|так`)
	noMark      = anyOf(`no|n|false|nein|nee|non|нет|ні`)
	markAside   = grid.Pattern(`\x{fe0f}|(?: ?\[\w{1,3}\])+$|[*†.!]+$`) // and marks of footnotes
)

// sideOf reads a key without regard to the rest of the sheet.
func sideOf(word string) side {
	const longest = 60
	if len(word) > longest {
		return side{}
	}
	word = markAside().ReplaceAllString(word, "")
	s := stanceOf(word)
	if s.word != "" && s.rest == "" {
		return side{s, plainSide}
	}
	is, isNot := stance{accepts: true, unsure: s.unsure, word: word}, stance{refuses: true, unsure: s.unsure, word: word}
	switch rest := s.rest; {
	case s.word != "":
	case forMark().MatchString(rest):
		return side{is, plainSide}
	case againstMark().MatchString(rest):
		return side{isNot, plainSide}
	case yesMark().MatchString(rest):
		return side{is, likelySide}
	case noMark().MatchString(rest):
		return side{isNot, likelySide}
	case neutralMark().MatchString(rest):
		return side{stance{word: word}, neutralSide}
	}
	if sign, after, twice := strings.Cut(word, " "); twice && len([]rune(sign)) == 1 { // a tick before "Yes"
		a, b := sideOf(sign), sideOf(after)
		if a.kind != noSide && b.kind != noSide && a.accepts == b.accepts && a.refuses == b.refuses {
			return side{b.stance, a.kind}
		}
	}
	return side{}
}

// marking is how a sheet marks for and against. Some signs have a meaning only beside others.
type marking struct {
	ticks, plus, otherFor bool // it has ✓, +, and any mark for something but x
	pluses                bool // it has +, ++ or the like, so a minus may be a position
	scale                 bool // it has numbers such as 2 or 0.5, so 1, 0 and -1 are no marks
	likely                bool // 1 is a mark, and so are yes and no beside a few other words
	mostly                bool // it has hardly any words
	side                  func(word string) side
	seen                  [3][]string
}

// markingOf looks at the keys that the parties have in each row.
func markingOf(rows [][]string) *marking {
	const largestOfScale = 10
	m := &marking{}
	m.side = remembered(m.sideOf)
	words := map[string]bool{}
	for _, word := range slices.Concat(rows...) {
		words[word] = true
	}
	for word := range words {
		m.ticks = m.ticks || isTick(word) && !isX(word) && sideOf(word).accepts
		m.plus = m.plus || word == "+"
		m.pluses = m.pluses || word != "" && strings.Trim(word, "+") == ""
		m.otherFor = m.otherFor || sideOf(word).accepts
		n, err := strconv.ParseFloat(strings.Replace(plainNumber(word), ",", ".", 1), 64)
		m.scale = m.scale || err == nil && n != 0 && n != 1 && n != -1 && max(n, -n) <= largestOfScale
	}
	var all tally
	for _, row := range rows {
		t := m.count(row)
		m.likely = m.likely || t[plainSide] > 0 && t.marks() > t[noSide]
		for kind, n := range t {
			all[kind] += n
		}
	}
	m.mostly = all[likelySide]+all[plainSide] > 0 && all.marks() >= 3*all[noSide]
	m.likely = m.likely || m.mostly
	return m
}

// remembered computes once what a key means. Large tables repeat a few words.
func remembered[T any](meaning func(word string) T) func(word string) T {
	known := map[string]T{}
	return func(word string) T {
		x, has := known[word]
		if !has {
			x = meaning(word)
			known[word] = x
		}
		return x
	}
}

func (m *marking) sideOf(word string) side {
	is, isNot := stance{accepts: true, word: word}, stance{refuses: true, word: word}
	switch number := strings.TrimSuffix(plainNumber(word), ".0"); {
	case isX(word) && (m.ticks || m.plus), m.plus && isMinus(word):
		return side{isNot, plainSide}
	case isX(word) && !m.otherFor:
		return side{is, plainSide}
	case m.scale:
	case number == "1", number == "+1":
		return side{is, likelySide}
	case number == "-1":
		return side{isNot, plainSide}
	case number == "0":
		return side{stance{word: word}, neutralSide}
	}
	return sideOf(word)
}

// plainNumber writes a number in the digits 0 to 9. Any other key stays as it is.
func plainNumber(word string) string {
	word = plainSigns(word)
	if strings.ContainsFunc(word, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsDigit(r) }) {
		if n, err := scenarios.ReadNumber(word); err == nil {
			return n.String()
		}
	}
	return word
}

func isMinus(word string) bool { return word == "-" || word == "–" || word == "−" }

// isGrade reports whether a key is a step of a scale such as ++, +, +/- and --. A lone minus can also be a gap.
func isGrade(word string) bool { return !isBlank(word) && strings.Trim(word, "+-–−±/ ") == "" }

// tally counts cells by the kind of their marks.
type tally [plainSide + 1]int

func (t tally) marks() int { return t[neutralSide] + t[likelySide] + t[plainSide] }

func (m *marking) count(row []string) (t tally) {
	for _, word := range row {
		if kind := m.side(word).kind; kind != noSide || !isBlank(word) {
			t[kind]++
		}
	}
	return t
}

// isRow reports whether the parties' keys in a row are marks. In a sheet of marks, half of them are enough.
func (m *marking) isRow(row []string, allAreMarks bool) bool {
	t := m.count(row)
	switch {
	case t[noSide] == 0 && slices.ContainsFunc(row, isYesOrNo): // whatever the other rows hold
		return true
	case !m.likely:
		return false
	case t[likelySide]+t[plainSide] == 0:
		return allAreMarks && t[noSide] == 0
	}
	return t.marks() > t[noSide] || t.marks() == t[noSide] && m.mostly
}

// isYesOrNo reports whether a key is a word for yes or no. Unlike a number or a sign, it needs no other row to explain it.
func isYesOrNo(word string) bool { return sideOf(word).kind == likelySide }

// use remembers a mark for the note.
func (m *marking) use(s side, written string) {
	const mostNamed = 5
	i := 2
	if s.accepts || s.needs {
		i = 0
	} else if s.refuses {
		i = 1
	}
	if len(m.seen[i]) < mostNamed && !slices.ContainsFunc(m.seen[i], func(seen string) bool { return strings.EqualFold(seen, written) }) {
		m.seen[i] = append(m.seen[i], written)
	}
}

// note says how the marks were read.
func (m *marking) note(articles int) string {
	var parts []string
	for i, meaning := range []string{"for%s is accepted", "against%s is refused", "neutral%s is unknown"} {
		marks := ""
		if m.seen[i] != nil {
			marks = " (" + strings.Join(terse.Each(slices.Sorted(slices.Values(m.seen[i])), grid.Quoted), ", ") + ")"
		}
		parts = append(parts, fmt.Sprintf(meaning, marks))
	}
	return fmt.Sprintf("Marks were read as yes or no, in %s: %s. No party is known to refuse “no”, so a deal with “no” for "+
		"every term can pass. Where a party insists on yes, write “needs”.", text.Count(articles, "term"), text.Join(parts, "and"))
}
