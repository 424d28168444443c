package positions

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// The patterns of this file are for keys.

// nameOf can follow a heading: "Party name".
const nameOf = `(?:[ _:]+(?:name|title|titel|text|area|label))?`

type pattern = func() *regexp.Regexp

func key(s string) string { return remarks.Key(s) }

func isOneOf(cell string, words ...string) bool { return slices.Contains(words, key(cell)) }

// anyOf matches one of some words, and nothing else but a colon.
func anyOf(words string) pattern { return grid.Pattern(`^(?:` + words + `):?$`) }

// Headings. Of several columns that could have the articles, the first pattern wins.
var (
	articleHeads = []pattern{anyOf(`articles?|term|issue`),
		anyOf(`(?:\pL+ )?(?:issues?|questions?|statement|thesis|these|stelling|item|clause|provision|motion|resolution|measure|policy|artikel|art[ií]culo|статья|стаття|вопрос|питання|المادة)` + nameOf),
		anyOf(`(?:\pL+ )?(?:topics?|subject|area|thema|sujet|th[èe]se|thème|tema)` + nameOf)}
	issueHead        = anyOf(`(?:key )?issues?|articles?`) // no single issue has such a title
	plainArticleHead = anyOf(`terms?|topics?|questions?`)  // beside Party, a title such as Foreign policy is one issue
	valueHeads       = []pattern{anyOf(`values?|options?`), anyOf(`valeur|wert|valor|значение|значення|вариант|варіант|القيمة`)}

	numberHead  = anyOf(`#|no\.?|nr\.?|n[°º]|№|num\.?|number|id|art\.?|\pL+[ _:]+(?:id|no\.|nr\.?)`)
	wordingHead = anyOf(`wording`)
	partiesHead = anyOf(`(?:(?:political )?(?:party|parties)|country|countries|(?:member[ _])?states?|actors?|sides?|stakeholders?|delegations?|` +
		`candidates?|partei|parti|partido|partij|pays|país|страна|сторона)` + nameOf)
	plainPartyHead = anyOf(`party|country`)                                 // no single party has such a name
	memberHead     = anyOf(`name|member|group|faction|organi[sz]ation|who`) // the parties, in the long layout
	positionHead   = anyOf(`(?:position|stance|answer|response|vote|opinion|view|support|antwort|réponse|posición|позиция)(?:: position)?`)
	pointsHead     = anyOf(`points|score`)
	aboutPartyHead = anyOf(`(?:grand )?total|sum|average|score|capability|salience|power|weight|influence|leader|seats|votes|members|ideology|region|continent|population|code|iso.*|abbreviation|flag|logo|type|founded|website|(?:full |short )?name|group|bloc|date|updated`)
	draftHead      = grid.Pattern(`(?:^|[ (-])(?:drafts?|proposals?|papers?|plan|text|memorandum|framework|version|offer|entwurf|projet|borrador|проект|المسودة)(?:$|[ :,)\d])`)
	bridgeHead     = grid.Pattern(`\b(?:bridg(?:e|es|ing)|compromises?|landing|middle ground|alternatives?|ideas?)\b`)
	doubtHead      = anyOf(`(?:priority|range|importance|salience|weight|rank|total|sum|average|difference|gap|batna|score|points|status|certainty|likelihood|` +
		`date|deadline|updated|owner|category|section|chapter|theme|topic|ref\.?|reference|page|evidence|rationale|reason|description|explanation)` +
		`(?: points| score| level)?(?: ?[(（].*[)）])?`)

	author     = grid.Pattern(`(?i)^(.*[^ ]|) ?[(（]by (.+)[)）]$`) // for a heading as it is written
	assumedFor = grid.Pattern(`(?i)^(.*?) ?[(（]assumed for (.+)[)）]$`)
)

// Rows that have no value.
const walksAway = "Walks away below"

var (
	sumRow      = anyOf(`(?:grand |sub-?)?totals?(?: points| score)?|sum|summe|gesamt|итого|всего|average|(?:max\.?|maximum) (?:points|score)`)
	footnoteRow = grid.Pattern(`^(?:(?:sources?|notes?|n\.?b\.?|legend|key|updated|as of)(?: \d)?:|[*†‡¹²³]|\[\d+\] )`)
	sectionRow  = grid.Pattern(`^(?:(?:part|section|chapter) \w+\b|(?:[a-z]|[ivx]+)[.)] )`)
)

func isWalkRow(word string) bool {
	return remarks.WalkRow().MatchString(word) || remarks.LikeWalkRow().MatchString(word)
}

// isX reports whether a key is the letter x. Some Cyrillic and Greek letters look like it.
func isX(word string) bool { return word == "x" || word == "х" || word == "χ" }

// isTick reports whether a key marks the value of a draft.
func isTick(word string) bool {
	return isX(word) || slices.Contains([]string{"×", "✓", "✔", "☑", "☒", "✅", "√", "true"}, strings.TrimSuffix(word, "\ufe0f"))
}

func isBlank(word string) bool { return slices.Contains([]string{"", "-", "–", "—"}, word) }

// isUnticked reports whether a key in the column of a draft marks nothing.
func isUnticked(word string) bool { return isBlank(word) || word == "false" || word == "☐" }

// isMark reports whether a key is what drafts and parties have in their cells.
func isMark(word string) bool {
	s := stanceOf(word)
	return isTick(word) || isUnticked(word) || unknown().MatchString(word) || s.word != "" && (s.rest == "" || isNumeral(s.rest)) || isNumeral(word) || sideOf(word).kind == plainSide
}

// isNumeral reports whether a key has digits and no letter.
func isNumeral(word string) bool {
	return strings.ContainsFunc(word, unicode.IsDigit) && !strings.ContainsFunc(word, unicode.IsLetter)
}

// isPosition reports whether a key is a tick, or only a word such as "refuses".
func isPosition(word string) bool {
	s := stanceOf(word)
	return isTick(word) || s.word != "" && s.rest == ""
}

// isLimitText reports whether a key begins like a limit beside a value: "refuses 20", "max 600k", "only with …".
func isLimitText(word string) bool {
	s := stanceOf(word)
	op, number := scenarios.SplitComparison(s.rest)
	number, _ = cutUnit(number)
	return s.word != "" && s.rest == "" || number != "" && (s.word != "" || op != terms.OpIn) || tradeStart().MatchString(word)
}

var unknown = anyOf(`\?+|n/?a|n\.a\.|tb[dc]|unknown|unclear|not known`)

// stance is a party's cell, in its parts.
type stance struct {
	refuses, needs, accepts bool
	unsure                  bool
	word                    string // as it is written
	rest                    string // points, or a limit on a number
}

var stanceWord = grid.Pattern(`^(?:(refuse[sd]?|red[ -]?line|reject(?:s|ed)?|veto(?:es|ed)?|unacceptable)|(need(?:s|ed)?|must(?:[ -]have)?|require[sd]?)|` +
	`((?:(?:could|can|would) )?accept(?:s|ed|able)?|ok(?:ay)?|prefer(?:s|red)?))(?:$|[\s,;:]+|([^\pL]))`)

var questionMarks = strings.NewReplacer("(?)", "", "（?）", "", "?", "", "؟", "")

func stanceOf(word string) stance {
	word = strings.Map(func(r rune) rune {
		if r >= '！' && r <= '～' { // as a keyboard for Chinese or Japanese types them
			return r - '！' + '!'
		}
		return r
	}, word)
	s := stance{rest: strings.TrimSpace(questionMarks.Replace(word))}
	s.unsure = s.rest != word
	if m := stanceWord().FindStringSubmatch(s.rest); m != nil {
		s.refuses, s.needs, s.accepts, s.word = m[1] != "", m[2] != "", m[3] != "", m[1]+m[2]+m[3]
		if s.rest = s.rest[len(m[0])-len(m[4]):]; s.rest == "." || s.rest == "!" {
			s.rest = ""
		}
	}
	return s
}

// cell returns what a word records.
func (s stance) cell() (c Cell) {
	switch {
	case s.refuses:
		c.Refuses = s.limit()
	case s.needs:
		c.Needs = s.limit()
	default:
		c.Accepts = s.accepts && !s.unsure
	}
	return c
}

func (s stance) limit() Limit {
	if s.unsure {
		return Unsure
	}
	return Firm
}

// plainBrackets is for finding marks. Names and values keep their full-width brackets.
var plainBrackets = strings.NewReplacer("（", "(", "）", ")")
