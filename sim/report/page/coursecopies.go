package page

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/copies"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// planText is one version of a plan.
type planText struct {
	Plan     string   `json:"plan"`
	Version  int      `json:"version"`
	Articles []string `json:"articles"`
	Changed  []string `json:"changed,omitempty"` // those that the version before lacks, and what it alone has
	Gist     []string `json:"gist,omitempty"`    // for the bar, the longest form first

	Provisions []string `json:"provisions,omitempty"`

	settings []terms.Setting
}

// band is a time in which a node holds another version or state of a plan than its bar shows.
type band struct {
	span     // with the state, the stage and the version that the node holds
	Lane int `json:"lane"`
}

// shortestBand is in seconds. A deadline is recorded a second later, and a live page hears of each node in turn.
const shortestBand = 3

// holding says how many moves each node has applied from a time on; -1 if that is not known.
type holding struct {
	at    int64
	moves []int
}

func (p *plotter) textOf(plan string, version int) *planText {
	if i := slices.IndexFunc(p.Texts, func(t planText) bool { return t.Plan == plan && t.Version == version }); i >= 0 {
		return &p.Texts[i]
	}
	return &planText{}
}

// addTexts adds each version.
func (p *plotter) addTexts(history copies.History, w report.Words) {
	latest := map[string]int{}
	for _, held := range history {
		for _, plan := range held {
			if latest[plan.ID] != plan.Version {
				latest[plan.ID] = plan.Version
				p.Texts = append(p.Texts, planText{Plan: plan.ID, Version: plan.Version, settings: plan.Terms})
			}
		}
	}
	for i := range p.Texts {
		t := &p.Texts[i]
		t.Articles = []string{}
		if d := w.DraftOf(t.Plan, t.Version); d != nil {
			d.Terms = t.settings // in the order of the state, like the changes
			whole := w.WholeDraft(d)
			t.Articles, t.Provisions = append(t.Articles, whole.Articles...), whole.Provisions
		}
		if t.Version > 1 {
			before := p.textOf(t.Plan, t.Version-1).settings
			t.Changed, t.Gist = differences(t.settings, before, w), gistOf(t.settings, before, w)
			continue
		}
		t.Gist = firstGist(t.settings, p.Texts[i+1:], t.Plan, w)
	}
}

// firstGist tells a first version in ever shorter forms. What later versions change stays longest.
func firstGist(own []terms.Setting, later []planText, plan string, w report.Words) []string {
	if len(own) == 0 {
		return nil
	}
	var others [][]terms.Setting
	for _, t := range later {
		if t.Plan == plan {
			others = append(others, t.settings)
		}
	}
	disputed := copies.Differing(own, others...)
	all := append(w.Articles(disputed), w.Articles(copies.Differing(own, disputed))...)
	return append(shortened(all, disputed, w), text.Count(len(own), "term"))
}

// differences writes what one text has and another lacks, and then the terms that only the other has.
func differences(own, other []terms.Setting, w report.Words) []string {
	all := w.WholeDraft(&terms.Draft{Terms: copies.Differing(own, other)}).Articles
	for _, s := range other {
		if !slices.ContainsFunc(own, func(x terms.Setting) bool { return x.Term == s.Term }) {
			all = append(all, "without "+w.Terms([]string{s.Term}))
		}
	}
	return all
}

// gistOf says how one text differs from another, in ever shorter forms.
func gistOf(own, other []terms.Setting, w report.Words) []string {
	return shortened(differences(own, other, w), copies.Differing(own, other), w)
}

// shortened joins ever fewer of some articles. The last form is only a value of those that matter most.
func shortened(articles []string, foremost []terms.Setting, w report.Words) (forms []string) {
	const most = 4
	for n := min(len(articles), most); n > 0; n-- {
		forms = append(forms, cutShort(articles[:n], len(articles)))
	}
	if len(foremost) > 0 && foremost[0].Value.Kind != terms.KindFlag {
		forms = append(forms, cutShort([]string{w.Value(foremost[0].Term, foremost[0].Value)}, len(articles)))
	}
	return forms
}

func cutShort(shown []string, of int) string {
	if len(shown) < of {
		return strings.Join(shown, "; ") + "; …"
	}
	return strings.Join(shown, "; ")
}

// holdingsOf follows the nodes of a run.
func holdingsOf(charter *terms.Charter, record []terms.Entry, events []sim.Event) (all []holding) {
	for m := range copies.Moments(charter, record, events) {
		now := holding{int64(m.At), make([]int, len(charter.Capitals))}
		for c := range charter.Capitals {
			now.moves[c] = m.Nodes[charter.Capitals[c].ID].Moves()
		}
		all = append(all, now)
	}
	return all
}

// holdings follows what the nodes of a running conference have said of themselves.
func (l *Live) holdings() (all []holding) {
	moves := slices.Repeat([]int{-1}, len(l.capitals))
	for i := range l.parts {
		part := &l.parts[i]
		if len(part.Applied)+len(part.Roles) == 0 {
			continue
		}
		for _, x := range part.Applied {
			moves[int(x[1])] = int(x[2])
		}
		for _, x := range part.Roles {
			if x[2] == 0 || x[2] == expelledRole {
				moves[int(x[1])] = -1
			}
		}
		all = append(all, holding{part.EndsAt, slices.Clone(moves)})
	}
	return all
}

// addBands compares each node's copy with each part of a bar.
func (p *plotter) addBands(holdings []holding, history copies.History, w report.Words) {
	for c := range p.run.Capitals {
		for i := range p.Spans {
			if part := &p.Spans[i]; part.Plan != "" {
				p.addBandsBelow(part, c, holdings, history, w)
			}
		}
	}
	p.Bands = slices.DeleteFunc(p.Bands, func(b band) bool {
		staysBehind := b.Open && (!p.live || !p.canRecord(b.Lane, p.run.RaftEnd))
		return b.To-b.From < shortestBand && !staysBehind
	})
}

func (p *plotter) addBandsBelow(part *span, c int, holdings []holding, history copies.History, w report.Words) {
	for i, h := range holdings {
		b := band{span{Plan: part.Plan, From: max(part.From, h.at), To: part.To, Open: part.Open}, c}
		if i+1 < len(holdings) && holdings[i+1].at <= part.To {
			b.To, b.Open = holdings[i+1].at, false
		}
		if h.moves[c] < 0 || b.To < b.From || b.To == b.From && !b.Open {
			continue
		}
		held := history.After(h.moves[c]).Plan(part.Plan)
		b.Kind, b.Stage, b.Version = held.State, held.Stage, held.Version
		if b.isLike(part) {
			continue
		}
		if n := len(p.Bands) - 1; n >= 0 && p.Bands[n].Lane == c && p.Bands[n].To == b.From && p.Bands[n].isLike(&b.span) {
			b.From, p.Bands = p.Bands[n].From, p.Bands[:n]
		}
		b.Words = p.wordsOfBand(held, part, w)
		p.Bands = append(p.Bands, b)
	}
}

func (s *span) isLike(other *span) bool {
	return s.Plan == other.Plan && s.Version == other.Version && s.Kind == other.Kind && s.Stage == other.Stage
}

// wordsOfBand says what a node holds, in so far as a part of the bar has something else.
func (p *plotter) wordsOfBand(held copies.Plan, part *span, w report.Words) (forms []string) {
	version, state := fmt.Sprint("v", held.Version), strings.ReplaceAll(held.State, "-", " ")
	switch {
	case held.Version == 0:
		return []string{"holds no text of it", "no text"}
	case held.Version == part.Version && held.State == part.Kind:
		return []string{version + " still in stage " + report.Clean(held.Stage), "earlier stage"}
	case held.Version == part.Version:
		return []string{version + " still " + state, "still " + state}
	}
	still := "still " + version
	if held.State != part.Kind {
		still += ", " + state
	}
	for _, gist := range gistOf(held.Terms, p.textOf(part.Plan, part.Version).settings, w) {
		forms = append(forms, still+" · "+gist)
	}
	return append(forms, still, version)
}
