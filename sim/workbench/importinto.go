package workbench

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/grid"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/positions"
	"github.com/parley-sim/parley/sim/report/text"
)

// importInto puts a sheet back into a scenario.
func importInto(ctx context.Context, g *grid.Grid, o ImportOptions) *importing {
	x, q := &importing{sheet: &positions.Sheet{}}, &question{Text: o.Into}
	if q.read(&readings{}); q.s == nil {
		x.err = errMistake
		return x
	}
	old := positions.Whole(q.s)
	if x.sheet, x.err = positions.Read(g, positions.Options{Roles: o.Roles, Into: old}); x.err != nil {
		return x
	}
	if len(q.s.Plans) == 0 {
		x.err = positions.ErrOtherText
	} else if x.questions, x.err = x.sheet.Bind(old, idsOf(q.s), o.Same); x.err == nil && x.questions == nil {
		form, _ := outlineOf(q.s, "") // the file has a plan
		m := &merger{formEditor: &formEditor{form, q.file(), nil}, old: old, now: x.sheet, was: map[*positions.Article]*positions.Article{}}
		var after *scenarios.Scenario
		if after, x.err = m.merge(); x.err == nil {
			x.text, x.assumed = m.text, []string{"The scenario keeps " + text.Join(beyondSheet(q.s, positions.Of(q.s, nil)), "and") + "."}
			_, _ = after, ctx
		}
	}
	return x
}

// merger writes into a scenario what its sheet says differently. All else stays, also comments.
type merger struct {
	*formEditor
	old, now *positions.Sheet
	was      map[*positions.Article]*positions.Article // for each article of now that old has, too
	edits    []scenarios.Edit                          // not made yet
}

func (m *merger) merge() (*scenarios.Scenario, error) {
	for _, a := range m.now.Articles {
		m.article(a)
	}
	for _, p := range m.now.Parties {
		m.party(p)
	}
	m.drafts()
	if m.flush(); m.err == nil && checkSize(m.text) != nil {
		return nil, checkSize(m.text)
	}
	return m.pinDrafts()
}

// later sets a value at the next flush. For "", it removes the key.
func (m *merger) later(yaml string, path ...string) {
	if yaml != "" {
		m.edits = append(m.edits, scenarios.Edit{Path: path, Values: []string{yaml}, Last: true})
	} else if m.has(path...) {
		m.edits = append(m.edits, scenarios.Edit{Path: path})
	}
}

// flush makes many edits at once, because the file is read again after each change. It first makes
// those that add, and of several that need a new mapping only one at a time.
func (m *merger) flush() {
	for len(m.edits) > 0 && m.err == nil {
		var now, rest []scenarios.Edit
		adds, begun := slices.ContainsFunc(m.edits, func(e scenarios.Edit) bool { return e.Values != nil }), map[string]bool{}
		for _, e := range m.edits {
			have := len(e.Path) - 1
			for have > 0 && !m.has(e.Path[:have]...) {
				have--
			}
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
func (m *merger) apply(edits []scenarios.Edit) {
	if m.change(edits...); m.err != nil && len(edits) > 1 {
		m.err = nil
		if m.apply(edits[:len(edits)/2]); m.err == nil {
			m.apply(edits[len(edits)/2:])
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

func (m *merger) party(p *positions.Party) {
	old := m.old.Party(p.ID)
	switch {
	case old == nil:
		old = &positions.Party{}
		m.addMember(p)
	case positions.Renamed(old.Name, p.Name):
		m.later(scenarios.WriteText(p.Name), "capitals", p.ID, "name")
	}
	if p.Cells == nil {
		return
	}
	for _, a := range m.now.Articles {
		if now, b := a.Scores(p.Cells[a]), m.was[a]; now != b.Scores(old.Cells[b]) {
			m.later(now, "capitals", p.ID, "scores", a.ID)
		}
	}
	for _, list := range positions.Lists {
		m.list(p, old, list)
	}
	switch {
	case !m.now.HasWalkAways:
	case p.WalkAway == nil:
		m.later("", "capitals", p.ID, "walk_away")
		m.later("", "capitals", p.ID, "policy", "unsure", "walk_away")
	case old.WalkAway == nil || *old.WalkAway != *p.WalkAway:
		m.later(scenarios.WriteNumber(*p.WalkAway), "capitals", p.ID, "walk_away")
	}
}

// addMember adds a party to the file, and to those whose consent is needed.
func (m *merger) addMember(p *positions.Party) {
	m.set(fmt.Sprintf("{name: %s, policy: {replies_in: 1d}}", scenarios.WriteText(p.Name)), "capitals", p.ID)
	m.changeMembers(func(ids []string) []string {
		for _, q := range m.now.Parties[:slices.Index(m.now.Parties, p)+1] {
			if m.old.Party(q.ID) == nil {
				ids = append(ids, q.ID)
			}
		}
		return ids
	})
}

// list replaces the items of a policy's list that are about an article whose cells have changed.
func (m *merger) list(p, old *positions.Party, list positions.List) {
	before := &scenarios.Policy{}
	if old.ID != "" {
		before = cmp.Or(matrix.PartyOf(m.s, p.ID).Policy, before)
	}
	var added []string
	changed := map[string]bool{}
	for _, a := range m.now.Articles {
		if now, b := a.Items(list, p.Cells[a]), m.was[a]; !slices.Equal(now, b.Items(list, old.Cells[b])) {
			added, changed[a.ID] = append(added, now...), true
		}
	}
	if len(changed) == 0 || list.Key == "accepts" && before.AcceptsAll {
		return
	}
	items := map[positions.List][][]terms.Test{{Key: "accepts"}: before.Accepts,
		{Key: "red_lines"}: before.RedLines[:len(before.RedLines)-len(before.Unsure.RedLines)], {Key: "red_lines", Unsure: true}: before.Unsure.RedLines,
		{Key: "needs"}: before.Needs[:len(before.Needs)-len(before.Unsure.Needs)], {Key: "needs", Unsure: true}: before.Unsure.Needs}[list]
	var stale []int
	for i, tests := range slices.Backward(items) {
		isChanged := func(t terms.Test) bool { return changed[t.Term] && t.Op != terms.OpUnset }
		if slices.ContainsFunc(tests, isChanged) && (list.Key == "accepts" || positions.IsAbout(tests, tests[0].Term)) {
			stale = append(stale, i)
			for _, t := range tests {
				if list.Key == "accepts" && !isChanged(t) { // there each test counts on its own
					added = append(added, scenarios.WriteTests([]terms.Test{t}))
				}
			}
		}
	}
	path := limit{list: list.Key, unsure: list.Unsure}.path(p.ID)
	if list.Key == "accepts" && old.ID != "" && matrix.PartyOf(m.s, p.ID).Policy == nil && !m.has(append(path[:3:3], "program")...) &&
		!slices.ContainsFunc(m.now.Articles, func(a *positions.Article) bool { return slices.ContainsFunc(p.Cells[a], positions.Cell.IsLimit) }) {
		m.set("{otherwise: silence}", path[:3]...) // the script still answers for it
	}
	m.openPolicy(p.ID)
	switch {
	case len(stale) == len(items) && added == nil:
		m.later("", path...)
	case len(stale) == len(items):
		m.later("["+strings.Join(added, ", ")+"]", path...)
	case len(items) == 1: // it can stand without a list
		m.addTo(path, strings.Join(added[:1], ""))
		added = added[1:]
		fallthrough
	default:
		if len(added) > 0 {
			m.edits = append(m.edits, scenarios.Edit{Path: append(slices.Clip(path), "999999"), Values: added})
		}
		for _, i := range stale {
			m.later("", append(slices.Clip(path), strconv.Itoa(i))...)
		}
	}
}

func (m *merger) drafts() {
	for _, d := range m.now.Drafts {
		old := m.old.Draft(d.ID)
		switch step := positions.Proposal(m.s, d.ID); {
		case old == nil:
			old = &positions.Draft{}
			working := map[bool]string{true: ", working: true"}[d.Working]
			m.set(fmt.Sprintf("{title: %s, procedure: %s%s}", scenarios.WriteText(d.Title), m.procedure.Name, working), "plans", d.ID)
			m.later(fmt.Sprintf("{at: 0h, propose: %s, by: %s}", d.ID, cmp.Or(d.By, &positions.Party{ID: proposerOf(m.s)}).ID), "script", "999999")
		case d.By != nil && step >= 0 && !slices.Equal(m.s.Script[step].By, []string{d.By.ID}):
			m.later(d.By.ID, "script", strconv.Itoa(step), "by")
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

// pinDrafts undoes what a plan has taken over from the changed plan on which it is based, also if the
// sheet lacks it. It returns the scenario after all changes.
func (m *merger) pinDrafts() (*scenarios.Scenario, error) {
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
				want, got := "", matrix.ValueIn(plan.Draft.Terms, a.ID)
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

// proposerOf returns the capital that proposes a draft without an author: the mediator who makes a
// proposal, or else whoever makes the first, or can make it.
func proposerOf(s *scenarios.Scenario) string {
	var all []string
	for _, step := range s.Script {
		if step.Move != nil && step.Move.Verb == terms.VerbPropose {
			all = append(all, step.By[0])
		}
	}
	if mediators := capitalsThat(&s.Charter, func(id string) bool { return s.Charter.Capital(id).Role == terms.Mediator }); len(mediators) > 0 && len(s.Charter.Procedures[0].Proposers) == 0 {
		all = append(slices.DeleteFunc(all, func(id string) bool { return !slices.Contains(mediators, id) }), mediators...)
	}
	return append(all, capitalsThat(&s.Charter, func(id string) bool { return s.Charter.Capital(id).Role != terms.Observer })...)[0]
}
