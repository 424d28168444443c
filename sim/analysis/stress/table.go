package stress

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/text"
)

// usualRows is how many other faults the short text lists. It lists more if they lead to further outcomes.
const usualRows = 5

// writeOthers writes the faults besides the first: in a sentence if they all do what the first does, and otherwise in a table.
func (r *Result) writeOthers(page *text.Page) {
	if r.first == nil {
		return
	}
	first := r.first.finding
	others := r.others(first)
	listed := r.distinct(first, others)
	page.Gap()
	if haveEffectOf(first, listed) {
		page.Para(text.Plain, "", "", r.sameEffect(first, others))
		return
	}
	table := [][]string{{"FAULT", "FROM", "FOR", "EFFECT", "OUTCOME"}}
	isAsAbove := true // of all rows so far, or "above" could mean the previous row
	for _, f := range listed {
		effect := cmp.Or(f.explanation.Effect, f.explanation.hit)
		isAsAbove = isAsAbove && f.hasEffectOf(first) && f.explanation.Effect != ""
		if isAsAbove {
			effect = "the same effect as above"
		}
		from := r.sinceIn(r.words().WithISODates(), f.From)
		length := terse.Only(!f.isElection(), faultfile.Duration(f.For))
		table = append(table, []string{r.faultCell(f), from, length, effect, r.outcomeCell(f)})
	}
	page.Para(text.Plain, "", "", "Other faults that change the outcome:")
	page.Table("  ", nil, table)
}

// others returns the findings that the short text may name after the first.
func (r *Result) others(first *Finding) []*Finding {
	return slices.DeleteFunc(r.listed(), func(f *Finding) bool { return f.OnlyHorizon || f.hasFaultOf(first) })
}

func haveEffectOf(first *Finding, all []*Finding) bool {
	return !slices.ContainsFunc(all, func(f *Finding) bool { return !f.hasEffectOf(first) })
}

// distinct returns the findings that get a row. A capital gets one for each outcome, whether it is down or cut off,
// and whichever rounds of a repeated plan it hits.
func (r *Result) distinct(first *Finding, others []*Finding) (all []*Finding) {
	shown := []*Finding{first}
	for _, f := range others {
		hasOutcome := func(g *Finding) bool {
			return slices.EqualFunc(r.foldedChanges(f), r.foldedChanges(g), hasSameState) && !g.OnlyHorizon
		}
		repeats := func(g *Finding) bool { return hasOutcome(g) && f.hasTargetOf(g) && f.isElection() == g.isElection() }
		hasRoom := len(all) < usualRows || !slices.ContainsFunc(shown, hasOutcome)
		if hasRoom && !slices.ContainsFunc(shown, repeats) {
			shown = append(shown, f)
			all = append(all, f)
		}
	}
	return all
}

// hasSameState reports whether the table says the same of two changes.
func hasSameState(a, b Change) bool {
	a.Sooner = b.Sooner
	return a == b
}

func (f *Finding) hasFaultOf(g *Finding) bool {
	return f.Kind == g.Kind && f.hasTargetOf(g) && f.From == g.From && f.For == g.For
}

func (f *Finding) hasTimesOf(g *Finding) bool {
	return f.From == g.From && f.For == g.For && !f.isElection() && !g.isElection()
}

// hasEffectOf reports whether two faults have the same start and length, and do the same to the moves and the plans.
func (f *Finding) hasEffectOf(g *Finding) bool {
	sameResult := f.hasChangesOf(g) && slices.Equal(f.Elected, g.Elected)
	return f.hasTimesOf(g) && sameResult && f.explanation.HasSameLines(g.explanation.Comparison)
}

// sameEffect names those of some faults that do what the first does. It returns "" if none does.
func (r *Result) sameEffect(first *Finding, others []*Finding) string {
	w := r.words()
	var faults []string
	for _, f := range others {
		if !f.hasEffectOf(first) {
			continue
		}
		switch f.Kind {
		case Crash:
			faults = append(faults, "crashing "+w.WhoseAmid(f.Capital)+" node")
		case Isolate:
			faults = append(faults, "isolating "+w.Amid([]string{f.Capital}))
		case Cut:
			faults = append(faults, "cutting "+w.WhoseAmid(f.Capital)+" link to the leader")
		case Partition:
			faults = append(faults, "cutting off "+w.Amid(f.CutOff))
		case Quorum:
			faults = append(faults, "losing the quorum")
		}
	}
	return terse.Only(faults != nil, text.UpperFirst(text.Join(faults, "or"))+" for the same period has the same effect.")
}

func (r *Result) faultCell(f *Finding) string { return r.faultName(f) + r.ifElected(f) }

// faultName says in a few words what fails.
func (r *Result) faultName(f *Finding) string {
	w := r.words()
	fault := "no quorum"
	switch f.Kind {
	case Draw, Election:
		fault = "Raft elects " + w.Name(f.Capital)
	case Crash:
		fault = w.Name(f.Capital) + " down"
	case Isolate:
		fault = w.Name(f.Capital) + " isolated"
	case Cut:
		fault = w.Name(f.Capital) + " cut from " + w.Name(f.Leader)
	case Partition:
		fault = w.List(f.CutOff) + " cut off"
	}
	return fault
}

// outcomeCell says what becomes of the plans. Of several plans, it names the worst first.
// Of many, it names only the worst and some plans that the fault stops.
func (r *Result) outcomeCell(f *Finding) string {
	const mostNamed, mostStopped = 3, 6
	state := func(c Change) string {
		if account.Change(c.How) == account.ChangedBound {
			return r.otherTies([]*Finding{f}, c.ID)
		}
		if c.Vote == NeverProposed {
			return account.AbsenceIn(f.run.Timeline, c.ID).String()
		}
		return c.state()
	}
	worst := f.worst()
	if len(r.Plans) == 1 {
		return state(worst)
	}
	others := slices.DeleteFunc(f.namedChanges(), func(c Change) bool { return c.ID == worst.ID })
	if len(others) >= mostNamed && len(r.foldedChanges(f)) == 1 { // all are rounds of one plan, and end alike
		return overview.List(terse.Each(f.namedChanges(), func(c Change) string { return c.ID })) + " " + state(worst)
	}
	named := others
	if len(others) >= mostNamed {
		named = slices.DeleteFunc(slices.Clone(f.stopped), func(c Change) bool { return c.ID == worst.ID })
		named = named[:min(len(named), mostStopped)]
	}
	all := []string{worst.ID + " " + state(worst)}
	for _, c := range named {
		all = append(all, c.ID+" "+state(c))
	}
	if unnamed := len(others) - len(named); unnamed > 0 {
		all = append(all, "and "+text.Count(unnamed, "more plan"))
	}
	return strings.Join(all, ", ")
}

// state says in a word or a few what a fault makes of a plan.
func (c Change) state() string {
	switch how := account.Change(c.How); {
	case c.wasVetoed:
		return "adopted with vetoed terms"
	case how == account.ChangedText:
		return "with different terms"
	case c.changesSuccessor() && c.ReplacedBy != "":
		return "replaced by " + c.ReplacedBy
	case c.changesSuccessor() && c.Agreement == terms.Collapsed:
		return string(c.Agreement)
	case c.changesSuccessor():
		return "not replaced by " + c.Was.ReplacedBy
	case how == account.ChangedStart && c.shorter:
		return "never in force"
	case how == account.ChangedStart:
		return "temporarily in force"
	case c.isNeverExtended:
		return "not extended"
	case how == account.ChangedExtensions && c.shorter:
		return "extended less often"
	case how == account.ChangedExtensions:
		return "extended more often"
	case how != account.ChangedOutcome && c.shorter:
		return string(c.Agreement) + " sooner"
	case how != account.ChangedOutcome:
		return string(c.Agreement) + " for a different reason"
	case c.Vote == terms.Open: // its deadline can have passed without a quorum
		return "undecided"
	case c.Vote != terms.Adopted || c.Was.Vote != terms.Adopted:
		return string(c.Vote)
	case c.Agreement == terms.Awaiting:
		return "not in force"
	case c.Agreement == terms.InForce:
		return "in force"
	}
	return string(c.Agreement)
}
