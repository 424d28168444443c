package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// This file reads the words by which a heading calls a plan private. A label is set off from the title, and is
// cut from it. A phrase within the title stays there, and counts only if the heading names no proposer.

// working is the label of a private draft in an exported sheet, because every release treats it as private.
const working = " (working text)"

const (
	notProposed   = `not[ _\p{Pd}](?:yet[ _\p{Pd}]|[(（]yet[)）] )?proposed`
	privatePhrase = `(?:strictly |highly |for )?(?:private|confidential|internal[ _\p{Pd}]use|` + notProposed + `)`
	privateWords  = `(?:` + privatePhrase + `|internal)` // among other words, "internal" is usually about the plan's subject
	publicWords   = `non-\pL+|public-private`
	labelGap      = ` ?[ ,，;:/\p{Pd}] ?`
	privateLabel  = `(?:draft` + labelGap + privateWords + `|` + privateWords + `(?:` + labelGap + `draft)?)`
	opening       = `[\p{Ps}<＜«‹]`
	closing       = `[\p{Pe}>＞»›]`
	noBracket     = `[^\p{Ps}<＜«‹\p{Pe}>＞»›]`
	dashes        = `(?: \p{Pd}+ ?|\p{Pd}+ |[–—―]|--)` // but no hyphen within a word
	authorWords   = `(?:by|assumed for) `
)

var (
	// privateLabels are for a heading as it is written. Their groups match the text that stays.
	privateLabels = []pattern{
		grid.Pattern(`(?i) ?\p{Pd}* ?` + opening + ` ?` + privateLabel + ` ?` + closing),
		grid.Pattern(`(?i)([(（]` + authorWords + `[^()（）]+?) ?[,;\p{Pd}] ?` + privateLabel + `([)）])`),
		grid.Pattern(`(?i)([(（])` + privateLabel + labelGap + `(` + authorWords + `)`),
		grid.Pattern(`(?i)\b(` + publicWords + `)| ?\p{Pd}+ ?` + privateLabel + `($| ?` + opening + `| \p{Pd})`),
		grid.Pattern(`(?i)(?: \(| ?（)working text[)）]$`),
	}

	// A label inside quotation marks belongs to the title, if the heading goes on to say whose plan it is.
	quotedTitle = grid.Pattern(`(?i)^(“.+”)((?: \(| ?（)(?:` + authorWords + `|working text[)）]).*)$`)

	// Unlike "confidential", these never describe a party.
	planWords = grid.Pattern(`\bdraft\b|` + notProposed + `|[(（]working text[)）]`)

	anyPrivatePhrase = grid.Pattern(`(?:^|\PL)` + privatePhrase + `(?:ly)?(?:$|\PL)`)
	publicWord       = grid.Pattern(`\b(?:` + publicWords + `)`)
	afterPrivate     = grid.Pattern(`\bprivate[ -](\pL+)`)
	labelWord        = anyOf(`and|do|for|not|only|to|until|use|copy|working`)

	// outerPhrase matches the phrase in "Confidential: Plan B" and in "Plan B, not proposed".
	outerPhrase = grid.Pattern(`(?i)^` + privatePhrase + `(?:[:,;]|` + dashes + `)|[:,;] ?` + privatePhrase + `$`)
	// inBrackets allows for one more level of brackets inside.
	inBrackets  = grid.Pattern(` ?\p{Pd}* ?` + opening + `(?:` + noBracket + `|` + opening + noBracket + `*` + closing + `)*` + closing)
	partGap     = grid.Pattern(` ?(?:[,，;:/]|` + dashes + `|` + opening + `|` + closing + `) ?`)
	dash        = grid.Pattern(dashes)
	authorPart  = grid.Pattern(`(?i)^` + authorWords)
	authorLabel = grid.Pattern(`(?i) ?[(（]` + authorWords + `[^()（）]*[)）]`)
)

// hasPrivatePhrase reports whether a text has "private", "confidential", "internal use" or "not (yet) proposed".
func hasPrivatePhrase(words string) bool {
	return anyPrivatePhrase().MatchString(publicWord().ReplaceAllString(key(words), ""))
}

// mayBePartyName reports whether the only such phrase in a text is like that of "Private sector".
func mayBePartyName(words string) bool {
	m := afterPrivate().FindStringSubmatch(key(words))
	if m == nil || labelWord().MatchString(m[1]) || draftHead().MatchString(m[1]) {
		return false
	}
	return !hasPrivatePhrase(strings.Replace(key(words), m[0], "", 1))
}

// cutPrivateBrackets returns what stays of a text in brackets. If it has a private phrase, that is only the author.
func cutPrivateBrackets(brackets string) string {
	parts, kept := partGap().Split(brackets, -1), ""
	isAuthor := func(part string) bool {
		return authorPart().MatchString(part) && (!hasPrivatePhrase(part) || mayBePartyName(part))
	}
	if i := slices.IndexFunc(parts, isAuthor); i >= 0 {
		kept, parts[i] = " ("+parts[i]+")", ""
	}
	if !hasPrivatePhrase(strings.Join(parts, " ")) {
		return brackets
	}
	return kept
}

// cutPrivateEnding cuts a heading at the last dash before a private phrase. The author stays.
func cutPrivateEnding(heading string) string {
	by := authorLabel().FindString(heading)
	title := strings.Replace(heading, by, "", 1)
	if !hasPrivatePhrase(title) {
		return heading
	}
	starts := dash().FindAllStringIndex(title, -1)
	for i, part := range dash().Split(title, -1)[1:] {
		if hasPrivatePhrase(part) {
			return title[:starts[i][0]] + by
		}
	}
	return heading
}

// cutPrivateLabel returns a heading without the labels that call it private, and reports whether it had one.
func cutPrivateLabel(heading string) (rest string, found bool) {
	title, labelled := "", text.OneLine(textfile.Plain(heading))
	if m := quotedTitle().FindStringSubmatch(labelled); m != nil {
		title, labelled = m[1], m[2]
	}
	rest = labelled
	for _, label := range privateLabels {
		rest = label().ReplaceAllString(rest, "$1$2")
	}
	if hasPrivatePhrase(rest) {
		rest = cutPrivateEnding(inBrackets().ReplaceAllStringFunc(rest, cutPrivateBrackets))
	}
	if rest == labelled && !author().MatchString(rest) {
		rest = outerPhrase().ReplaceAllString(rest, "")
	}
	if rest == labelled {
		return heading, false
	}
	return strings.TrimSpace(title + rest), true
}

func hasPrivateLabel(heading string) bool {
	_, found := cutPrivateLabel(heading)
	return found
}

// saysPrivate reports whether a heading, if it is that of a plan, makes the plan private.
func saysPrivate(heading string) bool {
	if hasPrivateLabel(heading) {
		return true
	}
	if m := author().FindStringSubmatch(heading); m != nil {
		_, afterAuthor, _ := strings.Cut(plainBrackets.Replace(m[2]), ")")
		return hasPrivatePhrase(afterAuthor)
	}
	if m := assumedFor().FindStringSubmatch(heading); m != nil {
		_, isQuoted := cutQuotes(m[1])
		return !isQuoted && m[1] != positionOf(&Party{Name: m[2]}) && hasPrivatePhrase(m[1])
	}
	return hasPrivatePhrase(heading)
}

// labelSuggestsPlan reports whether a heading has a private label, other than one such as "(private sector)".
func labelSuggestsPlan(heading string) bool {
	return hasPrivateLabel(heading) && !mayBePartyName(heading)
}

// unquoted returns a title without the quotation marks that [Draft.heading] has put around it.
func unquoted(title string) string {
	if inner, isQuoted := cutQuotes(title); isQuoted && saysPrivate(inner) {
		return inner
	}
	return title
}

// isPrivate reports whether the heading of a column, or the one above it, makes a plan private.
func (c *Column) isPrivate() bool { return c.inPrivateGroup || saysPrivate(c.Heading) }

// unlabelled returns the heading of a column without its private labels.
func (c *Column) unlabelled() string {
	rest, _ := cutPrivateLabel(c.Heading)
	return rest
}

// namesPrivatePlan reports whether a heading says that it is private, and can only be that of a plan.
func namesPrivatePlan(heading string) bool {
	if !saysPrivate(heading) {
		return false
	}
	rest, _ := cutPrivateLabel(heading)
	return planWords().MatchString(key(heading)) || draftHead().MatchString(key(rest)) ||
		author().MatchString(rest) || assumedFor().MatchString(rest)
}

// mayNamePrivatePlan is for positions in words, where the cells of plans and parties look alike. It reports whether
// a heading has a private label, and nothing suggests that it is about a party, or has remarks or bridges.
func (x *guesser) mayNamePrivatePlan(c *Column) bool {
	if !labelSuggestsPlan(c.Heading) || x.showsRedLines(c) {
		return false
	}
	rest := c.unlabelled()
	_, a := splitAspect(rest)
	return a == noAspect && !remarks.AnalystWord().MatchString(key(rest)) && !bridgeHead().MatchString(key(rest))
}
