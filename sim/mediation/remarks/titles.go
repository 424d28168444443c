// Package remarks tells what may be an analyst's private words from what is an issue or a value. The import
// and the filter of a party's version both ask it, so a file is as safe whichever release has imported it.
// The package sees only text, and knows neither scenarios nor spreadsheets.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package remarks

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

const limitWords = `(?:` + FallbackWords + `|` + BottomLineWords + `)`

var (
	// numbered matches a title such as "7. Membership", "3.1 Roads" or "12a) Ports", but not "30 days".
	numbered = grid.Pattern(`^(?:(\d+(?:\.\d+)*[a-z]?)[.):]|(\d+(?:\.\d+)+)) +(\S.*)$`)
	// besideRemarks matches what says whose remarks they are, or follows their name: "Our", "(do not share)".
	besideRemarks = grid.Pattern(`^(?:the )?(?:our|my|\S+['’]s) |(?: ?[(（:]| [–—-] ).*$`)
	// limitTitle matches "North fallback" and "Fallback: border", but not "Fallback mechanism".
	limitTitle = grid.Pattern(`\b` + limitWords + `(?: positions?)?[)）:]?$|^` + limitWords + `(?: of |:| [–—-] | ?[(（])`)
)

// Key is the same for two spellings of a title.
func Key(s string) string { return norm.NFC.String(strings.ToLower(text.OneLine(textfile.Plain(s)))) }

// CutNumber divides a title on one line into its number, if it has one, and its heading.
func CutNumber(title string) (number, heading string) {
	if m := numbered().FindStringSubmatch(title); m != nil {
		return m[1] + m[2], m[3]
	}
	return "", title
}

func keyOfHeading(title string) string {
	_, heading := CutNumber(text.OneLine(title))
	return Key(heading)
}

func hasRemarkWord(head string) bool {
	return Head().MatchString(head) || NotesWord().MatchString(head) || AnalystWord().MatchString(head)
}

// wordsBeside returns the words of a key but for those of an analyst.
func wordsBeside(head string) []string {
	return strings.FieldsFunc(AnalystWord().ReplaceAllString(head, ""), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) })
}

// Are reports whether a title has no words but those for remarks: "Our assessment", "Internal notes".
func Are(title string) bool {
	head := keyOfHeading(title)
	if !hasRemarkWord(head) {
		return false
	}
	others := slices.DeleteFunc(wordsBeside(besideRemarks().ReplaceAllString(head, "")), hasRemarkWord)
	return len(others) == 0 || len(wordsBeside(head)) == 0
}

// NamesLimit reports whether a title is one such as "Red lines", "North fallback" or "BATNA".
func NamesLimit(title string) bool {
	head := keyOfHeading(title)
	isWalkAway := WalkRow().MatchString(head) || LikeWalkRow().MatchString(head) && head != "threshold"
	return MentionsRedLine(head) || limitTitle().MatchString(head) || isWalkAway
}

// MayBe reports whether a row could hold remarks or limits, and no issue: "Risk assessment", "Private property".
func MayBe(title string) bool {
	head := keyOfHeading(title)
	return Are(title) || NamesLimit(title) || hasRemarkWord(head) && !isIssueTitle(head)
}

// isIssueTitle reports whether a word such as "internal" belongs to an issue: "Internal security". "Border notes" is none.
func isIssueTitle(head string) bool {
	words := strings.Fields(head)
	return IssueWord().MatchString(head) && !hasRemarkWord(words[len(words)-1])
}
