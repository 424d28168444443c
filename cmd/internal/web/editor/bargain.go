package editor

import (
	"context"
	"errors"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// bargaining says whether the capitals could bargain over the plan of a board, or how they did.
type bargaining struct {
	Possible bool          `json:"possible,omitempty"` // the plan is not adopted, and more capitals could bargain over it
	Active   bool          `json:"active,omitempty"`   // some capitals of the file bargain
	Talks    *report.Talks `json:"talks,omitempty"`
}

// bargainingOf describes a plan of a run.
func bargainingOf(s *model.Scenario, r *sim.Report, plan string) bargaining {
	b := bargaining{Active: s.Bargains()}
	if i := slices.IndexFunc(r.Plans, func(v terms.PlanView) bool { return v.ID == plan }); i >= 0 {
		v := &r.Plans[i]
		b.Possible = v.Version > 0 && v.Outcome != terms.Adopted && len(v.Terms) > 0 && len(wouldBargain(s, plan)) > 0
	}
	for _, t := range report.Bargaining(&report.Run{Scenario: s, Report: r}) {
		if t.Plan == plan {
			b.Talks = &t
		}
	}
	return b
}

// wouldBargain returns the capitals that do not bargain over a plan yet, but could: those that are
// asked and have points or a policy, and mediators who may amend. A voter of which the file says
// nothing stays with the script, since it would accept everything. The result is empty if nobody
// would draft, or nobody has anything against any text.
func wouldBargain(s *model.Scenario, plan string) (all []*model.Party) {
	if s.ChangesMembers() { // bargainers assume fixed voters
		return nil
	}
	draft := &s.Plan(plan).Draft
	proc := s.Charter.Procedure(draft.Procedure)
	drafts, wants := false, false
	for i := range s.Parties {
		p, role := &s.Parties[i], s.Charter.Capitals[i].Role
		asked := isAsked(&s.Charter, draft, p.Capital)
		named := slices.Contains(proc.Amenders, p.Capital)
		mediates := !asked && (named || len(proc.Amenders) == 0 && role == terms.Mediator)
		if role == terms.Observer || !mediates && (!asked || p.Policy == nil && len(p.Scores) == 0) {
			continue
		}
		drafts = drafts || named || len(proc.Amenders) == 0
		wants = wants || len(p.Scores) > 0 || p.Policy != nil && len(p.Policy.RedLines)+len(p.Policy.Needs) > 0
		if p.Policy == nil || !p.Policy.Bargains {
			all = append(all, p)
		}
	}
	if !drafts || !wants {
		return nil
	}
	return all
}

// letBargain answers the question "bargain": the file in which the capitals bargain over a plan or,
// with q.Stop, in which none does. For a paper, it adds a working text, whose id is under "plan".
//
// The page offers this for a plan that is not adopted, if [wouldBargain] finds capitals. For a mere table of
// positions, as after an import, some party must also have points. The capitals then bargain over every plan in
// the file. A proposed plan that they amend gets two tabs: as proposed, and as simulated. A click on a value changes
// the private draft from which they start. They may amend that value again, so the page shows neither ✓ nor
// "Show this text".
func letBargain(ctx context.Context, q *question) (map[string]string, error) {
	if q.Stop {
		f := q.withoutBargainers()
		_, err := f.parse()
		return map[string]string{"text": f.text}, err
	}
	if q.s.Plan(q.Plan) == nil || len(wouldBargain(q.s, q.Plan)) == 0 {
		return nil, errors.New("no other party can bargain over this plan; " +
			"give the parties points or red lines, and allow one to amend it")
	}
	end, err := q.end(ctx)
	if err != nil {
		return nil, err
	}
	f, answer := q.file(), map[string]string{}
	if needsCopy(end, q.Plan) {
		if answer["plan"], err = addWorkingText(end, f, q.Plan, saidText(end, q.Plan), nil); err != nil {
			return nil, err
		}
	}
	for _, p := range wouldBargain(q.s, q.Plan) {
		switch path := []string{"capitals", p.Capital, "policy"}; {
		case f.has(append(path, "program")...): // this page does not run it, but the file keeps it
		case p.Policy == nil:
			f.set("{bargains: true, replies_in: 6h..24h}", path...)
		default:
			f.openPolicy(p.Capital)
			f.set("true", append(path, "bargains")...)
		}
	}
	_, err = f.parse()
	answer["text"] = f.text
	return answer, err
}

// withoutBargainers returns the file in which no capital bargains.
func (q *question) withoutBargainers() *sourceFile {
	f := q.file()
	for i := range q.s.Parties {
		if p := &q.s.Parties[i]; p.Policy != nil && p.Policy.Bargains {
			f.remove("capitals", p.Capital, "policy", "bargains")
		}
	}
	return f
}

// paperTab stands before the id of a plan in the tab that shows it as it was tabled, if bargainers
// have amended it. The tab with the plain id has their text.
const paperTab = "paper:"

// isBargained reports whether policies have changed the text of a plan.
func isBargained(c *recap.Conference, plan string) bool { return c.Book.Paper(plan) != nil }

// unbargained returns the same question about the file in which no capital bargains.
func (q *question) unbargained() *question {
	other := *q
	other.Text, other.bargained = q.withoutBargainers().text, q
	if other.read(q.readings); other.s == nil {
		return q
	}
	return &other
}

// paperTabs gives each paper that bargainers have amended a tab before that of their text. The latter
// goes if a working text takes its place.
func (q *question) paperTabs(ctx context.Context, b *board) error {
	if q.bargained != nil {
		q = q.bargained
	}
	if !q.s.Bargains() {
		return nil
	}
	talks, err := q.end(ctx)
	if err != nil {
		return err
	}
	papers, err := q.unbargained().end(ctx)
	if err != nil {
		return err
	}
	shown, f := b.Tabs, q.file()
	b.Tabs, talks.OnBoard, papers.OnBoard = nil, true, true
	for _, t := range shown {
		id := t.Plan
		if q.paper {
			t = tabOf(talks, id)
		}
		if isTabled(talks, id) && isBargained(talks, id) {
			paper := tabOf(papers, id)
			paper.Plan = paperTab + id
			if b.Tabs = append(b.Tabs, paper); q.paper && id == b.Plan {
				b.Plan, b.Bargaining = paper.Plan, bargaining{Active: true}
			}
			if id != b.Plan && slices.ContainsFunc(q.s.Plans, func(p model.Plan) bool { return p.Working && baseOf(f, p.ID) == id }) {
				continue
			}
		}
		b.Tabs = append(b.Tabs, t)
	}
	return nil
}
