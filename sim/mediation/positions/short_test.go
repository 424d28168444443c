package positions_test

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// This file writes what a sheet gives in few words, so that hundreds of results can be read. It shortens only
// what has exactly the usual form, so any other change shows.

var (
	namedKey   = regexp.MustCompile(`(?m)^  ([^\s:]+[ '’][^:\n]+):\n`)
	deeperLine = regexp.MustCompile(`\n {4,}`)
	plainParty = regexp.MustCompile(`(?m)^(\S+): name: (\S+) (policy: \{\}\n)?`)
	madePaper  = regexp.MustCompile(`(?m)^paper-of-(\S+): title: Position of (\S+) working: true terms:`)
	proposal   = regexp.MustCompile(`\n- \{at: 0h, propose: (\S+), by: (\S+)\}`)
	titledID   = regexp.MustCompile(`([{ ])([^{ ]+): ([^,{}]+)`)
	titledTerm = regexp.MustCompile(`(?m)^(\S+): \{title: ([^,\n]+), (.*)\}$`)
)

var usualLines = strings.NewReplacer(
	"scenario: positions\n", "", "\ntitle: Positions\n", "\n", "format: 2\n", "", "\ncapitals:\n", "", "\nterms:\n", "", "\nplans:\n", "",
	"mediator: {name: Mediator, role: mediator} # proposes each draft, and does not vote\n", "",
	"mediator: {name: Mediator, role: mediator} # proposes each private draft that is not a party’s position, and does not vote\n", "",
	"\nprocedures:\nsigning: stages: [{", "", ", rule: unanimous, window: 15d}]", "",
	"\nscript:", "script:", "\nunread: # the briefing quotes these words, and nothing is computed from them\n", "", "\n- {", "\nunread {",
)

// isIDOf reports whether an id is a title in small letters and with hyphens.
func isIDOf(id, title string) bool { return id == strings.ToLower(strings.ReplaceAll(title, " ", "-")) }

// without replaces each match of a pattern by what a function makes of its groups.
func without(text string, pattern *regexp.Regexp, short func(m []string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(match string) string { return short(pattern.FindStringSubmatch(match)) })
}

// withIDs writes the parties and drafts whose ids are derived as the others are written: with id and name.
func withIDs(text string) string {
	capitals, _, _ := strings.Cut(text, "\nterms:\n")
	for _, m := range namedKey.FindAllStringSubmatch(text, -1) {
		key := map[bool]string{true: "name", false: "title"}[strings.Contains(capitals, m[0])]
		id := scenarios.IDFrom(m[1])
		text = strings.Replace(text, m[0], fmt.Sprintf("  %s:\n    %s: %s\n", id, key, m[1]), 1)
		reference := regexp.MustCompile(`(propose: |by: |party: |members: \[(?:[^\]]*, )?)` + regexp.QuoteMeta(m[1]) + `([,}\]])`)
		text = reference.ReplaceAllString(text, "${1}"+id+"${2}")
	}
	return text
}

// folded gives each party, article and draft of a scenario one line. An id is left out if its title tells it.
func folded(text string) string {
	text = strings.ReplaceAll(deeperLine.ReplaceAllString(withIDs(text), " "), "\n  ", "\n")
	text = without(text, proposal, func(m []string) string {
		if m[1] == "paper-of-"+m[2] || m[2] == "mediator" {
			return " " + m[1]
		}
		return " " + m[1] + " by " + m[2]
	})
	text = strings.Replace(text, "\ntitle: Positions\n", "\n", 1)
	text = strings.ReplaceAll(usualLines.Replace(text), "\n- {", "\nunread {")
	text = without(text, plainParty, func(m []string) string {
		switch {
		case !isIDOf(m[1], m[2]):
			return m[0]
		case m[3] != "":
			return ""
		}
		return m[2] + ": "
	})
	text = without(text, madePaper, func(m []string) string {
		if !isIDOf(m[1], m[2]) {
			return m[0]
		}
		return m[2] + " asks"
	})
	return without(text, titledTerm, func(m []string) string {
		values := without(m[3], titledID, func(m []string) string {
			if !isIDOf(m[2], m[3]) {
				return m[0]
			}
			return m[1] + m[3]
		})
		if !isIDOf(m[1], m[2]) {
			m[2] += " (" + m[1] + ")"
		}
		return m[2] + " = " + values
	})
}

var usualColumns = strings.NewReplacer("party: a party, and its assumed position", "assumed", "party: a party that", "party that",
	"party: a party about which nothing is known", "silent party", "value: their values", "values", "draft: a draft", "draft", "notes: notes, which are not read", "notes",
	"article: a term", "issue", "party: the parties", "parties", "article: the terms", "issues", "position: the positions", "positions",
	", which have no effect without the row “Walks away below”", ", in vain", " (or article)", "°")

func columnsOf(s *positions.Sheet) string {
	var all []string
	for _, c := range s.Columns {
		says := fmt.Sprintf("%s %s = %s: %s", c.Name, c.Heading, c.Role, c.Says)
		if c.Doubt != "" {
			says += ". " + c.Doubt
		}
		if c.Instead != "" {
			says += " (or " + string(c.Instead) + ")"
		}
		all = append(all, strings.TrimSuffix(usualColumns.Replace(says), " = : "))
	}
	has := map[bool]string{true: " with walk-aways"}[s.HasWalkAways] + map[bool]string{true: " with wording"}[s.HasWording]
	return strings.TrimSpace(fmt.Sprintf("layout %s%s: %s", s.Layout, has, strings.Join(all, " | "))) + "\n"
}

// usualNotes have a tag each. They stand together in the last line.
var usualNotes = strings.NewReplacer(
	"A position in words is your assumption, so only that party’s own copy shows it. If a party has proposed this exact wording, say so after its name: ", "#assumed ",
	"A position says what a party wants, not what it refuses. For a need, write (red line) after it. If anything will do, leave the cell empty.", "#wants",
	"Nothing has been proposed. Each plan is tried out on the first day.", "#untabled",
	"All parties must accept within 15 days.", "#15d",
	"A mediator proposes each draft on the first day, and does not vote.", "#mediator",
	"Each party proposes its own paper on the first day. A mediator proposes any other draft, and does not vote.", "#papers",
	"No proposer is named for ", "#private ", ". To propose a private draft, write (by the mediator) or (by PARTY) after its name.", "",
	"The sheet has no draft, so a private draft was added. It sets each term to yes, the lowest number, or the first value alphabetically.", "#alphabet",
	"Your briefing quotes ", "#quotes ", " that Parley could not read.", "",
	"Marks were read as yes or no, in ", "#marks in ",
	". No party is known to refuse “no”, so a deal with “no” for every term can pass. Where a party insists on yes, write “needs”.", "",
)

func notesOf(notes []string) (text string) {
	var tags []string
	for _, note := range notes {
		if short := usualNotes.Replace(note); strings.HasPrefix(short, "#") {
			tags = append(tags, short)
		} else {
			text += note + "\n"
		}
	}
	if tags != nil {
		text += strings.Join(tags, " ") + "\n"
	}
	return text
}
