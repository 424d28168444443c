package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/tabled"
)

// noteOldIDs names the ids that keep words which a title has lost, if a party's version would have them.
// The ids stay, since scripts and other rounds refer to them.
func (b *binder) noteOldIDs() {
	note := func(id, old, now string) {
		isLost := func(word string) bool { return strings.Contains(key(old), word) && !strings.Contains(key(now), word) }
		if words := strings.Split(id, "-"); len(words) > 1 && slices.ContainsFunc(words, isLost) {
			const advice = "%s keeps the id %s, which may be disclosed in a redacted copy, for example in JSON. " +
				"If the id is confidential, replace it throughout the file."
			b.Notes = append(b.Notes, fmt.Sprintf(advice, grid.Quoted(now), id))
		}
	}
	for _, a := range b.Articles {
		old := b.was[a]
		if old == nil {
			continue
		}
		if !tabled.SaysMore(a.ID, a.Title) {
			note(a.ID, old.Title, a.Title)
		}
		labels := map[string]string{}
		for _, row := range old.Rows {
			labels[row.Value] = row.Label
		}
		for _, row := range a.Rows {
			if id := strings.Trim(row.Value, `"`); a.Kind == terms.KindChoice && !tabled.SaysMore(id, row.Label) {
				note(id, labels[row.Value], row.Label)
			}
		}
	}
	for _, d := range b.Drafts {
		if old := b.old.Draft(d.ID); old != nil && !d.Working {
			note(d.ID, old.Title, d.Title)
		}
	}
	for _, p := range b.Parties {
		if old := b.old.Party(p.ID); old != nil {
			note(p.ID, old.Name, p.Name)
		}
	}
}
