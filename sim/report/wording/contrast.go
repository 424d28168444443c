package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/contrast"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/text"
)

// This file words the comparison of two runs.

// Comparison is a table of two runs side by side.
type Comparison = rows.Comparison

// Contrast words a comparison of two runs. Like [Words.Book], it is for Parley's own packages.
func (w Words) Contrast(c *contrast.Contrast) *Comparison {
	t := Contraster{w, c}
	t.InRows = true
	out := &rows.Comparison{Outcome: rows.Compared{Label: "Outcome", Cells: [2]string{t.outcome(contrast.Base), t.outcome(contrast.Changed)}}}
	for i := range c.Rows {
		r := &c.Rows[i]
		cells := [2]string{t.cell(r, contrast.Base), t.cell(r, contrast.Changed)}
		out.Lines = append(out.Lines, rows.Compared{Label: text.UpperFirst(t.label(r)), Cells: cells, Note: t.note(r)})
	}
	for _, x := range c.Terms {
		cells := [2]string{t.setting(x, contrast.Base), t.setting(x, contrast.Changed)}
		out.Lines = append(out.Lines, rows.Compared{Label: "Final " + w.Term(x.ID), Cells: cells})
	}
	out.Effect, out.Reason = t.effectAndReason()
	return out
}

// effectAndReason words the deciding moves, or else the first row whose result changes: see [rows.Comparison].
func (t Contraster) effectAndReason() (effect, reason string) {
	causes := contrast.Deciding(t.C)
	if first := t.C.Effect(); len(causes) == 0 && first != nil {
		causes = []contrast.Row{*first}
	}
	effect = text.OneLine(strings.Join(terse.Each(causes, func(r contrast.Row) string { return t.effect(&r) }), ", and "))
	direct := t.C.Direct()
	if direct == nil || len(causes) == 0 {
		return effect, effect
	}
	needsNoPrelude := func(r contrast.Row) bool {
		return len(contrast.Deciding(t.C)) > 0 && r.IsDirect || slices.Contains(direct.Moves, r.Moves[0])
	}
	if slices.ContainsFunc(causes, needsNoPrelude) {
		return effect, effect
	}
	return effect, text.OneLine(t.effect(direct)) + ", and " + effect
}

type Contraster struct {
	Words
	C *contrast.Contrast
}

func (t Contraster) label(r *contrast.Row) string {
	switch r.Kind {
	case contrast.Deadline:
		return "deadline"
	case contrast.Later:
		return text.Count(len(r.Moves), "later move")
	case contrast.Count:
		return "other later moves"
	}
	return t.moves(r.Moves) + inNamedStage(r.Stage)
}

// inNamedStage continues the name of a move with its stage, if the comparison needs one.
func inNamedStage(stage string) string {
	switch {
	case stage == "":
		return ""
	case isUnnamed(stage):
		return " in stage " + stage
	}
	return " in stage " + text.Quoted(stage)
}

// mostInContrast is how many capitals a comparison names in one place. It counts more.
const mostInContrast = 4

// moves names some moves: "Kyiv's veto", "the consents of Kyiv and Paris", "5 consents".
func (t Contraster) moves(all []*terms.Move) string {
	m := all[0]
	isOther := func(x *terms.Move) bool {
		return x.Verb != m.Verb || x.Plan != m.Plan || x.Step != m.Step || x.Term != m.Term
	}
	capitals := terse.Each(all, func(x *terms.Move) string { return x.Capital })
	plural := cmp.Or(irregularPlurals[m.Verb], MoveNoun(m)+"s")
	switch {
	case len(all) == 1:
		return t.WhoseAmid(m.Capital) + " " + MoveNoun(m) + t.subject(m)
	case slices.ContainsFunc(all, isOther):
		return text.Count(len(all), "move")
	case len(all) > mostInContrast || len(slices.Compact(slices.Sorted(slices.Values(capitals)))) < len(all):
		return fmt.Sprint(len(all), " ", plural, t.subject(m))
	}
	return "the " + plural + " from " + t.Amid(capitals) + t.subject(m)
}

// subject says what a move is about, unless that is the plan of the comparison.
func (t Contraster) subject(m *terms.Move) string {
	switch {
	case m.Step != "":
		return " (" + t.StepTitle(m.Step) + ")"
	case m.Term != "":
		return " (" + t.Term(m.Term) + ")"
	case m.Plan != "" && m.Plan != t.C.Plan:
		return " (" + t.Title(m.Plan) + ")"
	}
	return ""
}

func (t Contraster) cell(r *contrast.Row, side int) string {
	c := &r.Cells[side]
	switch {
	case r.Kind == contrast.Count:
		return fmt.Sprint(c.Count, " counted")
	case r.Kind == contrast.Later && c.State == contrast.Refused:
		return "none counted"
	case r.Kind == contrast.Later && c.Until > c.At:
		return t.Plus(c.Fraction).Since(c.At) + " to " + t.Since(c.Until)
	case c.State == contrast.NotMade:
		return "not made" + terse.Only(c.Remark != contrast.NoRemark, ": "+t.remark(c))
	case c.State == contrast.Uncommitted:
		return "never committed" + terse.Only(c.Remark != contrast.NoRemark, ": "+t.remark(c))
	case c.Remark == contrast.Needed:
		return "refused: " + t.remark(c)
	case c.Remark != contrast.NoRemark:
		return t.Plus(c.Fraction).Since(c.At) + ", " + t.remark(c)
	case c.State == contrast.Refused:
		return t.Plus(c.Fraction).Since(c.At) + ", refused"
	case c.State == contrast.AfterVote:
		return t.Plus(c.Fraction).Since(c.At) + ", after adoption"
	case c.Version > 0 && t.C.Outcomes[side].View.Version > 1 && r.Cells[1-side].State == contrast.NotMade:
		return fmt.Sprint(t.Plus(c.Fraction).Since(c.At), ", for v", c.Version) // a policy can have several such rows
	}
	return t.Plus(c.Fraction).Since(c.At)
}

func (t Contraster) remark(c *contrast.Cell) string {
	switch c.Remark {
	case contrast.Needed:
		return "needed " + t.moves(c.Others) + inNamedStage(c.Stage)
	case contrast.NodeDown, contrast.NodePaused:
		return "the node was " + Stopped(c.Remark == contrast.NodePaused)
	case contrast.Unheard:
		return "the node did not receive the plan in time"
	case contrast.PastDeadline:
		return pastDeadline(c.Late)
	case contrast.VoteOver:
		return "after the vote had closed"
	case contrast.ForVersion:
		return fmt.Sprint("for v", c.Version)
	case contrast.JustInTime:
		return "just in time"
	case contrast.After:
		return "after " + t.moves(c.Others)
	case contrast.Delayed:
		return "delayed by " + t.delayers(c)
	case contrast.HeardLate:
		return "the node received the plan late"
	}
	return ""
}

func pastDeadline(late terms.Duration) string {
	if late == 0 {
		return "just past the deadline"
	}
	return Span(late) + " past the deadline"
}

// delayers names the faults that delay a move. "The fault" is the one that only this run has.
func (t Contraster) delayers(c *contrast.Cell) string {
	if c.IsOwn && CountSteps(c.By) == 1 {
		return "the fault"
	}
	return t.Failures(c.By)
}

func (t Contraster) note(r *contrast.Row) string {
	var notes []string
	switch x := r.Trigger; {
	case x == nil:
	case x.After > 0:
		notes = append(notes, "scripted for "+Span(x.After)+" after "+t.moves([]*terms.Move{x.Move}))
	default:
		notes = append(notes, "triggered by "+t.moves([]*terms.Move{x.Move}))
	}
	if len(r.Shared) > 0 {
		harm := "delayed"
		if r.Cells[contrast.Base].State == contrast.Uncommitted {
			harm = "kept out"
		}
		notes = append(notes, "due on "+t.Since(r.Due)+", but "+harm+" by "+t.nameFailures(r.Shared, true)+" in the scenario")
	}
	return strings.Join(notes, "; ")
}

func (t Contraster) setting(x contrast.Term, side int) string {
	if x.Values[side] == nil {
		return "not set"
	}
	return t.Value(x.ID, *x.Values[side])
}

// outcome has the end of the vote on its first line. What became of an agreement follows only if both runs have one.
func (t Contraster) outcome(side int) string {
	p, other := t.C.Outcomes[side], t.C.Outcomes[1-side].View
	v := p.View
	state, rest, _ := t.StateOf(p)
	switch {
	case v.Version == 0:
		return state
	case p.Overdue:
		return fmt.Sprintf("v%d %s\n(nodes cannot close the vote)", v.Version, state)
	case v.Agreement == nil:
		return fmt.Sprint("v", v.Version, " ", state, rest) + t.shortfall(p)
	}
	lines := []string{fmt.Sprintf("v%d ADOPTED on %s", v.Version, t.Since(v.DecidedAt))}
	if other.Agreement == nil {
		return lines[0] + t.bySilence(p)
	}
	a, b := v.Agreement, other.Agreement
	change := cmp.Or(account.Compare(v, other), account.Compare(other, v))
	isOfCourse := change != account.Unchanged && change != account.ChangedText && change != account.ChangedBound
	hasOtherLength := a.Until != b.Until && a.Until.Sub(a.Since) != b.Until.Sub(b.Since)
	if isOfCourse || hasOtherLength || a.Status != b.Status {
		extensions := terse.Only(a.Extensions != b.Extensions, ", after "+text.Count(a.Extensions, "extension"))
		lines = append(lines, "then "+state+rest+extensions, t.otherCourse(v, change))
	}
	return strings.Join(Without(append(lines, strings.TrimSpace(t.WhoIsBound(v, other))), []string{""}), "\n")
}

// otherCourse says what sets an agreement apart from that of the other run, if its state and its date need not show it.
func (t Contraster) otherCourse(v *terms.PlanView, change account.Change) string {
	a := v.Agreement
	switch {
	case change == account.ChangedStart && account.HasHeld(v):
		return "(in force from " + t.Since(a.Since) + ")"
	case change == account.ChangedStart && a.Since != 0 && a.Status == terms.Collapsed:
		return "(ended as soon as it entered into force)"
	case change == account.ChangedStart:
		return "(never in force)"
	case change == account.ChangedEnd && a.Facts.Ending != nil && account.Successor(a) == "":
		return t.EndedAfter(a)
	}
	return ""
}

// shortfall continues an outcome with who vetoed the plan, as the line "Result" does, or with the consents that it lacked.
func (t Contraster) shortfall(p *account.Plan) string {
	if p.VetoedBy != nil {
		return terse.Only(p.View.Outcome == terms.Rejected, ":\nVETOED") + " by " + t.Amid(p.VetoedBy)
	}
	if yes, needed := t.ConsentsLacking(p.View); needed > 0 {
		silence := terse.Only(slices.ContainsFunc(p.Present().Answers, account.Answer.BySilence), ", counting silence")
		return fmt.Sprintf("\n(%d of the %s needed%s)", yes, text.Count(needed, "consent"), silence)
	}
	return ""
}

// ConsentsLacking counts the consents of a vote that has ended with too few. Otherwise needed is 0.
func (w Words) ConsentsLacking(v *terms.PlanView) (yes, needed int) {
	if v.Outcome != terms.Rejected && v.Outcome != terms.Lapsed {
		return 0, 0
	}
	ballot := w.Book.Ballot(v, v.Stage)
	if ballot == nil {
		return 0, 0
	}
	needed, _ = ConsentsNeeded(ballot)
	if needed <= len(v.Tally.Consent) {
		return 0, 0
	}
	return len(v.Tally.Consent), needed
}

func (t Contraster) bySilence(p *account.Plan) string {
	switch silent := account.Who(p.Present().Answers, account.Answer.BySilence); {
	case len(silent) == 0:
		return ""
	case len(silent) > mostInContrast:
		return fmt.Sprintf("\n(%d consents by silence)", len(silent))
	default:
		return "\n(consent by silence: " + t.Amid(silent) + ")"
	}
}

// effect says as a clause what the changed run does with the moves of a row.
func (t Contraster) effect(r *contrast.Row) string {
	was, now := &r.Cells[contrast.Base], &r.Cells[contrast.Changed]
	do := func(one, many string) string {
		if len(r.Moves) > 1 {
			one = many
		}
		return t.label(r) + " " + one
	}
	isStillRefused := was.State == contrast.Refused && now.State == contrast.Refused
	switch {
	case r.Kind == contrast.Later && now.State != contrast.Counted:
		return do("does", "do") + " not count"
	case now.State == contrast.NotMade:
		return do("is", "are") + " not made"
	case now.State == contrast.Uncommitted:
		return do("is", "are") + " never committed"
	case now.Remark == contrast.ForVersion:
		return fmt.Sprintf("%s for v%d instead of v%d", do("counts", "count"), now.Version, was.Version)
	case now.Remark == contrast.PastDeadline && was.Remark != contrast.PastDeadline:
		return do("misses", "miss") + " the deadline"
	case now.Remark == contrast.VoteOver && was.Remark != contrast.VoteOver:
		return do("comes", "come") + " after the vote has closed"
	case now.State == contrast.Refused && !isStillRefused:
		return do("is", "are") + " refused"
	case was.Remark == contrast.PastDeadline && r.ChangesResult():
		return do("meets", "meet") + " the deadline"
	case was.State == contrast.NotMade:
		return do("is", "are") + " made"
	case r.ChangesResult() && now.State == contrast.AfterVote:
		return do("comes", "come") + " after the vote has closed"
	case r.ChangesResult():
		return do("counts", "count")
	case now.Remark == contrast.After:
		return do("comes", "come") + " " + t.remark(now)
	case now.At > was.At:
		return do("is", "are") + " delayed"
	case now.At < was.At:
		return do("comes", "come") + " earlier"
	}
	return do("is", "are") + " different"
}
