package feasible

import (
	"fmt"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Draft is a text from which a search starts.
type Draft struct {
	Plan, Procedure string
	Text            []terms.Setting
	Calls           []Call

	By      string // who tabled it as its own paper; can be ""
	Signed  bool   // the said moves alone adopt it
	Working bool   // it is no tabled paper
	Adopted bool   // a run has adopted this text, so it can pass, whatever the limits say

	Unwritten bool // nobody wrote it, so no text is nearer to it than another
}

// Finder answers for several drafts of a scenario, one after the other.
type Finder struct {
	model  *problem
	known  *Knowledge
	sorted *model.Scenario // without the objections, so it shows who has no policy
}

// NewFinder returns a finder for some drafts. Each said objection to them is a red line; said can be nil.
func NewFinder(s *model.Scenario, said *Said, drafts ...Draft) *Finder {
	f := &Finder{known: Know(s, said, drafts...)}
	f.known.rank = ranksOf(f.known.said.withObjections(s, drafts, false))
	f.sorted = forSearch(s, f.known.rank)
	var texts [][]terms.Setting
	for _, d := range sortedDrafts(drafts) {
		texts = append(texts, d.Text)
	}
	f.known.s = f.known.said.withObjections(f.sorted, drafts, false)
	f.model = newModel(f.known.s, f.known.sortedLimits(withWalkAways(f.known.s)), texts...)
	return f
}

// vote returns the vote on a draft. A party of the script that has consented to one version and
// objected to another answers by its objections.
func (f *Finder) vote(d Draft) *Vote {
	s := f.sorted
	v := NewVote(s, d.Plan, s.Charter.Procedure(d.Procedure), d.Calls)
	return v.With(func(party int) bool {
		return v.scripted[party] && v.usual[party] == terms.Consent && f.known.s.Parties[party].Policy != nil
	})
}

// Find answers for some of the finder's drafts together. A text can be made of any of them.
func (f *Finder) Find(drafts ...Draft) *Prospect {
	p := prospectOf(f.known, f.spacesOf(drafts))
	if !p.CanPass {
		p.unblock()
	}
	return p
}

// Adopted returns the deal that a run has made of a draft, or nil if its text breaks a link.
func (f *Finder) Adopted(d Draft) *Deal {
	d.Adopted = true
	if all := f.spacesOf([]Draft{d})[0].asTheyAre(); all != nil {
		return all[0]
	}
	return nil
}

func (f *Finder) spacesOf(drafts []Draft) (spaces []*space) {
	byKey := map[string]*space{}
	for _, d := range sortedDrafts(drafts) {
		vote, start := f.vote(d), f.model.optionsOf(d.Text)
		key := fmt.Append(nil, d.Procedure, vote.usual, vote.author, vote.callers, vote.calledEarly)
		for v, o := range start {
			if o == f.model.vars[v].absent() {
				key = fmt.Append(key, " ", v)
			}
		}
		sp := byKey[string(key)]
		if sp == nil {
			sp = &space{problem: f.model, Knowledge: f.known, vote: vote}
			byKey[string(key)], spaces = sp, append(spaces, sp)
		}
		sp.drafts, sp.starts = append(sp.drafts, d), append(sp.starts, start)
	}
	return spaces
}
