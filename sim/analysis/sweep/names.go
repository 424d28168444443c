package sweep

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
)

// keyCalled returns the one key that a word spells with names in place of ids, as in "New Delhi.walk_away",
// or else the word.
func (w *Sweep) keyCalled(all []*input, word string) string {
	var keys []string
	for _, in := range all {
		keys = append(keys, in.keys...)
	}
	if slices.Contains(keys, word) {
		return word
	}
	names := namesByID(w.Base)
	keys = slices.DeleteFunc(keys, func(key string) bool { return !spells(word, strings.Split(key, "."), names) })
	if keys = slices.Compact(keys); len(keys) == 1 {
		return keys[0]
	}
	return word
}

// spells reports whether a word names the parts of a key, with dots between them. A name can have dots, too.
func spells(word string, parts []string, names map[string][]string) bool {
	id := parts[0]
	isFirst := func(written string) bool {
		known := append([]string{id}, names[id]...)
		return written != "" && slices.Contains(known, scenarios.MatchID(written, known))
	}
	if len(parts) == 1 {
		return isFirst(word)
	}
	for i, c := range word {
		if c == '.' && isFirst(word[:i]) && spells(word[i+1:], parts[1:], names) {
			return true
		}
	}
	return false
}

// namesByID has the names that are more than a spelling of their id.
func namesByID(s *model.Scenario) map[string][]string {
	names := map[string][]string{}
	add := func(id, name string) {
		if scenarios.MatchKey(name) != scenarios.MatchKey(id) {
			names[id] = append(names[id], name)
		}
	}
	for _, c := range s.Charter.Capitals {
		add(c.ID, c.Name)
	}
	for _, t := range s.Charter.Terms {
		add(t.ID, t.Title)
	}
	for _, p := range s.Plans {
		add(p.ID, p.Draft.Title)
	}
	return names
}
