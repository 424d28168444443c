package scenarios

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// DrawKey is what the random times of a step depend on, besides the seed: its place in the file as that
// is written. The step keeps it when others are added or left out, so that only the change makes a difference.
type DrawKey struct {
	Index int // in the script, for At
	Line  int // for After
}

// IsDrawn reports whether one of the times of a step is a range.
func (s *Step) IsDrawn() bool {
	return s.At != nil && s.At.Min != s.At.Max || s.After.Min != s.After.Max
}

// KeyAt returns the key of a step that has some index in its script.
func (s *Step) KeyAt(index int) DrawKey {
	if s.Key != nil {
		return *s.Key
	}
	return DrawKey{index, s.Pos.Line}
}

// For returns what one capital may know of the scenario: the charter, the plans with the given ids
// (those that were proposed), and its own limits, score sheet, brief and news. With [Everyone], the
// copy has nobody's. It never has the script, the expectations, the sources, About, a working text
// or a mark of what is unsure. It shares its parts with s, so do not change them.
//
// Whatever is made from the copy alone cannot tell another capital's secret. A new field of
// Scenario stays out of the copy until it is listed here.
func (s *Scenario) For(capital string, proposed ...string) *Scenario {
	c := &Scenario{ID: s.ID, Title: s.Title, AsOf: s.AsOf, Start: s.Start, Dating: s.Dating, Horizon: s.Horizon, Seed: s.Seed, Charter: s.Charter,
		Wordings: s.Wordings, Machines: s.Machines, Talk: s.Talk, RunsOn: s.RunsOn, Requirements: s.Requirements}
	if s.Brief != s.About { // else the file has no brief
		c.Brief = s.Brief
	}
	for _, p := range s.Parties {
		if p.Capital != capital {
			p = Party{Capital: p.Capital}
		} else if p.Policy != nil {
			p.Policy = new(*p.Policy)
			p.Policy.Unsure = Unsure{}
		}
		c.Parties = append(c.Parties, p)
	}
	for _, p := range s.Plans {
		if slices.Contains(proposed, p.ID) && !p.Working {
			c.Plans = append(c.Plans, Plan{ID: p.ID, Draft: p.Draft})
		}
	}
	for _, n := range s.News {
		if len(n.To) == 0 || slices.Contains(n.To, capital) {
			c.News = append(c.News, n)
		}
	}
	return c
}

// Leader stands in a [Fault] for whoever leads when the fault happens, unless a capital has this id.
const Leader = "leader"

// NamesLeader reports whether the fault is about whoever leads. Then [Fault.WithLeader] says whom
// it hits.
func (f *Fault) NamesLeader(charter *terms.Charter) bool {
	if charter.Capital(Leader) != nil {
		return false
	}
	named := slices.Concat(f.Capitals, slices.Concat(f.Sides...))
	for _, l := range f.Links {
		named = append(named, l.From, l.To)
	}
	return slices.Contains(named, Leader)
}

// WithLeader returns a copy of the fault with a capital's id in the place of [Leader]. In a
// partition, that capital leaves the side that names it by its id or its group: so [leader, everyone]
// parts the leader from the others. A link from the leader to itself is left out. If no link
// remains, ok is false.
func (f *Fault) WithLeader(id string) (found *Fault, ok bool) {
	replace := func(word string) string {
		if word == Leader {
			return id
		}
		return word
	}
	replaceAll := func(words []string) (ids []string) {
		for _, word := range words {
			if word != id {
				ids = append(ids, replace(word))
			}
		}
		return ids
	}
	copied := *f
	copied.Leader, copied.Capitals, copied.Sides, copied.Links = id, replaceAll(f.Capitals), nil, nil
	for _, side := range f.Sides {
		if ids := replaceAll(side); len(ids) > 0 {
			copied.Sides = append(copied.Sides, ids)
		}
	}
	seen := map[Link]bool{}
	for _, l := range f.Links {
		link := Link{replace(l.From), replace(l.To)}
		if link.From != link.To && !seen[link] {
			seen[link] = true
			copied.Links = append(copied.Links, link)
		}
	}
	return &copied, len(copied.Capitals)+len(copied.Links) > 0 || len(copied.Sides) > 1
}

// AffectedLinks returns the links that the fault changes, in a conference of these capitals. A link
// can be listed twice. A fault of machines, such as a crash, changes none.
func (f *Fault) AffectedLinks(capitals []string) (links []Link) {
	switch {
	case f.Kind == FaultPartition:
		n := 0
		for _, side := range f.Sides {
			n += len(side) * max(0, len(capitals)-len(side))
		}
		links = slices.Grow(links, n)
		for i, side := range f.Sides {
			for j, other := range f.Sides {
				if i != j {
					links = appendLinks(links, side, other)
				}
			}
		}
	case len(f.Links) > 0:
		links = f.Links
	case f.Kind == FaultHeal && len(f.Capitals) == 0:
		links = appendLinks(nil, capitals, capitals)
	case f.Kind == FaultHeal, f.Kind == FaultIsolate:
		links = slices.Grow(links, 2*len(f.Capitals)*len(capitals))
		for _, id := range f.Capitals {
			for _, other := range capitals {
				if other != id {
					links = append(links, Link{id, other}, Link{other, id})
				}
			}
		}
	}
	return links
}

// appendLinks adds the links from each sender to each other receiver.
func appendLinks(links []Link, senders, receivers []string) []Link {
	for _, from := range senders {
		for _, to := range receivers {
			if from != to {
				links = append(links, Link{from, to})
			}
		}
	}
	return links
}

// Parts returns All or Any.
func (e *Expectation) Parts() []Expectation {
	if len(e.Any) > 0 {
		return e.Any
	}
	return e.All
}

// Leaves returns the parts that have no parts, or the expectation itself. Each has the time, the nodes and
// the negations of what contains it. It returns nil for nil.
func (e *Expectation) Leaves() (all []Expectation) {
	if e == nil {
		return nil
	}
	if len(e.Parts()) == 0 {
		return []Expectation{*e}
	}
	for _, part := range e.Parts() {
		part.At, part.Not = cmp.Or(e.At, part.At), part.Not != e.Not
		if len(e.Nodes) > 0 {
			part.Nodes = e.Nodes
		}
		all = append(all, part.Leaves()...)
	}
	return all
}

// AboutNodes reports whether the record alone cannot decide the expectation. It is false for nil.
func (e *Expectation) AboutNodes() bool {
	if e == nil {
		return false
	}
	for i := range e.Parts() {
		if e.Parts()[i].AboutNodes() {
			return true
		}
	}
	isOfLeader := e.Leader != "" || e.NoLeader || e.Elections != nil
	return isOfLeader || len(e.Nodes) > 0
}

func (e *Expectation) lineOfParts() string {
	texts := namesOf(e.Parts(), func(x *Expectation) string {
		if x.Not {
			return "(" + x.Text + ")"
		}
		return x.Text
	})
	switch {
	case len(e.Nodes) > 0:
		nodes := namesOf(e.Nodes, func(id *string) string { return *id + "'s node" })
		return texts[0] + " on " + joinWords(nodes, "and")
	case len(e.Any) > 0:
		return "(" + strings.Join(texts, " or ") + ")"
	}
	return "(" + strings.Join(texts, " and ") + ")"
}
