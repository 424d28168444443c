package workbench

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/positions"
	"github.com/parley-sim/parley/sim/report/text"
)

// prospect says whether the parties can agree. If it is empty, this is not known.
type prospect struct {
	adopted *terms.PlanView // a draft that they have adopted

	impossible bool // no values of the articles give a text that can pass
	leftOut    bool // but perhaps a text without some articles
	onPoints   bool // one could pass but for the walk-aways

	deals   []nearDeal // the nearest, each adopted in a run of the edited scenario
	more    int        // equally near ones that were not played
	inexact bool       // a nearer one can exist
}

type nearDeal struct {
	matrix.Deal
	plan      string // the draft that it changes
	allAccept bool
}

// prospect finds out whether the parties can agree, by changes to one of some drafts. It plays at
// most some deals of each draft.
func (d *drafts) prospect(ctx context.Context, plans []string, most int) *prospect {
	p := &prospect{adopted: d.adopted(plans)}
	if p.adopted != nil || !d.HasLimits() {
		return p
	}
	p.impossible = true
	for _, plan := range plans {
		of := d.of(plan)
		found := of.Nearest(d.end.textOf(plan), false)
		p.impossible = p.impossible && found.Exact && len(found.Deals) == 0
		p.add(ctx, of, found, most)
	}
	if !p.impossible {
		return p
	}
	p.onPoints = d.FailsOnPoints(d.end.textOf(d.plan))
	for _, plan := range plans {
		of := d.of(plan)
		found := of.Nearest(d.end.textOf(plan), true)
		p.leftOut = p.leftOut || !found.Exact || len(found.Deals) > 0
		p.add(ctx, of, found, most)
	}
	return p
}

// adopted returns the deal that the parties have: a draft whose agreement lasts, else one of some
// plans whose agreement is over. A tab of the page speaks of its own plan first.
func (d *drafts) adopted(plans []string) (found *terms.PlanView) {
	for _, id := range d.rivals {
		v, _ := d.end.State.Plan(id)
		switch {
		case v.Agreement == nil:
		case slices.Equal(plans, []string{id}):
			return &v
		case !isOver(v.Agreement), slices.Contains(plans, id) && (found == nil || isOver(found.Agreement)):
			found = &v
		}
	}
	return found
}

// of returns the same drafts, as seen from another of them. It can have another procedure.
func (d *drafts) of(plan string) *drafts {
	if plan == d.plan {
		return d
	}
	return draftsOf(d.s, d.end, plan, d.rivals)
}

// add plays the deals that a search has found, and keeps those that are adopted, unless it has
// nearer ones.
func (p *prospect) add(ctx context.Context, d *drafts, found matrix.Found, most int) {
	for i, deal := range found.Deals[:min(len(found.Deals), most)] {
		if len(deal) == 0 || len(p.deals) > 0 && len(deal) > len(p.deals[0].Deal) {
			return
		}
		var changed []string
		for _, c := range deal {
			changed = append(changed, c.ID)
		}
		end, err := play(ctx, d.end.edited(d.s, d.plan, deal.Apply(d.end.textOf(d.plan)), changed...))
		if err != nil {
			return
		}
		if v, _ := end.State.Plan(d.plan); v.Outcome != terms.Adopted {
			continue
		}
		if len(p.deals) > 0 && len(deal) < len(p.deals[0].Deal) {
			p.deals, p.more = nil, 0
		}
		allAccept, _ := end.verdict(d.plan)
		p.deals, p.inexact = append(p.deals, nearDeal{deal, d.plan, allAccept}), p.inexact || !found.Exact
		if i+1 == most {
			p.more += found.Ties - most
		}
	}
}

// headline returns the answer in one sentence, or "" if it is not known.
func (p *prospect) headline() string {
	switch {
	case p.adopted != nil && isOver(p.adopted.Agreement):
		return "Their deal has " + string(p.adopted.Agreement.Status) + "."
	case p.adopted != nil:
		return strings.TrimSpace("They have a deal. " + lateSteps(p.adopted.Agreement))
	case p.leftOut:
		return "No deal exists unless an article is left out."
	case p.impossible:
		return "No deal exists within these limits."
	case len(p.deals) == 0:
		return ""
	case len(p.deals[0].Deal) == 1:
		return "A deal is one change away."
	case p.inexact:
		return "A deal is at most " + Number(len(p.deals[0].Deal)) + " changes away."
	}
	return "A deal is " + Number(len(p.deals[0].Deal)) + " changes away."
}

// phrase is a part of a sentence. If it names an article, Term is its id.
type phrase struct {
	Text string `json:"text"`
	Term string `json:"term,omitempty"`
}

// lead says since when they have a deal, or why none exists. If long is true, it names articles by
// their titles.
func (p *prospect) lead(d *drafts, long bool) (all []phrase) {
	if v := p.adopted; v != nil {
		a, s := v.Agreement, d.w.Agreement(v)
		if isOver(a) && a.Facts.Ending != nil {
			s += " " + d.w.Ended(a.Facts.Ending)
		} else if a.Since != 0 {
			s = "Since " + d.w.Date(a.Since) + ". " + s
		}
		if len(d.s.Plans) > 1 {
			s = d.w.Title(v.ID) + ". " + s
		}
		return []phrase{{Text: s}}
	}
	if !p.impossible {
		return nil
	}
	if p.onPoints {
		return []phrase{{Text: "Points fall short: each text that could pass is below the walk-away of a party that it needs."}}
	}
	clashes := d.Clashes()
	for len(clashes) > 0 {
		first, articles := clashes[0], []*matrix.Article(nil)
		if len(first.Articles) > 1 {
			articles, clashes = first.Articles, clashes[1:]
		} else {
			clashes = slices.DeleteFunc(clashes, func(c matrix.Clash) bool {
				alike := len(c.Articles) == 1 && slices.Equal(c.Parties, first.Parties)
				if alike {
					articles = append(articles, c.Articles...)
				}
				return alike
			})
		}
		suits := map[bool]string{true: " together, no values suit ", false: ", no value suits "}[len(first.Articles) > 1] +
			[...]string{"the links between articles", "", "both ", "all of "}[min(len(first.Parties), 3)] + d.w.ListAll(first.Parties)
		all = slices.Concat(all, []phrase{{Text: "On "}}, nameArticles(articles, long), []phrase{{Text: suits + ". "}})
	}
	if all == nil {
		return []phrase{{Text: "No text gets the answers that the rule needs. " + d.rule + "."}}
	}
	return all
}

// nameArticles writes "articles 7 and 21" or, if long is true, "Territory (article 21) and …".
func nameArticles(articles []*matrix.Article, long bool) (all []phrase) {
	if !long {
		all = append(all, phrase{Text: matrix.Noun(articles)})
	}
	for i, a := range articles {
		if i > 0 {
			all = append(all, phrase{Text: map[bool]string{true: " and ", false: ", "}[i == len(articles)-1]})
		}
		switch {
		case !long:
			all = append(all, phrase{a.Short(), a.ID})
		case a.Number == "":
			all = append(all, phrase{a.Heading, a.ID})
		default:
			all = append(all, phrase{a.Heading, a.ID}, phrase{Text: " (article " + a.Number + ")"})
		}
	}
	return all
}

// changes writes a deal: "Monitors (article 3): Joint patrols; Territory (article 21): left out."
func (d *drafts) changes(deal matrix.Deal) string {
	all := make([]string, len(deal))
	for i, c := range deal {
		if all[i] = c.Heading; c.Number != "" {
			all[i] += " (article " + c.Number + ")"
		}
		if len(c.To) == 0 {
			all[i] += ": left out"
		} else {
			all[i] += ": " + c.Either(d.w, c.To)
		}
	}
	return strings.Join(all, "; ") + "."
}

// answer is the top of the page. Without a headline, the verdict on the draft stands there.
type answer struct {
	Headline string   `json:"headline,omitempty"`
	Lead     []phrase `json:"lead,omitempty"`
	Offers   []offer  `json:"offers,omitempty"`
}

// offer is a deal that the page can write into the draft.
type offer struct {
	Text string            `json:"text"`
	Set  map[string]string `json:"set"` // for [Change]
}

func (p *prospect) forPage(d *drafts) answer {
	a := answer{Headline: p.headline(), Lead: p.lead(d, false)}
	if len(p.deals) == 0 {
		return a
	}
	if !p.impossible && len(p.deals[0].Deal) == 1 && slices.ContainsFunc(p.deals, func(x nearDeal) bool { return x.allAccept }) {
		a.Lead = []phrase{{Text: "Press a value with ✓, and " + allOf(len(d.Parties)) + " accept."}}
		return a
	}
	a.Lead = append(a.Lead, phrase{Text: p.ways("this draft")})
	for _, deal := range p.deals {
		o, settings := offer{d.changes(deal.Deal), map[string]string{}}, deal.Apply(d.end.textOf(d.plan))
		for _, c := range deal.Deal {
			if o.Set[c.ID] = ""; len(c.To) > 0 {
				o.Set[c.ID] = positions.WriteValue(*matrix.ValueIn(settings, c.ID))
			}
		}
		a.Offers = append(a.Offers, o)
	}
	return a
}

// ways stands before the list of the nearest deals.
func (p *prospect) ways(draft string) string {
	switch n := len(p.deals); {
	case p.more > 0:
		return fmt.Sprintf("%s of %d equally short ways to have %s adopted:", text.UpperFirst(Number(n)), n+p.more, draft)
	case n > 1:
		return text.UpperFirst(Number(n)) + " equally short ways to have " + draft + " adopted:"
	}
	return "To have " + draft + " adopted:"
}

// answer returns the top of the page for the plan of a tab.
func (d *drafts) answer(ctx context.Context) answer {
	return d.prospect(ctx, []string{d.plan}, 3).forPage(d)
}
