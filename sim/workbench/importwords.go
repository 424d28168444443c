package workbench

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/positions"
)

// date writes the date of the sheet into the scenario. A title that has the former date goes with it.
func (m *merger) date() {
	inTitle := positions.HasDate(m.now.Title)
	if !inTitle && m.now.AsOf == "" {
		return
	}
	write := func(key, old, now string) {
		if now == "" {
			m.later("", key)
		} else if now != old {
			m.later(scenarios.WriteText(now), key)
		}
	}
	if inTitle || positions.HasDate(m.s.Title) {
		write("title", m.s.Title, m.now.Title)
	}
	write("as_of", m.s.AsOf, m.now.AsOf)
}

// setUnread changes the unread words of the file. Those that stay keep their lines and comments.
func (f *sourceFile) setUnread(old, now []scenarios.Unread) {
	isOld, stays := map[scenarios.Unread]bool{}, map[scenarios.Unread]bool{}
	for _, u := range old {
		isOld[u] = true
	}
	var added []string
	for _, u := range now {
		if stays[u] = true; !isOld[u] {
			added = append(added, positions.WriteUnread(u))
		}
	}
	var stale []scenarios.Edit
	for i, u := range old {
		if !stays[u] {
			stale = append(stale, scenarios.Edit{Path: []string{"unread", strconv.Itoa(i)}})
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
		f.change(scenarios.Edit{Path: []string{"unread", "999999"}, Values: added})
	}
	if slices.Reverse(stale); f.err == nil && stale != nil {
		f.apply(stale)
	}
}

// removeUnread removes some unread words from the file.
func (e *formEditor) removeUnread(is func(scenarios.Unread) bool) {
	e.setUnread(e.s.Unread, slices.DeleteFunc(slices.Clone(e.s.Unread), is))
}
