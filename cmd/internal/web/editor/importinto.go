package editor

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/text"
)

// importInto puts a sheet back into a scenario.
func importInto(ctx context.Context, g *grid.Grid, o ImportOptions) *importing {
	x, q := &importing{sheet: &positions.Sheet{}}, &question{Text: o.Into}
	if q.read(&readings{}); q.s == nil {
		x.err = errMistake
		return x
	}
	if x.err = q.s.RequireFixedMembers("a spreadsheet"); x.err != nil {
		return x
	}
	old := positions.Whole(q.s)
	if x.sheet, x.err = positions.Read(g, o.forSheet(old)); x.err != nil {
		return x
	}
	if x.questions, x.err = x.sheet.Bind(old, idsOf(q.s), o.Same); x.err == nil && x.questions == nil {
		form := outlineForSheet(q.s)
		m := &merger{formEditor: &formEditor{form, q.file(), nil}, old: old, now: x.sheet, was: map[*positions.Article]*positions.Article{}}
		var after *model.Scenario
		if after, x.err = m.merge(); x.err == nil {
			before := *q.s
			before.Unread = x.sheet.UnreadBeyond(q.s.Unread)
			kept := text.Join(briefing.BeyondSheet(&before, positions.Of(q.s, nil)), "and")
			x.text, x.assumed = m.text, []string{"Kept from the existing scenario: " + kept + "."}
			x.warnings = m.warnings
		}
		if x.err == nil && x.text != o.Into {
			x.assumed = append(x.assumed, keptHeading(x.sheet, after)...)
			x.changes, x.err = changes(ctx, q.s, after)
		}
	}
	return x
}

// outlineForSheet returns the outline with the procedure that a sheet's new plans and parties join.
// If the scenario has no procedure, that one is empty.
func outlineForSheet(s *model.Scenario) *outline {
	if len(s.Plans) > 0 {
		form, _ := outlineOf(s, "") // it fails only without a plan
		return form
	}
	form := &outline{s: s, procedure: &terms.Procedure{}}
	if len(s.Charter.Procedures) > 0 {
		form.procedure = &s.Charter.Procedures[0]
	}
	return form
}

// changes lists what differs between two scenarios.
func changes(ctx context.Context, old, now *model.Scenario) (lines []string, err error) {
	all, err := briefing.Since(ctx, old, now)
	for _, c := range all {
		lines = append(lines, c.Text)
	}
	return lines, err
}

// merger writes into a scenario what its sheet says differently. All else stays, also comments.
type merger struct {
	*formEditor
	old, now *positions.Sheet
	was      map[*positions.Article]*positions.Article // for each article of now that old has, too
	edits    []edit.Edit                               // not made yet
	warnings []string
}

func (m *merger) merge() (*model.Scenario, error) {
	for _, a := range m.now.Articles {
		m.article(a)
	}
	for _, p := range m.now.Parties {
		m.party(p)
	}
	m.drafts()
	m.date()
	m.flush()
	if m.setUnread(m.s.Unread, m.now.UnreadAfter(m.s.Unread)); m.err == nil && checkSize(m.text) != nil {
		return nil, checkSize(m.text)
	}
	after, err := m.pinDrafts()
	if err != nil {
		return nil, err
	}
	return m.keepStartingText(after)
}

// keepStartingText makes a text that nobody wrote anew for new articles and values, unless the sheet has
// changed it. Else it would pass for somebody's draft.
func (m *merger) keepStartingText(after *model.Scenario) (*model.Scenario, error) {
	for _, old := range m.s.Plans {
		now := after.Plan(old.ID)
		untouched := now.Working && now.Draft.Title == old.Draft.Title && terms.SameSettings(now.Draft.Terms, old.Draft.Terms)
		if !untouched || !positions.IsStartingText(m.s, &old) || positions.IsStartingText(after, now) {
			continue
		}
		for _, x := range positions.StartingText(after) {
			m.later(x[1], "plans", old.ID, "terms", x[0])
		}
		m.flush()
		return m.parse()
	}
	return after, nil
}

// later sets a value at the next flush. For "", it removes the key.
func (m *merger) later(yaml string, path ...string) {
	if yaml != "" {
		m.edits = append(m.edits, edit.Edit{Path: path, Values: []string{yaml}, Last: true})
	} else if m.has(path...) {
		m.edits = append(m.edits, edit.Edit{Path: path})
	}
}

// flush makes many edits at once, because the file is read again after each change. It first makes
// those that add, and of several that need a new mapping only one at a time.
func (m *merger) flush() {
	for len(m.edits) > 0 && m.err == nil {
		var now, rest []edit.Edit
		adds, begun := slices.ContainsFunc(m.edits, func(e edit.Edit) bool { return e.Values != nil }), map[string]bool{}
		depth := func(e edit.Edit) (have int) {
			for have < len(e.Path)-1 && m.has(e.Path[:have+1]...) {
				have++
			}
			return have
		}
		slices.SortStableFunc(m.edits, func(a, b edit.Edit) int { return depth(b) - depth(a) }) // where two mappings end together, the inner one ends first
		for _, e := range m.edits {
			have := depth(e)
			missing := strings.Join(e.Path[:have+1], "\x00")
			if adds && e.Values == nil || begun[missing] {
				rest = append(rest, e)
			} else {
				now, begun[missing] = append(now, e), have < len(e.Path)-1
			}
		}
		m.edits = rest
		m.apply(now)
	}
}

// apply makes edits. If they touch each other, it makes one half after the other.
func (f *sourceFile) apply(edits []edit.Edit) {
	if f.change(edits...); f.err != nil && len(edits) > 1 {
		f.err = nil
		if f.apply(edits[:len(edits)/2]); f.err == nil {
			f.apply(edits[len(edits)/2:])
		}
	}
}

func (m *merger) article(a *positions.Article) {
	old := m.old.Article(a.ID)
	if old == nil {
		m.later(a.Definition(), "terms", a.ID)
		return
	}
	if m.was[a] = old; positions.Renamed(old.Title, a.Title) {
		m.later(scenarios.WriteText(a.Title), "terms", a.ID, "title")
	}
	if a.Wording() != old.Wording() {
		m.later(a.Wording(), "terms", a.ID, "wording")
	}
	if keys := a.Keys(); a.Kind != old.Kind || !reflect.DeepEqual(keys, old.Keys()) && a.Kind != terms.KindSet {
		for _, key := range []string{"flag", "choice", "quantity", "duration", "set", "step", "unit"} {
			value := ""
			if i := slices.IndexFunc(keys, func(x [2]string) bool { return x[0] == key }); i >= 0 {
				value = keys[i][1]
			}
			m.later(value, "terms", a.ID, key)
		}
	}
}

func (m *merger) drafts() {
	for _, d := range m.now.Drafts {
		old := m.old.Draft(d.ID)
		if old != nil {
			m.author(d, old)
		} else {
			old = &positions.Draft{}
			keys := "title: " + scenarios.WriteText(d.Title)
			if m.procedure.Name != "" {
				keys += ", procedure: " + m.procedure.Name
			}
			if d.Working {
				keys += ", working: true"
			}
			m.set("{"+keys+"}", "plans", d.ID)
			m.propose(d)
		}
		if old.ID != "" && positions.Renamed(old.Title, d.Title) {
			m.later(scenarios.WriteText(d.Title), "plans", d.ID, "title")
		}
		for _, a := range m.now.Articles {
			if d.Value(a) != old.Value(m.was[a]) {
				m.later(d.Value(a), "plans", d.ID, "terms", a.ID)
			}
		}
	}
}

// propose adds the proposal of a draft to the script. If it has no proposer, it says how to add one.
func (m *merger) propose(d *positions.Draft) {
	const step = "{at: 0h, propose: %s, by: %s}"
	if by := m.proposerOf(d); by != "" {
		m.later(fmt.Sprintf(step, d.ID, by), "script", "999999")
		return
	}
	m.warnings = append(m.warnings, fmt.Sprintf("Nobody proposes %s, because %s. To propose it, %s, or add "+step+" to the script.",
		text.Quoted(d.Title), noProposer, nameProposer, d.ID, "CAPITAL"))
}

const (
	noProposer   = "the scenario has no neutral mediator who may propose it"
	nameProposer = "label its column “(by PARTY)” and import the sheet again"
)

// author writes who has tabled a draft, if its heading says so.
func (m *merger) author(d, old *positions.Draft) {
	tabled, untabled := d.Changes(old)
	step, by := positions.Proposal(m.s, d.ID), m.proposerOf(d)
	hasStandIn := step >= 0 && m.s.Script[step].Move.NoConsent // see neutralProposer
	needsMediator := old.By != nil && (tabled || untabled) || hasStandIn && tabled
	switch {
	case step < 0:
		if tabled || d.By != nil {
			m.propose(d)
		}
	case d.By == nil && !needsMediator:
	case by != "":
		if !slices.Equal(m.s.Script[step].By, []string{by}) {
			m.later(by, "script", strconv.Itoa(step), "by")
		}
		if hasStandIn && old.Working {
			m.later("", "script", strconv.Itoa(step), "consents")
		}
	case untabled: // other steps can depend on the proposal, so it stays, but as no party's position
		m.later("false", "script", strconv.Itoa(step), "consents")
	default:
		m.warnings = append(m.warnings, fmt.Sprintf("%s stays private, because %s. To propose it, %s.",
			text.Quoted(d.Title), noProposer, nameProposer))
		return
	}
	if tabled {
		m.later("", "plans", d.ID, "working")
	} else if untabled {
		m.later("true", "plans", d.ID, "working")
	}
}

// pinDrafts undoes what a plan has taken over from the changed plan on which it is based, also if the
// sheet lacks it. It returns the scenario after all changes.
func (m *merger) pinDrafts() (*model.Scenario, error) {
	for range m.s.Plans {
		s, err := m.parse()
		if err != nil {
			return nil, err
		}
		for _, plan := range s.Plans {
			if !m.has("plans", plan.ID, "based_on") {
				continue
			}
			var without []string
			for _, a := range m.now.Articles {
				want, got := "", feasible.ValueIn(plan.Draft.Terms, a.ID)
				if d := m.now.Draft(plan.ID); d != nil {
					want = d.Value(a)
				} else {
					want = m.old.Draft(plan.ID).Value(m.was[a])
				}
				switch {
				case want == "" && got != nil:
					without = append(without, a.ID)
				case want != "" && (got == nil || scenarios.WriteValue(*got) != want):
					m.later(want, "plans", plan.ID, "terms", a.ID)
				}
			}
			if without != nil {
				m.leaveOut(plan.ID, without)
			}
		}
		if len(m.edits) == 0 {
			break
		}
		m.flush()
	}
	return m.parse()
}

// leaveOut adds terms to those that a plan does not take from its base.
func (m *merger) leaveOut(plan string, ids []string) {
	for i := 0; m.has("plans", plan, "without", strconv.Itoa(i)); i++ {
		if _, id := m.find("plans", plan, "without", strconv.Itoa(i)); id != "[]" {
			ids = slices.Insert(ids, min(i, len(ids)), id)
		}
	}
	m.later("["+strings.Join(ids, ", ")+"]", "plans", plan, "without")
}

// proposerOf returns the author that the sheet gives a draft, or else a neutral mediator who may propose it,
// or else "". Of several mediators, it prefers one who already makes a proposal.
func (m *merger) proposerOf(d *positions.Draft) string {
	if d.By != nil {
		return d.By.ID
	}
	procedure := m.procedure
	if plan := m.s.Plan(d.ID); plan != nil {
		procedure = m.s.Charter.Procedure(plan.Draft.Procedure)
	}
	mediators := slices.DeleteFunc(m.neutralMediators(procedure), func(id string) bool {
		return len(procedure.Proposers) > 0 && !slices.Contains(procedure.Proposers, id)
	})
	if len(mediators) == 0 {
		return ""
	}
	for _, step := range m.s.Script {
		if step.Move != nil && step.Move.Verb == terms.VerbPropose && slices.Contains(mediators, step.By[0]) {
			return step.By[0]
		}
	}
	return mediators[0]
}

// neutralMediators returns the mediators without a vote. The role alone does not tell them from the parties, since a
// capital without a role is a mediator, too. If all vote, it returns the only one that the file calls a mediator,
// unless that one has a position, which its consent as the proposer would overrule.
func (m *merger) neutralMediators(procedure *terms.Procedure) []string {
	c := &m.s.Charter
	var unasked, declared []string
	for _, capital := range c.Capitals {
		if capital.Role != terms.Mediator {
			continue
		}
		isMember := func(x terms.Stage) bool { return slices.Contains(x.Members, capital.ID) }
		asks := func(p terms.Procedure) bool { return len(p.Stages) == 0 || slices.ContainsFunc(p.Stages, isMember) }
		isReserved := func(x terms.Term) bool { return slices.Contains(x.ReservedTo, capital.ID) }
		votes := asks(*procedure) || slices.ContainsFunc(c.Terms, isReserved)
		isDeclared := capital.ID == "mediator" || m.has("capitals", capital.ID, "role")
		if !votes && (isDeclared || !slices.ContainsFunc(c.Procedures, asks)) {
			unasked = append(unasked, capital.ID)
		}
		if isDeclared {
			declared = append(declared, capital.ID)
		}
	}
	if unasked == nil && len(declared) == 1 && !m.hasPosition(declared[0]) {
		return declared
	}
	return unasked
}

// hasPosition reports whether a capital has a policy or points in the scenario, or a marked cell in the sheet.
func (m *merger) hasPosition(id string) bool {
	isMarked := func(c positions.Cell) bool { return c.IsLimit() || c.Accepts || c.Scored }
	if p := m.now.Party(id); p != nil {
		for _, cells := range p.Cells {
			if slices.ContainsFunc(cells, isMarked) {
				return true
			}
		}
	}
	party := feasible.PartyOf(m.s, id)
	return party.Policy != nil || len(party.Scores) > 0
}
