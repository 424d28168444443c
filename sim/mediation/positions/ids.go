package positions

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// IDs makes ids from titles, each only once.
type IDs map[string]bool

// An id is cut after a word before it reaches longID bytes. Then it has cutID bytes at least, by which it is known as cut.
const cutID, longID = 30, 40

// New returns an id for a title. The fallback is for a title without letters, or one that cannot be cut.
func (taken IDs) New(title, fallback string) string {
	id := ""
	for _, word := range wordsForID(title) {
		if id != "" && len(id)+len(word) >= longID {
			id = terse.Only(len(id) >= cutID, id)
			break
		}
		id = strings.TrimPrefix(id+"-"+strings.ToValidUTF8(word[:min(len(word), longID)], ""), "-")
	}
	if id == "" {
		id = fallback
	} else if needsPrefix(id) {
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

func needsPrefix(id string) bool {
	return slices.Contains([]string{"null", "term", model.Everyone}, id) || strings.Trim(id, "0123456789") == ""
}

// KeepsDeletedWords reports whether an id looks as if [IDs.New] made it before words were deleted from its title:
// it has a word that the title lacks, and either all of the title's in their order, or more than the title and at least three,
// or so many that it may have been cut.
// What New adds by itself does not count: a number that tells two of the taken ids apart, and the "value" of value-100.
func (taken IDs) KeepsDeletedWords(id, title string) bool {
	if stem := strings.TrimRight(id, "0123456789"); strings.HasSuffix(stem, "-") && taken[strings.TrimSuffix(stem, "-")] {
		id = strings.TrimSuffix(stem, "-")
	}
	if kind, rest, _ := strings.Cut(id, "-"); isOneOf(kind, "party", "draft", "article", "value") && needsPrefix(rest) {
		id = rest
	}
	_, heading := matrix.Split(&terms.Term{Title: title})
	inID, kept := wordsForID(id), wordsForID(withoutRemark(heading))
	isStart := strings.HasPrefix(strings.Join(kept, "-"), id) // New cuts a very long word
	if len(kept) == 0 || isStart || hasInOrder(wordsForID(title), inID) {
		return false
	}
	return hasInOrder(inID, kept) || len(inID) > max(len(kept), 2) || len(id) >= cutID
}

// hasInOrder reports whether some words are among all, in the same order.
func hasInOrder(all, some []string) bool {
	for _, word := range all {
		if len(some) > 0 && some[0] == word {
			some = some[1:]
		}
	}
	return len(some) == 0
}

var plainName = grid.Pattern(`^[\pL\p{Nd}]+(?:(?:,? |['’])[\pL\p{Nd}]+)+$`)

// isDerived reports whether a scenario file derives the id of a capital or a plan from its name. Then the file
// has only the name, and words that are deleted from it stay nowhere. Terms and values have no derived ids.
func isDerived(id, name string) bool {
	return plainName().MatchString(name) && scenarios.IDFrom(name) == id
}

// inFile returns what a new scenario file calls a capital or a plan.
func inFile(id, name string) string {
	if isDerived(id, name) {
		return scenarios.WriteText(name)
	}
	return id
}

func (p *Party) inFile() string { return inFile(p.ID, p.Name) }
func (d *Draft) inFile() string { return inFile(d.ID, d.Title) }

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
