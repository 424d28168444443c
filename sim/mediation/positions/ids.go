package positions

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// IDs makes ids from titles, each only once.
type IDs map[string]bool

// New returns an id for a title. The fallback is for a title without letters.
func (taken IDs) New(title, fallback string) string {
	const longest = 40 // bytes
	id := ""
	for _, word := range wordsForID(title) {
		if id != "" && len(id)+len(word) >= longest {
			break
		}
		id = strings.TrimPrefix(id+"-"+strings.ToValidUTF8(word[:min(len(word), longest)], ""), "-")
	}
	if id == "" {
		id = fallback
	} else if slices.Contains([]string{"null", "term", model.Everyone}, id) || strings.Trim(id, "0123456789") == "" {
		id = fallback + "-" + id
	}
	for n, first := 2, id; taken[id]; n++ {
		id = fmt.Sprintf("%s-%d", first, n)
	}
	taken[id] = true
	return id
}

func wordsForID(title string) []string {
	return strings.FieldsFunc(strings.ToLower(title), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) })
}

// Continues reports whether an id has the words of its title and then others, as it does once the end of the
// title has been deleted. A number that tells it from another of the taken ids does not count.
func (taken IDs) Continues(id, title string) bool {
	if stem := strings.TrimRight(id, "0123456789"); strings.HasSuffix(stem, "-") && taken[strings.TrimSuffix(stem, "-")] {
		id = stem
	}
	inID, inTitle := wordsForID(id), wordsForID(title)
	kept := wordsForID(withoutRemark(title))
	isInTitle := len(inID) <= len(inTitle) && slices.Equal(inID, inTitle[:len(inID)])
	return !isInTitle && len(kept) > 0 && len(inID) > len(kept) && slices.Equal(inID[:len(kept)], kept)
}

// withoutRemark returns the part of a title that an id may have: nothing from a bracket on, and no words that a
// redacted copy withholds. An id stays when its title is edited, and is in every capital's directory.
func withoutRemark(title string) string {
	for _, bracket := range []string{" (", " [", "（"} {
		title, _, _ = strings.Cut(title, bracket)
	}
	if remarks.MentionsLimit(title) {
		return ""
	}
	return title
}

// name gives an id to everything that has none. It avoids the ids in taken.
func (s *Sheet) name(taken IDs) {
	give := func(id *string, title, fallback string) {
		if *id == "" {
			*id = taken.New(withoutRemark(title), fallback)
		}
	}
	for _, p := range s.Parties {
		give(&p.ID, p.Name, "party")
	}
	for _, d := range s.Drafts {
		if d.isAssumed { // other files can name it by the id that it had in Parley 0.4.0
			give(&d.ID, paperOf(d.By), "draft")
		}
		give(&d.ID, d.Title, "draft")
	}
	for _, a := range s.Articles {
		_, heading := matrix.Split(&a.Term)
		give(&a.ID, heading, "article")
		values := IDs{}
		for _, row := range a.Rows {
			values[strings.Trim(row.Value, `"`)] = true
		}
		for i := range a.Rows {
			if row := &a.Rows[i]; row.Value == "" && a.Kind == terms.KindChoice {
				row.Value = scenarios.WriteText(values.New(withoutRemark(row.Label), "value"))
			}
		}
	}
}
