package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/report/text"
)

// Agreement writes in a sentence whether an adopted plan is in force, and until when. It returns ""
// if the plan is not adopted.
func (w Words) Agreement(v *terms.PlanView) string {
	if v.Agreement == nil {
		return ""
	}
	state, rest, _ := w.State(v)
	return state[:1] + strings.ToLower(state[1:]) + rest + "."
}

// aboutAgreement returns sentences about an adopted plan. They say, for example, since when it is
// in force, why it ended, which capitals it binds, who voted against it, and who violated it.
func (w Words) aboutAgreement(p *account.Plan) []Line {
	var lines []Line
	add := func(format string, args ...any) { lines = append(lines, Line{Text: fmt.Sprintf(format, args...)}) }
	addAll := func(sentences []string) {
		for _, s := range sentences {
			lines = append(lines, Line{Text: s})
		}
	}
	v, a := p.View, p.View.Agreement
	over := a.Status == terms.Expired || a.Status == terms.Collapsed
	adopted := "Adopted on " + w.since(v.DecidedAt)
	if v.Version > 1 {
		adopted = fmt.Sprintf("Version %d was adopted on %s", v.Version, w.since(v.DecidedAt))
	}
	consents := p.With(account.Consented)
	isOmitted := func(id string) bool { return w.omitted != nil && w.omitted(v.ID, id) }
	if len(consents) > 0 && !slices.ContainsFunc(consents, isOmitted) {
		adopted += ", with the consent of " + w.listAmid(consents)
	}
	if a.Since == v.DecidedAt {
		adopted += "; in force immediately"
	} else if a.Since != 0 {
		adopted += "; in force since " + w.since(a.Since)
	}
	if a.Extensions > 0 {
		adopted += "; extended " + text.Count(a.Extensions, "time")
	}
	add("%s.", adopted)
	lines = append(lines, w.silenceLines(p)...)
	if over && (w.verbose || a.Facts.Ending == nil || a.Facts.Ending.Cause != terms.EndedAsAgreed) {
		lines = append(lines, Line{Text: w.endedOr(a.Facts.Ending, a.Because, a.Extensions > 0), Kind: AboutEnd})
	}
	if a.Facts.FirstDay != 0 {
		add("%s", w.firstDay(v))
	}
	binds, bound := "binds", a.Bound
	if over { // also those who left before the end, or ended it by leaving
		binds, bound = "bound", nil
		for _, c := range w.charter.Capitals {
			if slices.Contains(a.Bound, c.ID) || slices.ContainsFunc(a.Out, func(x terms.Exit) bool { return x.Capital == c.ID }) {
				bound = append(bound, c.ID)
			}
		}
	}
	add("It %s %s.", binds, cmp.Or(w.whoever(bound), "nobody"))
	var others, latecomers []string
	var lacking []account.Answer
	for _, x := range p.Answers {
		switch {
		case x.Counts == terms.Consent:
		case x.Is == account.None && (x.Joined && x.Attempt() != account.AttemptLost || x.Late && x.Attempt() == account.AttemptRefused):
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
	addAll(w.alsoKeptOut(p, lacking))
	if len(latecomers) > 0 {
		add("%s voted after the vote had closed.", w.List(latecomers))
	}
	answers, _ := w.answersAgainst(p)
	addAll(answers)
	addAll(w.uncounted(p))
	for _, x := range a.Leaving {
		if over {
			add("%s had denounced the agreement, but it ended during the notice period.", w.Name(x.Capital))
		} else {
			add("%s denounced the agreement, and will be bound until %s.", w.Name(x.Capital), w.until(x.At))
		}
	}
	for _, x := range a.Out {
		who := []string{x.Capital}
		add("%s bound until %s: %s.", w.do(who, "was", "were"), w.When(x.At), exits[w.are(who)][x.Reason])
	}
	if a.Status == terms.InForce {
		addAll(w.againstExtension(a))
		addAll(w.requests(a))
	}
	addAll(w.violations(a))
	return lines
}

// exits says why an agreement no longer binds a capital. The first key is the verb after the
// capital's name: "is" for Paris, "are" for the rebels. The second key is the Reason of a
// [terms.Exit].
var exits = map[string]map[string]string{
	"is":  {"denounced": "it quit", "excluded": "it was excluded for its recorded violations"},
	"are": {"denounced": "they quit", "excluded": "they were excluded for their recorded violations"},
}

// whoever leaves no doubt about who the capitals are. If they are many, it can name the others.
func (w Words) whoever(ids []string) string {
	others := without(each(w.charter.Capitals, func(c terms.Capital) string { return c.ID }), ids)
	switch {
	case len(ids) <= maxNames || len(others) >= len(ids) || w.verbose:
		return w.Amid(ids)
	case len(others) == 0:
		return "all " + w.List(ids)
	}
	return w.List(ids) + ": all except " + w.Amid(others)
}

// firstDay says that an agreement could not begin on the date that its text names.
func (w Words) firstDay(v *terms.PlanView) string {
	a, day := v.Agreement, "The agreed start date, "+w.since(v.Agreement.Facts.FirstDay)
	if a.Since == 0 {
		return day + ", passed before the agreement could enter into force."
	}
	if d := w.plans[v.ID]; d != nil && slices.ContainsFunc(d.Lifetimes(), func(l terms.Lifetime) bool { return l.For.After != 0 || l.Term != "" }) {
		return day + ", had already passed. The duration is counted from " + w.since(a.Since) + " instead, which moves the end date."
	}
	return day + ", had already passed."
}

// Violation writes a violation that counts as a sentence. If nobody verifies reports, it calls a
// reported one an accusation.
func (w Words) Violation(x *terms.Violation) string {
	what := ""
	if x.Text != "" {
		what = ": " + text.Quoted(x.Text)
	}
	if x.Denied != 0 {
		what += ". " + w.do([]string{x.By}, "denies", "deny") + " it"
	}
	switch {
	case x.Facts.Every != 0:
		return w.Name(x.By) + " missed a recurring deadline for " + w.Step(x.Step) + "."
	case x.Step != "":
		return w.do([]string{x.By}, "was", "were") + " late with " + w.Step(x.Step) + "."
	case x.Facts.Accuser != "":
		return w.accuses(x.Facts.Accuser, x.By) + what + ". The plan has no verifiers to check this accusation."
	case x.By == "":
		return sentence("A violation was reported" + what)
	}
	return sentence("A violation by " + w.nameAmid(x.By) + " is on record" + what)
}

// accuses writes who accuses whom. In edition 1, a report need not name anybody.
func (w Words) accuses(accuser, accused string) string {
	if accused == "" {
		return w.do([]string{accuser}, "reports", "report") + " a violation"
	}
	return w.do([]string{accuser}, "accuses", "accuse") + " " + w.nameAmid(accused) + " of a violation"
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
		if all := missed[duty{x.Step, x.By}]; len(all) < 2 {
			lines = append(lines, fmt.Sprintf("Counted as violation %d, on %s: %s", i+1, w.since(x.At), w.Violation(x)))
		} else if x.At == all[0] || first > 0 && x.At == all[len(all)-1] && all[0] < a.Violations[first].At {
			lines = append(lines, fmt.Sprintf("Counted as %d violations, the first on %s and the last on %s: "+
				"%s missed %[1]d deadlines for %[5]s.",
				len(all), w.since(all[0]), w.since(all[len(all)-1]), w.Name(x.By), w.Step(x.Step)))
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
			state += ", and " + w.DoAmid(r.Objected, "disputes", "dispute") + " it"
		}
		if r.Denied != 0 {
			state += ". " + w.do([]string{r.Against}, "denies", "deny") + " it"
		}
		lines = append(lines, fmt.Sprintf("%s %s of a violation: %s. %s.", w.do(r.By, "accuses", "accuse"),
			w.nameAmid(r.Against), text.Quoted(r.Text), state))
	}
	return lines
}

// alsoKeptOut says which noes a fault kept out of a vote, if the cause of the plan's fate names only other moves.
func (w Words) alsoKeptOut(p *account.Plan, answers []account.Answer) []string {
	if p.Cause != account.Fault || w.omitted != nil {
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
	return []string{sentence(text.UpperFirst(w.Hindered(lost)))}
}
