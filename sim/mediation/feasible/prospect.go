package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// Prospect says whether there is a deal and, if not, what must give way.
type Prospect struct {
	*Knowledge
	Parties []string // all with a vote, in the alphabetical order of their names
	Limits  int      // how many limits they have

	CanPass   bool // some text passes all stages
	AllAccept bool // some text is refused by no party with a vote
	Exact     bool // else a search was cut, and false above means that no such text was found

	Nearest *Deal   // if CanPass: of the texts with the fewest changes, one that the fewest refuse
	AsIs    []*Deal // the drafts that pass as they are
	ForAll  *Deal   // if AllAccept: the nearest text that all accept
	LeftOut *Deal   // unless CanPass: the nearest text that passes without some articles, or nil

	Outlook // unless CanPass

	// Unless CanPass: Blocked has parties that consent to no text, and Unblocked the answer if they
	// consented within their limits. These are those that only the script plays and, if nothing else
	// helps, those whose policy never consents. Both are nil if that changes nothing.
	Blocked   []Stand
	Unblocked *Prospect

	spaces []*space
}

// Stand is the answer of a party to a text that breaks none of its limits.
type Stand struct {
	Capital  string
	Position terms.Position
	Scripted bool // it has no policy, so it gives this answer to every text
}

// space has the texts that can be made of some drafts with the same articles and the same vote.
type space struct {
	*problem
	*Knowledge
	vote     *Vote
	drafts   []Draft
	starts   [][]int
	passing  *found       // the nearest text that can pass
	spacious *found       // see roomy
	program  *sim.Program // see plays
}

// found is a text that a search has found.
type found struct {
	*search
	*node
	draft  *Draft
	fewest bool
}

func prospectOf(k *Knowledge, spaces []*space) *Prospect {
	p := &Prospect{Knowledge: k, spaces: spaces}
	p.describeParties()
	passes, all := &effort{}, &effort{}
	for _, sp := range spaces {
		passes.left = searchSteps
		sp.passing = sp.leastRefused(sp.nearest(sp.vote, false, passes))
		deal := sp.nearestDeal(sp.passing)
		p.Nearest, p.AsIs = nearer(p.Nearest, deal), append(p.AsIs, sp.asTheyAre()...)
		all.left = searchSteps
		switch {
		case sp.vote.hasScripted(), deal != nil && !sp.passing.suitsAll():
			p.ForAll = nearer(p.ForAll, sp.nearestDeal(sp.nearest(sp.vote.ofAll(), false, all)))
		default: // a text that all accept would pass
			p.ForAll, all.cut = nearer(p.ForAll, deal), all.cut || passes.cut
		}
	}
	if len(p.AsIs) > 0 && (p.Nearest == nil || len(p.Nearest.Changes) > 0) { // a run has adopted it
		p.Nearest = p.AsIs[0]
	}
	p.CanPass, p.AllAccept = p.Nearest != nil, p.ForAll != nil
	p.Exact = (p.CanPass || !passes.cut) && (p.AllAccept || !all.cut)
	if !p.CanPass {
		p.explain()
	}
	return p
}

// nearestDeal describes a nearest text with its ties, or returns nil.
func (sp *space) nearestDeal(f *found) *Deal {
	d := sp.deal(f, nil)
	if d != nil {
		d.Tied = sp.tied(f)
	}
	return d
}

// AllAcceptLess reports whether all accept a text that may leave articles out.
func (p *Prospect) AllAcceptLess() bool {
	return slices.ContainsFunc(p.spaces, func(sp *space) bool { return sp.nearest(sp.vote.ofAll(), true, &effort{left: searchSteps / 10}) != nil })
}

func (p *Prospect) describeParties() {
	for _, sp := range p.spaces {
		p.Parties = append(p.Parties, p.s.Charter.Reserved(sp.drafts[0].Text)...)
		for _, stage := range sp.vote.procedure.Stages {
			p.Parties = append(p.Parties, stage.Members...)
		}
	}
	p.Parties = slices.Compact(Alphabetical(&p.s.Charter, p.Parties))
	for _, id := range p.Parties {
		p.Limits += len(p.spaces[0].of[p.party(id)])
	}
}

// explain adds what would let a text pass. Of several spaces, it takes that with the smallest way.
func (p *Prospect) explain() {
	fewest, proved := true, true
	for _, sp := range p.spaces {
		p.LeftOut = nearer(p.LeftOut, sp.deal(sp.nearest(sp.vote, true, &effort{left: searchSteps / 10}), nil))
		o, exact := sp.outlook()
		fewest, proved = fewest && exact, proved && (o.Proved || o.Ways == nil && exact)
		if o.Ways != nil && (p.Ways == nil || o.Count < p.Count || o.Count == p.Count && p.compare(&o.Ways[0], &p.Ways[0]) < 0) {
			p.Outlook = o
		}
	}
	p.Fewest, p.Proved = fewest, proved
	p.listByName()
}

// listByName puts equally good ways and rows into the order of their parties' names. All are chosen by now.
func (p *Prospect) listByName() {
	byName := func(a, b Limit) int { return slices.Index(p.Parties, a.Capital) - slices.Index(p.Parties, b.Capital) }
	for i := range p.Ways {
		p.Ways[i].Limits = slices.SortedStableFunc(slices.Values(p.Ways[i].Limits), byName)
	}
	slices.SortStableFunc(p.Ways, func(a, b Way) int {
		return cmp.Or(slices.Compare(costOf(a.Limits), costOf(b.Limits)), slices.CompareFunc(a.Limits, b.Limits, byName))
	})
	for _, c := range p.Clashes {
		for _, r := range c.Rows {
			slices.SortStableFunc(r.Limits, byName)
		}
		slices.SortStableFunc(c.Rows, func(a, b Row) int {
			return cmp.Or(slices.Compare(a.rank, b.rank), slices.CompareFunc(a.Limits, b.Limits, byName))
		})
	}
}

// unblock finds the answer if the parties that consent to no text did.
func (p *Prospect) unblock() {
	for _, alsoPolicies := range []bool{false, true} {
		if p.Unblocked != nil || alsoPolicies && (p.Ways != nil || !p.Fewest) {
			return
		}
		var blocked []Stand
		var willing []*space
		for _, sp := range p.spaces {
			w, v := *sp, sp.vote
			w.vote = v.With(func(party int) bool {
				stand := Stand{p.s.Parties[party].Capital, v.usual[party], v.scripted[party]}
				if party == v.author && v.isAskedLater(party) {
					stand.Position = terms.Absent
				}
				blocks := stand.Position != terms.Consent && (stand.Scripted || alsoPolicies) && slices.Contains(p.Parties, stand.Capital)
				if blocks && !slices.ContainsFunc(blocked, func(x Stand) bool { return x.Capital == stand.Capital }) {
					blocked = append(blocked, stand)
				}
				return blocks
			})
			willing = append(willing, &w)
		}
		if blocked == nil {
			continue
		}
		if other := prospectOf(p.Knowledge, willing); other.CanPass || other.Ways != nil {
			p.Blocked, p.Unblocked = blocked, other
		}
	}
}

// Supposed returns the answer that commands give: Unblocked, if there is one.
func (p *Prospect) Supposed() *Prospect {
	if p.Unblocked != nil {
		return p.Unblocked
	}
	return p
}

// nearest returns the text that wins a vote with the fewest changes to one of the drafts, or nil.
func (sp *space) nearest(vote *Vote, leaveOut bool, e *effort) (f *found) {
	for i := range sp.drafts {
		s := sp.newSearch(vote, sp.starts[i], 1, leaveOut, e)
		if f != nil {
			s.bound = f.cost
		}
		cut := e.cut
		if s.run(s.root()) != nil {
			f = &found{search: s, node: s.best, draft: &sp.drafts[i]}
		} else if f == nil && !cut && !e.cut {
			break // the other drafts give the same texts
		}
	}
	if f != nil {
		f.fewest = !e.cut || f.cost == 0
	}
	return f
}
