package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/internal/veto"
	"github.com/parley-sim/parley/sim/text"
)

// Finding writes what the i-th expectation of a run expected, and what the run found.
func (w Words) Finding(r *sim.Report, i int) (expected, found string) {
	w = w.NamingRounds()
	f := &r.Findings[i]
	if w.Scenario == nil || i >= len(w.Scenario.Expect) {
		return text.OneLine(f.Text), text.OneLine(f.Found)
	}
	e := &w.Scenario.Expect[i]
	if f.Facts == nil { // it was not checked, or an older version of Parley did
		return text.OneLine(w.expected(e)), text.OneLine(f.Found)
	}
	at := r.EndedAt
	if e.At != nil {
		at = w.Scenario.Start.Add(e.At.Min) // it can be after the last event
	}
	return text.OneLine(w.expected(e)), text.OneLine(w.found(r, e, f.Facts, at))
}

// expected writes an expectation as a clause. Its times are dates or days, as in the timeline.
func (w Words) expected(e *model.Expectation) string {
	by := ""
	if e.Within != nil {
		by = " by " + w.Until(w.Zone().Add(w.Charter.Start, *e.Within))
	}
	by = terse.Only(e.Times > 1, fmt.Sprintf(" at least %d times", e.Times)+terse.Only(len(e.By) > 1, " each")) + by
	isDirect := e.Not && isSimpleClaim(e)
	not := terse.Only(isDirect, "not ")
	var clause string
	switch {
	case len(e.Parts()) > 0:
		clause = w.expectedParts(e)
	case e.Raft != nil && e.Raft.Among != nil:
		clause = e.Raft.String() + terse.Only(len(e.Raft.Among) < len(w.Charter.Capitals), " "+w.onNodes(e.Raft.Among))
	case e.Raft != nil:
		clause = e.Raft.String()
	case e.NoLeader:
		clause = "there is no Raft leader"
	case e.Refused != "":
		clause = w.expectedMove(e, e.By) + " is " + not + "refused" + by
	case e.Recorded != "":
		clause = w.expectedMove(e, e.By) + " is " + not + "recorded" + by
	case e.Condition != nil:
		clause = w.Condition(*e.Condition) + terse.Only(TestsAdoptedText(*e.Condition), " in an adopted plan") + by
	case e.Leader != "":
		clause = w.Whose(e.Leader) + " node is " + not + "the Raft leader"
	case e.Elections != nil:
		if clause = fmt.Sprint("the number of Raft elections is ", e.Elections.Min); e.Elections.Max != e.Elections.Min {
			clause += fmt.Sprint(" to ", e.Elections.Max)
		}
	default:
		parts := slices.DeleteFunc([]string{
			terse.Only(e.Outcome == model.Failed, "has "+not+"failed"+by),
			terse.Only(e.Outcome != "" && e.Outcome != model.Failed, planIs(string(e.Outcome), isDirect)+by),
			terse.Only(e.Replaced, "is "+not+"replaced"+by),
			terse.Only(e.Agreement != "" && !e.Replaced, planIs(string(e.Agreement), isDirect)+by),
			terse.Only(e.Stage != "", "is in stage "+text.Quoted(e.Stage)),
			terse.Only(e.Version > 0, fmt.Sprint("is at version ", e.Version)),
			terse.Only(len(e.BlockedBy) > 0, "is blocked by "+w.ListAll(e.BlockedBy)),
			terse.Only(e.Tally != nil, "has a tally of "+e.Tally.String()),
			terse.Only(len(e.Terms) > 0, text.Join(terse.Each(e.Terms, w.planSays), "and")),
			terse.Only(len(e.Points) > 0, "is worth "+text.Join(terse.Each(e.Points, w.expectedPoints), "and")),
			terse.Only(e.NoBetterText, "has no alternative that is better for everyone"),
		}, func(s string) bool { return s == "" })
		clause = w.Plan(e.Plan) + " " + text.Join(parts, "and")
	}
	if e.Not && !isDirect {
		clause = "it is not true that " + clause
	}
	if e.At != nil {
		clause = "on " + w.Plus(e.At.MinFraction).When(w.Zone().Add(w.Charter.Start, e.At.Min)) + ": " + clause
	}
	return clause
}

// expectedMove names the move of an expectation: "the amendment to “Peace” by London".
func (w Words) expectedMove(e *model.Expectation, by []string) string {
	subject := "a plan"
	switch verb := e.Refused + e.Recorded; {
	case e.Plan != "" && verb != terms.VerbDo && verb != terms.VerbConfirm:
		subject = w.Plan(e.Plan)
	case verb == terms.VerbPledge || verb == terms.VerbUnpledge:
		subject = "a term"
	case verb == terms.VerbDo || verb == terms.VerbConfirm:
		subject = "an obligation"
	case verb == terms.VerbAdmit || verb == terms.VerbExpel:
		subject = "a capital"
	}
	return "the " + FillIn(phrases[e.Refused+e.Recorded].noun, subject) + terse.Only(len(by) > 0, " by "+w.ListAll(by))
}

// found writes the state that an expectation was compared with.
func (w Words) found(r *sim.Report, e *model.Expectation, f *sim.FindingFacts, at terms.Instant) string {
	switch {
	case len(f.Parts) > 0:
		return w.foundParts(r, e, f.Parts, at)
	case f.Logs != nil:
		return f.Logs.String()
	case e.Raft != nil && e.Raft.Slowest != "":
		return w.foundTiming(e.Raft.Slowest, f.Slowest)
	case e.Raft != nil && f.Raft != nil:
		return foundInRaft(e.Raft, f.Raft)
	case e.Refused+e.Recorded != "":
		return terse.Only(e.Times > 1 && len(f.Moves) > 0, w.countedMoves(e, f.Moves)+": ") + w.foundMoves(e, f.Moves)
	case (e.Leader != "" || e.NoLeader) && f.Leader == "":
		return "there is no Raft leader that reaches a quorum"
	case f.Leader != "":
		return w.Whose(f.Leader) + " node is the Raft leader"
	case e.Elections != nil:
		return text.Count(f.Elections, "election")
	case len(f.Texts) > 0, e.Condition != nil && TestsAdoptedText(*e.Condition):
		return w.foundTexts(e.Condition, f.Texts)
	case f.Plan == nil:
		return cmp.Or(strings.Join(w.Pledges(f.Pledges), " "), "no matching pledge")
	case f.Plan.Version == 0:
		return w.foundNoPlan(r, f.Plan.ID, at)
	case e.Condition != nil && len(e.Condition.Consented) > 0:
		return w.foundConsents(e.Condition.Consented, f)
	case e.Condition != nil:
		return w.foundInAgreement(e.Condition, f.Plan)
	}
	v := f.Plan
	state, rest, _ := w.StateOf(&account.Plan{View: v, Overdue: account.IsOverdue(v, at)})
	if e.Outcome == terms.Vetoed {
		rest += w.vetoedBy(v.Outcome, veto.By(w.Book.Ballot, v))
	}
	return w.Plan(v.ID) + ": " + state + rest + terse.Only(v.Agreement != nil, "; adopted on "+w.Since(v.DecidedAt)) +
		terse.Only(e.Version != 0, fmt.Sprint("; version ", v.Version)) +
		terse.Only(e.Stage != "" && v.Outcome != terms.Open, "; last stage "+text.Quoted(v.Stage)) +
		terse.Only(e.Tally != nil, "; a tally of "+scenarios.TallyOf(&v.Tally).String()) +
		terse.Only(len(e.BlockedBy) > 0, "; blocked by "+cmp.Or(w.ListAll(f.Blockers), "nobody")) + w.foundInText(e, f)
}

// expectedPoints writes a test of a capital's points: "at least 65 points to Amber".
func (w Words) expectedPoints(t terms.Test) string {
	return FillIn(comparisons[t.Op], Points(t.Values[0].Quantity)) + " to " + w.Name(t.Term)
}

// Worth writes what a text is worth to capitals: "65 to Amber and 70 to Birch".
func (w Words) Worth(all []sim.Worth) string {
	return text.Join(terse.Each(all, func(x sim.Worth) string { return Number(x.Points) + " to " + w.Name(x.Capital) }), "and")
}

// foundInText writes those parts of a plan's text that an expectation is about, each after a semicolon.
func (w Words) foundInText(e *model.Expectation, f *sim.FindingFacts) (found string) {
	for _, t := range e.Terms {
		if i := slices.IndexFunc(f.Plan.Terms, func(s terms.Setting) bool { return s.Term == t.Term }); i >= 0 {
			found += "; " + w.Articles(f.Plan.Terms[i : i+1])[0]
		} else {
			found += "; the plan leaves out " + w.Terms([]string{t.Term})
		}
	}
	found += terse.Only(len(f.Points) > 0, "; the plan is worth "+w.Worth(f.Points))
	if f.Better != nil {
		return found + "; another deal is worth " + w.Worth(f.Better.Points) + ", while this deal is worth " + w.Worth(f.Better.Now)
	}
	return found + terse.Only(e.NoBetterText, "; no better deal was found")
}

func (w Words) foundMoves(e *model.Expectation, moves []sim.FoundMove) string {
	did := cmp.Or(terse.Only(e.Refused != "", "refused"), "recorded")
	var seen []string
	found := terse.Each(moves, func(m sim.FoundMove) string {
		seen = append(seen, m.Capital)
		return w.expectedMove(e, []string{m.Capital}) + " was " + did + " on " + w.Since(m.At)
	})
	if len(found) > 3 {
		found = append(found[:3], fmt.Sprintf("%d more", len(found)-3))
	}
	if missing := Without(e.By, seen); len(missing) > 0 || len(found) == 0 {
		found = append(found, "no matching move"+terse.Only(len(missing) > 0, " by "+text.Join(w.Names(missing), "or"))+" was "+did)
	}
	return strings.Join(found, "; ")
}

func (w Words) foundInAgreement(c *terms.Condition, v *terms.PlanView) string {
	a := v.Agreement
	if len(c.Any) > 0 { // several states of one step
		c = &c.Any[0]
	}
	var parts []string
	switch {
	case a == nil:
		return w.Plan(v.ID) + " is not adopted"
	case c.Step != "":
		for i := range a.Steps {
			if x := &a.Steps[i]; x.ID == c.Step {
				parts = append(parts, w.Step(x.ID)+" ("+w.Name(x.By)+"): "+w.StepState(x, a))
			}
		}
		return strings.Join(parts, "; ")
	case len(c.Bound) > 0 && (a.Status == terms.Expired || a.Status == terms.Collapsed):
		return w.Plan(v.ID) + " " + endIs(account.StatusOf(a)) + ", and binds nobody"
	case len(c.Bound) > 0:
		return w.Plan(v.ID) + " binds " + cmp.Or(w.ListAll(a.Bound), "nobody")
	}
	counts := map[string]int{}
	for _, x := range a.Violations {
		counts[x.By]++
	}
	for _, c := range w.Charter.Capitals {
		if n := counts[c.ID]; n > 0 {
			parts = append(parts, w.Name(c.ID)+terse.Only(n > 1 && len(counts) > 1, fmt.Sprintf(" (%d)", n)))
		}
	}
	return text.Count(len(a.Violations), "violation") + " counted" + terse.Only(len(parts) > 0, ", against "+text.Join(parts, "and"))
}

// isSimpleClaim reports whether a "not" after its verb negates all of an expectation.
func isSimpleClaim(e *model.Expectation) bool {
	switch {
	case len(e.Parts()) > 0 || e.NoLeader || e.Condition != nil || e.Elections != nil || e.Raft != nil:
		return false
	case e.Refused+e.Recorded != "":
		return len(e.By) < 2 && e.Times < 2
	case e.Leader != "":
		return true
	}
	testsVote := e.Stage != "" || e.Version > 0 || len(e.BlockedBy) > 0 || e.Tally != nil
	testsTerms := len(e.Terms)+len(e.Points) > 0 || e.NoBetterText
	return !testsVote && !testsTerms && (e.Outcome == "") != (e.Agreement == "")
}

// Trigger writes what a step with "when" waits for, as a clause.
func (w Words) Trigger(step *model.Step) string {
	if step.Trigger != nil {
		return w.expected(step.Trigger)
	}
	return w.Condition(*step.When)
}

// expectedParts writes "any", "all" or "node".
func (w Words) expectedParts(e *model.Expectation) string {
	parts := terse.Each(e.Parts(), func(x model.Expectation) string {
		isCompound := x.Not || len(x.Parts()) > 0 || x.Condition != nil && len(x.Condition.Any) > 0
		return bracketed(w.expected(&x), isCompound && len(e.Parts()) > 1)
	})
	switch {
	case len(e.Nodes) > 0:
		return w.onNodes(e.Nodes) + ", " + parts[0]
	case w.foldsParts(e):
		return bracketed(parts[0]+w.sameForOtherPlans(e), e.Not)
	case len(e.Any) > 0:
		return bracketed(strings.Join(parts, ", or "), e.Not)
	}
	return bracketed(strings.Join(parts, ", and "), e.Not)
}

func (w Words) onNodes(ids []string) string {
	switch len(ids) {
	case 1:
		return "on " + w.WhoseAmid(ids[0]) + " node"
	case len(w.Charter.Capitals):
		return "on every node"
	}
	return "on " + text.Join(terse.Each(ids, w.WhoseAmid), "and") + " nodes"
}

// foundParts writes what the deciding parts or nodes have found. Those that found the same stand together.
func (w Words) foundParts(r *sim.Report, e *model.Expectation, parts []sim.FoundPart, at terms.Instant) string {
	if len(parts) > MostUnfolded && w.foldsParts(e) {
		return strings.Join(w.foundOfPlans(r, e, parts, at), " · ")
	}
	namesPlans := !w.isUnfolded && areToldByPlan(e, parts)
	w.isOfCopy = w.isOfCopy || len(e.Nodes) > 0
	var found []string
	where := map[string][]string{}
	for _, p := range parts {
		name := fmt.Sprint(p.Index + 1)
		if p.Node != "" {
			name, at = p.Node, w.Charter.Start // a vote that is open in an old copy need not be overdue
		}
		part := &e.Parts()[p.Index]
		clause := bracketed(w.found(r, part, &p.FindingFacts, at), p.Node == "" && len(p.Parts) > 1 && len(parts) > 1)
		if where[clause] == nil {
			found = append(found, clause)
		}
		where[clause] = append(where[clause], name)
	}
	return strings.Join(terse.Each(found, func(clause string) string {
		names := where[clause]
		switch {
		case len(e.Nodes) > 0:
			return w.onNodes(names) + ", " + clause
		case len(names) == len(e.Parts()), namesPlans:
			return clause
		}
		return "part" + terse.Only(len(names) > 1, "s") + " " + text.Join(names, "and") + ": " + clause
	}), " · ")
}

// areToldByPlan reports whether the parts test the same of several plans, and what each has found names its plan.
func areToldByPlan(e *model.Expectation, found []sim.FoundPart) bool {
	parts := e.Parts()
	isOther := func(x model.Expectation) bool { return x.Condition != nil || !DifferOnlyInPlan(x, parts[0]) }
	lacksPlan := func(p sim.FoundPart) bool { return p.Plan == nil }
	return !slices.ContainsFunc(parts, isOther) && !slices.ContainsFunc(found, lacksPlan)
}

// foundConsents says whose consent to the present text counts, and which of the wanted ones do not.
func (w Words) foundConsents(wanted []string, f *sim.FindingFacts) string {
	version := fmt.Sprintf("version %d of %s has ", f.Plan.Version, w.Plan(f.Plan.ID))
	if len(f.Consents) == 0 {
		return version + "no valid consents"
	}
	missing := Without(wanted, f.Consents)
	hasStages := len(w.Charter.Procedure(f.Plan.Procedure).Stages) > 1
	return terse.Only(hasStages, "across all stages, ") + version + "consent from " + w.ListAll(f.Consents) +
		terse.Only(len(missing) > 0, ", but not from "+text.Join(w.Names(missing), "or"))
}

// foundTexts says what the texts that a test has read say about its term.
func (w Words) foundTexts(c *terms.Condition, texts []terms.PlanView) string {
	if len(texts) == 0 {
		return "no plan has been adopted"
	}
	tested := &model.Expectation{Terms: []terms.Test{*c.Test}}
	return strings.Join(terse.Each(texts, func(v terms.PlanView) string {
		return fmt.Sprintf("%s, version %d", w.Plan(v.ID), v.Version) + w.foundInText(tested, &sim.FindingFacts{Plan: &v})
	}), "; ")
}

// countedMoves says how many moves each capital of an expectation with "times" has made.
func (w Words) countedMoves(e *model.Expectation, moves []sim.FoundMove) string {
	if len(e.By) < 2 {
		return text.Count(len(moves), "matching move")
	}
	return text.Join(terse.Each(e.By, func(id string) string {
		own := slices.DeleteFunc(slices.Clone(moves), func(m sim.FoundMove) bool { return m.Capital != id })
		return text.Count(len(own), "matching move") + " by " + w.Name(id)
	}), "and")
}

// foundNoPlan says why the record lacked a plan at the time of an expectation.
func (w Words) foundNoPlan(r *sim.Report, plan string, at terms.Instant) string {
	proposes := func(it sim.Item) bool {
		return it.Move != nil && it.Move.Verb == terms.VerbPropose && it.Move.Plan == plan
	}
	if w.isOfCopy && slices.ContainsFunc(r.Timeline, proposes) {
		return w.Plan(plan) + " is not in the record"
	}
	switch account.AbsenceAt(r.Timeline, plan, at) {
	case account.NeverCommitted:
		return "the proposal of " + w.Plan(plan) + " was not committed"
	case account.ProposalRefused:
		return "the proposal of " + w.Plan(plan) + " was refused"
	}
	return w.Plan(plan) + " was not proposed"
}
