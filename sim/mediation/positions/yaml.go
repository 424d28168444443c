package positions

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/text"
)

// Scenario writes the sheet as a scenario file, and says in sentences what it assumes where the
// sheet is silent. name gives the id and, if the sheet has none, the title.
func (s *Sheet) Scenario(name string) (file string, defaults []string) {
	ids := IDs{}
	s.name(ids)
	defaults = []string{"A mediator proposes each draft on the first day, and does not vote.",
		"All parties must accept within 15 days."}
	proposes := "each draft"
	if slices.ContainsFunc(s.Drafts, func(d *Draft) bool { return d.By != nil && !d.Working }) {
		proposes = "each draft that no party has proposed"
		defaults[0] = "Each party proposes its own paper on the first day. A mediator proposes any other draft, and does not vote."
	}
	defaults = slices.Insert(defaults, 1, s.howToPropose()...)
	drafts := s.Drafts
	if len(drafts) == 0 {
		drafts = []*Draft{s.firstDraft(ids)}
		defaults = append(defaults, "The sheet has no draft, so a private draft was added. "+
			"It sets each term to yes, the lowest number, or the first value alphabetically.")
	}
	if !slices.ContainsFunc(drafts, func(d *Draft) bool { return !d.Working }) {
		proposes, defaults[0] = "each private draft that is not a party’s position", "Nothing has been proposed. "+
			"Each plan is tried out on the first day."
	}
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	mediator, members := ids.New("mediator", ""), []string{}
	id := IDs{}.New(name, "positions")
	title := cmp.Or(s.Title, text.UpperFirst(id)) // a party's version leaves out a title that is the id
	line("format: 2\nscenario: %s\ntitle: %s", id, scenarios.WriteText(title))
	if s.AsOf != "" {
		line("as_of: %s", scenarios.WriteText(s.AsOf))
	}
	line("\ncapitals:")
	line("  %s: {name: Mediator, role: mediator} # proposes %s, and does not vote", mediator, proposes)
	for _, p := range s.Parties {
		members = append(members, p.inFile())
		s.writeParty(line, p)
	}
	line("\nterms:")
	for _, a := range s.Articles {
		line("  %s: %s", a.ID, a.Definition())
	}
	line("\nprocedures:\n  signing:\n    stages: [{members: [%s], rule: unanimous, window: 15d}]\n\nplans:", strings.Join(members, ", "))
	for _, d := range drafts {
		if line("  %s:", d.inFile()); !isDerived(d.ID, d.Title) {
			line("    title: %s", scenarios.WriteText(d.Title))
		}
		if d.Working {
			line("    working: true")
		}
		line("    terms:")
		for _, a := range s.Articles {
			if value := d.Value(a); value != "" {
				line("      %s: %s", a.ID, value)
			}
		}
	}
	line("\nscript:")
	for _, d := range drafts {
		line("  - {at: 0h, propose: %s, by: %s}", d.inFile(), cmp.Or(d.By, &Party{ID: mediator}).inFile())
	}
	if s.Unread != nil {
		line("\nunread: # the briefing quotes these words, and nothing is computed from them")
	}
	for _, u := range s.Unread {
		x := u.inScenario()
		if p := s.Party(x.Party); p != nil && isDerived(p.ID, p.Name) {
			x.Party = p.Name
		}
		line("  - %s", WriteUnread(x))
	}
	return b.String(), defaults
}

func (s *Sheet) writeParty(line func(string, ...any), p *Party) {
	var scores []string
	for _, a := range s.Articles {
		if points := a.Scores(p.Cells[a]); points != "" {
			scores = append(scores, a.ID+": "+points)
		}
	}
	if line("  %s:", p.inFile()); !isDerived(p.ID, p.Name) {
		line("    name: %s", scenarios.WriteText(p.Name))
	}
	if len(scores) > 0 {
		line("    scores:\n      %s", strings.Join(scores, "\n      "))
	}
	if p.WalkAway != nil {
		line("    walk_away: %s", scenarios.WriteNumber(*p.WalkAway))
	}
	if words := s.wordsByTerm(p.Written); words != "" {
		line("    written: {%s}", words)
	}
	if words := s.wordsByTerm(p.Refers); words != "" {
		line("    refers: {%s} # its redacted copy leaves these rows out", words)
	}
	var policy strings.Builder
	under, hasLimits := "", false
	for _, list := range Lists {
		var items []string
		for _, a := range s.Articles {
			items = append(append(items, a.Items(list, p.Cells[a])...), a.Trades(list, p.Cells[a])...)
		}
		if items == nil {
			continue
		}
		hasLimits = hasLimits || list.Key != "accepts"
		if list.Unsure && under == "" {
			policy.WriteString("\n      unsure:")
			under = "  "
		}
		item := "\n        " + under + "- "
		policy.WriteString("\n      " + under + list.Key + ":" + item + strings.Join(items, item))
	}
	if policy.Len() > 0 && !hasLimits && len(scores) == 0 { // parley check warns if "accepts" stands alone
		policy.WriteString("\n      otherwise: consent")
	}
	line("    policy:%s", cmp.Or(policy.String(), " {}")) // not the word consent, which says that every value suits
}

// Definition writes the article as a term of a scenario file.
func (a *Article) Definition() string {
	all := []string{"title: " + scenarios.WriteText(a.Title)}
	for _, x := range a.Keys() {
		all = append(all, x[0]+": "+x[1])
	}
	if wording := a.Wording(); wording != "" {
		all = append(all, "wording: "+wording)
	}
	if a.withheld != nil {
		all = append(all, fmt.Sprint("withheld: ", *a.withheld))
	}
	return "{" + strings.Join(all, ", ") + "}"
}

// Keys returns the keys of a term that say which values it has, each with its value.
func (a *Article) Keys() [][2]string {
	var values, titled []string
	for _, row := range a.Rows {
		values, titled = append(values, row.Value), append(titled, row.Value+": "+scenarios.WriteText(row.Label))
	}
	switch a.Kind {
	case terms.KindFlag:
		return [][2]string{{"flag", "true"}}
	case terms.KindChoice:
		return [][2]string{{"choice", "{" + strings.Join(titled, ", ") + "}"}}
	case terms.KindDuration:
		return [][2]string{{"duration", "[" + strings.Join(values, ", ") + "]"}}
	case terms.KindQuantity:
		keys := [][2]string{{"quantity", scenarios.WriteNumber(a.Min) + ".." + scenarios.WriteNumber(a.Max)}}
		if a.Step != 0 && !a.stepless {
			keys = append(keys, [2]string{"step", scenarios.WriteNumber(a.Step)})
		}
		if a.Unit != "" {
			keys = append(keys, [2]string{"unit", scenarios.WriteText(a.Unit)})
		}
		return keys
	}
	return nil
}

// Value returns the draft's value of an article as a scenario file writes it, or "".
func (d *Draft) Value(a *Article) string {
	c, set := d.Choices[a]
	if !set {
		return ""
	}
	return cmp.Or(a.Rows[c.Row].Value, scenarios.WriteNumber(c.Number))
}

// Wording writes the language of the article as a scenario file has it, or "" if it has none.
func (a *Article) Wording() string {
	if !slices.ContainsFunc(a.Rows, func(row Row) bool { return row.Wording != a.Rows[0].Wording }) && (a.Kind != terms.KindFlag || a.Rows[0].Wording == "") {
		if a.Rows[0].Wording == "" {
			return ""
		}
		return scenarios.WriteText(a.Rows[0].Wording)
	}
	var all []string
	for i, row := range a.Rows {
		switch {
		case !a.isRange() && row.Wording != "":
			all = append(all, asKey(row.Value)+": "+scenarios.WriteText(row.Wording))
		case a.isRange() && (i+1 == len(a.Rows) || a.Rows[i+1].Wording != row.Wording): // the first that holds is taken
			all = append(all, `"<= `+scenarios.WriteNumber(row.To)+`": `+scenarios.WriteText(row.Wording))
		}
	}
	return "{" + strings.Join(all, ", ") + "}"
}
