package matrix

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// Line is a paragraph of an answer.
type Line struct {
	Text            string
	Item            bool // it is an item of a list
	Look            text.Look
	Capitals, Terms []string // that it is about
}

// A list in an answer has at most this many items. The others are counted.
const maxItems = 8

// answer writes a prospect.
type answer struct {
	s     *scenarios.Scenario
	w     report.Words
	tests map[string][]terms.Test
	lines []Line
}

// Answer says whether a text can pass and whether all accept one. Then it gives the nearest such
// text, or what must give way. The commands analyze and why begin with it.
func Answer(s *scenarios.Scenario, p *feasible.Prospect) []Line {
	a := &answer{s: s, w: report.WordsIn(s), tests: TestsByTerm(s)}
	supposed := p.Unblocked != nil
	if supposed {
		a.blocked(p.Blocked)
		p = p.Unblocked
	}
	a.verdict(p, supposed)
	switch {
	case p.CanPass:
		a.nearest(p)
	case p.Ways != nil:
		a.giveWay(p)
	}
	if d := p.LeftOut; d != nil {
		var out []string
		for _, c := range d.Changes {
			if c.To == nil {
				out = append(out, c.Term)
			}
		}
		a.add(Line{Terms: out}, "A text that leaves out %s can pass.", a.names(out))
	}
	return a.lines
}

// Plans names some drafts.
func Plans(w report.Words, drafts []feasible.Draft) string {
	var names []string
	for _, d := range drafts {
		names = append(names, text.Quoted(w.Title(d.Plan)))
	}
	return some(names)
}

// some joins the first items of a list, and counts the others.
func some(items []string) string {
	if len(items) > maxItems+1 {
		items = append(items[:maxItems:maxItems], fmt.Sprint(len(items)-maxItems, " more"))
	}
	return text.Join(items, "and")
}

func (a *answer) names(ids []string) string {
	names := make([]string, len(ids))
	for i := range ids {
		names[i] = a.w.Terms(ids[i : i+1])
	}
	return some(names)
}

func (a *answer) parties(ids []string) string {
	if len(ids) > maxItems {
		return fmt.Sprint(len(ids), " parties")
	}
	return a.w.Amid(ids)
}

func (a *answer) add(l Line, format string, args ...any) {
	l.Text = report.Clean(fmt.Sprintf(format, args...))
	a.lines = append(a.lines, l)
}

// list adds an item for each of the first of n things.
func (a *answer) list(n int, item func(i int)) {
	for i := range n {
		if i == maxItems && n > maxItems+1 {
			a.add(Line{Item: true}, "and %d more", n-i)
			return
		}
		item(i)
	}
}

func (a *answer) blocked(stands []feasible.Stand) {
	var all, reasons []string
	for _, scripted := range []bool{true, false} {
		for _, position := range []terms.Position{terms.Object, terms.Abstain, terms.Absent} {
			var who []string
			for _, x := range stands {
				if x.Scripted == scripted && x.Position == position {
					who = append(who, x.Capital)
				}
			}
			does := map[terms.Position]string{terms.Object: "an objection", terms.Abstain: "an abstention", terms.Absent: "no answer"}[position]
			if all = append(all, who...); who != nil && scripted {
				reasons = append(reasons, "for "+a.w.Amid(who)+" there is no policy, and "+does+" in the script")
			} else if who != nil {
				reasons = append(reasons, "the policy of "+a.w.Amid(who)+" gives "+does+" to any text")
			}
		}
	}
	a.add(Line{Look: text.Unsure, Capitals: all}, "A run of this file adopts no text: %s. Suppose that %s consented to each text within %s limits.",
		strings.Join(reasons, "; "), a.w.Amid(all), map[bool]string{true: "its", false: "their"}[len(all) == 1])
}

// verdict answers both questions. If supposed is true, it follows a supposition.
func (a *answer) verdict(p *feasible.Prospect, supposed bool) {
	line, lead, rule, all := Line{Look: text.Bad, Capitals: p.Parties}, "", "no text can pass within these limits", ", and none suits all"
	if p.CanPass {
		line.Look, lead, rule = text.Good, "Yes, by the rule: ", "a text can pass"
	}
	switch {
	case p.CanPass && p.AllAccept:
		lead, all = "Yes: ", ", and there is one that no party with a vote refuses"
	case p.CanPass && !p.Exact:
		all = ". None was found that suits all"
	case p.CanPass && p.AllAcceptLess():
		all = ". None suits all, unless it leaves out an article"
	case p.CanPass:
		all = ". None suits all"
	case !p.Exact:
		line.Look, rule, all = text.Unsure, "no text was found that can pass within these limits", ", but there are too many to try all"
	case p.LeftOut != nil:
		all = ", unless it leaves out an article"
	case p.Ways == nil && p.Fewest:
		rule, all = "no text can pass, even without any limits", ""
	case p.AllAccept:
		all = ", although there is one that nobody refuses"
	}
	if supposed {
		lead = "Then "
	}
	for _, c := range p.Clashes {
		line.Terms = append(line.Terms, c.Terms...)
	}
	a.add(line, "%s.", text.UpperFirst(lead+rule+all))
}

func (a *answer) nearest(p *feasible.Prospect) {
	d := p.Nearest
	switch {
	case d.Plan == "": // the file has no plan
	case len(d.Changes) == 0:
		a.add(Line{}, "%s can pass as it is.", text.Quoted(a.w.Title(d.Plan)))
	default:
		a.changes("The nearest", d)
	}
	if d.Refusing != nil && d.Plan != "" {
		a.add(Line{Capitals: d.Refusing}, "This text crosses a limit of %s, and would be adopted all the same.", a.w.Amid(d.Refusing))
		if p.AllAccept && len(p.ForAll.Changes) > 0 {
			a.changes("The nearest text that nobody refuses", p.ForAll)
		}
	}
	if margins := p.Margins(); len(margins) > 0 {
		m, bound := margins[0], "at least "
		if m.Exact {
			bound = ""
		}
		var who []string
		for _, o := range margins {
			if o.BreakEven-o.WalkAway == m.BreakEven-m.WalkAway {
				who = append(who, o.Capital)
			}
		}
		if len(who) > 1 {
			a.add(Line{Capitals: who}, "The narrowest margins are those of %s: the walk-away of any one of them could rise by %s%s.", a.w.Amid(who), bound, text.Points(m.BreakEven-m.WalkAway))
		} else {
			a.add(Line{Capitals: who}, "The narrowest margin is that of %s: it walks away below %s, and a text can pass with %s%s for it%s.", a.w.Amid(who),
				m.WalkAway, bound, text.Points(m.BreakEven), map[bool]string{true: " at most"}[m.Exact])
		}
	}
}

// changes lists the changes of a deal, and points out its untried values.
func (a *answer) changes(subject string, d *feasible.Deal) {
	a.add(Line{}, "%s is %s%s away from %s:", subject, atMost(d.Fewest), text.Count(len(d.Changes), "change"), text.Quoted(a.w.Title(d.Plan)))
	a.list(len(d.Changes), func(i int) {
		c, note := d.Changes[i], ""
		if c.From != nil {
			note = ", instead of " + a.article(c.Term).Label(a.w, c.From)
		}
		if c.Untried {
			note += fmt.Sprintf(". No draft has %s. It passes only because nothing is recorded of %s on it", text.Quoted(a.article(c.Term).Label(a.w, c.To)), a.parties(c.Unknown))
		}
		a.add(Line{Item: true, Terms: []string{c.Term}}, "%s: %s%s", a.article(c.Term).Name(), a.values(c), note)
	})
}

func atMost(exact bool) string { return map[bool]string{false: "at most "}[exact] }

func (a *answer) article(term string) *Article { return Alone(a.s.Charter.Term(term), a.tests[term]) }

func (a *answer) values(c feasible.Change) string {
	if c.To == nil {
		return "left out"
	}
	return a.article(c.Term).Either(a.w, c.Either)
}
