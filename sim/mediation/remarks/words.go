package remarks

import (
	"regexp"

	"github.com/parley-sim/parley/sim/mediation/grid"
)

func anyOf(words string) func() *regexp.Regexp { return grid.Pattern(`^(?:` + words + `):?$`) }

// These patterns are for keys: see [Key].
var (
	// Head matches a heading that is just a word for remarks.
	Head = anyOf(`notes?|comments?|remarks?|sources?|references?|refs?\.?(?:\(s\))?|links?|urls?|observations?|commentary`)
	// NotesWord matches such a word among others.
	NotesWord = grid.Pattern(`(?:^|[ (])(?:notes?|comments?|remarks?|sources?|confidence|remarques?|` +
		`bemerkung(?:en)?|notas|примечани[ея]|примітки|ملاحظات)(?:$|[ :,)/])`)
	// AnalystWord matches a word for what an analyst thinks.
	AnalystWord = grid.Pattern(`\b(?:analy(?:sis|st)|assessment|background|context|summary|details?|outlook|prospects?|impact|` +
		`implications?|next steps?|to ?do|follow-up|caveats?|justification|quotes?|` +
		`(?:our|my) (?:view|take|reading|guess|thoughts?)|internal|confidential|private|why|what|where|how|outcome|result|status quo|current (?:law|situation|state))\b`)
	// IssueWord matches a word that is usual in the title of an issue.
	IssueWord = grid.Pattern(`^\d+[.)] |\?$|\b(?:ceasefire|truce|territor|border|zone|monitor|troop|withdraw|prisoner|amnesty|` +
		`sanction|refugee|securit|guarantee|election|status|` +
		`tax|wage|tariff|trade|health|education|immigration|climate|energy|housing|pension|defen[cs]e|rights|aid\b|should\b|must\b|are\b|is\b)`)
	// WalkRow matches the title of the row of walk-aways.
	WalkRow = anyOf(walkWords)
	// LikeWalkRow matches other names for it.
	LikeWalkRow = anyOf(likeWalkWords)
)

// The names of limits, as parts of patterns.
const (
	FallbackWords   = `fall[ -]?backs?`
	BottomLineWords = `bottom lines?`

	walkWords     = `walks?[ -]?away(?: below)?`
	likeWalkWords = `batna|reservation (?:value|point|price)|walk[ -]?away (?:point|value|threshold)|` +
		`minimum (?:points|score)|(?:acceptance |minimum )?threshold(?: points| score| value)?|` +
		`no[ -](?:deal|agreement) (?:points|score|value)`
)
