package editor

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// date writes the title and the date of the sheet into the scenario. The former date goes with the former title.
func (m *merger) date() {
	write := func(key, old, now string) {
		if now == "" {
			m.later("", key)
		} else if now != old {
			m.later(scenarios.WriteText(now), key)
		}
	}
	if m.now.Title != "" || m.now.AsOf != "" && positions.HasDate(m.s.Title) {
		write("title", m.s.Title, m.now.Title)
	}
	if m.now.AsOf != "" || m.now.Title != "" && m.now.Title != m.s.Title {
		write("as_of", m.s.AsOf, m.now.AsOf)
	}
}

// keptHeading tells of a title or a date that stays because the sheet has none, and that may be of the last round.
func keptHeading(sheet *positions.Sheet, after *model.Scenario) (notes []string) {
	if sheet.Title == "" && strings.ContainsFunc(after.Title, unicode.IsDigit) {
		notes = append(notes, "The sheet has no title, so "+text.Quoted(after.Title)+" was kept. To change it, "+
			"add a title above the headings.")
	}
	if sheet.AsOf == "" && after.AsOf != "" {
		notes = append(notes, "The sheet has no date, so the briefing is still dated "+after.AsOf+".")
	}
	return notes
}

// words writes a party's keys "written" and "refers". A sheet without its positions in words cannot lift one.
func (m *merger) words(p, old *positions.Party) {
	write := func(key string, a *positions.Article, before, now []string) {
		if !slices.Equal(before, now) && (now != nil || m.now.HasPositions(p)) {
			m.later(positions.WriteCells(now), "capitals", p.ID, key, a.ID)
		}
	}
	for _, a := range m.now.Articles {
		before, now := old.Written[m.was[a]], p.Written[a]
		if m.now.HasPositions(p) {
			now = slices.Concat(now, m.stillInDoubt(old, before, now))
		}
		write("written", a, before, now)
		write("refers", a, old.Refers[m.was[a]], p.Refers[a])
	}
}

// stillInDoubt returns the written cells that must stay because the sheet lacks a paper of their party.
// Without them, a version would no longer keep back that paper's values.
func (m *merger) stillInDoubt(old *positions.Party, before, now []string) []string {
	isLacking := func(d *positions.Draft) bool {
		isSame := func(other *positions.Draft) bool { return other.ID == d.ID }
		return !d.Working && d.By == old && !slices.ContainsFunc(m.now.Drafts, isSame)
	}
	if !slices.ContainsFunc(m.old.Drafts, isLacking) {
		return nil
	}
	canGo := func(cell string) bool { return slices.Contains(now, cell) || !remarks.InDoubt(cell) }
	return slices.DeleteFunc(slices.Clone(before), canGo)
}

// setUnread changes the unread words of the file. Those that stay keep their lines and comments.
func (f *sourceFile) setUnread(old, now []model.Unread) {
	isOld, stays := map[model.Unread]bool{}, map[model.Unread]bool{}
	for _, u := range old {
		isOld[u] = true
	}
	var added []string
	for _, u := range now {
		if stays[u] = true; !isOld[u] {
			added = append(added, positions.WriteUnread(u))
		}
	}
	var stale []edit.Edit
	for i, u := range old {
		if !stays[u] {
			stale = append(stale, edit.Edit{Path: []string{"unread", strconv.Itoa(i)}})
		}
	}
	if len(added)+len(stale) == 0 {
		return
	}
	if len(now) == 0 {
		f.remove("unread")
		return
	}
	if len(old) == 0 || len(old) == 1 { // one item can stand without a list
		f.set("["+positions.WriteUnread(slices.Concat(old, now)[0])+"]", "unread")
		added = added[1-len(old):]
	}
	if len(added) > 0 {
		f.change(edit.Edit{Path: []string{"unread", "999999"}, Values: added})
	}
	if slices.Reverse(stale); f.err == nil && stale != nil {
		f.apply(stale)
	}
}

// removeUnread removes some unread words from the file.
func (e *formEditor) removeUnread(is func(model.Unread) bool) {
	e.setUnread(e.s.Unread, slices.DeleteFunc(slices.Clone(e.s.Unread), is))
}
