// Package briefing writes what is handed to somebody who was not at the screen: the briefing, a
// party's version of it, the spreadsheet, and what moved since an earlier round. It also gives the
// workbench the answer at the top of its page.
//
// It keeps three kinds of statement apart. What a party said is a fact. What the author assumes
// stands in the matrix and under "What this rests on". What Parley computed is worded with "would".
package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// Options say for whom a briefing is written.
type Options struct {
	Reader    string              // "": the mediator; else the id of a capital, or [scenarios.Everyone]
	Simulated bool                // a party's version also has the computed answers of the others
	Since     *scenarios.Scenario // the mediator's briefing begins with what moved since this scenario
}

// Briefing is a document, and what its sender should know first.
type Briefing struct {
	*doc.Document
	Notes []string
}

// Write plays a scenario without machines and without programs, and writes its briefing.
func Write(ctx context.Context, s *scenarios.Scenario, o Options) (*Briefing, error) {
	if o.Reader != "" {
		return writeVersion(ctx, s, o)
	}
	t, err := play(ctx, s)
	if err != nil {
		return nil, err
	}
	d := t.document("Briefing for the mediator", "Confidential: holds every party’s limits", t.forMediator(s))
	if last := &d.Parts[len(d.Parts)-1]; len(t.sources()) > shortSources {
		*last = append(*last, heading("Sources", ""), doc.List(each(t.s.Sources, text.OneLine)))
	}
	if o.Since != nil {
		old, err := play(ctx, o.Since)
		if err != nil {
			return nil, err
		}
		d.Parts = slices.Insert(d.Parts, 0, t.whatMoved(compare(old, t)))
	}
	return &Briefing{Document: d}, ctx.Err()
}

// Whose says whose limits a reader gets: "every party’s", "Kyiv's", "nobody’s".
func Whose(s *scenarios.Scenario, reader string) string {
	switch reader {
	case "":
		return "every party’s"
	case scenarios.Everyone:
		return "nobody’s"
	}
	return report.WordsIn(s).WhoseAmid(reader)
}

// play plays a scenario. A capital that a program would play does only what the script says.
func play(ctx context.Context, s *scenarios.Scenario) (*Talks, error) {
	s = withParties(s, func(p *scenarios.Party) {
		if p.Policy != nil && len(p.Policy.Program) > 0 {
			p.Policy = nil
		}
	})
	r, err := sim.Play(ctx, s, sim.Options{On: sim.Direct})
	if err != nil {
		return nil, err
	}
	return Of(standing.After(s, r), r.Record), nil
}

// withParties returns a copy of a scenario without expectations, in which each party and its policy
// have been changed.
func withParties(s *scenarios.Scenario, change func(*scenarios.Party)) *scenarios.Scenario {
	s = new(*s)
	s.Parties, s.Expect = slices.Clone(s.Parties), nil
	for i := range s.Parties {
		p := &s.Parties[i]
		if p.Policy != nil {
			p.Policy = new(*p.Policy)
		}
		change(p)
	}
	return s
}

// document adds the texts and the calendars to the first pages of a briefing.
func (t *Talks) document(title, notice string, parts [][]doc.Block) *doc.Document {
	d := &doc.Document{Title: title, Notice: notice, Foot: "Parley · " + t.s.ID + " · parties in alphabetical order", Parts: parts}
	if zone := t.s.Charter.Zone; zone != 0 {
		d.Foot += " · all times in " + zone.String()
	}
	var texts []doc.Block
	for _, f := range t.families() {
		texts = append(texts, t.texts(f)...)
	}
	if last := len(parts) - 1; last > 0 && doc.Lines(parts[last]...)+doc.Lines(texts...) <= doc.PageLines {
		d.Parts[last] = append(parts[last], texts...) // a short text shares the page of the matrix
	} else if texts != nil {
		d.Parts = append(d.Parts, texts)
	}
	for _, p := range t.papers {
		if len(p.plan.Draft.Steps) > 0 && !p.superseded && !t.isDone(p) {
			d.Parts = append(d.Parts, t.calendar(p))
		}
	}
	return d
}

// Basis divides the line on what the limits rest on into its first sentence and the rest, both
// without a full stop.
func Basis(s *scenarios.Scenario) (first, rest string) {
	first, rest, _ = strings.Cut(strings.TrimSuffix(text.OneLine(s.Basis), "."), ". ")
	return first, rest
}
