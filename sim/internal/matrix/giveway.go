package matrix

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/report/text"
)

func (a *answer) giveWay(p *feasible.Prospect) {
	first := p.Ways[0]
	size, unsure := len(first.Limits), false
	for _, w := range p.Ways {
		size = min(size, len(w.Limits))
		unsure = unsure || slices.ContainsFunc(w.Limits, func(l feasible.Limit) bool { return l.Unsure })
	}
	decide := fmt.Sprintf(" Of the %s, %d decide.", text.Count(p.Limits, "limit"), len(p.Decisive))
	if len(p.Decisive) == p.Limits || len(p.Decisive) == 1 || !p.Complete {
		decide = ""
	}
	a.add(Line{}, "It takes %s%s.%s", atMost(p.Fewest && (!unsure || !p.MoreWays)), text.Count(size, "concession"), decide)
	if p.WithoutUnsure {
		a.add(Line{Look: text.Unsure}, "A text can pass without the limits that are unsure.")
	} else if p.HasUnsure && p.Fewest {
		a.add(Line{}, "Even without the limits that are unsure, no text can pass.")
	}
	for _, c := range p.Clashes[:min(len(p.Clashes), maxItems)] {
		a.clash(c)
	}
	if n := len(p.Clashes) - maxItems; n > 0 {
		var ids []string
		for _, c := range p.Clashes[maxItems:] {
			ids = append(ids, c.Terms...)
		}
		a.add(Line{Terms: ids}, "Further clashes: %d, on %s.", n, a.names(ids))
	}
	subject := "With the first of these, the nearest text"
	if len(p.Clashes) > 1 {
		a.add(Line{}, "One package gives up %s.", a.limits(first.Limits))
		subject = "Its text"
	}
	if len(first.Changes) == 0 && first.Plan != "" {
		a.add(Line{}, "%s is %s as it is.", subject, text.Quoted(a.w.Title(first.Plan)))
	} else if first.Plan != "" {
		a.changes(subject, &first.Deal)
	}
}

func (a *answer) clash(c feasible.Clash) {
	on, gap := "On points", ""
	if c.Terms != nil {
		on = "On " + a.names(c.Terms)
		if slices.ContainsFunc(c.Either, func(o feasible.Opening) bool {
			return slices.ContainsFunc(o.Limits, func(l feasible.Limit) bool { return l.Kind == feasible.WalkAway })
		}) {
			on += ", and on points"
		}
	}
	if c.Gap != nil {
		x := a.article(c.Terms[0])
		gap = fmt.Sprintf(" (the gap is from %s to %s)", x.Bare().Label(a.w, &c.Gap.Low), x.Label(a.w, &c.Gap.High))
	}
	a.add(Line{Capitals: c.Parties, Terms: c.Terms}, "%s%s, %s must give way:", on, gap, map[bool]string{true: "this", false: "one of these"}[len(c.Either) == 1])
	a.list(len(c.Either), func(i int) {
		o, line := c.Either[i], Line{Item: true}
		var opens []string
		for _, x := range o.Opens {
			if len(c.Terms) == 1 && x.To == nil {
				opens = append(opens, "a text without it")
			} else if len(c.Terms) == 1 {
				opens = append(opens, text.Quoted(a.values(x)))
			} else if len(c.Terms) <= 3 || slices.ContainsFunc(o.Limits, func(l feasible.Limit) bool { return l.IsAbout(x.Term) }) {
				opens = append(opens, text.Quoted(a.article(x.Term).Name()+": "+a.values(x)))
			}
			line.Terms = append(line.Terms, x.Term)
		}
		for _, l := range o.Limits {
			line.Capitals = slices.Compact(append(line.Capitals, l.Capital))
		}
		if opens == nil {
			a.add(line, "%s", text.UpperFirst(a.limits(o.Limits)))
		} else {
			a.add(line, "%s: this opens %s", text.UpperFirst(a.limits(o.Limits)), some(opens))
		}
	})
}

// limits writes limits that give way: "Kyiv's unsure red line “Territory: ceded”".
func (a *answer) limits(limits []feasible.Limit) string {
	var all []string
	for _, l := range limits {
		whose := a.w.WhoseAmid(l.Capital) + map[bool]string{true: " unsure"}[l.Unsure]
		switch l.Kind {
		case feasible.WalkAway:
			all = append(all, fmt.Sprintf("%s walk-away (from %s to %s)", whose, l.From, l.To))
		case feasible.Need:
			all = append(all, whose+" need "+a.w.Limit(l.Tests))
		default:
			all = append(all, whose+" red line "+a.w.Limit(l.Tests))
		}
	}
	return some(all)
}
