package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// Agreement writes in a sentence whether an adopted plan is in force, and until when. It returns ""
// if the plan is not adopted.
func (w Words) Agreement(v *terms.PlanView) string {
	if v.Agreement == nil {
		return ""
	}
	state, rest, _ := w.OwnState(v)
	return state[:1] + strings.ToLower(state[1:]) + rest + "."
}

// adoption says when a plan was adopted, with whose consent, and since when it is in force.
func (w Words) adoption(p *account.Plan) string {
	v, a := p.View, p.View.Agreement
	adopted := "Adopted on " + w.Since(v.DecidedAt)
	if v.Version > 1 {
		adopted = fmt.Sprintf("Version %d was adopted on %s", v.Version, w.Since(v.DecidedAt))
	}
	consents := p.With(account.Consented)
	isOmitted := func(id string) bool { return w.Omitted != nil && w.Omitted(v.ID, id) }
	if len(consents) > 0 && !slices.ContainsFunc(consents, isOmitted) {
		adopted += ", with the consent of " + w.ListAmid(consents)
	}
	if a.Since == v.DecidedAt {
		adopted += "; in force immediately"
	} else if a.Since != 0 {
		adopted += "; in force since " + w.Since(a.Since)
	}
	if a.Extensions > 0 {
		adopted += "; extended " + text.Count(a.Extensions, "time")
	}
	return adopted + "."
}

// otherVotes says what the capitals did whose consent an adopted plan lacked.
func (w Words) otherVotes(p *account.Plan) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	var others, latecomers []string
	var lacking []account.Answer
	for _, x := range p.Answers {
		switch {
		case x.Counts == terms.Consent:
		case x.Is == account.None && (x.Joined && x.Attempt() != account.AttemptLost || x.IsOnlyLate()):
			latecomers = append(latecomers, x.Capital)
		default:
			lacking = append(lacking, x)
		}
	}
	for _, g := range w.groupsOf(lacking) {
		if g.refuses {
			others = append(others, w.ListAll(g.capitals)+" "+g.did)
		} else {
			others = append(others, w.List(g.capitals)+" "+g.did)
		}
	}
	if len(others) > 0 {
		add("In the vote, %s.", strings.Join(others, "; "))
	}
	lines = append(lines, w.alsoKeptOut(p, lacking)...)
	mayHaveTriedInTime := w.Book.KnowsOnlyRecord() && w.Omitted == nil // a proof tells only what is signed
	if len(latecomers) > 0 && mayHaveTriedInTime {
		add("%s had a vote recorded after the close.", w.List(latecomers))
	} else if len(latecomers) > 0 {
		add("%s voted after the vote had closed.", w.List(latecomers))
	}
	answers, _ := w.answersAgainst(p)
	if w.Omitted == nil { // the caller tells the attempts that a signature proves
		answers = append(answers, Without(w.departures(p), w.whyAdopted(p))...)
	}
	return append(lines, answers...)
}

// ReplacementNotes names the capitals for which replacements wait, or waited in vain.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) ReplacementNotes(all []account.Replacement) []string {
	return terse.Each(all, func(x account.Replacement) string {
		missing := text.Join(terse.Each(x.Missing, w.NameAmid), "or")
		if x.IsMissed {
			ended := w.Plan(x.Successor) + " ended without replacing " + w.Plan(x.Old)
			return ended + ": at that time, it did not bind " + missing + "."
		}
		state := " stays in force: "
		if x.OldStatus != terms.InForce {
			state = " is not replaced yet: "
		}
		return w.Plan(x.Old) + state + w.Plan(x.Successor) + " does not bind " + missing +
			w.ExpelledAmong(x.Missing, x.Old) + "."
	})
}

// Exits says why an agreement no longer binds a capital. The first key is the verb after the
// capital's name: "is" for Paris, "are" for the rebels. The second key is the Reason of a
// [terms.Exit].
var Exits = map[string]map[string]string{
	"is":  {"denounced": "it quit", "excluded": "it was excluded for its recorded violations"},
	"are": {"denounced": "they quit", "excluded": "they were excluded for their recorded violations"},
}

// Whoever leaves no doubt about who the capitals are. If they are many, it can name the others.
func (w Words) Whoever(ids []string) string {
	others := Without(terse.Each(w.Charter.Capitals, func(c terms.Capital) string { return c.ID }), ids)
	switch {
	case len(ids) <= maxNames || len(others) >= len(ids) || w.Verbose:
		return w.Amid(ids)
	case len(others) == 0:
		return "all " + w.List(ids)
	}
	return w.List(ids) + ": all except " + w.Amid(others)
}

// FirstDay says that an agreement could not begin on the date that its text names.
func (w Words) FirstDay(v *terms.PlanView) string {
	a, day := v.Agreement, "The agreed start date, "+w.Since(v.Agreement.Facts.FirstDay)
	if a.Since == 0 {
		return day + ", passed before the agreement could enter into force."
	}
	if d := w.Plans[v.ID]; d != nil && slices.ContainsFunc(d.Lifetimes(), func(l terms.Lifetime) bool { return l.For.After != 0 || l.Term != "" }) {
		return day + ", had already passed. The duration is counted from " + w.Since(a.Since) + " instead, which moves the end date."
	}
	// Under "Why", a bare remark about the date would read as the reason for the agreement's end.
	return "The agreement entered into force on " + w.Since(a.Since) + ", after its agreed start date, " +
		w.Since(a.Facts.FirstDay) + "."
}

// Violation writes a violation that counts as a sentence. If nobody verifies reports, it calls a
// reported one an accusation.
func (w Words) Violation(x *terms.Violation) string {
	what := ""
	if x.Text != "" {
		what = ": " + text.Quoted(x.Text)
	}
	if x.Denied != 0 {
		what += ". " + w.Do([]string{x.By}, "denies", "deny") + " it"
	}
	switch {
	case x.Facts.Every != 0:
		return w.Name(x.By) + " missed a recurring deadline for " + w.Step(x.Step) + "."
	case x.Step != "":
		return w.Do([]string{x.By}, "was", "were") + " late with " + w.Step(x.Step) + "."
	case x.Facts.Accuser != "":
		return w.accuses(x.Facts.Accuser, x.By) + what + ". The plan has no verifiers to check this accusation."
	case x.By == "":
		return Sentence("A violation was reported" + what)
	}
	return Sentence("A violation by " + w.NameAmid(x.By) + " is on record" + what)
}

// accuses writes who accuses whom. In edition 1, a report need not name anybody.
func (w Words) accuses(accuser, accused string) string {
	if accused == "" {
		return w.Do([]string{accuser}, "reports", "report") + " a violation"
	}
	return w.Do([]string{accuser}, "accuses", "accuse") + " " + w.NameAmid(accused) + " of a violation"
}

// Latest returns Words that list only the latest n violations of an agreement, and the latest n
// accusations, and count the others. They are for a page that describes a plan after every move.
func (w Words) Latest(n int) Words {
	w.latest = n
	return w
}

// latestAccusations returns the last n reports that do not count as violations, and how many such
// reports came before them.
func latestAccusations(all []terms.Report, n int) (latest []terms.Report, earlier int) {
	for i := len(all) - 1; i >= 0; i-- {
		switch {
		case all[i].Is == terms.ReportFound:
		case len(latest) < n:
			latest = slices.Insert(latest, 0, all[i])
		default:
			earlier++
		}
	}
	return latest, earlier
}

// violations returns sentences about the violations of an agreement, and about reports that do not
// count as violations.
func (w Words) violations(a *terms.Agreement) []string {
	var lines []string
	missed, first, reports := missedPeriods(a), 0, a.Reports
	if w.latest > 0 && len(a.Violations) > w.latest {
		first = len(a.Violations) - w.latest
		lines = append(lines, fmt.Sprintf("%s counted so far. Most recent:", text.Count(len(a.Violations), "violation")))
	}
	for i := first; i < len(a.Violations); i++ {
		x := &a.Violations[i]
		if all := missed[Duty{x.Step, x.By}]; len(all) < 2 {
			lines = append(lines, fmt.Sprintf("Counted as violation %d, on %s: %s", i+1, w.Since(x.At), w.Violation(x)))
		} else if x.At == all[0] || first > 0 && x.At == all[len(all)-1] && all[0] < a.Violations[first].At {
			lines = append(lines, fmt.Sprintf("Counted as %d violations, the first on %s and the last on %s: "+
				"%s missed %[1]d deadlines for %[5]s.",
				len(all), w.Since(all[0]), w.Since(all[len(all)-1]), w.Name(x.By), w.Step(x.Step)))
		}
	}
	if w.latest > 0 {
		var earlier int
		if reports, earlier = latestAccusations(reports, w.latest); earlier > 0 {
			lines = append(lines, fmt.Sprintf("%s unconfirmed so far. Most recent:", text.Count(earlier+w.latest, "accusation")))
		}
	}
	for _, r := range reports {
		state := "The accusation has not been confirmed"
		if r.Is == terms.ReportFound {
			continue
		} else if r.Is == terms.ReportOpen && a.Status == terms.InForce {
			state += " yet"
		}
		if len(r.Objected) > 0 {
			state += ", and " + w.doAmid(r.Objected, "disputes", "dispute") + " it"
		}
		if r.Denied != 0 {
			state += ". " + w.Do([]string{r.Against}, "denies", "deny") + " it"
		}
		lines = append(lines, fmt.Sprintf("%s %s of a violation: %s. %s.", w.Do(r.By, "accuses", "accuse"),
			w.NameAmid(r.Against), text.Quoted(r.Text), state))
	}
	return lines
}

// alsoKeptOut says which noes a fault kept out of a vote, if the cause of the plan's fate names only other moves.
func (w Words) alsoKeptOut(p *account.Plan, answers []account.Answer) []string {
	if p.Cause != account.Fault || w.Omitted != nil {
		return nil
	}
	var lost []account.Hindrance
	for _, a := range answers {
		if a.Attempt() != account.AttemptLost || account.PositionOf(a.Fault.Move.Verb) != terms.Object {
			continue
		}
		isSame := func(h account.Hindrance) bool { return h.Move.Capital == a.Capital && h.Move.Verb == a.Fault.Move.Verb }
		if !slices.ContainsFunc(p.Deciding, isSame) {
			lost = append(lost, *a.Fault)
		}
	}
	if lost == nil {
		return nil
	}
	return []string{Sentence(text.UpperFirst(w.Hindered(lost)))}
}

// StepTable returns the steps of an agreement as a table. The first row has the titles of the
// columns. If there are no steps, the table is empty.
func (w Words) StepTable(a *terms.Agreement) [][]string {
	if len(a.Steps) == 0 {
		return [][]string{}
	}
	rows := [][]string{{"Obligation", "By", "Due", "State"}}
	for i := range a.Steps {
		x := &a.Steps[i]
		title := cmp.Or(text.OneLine(x.Title), x.ID)
		if w.UsesIDs() && x.Title != "" {
			title = x.ID + ": " + title
		}
		rows = append(rows, []string{title, w.Name(x.By), w.StepDue(x), w.StepState(x, a)})
	}
	return rows
}

// StepDue writes the deadline of a step. A step that waits keeps the date or the length of its text.
func (w Words) StepDue(x *terms.StepView) string {
	switch within := x.Facts.Within; {
	case x.Every != 0:
		return every(x.Every)
	case x.Due != 0:
		return w.Until(x.Due)
	case within.At != 0:
		return w.Until(within.At)
	case within.After != 0 && x.Is == terms.StepWaiting:
		return "within " + Span(within.After)
	}
	return "–"
}

// StepState writes the state of a step of an agreement: "done 4 March 2025, 22 hours late", or "late
// since 16 January 2025; said done 20 January 2025, disputed by Monitor".
func (w Words) StepState(x *terms.StepView, a *terms.Agreement) string {
	var state string
	if x.Every != 0 {
		state = w.periodsState(x, a)
	} else {
		state = w.onceState(x, a)
	}
	if x.Moved != 0 {
		state += "; deadline moved to " + w.Until(x.Moved) + " " + w.byConsent(w.deadlines[Duty{x.ID, x.By}].movedBy)
	}
	if x.Facts.Uncounted {
		state += terse.Only(x.Every != 0, "; the last period was missed") + "; not counted, because the agreement ended at the same time"
	}
	if end := a.Facts.Ending; x.Exempt && x.Is != terms.StepDone && (end == nil || !slices.Contains(end.With, x.By)) {
		state += "; the obligation can be completed without this capital"
	}
	return state
}

// onceState writes the state of a step that is owed once, or of the present period.
func (w Words) onceState(x *terms.StepView, a *terms.Agreement) string {
	if x.Is == terms.StepDone {
		return w.doneState(x)
	}
	over := a.Status == terms.Expired || a.Status == terms.Collapsed
	state, said := w.undoneState(x, a, over), max(x.Facts.Said, x.Claimed)
	if said == 0 || x.Every != 0 && x.Claimed == 0 && len(x.Objected) == 0 { // the second: it was said in an earlier period
		return state
	}
	state += "; reported as done " + w.Date(said)
	if len(x.Objected) > 0 {
		state += ", disputed by " + w.Amid(x.Objected)
	}
	if agree := Without(x.Confirmed, []string{x.By}); len(agree) > 0 {
		state += "; " + w.Do(agree, "agrees", "agree")
	}
	if silent := Without(x.Facts.Verifiers, slices.Concat(x.Confirmed, x.Objected)); x.Claimed != 0 && len(silent) > 0 {
		state += "; no response recorded from " + w.Amid(silent)
	}
	return state
}

// doneState dates a step by when its capital said that it is done, not by when others confirmed it.
func (w Words) doneState(x *terms.StepView) string {
	done, state := x.Facts.Said, "done"
	if len(x.Confirmed) == 0 {
		done = x.Since
	}
	switch {
	case done == 0: // an older version of Parley has sent no facts
	case x.Due != 0 && done > x.Due:
		state += " " + w.Date(done) + ", " + roughly(w.Lateness(x.Due, done)) + " late"
	case x.Due != 0 && x.Since > x.Due:
		state += " " + w.Date(done) + ", on time"
	default:
		state += " " + w.Date(done)
	}
	if len(x.Confirmed) > 0 {
		if state += "; confirmed by " + w.ListAmid(x.Confirmed); w.Date(x.Since) != w.Date(done) {
			state += " on " + w.Date(x.Since)
		}
	}
	if len(x.Objected) > 0 {
		state += "; disputed by " + w.Amid(x.Objected)
	}
	return state
}

func (w Words) undoneState(x *terms.StepView, a *terms.Agreement, over bool) string {
	switch {
	case x.Is == terms.StepLate:
		return "late since " + w.Since(x.Since)
	case x.Facts.Uncounted && x.Every == 0:
		return "late since " + w.Since(x.Due)
	case x.Is == terms.StepDue && over:
		return "still due when the agreement ended"
	case x.Is == terms.StepDue:
		return "due"
	case over:
		return "not due when the agreement ended"
	case x.From != 0:
		return "not due before " + w.Since(x.From)
	case a.Status == terms.Awaiting && asksFor(a.WaitsFor, x.ID):
		return "to be done first"
	case len(x.WaitsFor) > 0:
		return "not due until " + w.Condition(terms.Condition{All: x.WaitsFor})
	case a.Status == terms.Awaiting:
		return "not due until the agreement is in force"
	case !slices.Contains(a.Bound, x.By):
		return "not due until " + w.doAmid([]string{x.By}, "is", "are") + " bound"
	}
	return "not due yet"
}

// asksFor reports whether one of the conditions, or a part of one, asks that the step is done.
func asksFor(all []terms.Condition, step string) bool {
	return slices.ContainsFunc(all, func(c terms.Condition) bool {
		return !c.Not && (c.Step == step && c.Is == string(terms.StepDone) || asksFor(c.All, step) || asksFor(c.Any, step))
	})
}
