package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/report/chart"
)

// This file writes what an answer says about plans. Among many plans, those with the same results share a line.

func (a *answer) hasManyPlans() bool { return len(a.Base.Plans) > overview.MostNamed }

// planGroup has the plans that end alike in the same runs.
type planGroup struct {
	first int // the index of the first plan
	ids   []string
	rows  []row

	others []planGroup // see withoutOtherRounds
}

func (g *planGroup) varies() bool {
	return slices.ContainsFunc(g.rows, func(r row) bool { return r.ending != g.rows[0].ending })
}

// planGroups divides the plans into groups, in the order of each group's first plan.
func (a *answer) planGroups() (groups []planGroup) {
	for i, p := range a.runs.Plans {
		rows := a.runs.sum.plans[i].rows.joined()
		omitCommonVersion(rows)
		// If the rows are too many for a table, the answer has other figures, which equal rows do not imply.
		canShare := a.hasManyPlans() && (len(a.all) == 0 || a.fits(rows) || !(&planGroup{rows: rows}).varies())
		place := slices.IndexFunc(groups, func(g planGroup) bool { return canShare && slices.Equal(g.rows, rows) })
		if place < 0 {
			place = len(groups)
			groups = append(groups, planGroup{first: i, rows: rows})
		}
		groups[place].ids = append(groups[place].ids, p.ID)
	}
	return groups
}

// withoutOtherRounds keeps, of the groups in which the rounds of a repeated plan end in various ways, only the one that
// is adopted least often. That group gets the others.
func (a *answer) withoutOtherRounds(groups []planGroup) (kept []planGroup) {
	rounds, places := a.Base.FirstRounds(), map[string]int{}
	for _, g := range groups {
		first := rounds[g.ids[0]]
		isOfOtherPlan := func(id string) bool { return rounds[id] != first }
		if first == "" || !a.hasManyPlans() || !g.varies() || slices.ContainsFunc(g.ids, isOfOtherPlan) {
			kept = append(kept, g)
			continue
		}
		i, isKnown := places[first]
		if !isKnown {
			places[first], kept = len(kept), append(kept, g)
			continue
		}
		others := kept[i].others
		if a.adoptions(g) < a.adoptions(kept[i]) {
			kept[i], g = g, kept[i]
		}
		kept[i].others = append(others, g)
	}
	return kept
}

func (a *answer) adoptions(g planGroup) int {
	return a.counted.sum.plans[g.first].outcomes[terms.Adopted]
}

// otherRounds sums up the groups that withoutOtherRounds has left out.
func (a *answer) otherRounds(groups []planGroup) []chart.Block {
	if len(groups) == 0 {
		return nil
	}
	var ids []string
	var counts []int
	for _, g := range groups {
		ids, counts = append(ids, g.ids...), append(counts, a.adoptions(g))
	}
	place := func(id string) int {
		return slices.IndexFunc(a.runs.Plans, func(p PlanSummary) bool { return p.ID == id })
	}
	slices.SortFunc(ids, func(x, y string) int { return place(x) - place(y) })
	often := withCommas(slices.Max(counts))
	if least := slices.Min(counts); least < slices.Max(counts) {
		often = withCommas(least) + " to " + often
	}
	return []chart.Block{para(chart.Plain, "%s%s is adopted in %s of %s.%s", terse.Only(len(ids) > 1, "Each of "), overview.List(ids),
		often, a.amount(a.counted.Played), terse.Only(!a.isPage, " To see each round, add --verbose."))}
}

// constantEndings says how the plans end that end in the same way in every run.
func (a *answer) constantEndings(groups []planGroup) (blocks []chart.Block) {
	var clauses []string
	for _, g := range groups {
		verb := " is "
		if len(g.ids) > 1 {
			verb = " are "
		}
		clauses = append(clauses, overview.List(g.ids)+verb+g.rows[0].ending.String())
	}
	if len(clauses) > 0 && !a.hasManyPlans() {
		clauses = []string{strings.Join(clauses, "; ")}
	}
	for _, clause := range clauses {
		blocks = append(blocks, para(chart.Bold, "In every %s, %s.", a.unit, clause))
	}
	return blocks
}

// noteKind is what the notes of several plans must have in common to become one note.
type noteKind struct {
	topic  string
	detail string
}

// planNote is a note about one plan, or about several.
type planNote struct {
	noteKind
	label string
	look  chart.Look
	write func(about subject) string

	plans []*PlanSummary
	runs  []int // for each plan, the number of runs that the note is about
}

// subject has the words for the plans and the runs of a note.
type subject struct {
	plans []*PlanSummary
	each  string // "aid-1", or "each of aid-1 to aid-9"
	of    string // " of " and each; "" if the scenario has one plan
	on    string // likewise
	runs  string // "2 runs", or "2 to 5 runs"
}

// planNotes says what the tables of the plans leave out.
func (a *answer) planNotes() (n notes) {
	var all []planNote
	for i := range a.counted.Plans {
		for _, note := range a.notesOf(&a.counted.Plans[i]) {
			place := slices.IndexFunc(all, func(x planNote) bool { return x.noteKind == note.noteKind })
			if place < 0 || !a.hasManyPlans() {
				all = append(all, note)
				continue
			}
			all[place].plans = append(all[place].plans, note.plans...)
			all[place].runs = append(all[place].runs, note.runs...)
		}
	}
	for _, note := range all {
		n.add(note.label, note.look, "%s", note.write(a.subjectOf(&note)))
	}
	return n
}

func idsOfPlans(plans []*PlanSummary) (ids []string) {
	for _, p := range plans {
		ids = append(ids, p.ID)
	}
	return ids
}

func (a *answer) subjectOf(note *planNote) subject {
	s := subject{plans: note.plans, each: overview.List(idsOfPlans(note.plans)), runs: a.amount(slices.Max(note.runs))}
	if len(note.plans) > 1 {
		s.each = "each of " + s.each
	}
	if len(a.Base.Plans) > 1 {
		s.of, s.on = " of "+s.each, " on "+s.each
	}
	if least := slices.Min(note.runs); least < slices.Max(note.runs) {
		s.runs = withCommas(least) + " to " + s.runs
	}
	return s
}

// notesOf returns the notes about one plan.
func (a *answer) notesOf(p *PlanSummary) (all []planNote) {
	add := func(kind noteKind, label string, look chart.Look, runs int, write func(subject) string) {
		all = append(all, planNote{kind, label, look, write, []*PlanSummary{p}, []int{runs}})
	}
	for _, c := range p.Changed {
		change := outcomeWords(c.Outcome) + " instead of " + outcomeWords(c.WithoutFaults)
		if c.Change != "" {
			change = c.sameBut()
		}
		add(noteKind{"changed", c.key()}, "Faults", chart.Unsure, c.Runs, func(s subject) string {
			return fmt.Sprintf("changed the outcome%s in %s: %s%s", s.of, s.runs, change, a.exampleAdvice(idsOfPlans(s.plans), c.key()))
		})
	}
	if p.MaybeFault > 0 {
		add(noteKind{topic: "doubtful"}, "Faults", chart.Unsure, p.MaybeFault, func(s subject) string {
			return fmt.Sprintf("may have changed the outcome%s in %s", s.of, s.runs)
		})
	}
	if p.FailsEitherWay > 0 {
		add(noteKind{topic: "either way"}, "Faults", chart.Plain, p.FailsEitherWay, func(s subject) string {
			return fmt.Sprintf("changed only how %s fails in %s", s.each, s.runs)
		})
	} else if len(p.Changed) == 0 && p.MaybeFault == 0 && p.Known > 0 && a.hasRandomFaults() {
		add(noteKind{topic: "unchanged"}, "Faults", chart.Plain, p.Known, func(s subject) string {
			if len(s.plans) > 1 {
				s.of = " of " + overview.List(idsOfPlans(s.plans))
			}
			return "did not change the outcome" + s.of + " in any run"
		})
	}
	if v := p.RefusedVetoes; v != nil {
		lacking := a.counted.lackingVeto(p)
		add(noteKind{"refused vetoes", fmt.Sprint(*v, lacking)}, "Note", chart.Unsure, v.Runs, func(s subject) string {
			return v.warning(s.runs, s.on, lacking)
		})
	}
	if p.EarlyVotes > 0 {
		add(noteKind{topic: "early votes"}, "Note", chart.Unsure, p.EarlyVotes, func(s subject) string {
			return earlyVotesWarning(s.runs, s.on)
		})
	}
	isOpen := func(o OutcomeShare) bool { return o.Outcome == string(terms.Open) && o.Runs > 0 }
	if i := slices.IndexFunc(p.Outcomes, isOpen); i >= 0 {
		add(noteKind{topic: "open"}, "Note", chart.Unsure, p.Outcomes[i].Runs, func(s subject) string {
			return fmt.Sprintf(`In %s, %s was still open when the run ended. For longer runs, set "horizon" in the file.`, s.runs, s.each)
		})
	}
	if p.NotInForce > 0 {
		add(noteKind{topic: "not in force"}, "Note", chart.Unsure, p.NotInForce, func(s subject) string {
			return fmt.Sprintf("In %s, %s was adopted but did not enter into force.", s.runs, s.each)
		})
	}
	if p.Time != nil && a.hasChance {
		add(noteKind{topic: "time"}, "Time", chart.Plain, p.Known, timeToAgreement)
	}
	return all
}

// timeToAgreement says when the plans were adopted. It does not rank several plans, since a plan that is
// proposed later is also adopted later.
func timeToAgreement(s subject) string {
	first := s.plans[0].Time
	least, most := first.Least, first.Most
	for _, p := range s.plans {
		least, most = min(least, p.Time.Least), max(most, p.Time.Most)
	}
	measure := "from the start of the run to agreement" + s.on
	switch {
	case first.about(least) == first.about(most):
		return fmt.Sprintf("%s: %s", measure, first.about(most))
	case len(s.plans) > 1:
		return fmt.Sprintf("%s: between %s and %s", measure, first.about(least), first.about(most))
	}
	return fmt.Sprintf("%s: median %s, worst %s", measure, first.about(first.Median), first.about(most))
}
