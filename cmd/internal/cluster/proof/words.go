package proof

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// page is the summary while it is written.
type page struct {
	*text.Page
	style text.Options
	words wording.Words // with the names of Proof.charter
}

func (p *Proof) newPage(o text.Options) *page {
	return &page{text.NewPage(o), o, wording.WordsOf(p.charter()).WithISODates()}
}

// add writes a sentence. Its further lines are indented, so a user's text never begins a line of the summary.
func (g *page) add(indent, format string, args ...any) {
	g.Para(text.Plain, indent, indent+"  ", text.Fold(fmt.Sprintf(format, args...)))
}

// Describe words the whole proof.
func (p *Proof) Describe(o text.Options) string {
	g := p.newPage(o)
	atEnd := p.wordsAtEnd(p.charter(), planLabel)
	for i := range p.Agreed {
		p.describeText(g, atEnd, &p.Agreed[i])
		g.Blank()
	}
	if len(p.Agreed) == 0 {
		g.add("", "This record contains no adopted plans.")
		g.Blank()
	}
	p.describeChanges(g)
	g.Gap()
	for i := range p.Capitals {
		p.Capitals[i].describe(g)
	}
	g.Blank()
	g.add("", "%s", p.gaps())
	g.add("", "The file cannot prove who owns these keys, so ask each capital for its fingerprint. "+
		"A match confirms only the moves that this key vouches for. "+
		"The file also cannot prove that its timestamps are accurate, or that no later moves were removed.")
	return g.String()
}

// Brief words all plans as parley plans does, and then what the signatures do not prove.
func (p *Proof) Brief(o text.Options) string {
	plans := p.backup.State.Plans()
	for i := range plans {
		if t := p.byPlan[plans[i].ID]; t != nil {
			plans[i] = p.provedView(t)
		}
	}
	charter := p.markedCharter(func(c *Capital) bool {
		return slices.ContainsFunc(c.Keys, func(k Key) bool { return k.GivenBy != nil })
	})
	var b strings.Builder
	_ = report.WritePlans(p.wordsAtEnd(charter, asItIs), &b, plans, p.backup.State.Pledges(), o) // a Builder does not fail
	g := p.newPage(o)
	p.describeChanges(g)
	g.add("", "%s", p.gaps())
	for i := range p.Agreed {
		t := &p.Agreed[i]
		t.describeUnproven(g, "", t.Unproven)
		for _, s := range p.conductText(wording.WordsOf(charter).WithISODates(), t) {
			g.add("", "%s", s)
		}
	}
	return b.String() + "\n" + g.String()
}

func (p *Proof) describeChanges(g *page) {
	for i := range p.Changes {
		g.add("", "%s.", text.UpperFirst(p.Changes[i].words(g.words)))
	}
}

// Words writes a change as a clause: "move 5 expels South, signed by North".
func (p *Proof) Words(c *Change) string { return c.words(wording.WordsOf(p.charter())) }

func (c *Change) words(w wording.Words) string {
	if c.Kind == Restore { // its note is unsigned, too, so it is left out
		return fmt.Sprintf("move %d starts a new history, which indicates a restore. "+
			"Such moves are unsigned, and moves after move %d may have been dropped", c.Move, c.Move-1)
	}
	who, by := w.Amid([]string{c.Capital}), signers(w, c.By)
	voters := ""
	if c.ChangesVoters {
		voters = "; this also applies to the votes on later plans"
	}
	switch {
	case c.Kind == Seating:
		return fmt.Sprintf("move %d sets how %s votes on later plans, signed by %s", c.Move, who, by)
	case c.Kind == Unseating:
		return fmt.Sprintf("move %d removes %s from the voters on later plans where the rule allows, signed by %s",
			c.Move, who, by)
	case c.Kind == Expulsion && c.ChangesVoters:
		return fmt.Sprintf("move %d expels %s, signed by %s%s, where the rule allows", c.Move, who, by, voters)
	case c.Kind == Expulsion:
		return fmt.Sprintf("move %d expels %s, signed by %s", c.Move, who, by)
	case c.GivenKey:
		return fmt.Sprintf("move %d readmits %s with a DIFFERENT KEY, given by %s%s", c.Move, who, by, voters)
	}
	return fmt.Sprintf("move %d admits %s, signed by %s%s", c.Move, who, by, voters)
}

func (c *Capital) describe(g *page) {
	name := g.words.Name(c.ID)
	if c.Expelled {
		name += " (expelled)"
	}
	switch {
	case len(c.Keys) == 0:
		g.add("", "%s has no key, so anybody could have written its moves.", name)
	case c.VouchesUpTo == 0:
		g.add("", "%s does not vouch for any moves.", name)
	default:
		g.add("", "%s vouches for the record up to move %d.", name, c.VouchesUpTo)
	}
	for _, key := range c.Keys {
		g.Line("  key " + key.Fingerprint) // whole, however narrow the terminal is
		g.add("    ", "%s", key.describe(g.words))
	}
}

func (k *Key) describe(w wording.Words) string {
	since := fmt.Sprintf("since move %d", k.Since)
	switch {
	case k.GivenBy != nil && k.Admitted:
		since += ", given by " + signers(w, k.GivenBy)
	case k.GivenBy != nil:
		since += ", replacing a key given by " + signers(w, k.GivenBy)
	case k.Admitted:
		since += ", set on admission"
	}
	if k.VouchesUpTo == 0 {
		return since + "; it does not vouch for any moves, so its fingerprint confirms nothing"
	}
	return fmt.Sprintf("%s; it vouches up to move %d", since, k.VouchesUpTo)
}

// maxSpans is how many spans of moves a sentence lists.
const maxSpans = 8

func (p *Proof) gaps() string {
	if !slices.ContainsFunc(p.backup.Entries(), func(e terms.Entry) bool { return e.Move.Vouch != nil }) {
		return "No signature covers earlier moves, so each one proves only which key signed that move. " +
			"The signatures do not prove the initial configuration and its rules, which terms a vote was for, " +
			"the order of the moves, or that no move was dropped."
	}
	var spans []string
	for _, s := range p.Unvouched[:min(len(p.Unvouched), maxSpans)] {
		if s.First == s.Last {
			spans = append(spans, fmt.Sprint(s.First))
		} else {
			spans = append(spans, fmt.Sprintf("%d to %d", s.First, s.Last))
		}
	}
	if more := len(p.Unvouched) - maxSpans; more > 0 {
		spans = append(spans, fmt.Sprintf("some of those up to %d", p.Unvouched[len(p.Unvouched)-1].Last))
	}
	moves := "moves"
	if first := p.Unvouched[0]; len(p.Unvouched) == 1 && first.First == first.Last { // nobody can vouch for the last move
		moves = "move"
	}
	return fmt.Sprintf("No other capital vouches for %s %s. "+
		"In that part of the record, moves could have been dropped, added or reordered, or altered by their authors.",
		moves, text.Join(spans, "and"))
}
