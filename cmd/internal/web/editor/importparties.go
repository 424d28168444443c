package editor

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
)

// party writes into the scenario what has changed in a party's column.
func (m *merger) party(p *positions.Party) {
	old := m.old.Party(p.ID)
	switch {
	case old == nil:
		old = &positions.Party{}
		m.addMember(p)
	case positions.Renamed(old.Name, p.Name):
		m.later(scenarios.WriteText(p.Name), "capitals", p.ID, "name")
	}
	for _, a := range m.now.Articles {
		if now, b := a.Scores(p.Cells[a]), m.was[a]; now != b.Scores(old.Cells[b]) {
			m.later(now, "capitals", p.ID, "scores", a.ID)
		}
	}
	m.words(p, old)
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
	before := &model.Policy{}
	if old.ID != "" {
		before = cmp.Or(feasible.PartyOf(m.s, p.ID).Policy, before)
	}
	var added []string
	changed, traded := map[string]bool{}, map[string]bool{}
	for _, a := range m.now.Articles {
		b := m.was[a]
		if !slices.Equal(a.Items(list, positions.Shown(p.Cells[a])), b.Items(list, old.Cells[b])) {
			added, changed[a.ID] = append(added, a.Items(list, p.Cells[a])...), true
		}
		if trades := a.Trades(list, p.Cells[a]); !slices.Equal(trades, b.Trades(list, old.Cells[b])) {
			added, traded[a.ID] = append(added, trades...), true
		}
	}
	if len(changed)+len(traded) == 0 || list.Key == "accepts" && before.AcceptsAll {
		return
	}
	items := map[positions.List][][]terms.Test{{Key: "accepts"}: before.Accepts,
		{Key: "red_lines"}: before.RedLines[:len(before.RedLines)-len(before.Unsure.RedLines)], {Key: "red_lines", Unsure: true}: before.Unsure.RedLines,
		{Key: "needs"}: before.Needs[:len(before.Needs)-len(before.Unsure.Needs)], {Key: "needs", Unsure: true}: before.Unsure.Needs}[list]
	var stale []int
	for i, tests := range slices.Backward(items) {
		isChanged := func(t terms.Test) bool { return changed[t.Term] && t.Op != terms.OpUnset }
		if traded[tests[0].Term] && m.old.TradeIn(tests) != "" {
			stale = append(stale, i)
		} else if slices.ContainsFunc(tests, isChanged) && (list.Key == "accepts" || positions.IsAbout(tests, tests[0].Term)) {
			stale = append(stale, i)
			for _, t := range tests {
				if list.Key == "accepts" && !isChanged(t) { // there each test counts on its own
					added = append(added, scenarios.WriteTests([]terms.Test{t}))
				}
			}
		}
	}
	path := limit{list: list.Key, unsure: list.Unsure}.path(p.ID)
	if list.Key == "accepts" && old.ID != "" && feasible.PartyOf(m.s, p.ID).Policy == nil && !m.has(append(path[:3:3], "program")...) &&
		!slices.ContainsFunc(m.now.Articles, func(a *positions.Article) bool { return slices.ContainsFunc(p.Cells[a], positions.Cell.IsLimit) }) {
		m.set("{otherwise: silence}", path[:3]...) // the script still answers for it
	}
	m.openPolicy(p.ID)
	switch {
	case len(stale) == len(items) && added == nil:
		m.later("", path...)
	case len(stale) == len(items):
		m.later("["+strings.Join(added, ", ")+"]", path...)
	case added != nil && m.isBare(path):
		m.later("["+scenarios.WriteTests(items[0])+", "+strings.Join(added, ", ")+"]", path...)
	default:
		if len(added) > 0 {
			m.edits = append(m.edits, edit.Edit{Path: append(slices.Clip(path), "999999"), Values: added})
		}
		for _, i := range stale {
			m.later("", append(slices.Clip(path), strconv.Itoa(i))...)
		}
	}
}

// isBare reports whether the only item of a list stands without the list.
func (m *merger) isBare(list []string) bool {
	at, _ := m.find(list...)
	first, _ := m.find(append(slices.Clip(list), "0")...)
	return at != nil && first != nil && *at == *first
}
