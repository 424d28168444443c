package positions

import (
	"strings"

	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/sim/internal/analyst/grid"
	"github.com/parley-sim/parley/sim/internal/analyst/remarks"
	"github.com/parley-sim/parley/sim/report/text"
)

// This file reads the labels by which a heading calls a plan private.

// working is the label of a private draft in an exported sheet, because every release treats it as private.
const working = " (working text)"

const (
	privateWords = `(?:private|confidential|internal|not[ -]proposed)`
	labelGap     = ` ?[ ,，;:/\p{Pd}] ?`
	privateLabel = `(?:draft` + labelGap + privateWords + `|` + privateWords + `(?:` + labelGap + `draft)?)`
	opening      = `[\p{Ps}<＜«‹]`
	closing      = `[\p{Pe}>＞»›]`
	authorWords  = `(?:by|assumed for) `
)

var (
	// privateLabels are for a heading as it is written. Their groups match the text that stays.
	privateLabels = []pattern{
		grid.Pattern(`(?i) ?\p{Pd}* ?` + opening + ` ?` + privateLabel + ` ?` + closing),
		grid.Pattern(`(?i)(\(` + authorWords + `[^()]+?) ?[,;\p{Pd}] ?` + privateLabel + `(\))`),
		grid.Pattern(`(?i)(\()` + privateLabel + labelGap + `(` + authorWords + `)`),
		grid.Pattern(`(?i)\b(non-\pL+|public-private)| ?\p{Pd}+ ?` + privateLabel + `($| ?` + opening + `| \p{Pd})`),
		grid.Pattern(`(?i) \(working text\)$`),
	}

	// A label inside quotation marks belongs to the title, if the heading goes on to say whose plan it is.
	quotedTitle = grid.Pattern(`(?i)^(“.+”)( \((?:` + authorWords + `|working text\)).*)$`)

	planWords = grid.Pattern(`\bdraft\b|not[ -]proposed|\(working text\)`) // unlike "confidential", these never describe a party
)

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
	if rest == labelled {
		return heading, false
	}
	return strings.TrimSpace(title + rest), true
}

func hasPrivateLabel(heading string) bool {
	_, found := cutPrivateLabel(heading)
	return found
}

// unquoted returns a title without the quotation marks that [Draft.heading] has put around it.
func unquoted(title string) string {
	if inner, isQuoted := cutQuotes(title); isQuoted && hasPrivateLabel(inner) {
		return inner
	}
	return title
}

// isPrivate reports whether the heading of a column, or the one above it, has a private label.
func (c *Column) isPrivate() bool { return c.inPrivateGroup || hasPrivateLabel(c.Heading) }

// unlabelled returns the heading of a column without its private labels.
func (c *Column) unlabelled() string {
	rest, _ := cutPrivateLabel(c.Heading)
	return rest
}

// namesPrivatePlan reports whether a heading has a private label, and can only be that of a plan.
func namesPrivatePlan(heading string) bool {
	rest, found := cutPrivateLabel(heading)
	if !found {
		return false
	}
	return planWords().MatchString(key(heading)) || draftHead().MatchString(key(rest)) ||
		author().MatchString(rest) || assumedFor().MatchString(rest)
}

// mayNamePrivatePlan is for positions in words, where the cells of plans and parties look alike. It reports whether
// a heading has a private label, and nothing suggests that it is about a party, or has remarks or bridges.
func (x *guesser) mayNamePrivatePlan(c *Column) bool {
	rest, found := cutPrivateLabel(c.Heading)
	if !found || x.showsRedLines(c) {
		return false
	}
	_, a := splitAspect(rest)
	isAboutParty := a != noAspect || x.look([]string{rest}) == likeParties
	return !isAboutParty && !remarks.AnalystWord().MatchString(key(rest)) && !bridgeHead().MatchString(key(rest))
}
