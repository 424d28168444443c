package model

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// RaftPatience is how long a simulated machine waits for the answer to a request of Raft.
const RaftPatience = 500 * time.Millisecond

// RoundTrip returns the longest delay that a fault adds to a message and its answer together. From
// [RaftPatience] on, no answer comes in time.
func (f *Fault) RoundTrip() time.Duration {
	hasWayBack := func(l Link) bool { return slices.Contains(f.Links, Link{From: l.To, To: l.From}) }
	if f.By > 0 && slices.ContainsFunc(f.Links, hasWayBack) {
		return 2 * f.By
	}
	return f.By
}

// HasEnd reports whether the step is a fault that ends by itself.
func (s *Step) HasEnd() bool { return s.For != nil || s.Until != nil }

// FaultEnd returns when the fault of a step ends, given when it begins. Both times count from the start.
// The step must have an end: see [Step.HasEnd].
func (s *Scenario) FaultEnd(step *Step, begins Millis) Millis {
	if step.Until != nil {
		return MillisOf(*step.Until) + step.EndFraction
	}
	whole := s.Charter.Zone.Add(s.Start.Add(begins.Whole()), *step.For).Sub(s.Start)
	return MillisOf(whole) + begins.Fraction() + step.EndFraction
}

// IsEmpty reports whether the step is a fault that is over before it begins.
func (s *Step) IsEmpty() bool { return s.For != nil && *s.For == 0 && s.EndFraction == 0 }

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
