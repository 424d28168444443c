package briefing

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Spreadsheet is the positions of a scenario, and what their sender should know first.
type Spreadsheet struct {
	*positions.Sheet
	Notes []string
	Rows  []string // see [Briefing]
	Words []string
	Texts []string

	LeftOut []string // of the mediator's sheet: the names of the capitals that have limits, but no vote and so no column
	Partial []string // of a party's sheet: the titles of the terms on which it lacks a limit of that party
}

// Sheet returns the positions of a scenario as a sheet. Of the options, only Reader, RoleSheet and Without count.
func Sheet(ctx context.Context, s *model.Scenario, o Options) (*Spreadsheet, error) {
	if o.Reader == "" {
		x, err := sheetOf(s, nil)
		if err == nil {
			x.LeftOut = leftOutOf(s, x.Sheet)
		}
		return x, err
	}
	o.Simulated = false
	cut, err := leaveOut(s, o)
	if err != nil {
		return nil, err
	}
	versions, err := playFor(ctx, cut.Scenario, o)
	if err != nil {
		return nil, err
	}
	whole := s
	t := talksFor(cut.Scenario, o, versions) // with the ids of the file, into which the sheet returns
	if o.RoleSheet {
		s = t.book.File
	} else if s = t.forSheet(); len(s.Plans) == 0 {
		return nil, errors.New("no plan has been proposed, and a redacted copy contains only values from proposed plans")
	}
	parties := []string{o.Reader}
	if o.Reader == model.Everyone {
		parties = []string{}
	}
	x, err := sheetOf(s, parties)
	if err != nil {
		return nil, err
	}
	if !o.RoleSheet {
		x.HideEnds()
	}
	if titles := x.RepeatedTitles(); len(titles) > 0 {
		return nil, fmt.Errorf("%s names two things, which a spreadsheet could tell apart only by disclosing an id; "+
			"change one of the two titles", text.Quoted(titles[0]))
	}
	x.Partial = partialIn(x.Sheet, whole, o.Reader)
	sent := *versions[0]
	sent.Scenario = s
	list := outgoing(&sent, o)
	x.Texts, x.Rows, x.Words, x.Notes = list.Texts, list.Rows, list.Words, append(list.Notes, x.Notes...)
	return x, cut.check(s.Charter.Terms)
}

// sheetOf returns a sheet with a note on what it cannot hold. For parties, see [positions.Of].
func sheetOf(s *model.Scenario, parties []string) (*Spreadsheet, error) {
	sh := positions.Of(s, parties)
	if len(sh.Articles) == 0 {
		return nil, errors.New("the scenario has no term with values to choose from, so a spreadsheet would be empty")
	}
	note := "A sheet cannot represent " + text.Join(BeyondSheet(s, sh),
		"or") + ". These are kept if you import the sheet back into its scenario."
	return &Spreadsheet{Sheet: sh, Notes: []string{note}}, nil
}

// leftOutOf names the capitals that have limits or points, but no column in a sheet.
func leftOutOf(s *model.Scenario, sh *positions.Sheet) []string {
	var ids []string
	for _, p := range s.Parties {
		hasLimits := p.Policy != nil && len(p.Policy.RedLines)+len(p.Policy.Needs) > 0
		hasPoints := len(p.Scores) > 0 || p.WalkAway != nil
		if (hasLimits || hasPoints) && sh.Party(p.Capital) == nil {
			ids = append(ids, p.Capital)
		}
	}
	return terse.Each(feasible.Alphabetical(&s.Charter, ids), wording.WordsIn(s).Name)
}

// partialIn names the terms on which a party has a limit that its sheet has no cell for.
func partialIn(sh *positions.Sheet, whole *model.Scenario, party string) (titles []string) {
	policy, w := feasible.PartyOf(whole, party).Policy, wording.WordsIn(whole)
	if policy == nil {
		return nil
	}
	hasRows := func(test terms.Test) bool {
		x := whole.Charter.Term(test.Term)
		i := slices.IndexFunc(sh.Articles, func(a *positions.Article) bool { return a.Title == text.OneLine(x.Name()) })
		if i < 0 || sh.Party(party) == nil || test.Op == terms.OpUnset {
			return false
		}
		lacksRow := func(v terms.Value) bool {
			label := text.OneLine(w.Value(x.ID, v))
			return !slices.ContainsFunc(sh.Articles[i].Rows, func(row positions.Row) bool { return strings.EqualFold(row.Label, label) })
		}
		return feasible.IsRange(x) || !slices.ContainsFunc(test.Values, lacksRow)
	}
	for _, limit := range slices.Concat(policy.RedLines, policy.Needs) {
		for _, test := range limit {
			title := text.Quoted(text.OneLine(whole.Charter.Term(test.Term).Name()))
			isInSheet := positions.IsAbout(limit, test.Term) && hasRows(test)
			if !isInSheet && !slices.Contains(titles, title) {
				titles = append(titles, title)
			}
		}
	}
	return titles
}

// forSheet returns the scenario of a party's version, with the articles of its papers and their authors.
func (t *Talks) forSheet() *model.Scenario {
	isInPaper := func(term string) bool {
		return slices.ContainsFunc(t.said.Versions, func(v *feasible.Version) bool { return feasible.ValueIn(v.Text, term) != nil })
	}
	s := new(*t.book.File)
	s.Charter.Terms = terse.Filter(s.Charter.Terms, func(x terms.Term) bool { return isInPaper(x.ID) })
	for _, p := range t.papers { // the sheet names the author of a paper from its proposal
		s.Script = append(s.Script, model.Step{At: &model.Span{}, By: []string{p.by}, Move: &terms.Move{Verb: terms.VerbPropose, Plan: p.plan.ID}})
	}
	return s
}

// BeyondSheet names the parts of a scenario that its sheet does not hold.
func BeyondSheet(s *model.Scenario, sh *positions.Sheet) (all []string) {
	policyHas := func(is func(*model.Policy) bool) bool {
		return slices.ContainsFunc(s.Parties, func(p model.Party) bool { return p.Policy != nil && is(p.Policy) })
	}
	add := func(what string, is bool) {
		if is {
			all = append(all, what)
		}
	}
	add("limits across terms", policyHas(func(p *model.Policy) bool {
		isAcross := func(limit []terms.Test) bool { return !positions.IsAbout(limit, limit[0].Term) }
		isNoTrade := func(line []terms.Test) bool { return isAcross(line) && sh.TradeIn(line) == "" }
		return slices.ContainsFunc(p.Needs, isAcross) || slices.ContainsFunc(p.RedLines, isNoTrade)
	}))
	add("limits on leaving a term out", policyHas(func(p *model.Policy) bool {
		return slices.ContainsFunc(slices.Concat(slices.Concat(p.RedLines, p.Needs)...), func(t terms.Test) bool { return t.Op == terms.OpUnset })
	}))
	add("constraints between terms", len(s.Requirements) > 0)
	add("terms without a list of values", len(sh.Articles) < len(s.Charter.Terms))
	add("plans without terms", len(sh.Drafts) < len(s.Plans))
	add("which points and walk-aways are unsure", policyHas(func(p *model.Policy) bool { return p.Unsure.WalkAway || len(p.Unsure.Scores) > 0 }))
	add("obligations", slices.ContainsFunc(s.Plans, func(p model.Plan) bool { return len(p.Draft.Steps) > 0 }))
	add("concessions and other policy settings",
		policyHas(func(p *model.Policy) bool { return p.Concession != nil || p.Otherwise != model.AnswerConsent }))
	add("unread words", len(s.Unread) > 0)
	refers := slices.ContainsFunc(s.Parties, func(p model.Party) bool { return len(p.Refers) > 0 })
	add("which rows a redacted copy leaves out", len(s.Withheld)+len(s.NotWithheld) > 0 || refers)
	add("briefs", slices.ContainsFunc(s.Parties, func(p model.Party) bool { return p.Brief != "" }))
	return append(all, "the voting rule", "dates", "the script")
}
