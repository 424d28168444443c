package positions

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// ErrOtherText is the error about a sheet that does not belong to a scenario.
var ErrOtherText = errors.New("most terms in the sheet are not in this scenario; " +
	"if they were only renamed, pair them with --same; otherwise import the sheet as a new one")

// binder fits a sheet to that of the scenario into which it returns.
type binder struct {
	*Sheet
	pairer
	old        *Sheet
	was        map[*Article]*Article
	allThere   bool               // the sheet has as many drafts and parties as the scenario
	isFiltered bool               // it has fewer rows of some article
	kept       map[*Article][]Row // the rows that the sheet lacks
	wrong      Mistakes
}

// Bind gives a sheet that has been read the ids of the scenario that it returns into, and the
// values that it lacks. old is the [Whole] sheet of this scenario, and taken has all its ids.
//
// If there are questions, the sheet cannot be used. Read it again, and bind it with answers: "OLD=NEW"
// for what was renamed, and "=NEW" for what is new.
func (s *Sheet) Bind(old *Sheet, taken IDs, answers []string) ([]Question, error) {
	b := &binder{Sheet: s, pairer: pairer{answers: answers, used: map[string]bool{}}, old: old, was: map[*Article]*Article{}, kept: map[*Article][]Row{}}
	b.allThere = len(s.Parties) >= b.voters() && len(s.Drafts) >= len(b.oldDrafts())
	if b.pairArticles(); 2*(len(b.was)+len(b.questions)) < len(s.Articles) || len(b.was) == 0 && len(s.Articles) != len(old.Articles) {
		return nil, ErrOtherText
	}
	if b.questions != nil {
		return b.questions, nil // their values could not be paired
	}
	for a, was := range b.was {
		b.isFiltered = b.isFiltered || !a.isRange() && a.Kind != terms.KindFlag && len(a.Rows) < len(was.Rows)
	}
	for _, a := range s.Articles {
		b.bindValues(a)
	}
	b.pairParties()
	b.pairDrafts()
	for _, a := range s.Articles {
		b.checkKind(a)
	}
	for _, p := range s.Parties {
		isScored := func(c Cell) bool { return c.Scored }
		if o := old.Party(p.ID); p.WalkAway != nil && p.count(isScored) == 0 && b.questions == nil && (o == nil || o.WalkAway == nil && o.count(isScored) == 0) {
			b.wrong = append(b.wrong, fmt.Sprintf("%s has no points, so it cannot walk away below %s. Give its values points, or empty that cell.", p.Name, *p.WalkAway))
		}
	}
	for _, answer := range answers {
		if !b.used[answer] {
			b.wrong = append(b.wrong, fmt.Sprintf("%s does not match anything. "+
				"Use OLD=NEW, where OLD is the name in the scenario and NEW is the name in the sheet.", grid.Quoted(answer)))
		}
	}
	switch {
	case b.wrong != nil:
		return nil, b.wrong
	case b.questions != nil:
		return b.questions, nil
	}
	s.name(taken)
	b.keepCells()
	if b.keepProposed(); b.wrong != nil {
		return nil, b.wrong
	}
	b.Notes = append(b.Notes, s.howToPropose()...)
	b.noteKept()
	b.noteOldIDs()
	return nil, nil
}

func (b *binder) voters() int {
	return len(slices.DeleteFunc(slices.Clone(b.old.Parties), func(p *Party) bool { return p.noVote }))
}

func (b *binder) oldDrafts() []*Draft {
	return slices.DeleteFunc(slices.Clone(b.old.Drafts), func(d *Draft) bool { return len(d.Choices) == 0 })
}

// traits is what an article can be known by.
type traits struct {
	number, values string // values is "" for a flag: all flags have the same
	words          []string
}

func traitsOf(a *Article) traits {
	number, heading := matrix.Split(&a.Term)
	t := traits{number: number, words: wordsOf(heading)}
	if a.Kind != terms.KindFlag {
		t.values = strings.Join(slices.Sorted(slices.Values(terse.Each(a.Rows, func(row Row) string { return key(row.Label) }))), "\n")
	}
	return t
}

func (b *binder) pairArticles() {
	title := func(a *Article) string { return a.Title }
	now, old := terse.Each(b.Articles, traitsOf), terse.Each(b.old.Articles, traitsOf)
	for i, j := range b.pair("term", terse.Each(b.Articles, title), terse.Each(b.old.Articles, title), func(i, j int) likeness {
		words, values := compareWords(now[i].words, old[j].words), now[i].values != "" && now[i].values == old[j].values
		number, place := now[i].number != "" && now[i].number == old[j].number, i == j && len(now) == len(old)
		switch {
		case words == same, values && (number || place), words == perhaps && number && place:
			return same
		case words == perhaps:
			return likely
		case values, number, place:
			return perhaps
		}
		return unlike
	}) {
		if j >= 0 {
			b.was[b.Articles[i]], b.Articles[i].ID = b.old.Articles[j], b.old.Articles[j].ID
		}
	}
}

// pairParties asks about each unknown party if a known one is missing: a wrong guess would give it another's limits.
// A capital without a vote has no column in an export, so it counts as missing only beside a similar name.
func (b *binder) pairParties() {
	name := func(p *Party) string { return p.Name }
	now, old := terse.Each(b.Parties, name), terse.Each(b.old.Parties, name)
	words, oldWords := terse.Each(now, wordsOf), terse.Each(old, wordsOf)
	for i, j := range b.pair("party", now, old, func(i, j int) likeness {
		switch {
		case compareWords(words[i], oldWords[j]) != unlike:
			return likely
		case b.old.Parties[j].noVote:
			return unlike
		}
		return perhaps
	}) {
		if j >= 0 {
			b.Parties[i].ID = b.old.Parties[j].ID
		}
	}
}

// pairDrafts takes a draft with another title and another text for a new one.
func (b *binder) pairDrafts() {
	title := func(d *Draft) string { return d.Title }
	texts := func(all []*Draft, isOld bool) []string {
		return terse.Each(all, func(d *Draft) string {
			return strings.Join(terse.Each(b.Articles, func(a *Article) string {
				if isOld {
					a = b.was[a]
				}
				return d.Value(a)
			}), "\n")
		})
	}
	now, old, all := texts(b.Drafts, false), texts(b.old.Drafts, true), len(b.Drafts) >= len(b.oldDrafts()) && len(b.was) == len(b.old.Articles) && !b.inWords
	words, oldWords := terse.Each(terse.Each(b.Drafts, title), wordsOf), terse.Each(terse.Each(b.old.Drafts, title), wordsOf)
	for i, j := range b.pair("draft", terse.Each(b.Drafts, title), terse.Each(b.old.Drafts, title), func(i, j int) likeness {
		d, o := b.Drafts[i], b.old.Drafts[j]
		switch sameAuthor := d.By != nil && o.By != nil && d.By.ID == o.By.ID; {
		case d.isAssumed: // her words must not get into a paper that the party has tabled, unless an import made it of them
			if sameAuthor && (o.Working || o.Title == paperOf(o.By)) && !slices.ContainsFunc(b.Drafts, func(x *Draft) bool { return x != d && x.Title == o.Title }) {
				return same
			}
		case slices.Equal(words[i], oldWords[j]) && len(words[i]) > 0, all && now[i] == old[j] && (sameAuthor || d.By == nil || o.By == nil):
			return same
		case b.inWords && sameAuthor && d.Title == paperOf(d.By) && (!o.Working || o.Title == positionOf(o.By)):
			return same
		}
		return unlike
	}) {
		if d := b.Drafts[i]; j >= 0 {
			o := b.old.Drafts[j]
			d.ID = o.ID
			if hasMadeTitle(d) && !hasMadeTitle(o) {
				d.Title = o.Title // the sheet gives it none
			}
		}
	}
}

// hasMadeTitle reports whether an import has made the title of a draft from the name of its party.
func hasMadeTitle(d *Draft) bool {
	return d.By != nil && (d.Title == paperOf(d.By) || d.Title == positionOf(d.By))
}

// Renamed reports whether two titles differ by more than their spelling.
func Renamed(old, now string) bool { return key(old) != key(now) }

// missingVoters returns the names of the scenario's parties with a vote that a bound sheet lacks.
func (s *Sheet) missingVoters(old *Sheet) (names []string) {
	for _, p := range old.Parties {
		if s.Party(p.ID) == nil && !p.noVote {
			names = append(names, p.Name)
		}
	}
	return names
}

// noteKept names what the sheet lacks.
func (b *binder) noteKept() {
	var all []string
	add := func(one, several string, names []string) {
		const mostNamed = 10
		if len(names) > mostNamed {
			names = append(names[:mostNamed], fmt.Sprint(len(names)-mostNamed, " more"))
		}
		if len(names) == 1 {
			all = append(all, one+" "+names[0])
		} else if len(names) > 1 {
			all = append(all, several+" "+text.Join(names, "and"))
		}
	}
	var articles, drafts []string
	for _, a := range b.old.Articles {
		if b.Article(a.ID) == nil && !a.isFixed() {
			articles = append(articles, grid.Quoted(a.Title))
		}
	}
	for _, d := range b.oldDrafts() {
		if b.Draft(d.ID) == nil {
			drafts = append(drafts, grid.Quoted(d.Title))
		}
	}
	add("the term", "the terms", articles)
	add("the draft", "the drafts", drafts)
	add("the party", "the parties", b.missingVoters(b.old))
	for _, a := range b.Articles {
		if a.Kind != terms.KindFlag {
			labels := terse.Each(b.kept[a], func(row Row) string { return grid.Quoted(row.Label) })
			add("of "+a.name()+" the value", "of "+a.name()+" the values", slices.Compact(labels))
		}
	}
	if all != nil {
		b.Notes = append(b.Notes, "Not in the sheet, but kept in the scenario: "+strings.Join(all, "; ")+".")
	}
}
